import { bytesToHex, type Bytes } from '@synod/codec'
import { logIdentity, hasVote, type Genesis } from '../members/configuration.ts'
import { answerMs } from '../peers/log-exchange.ts'
import type { LogPeers } from '../peers/log-peers.ts'
import type { Recovered } from '../log-store.ts'
import { checkForcedBranch } from './forced-branch.ts'
import { installSnapshot, isInstalling } from './install-snapshot.ts'
import { chainOf } from './manifest.ts'
import { SnapshotError } from './snapshot-error.ts'
import { shortfallOf } from './snapshot-need.ts'
import { ownChain } from '../store/log-values.ts'
import type { CompleteOptions } from '../virtual-log-options.ts'

/** How long to wait for a page to start arriving. The peer may first have to read several megabytes. */
const pageMs = 5_000
/**
 * After an epoch was ended by force, a surviving node skips the snapshots of the abandoned nodes. If the survivor makes
 * no progress for this long, it assumes that the forced branch was discarded, and that the old branch needs its vote.
 */
const ownBranchMs = 60_000

/**
 * Installs a snapshot in three cases. (1) The store is empty, and the node has no vote. (2) The node's previous run
 * requested a snapshot (`installAtNextStart`). (3) An earlier installation was interrupted. Runs before the machine and
 * the log are opened. Resolves with the new content of the store.
 */
export async function fetchSnapshot<O>(
  { store, machine, scheduler, signal, loadLoglet, onInstall }: CompleteOptions<O>,
  genesis: Genesis,
  recovered: Recovered,
  { network, exchange }: LogPeers,
): Promise<Recovered> {
  const isNeeded = isInstalling(recovered)
  const isNew = recovered.epochs.length === 0 && !hasVote(genesis.configuration, genesis)
  if (machine.snapshots === undefined || !(isNeeded || isNew)) return recovered
  const own = ownChain(recovered, genesis)
  let ownBranchUntil = scheduler.now() + ownBranchMs
  const insistsOnOwnBranch = (): boolean => scheduler.now() < ownBranchUntil
  let turn = 0
  return installSnapshot({
    logIdentity: bytesToHex(logIdentity(genesis.configuration)),
    store,
    recovered,
    machine: machine.snapshots,
    scheduler,
    // The node keeps asking the same peer as long as that peer answers, because another peer would have a different
    // snapshot with different pages.
    ask: (request, kind) => {
      const peer = network.peers[turn % network.peers.length]
      if (peer === undefined) return Promise.reject(new SnapshotError('unavailable', 'this node knows of no peers'))
      if (kind === 'latest') return exchange.ask(peer, 'snapshot', request, answerMs)
      // If the request for a page fails, it is repeated once, so that one lost frame does not make the node start over
      // with another peer.
      const askForPage = (): Promise<Bytes> => exchange.ask(peer, 'snapshot', request, pageMs)
      return askForPage().catch((error: Error) => (signal?.aborted === true ? Promise.reject(error) : askForPage()))
    },
    accepts: async (manifest) => {
      await checkForcedBranch(chainOf(manifest), genesis, recovered, loadLoglet)
      // Hold out for a snapshot that meets the need. In the end, accept any snapshot, because the node cannot start
      // without one.
      const shortfall = shortfallOf(manifest, recovered, own)
      // A peer may be as far behind as this node, and two such nodes would keep installing each other's snapshots. So
      // try every peer once.
      if (shortfall === 'tooOld') return turn >= network.peers.length
      return shortfall !== 'otherBranch' || !insistsOnOwnBranch()
    },
    onRefused: () => turn++,
    onWorking: () => {
      if (insistsOnOwnBranch()) ownBranchUntil = scheduler.now() + ownBranchMs
    },
    isOptional: !isNeeded,
    ...(signal !== undefined && { signal }),
    ...(onInstall !== undefined && { onProgress: onInstall }),
  })
}
