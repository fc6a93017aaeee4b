/**
 * Sends snapshots to nodes that are too far behind. A snapshot is taken on request, unless one already exists. The
 * pages of the log are not copied: they are hashed when the snapshot is taken, and read from the store on request. So
 * nothing may be reclaimed while there is a snapshot (`isHeld`). The snapshot is kept while nodes request its pages,
 * and for a while after that. This gives a node that has just installed the snapshot time to fetch the later slots
 * before they are reclaimed.
 *
 * The snapshot is lost when the process ends. A node that was fetching it continues with the next snapshot, and fetches
 * only the slots that it does not have yet.
 */
import { MalformedError, type Bytes } from '@synod/codec'
import { pause, type Scheduler, systemScheduler } from '@synod/scheduler'
import { chainStart } from '../history/chain-hash.ts'
import type { EpochChain } from '../epochs/epoch-chain.ts'
import { LogState } from '../entries/log-state.ts'
import { StoreError, type LogStore } from '../log-store.ts'
import { chainKey, stateKey } from '../store/log-values.ts'
import type { Slot } from '../slot.ts'
import { encodeLogPage } from './log-page.ts'
import { LogPageHashes } from './log-page-hashes.ts'
import { readLogPage, type ReadableStore } from './log-pages.ts'
import type { MachineSnapshot, MachineSnapshots } from './machine-snapshots.ts'
import {
  digestOf,
  encodeManifest,
  hasHash,
  nameOf,
  type LogPageDigest,
  type Manifest,
  type ManifestEpoch,
  type PageDigest,
} from './manifest.ts'
import { decodeRequest, encodeReply, manifestPart, type SnapshotReply, type SnapshotRequest } from './snapshot-messages.ts'

/** A snapshot is dropped after this time, however often it is requested. */
const ageMsMax = 12 * 3600 * 1000
/** The maximum number of requests that are answered at the same time. Further requests get no answer. */
const servingMax = 4
/** Like `workShareMax`, but for a snapshot that is taken only for a backup. A backup is not urgent. */
const backupShareMax = 0.3
/** The longest pause between two pages. Without this limit, an hour's hang would be followed by an hour's pause. */
const pauseMsMax = 10_000
/** After this long without a request for a page, we assume that no node or backup is still fetching the snapshot. */
const fetchingMs = 30_000
/** If taking a snapshot makes no progress for this long, a node that is waiting for it is sent to another peer. */
const stalledMs = 60_000
/** Like `stalledMs`, but for a backup. A backup waits longer, because its next attempt has to start over. */
const backupStalledMs = 600_000

interface SnapshotSourceOptions {
  /** The identity of the log: 32 hexadecimal digits. */
  readonly logIdentity: string
  readonly store: ReadableStore & Pick<LogStore, 'meta'>
  readonly machine: MachineSnapshots
  /** The current chain of epochs. */
  readonly chain: () => EpochChain
  readonly scheduler?: Scheduler
  /**
   * The maximum share of time that may be spent taking a snapshot: above 0, and at most 1. Default 0.5. The share can
   * be exceeded, because no pause is longer than ten seconds.
   */
  readonly workShareMax?: number
  /** A snapshot is dropped this long after the last request for a page. Default ten minutes. */
  readonly idleMsMax?: number
  /** Called with warnings for the operator. By default, warnings are ignored. */
  readonly warn?: (message: string) => void
}

/** Everything that a snapshot contains, apart from the pages of the log. */
interface CopiedState {
  readonly machine: MachineSnapshot
  readonly machinePages: readonly PageDigest[]
  /** The saved state of the log, if it can be used with this copy of the machine. */
  readonly saved: (Manifest['saved'] & { readonly encoded: Bytes }) | undefined
  readonly chain: EpochChain
}

interface HeldSnapshot {
  readonly name: string
  readonly encoded: Bytes
  readonly manifest: Pick<Manifest, 'slot' | 'logPages'>
  readonly machine: MachineSnapshot
  readonly takenAt: number
}

