/** Checks each append, encodes its events once, and submits it. */
import type { Bytes } from '@synod/codec'
import type { StoredRecord } from '@synod/event-record'
import { abortable } from './abortable.ts'
import {
  checkByteSize,
  checkEntryCount,
  toArray,
  toChecks,
  toCondition,
  toExpected,
  toOptions,
  toStream,
  toStrictObject,
  toVisible,
} from './arguments.ts'
import type { AppendOptions, AppendRequest } from './client.ts'
import { BusyError, ClientClosedError, ConditionFailedError, InvalidArgumentError } from './client-error.ts'
import { ClientReads } from './client-reads.ts'
import type { AppendedEvents } from './decision.ts'
import type { DecisionIds } from './decision-ids.ts'
import type { Dispatcher } from './dispatcher.ts'
import type { EventCodec } from './event-codec.ts'
import type { NewEvent, RecordedEvent } from './event-types.ts'
import { hasTelemetry } from './observe-operation.ts'
import type { AppendMessage } from './pending-append.ts'
import type { SignalOption } from './signal-option.ts'
import { traceAppend } from './trace-append.ts'
import type { Appended } from './vocabulary.ts'
import { addedMetadata, type AddedMetadata } from './with-metadata.ts'

type Events = NewEvent | readonly NewEvent[]

/** A write whose events are not encoded yet. */
interface UnencodedWrite {
  readonly stream: string
  readonly expected: AppendMessage['writes'][number]['expected']
  readonly events: readonly NewEvent[]
}

export class ClientAppends {
  readonly #codec: EventCodec
  readonly #dispatcher: Dispatcher

  constructor(codec: EventCodec, dispatcher: Dispatcher) {
    this.#codec = codec
    this.#dispatcher = dispatcher
  }

  appendToStream(stream: string, events: Events, options: AppendOptions): Promise<Appended> {
    // This method is not async, because that would cost every append an additional promise.
    try {
      const { expected, signal } = toOptions(options, 'expected')
      return this.#append({ writes: [toWrite(stream, events, expected, 'an append')] }, signal)
    } catch (error) {
      return Promise.reject(error)
    }
  }

  async append(request: AppendRequest, options: SignalOption = {}): Promise<Appended> {
    const { signal } = toOptions(options)
    return this.#append(toUnencodedAppend(request), signal)
  }

