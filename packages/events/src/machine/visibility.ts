/**
 * Decides which events are hidden, by the rules in retention/retention-judge.ts. Each stream hides its events up to
 * some revision and up to some position. An event is visible if it is above both. A verdict uses the state as of its
 * command, and a reader uses the current state. Hidden events never come back.
 */
import type { Expected } from '../event-store.ts'
import type { StreamState } from './stream-state.ts'

export interface Hidden {
  /** Revisions below this one are hidden. If all are hidden, this is one more than the last revision. */
  readonly belowRevision: number
  /** Positions up to this one are hidden. */
  readonly throughPosition: number
}

/** If `hidden` is undefined, nothing is hidden. */
export function isShown(hidden: Hidden | undefined, revision: number, position: number): boolean {
  return hidden === undefined || (revision >= hidden.belowRevision && position > hidden.throughPosition)
}

export interface Visibility {
  /** True if no event of any stream is hidden, so that callers need not check each one. */
  readonly hidesNothing: boolean
  hiddenIn(stream: StreamState): Hidden
  /**
   * Like `hiddenIn`, but for streams given by name. Readers of all events use this. The result may omit streams that
   * have no hidden events.
   */
  hiddenInNamed(streams: ReadonlySet<string>): Promise<ReadonlyMap<string, Hidden>>
  /** The last revision as callers see it: -1 if there is no such stream, or if it was deleted and not used since. */
  lastRevision(stream: StreamState): number
  /** Returns true if nothing can ever be appended to the stream again. */
  isTombstoned(stream: StreamState): boolean
}

/**
 * Checks the expected revision of an append or a deletion. `lastRevision` is what `Visibility.lastRevision` returns: a
 * deleted stream counts as no stream until it is used again. But because its revisions continue, an append may also
 * expect its last revision.
 */
export function isAsExpected(expected: Expected, { revision }: { readonly revision: number }, lastRevision: number): boolean {
  switch (expected) {
    case 'any':
      return true
    case 'noStream':
      return lastRevision < 0
    case 'streamExists':
      return lastRevision >= 0
    default:
      return revision === (expected satisfies number)
  }
}
