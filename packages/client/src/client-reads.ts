/** Checks the arguments of reads, and fetches the events page by page. */
import { consistencies, directions } from '@synod/event-record'
import { toChoice, toCount, toFilter, toLimit, toOptions, toPlace } from './arguments.ts'
import type { QueryOptions, QueryResult, ReadAllOptions } from './client.ts'
import type { EventSink } from './decision.ts'
import type { Dispatcher } from './dispatcher.ts'
import type { EventCodec } from './event-codec.ts'
import type { EventFilter, EventQuery } from './vocabulary.ts'
import { EventReading, type ReadRange } from './event-reading.ts'
import type { RecordedEvent } from './event-types.ts'

/** The maximum number of events that one query returns. The limit exists because the whole result is held in memory. */
const queryEventsMax = 65_536
const queryEventsDefault = 4096
/** The options that queries share with other reads. */
const queryKeys = ['from', 'limit', 'consistency', 'atLeast'] as const

export class ClientReads {
  readonly #codec: EventCodec
  readonly #dispatcher: Dispatcher

  constructor(codec: EventCodec, dispatcher: Dispatcher) {
    this.#codec = codec
    this.#dispatcher = dispatcher
  }

  /** @throws InvalidArgumentError immediately; every other error is thrown during iteration */
  events(stream: string | undefined, options: ReadAllOptions): AsyncIterable<RecordedEvent> {
    const keys = stream === undefined ? (['direction', 'filter'] as const) : (['direction'] as const)
    const range = toRange(stream, toOptions(options, ...queryKeys, ...keys))
    return this.#codec.iterable(() => this.#begin(range))
  }

  async query(filter: EventFilter, options: QueryOptions, onLeftOut?: EventSink['onLeftOut']): Promise<QueryResult> {
    const limit = toCount(toOptions(options, ...queryKeys).limit ?? queryEventsDefault, 'limit', queryEventsMax)
    const reading = this.#begin({ ...toRange(undefined, { ...options, limit, filter: toFilter(filter) ?? {} }), onLeftOut })
    const events: RecordedEvent[] = []
    await takeAll(reading, (event) => events.push(event))
    return { events, position: reading.reached ?? 0n, isEnd: reading.isAtEnd }
  }

  /**
   * Reads all events of a stream or a query. For a stream, returns the revision of its last event, even if the client
   * leaves that event out, or undefined if no event is visible. For a query, returns the position up to which all
   * events were searched.
   */
  async read(source: string | EventQuery, { take, onLeftOut }: EventSink, signal: AbortSignal | undefined): Promise<bigint | undefined> {
    const range = typeof source === 'string' ? toRange(source, {}) : toRange(undefined, { filter: source })
    const reading = this.#begin({ ...range, signal, onLeftOut })
    await takeAll(reading, take)
    return reading.reached
  }

  #begin(range: ReadRange): EventReading {
    return new EventReading(range, this.#codec, this.#dispatcher)
  }
}

/** Calls `take` with every event of the read. */
async function takeAll(reading: EventReading, take: (event: RecordedEvent) => void): Promise<void> {
  for await (const event of { [Symbol.asyncIterator]: () => reading }) take(event)
}

function toRange(stream: string | undefined, options: ReadAllOptions): ReadRange {
  return {
    stream,
    filter: toFilter(options.filter),
    from: toPlace(options.from, 'from'),
    direction: toChoice(options.direction, 'direction', directions),
    consistency: toChoice(options.consistency, 'consistency', consistencies),
    atLeast: toPlace(options.atLeast, 'atLeast'),
    limit: toLimit(options.limit),
    signal: options.signal,
  }
}
