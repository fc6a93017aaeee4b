/**
 * Installs a peer's snapshot before this node's state machine and loglet are opened. The first step installs the
 * decided slots that this node lacks. These slots may come from several peers (stored-slots.ts). The second step
 * installs the machine's pages, which must all belong to one snapshot. Until the installation is complete, the store
 * has a value under the key `installing`. If the node restarts in the meantime, it resumes the installation. This
 * node's promises and votes are left unchanged, and so is every slot after the snapshot.
 */
import { bytesEqual, type Bytes } from '@synod/codec'
import { pause, type Scheduler, systemScheduler } from '@synod/scheduler'
import type { LogStore, Recovered, RecoveredEpoch, StoreOperation } from '../log-store.ts'
import { chainKey, installedKey, installingChainKey, installingKey, logValue, savedChain, snapshotNeeded } from '../store/log-values.ts'
import type { Epoch, Slot } from '../slot.ts'
import { requireContinuation, storedSlots, type LogPrefix } from './stored-slots.ts'
import { EntryComparison } from './entry-comparison.ts'
import type { LogPage } from './log-page.ts'
import type { MachineSnapshots } from './machine-snapshots.ts'
import { chainOf, type Manifest } from './manifest.ts'
import { NoAnswerError, withPrefetch, PeerSnapshot, type AskForSnapshot } from './peer-snapshot.ts'
import { SnapshotError } from './snapshot-error.ts'

/**
 * Replaces `failuresMax` if the snapshot is optional and its installation has not begun. This limit is lower, because
 * the peers may be unable to create a snapshot at all.
 */
const optionalFailuresMax = 5
/** Writing this value clears a key (log-values.ts). */
const noValue = new Uint8Array(0)

export interface InstallProgress {
  readonly slot: Slot
  /** The total number of pages, both of the log and of the machine. */
  readonly pages: number
  readonly pagesInstalled: number
}

export interface InstallSnapshotOptions {
  /** The identity of the log: 32 hexadecimal digits. */
  readonly logIdentity: string
  /** The store to install into. It must be open, and no other code may use it during the installation. */
  readonly store: LogStore
  /** The result of opening the store. */
  readonly recovered: Recovered
  /** The snapshot interface of the machine that will be opened after the installation. */
  readonly machine: MachineSnapshots
  /**
   * Sends a request to a peer, where a `SnapshotSource` answers it. Each request may go to a different peer. Must
   * reject if no answer comes.
   */
  readonly ask: AskForSnapshot
  /**
   * The value that the store has under the key `installing` until the installation is complete, and under the key
   * `installed` afterwards. It must be neither empty nor equal to `snapshotNeeded`.
   */
  readonly mark?: Bytes
  readonly scheduler?: Scheduler
  /**
   * The installation gives up after more than this many failures in a row without progress. It pauses for up to two
   * seconds after each failure. Default 60.
   */
  readonly failuresMax?: number
  /**
   * True if the node can catch up from the log instead. In that case, `installSnapshot` leaves the store unchanged if
   * no peer offers a snapshot within a few attempts. Once the installation has begun, the snapshot is no longer
   * optional.
   */
  readonly isOptional?: boolean
  /**
   * Called for each snapshot on offer. Resolves with false to skip the snapshot in the hope of a better one. Rejects
   * with a SnapshotError to refuse it. Unlike a skip, a refusal counts as a failure.
   */
  readonly accepts?: (manifest: Manifest) => Promise<boolean>
  /** Called if a request got no answer, or the answer was not used. The next request should go to another peer. */
  readonly onRefused?: () => void
  /** Called when a page has been installed, and when the peer answers that it is still taking its snapshot. */
  readonly onWorking?: () => void
  readonly signal?: AbortSignal
  readonly onProgress?: (progress: InstallProgress) => void
}

/**
 * Whether an installation was requested (`installAtNextStart`) or begun on this store, and is not complete. If so,
 * neither the machine nor a loglet may be opened.
 */
export function isInstalling(recovered: Recovered): boolean {
  // A restore may stop before it marks the store as installing. The chain is saved last, so a missing chain means that
  // the restore is unfinished.
  const isRestoring = recovered.genesis?.isRestored === true && logValue(recovered, chainKey) === undefined
  return isRestoring || logValue(recovered, installingKey) !== undefined
}

/**
 * Installs a peer's snapshot. Resolves when the machine and the log hold the snapshot's state and can be opened. The
 * result is what `LogStore.open` would return now. Rejects with a SnapshotError if no peer has sent a usable snapshot,
 * with a LogError if the store's entries differ from the snapshot's, with the error of the store or the machine if one
 * of them fails, or with the reason of the signal if it was aborted. In all of these cases, the installed pages are
 * kept, and the next call continues from there.
 */
