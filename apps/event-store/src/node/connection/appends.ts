/**
 * The appends of one frame. They are proposed in one turn of the event loop, so that they share a slot, and each is
 * answered when its outcome is known. All of them share one deadline and one signal, because a separate timer and
 * signal per append would cost more than the append itself.
 *
 * There is no idempotency key: a client that retries sends the same records, and their ids identify the append. A
 * cancelled append continues, but is not answered. If the client is gone, its appends are not offered to the log again.
 */
import type { ClientMessage, RequestNumber } from '@synod/client-protocol'
import { decodeRecordBody, type Appended, type StreamWrite } from '@synod/event-record'
import { clusterLimitsMax, type EventStore } from '@synod/events'
import { unlessMalformed, type Bytes } from '@synod/codec'
import { tooMuchInFlight } from '../http/bytes-in-flight.ts'
import { busy, unavailable, invalidArgument } from '../http/http-error.ts'
import { appendDeadlineExtender } from '../http/append-deadline-extender.ts'
import { servingStore } from '../http/serving.ts'
import type { ConnectionParts } from './connection-parts.ts'
import type { Deadline } from './deadlines.ts'
import type { OpenRequest } from './open-requests.ts'
import { JsonParts, jsonProblem } from '../http/json/json-members.ts'

type AppendMessage = Extract<ClientMessage, { kind: 'append' }>

/**
 * One append. It is identified by this object, not by its request number, because a frame may cancel an append and then
 * reuse the number for another one.
 */
class OpenAppend implements OpenRequest {
  readonly request: RequestNumber

  constructor(request: RequestNumber) {
    this.request = request
  }

  /** Does nothing, because a cancelled append may still be carried out. Its bytes stay in use until it ends. */
  cancel(): void {}
}

/** The bytes of the frame count as in use until all its appends have ended. */
export class FrameAppends {
  readonly #parts: ConnectionParts
  readonly #frameBytes: number
  readonly #frames: Set<FrameAppends>
  readonly #controller = new AbortController()
  readonly #open = new Set<OpenAppend>()
  #holdsBytes = false
  #store: EventStore | undefined
  #deadline: Deadline | undefined

  /** This object is in `frames` for as long as it has appends that are not answered yet. */
  constructor(parts: ConnectionParts, frameBytes: number, frames: Set<FrameAppends>) {
    this.#parts = parts
    this.#frameBytes = frameBytes
    this.#frames = frames
  }

  propose(message: AppendMessage): void {
    const { request } = message
    let appended: Promise<Appended>
    try {
      appended = this.#append(message)
    } catch (error) {
      return this.#parts.refuse(request, error)
    }
    const open = new OpenAppend(request)
    this.#parts.requests.open(request, open)
    this.#open.add(open)
    appended.then(
      ({ position, revisions }) => {
        if (this.#settle(open)) this.#parts.outbox.add({ kind: 'appended', request, position, revisions })
      },
      (error: unknown) => {
        if (this.#settle(open)) this.#parts.refuse(request, error)
      },
    )
  }

  /** Called after the last append of the frame has been started. */
  end(): void {
    if (this.#open.size === 0) return this.#release()
    this.#frames.add(this)
    this.#wait(appendDeadlineExtender(this.#parts.node, this.#parts.bytes, this.#frameBytes))
  }

  #wait(extendsDeadline: () => boolean): void {
    this.#deadline = this.#parts.answers.begin(() => (extendsDeadline() ? this.#wait(extendsDeadline) : this.#onDeadline()))
  }

  abort(): void {
    this.#controller.abort()
  }

  /** Starts an append. Throws synchronously if the append is refused immediately. */
  #append(message: AppendMessage): Promise<Appended> {
    const { limits, requests, bytes, admitAppend } = this.#parts
    requests.requireRoom()
    this.#store ??= servingStore(this.#parts)
    admitAppend('connection')
    this.#holdsBytes ||= bytes.take(this.#frameBytes)
    if (!this.#holdsBytes) throw busy(tooMuchInFlight)
    const { signal } = this.#controller
    checkJson(message.writes, limits.jsonDepthMax)
    return this.#store.append(message, { signal })
  }

  /** Closes the request. Returns whether the client is still waiting for the answer. */
  #settle(open: OpenAppend): boolean {
    if (!this.#open.delete(open)) return false
    const isAwaited = this.#parts.requests.close(open.request, open)
    if (this.#open.size === 0) this.#release()
    return isAwaited
  }

  #release(): void {
    this.#deadline?.cancel()
    this.#frames.delete(this)
    if (this.#holdsBytes) this.#parts.bytes.release(this.#frameBytes)
    this.#holdsBytes = false
  }

  /**
   * Aborts the appends, so that the store rejects them with its own error message. If the store does not react within a
   * grace period, this method answers the requests itself.
   */
  #onDeadline(): void {
    this.#deadline = this.#parts.graces.begin(() => {
      const late = unavailable('no answer in time, so the outcome is unknown: try again with the same event ids')
      for (const open of this.#open) if (this.#settle(open)) this.#parts.refuse(open.request, late)
    })
    this.abort()
  }
}

/**
 * Checks that the data and metadata of an append's events are valid JSON, unless they have a content type. Nothing
 * checks them later, and HTTP answers include them unchanged. The rules are the same as for the body of an HTTP
 * request, including the maximum depth.
 *
 * Stops early if a record is malformed, or if the append has too many events or tags. The store will refuse such an
 * append anyway.
 * @throws HttpError 400 that names the field and the event's index, counted across all writes
 */
export function checkJson(writes: readonly StreamWrite[], depthMax: number): void {
  const parts = new JsonParts()
  let event = 0
  let tags = 0
  for (const { records } of writes) {
    for (const record of records) {
      const body = unlessMalformed(() => decodeRecordBody(record))
      if (body === undefined) return
      tags += body.tags.length
      if (event >= clusterLimitsMax.requestEventsMax || tags > clusterLimitsMax.requestTagsMax) return
      if (body.contentType === undefined) checkField(body.data, event, 'data', depthMax, parts)
      if (body.metadata !== undefined && body.metadataContentType === undefined)
        checkField(body.metadata, event, 'metadata', depthMax, parts)
      event++
    }
  }
}

function checkField(json: Bytes, event: number, field: 'data' | 'metadata', depthMax: number, parts: JsonParts): void {
  const problem = jsonProblem(json, depthMax, parts)
  if (problem !== undefined) throw invalidArgument(`event ${event}: ${field} ${problem}`, { event, field })
}
