/**
 * The implementation of OrderedLog. Each epoch has a loglet that orders its entries (epochs.ts). Commands are batched
 * into entries, and each entry is offered to the loglet until it has been applied (proposals.ts). Every node applies
 * the entries in order (applier.ts), and executes each at most once (executed-entries.ts). Reads share barriers
 * (reads.ts).
 *
 * A node applies a slot when the slot's entry is decided and durable in the node's own store, and all earlier slots
 * have been applied.
 */
import { asError, bytesToHex, hexToBytes, type Bytes, type NodeId } from '@synod/codec'
import { Applier } from './entries/applier.ts'
import { RecentHashes } from './history/chain-hash.ts'
import type { Change } from './members/change.ts'
import { logIdentity, type Configuration, type Genesis } from './members/configuration.ts'
import { answerEntries } from './epochs/decided-entries.ts'
import { principalBytesMax } from './entries/entry-codec.ts'
import type { Envelope } from './entries/entry.ts'
import type { EpochChain } from './epochs/epoch-chain.ts'
import { Epochs } from './epochs/epochs.ts'
import { firstFormats, knownFormats } from './formats.ts'
import { Health } from './health.ts'
import { HistoryComparison } from './history/history-comparison.ts'
import type { LogPeers } from './peers/log-peers.ts'
import { logSpace } from './store/log-space.ts'
import type { LogState } from './entries/log-state.ts'
import { StoreError } from './log-store.ts'
import { installAtNextStart } from './snapshot/snapshot-need.ts'
import {
  LogError,
  type AppliedEntry,
  type LogSpace,
  type LogStatus,
  type OrderedLog,
  type Outcome,
  type SlicesOptions,
  type SlotSlice,
} from './ordered-log.ts'
import { raiseFormats } from './epochs/raise-formats.ts'
import { watchMissingSlots } from './snapshot/missing-slots.ts'
import { IrreparableError } from './repair/repairer.ts'
import type { RepairingLogStore } from './repair/repairing-log-store.ts'
import { Scrub } from './repair/scrub.ts'
import { answerKept } from './repair/slot-source.ts'
import { Proposals } from './entries/proposals.ts'
import { reclaimOldSlots } from './store/reclaim-old-slots.ts'
import { Reads } from './entries/reads.ts'
import { answerJoin } from './members/admission.ts'
import { Reconfiguration } from './members/reconfiguration.ts'
import type { Slot } from './slot.ts'
import type { MachineSnapshots } from './snapshot/machine-snapshots.ts'
import { mayBeginSnapshot } from './snapshot/snapshot-messages.ts'
import { sendsSnapshotsTo } from './snapshot/snapshot-recipients.ts'
import { SnapshotSource } from './snapshot/snapshot-source.ts'
import type { StateMachine } from './state-machine.ts'
import { answerQuorum } from './members/absent-journal.ts'
import { restoreVotes } from './members/restore-votes.ts'
import { defaultLimits, type CompleteOptions } from './virtual-log-options.ts'
import type { LogParts, NodeParts, FoundInStore } from './log-parts.ts'

interface Opened extends FoundInStore {
  readonly genesis: Genesis
  readonly chain: EpochChain
}

type Options<O> = Omit<CompleteOptions<O>, 'store'> & { readonly store: RepairingLogStore }

export class VirtualLog<O> implements OrderedLog<O> {
  readonly identity: string
  readonly space: LogSpace
  readonly #options: Options<O>
  readonly #machine: StateMachine<O>
  readonly #parts: LogParts
  readonly #epochs: Epochs
  readonly #proposals: Proposals<O>
  readonly #reads: Reads
  readonly #reconfiguration: Reconfiguration
  readonly #state: LogState
  readonly #listeners: (() => void)[] = []
  readonly #applier: Applier<O>
  /** The functions that stop the background jobs. */
  readonly #jobStoppers: (() => void)[]
  readonly #histories: HistoryComparison
  readonly #scrub: Scrub
  readonly #health: Health
  /** Undefined if the state machine does not support snapshots. */
  readonly #snapshots: SnapshotSource | undefined
  /** The last slot that the machine may read from. Later slots are still being fetched or checked. */
  #readableThrough: Slot = Infinity
  #applying: Promise<void> = Promise.resolve()
  #failure: Error | undefined
  #closing: Promise<void> | undefined

