/**
 * The votes that were taken into account when an epoch was ended by force: for each voter, a digest of the votes in its
 * store at that time (`digestVotes`). A voter that has voted since then may have helped to acknowledge an entry that
 * the new epoch lacks, so that voter does not enter the new epoch.
 */
import { record, u53, type Bytes, type NodeId } from '@synod/codec'
import { fixed, map, text } from './shapes.ts'
import type { Index } from './slot.ts'

export interface TakenVotes {
  /** Everything below this index of the previous epoch was decided. */
  readonly from: Index
  readonly digests: ReadonlyMap<NodeId, Bytes>
}

export const takenVotesShape = record<TakenVotes>({ from: u53, digests: map(text, fixed(32), 36) })