  /** Like `append`, but for a decision: it also returns the new events. `ids` is set if the decision has an id. */
  async appendAndRead(request: AppendRequest, ids: DecisionIds | undefined, signal: AbortSignal | undefined): Promise<AppendedEvents> {
    let sent!: AppendMessage
    const appended = await this.#append(toUnencodedAppend(request), signal, ids, (message) => (sent = message))
    const events: RecordedEvent[] = []
    for (const stored of storedRecords(sent, appended)) {
      events.push(...(await this.#codec.decode(stored)))
    }
    return { appended, events }
  }

  #append(
    given: UnencodedAppend,
    signal: AbortSignal | undefined,
    ids?: DecisionIds,
    onEncoded?: (message: AppendMessage) => void,
  ): Promise<Appended> {
    const { writes } = given
    signal?.throwIfAborted()
    if (this.#dispatcher.isClosed) throw new ClientClosedError()
    const submit = (records: readonly Bytes[]): Promise<Appended> => {
      const message = { ...given, writes: withRecords(writes, records) }
      onEncoded?.(message)
      return this.#codec.upcasting.isEmpty ? this.#submit(message, signal) : this.#submitUpcast(message, ids, signal)
    }
    const append = (metadata: AddedMetadata | undefined): Promise<Appended> => {
      const records = this.#codec.encode(writes.length === 1 ? writes[0]!.events : writes.flatMap(({ events }) => events), metadata)
      return records instanceof Promise ? abortable(records, signal).then(submit) : submit(records)
    }
    return hasTelemetry() ? traceAppend(writes, append) : append(addedMetadata())
  }

  /**
   * Submits an append, and applies its condition to the upcast events. A node knows only the stored event types, so it
   * may refuse the append because of an event that would no longer match after upcasting. So when the condition fails,
   * the client runs the query itself. If no event matches after upcasting, the client sends the append again, with
   * `after` moved past the events that it has just checked. It does not start another check once `appendTimeout` has
   * passed.
   */
  async #submitUpcast(message: AppendMessage, ids: DecisionIds | undefined, signal: AbortSignal | undefined): Promise<Appended> {
    const { condition } = message
    if (condition === undefined) return this.#submit(message, signal)
    const { failIfEventsMatch: query } = condition
    this.#codec.upcasting.requireCurrentTypes(query)
    const failIfEventsMatch = this.#codec.upcasting.widen(query)
    const { ticker, settings } = this.#dispatcher
    const deadline = ticker.after(settings.appendTimeout)
    for (let { after } = condition; ;) {
      let refusedAt: bigint
      try {
        return await this.#submit({ ...message, condition: { failIfEventsMatch, after } }, signal)
      } catch (error) {
        if (!(error instanceof ConditionFailedError)) throw error
        refusedAt = error.position
      }
      if (ticker.now >= deadline)
        throw new BusyError(
          'the condition could not be checked against the upcast events within appendTimeout, and nothing was written: try again',
        )
      // Use the unchecked codec, because a condition applies to all events, including those for which this client has
      // no schema.
      const reads = new ClientReads(this.#codec.unchecked, this.#dispatcher)
      // An event of another call with the same decision id is a conflict, even if it does not match after upcasting.
      const onLeftOut =
        ids &&
        (({ id, position }: RecordedEvent): void => {
          if (ids.includes(id)) throw new ConditionFailedError(position)
        })
      const { events, position } = await reads.query(query, { from: BigInt(after ?? 0) + 1n, signal }, onLeftOut)
      const match = events[0]?.position
      if (match !== undefined && match <= refusedAt) throw new ConditionFailedError(match)
      // A later match may be an event of this very append, if another call has sent it in the meantime. So send the
      // append again, and let the node recognise the retry.
      after = Number(match === undefined ? position : match - 1n)
    }
  }

  /** @throws TooLargeError */
  #submit(message: AppendMessage, signal: AbortSignal | undefined): Promise<Appended> {
    const bytes = bytesOf(message)
    const { writes, checks, condition, visible } = message
    const lists = [writes, checks, visible, ...writes.map(({ records }) => records)]
    checkEntryCount('append', lists, condition?.failIfEventsMatch.items)
    checkByteSize('the append', bytes)
    return this.#dispatcher.append(message, { bytes, signal })
  }
}

type UnencodedAppend = Omit<AppendMessage, 'writes'> & { readonly writes: readonly UnencodedWrite[] }

/** Checks the structure of an append. Its size and the contents of its events are checked later. */
export function toUnencodedAppend(given: AppendRequest): UnencodedAppend {
  const { writes, checks, condition, visible } = toStrictObject(given, 'an append', ['writes', 'checks', 'condition', 'visible'])
  const list = toArray(writes, 'writes').map((write) => {
    const { stream, events, expected } = toStrictObject(write, 'a write', ['stream', 'events', 'expected'])
    return toWrite(stream, events as Events, expected, `the write to stream ${JSON.stringify(stream)}`)
  })
  if (list.length === 0) throw new InvalidArgumentError('an append needs at least one write')
  return {
    writes: list,
    ...(checks !== undefined && { checks: toChecks(checks) }),
    ...(condition !== undefined && { condition: toCondition(condition) }),
    ...(visible !== undefined && { visible: toVisible(visible) }),
  }
}

function toWrite(stream: unknown, events: Events, expected: unknown, what: string): UnencodedWrite {
  const name = toStream(stream)
  // Copy the list, because the caller may reuse it while an asynchronous schema is still checking the events. Copying
  // also fills the holes of a sparse array, which `map` would skip.
  const list = Array.isArray(events) ? [...(events as readonly NewEvent[])] : [events as NewEvent]
  if (list.length === 0) throw new InvalidArgumentError(`${what} needs at least one event`)
  return { stream: name, expected: toExpected(expected), events: list }
}

function withRecords(writes: readonly UnencodedWrite[], records: readonly Bytes[]): AppendMessage['writes'] {
  let at = 0
  return writes.map(({ stream, expected, events }) => ({ stream, expected, records: records.slice(at, (at += events.length)) }))
}

/**
 * Returns the appended records as the store would return them, with two differences: their time is from this client's
 * clock, and they have no principal.
 */
function storedRecords({ writes }: AppendMessage, { position, revisions }: Appended): readonly StoredRecord[] {
  let next = Number(position) + 1
  for (const { records } of writes) next -= records.length
  return writes.flatMap(({ stream, records }, write) =>
    records.map((record, at) => ({ stream, revision: Number(revisions[write]) - records.length + 1 + at, position: next++, record })),
  )
}

/** An upper bound for the size of the message: 3 bytes for each UTF-16 unit of a string, plus length fields. */
function bytesOf({ writes, checks = [], condition, visible = [] }: AppendMessage): number {
  let bytes = 0
  for (const { stream, records } of writes) {
    bytes += 3 * stream.length + 32
    for (const record of records) bytes += record.length + 4
  }
  for (const { stream } of [...checks, ...visible]) bytes += 3 * stream.length + 32
  for (const { types = [], tags = [] } of condition?.failIfEventsMatch.items ?? []) {
    bytes += 8
    for (const text of [...types, ...tags]) bytes += 3 * text.length + 4
  }
  return bytes
}
