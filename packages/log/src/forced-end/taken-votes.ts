/**
 * The votes that were taken into account when an epoch was ended by force. Each voter's votes are recorded as a digest
 * of what was in its store at that time (`digestVotes`). If a voter has voted since then, it may have helped to
 * acknowledge an entry that is missing from the new epoch. Such a voter does not enter the new epoch.
 */
import { record, u53, type Bytes, type NodeId } from '@synod/codec'
import { map, sha256Shape, text } from '../shapes.ts'
import type { Index } from '../slot.ts'

export interface TakenVotes {
  /** The digests cover the votes from this index of the ended epoch onwards. All earlier entries were decided. */
  readonly from: Index
  readonly digests: ReadonlyMap<NodeId, Bytes>
}

export const takenVotesShape = record<TakenVotes>({ from: u53, digests: map(text, sha256Shape, 36) })
