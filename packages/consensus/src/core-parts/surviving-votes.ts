/**
 * Finds the entries that may have been chosen in an epoch that is being ended by force. Used by cores that have a
 * `SlotWindow`.
 */
import type { HeldEntry, Index, SurvivorRules, Survivors } from '@synod/log'
import type { NodeId } from '@synod/codec'
import { ballotText, compareBallots } from './ballot.ts'
import { decodeSlotHeader, type SlotHeader } from './slot-header.ts'

/** The surviving nodes that accepted or learned an entry at one index, with their slot headers. */
export type SlotVotes = ReadonlyMap<NodeId, SlotHeader>

/**
 * Builds the survivor rules from `choose`. `choose` is called for each index at which any survivor has an entry, and
 * returns the nodes whose entries must be kept. The entry of the first returned node stays at that index. The entries
 * of the other returned nodes are added at the end of the epoch.
 */
export function survivingVotes(choose: (votes: SlotVotes, survivors: Survivors) => readonly NodeId[]): SurvivorRules {
  return {
    vote(header, voters) {
      const { decided, accepted } = decodeSlotHeader(header, voters)
      if (decided) return 'decided'
      return accepted.round === 0 ? undefined : ballotText(accepted)
    },
    mayBeChosen(survivors) {
      const { index: decided } = survivors.decided
      const slots = votesByIndex(survivors)
      const last = [...slots.keys()].at(-1) ?? decided
      const chosen: (HeldEntry | undefined)[] = Array.from({ length: last - decided }, () => undefined)
      const others: HeldEntry[] = []
      for (const [index, votes] of slots) {
        const [first, ...rest] = choose(votes, survivors).map((node) => ({ node, index }))
        chosen[index - decided - 1] = first
        others.push(...rest)
      }
      return [...chosen, ...others]
    },
  }
}

/**
 * Returns a node that learned the decision or, if there is none, the node that voted under the highest ballot. If an
 * entry was chosen under a lower ballot, the returned node also has that entry, because every later ballot has to
 * propose it again. Implements `Force` in ForcedEnd.tla.
 */
export function highestVote(votes: SlotVotes): NodeId {
  const [highest] = [...votes].toSorted(
    ([, left], [, right]) =>
      Number(right.decided) - Number(left.decided) || /* @fault forced-end-takes-any-vote */ compareBallots(right.accepted, left.accepted),
  )
  return highest![0]
}

function votesByIndex({ voters, decided, stored }: Survivors): ReadonlyMap<Index, SlotVotes> {
  const slots = new Map<Index, Map<NodeId, SlotHeader>>()
  for (const [node, headers] of stored) {
    for (const { index, header } of headers) {
      if (index <= decided.index) continue
      const vote = decodeSlotHeader(header, voters)
      if (!vote.decided && vote.accepted.round === 0) continue
      const votes = slots.get(index) ?? new Map<NodeId, SlotHeader>()
      slots.set(index, votes.set(node, vote))
    }
  }
  return new Map([...slots].toSorted(([left], [right]) => left - right))
}
