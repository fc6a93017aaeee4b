import { highestVote, noBallot, survivingVotes } from '@synod/consensus/core-parts'
import { majorityAndFast } from '@synod/consensus/quorums'
import { possibleVotes } from './forced-vote.ts'

/**
 * Selects the entries to keep for a slot after nodes have been lost. As in Paxos, the entry with the highest ballot may
 * have been chosen. But if all votes for a slot are from the fast round, several entries may have votes. In that case,
 * an entry may have been chosen if the nodes that voted for it, plus the lost nodes, form a fast quorum. The entry with
 * the most votes comes first, because it is the most likely to have been chosen.
 */
export const survivors = survivingVotes((votes, { voters, stored }) => {
  if ([...votes.values()].some(({ decided }) => decided)) return [highestVote(votes)]
  const reports = new Map([...stored.keys()].map((node) => [node, { node, ballot: votes.get(node)?.accepted ?? noBallot }]))
  const voted = Map.groupBy(possibleVotes(majorityAndFast(voters), reports), ({ ballot }) => JSON.stringify(ballot))
  const likeliest = [...voted.values()].toSorted((left, right) => right.length - left.length).map(([vote]) => vote!.node)
  return likeliest.length > 0 ? likeliest : [highestVote(votes)]
})
