/**
 * The limits of the state machine. `idWindow`, `keysMax` and `conditionWindow` affect the results of commands, so they
 * are the same on every node of a cluster and never change. The read side stores them, and refuses to open with
 * different values. The other limits may differ from node to node.
 */
export interface EventMachineLimits {
  /**
   * How many of the newest events have their ids remembered. A repeated event id is recognised within its stream if and
   * only if the event's position is above `head - idWindow`. Each id takes about 46 bytes of memory.
   */
  readonly idWindow: number
  /** The maximum number of idempotency keys that are remembered. The oldest, in log order, is dropped first. */
  readonly keysMax: number
  /**
   * How many of the newest events are kept in memory for checking an append's condition when the append is applied. If
   * more events than this have been appended since the condition was looked up, the lookup is repeated. Each event
   * takes 8 bytes of memory, and each of its types and tags takes 20 bytes.
   */
  readonly conditionWindow: number
  /**
   * How many of the newest streams are remembered in memory in a compact form (known-streams.ts). An append to any
   * other stream may have to wait for the read side. Each known stream takes about 46 bytes of memory.
   */
  readonly knownStreamsMax: number
  /**
   * How many types, tags and categories the Bloom filter is sized for (known-terms.ts). If the store has more, a lookup
   * of an unused tag is more likely to need the read side. Each term takes one byte of memory.
   */
  readonly knownTermsMax: number
  /**
   * How many streams are cached in addition to those that have events in the tail. The cache has two generations of
   * this size (stream-table.ts), so it may hold about twice as many. The least recently used streams are dropped.
   */
  readonly streamCacheMax: number
  /**
   * How many bytes of the newest applied events are kept in memory for readers that have caught up. Unflushed events
   * are always kept, even beyond this limit.
   */
  readonly tailBytesMax: number
  /**
   * The maximum number of events that may be applied but not flushed yet. Idempotency keys and cells count as events
   * too, and an event with many new terms counts as several (`rowsOf` in flusher.ts). Above three quarters of the
   * limit, new commands are refused as `busy`. At the limit, the next batch of commands has to wait for a flush. A
   * single batch can exceed the limit.
   */
  readonly unflushedEventsMax: number
  /**
   * A flush starts immediately when this many events are waiting. This is also roughly the maximum that one transaction
   * writes.
   */
  readonly flushEventsMax: number
  /**
   * How long a flush is delayed to collect more events, when fewer than `flushEventsMax` are waiting. This does not
   * delay reads, because unflushed events are read from the tail.
   */
  readonly flushDelayMs: number
}

export const eventMachineLimits: EventMachineLimits = {
  idWindow: 1_000_000,
  keysMax: 100_000,
  conditionWindow: 65_536,
  knownStreamsMax: 1_000_000,
  knownTermsMax: 8_000_000,
  streamCacheMax: 65_536,
  tailBytesMax: 16 * 1024 * 1024,
  unflushedEventsMax: 200_000,
  flushEventsMax: 8192,
  flushDelayMs: 500,
}

/** Throws a RangeError if a limit is invalid. The message names the limit. */
export function checkEventMachineLimits(limits: EventMachineLimits): EventMachineLimits {
  for (const [name, value] of Object.entries(limits)) {
    const min = name === 'flushDelayMs' ? 0 : 1
    if (!Number.isSafeInteger(value) || value < min)
      throw new RangeError(`limit ${name} must be an integer of at least ${min}, not ${value}`)
  }
  if (limits.conditionWindow > 2 ** 20)
    throw new RangeError(`limit conditionWindow may be at most ${2 ** 20}, not ${limits.conditionWindow}`)
  // These limits set the sizes of arrays that use 32-bit indexes.
  for (const name of ['idWindow', 'knownStreamsMax', 'knownTermsMax'] as const)
    if (limits[name] > 2 ** 28) throw new RangeError(`limit ${name} may be at most ${2 ** 28}, not ${limits[name]}`)
  return limits
}
