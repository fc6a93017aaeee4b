import { bytesToHex, type NodeId } from '@synod/codec'
import type { LogParts } from '../log-parts.ts'
import { hasVote } from '../members/configuration.ts'

/** Whether this node answers a peer's requests for a snapshot (decision 0030). */
export function sendsSnapshotsTo(node: NodeId, { epochs, network, refusal }: LogParts): boolean {
  const { running, split } = epochs
  // If this node takes no part in the epoch, and only learns from its peers, it may be far behind.
  if (running.isFollowed) return false
  // A node that needs a snapshot cannot always tell the branches of a split log apart, so the sender has to check.
  if (split === undefined) return true
  if (split.isOurs) return false
  if (split.isChosen || refusal() === undefined) return true
  // This branch is not serving. The operator may have abandoned it, or it may only be waiting for the node that is
  // asking. So answer only the voters of this branch. That includes the voters that the forced end has kept, because
  // they stay in this branch if they have voted since.
  const asker = network.latestStart(node)
  return asker !== undefined && hasVote(running.record.configuration, { node, incarnation: bytesToHex(asker.incarnation) })
}
