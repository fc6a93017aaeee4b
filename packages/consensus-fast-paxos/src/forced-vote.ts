import type { Bytes, NodeId } from '@synod/codec'
import { compareBallots, type Ballot } from '@synod/consensus/core-parts'
import type { FastQuorums } from '@synod/consensus/quorums'

/**
 * The first round of every slot, and the only fast one. It has no phase 1, and any node may propose in it. Each node
 * uses its own ballot, so that a ballot always stands for one value. An acceptor votes for the first proposal that
 * arrives.
 */
export const fastRound = 1

/** The vote that an acceptor reports. Its round is 0 if the acceptor has not voted. */
export interface Vote {
  readonly ballot: Ballot
  readonly entry: Bytes
}

/**
 * Returns the vote whose value a classic round must propose, given the votes that a phase-1 quorum reports. Returns
 * undefined if any value may be proposed ("Fast Paxos", section 2.2). Suppose that the highest reported round is the
 * fast round. In that case, a value may have been chosen if the nodes that voted for it, plus the nodes that have not
 * reported, form a fast quorum. The sizes of the quorums ensure that this is true of at most one value.
 * Implements `Forced` in FastPaxos.tla.
 */
export function forcedVote(quorums: FastQuorums, reports: ReadonlyMap<NodeId, Vote>): Vote | undefined {
  return possibleVotes(quorums, reports)[0]
}

/**
 * Returns all votes that may have been chosen. If fewer nodes than a phase-1 quorum have reported, these votes may be
 * for different values.
 */
export function possibleVotes<V extends Pick<Vote, 'ballot'>>(quorums: FastQuorums, reports: ReadonlyMap<NodeId, V>): readonly V[] {
  const votes = [...reports.values()].filter(({ ballot }) => ballot.round > 0)
  const [latest] = votes.toSorted((left, right) => compareBallots(right.ballot, left.ballot))
  if (latest === undefined) return []
  if (latest.ballot.round > fastRound) return [latest]
  return votes.filter(({ ballot }) => {
    const mayHaveVoted = quorums.members.filter((node) => {
      const report = reports.get(node)
      // @fault fast-recovery-forgets-the-silent
      return report === undefined || compareBallots(report.ballot, ballot) === 0
    })
    // @fault fast-recovery-chooses-freely
    return quorums.fast(new Set(mayHaveVoted))
  })
}
