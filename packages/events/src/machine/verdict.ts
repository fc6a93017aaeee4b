/**
 * The machine's answers to commands. An answer to an append refers to streams by the order of the command's writes,
 * which the caller knows. Answers to appends with an idempotency key are stored, so they have to be small.
 */
import { bytes, list, messages, record, u53, type Bytes, type Shape } from '@synod/codec'
import type { GroupVerdict } from '../groups/group-command.ts'
import type { RetentionVerdict } from '../retention/retention-command.ts'

/** The answers that are stored under an idempotency key. */
export type AppendVerdict =
  /** `position` is that of the last event. `revisions` has the last revision of each write. */
  | { readonly kind: 'appended'; readonly position: number; readonly revisions: readonly number[] }
  /** All requirements of the append that were not met. */
  | {
      readonly kind: 'violated'
      /**
       * `place` is an index into the writes followed by the checks. `actual` is the last revision, or -1 if there is no
       * such stream.
       */
      readonly revisions: readonly { readonly place: number; readonly actual: number }[]
      /** The position of the newest event that was found to match the condition; 0 if the condition held. */
      readonly position: number
    }
  /**
   * The event's stream already has this id, but the request is not a retry: other events of the request are missing, or
   * are in another order.
   */
  | { readonly kind: 'eventIdConflict'; readonly id: Bytes }
  /** The lookup of the condition ended at its limit, before it had found a match or considered all events. */
  | { readonly kind: 'conditionTooBroad' }
  /** The append refers to a position that the log did not have yet. The caller must have read it from another log. */
  | { readonly kind: 'unknownPosition'; readonly position: number; readonly head: number }
  /** `place` is the index in `visible` of the first event that is hidden. */
  | { readonly kind: 'eventHidden'; readonly place: number }
  /** `write` is the index of the first write whose stream is tombstoned. */
  | { readonly kind: 'streamTombstoned'; readonly write: number }

export type Verdict =
  | AppendVerdict
  | { readonly kind: 'keyReused' }
  /** The node that proposed the command has a bug. */
  | { readonly kind: 'malformed'; readonly why: string }
  /**
   * The condition has to be looked up again: an event that was appended since may match, or the event that was found is
   * hidden by now.
   */
  | { readonly kind: 'conditionOutdated' }
  /** A subject was forgotten while the append was under way, so the data has to be encrypted again. */
  | { readonly kind: 'keyOutdated' }
  /** The answer to a command about subjects, with the last position before that command. */
  | { readonly kind: 'subjects'; readonly position: number }
  | RetentionVerdict
  /** The answer to a group command. */
  | { readonly kind: 'group'; readonly group: GroupVerdict }
  /** The answer to a change to the cluster's limits. */
  | { readonly kind: 'limitsSet' }

const lastRevision: Shape<number> = { write: (writer, value) => writer.u53(value + 1), read: (reader) => reader.u53() - 1 }

export const appendVerdicts = messages<AppendVerdict>('verdict', {
  appended: { position: u53, revisions: list(u53, 8) },
  violated: { revisions: list(record({ place: u53, actual: lastRevision }), 16), position: u53 },
  eventIdConflict: { id: bytes },
  conditionTooBroad: {},
  unknownPosition: { position: u53, head: u53 },
  eventHidden: { place: u53 },
  streamTombstoned: { write: u53 },
})
