/** The messages that nodes exchange in an epoch whose entries are ordered by an external stream. */
import { bool, bytes, messages, u53, type Bytes } from '@synod/codec'
import type { Index } from '@synod/log'

export type ReplicaMessage =
  /**
   * Reports that the sender has all entries up to `index` on disk. `chain` is the chained digest of the entry at
   * `index`.
   */
  | {
      readonly kind: 'report'
      readonly index: Index
      readonly chain: Bytes
      /** Whether the receiver has to answer with its own chained digest at this index. */
      readonly asks: boolean
      /** Whether the sender has found that the stream has lost messages. */
      readonly broken: boolean
    }
  /** Asks the receiver for the index up to which it has all entries on disk. */
  | { readonly kind: 'where'; readonly round: number }
  | { readonly kind: 'there'; readonly round: number; readonly index: Index }

export const replicaMessages = messages<ReplicaMessage>('replica', {
  report: { index: u53, chain: bytes, asks: bool, broken: bool },
  where: { round: u53 },
  there: { round: u53, index: u53 },
})
