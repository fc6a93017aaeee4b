/**
 * The messages between nodes. `term` is the sender's current term. If the receiver's term is lower, the receiver adopts
 * the sender's term.
 */
import type { Bytes } from '@synod/codec'
import type { Index } from '@synod/log'

export interface TermEntry {
  readonly term: number
  readonly entry: Bytes
}

export type RaftMessage =
  // Election messages. A pre-vote contains the term in which the sender would become a candidate, but does not make any
  // node enter that term. A `vote` echoes the `boot` and `attempt` of its request.
  | {
      readonly kind: 'requestVote'
      readonly term: number
      readonly isPreVote: boolean
      readonly boot: number
      readonly attempt: number
      readonly last: Index
      readonly lastTerm: number
    }
  | {
      readonly kind: 'vote'
      readonly term: number
      readonly boot: number
      readonly attempt: number
      readonly granted: boolean
      readonly decidedThrough: Index
    }
  // Messages about the log. `commit` is the leader's decided index. `sequence` increases with each `append`,
  // `heartbeat` and `commit` message that a leader sends within its term.
  | {
      readonly kind: 'append'
      readonly term: number
      readonly sequence: number
      readonly commit: Index
      readonly previous: Index
      readonly previousTerm: number
      readonly entries: readonly TermEntry[]
    }
  /** The sender has the leader's log on disk up to the index `match`. */
  | { readonly kind: 'appended'; readonly term: number; readonly match: Index }
  /**
   * Rejects an `append`. The sender's entry at `previous` has the term `hintTerm` instead of the expected term. The
   * sender's first undecided entry with `hintTerm` is at `hint`. A `hintTerm` of 0 is a special case: it only means
   * that the sender needs the entries starting at `hint`.
   */
  | {
      readonly kind: 'conflict'
      readonly term: number
      readonly sequence: number
      readonly previous: Index
      readonly hint: Index
      readonly hintTerm: number
    }
  // Other messages between a leader and its followers.
  | { readonly kind: 'heartbeat'; readonly term: number; readonly sequence: number; readonly commit: Index }
  | { readonly kind: 'heartbeatAck'; readonly term: number; readonly sequence: number }
  | { readonly kind: 'commit'; readonly term: number; readonly sequence: number; readonly commit: Index }
  /** Tells a leader that there is a newer term. */
  | { readonly kind: 'outdated'; readonly term: number }
  | { readonly kind: 'takeOver'; readonly term: number }
  // A follower forwards offers and reads to its leader. A `request` without an entry is a read. An `answer` without an
  // index means that the outcome of the offer is unknown, or that the read was not confirmed.
  | { readonly kind: 'request'; readonly boot: number; readonly id: number; readonly entry?: Bytes }
  | { readonly kind: 'answer'; readonly term: number; readonly boot: number; readonly id: number; readonly index?: Index }

export type MessageOf<K extends RaftMessage['kind']> = Extract<RaftMessage, { readonly kind: K }>
