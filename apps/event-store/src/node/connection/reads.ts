/**
 * Runs the reads and calls of a connection. Only a few run at a time, and only while there is room to send their
 * answers, because a page may be many megabytes long.
 */
import type { ClientMessage, NodeMessage, Page, Selection } from '@synod/client-protocol'
import type { EventStore, ReadOptions } from '@synod/events'
import { systemScheduler, untilAborted } from '@synod/scheduler'
import { tooMuchInFlight } from '../http/bytes-in-flight.ts'
import { busy, tooLarge, unavailable } from '../http/http-error.ts'
import { storeFor } from '../http/serving.ts'
import { toHttpError } from '../http/to-http-error.ts'
import { call } from './calls.ts'
import { checkSelection } from './check-selection.ts'
import type { ConnectionParts } from './connection-parts.ts'
import type { Deadline } from './deadlines.ts'

export type ReadMessage = Extract<ClientMessage, { kind: 'read' | 'call' }>

/** The maximum number of reads that one connection runs at a time. Further reads wait. */
const readsAtOnceMax = 4
/**
 * After a connection has begun this many reads, the next one waits for a later turn of the event loop. A read that is
 * answered from memory may never yield, so thousands of them in one frame would block the node for seconds.
 */
const readsPerTurn = 16
/** The maximum number of characters in the argument of a call. */
const argumentLengthMax = 1_048_576

export class Reads {
  readonly #parts: ConnectionParts
  readonly #waiting = new Set<Read>()
  #running = 0
  #leftInTurn = readsPerTurn
  #isAskingForRoom = false

  constructor(parts: ConnectionParts) {
    this.#parts = parts
  }

  begin(message: ReadMessage): void {
    const { requests, refuse } = this.#parts
    let heldBytes: number
    try {
      heldBytes = this.#admit(message)
    } catch (error) {
      return refuse(message.request, error)
    }
    const read = new Read(this.#parts, message, heldBytes, () => this.#waiting.delete(read))
    requests.open(message.request, read)
    this.#waiting.add(read)
    this.#pump()
  }

  /**
   * Checks the request against the limits, and reserves memory for its strings until the request ends. The reservation
   * is needed because thousands of requests may be waiting. Returns the number of bytes reserved. Throws an HttpError
   * if a limit is exceeded.
   */
  #admit(message: ReadMessage): number {
    const { requests, bytes } = this.#parts
    requests.requireRoom()
    const length = checkedLength(message)
    if (!bytes.take(length)) throw busy(tooMuchInFlight)
    return length
  }

  #pump(): void {
    const { outbox } = this.#parts
    for (const read of this.#waiting) {
      if (this.#running >= readsAtOnceMax || this.#leftInTurn === 0) return
      if (!outbox.hasRoom) return this.#askForRoom()
      this.#waiting.delete(read)
      this.#running++
      if (--this.#leftInTurn === 0) systemScheduler.defer(() => this.#onNextTurn())
      void read.run().finally(() => {
        this.#running--
        this.#pump()
      })
    }
  }

  #onNextTurn(): void {
    this.#leftInTurn = readsPerTurn
    this.#pump()
  }

  #askForRoom(): void {
    if (this.#isAskingForRoom) return
    this.#isAskingForRoom = true
    this.#parts.outbox.whenRoom(() => {
      this.#isAskingForRoom = false
      this.#pump()
    })
  }
}

/** Returns the number of characters in a request. @throws HttpError 400 or 413 */
function checkedLength(message: ReadMessage): number {
  if (message.kind === 'read') return checkSelection(message)
  const { length } = message.argument
  if (length > argumentLengthMax) throw tooLarge(`the argument has ${length} characters: at most ${argumentLengthMax} are allowed`)
  return message.method.length + length
}

async function readPage(store: EventStore, { stream, filter }: Selection, options: ReadOptions): Promise<Page> {
  if (filter !== undefined) return store.query({ ...options, filter })
  try {
    const events = await (stream === undefined ? store.readAll(options) : store.readStream(stream, options))
    // Report the end as soon as a backward read reaches revision 0. The client could not ask for a further page,
    // because revisions are never negative.
    const isAtStart = stream !== undefined && options.direction === 'backward' && events.at(-1)?.revision === 0
    return { events, isEnd: events.length === 0 || isAtStart }
  } catch (error) {
    // A read may run out of time or reach a rate limit while it skips events that the client cannot see. A retry would
    // stop at the same position again, so answer with an empty page that says where to continue.
    const considered = toHttpError(error)?.details['considered']
    if (typeof considered !== 'number') throw error
    return { events: [], considered, isEnd: false }
  }
}

class Read {
  readonly #parts: ConnectionParts
  readonly #message: ReadMessage
  readonly #onEnd: () => void
  readonly #controller = new AbortController()
  #heldBytes: number
  #isBegun = false
  #deadline: Deadline

  constructor(parts: ConnectionParts, message: ReadMessage, heldBytes: number, onEnd: () => void) {
    this.#parts = parts
    this.#message = message
    this.#heldBytes = heldBytes
    this.#onEnd = onEnd
    this.#deadline = parts.answers.begin(() => this.#onDeadline())
  }

  cancel(): void {
    this.#deadline.cancel()
    this.#controller.abort()
    this.#end()
  }

  /**
   * Runs the read. Never rejects, because errors are sent as the answer. If the read is cancelled or times out,
   * resolves without waiting for the store.
   */
  async run(): Promise<void> {
    this.#isBegun = true
    await untilAborted(this.#controller.signal, this.#read(), undefined)
  }

  async #read(): Promise<void> {
    const { outbox, requests, pageSize, refuse } = this.#parts
    const { request } = this.#message
    try {
      const answer = await this.#answer()
      if (!requests.close(request, this)) return
      outbox.add(answer)
      if ('events' in answer) pageSize.onPage(answer.events)
    } catch (error) {
      if (requests.close(request, this)) refuse(request, error)
    } finally {
      this.#deadline.cancel()
      this.#end()
    }
  }

  async #answer(): Promise<NodeMessage> {
    const { limits, pageSize } = this.#parts
    const message = this.#message
    const { request } = message
    const { signal } = this.#controller
    if (message.kind === 'call') return { kind: 'result', request, result: await call(this.#parts, message, limits.jsonDepthMax, signal) }
    const { from, direction, limit, consistency, atLeast } = message
    const options: ReadOptions = { from, direction, limit, consistency, atLeast, bytesMax: pageSize.bytesMax, signal }
    return { kind: 'page', request, ...(await readPage(storeFor(this.#parts, options), message, options)) }
  }

  /** Releases the read's resources, whether or not the read has started. */
  #end(): void {
    this.#onEnd()
    this.#parts.bytes.release(this.#heldBytes)
    this.#heldBytes = 0
  }

  #onDeadline(): void {
    const { answers, graces, outbox, requests, refuse } = this.#parts
    // This read is still waiting because the client has not consumed the earlier responses. That is not this node's
    // fault, so restart the deadline instead of timing out.
    if (!this.#isBegun && !outbox.hasRoom) {
      this.#deadline = answers.begin(() => this.#onDeadline())
      return
    }
    const { request } = this.#message
    this.#deadline = graces.begin(() => {
      this.#end()
      if (requests.close(request, this)) refuse(request, unavailable('no answer in time: try again, here or at another node'))
    })
    this.#controller.abort()
  }
}
