/**
 * A snapshot can carry a voter past a forced end. The rule is then the same as for a voter that catches up from the log
 * (taken-votes.ts): it enters the new epoch only if the forced end took all of its votes into account. Otherwise, the
 * forced end may have been a mistake, and the voter may have helped to acknowledge entries that the snapshot lacks.
 */
import type { EpochChain } from '../epochs/epoch-chain.ts'
import { storedEpoch } from '../epochs/recover-epoch.ts'
import { coversVotes } from '../forced-end/voter-state.ts'
import type { Recovered } from '../log-store.ts'
import { hasVote, type Genesis } from '../members/configuration.ts'
import { savedChain } from '../store/log-values.ts'
import type { Epoch } from '../slot.ts'
import type { VirtualLogOptions } from '../virtual-log-options.ts'
import { SnapshotError } from './snapshot-error.ts'

type LoadLoglet = VirtualLogOptions<unknown>['loadLoglet']

/** Rejects with a SnapshotError if this node must not install a snapshot that has the chain of epochs `offered`. */
export async function checkForcedBranch(offered: EpochChain, self: Genesis, recovered: Recovered, loadLoglet: LoadLoglet): Promise<void> {
  // A node whose restore is unfinished has not voted in any epoch yet.
  const ownEpoch = savedChain(recovered)?.current.configuration.epoch ?? (self.isRestored === true ? Infinity : 1)
  if (/* @fault abandoned-voter-installs-a-forced-end */ offered.hasAbandoned(self, ownEpoch)) throw refusal('without this node')
  if (
    /* @fault voter-installs-a-forced-end-though-it-has-voted-since */ await hasVotedSince(offered, ownEpoch, self, recovered, loadLoglet)
  )
    throw refusal("without this node's latest votes")
}

/** Whether `offered` ends this epoch by force, and the store has votes that the forced end did not take into account. */
async function hasVotedSince(
  offered: EpochChain,
  epoch: Epoch,
  self: Genesis,
  recovered: Recovered,
  loadLoglet: LoadLoglet,
): Promise<boolean> {
  const configuration = offered.of(epoch)?.configuration
  const taken = offered.of(epoch + 1)?.taken
  if (configuration === undefined || taken === undefined || !hasVote(configuration, self)) return false
  const { decidedThrough, window } = storedEpoch(recovered, epoch)
  // Either an interrupted installation has already replaced the votes with the slots of this forced end, or the node
  // has applied slots of another branch. stored-slots.ts tells these cases apart, and refuses the second one.
  if (decidedThrough >= taken.from) return false
  // Only the protocol can read the votes. A node that cannot load it only learns from its peers, in any branch.
  const factory = await loadLoglet(configuration.protocol, configuration.protocolOptions).catch(() => undefined)
  return factory !== undefined && !coversVotes(taken, self.node, window, factory.survivors, configuration)
}

function refusal(without: string): SnapshotError {
  return new SnapshotError(
    'wrong_cluster',
    `a peer sent a snapshot of a branch that was forced to continue ${without}: start the other members of this node's own branch, and start this node again. Keep its store, because it may have the only copy of some acknowledged events. If you want the forced branch instead, see "A node refuses the forced branch" in docs/snapshots.md`,
  )
}