export class SnapshotSource {
  readonly #options: Required<SnapshotSourceOptions>
  readonly #hashes: LogPageHashes
  /**
   * The current snapshot, in one version for nodes and one for backups. The two versions share the machine's pages, and
   * differ only after a forced end (see `#take`).
   */
  #taken: (HeldSnapshot & { readonly forBackup: HeldSnapshot }) | undefined
  #taking: Promise<void> | undefined
  /** Resolves when the state machine has released its previous copy. A machine can only have one copy at a time. */
  #releasing: Promise<void> = Promise.resolve()
  /**
   * Why the last attempt to take a snapshot failed. The next request gets this reason as its answer. The request after
   * that triggers another attempt.
   */
  #failure: string | undefined
  /** When the work on the snapshot last made progress. During a planned pause, this is the end of the pause. */
  #progressAt = 0
  /** When a node was last told that the work has stalled. */
  #stallReportedAt = -Infinity
  #cancelTimer: () => void = () => {}
  /** The time when a node last requested a page. Requests for a backup do not count. */
  #installedAt = -Infinity
  /** How many backups have begun to fetch the snapshot and have not ended, and when one of them last made a request. */
  readonly #backups = { count: 0, askedAt: -Infinity }
  /** True if a backup has started since the last snapshot was begun. That backup must wait for a new snapshot. */
  #isOlderThanBackup = false
  /** True if a piece was replaced after the last snapshot was begun. */
  #isPieceReplaced = false
  #serving = 0
  readonly #closing = new AbortController()
  readonly #counters = { snapshots_taken: 0, snapshots_failed: 0, snapshot_pages_sent: 0, snapshot_bytes_sent: 0 }

