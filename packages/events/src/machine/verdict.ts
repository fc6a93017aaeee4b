/**
 * The machine's answers to commands. Answers to appends have to be small, because they are stored if the append has an
 * idempotency key. So they do not contain stream names. They refer to a stream by its index in the command's list of
 * writes, which the caller knows.
 */
import { bytes, list, messages, record, u53, type Bytes, type Shape } from '@synod/codec'
import type { GroupVerdict } from '../groups/group-command.ts'
import type { RetentionVerdict } from '../retention/retention-command.ts'

/** The answers that are stored under an idempotency key. */
export type AppendVerdict =
  /**
   * The append succeeded. `position` is the position of its last event. `revisions` has the last revision of each
   * write.
   */
  | { readonly kind: 'appended'; readonly position: number; readonly revisions: readonly number[] }
  /** Some requirements of the append were not met. The verdict lists all of them. */
  | {
      readonly kind: 'violated'
      /**
       * The streams that did not have the expected revision. `index` refers to a combined list: the append's
       * writes, followed by its checks. `actual` is the stream's last revision, or -1 if there is no such stream.
       */
      readonly revisions: readonly { readonly index: number; readonly actual: number }[]
      /**
       * The position of the newest event that was found to match the condition's query, or 0 if the condition was not
       * violated.
       */
      readonly position: number
    }
  /**
   * An event's id already exists in its stream, but the request is not a retry: other events of the request are not in
   * the store, or are stored in a different order. This is also the verdict if the request uses an id twice for one
   * stream.
   */
  | { readonly kind: 'eventIdConflict'; readonly id: Bytes }
  /** The lookup of the condition reached its limit before it had found a match or considered all events. */
  | { readonly kind: 'conditionTooBroad' }
  /** The append refers to a position that the log did not have yet. So the position came from another log. */
  | { readonly kind: 'unknownPosition'; readonly position: number; readonly head: number }
  /** An event in the append's `visible` list is hidden. `index` refers to the first such event in that list. */
  | { readonly kind: 'eventHidden'; readonly index: number }
  /** `write` is the index of the first write whose stream is tombstoned. */
  | { readonly kind: 'streamTombstoned'; readonly write: number }
  /** The append would create more streams than a cluster can have (`streamsMax`). */
  | { readonly kind: 'tooManyStreams' }

export type Verdict =
  | AppendVerdict
  | { readonly kind: 'keyReused' }
  /** The command is invalid, which means that the node that proposed it has a bug. */
  | { readonly kind: 'malformed'; readonly why: string }
  /**
   * The condition has to be looked up again. Either an event that was appended since the lookup may match, or the event
   * that the lookup found has since been hidden.
   */
  | { readonly kind: 'conditionOutdated' }
  /** A subject was forgotten while the append was under way, so the data has to be encrypted again. */
  | { readonly kind: 'keyOutdated' }
  /** The answer to a command about subjects. `position` is the position of the last event before that command. */
  | { readonly kind: 'subjects'; readonly position: number }
  /** The subject was not forgotten, because the cluster has reached its limit (`forgottenSubjectsMax`). */
  | { readonly kind: 'tooManySubjects' }
  | RetentionVerdict
  /** The answer to a group command. */
  | { readonly kind: 'group'; readonly group: GroupVerdict }
  /** The answer to a change to the cluster's limits. */
  | { readonly kind: 'limitsSet' }

const lastRevision: Shape<number> = { write: (writer, value) => writer.u53(value + 1), read: (reader) => reader.u53() - 1 }

export const appendVerdicts = messages<AppendVerdict>('verdict', {
  appended: { position: u53, revisions: list(u53, 8) },
  violated: { revisions: list(record({ index: u53, actual: lastRevision }), 16), position: u53 },
  eventIdConflict: { id: bytes },
  conditionTooBroad: {},
  unknownPosition: { position: u53, head: u53 },
  eventHidden: { index: u53 },
  streamTombstoned: { write: u53 },
  tooManyStreams: {},
})