export async function installSnapshot(options: InstallSnapshotOptions): Promise<Recovered> {
  const { scheduler = systemScheduler, failuresMax = 60, isOptional = false, signal, ask } = options
  const installation = new Installation(options)
  const peer = new PeerSnapshot(ask)
  // The last error other than a missing answer. Report this one, so that a peer that is down does not hide the real
  // problem.
  let refusal: SnapshotError | undefined
  for (let [failures, best] = [0, 0]; ;) {
    signal?.throwIfAborted()
    try {
      if (await installation.install(peer)) return installation.recovered()
    } catch (error) {
      if (!(error instanceof SnapshotError)) throw error
      options.onRefused?.()
      // Reset the count of failures after any progress. An attempt with a different snapshot installs the machine's
      // pages from the beginning, and repeating that work is not progress. For example, if an earlier attempt installed
      // 10 machine pages, a new attempt makes progress only from its 11th page.
      if (installation.furthest > best) [failures, refusal] = [0, undefined]
      if (!(error instanceof NoAnswerError)) refusal = error
      best = installation.furthest
      const canSkip = isOptional && !installation.hasBegun
      if (++failures > (canSkip ? optionalFailuresMax : failuresMax)) {
        if (canSkip && error.code === 'unavailable') return options.recovered
        throw refusal ?? error
      }
    }
    const pauseMs = Math.min(2000, 50 * 2 ** Math.min(failures, 10))
    await pause(scheduler, pauseMs, signal)
  }
}

class Installation {
  readonly #options: InstallSnapshotOptions
  readonly #epochs: Map<Epoch, RecoveredEpoch>
  /** Whether the store has been marked as installing. From then on, the node cannot run without a snapshot. */
  hasBegun: boolean
  readonly #comparison: EntryComparison
  #logPages = 0
  #machinePagesHigh = 0

  constructor(options: InstallSnapshotOptions) {
    this.#options = options
    this.#comparison = new EntryComparison(options)
    this.#epochs = new Map(options.recovered.epochs.map((known) => [known.epoch, known]))
    this.hasBegun = !bytesEqual(logValue(options.recovered, installingKey) ?? snapshotNeeded, snapshotNeeded)
  }

  /**
   * A measure of progress. It is the number of log pages compared or installed, plus the number of machine pages
   * installed. If machine pages came from several snapshots, only the snapshot that got furthest counts.
   */
  get furthest(): number {
    return this.#comparison.pagesCompared + this.#logPages + this.#machinePagesHigh
  }

  recovered(): Recovered {
    return { ...this.#options.recovered, epochs: [...this.#epochs.values()].toSorted((one, other) => one.epoch - other.epoch) }
  }

  /**
   * Makes one attempt to install the peer's latest snapshot. Returns false if the peer has no snapshot yet, or if
   * its snapshot is skipped (`accepts`). Rejects with a SnapshotError if another attempt may succeed.
   */
  async install(peer: PeerSnapshot): Promise<boolean> {
    const manifest = await peer.latest()
    if (manifest === undefined) {
      this.#options.onWorking?.()
      return false
    }
    this.#check(manifest)
    this.#checkHeader(manifest)
    if ((await this.#options.accepts?.(manifest)) === false) {
      this.#options.onRefused?.()
      return false
    }
    // Compare the entries first. If they differ, the node can stop at once instead of trying other peers.
    if (!this.hasBegun) await this.#comparison.requireSameEntries(peer, manifest)
    const chain = this.#chainFor(manifest)
    const values = new Map([[installingChainKey, chain]])
    // @fault half-a-snapshot-served
    if (!this.hasBegun) values.set(installingKey, this.#options.mark ?? Uint8Array.of(1))
    await this.#writeMeta(values)
    this.hasBegun = true
    await this.#installLog(peer, manifest)
    await this.#installMachine(peer, manifest)
    const final = new Map([...manifest.meta, [chainKey, chain], [installingKey, noValue], [installingChainKey, noValue]])
    if (this.#options.mark !== undefined) final.set(installedKey, this.#options.mark)
    await this.#writeMeta(final)
    return true
  }

  #epoch(epoch: Epoch): RecoveredEpoch {
    return this.#epochs.get(epoch) ?? { epoch, meta: new Map(), decidedThrough: 0, window: [] }
  }

  #check(manifest: Manifest): void {
    const { logIdentity, epochs, slot } = manifest
    if (logIdentity !== this.#options.logIdentity)
      throw new SnapshotError(
        'wrong_cluster',
        `a peer sent a snapshot of another cluster's log (its identity is ${logIdentity}, not ${this.#options.logIdentity}): correct the addresses`,
      )
    if (savedChain(this.recovered())?.rulesOut(chainOf(manifest), slot) === true)
      throw new SnapshotError(
        'wrong_cluster',
        'a peer sent a snapshot of another branch of the log, which began when an epoch was ended by force: run synod status there',
      )
    for (const [epoch, { reclaimedThrough = 0 }] of this.#epochs) {
      // If the snapshot does not list this epoch, this node will need every slot of the epoch at its next start.
      const { wholeFrom } = epochs.find((given) => given.epoch === epoch) ?? { wholeFrom: 1 }
      if (reclaimedThrough >= wholeFrom)
        throw new SnapshotError(
          'outdated',
          `a peer sent a snapshot of slot ${slot} that requires the slots of epoch ${epoch} starting at ${wholeFrom}, but this node has reclaimed its slots up to ${reclaimedThrough}: it needs a newer snapshot`,
        )
    }
  }

  #checkHeader({ header }: Manifest): void {
    try {
      this.#options.machine.checkHeader?.(header)
    } catch (error) {
      const { code, message } = error as SnapshotError
      // Another peer may run a version whose snapshots this node can read.
      throw code === 'unknown_version' ? new SnapshotError(code, message, { cause: error }) : error
    }
  }

  /** Returns the part of the log that the store already has. */
  #stored(manifest: Manifest): LogPrefix {
    // A store that has no chain yet is in the first epoch.
    const known = savedChain(this.recovered(), installingChainKey) ?? savedChain(this.recovered()) ?? chainOf(manifest).asOf(0)
    return storedSlots(known, (epoch) => this.#epoch(epoch).decidedThrough)
  }

  /**
   * Throws a SnapshotError if the snapshot may not continue the slots that the store already has. Otherwise, returns an
   * encoded chain of epochs that covers both these slots and the snapshot.
   */
  #chainFor(manifest: Manifest): Bytes {
    const given = chainOf(manifest)
    const stored = this.#stored(manifest)
    requireContinuation(stored, { chain: given, slot: manifest.slot })
    return (stored.chain.current.configuration.epoch > given.current.configuration.epoch ? stored.chain : given).encode()
  }

  async #installLog(peer: PeerSnapshot, manifest: Manifest): Promise<void> {
    const wanted = manifest.logPages.flatMap((digest, pageNumber) =>
      digest.to > this.#epoch(digest.epoch).decidedThrough ? [{ digest, pageNumber }] : [],
    )
    for await (const [{ pageNumber }, page] of withPrefetch(wanted, ({ pageNumber, digest }) => peer.logPage(pageNumber, digest))) {
      this.#options.signal?.throwIfAborted()
      await this.#installLogPage(page)
      this.#logPages++
      this.#report(manifest, pageNumber + 1)
    }
  }

