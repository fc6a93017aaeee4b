/**
 * Handles a node that was started without its journal. The journal may contain acknowledged writes, and may simply be
 * in another folder, or on a disk that is not mounted yet. The node's first write would abandon it for good. So the
 * node writes nothing until the other nodes have a quorum without it, because that quorum has every acknowledged entry.
 */
import { within } from '@synod/scheduler'
import { storedEpoch } from '../epochs/recover-epoch.ts'
import type { LogParts } from '../log-parts.ts'
import { StoreError, type Recovered } from '../log-store.ts'
import { openLogPeers } from '../peers/log-peers.ts'
import { PlaceholderLog } from '../placeholder-log.ts'
import { ownChain } from '../store/log-values.ts'
import type { CompleteOptions } from '../virtual-log-options.ts'
import { logIdentity, type Genesis } from './configuration.ts'
import { currentIncarnation, lastIncarnation } from './incarnation.ts'

const readMsMax = 4000

/**
 * Returns a log that waits for a quorum of the other nodes. Throws a StoreError `unsafe_settings` if the cluster is too
 * small for the others to form one.
 */
export function waitWithoutJournal<O>(options: CompleteOptions<O>, genesis: Genesis, found: Recovered): PlaceholderLog<O> {
  const { self, store, nonce } = options
  const { base, configuration } = ownChain(found, genesis).current
  const { epoch, voters } = configuration
  const problem = `${self} may lack acknowledged events, because ${found.setBack}. Start ${self} with its journal again: check "journal" in its config, and that the disk is mounted`
  if (voters.filter(({ node }) => node !== self).length * 2 <= voters.length)
    throw new StoreError(
      'unsafe_settings',
      `${problem}. If the journal is lost for good, or you have turned it off after a clean stop, start ${self} once with --keep-history (synod start: --keep-history ${self}). The keys for personal data are in the journal folder too`,
    )
  const why = `${problem}. If the journal is lost, do nothing: ${self} recovers once the other nodes are serving`
  const log = new PlaceholderLog(options, 'recovering', why, { epoch, decided: base + storedEpoch(found, epoch).decidedThrough })
  const peers = openLogPeers(options, logIdentity(genesis.configuration), lastIncarnation(genesis, found).genesis.incarnation, found.boot)
  peers.addressBook.setMembers(voters)
  log.awaitQuorum(peers, () => currentIncarnation(store, genesis, found, nonce, undefined))
  return log
}

/**
 * Confirms to a waiting node that this node has a quorum. The state `serving` does not prove that, because a node
 * keeps that state for a few seconds after it has lost its quorum. A successful linearizable read does prove it.
 */
export function answerQuorum({ exchange, scheduler, refusal, read }: LogParts): void {
  exchange.answer('quorum', async () => {
    if (refusal() !== undefined) return undefined
    await within(scheduler, readMsMax, read)
    return new Uint8Array(0)
  })
}
