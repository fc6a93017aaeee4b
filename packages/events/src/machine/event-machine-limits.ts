/**
 * The limits of the machine. `idWindow`, `keysMax` and `conditionWindow` affect verdicts, so they are the same on every
 * node of a cluster and never change: the read side remembers them and refuses to open with different ones. The other
 * limits may differ from node to node.
 */
export interface EventMachineLimits {
  /**
   * An event id is recognised in its stream if and only if the event's position is above head - idWindow. Each id takes
   * about 46 bytes of memory.
   */
  readonly idWindow: number
  /** The maximum number of idempotency keys that are remembered. The oldest, in log order, is forgotten first. */
  readonly keysMax: number
  /**
   * How many of the newest positions a condition can be compared with when its append is applied. If more events have
   * been appended since the condition was looked up, it is looked up again. Each position takes about 20 bytes of
   * memory.
   */
  readonly conditionWindow: number
  /**
   * How many of the newest streams are remembered in memory in a compact form (known-streams.ts). An append to any
   * other stream may have to wait for the read side. Each known stream takes about 46 bytes of memory.
   */
  readonly knownStreamsMax: number
  /**
   * How many streams are cached in addition to those that have events in the tail. Temporarily, there may be twice as
   * many. The least recently used are dropped.
   */
  readonly streamCacheMax: number
  /**
   * How many bytes of the newest applied events are kept in memory for readers at the head. Events that are not
   * flushed yet are kept in any case.
   */
  readonly tailBytesMax: number
  /**
   * The maximum number of events that may be applied but not flushed yet. An event with more than two new terms counts
   * as more than one event (flusher.ts). Above three quarters of the limit, new commands are refused as `busy`. Above
   * the limit, applying waits.
   */
  readonly unflushedEventsMax: number
  /** A flush begins at once when this many events are waiting, and one transaction writes about this many events. */
  readonly flushEventsMax: number
  /**
   * How long a smaller flush waits for more events. This does not delay reads, because unflushed events are read from
   * the tail.
   */
  readonly flushDelayMs: number
}

export const eventMachineLimits: EventMachineLimits = {
  idWindow: 1_000_000,
  keysMax: 100_000,
  conditionWindow: 65_536,
  knownStreamsMax: 1_000_000,
  streamCacheMax: 65_536,
  tailBytesMax: 16 * 1024 * 1024,
  unflushedEventsMax: 200_000,
  flushEventsMax: 8192,
  flushDelayMs: 500,
}

/** Throws a RangeError that names the limit. */
export function checkEventMachineLimits(limits: EventMachineLimits): EventMachineLimits {
  for (const [name, value] of Object.entries(limits)) {
    if (!Number.isSafeInteger(value) || value < (name === 'flushDelayMs' ? 0 : 1))
      throw new RangeError(`limit ${name} must be a positive integer, not ${value}`)
  }
  if (limits.conditionWindow > 2 ** 20)
    throw new RangeError(`limit conditionWindow may be at most ${2 ** 20}, not ${limits.conditionWindow}`)
  // These limits set the sizes of ring buffers, which use 32-bit indexes.
  for (const name of ['idWindow', 'knownStreamsMax'] as const)
    if (limits[name] > 2 ** 28) throw new RangeError(`limit ${name} may be at most ${2 ** 28}, not ${limits[name]}`)
  return limits
}
