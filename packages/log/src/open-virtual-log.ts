import { PlaceholderLog } from './placeholder-log.ts'
import { recoverState } from './entries/applier.ts'
import { hasVote, logIdentity } from './members/configuration.ts'
import type { EpochChain } from './epochs/epoch-chain.ts'
import { knownFormats } from './formats.ts'
import { fetchSnapshot } from './snapshot/fetch-snapshot.ts'
import { beginIncarnation, nextIncarnation, currentIncarnation, trustedIncarnation } from './members/incarnation.ts'
import { openLogPeers } from './peers/log-peers.ts'
import { StoreError, type OpenedStore, type Recovered } from './log-store.ts'
import { installAtNextStart } from './snapshot/snapshot-need.ts'
import { ownChain, savedChain } from './store/log-values.ts'
import { machinePeers } from './peers/machine-peers.ts'
import { LogError, type OrderedLog } from './ordered-log.ts'
import { waitWithoutJournal } from './members/absent-journal.ts'
import { answerJoin } from './members/admission.ts'
import { answerPrepare } from './members/protocol-check.ts'
import { divergence } from './history/divergence.ts'
import { whyBehindMachine } from './history/behind-machine.ts'
import { IrreparableError } from './repair/repairer.ts'
import { RepairingLogStore } from './repair/repairing-log-store.ts'
import { SlotSource } from './repair/slot-source.ts'
import { recoverEpoch } from './epochs/recover-epoch.ts'
import type { Slot } from './slot.ts'
import { completeOptions, type VirtualLogOptions } from './virtual-log-options.ts'
import { VirtualLog } from './virtual-log.ts'

/**
 * Opens the store, the state machine and the loglet of the current epoch, and begins to apply entries. Closing the log
 * closes all of these, and the transport as well. If the store is empty or belongs to another node or cluster, the node
 * takes no part in the cluster, and the status of its log says why. Rejects with a StoreError if the store fails, or
 * with a SnapshotError if a required snapshot cannot be installed. Can also reject with a LogError, for example if this
 * build does not know the log's formats, or if the log has to be opened again (`restart`).
 */
export async function openVirtualLog<O>(given: VirtualLogOptions<O>): Promise<OrderedLog<O>> {
  const options = completeOptions(given)
  const { self, machine, keepsHistory = false } = options
  if (options.keptSlotsMin !== undefined && machine.snapshots === undefined)
    throw new RangeError(
      'keptSlotsMin needs a state machine that supports snapshots: without them, no new node could join once old slots are gone',
    )
  const found = await openStore(options)
  if (found instanceof StoreError) return new PlaceholderLog(options, 'foreign', found.message)
  const { genesis: founding, boot } = found
  if (founding === undefined) {
    const why = `the store of ${self} is empty: it was wiped, or does not belong to a cluster yet. ${self} takes no part, because it may have forgotten promises. Restore its database, or let it learn from the others with a new store: synod members replace ${self} (for a new node: synod members add ${self}). Run synod init (on every node) only if you are founding a new cluster.`
    const placeholder = new PlaceholderLog(options, 'wiped', why)
    if (options.cluster !== undefined) placeholder.awaitJoining(options.cluster, boot, found.setBack)
    return placeholder
  }
  if (found.isJournalAbsent === true && !keepsHistory) return waitWithoutJournal(options, founding, found)
  const voters = savedChain(found)?.current.configuration.voters ?? []
  const trusted = keepsHistory ? trustedIncarnation(founding, voters) : undefined
  const { genesis, setBack } = await currentIncarnation(options.store, founding, found, options.nonce, trusted)
  const diverged = await divergence(options.store, found, keepsHistory)
  const peers = openLogPeers(options, logIdentity(genesis.configuration), genesis.incarnation, boot)
  answerJoin(peers.exchange, genesis, knownFormats(machine), () => 0)
  answerPrepare(peers.exchange, options, genesis.incarnation)
  // This node may need a snapshot, and only members of the cluster send snapshots. The nodes listed in the config may
  // all have left the cluster by now. So also connect to the members that are recorded in this node's store.
  peers.addressBook.setMembers(voters)
  const recovered = await fetchSnapshot(options, genesis, found, peers)
  const chain = ownChain(recovered, genesis)
  const store: RepairingLogStore = new RepairingLogStore({
    store: options.store,
    recovered,
    chain,
    source: new SlotSource({
      exchange: peers.exchange,
      peers: () => peers.network.peers.filter((peer) => !store.differs(peer)),
      scheduler: options.scheduler,
    }),
    warn: options.warn,
  })
  machine.connect?.(machinePeers(peers, () => store.chain()))
  const flushed = await machine.open().catch((error: unknown) => continueAtNextStart(options.store, error))
  try {
    const state = recoverState(recovered, flushed)
    const reclaimed = lastReclaimedSlot(recovered, chain)
    // Refuse to apply the log from before the last reclaimed slot: the state machine would miss the reclaimed events.
    if (state.slot < reclaimed)
      throw new LogError(
        'invalid_configuration',
        `${self} would have to apply the log again, starting at slot ${state.slot + 1}, but slots up to ${reclaimed} were reclaimed. Its read side is at slot ${flushed}, so it was dropped, emptied, or restored from an older copy. Restore the read side as it was, or replace the node.`,
      )
    const why = hasVote(chain.current.configuration, genesis)
      ? ((await whyBehindMachine(options, recovered, chain, state)) ?? (await whyIrreparable(store, recovered, chain, flushed)))
      : undefined
    // @fault set-back-store-votes-opening
    if (why !== undefined) {
      await beginIncarnation(store, nextIncarnation(self, genesis.incarnation, boot, options.nonce), why)
      const advice = keepsHistory ? historyAdvice(reclaimed) : 'start it again, and it will catch up with the other nodes'
      throw new LogError('restart', `the store of ${self} was set back (${why}): ${advice}`)
    }
    const log = new VirtualLog({ ...options, store }, peers, { genesis, recovered, chain, state, setBack, diverged })
    await log.start()
    return log
  } catch (error) {
    await machine.close()
    throw error
  }
}