  constructor(options: Options<O>, peers: LogPeers, { genesis, chain, ...found }: Opened) {
    const { self, store, machine, scheduler, nonce, scrubBytesPerSecond = 0 } = options
    const { incarnation } = genesis
    const { state } = found
    const { boot } = found.recovered
    const limits = { ...defaultLimits, ...options.limits }
    this.#options = options
    this.#machine = machine
    this.#state = state
    this.identity = bytesToHex(logIdentity(genesis.configuration))
    const node: NodeParts = {
      ...options,
      ...peers,
      ...found,
      incarnation,
      boot,
      known: knownFormats(machine),
      peers: () => peers.network.peers,
      chain: () => this.#epochs.chain,
      onFailure: (error) => this.#fail(error),
    }
    this.#epochs = new Epochs(
      {
        ...node,
        accepts: (from, nodeStart) => this.#histories.accepts(from, nodeStart),
        sources: () => this.#sources(),
        onOpening: ({ voters }) => peers.addressBook.setMembers(voters),
        onOpened: () => this.#onEpoch(),
        onStatus: () => this.#onLogletStatus(),
      },
      chain,
    )
    const parts: LogParts = {
      ...node,
      epochs: this.#epochs,
      hashes: new RecentHashes(),
      refusal: () => this.#refusal(),
      read: (signal) => this.#reads.read(signal),
      reconfigure: (change, signal) => this.#reconfiguration.apply(change, signal),
    }
    parts.hashes.add(state.slot, state.hash)
    this.#parts = parts
    this.#health = new Health(parts, () => this.#histories.undecided)
    this.#proposals = new Proposals(
      { node: self, boot, nonce },
      limits,
      scheduler,
      (entry) => this.#epochs.running.loglet.offer(entry),
      options.onBatch,
    )
    this.#reads = new Reads(parts)
    this.#reconfiguration = new Reconfiguration({
      ...parts,
      agreesOnHistory: (node) => this.#histories.agrees(node),
      isUnavailable: () => this.#readiness().state === 'unavailable' && this.#health.hadTimeToElect,
      hasEnded: () => this.#closing !== undefined || this.#failure !== undefined,
    })
    const nodeStart = { incarnation: hexToBytes(incarnation), boot, nonce }
    this.#histories = new HistoryComparison({ ...parts, nodeStart, flushed: machine.flushed() })
    this.#scrub = new Scrub({ ...parts, applied: () => state.slot, bytesPerSecond: scrubBytesPerSecond })
    this.#applier = new Applier({
      ...parts,
      machine,
      saveSlotsMax: limits.saveSlotsMax,
      onApplied: (id, slot, outputs) => this.#proposals.onApplied(id, slot, outputs),
      onAdvance: (slot) => this.#reads.onAdvance(slot),
    })
    this.#snapshots = machine.snapshots && this.#offerSnapshots(machine.snapshots)
    this.space = logSpace(
      store,
      parts.chain,
      // Reclaim nothing until the machine's state has been checked against the log, because the machine decides which
      // parts are kept.
      () => (this.#readableThrough === Infinity ? this.#applier.savedSlot : 0),
      () => this.#snapshots?.isHeld === true,
    )
    store.chain = parts.chain
    store.differs = (peer) => this.#histories.differs(peer)
    store.reclaimableThrough = () => this.space.reclaimableThrough()
    this.#jobStoppers = [() => this.#histories.close(), () => this.#scrub.close()]
    this.#answerPeers(genesis)
  }

  /** Opens the current epoch and begins to apply entries. Rejects with a StoreError. */
  async start(): Promise<void> {
    try {
      await this.#epochs.open(this.#machine.flushed())
    } catch (error) {
      // Clean up here, because the caller never receives this log and so cannot close it.
      for (const end of this.#jobStoppers) end()
      await this.#epochs.close()
      throw error
    }
    this.#startJobs()
    this.#applying = this.#apply().catch((error: unknown) => this.#onApplyError(error))
  }

  propose(command: Envelope, { signal }: { readonly signal?: AbortSignal } = {}): Promise<Outcome<O>> {
    const { principal } = command
    if (principal !== '' && (!principal.isWellFormed() || Buffer.byteLength(principal) > principalBytesMax))
      throw new RangeError(`a principal must be well-formed Unicode, and at most ${principalBytesMax} bytes long`)
    if (this.#refusal() !== undefined) return Promise.resolve({ kind: 'never', why: 'notServing' })
    // @fault nothing-appended-after-a-forced-end
    if (this.#machine.accepting?.() === false) return Promise.resolve({ kind: 'never', why: 'busy' })
    const { formats = firstFormats } = this.configuration()
    // @fault new-commands-at-once
    if (command.version > formats.commands) return Promise.resolve({ kind: 'never', why: 'newFormat' })
    // @fault proposed-command-version
    return this.#proposals.propose(command, signal)
  }

  read({ signal }: { readonly signal?: AbortSignal } = {}): Promise<Slot> {
    return this.#reads.read(signal)
  }

  entries(from: Slot, to = Number.MAX_SAFE_INTEGER): AsyncIterable<AppliedEntry> {
    return this.#applier.entries(Math.max(1, from), to)
  }

  slices(requests: readonly SlotSlice[], options?: SlicesOptions): Promise<(Bytes | undefined)[]> {
    if (requests.some(({ slot }) => slot > this.#readableThrough))
      return Promise.reject(new StoreError('unavailable', `the slots after ${this.#readableThrough} are still being fetched or checked`))
    const { chain } = this.#epochs
    const slices = requests.map(({ slot, offset, length }) => ({ ...chain.locate(slot), offset, length }))
    return this.#options.store.slices(slices, options)
  }

  reconfigure(change: Change, { signal }: { readonly signal?: AbortSignal } = {}): Promise<Configuration> {
    // The purpose of a forced end is to get out of an unavailable epoch, so do not refuse it just because the epoch is
    // unavailable.
    const why = change.kind === 'force' && this.#readiness().state === 'unavailable' ? undefined : this.#refusal()
    return why === undefined ? this.#reconfiguration.apply(change, signal) : Promise.reject(new LogError('unavailable', why))
  }

  configuration(): Configuration {
    return this.#epochs.running.record.configuration
  }

  status(): LogStatus {
    const { record, loglet, mode } = this.#epochs.running
    const { role, leader, decidedHigh, isEpochBroken } = loglet.status()
    const { slot, hash } = this.#state
    const { damage } = this.#options.store
    return {
      epoch: record.configuration.epoch,
      protocol: record.configuration.protocol,
      mode,
      formats: record.configuration.formats ?? firstFormats,
      role,
      decided: Math.max(record.base + decidedHigh, slot),
      applied: slot,
      hash: Buffer.from(hash).toString('hex'), // faster than `bytesToHex`; this runs for every client frame
      ...this.#readiness(),
      ...(leader === undefined ? {} : { leader }),
      ...(damage !== undefined && { damage }),
      ...(isEpochBroken && { isEpochBroken }),
    }
  }

  onStatus(listener: () => void): void {
    this.#listeners.push(listener)
  }

  counters(): Readonly<Record<string, number>> {
    return {
      // The loglet's counters come first, so that the log's own counters win if two have the same name. The loglet may
      // be from another package, and must not overwrite a counter that a metric shows.
      ...this.#epochs.running.counters(),
      ...this.#proposals.counters(),
      ...this.#reads.counters(),
      ...this.#snapshots?.counters(),
      ...this.#options.store.repairCounters(),
      ...this.#scrub.counters(),
    }
  }

  async answerSnapshot(request: Bytes, { acceptsStale = false } = {}): Promise<Bytes | undefined> {
    if (this.#epochs.running.isFollowed) return undefined
    // Do a linearizable read first, so that a backup contains every command that was acknowledged before the backup
    // began. Without a quorum, the read fails.
    const isStale = mayBeginSnapshot(request) && (await this.read().catch(() => undefined)) === undefined
    return isStale && !acceptsStale ? undefined : this.#snapshots?.answer(request, true)
  }

  stepDown(): Promise<void> {
    return this.#epochs.running.loglet.stepDown()
  }

  close(): Promise<void> {
    this.#closing ??= this.#close()
    return this.#closing
  }

  async #close(): Promise<void> {
    this.#proposals.close()
    this.#reads.close(LogError.closed())
    for (const end of this.#jobStoppers) end()
    this.#parts.exchange.close()
    await this.#epochs.close()
    await this.#options.transport.close()
    await this.#snapshots?.close()
    await this.#applying
    await this.#applier.saved()
    // If the state machine fails to sync, the log skips saving its own state. At the next start, the log then resumes
    // from the state that it saved last.
    const isSynced = await this.#machine.close().then(
      () => true,
      () => false,
    )
    try {
      if (this.#failure === undefined && isSynced) await this.#applier.saveAll()
    } finally {
      await this.#options.store.close()
    }
  }

  /** Starts the background jobs that need an open epoch. */
  #startJobs(): void {
    const parts = this.#parts
    const { self, state } = parts
    const { keptSlotsMin } = this.#options
    if (keptSlotsMin !== undefined)
      this.#jobStoppers.push(reclaimOldSlots({ ...parts, space: this.space, applied: () => state.slot, keptSlotsMin }))
    answerQuorum(parts)
    this.#jobStoppers.push(
      restoreVotes(parts),
      raiseFormats(parts),
      watchMissingSlots({
        ...parts,
        // Ignore the other branch of a split log. This node would refuse its snapshots, and then could not start again.
        peers: () => this.#sources().filter((peer) => this.#epochs.split?.members.includes(peer) !== true),
        progress: () => ({ applied: this.#epochs.fetchedThrough ?? state.slot, decided: this.status().decided }),
        onMissing: (slot) => void this.#restartFromSnapshot(`all peers have reclaimed the entries that ${self} needs next`, slot),
      }),
    )
  }

  /** Returns the peers that this node may ask for entries. */
  #sources(): readonly NodeId[] {
    return this.#parts.peers().filter((peer) => !this.#histories.differs(peer))
  }

  #answerPeers(genesis: Genesis): void {
    const { store } = this.#options
    const { exchange, known, chain, state, scheduler, diverged } = this.#parts
    answerJoin(exchange, genesis, known, () => this.#epochs.fetchedThrough ?? state.slot)
    // A node that has diverged may have applied wrong entries, so it does not serve entries to its peers.
    if (diverged !== undefined) return
    exchange.answer('entries', (_, question) =>
      answerEntries(/* @fault answer-waits-for-a-repair */ store.undamaged, chain(), state.slot, question, scheduler),
    )
    exchange.answer('kept', (_, question) => answerKept(store.undamaged, chain(), state.slot, question))
  }

  #offerSnapshots(machine: MachineSnapshots): SnapshotSource {
    const { store, chain, scheduler, warn } = this.#parts
    const source = new SnapshotSource({ logIdentity: this.identity, store, machine, chain, scheduler, ...(warn && { warn }) })
    this.#options.store.onReplacing = () => source.onReplacingPiece()
    this.#parts.exchange.answer('snapshot', (from, request) => (sendsSnapshotsTo(from, this.#parts) ? source.answer(request) : undefined))
    return source
  }

  /** Brings the log up to the machine's flushed slot, and then applies entries until the log is closed. */
  async #apply(): Promise<void> {
    const [saved, flushed] = [this.#state.slot, this.#machine.flushed()]
    const { isFollowed } = this.#epochs.running
    // Block reads of the slots after the saved state until they have been checked. If the store was set back, it may
    // contain different entries from those that the machine has applied.
    // @fault slot-read-before-it-is-fetched
    if (isFollowed) this.#readableThrough = saved
    const reached = await this.#epochs.fetchMissingTail(saved, flushed)
    if (reached === undefined) return
    const replayed = reached < flushed ? 'otherLog' : await this.#applier.replay()
    if (replayed === 'setBack' && !isFollowed)
      return this.#histories.onSetBack(`the read side has applied the end of an epoch that the log still continues`)
    if (replayed !== 'matching') {
      const why = `the state of ${this.#options.self} at slot ${flushed} was built from another log`
      if (isFollowed) return this.#restartFromSnapshot(why, 0)
      throw new LogError('invalid_configuration', `${why}: restore the read side that belongs to this store, or replace the node`)
    }
    this.#readableThrough = Infinity
    await this.#applier.run()
  }

  async #onApplyError(error: unknown): Promise<void> {
    // A snapshot lets this node skip the slots that it has yet to apply. It does not replace earlier ones.
    if (!(error instanceof IrreparableError) || error.slot <= this.#state.slot) return this.#fail(error)
    await this.#restartFromSnapshot(
      `slot ${error.slot} of ${this.#options.self} is damaged (${error.message}), and no peer has it any more`,
      error.slot,
    )
  }

  /** Stops the log, and makes the next start install a snapshot that includes `slot`. Never rejects. */
  async #restartFromSnapshot(why: string, slot: Slot): Promise<void> {
    const { store, machine } = this.#options
    if (machine.snapshots === undefined) return this.#fail(new LogError('invalid_configuration', `${why}: replace the node`))
    const next = this.#epochs.provenNext
    await installAtNextStart(store, { slot, ...(next !== undefined && { next }) }).then(
      () => this.#fail(new LogError('restart', `${why}: it will restart from a snapshot`)),
      (error: unknown) => this.#fail(error),
    )
  }

  #onEpoch(): void {
    this.#reads.onEpoch()
    this.#proposals.onEpoch()
    this.#histories.begin()
    this.#onLogletStatus()
  }

  /** Returns why commands and reads are currently refused, or undefined if they are not. */
  #refusal(): string | undefined {
    const { state, why } = this.#readiness()
    return state === 'serving' ? undefined : (why ?? state)
  }

  #readiness(): Pick<LogStatus, 'state' | 'why' | 'split'> {
    if (this.#failure !== undefined) return { state: 'stopped', why: this.#failure.message }
    if (this.#closing !== undefined) return { state: 'stopped', why: 'the node is shutting down' }
    return this.#health.current()
  }

  #onLogletStatus(): void {
    this.#health.onStatus()
    for (const listener of this.#listeners) listener()
  }

  #fail(reason: unknown): void {
    if (this.#failure !== undefined) return
    // Closing the log ends any repair that a read is waiting for. That is not a failure.
    if (this.#closing !== undefined && reason instanceof StoreError && reason.code === 'closed') return
    const error = asError(reason)
    this.#failure = error
    this.#proposals.close()
    this.#reads.close(new LogError('closed', `the log has stopped: ${error.message}`))
    this.#parts.exchange.close()
    void this.#epochs.close()
    for (const listener of this.#listeners) listener()
    this.#options.onFailure(error)
  }
}
