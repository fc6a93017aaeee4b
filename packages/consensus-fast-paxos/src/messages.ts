/** The messages between nodes, which `docs/protocol.md` explains. */
import type { Bytes } from '@synod/codec'
import type { Ballot } from '@synod/consensus/core-parts'
import type { Index } from '@synod/log'

export type FastPaxosMessage =
  // Phase 1 of a classic round. A promise reports the acceptor's last vote, with round 0 if there was none.
  | { readonly kind: 'prepare'; readonly ballot: Ballot; readonly index: Index }
  | { readonly kind: 'promise'; readonly ballot: Ballot; readonly index: Index; readonly accepted: Ballot; readonly entry: Bytes }
  // Phase 2 of a classic round, and the only phase of a fast round.
  | { readonly kind: 'accept'; readonly ballot: Ballot; readonly index: Index; readonly entry: Bytes }
  | { readonly kind: 'accepted'; readonly ballot: Ballot; readonly index: Index }
  /**
   * The sender refused `ballot` because it has already promised another ballot. `promised` is either a higher ballot
   * or, in a fast round, the first ballot that arrived.
   */
  | { readonly kind: 'nack'; readonly ballot: Ballot; readonly index: Index; readonly promised: Ballot }
  // Decisions. `chosen` does not contain the entry, because nodes that accepted it under this ballot already have it.
  // `ahead` means that the sender knows all decisions up to an index.
  | { readonly kind: 'chosen'; readonly ballot: Ballot; readonly index: Index }
  | { readonly kind: 'decision'; readonly index: Index; readonly entry: Bytes }
  | { readonly kind: 'ahead'; readonly decidedThrough: Index }
  // Shows that a node is alive, and confirms reads. `high` is the highest index for which the sender has an accepted or
  // decided entry.
  | { readonly kind: 'status'; readonly boot: number; readonly sequence: number; readonly decidedThrough: Index }
  | { readonly kind: 'statusAck'; readonly boot: number; readonly sequence: number; readonly decidedThrough: Index; readonly high: Index }
  // After a collision, one node assigns slots to the others. A `grant` assigns `count` slots, starting at `index`.
  | { readonly kind: 'ask'; readonly boot: number; readonly sequence: number; readonly count: number }
  | { readonly kind: 'grant'; readonly boot: number; readonly sequence: number; readonly count: number; readonly index: Index }

export type MessageOf<K extends FastPaxosMessage['kind']> = Extract<FastPaxosMessage, { readonly kind: K }>
