/** The messages between nodes, which `docs/protocol.md` explains. */
import type { Bytes } from '@synod/codec'
import type { Ballot, ReportedSlot } from '@synod/consensus/core-parts'
import type { Index } from '@synod/log'

export interface ProposedSlot {
  readonly index: Index
  readonly entry: Bytes
}

export type PaxosMessage =
  // Phase 1. With the scope `suffix`, a promise covers `index` and all later indexes. With `slot`, it covers only
  // `index`.
  | { readonly kind: 'prepare'; readonly ballot: Ballot; readonly scope: 'suffix' | 'slot'; readonly index: Index }
  | {
      readonly kind: 'promise'
      readonly ballot: Ballot
      readonly index: Index
      readonly decidedThrough: Index
      readonly slots: readonly ReportedSlot[]
    }
  // Phase 2. `commit` is the index up to which the leader knows all decisions, or 0 in the leaderless mode. The slots
  // are in ascending order.
  | { readonly kind: 'accept'; readonly ballot: Ballot; readonly commit: Index; readonly slots: readonly ProposedSlot[] }
  | { readonly kind: 'accepted'; readonly ballot: Ballot; readonly indexes: readonly Index[] }
  /** `ballot` was refused because the sender has promised, or seen from a leader, the higher ballot `promised`. */
  | { readonly kind: 'nack'; readonly ballot: Ballot; readonly index: Index; readonly promised: Ballot }
  // Decisions. `chosen` does not contain the entry: nodes that accepted it under this ballot already have it, and the
  // others ask for it. `ahead` means that the sender knows all decisions up to an index.
  | { readonly kind: 'chosen'; readonly ballot: Ballot; readonly index: Index }
  | { readonly kind: 'decision'; readonly index: Index; readonly entry: Bytes }
  | { readonly kind: 'ahead'; readonly decidedThrough: Index }
  // These messages are only used in the mode that has a leader.
  | { readonly kind: 'preVote'; readonly boot: number; readonly attempt: number; readonly decidedThrough: Index }
  | {
      readonly kind: 'preVoteReply'
      readonly boot: number
      readonly attempt: number
      readonly granted: boolean
      readonly promised: Ballot
      readonly decidedThrough: Index
    }
  | { readonly kind: 'heartbeat'; readonly ballot: Ballot; readonly sequence: number; readonly commit: Index }
  | { readonly kind: 'heartbeatAck'; readonly ballot: Ballot; readonly sequence: number; readonly decidedThrough: Index }
  | { readonly kind: 'commit'; readonly ballot: Ballot; readonly commit: Index }
  | { readonly kind: 'offer'; readonly boot: number; readonly id: number; readonly entry: Bytes }
  | {
      readonly kind: 'offerReply'
      readonly boot: number
      readonly id: number
      readonly offered: boolean
      readonly ballot: Ballot
      readonly commit: Index
    }
  | { readonly kind: 'read'; readonly boot: number; readonly id: number }
  | { readonly kind: 'readReply'; readonly boot: number; readonly id: number; readonly index?: Index }
  | { readonly kind: 'takeOver'; readonly ballot: Ballot }
  // These messages are only used in the leaderless mode. `high` is the highest index for which the sender has an
  // accepted or decided entry.
  | { readonly kind: 'status'; readonly boot: number; readonly sequence: number; readonly decidedThrough: Index }
  | { readonly kind: 'statusAck'; readonly boot: number; readonly sequence: number; readonly decidedThrough: Index; readonly high: Index }

export type MessageOf<K extends PaxosMessage['kind']> = Extract<PaxosMessage, { readonly kind: K }>