  /** Installs a page of the log, skipping the slots that are already decided in this store. */
  async #installLogPage(page: LogPage): Promise<void> {
    const { store } = this.#options
    const { epoch, to } = page
    const known = this.#epoch(epoch)
    const from = Math.max(page.from, known.decidedThrough + 1)
    if (page.kind === 'reclaimed') {
      const entries = page.entries.filter(({ index }) => index >= from)
      await store.writeKept(epoch, { from, to }, entries)
    } else {
      // @fault snapshot-drops-its-last-entry
      const slots = page.slots.filter(({ index }) => index >= from)
      const operations = slots.map((slot): StoreOperation => ({ op: 'slot', epoch, ...slot }))
      await store.write([...operations, { op: 'decidedThrough', epoch, index: to }])
    }
    const window = known.window.filter(({ index }) => index > to)
    this.#epochs.set(epoch, { ...known, decidedThrough: to, window, ...(page.kind === 'reclaimed' && { reclaimedThrough: to }) })
  }

  async #installMachine(peer: PeerSnapshot, manifest: Manifest): Promise<void> {
    const { machinePages, header, logPages } = manifest
    const restoration = await this.#options.machine.restore(peer.name, header, machinePages)
    try {
      const wanted = machinePages.map((digest, pageNumber) => ({ digest, pageNumber })).slice(restoration.pages)
      for await (const [{ pageNumber }, bytes] of withPrefetch(wanted, ({ pageNumber, digest }) =>
        peer.page('machine', pageNumber, digest),
      )) {
        this.#options.signal?.throwIfAborted()
        await restoration.add(bytes)
        this.#machinePagesHigh = Math.max(this.#machinePagesHigh, pageNumber + 1)
        this.#report(manifest, logPages.length + pageNumber + 1)
      }
      await restoration.finish()
    } finally {
      await restoration.close()
    }
  }

  #report({ slot, logPages, machinePages }: Manifest, pagesInstalled: number): void {
    this.#options.onWorking?.()
    this.#options.onProgress?.({ slot, pages: logPages.length + machinePages.length, pagesInstalled })
  }

  async #writeMeta(values: ReadonlyMap<string, Bytes>): Promise<void> {
    await this.#options.store.write(Array.from(values, ([key, value]) => ({ op: 'meta', epoch: 0, key, value })))
    const known = this.#epoch(0)
    // The values are copied, because a view would keep the whole manifest in memory.
    const copies = Array.from(values, ([key, value]) => [key, Uint8Array.from(value)] as const)
    this.#epochs.set(0, { ...known, meta: new Map([...known.meta, ...copies]) })
  }
}