  constructor(options: SnapshotSourceOptions) {
    this.#options = {
      scheduler: systemScheduler,
      workShareMax: 0.5,
      idleMsMax: 600_000,
      warn: () => {},
      ...options,
    }
    this.#hashes = new LogPageHashes(options.store)
  }

  /** True while there is a snapshot, or while one is being taken. During that time, no slot may be reclaimed. */
  get isHeld(): boolean {
    return this.#taken !== undefined || this.#taking !== undefined
  }

  /**
   * Called when a damaged piece of the log is replaced with whatever the peers still have of it. Any snapshot that is
   * still being taken then fails, because its copy of the machine's state may refer to data that the peers have already
   * reclaimed. A finished snapshot is safe, because its pages are checked against their hashes.
   */
  onReplacingPiece(): void {
    this.#isPieceReplaced = true
  }

  counters(): Readonly<Record<string, number>> {
    return { ...this.#counters, snapshot_slot: this.#taken?.manifest.slot ?? 0 }
  }

  /**
   * Answers a snapshot request. Returns undefined if the request is malformed, or if too many requests are already
   * being answered. In that case, the requesting node gets no answer, and asks again.
   */
  async answer(request: Bytes, isBackup = false): Promise<Bytes | undefined> {
    if (this.#closing.signal.aborted || this.#serving >= servingMax) return undefined
    this.#serving++
    try {
      return encodeReply(await this.#answer(decodeRequest(request), isBackup))
    } catch (error) {
      if (error instanceof MalformedError) return undefined
      return encodeReply({ kind: 'unable', why: String(error) })
    } finally {
      this.#serving--
    }
  }

  /** Drops the snapshot. Must be called before the machine and the store are closed. Idempotent. */
  async close(): Promise<void> {
    this.#closing.abort()
    await this.#taking
    await this.#release()
  }

  async #answer(request: SnapshotRequest, isBackup: boolean): Promise<SnapshotReply> {
    const { scheduler } = this.#options
    if (request.kind === 'fresh') this.#isOlderThanBackup = true
    if (this.#isOlderThanBackup && (request.kind === 'fresh' || (request.kind === 'latest' && isBackup))) {
      const fetchedAt = Math.max(this.#installedAt, this.#backups.count > 0 ? this.#backups.askedAt : -Infinity)
      if (this.#taken !== undefined && scheduler.now() - fetchedAt <= fetchingMs) return { kind: 'preparing' }
      void this.#release()
    }
    const taken = isBackup ? this.#taken?.forBackup : this.#taken
    if (request.kind === 'latest' || request.kind === 'fresh') return this.#latest(taken, isBackup)
    if (taken === undefined || taken.name !== request.name) return { kind: 'gone' }
    if (request.kind === 'done') {
      if (isBackup && --this.#backups.count > 0) return { kind: 'gone' }
      // Release the snapshot now, unless a peer has recently requested a page of it. If snapshots were left to expire,
      // a node that is backed up every few minutes would always hold one, and could never reclaim anything.
      if (scheduler.now() - this.#installedAt > this.#options.idleMsMax) await this.#release()
      return { kind: 'gone' }
    }
    const { kind, pageNumber } = request
    if (isBackup) this.#backups.askedAt = scheduler.now()
    if (isBackup && kind === 'manifest' && pageNumber === 0) this.#backups.count++
    if (kind === 'manifest') return manifestPart(taken.encoded, pageNumber)
    // Only page requests keep the snapshot alive. A node that finds the snapshot too old keeps asking for the latest
    // snapshot, but requests no pages. So the old snapshot expires, and a new one can be taken.
    this.#keep(taken)
    if (!isBackup) this.#installedAt = scheduler.now()
    const bytes = kind === 'machine' ? await this.#machinePage(taken, pageNumber) : await this.#logPage(taken, pageNumber)
    if (bytes === undefined) return { kind: 'gone' }
    this.#counters.snapshot_pages_sent++
    this.#counters.snapshot_bytes_sent += bytes.length
    return { kind: 'part', bytes }
  }

  #latest(taken: HeldSnapshot | undefined, isBackup: boolean): SnapshotReply {
    if (taken !== undefined) return { kind: 'ready', name: taken.name, size: taken.encoded.length }
    const failure = this.#failure
    this.#failure = undefined
    if (failure !== undefined) return { kind: 'unable', why: failure }
    const { workShareMax } = this.#options
    this.#taking ??= this.#take(isBackup ? Math.min(backupShareMax, workShareMax) : workShareMax).finally(() => (this.#taking = undefined))
    return this.#refusalIfStalled(isBackup) ?? { kind: 'preparing' }
  }

  /**
   * Returns a refusal if the snapshot has stalled, for example because the disk hangs. The refusal sends the asking
   * node to another peer. But the disk may be merely slow, and this node may be the only one that can help. So the work
   * continues, and nodes get at most one refusal per `stalledMs`. This limit does not apply to backups.
   */
  #refusalIfStalled(isBackup: boolean): SnapshotReply | undefined {
    const { scheduler, warn } = this.#options
    const now = scheduler.now()
    const limitMs = isBackup ? backupStalledMs : stalledMs
    if (now < this.#progressAt + limitMs) return undefined
    const why = `taking the snapshot has made no progress for ${limitMs / 1000} seconds`
    if (isBackup) return { kind: 'unable', why: `${why}: check the disk` }
    if (now < this.#stallReportedAt + stalledMs) return undefined
    this.#stallReportedAt = now
    warn(`another node has requested a snapshot, but ${why}: check the disk`)
    return { kind: 'unable', why }
  }

  /**
   * Reads a page of the state machine's copy. Drops the snapshot if the page cannot be read, for example because the
   * machine's database has crashed and lost the pages.
   */
  async #machinePage({ machine }: HeldSnapshot, pageNumber: number): Promise<Bytes> {
    try {
      return await machine.page(pageNumber)
    } catch (error) {
      if (this.#taken?.machine === machine) await this.#release()
      throw error
    }
  }

  /**
   * Reads a page of the log. If its hash no longer matches the manifest, the snapshot is useless: this method then
   * drops the snapshot and returns undefined.
   */
  async #logPage({ machine, manifest }: HeldSnapshot, pageNumber: number): Promise<Bytes | undefined> {
    const digest = manifest.logPages[pageNumber]
    if (digest === undefined) return undefined
    const page = await readLogPage(this.#options.store, digest)
    const bytes = page && encodeLogPage(page)
    if (bytes !== undefined && hasHash(bytes, digest)) return bytes
    this.#hashes.forget()
    if (this.#taken?.machine === machine) await this.#release()
    return undefined
  }

  async #take(shareMax: number): Promise<void> {
    let machine: MachineSnapshot | undefined
    this.#isOlderThanBackup = false
    this.#isPieceReplaced = false
    this.#progressAt = this.#options.scheduler.now()
    await this.#releasing
    try {
      const { store } = this.#options
      const pace = this.#pace(shareMax)
      // Read the log's saved state before copying the state machine. The machine has already flushed at least up to the
      // saved state's slot, so the copy is usually at least as recent as the saved state.
      const state = (await store.meta(0)).get(stateKey)
      const machinePages: PageDigest[] = []
      machine = await this.#options.machine.take(async (page) => {
        machinePages.push(digestOf(page))
        await pace()
      })
      const copy = { machine, machinePages, saved: usableState(state, machine.slot), chain: this.#options.chain() }
      const forBackup = await this.#withLogThrough(machine.slot, copy, pace)
      // A node must get either all or none of the slots that a forced end has added (decision 0032), so its snapshot
      // extends to the seal. A backup's log always ends at the machine's slot, because restore-point.ts continues the
      // log from there.
      const seal = copy.chain.forcedSealAfter(machine.slot)
      this.#taken = { ...(seal === undefined ? forBackup : await this.#withLogThrough(seal, copy, pace)), forBackup }
      this.#counters.snapshots_taken++
      this.#keep(this.#taken)
    } catch (error) {
      await machine?.release().catch(() => {}) // the first error is more useful
      if (this.#closing.signal.aborted) return
      this.#failure = String(error)
      this.#counters.snapshots_failed++
      this.#options.warn(`a snapshot was requested, but it could not be taken: ${this.#failure}`)
    }
  }

  /** Completes a snapshot: hashes the pages of the log up to the slot `last`, and builds the manifest. */
  async #withLogThrough(last: Slot, copy: CopiedState, pace: () => Promise<void>): Promise<HeldSnapshot> {
    const { store, logIdentity, scheduler } = this.#options
    const { machine, machinePages, saved } = copy
    // If a store's epoch chain shows an epoch as sealed, the store must hold every slot of that epoch. So the chain in
    // the snapshot must not include seals that come after the snapshot's last slot.
    const chain = copy.chain.asOf(last)
    const epochs = epochsOf(chain, last, saved?.slot ?? 0)
    // Slots are reclaimed only after the log has saved its state, but a disk can lose that state without an error. No
    // node could start from a snapshot that has reclaimed slots but no saved state.
    const pieces = epochs.flatMap(({ epoch, through }) => store.pieces(epoch, through))
    if (saved === undefined && pieces.some(({ keptBytes }) => keptBytes !== undefined))
      throw new StoreError('damaged', 'the log has reclaimed slots, but no usable saved state: check the disk, and replace this node')
    const pages: (readonly LogPageDigest[])[] = []
    for (const { epoch, through } of epochs) pages.push(await this.#hashes.of(epoch, through, pace))
    if (this.#isPieceReplaced) throw new StoreError('unavailable', 'a piece of the log was repaired in the meantime')
    const manifest: Manifest = {
      logIdentity,
      slot: machine.slot,
      saved: { slot: saved?.slot ?? 0, hash: saved?.hash ?? chainStart },
      meta: new Map([
        [chainKey, chain.encode()],
        .../* @fault log-state-not-in-the-snapshot */ (saved ? [[stateKey, saved.encoded] as const] : []),
      ]),
      epochs,
      header: machine.header,
      logPages: pages.flat(),
      machinePages,
    }
    const encoded = encodeManifest(manifest)
    return { name: nameOf(encoded), encoded, manifest, machine, takenAt: scheduler.now() }
  }

  /** Returns a function to call after each page. That function pauses in proportion to the time that the page took. */
  #pace(shareMax: number): () => Promise<void> {
    const { scheduler } = this.#options
    let begun = scheduler.now()
    return async () => {
      const pauseMs = Math.min(pauseMsMax, ((scheduler.now() - begun) * (1 - shareMax)) / shareMax)
      this.#progressAt = scheduler.now() + pauseMs
      if (pauseMs > 0) await pause(scheduler, pauseMs, this.#closing.signal)
      if (this.#closing.signal.aborted) throw new StoreError('closed', 'the node is shutting down')
      begun = scheduler.now()
    }
  }

  #keep({ takenAt }: HeldSnapshot): void {
    const { scheduler, idleMsMax } = this.#options
    this.#cancelTimer()
    const until = Math.min(scheduler.now() + idleMsMax, takenAt + ageMsMax)
    this.#cancelTimer = scheduler.at(until, () => void this.#release())
  }

  #release(): Promise<void> {
    this.#cancelTimer()
    const taken = this.#taken
    this.#taken = undefined
    this.#backups.count = 0
    if (taken !== undefined)
      this.#releasing = taken.machine
        .release()
        .catch((error: unknown) => this.#options.warn(`the pages of an old snapshot could not be deleted: ${String(error)}`))
    return this.#releasing
  }
}

/**
 * Decodes the log's saved state. Returns undefined if that state is ahead of the snapshot's copy of the state machine,
 * which can happen while the machine is being rebuilt from the log. The snapshot then has no saved state, and a node
 * that starts from it applies the whole log.
 */
function usableState(encoded: Bytes | undefined, machineSlot: Slot): CopiedState['saved'] {
  if (encoded === undefined) return undefined
  const { slot, hash } = LogState.decode(encoded)
  return slot <= machineSlot ? { slot, hash, encoded } : undefined
}

/**
 * Returns the epochs that cover the slots up to `slot`. For each epoch, `wholeFrom` says from which index the slots
 * must be complete (not reclaimed). The slots after `saved` must be complete, because a node that starts from the
 * snapshot applies them again. The very last slot must also be complete, because a loglet needs that slot's header to
 * start.
 */
export function epochsOf(chain: EpochChain, slot: Slot, saved: Slot): readonly ManifestEpoch[] {
  return Array.from(chain.ranges(1, slot), ({ epoch, base, to }) => {
    const wholeFrom = Math.min(to + 1, Math.max(1, saved + 1 - base))
    return { epoch, through: to, wholeFrom: base + to === slot ? Math.min(wholeFrom, to) : wholeFrom }
  })
}