/**
 * Reads the epoch's last decided slot, which a voter needs. The read triggers a repair if the slot is damaged. If the
 * slot can never be repaired, this function returns the reason why the node must give up its vote. The check runs
 * before the log is opened, because the timeouts of an open log may be too short for a repair.
 */
async function whyIrreparable(store: OpenedStore, recovered: Recovered, chain: EpochChain, flushed: Slot): Promise<string | undefined> {
  const { base, configuration } = chain.current
  try {
    await recoverEpoch(store, recovered, configuration.epoch, Math.max(0, flushed - base))
    return undefined
  } catch (error) {
    if (error instanceof IrreparableError) return 'its last decided slot is damaged, and no peer has it any more'
    throw error
  }
}

/**
 * Rethrows an error from opening the state machine. If the machine has restored only part of a snapshot, this function
 * first marks the store, so that the next start resumes the installation. The store was already marked when the
 * installation began, but it may have been set back since then. Without the mark, every start would fail with the same
 * error.
 */
async function continueAtNextStart(store: OpenedStore, error: unknown): Promise<never> {
  if ((error as { readonly code?: unknown }).code === 'incomplete') await installAtNextStart(store)
  throw error
}

/** Returns 0 if nothing was reclaimed. */
function lastReclaimedSlot({ epochs }: Recovered, chain: EpochChain): Slot {
  const reclaimed = epochs.map(({ epoch, reclaimedThrough = 0 }) =>
    reclaimedThrough > 0 ? (chain.of(epoch)?.base ?? 0) + reclaimedThrough : 0,
  )
  return reclaimed.reduce((highest, slot) => Math.max(highest, slot), 0)
}

/** Says what to do if the operator wants to keep the history of a node whose read side is ahead of its log. */
function historyAdvice(reclaimed: Slot): string {
  return reclaimed === 0
    ? 'to keep its history, drop its read side (the schema synod_events), and start it with --keep-history again'
    : `use --keep-history on another node, or restore this node's log and read side from the same copy. Do not drop its read side: slots up to ${reclaimed} were reclaimed, so it cannot be rebuilt`
}

async function openStore<O>({ store, self, cluster }: VirtualLogOptions<O>): Promise<Recovered | StoreError> {
  try {
    return await store.open(self, cluster)
  } catch (error) {
    if (error instanceof StoreError && (error.code === 'wrong_node' || error.code === 'wrong_cluster')) return error
    throw error
  }
}
