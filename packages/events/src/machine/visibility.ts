/**
 * Decides which events are hidden, by the rules in retention/retention-judge.ts. Each stream has two cut-off points: a
 * revision and a position. An event is visible if it comes after both. A command sees what was visible at its own place
 * in the log, and a read sees what was visible when it began. Hidden events never come back.
 */
import type { StreamState } from './stream-state.ts'

export interface Hidden {
  /** Revisions below this one are hidden. If all revisions are hidden, the value is the last revision plus one. */
  readonly belowRevision: number
  /** Positions up to this one are hidden. */
  readonly throughPosition: number
}

/** Returns true if the event is visible. If `hidden` is undefined, nothing is hidden. */
export function isVisible(hidden: Hidden | undefined, revision: number, position: number): boolean {
  return hidden === undefined || (revision >= hidden.belowRevision && position > hidden.throughPosition)
}

export interface Visibility {
  /**
   * True until the retention of any stream is changed for the first time. While it is true, no event is hidden, so
   * callers can skip the check for each event.
   */
  readonly hidesNothing: boolean
  /** Increases with each change that may hide events. Ageing does not count as a change. */
  readonly version: number
  hiddenIn(stream: StreamState): Hidden
  /**
   * Like `hiddenIn`, but for streams given by name. Used by reads that span all streams. The result may omit streams
   * that have no hidden events. If `asOf` is given, the changes made after that `version` are ignored.
   */
  hiddenInNamed(streams: ReadonlySet<string>, asOf?: number): Promise<ReadonlyMap<string, Hidden>>
  /** Must be called before events are appended to the stream, because they may hide older ones. */
  beforeAppend(stream: StreamState): void
}
