/**
 * Runs the epochs of the log, one after another. It opens the loglet of the current epoch, delivers the decided entries
 * of all epochs as a single sequence of slots, and opens the next epoch when it reaches a seal. Entries that an epoch
 * decided after its seal are void, and are never delivered.
 *
 * Before a node applies a seal, it records in its stored chain of epochs that the epoch is sealed. As a result, a node
 * that takes part in an epoch has every slot of the earlier epochs, and a restarted node never reopens an epoch that it
 * knows has ended.
 */
import type { Bytes, NodeId } from '@synod/codec'
import { logIdentity, hasVote, type Configuration } from '../members/configuration.ts'
import { decodeEntry, encodeEntry, isSeal } from '../entries/entry-codec.ts'
import type { Entry } from '../entries/entry.ts'
import type { EpochChain, EpochRecord } from './epoch-chain.ts'
import { firstFormats, formatsText, isKnown } from '../formats.ts'
import { FollowedLoglet } from './followed-loglet.ts'
import { readWithoutGaps, type RecoveredEpoch, type StoreOperation } from '../log-store.ts'
import { chainKey } from '../store/log-values.ts'
import type { Loglet, LogletFactory } from '../loglet.ts'
import { LogError } from '../ordered-log.ts'
import { OtherEpochs, type SealProof, type Split } from './other-epochs.ts'
import { PeerNetwork, type NodeStart } from '../peers/peer-network.ts'
import { holdsThrough, recoverEpoch, storedEpoch } from './recover-epoch.ts'
import type { Epoch, Slot } from '../slot.ts'
import type { SurvivingLog } from '../forced-end/surviving-log.ts'
import type { SurvivorRules } from '../forced-end/survivors.ts'
import type { TakenVotes } from '../forced-end/taken-votes.ts'
import { coversVotes, storedHeaders } from '../forced-end/voter-state.ts'
import type { NodeParts } from '../log-parts.ts'

interface EpochsOptions extends NodeParts {
  /** See `PeerNetworkOptions`. */
  readonly accepts: (from: NodeId, nodeStart?: NodeStart) => boolean
  /** The peers whose history is not known to differ from this node's. */
  readonly sources: () => readonly NodeId[]
  /** Called before anything is sent to the voters of an epoch. */
  readonly onOpening: (configuration: Configuration) => void
  /** Called after an epoch has been opened or reopened. */
  readonly onOpened: () => void
  readonly onStatus: () => void
}

export interface SlotEntry {
  readonly slot: Slot
  readonly entry: Bytes
}

type Seal = Extract<Entry, { kind: 'seal' }>

/** The epoch that is open on this node. */
interface RunningEpoch {
  readonly record: EpochRecord
  readonly loglet: Loglet
  readonly mode: string
  /** Whether a minority of the voters can decide entries. */
  readonly hasExternalDurability?: boolean
  /** Absent if this node takes no part in the epoch. */
  readonly survivors?: SurvivorRules
  /** True if this node takes no part in the epoch, and only learns what its peers have applied. */
  readonly isFollowed: boolean
  readonly counters: () => Readonly<Record<string, number>>
}

export class Epochs {
  readonly #options: EpochsOptions
  #chain: EpochChain
  #running: RunningEpoch | undefined
  /**
   * Present while an operator is ending the running epoch by force: the configuration of the next epoch, and the slots
   * that survive.
   */
  #forced: { readonly next: Configuration; readonly log: SurvivingLog } | undefined
  /**
   * Set when a peer in a later epoch has proved that the running epoch has ended. `seal` is the proof that `peer` has
   * sent. This node still has to fetch the slots up to the start of the peer's epoch.
   */
  #provenEnd: { readonly seal: SealProof; readonly peer: NodeId } | undefined
  readonly #others: OtherEpochs
  #fetchedThrough: Slot | undefined
  #closed = false

  constructor(options: EpochsOptions, chain: EpochChain) {
    this.#options = options
    this.#chain = chain
    this.#others = new OtherEpochs({
      ...options,
      part: () => ({ hasVote: this.#running?.isFollowed === false, isAvailable: this.#running?.loglet.status().available === true }),
      coversOwnVotes: (taken) => this.#coversOwnVotes(this.running, taken),
      onOver: (peer, seal) => {
        this.#provenEnd = { peer, seal }
        // Closing the loglet ends this node's part in the epoch. The generator `decided()` then fetches the remaining
        // slots from the peers.
        void this.running.loglet.close()
      },
      onSplit: options.onStatus,
    })
  }

  get chain(): EpochChain {
    return this.#chain
  }

  /** The members that continue in another branch of the log. */
  get split(): Split | undefined {
    return this.#others.split
  }

  /** The last slot that `fetchMissingTail` has fetched. Undefined if `fetchMissingTail` is not fetching. */
  get fetchedThrough(): Slot | undefined {
    return this.#fetchedThrough
  }

  /** The epoch after the current one, if a peer has proved that it has begun. */
  get provenNext(): EpochRecord | undefined {
    const next = this.#provenEnd?.seal.next
    return next !== undefined && this.#chain.leadsTo(next.configuration) ? next : undefined
  }

  get running(): RunningEpoch {
    if (this.#running === undefined) throw new Error('no epoch is open yet')
    return this.#running
  }

  /**
   * Opens the current epoch. `flushed` is the last slot that the state machine has flushed. Rejects with a StoreError,
   * or with a LogError if this build does not know the formats of the epoch.
   */
  async open(flushed: Slot): Promise<void> {
    const record = this.#chain.current
    const { epoch, formats = firstFormats } = record.configuration
    const { self, known } = this.#options
    if (!isKnown(formats, known))
      throw new LogError(
        'unknown_version',
        `since epoch ${epoch}, the cluster has used the formats ${formatsText(formats)}, and this build of Synod only knows ${formatsText(known)}: start ${self} with the version that the other nodes run`,
      )
    const factory = await this.#load(record.configuration)
    const { store, recovered } = this.#options
    // A node that only learns from its peers does not need the protocol's saved state, so it skips `recoverEpoch`. The
    // call could even fail: it reads the slot that was the last decided one when the store was opened, and that slot
    // may have been reclaimed since.
    const own = typeof factory === 'string' ? undefined : await recoverEpoch(store, recovered, epoch, Math.max(0, flushed - record.base))
    if (this.#closed) return
    // A peer may have proved in the meantime that the epoch has ended. Check here, because `onOver` is called only once
    // per epoch.
    if (typeof factory !== 'string' && this.#isOver(epoch)) return this.open(flushed)
    this.#options.onOpening(record.configuration)
    this.#running = typeof factory === 'string' ? this.#follow(record, factory) : this.#openAsVoter(record, factory, own!)
    this.#running.loglet.onStatus(() => this.#options.onStatus())
    this.#options.onOpened()
  }

  /**
   * Fetches the slots that are missing at the end of a store that was set back, up to the last slot that the state
   * machine has flushed. These slots are needed because the flushed events refer to their entries. `saved` is the slot
   * of the log's saved state. Resolves with the slot that was reached, or with undefined if the log was closed first.
   * The result is less than `flushed` if the machine has applied more slots than the cluster has.
   */
  async fetchMissingTail(saved: Slot, flushed: Slot): Promise<Slot | undefined> {
    const { base, configuration } = this.#chain.current
    const { recovered, diverged } = this.#options
    // A diverged node fetches nothing from its peers. If it lacks slots, it waits in the loop below until it is closed,
    // so that it can still report that it has diverged.
    if (!this.running.isFollowed || (diverged !== undefined && holdsThrough(recovered, configuration.epoch, flushed - base))) return flushed
    const decided = base + storedEpoch(recovered, configuration.epoch).decidedThrough
    // The store may contain a seal that is not in the chain of epochs yet. Any entries after that seal are void.
    const stored = (await this.#sealStored(Math.max(saved, base) + 1, Math.min(decided, flushed))) ?? decided
    // Normally, fetch up to `flushed`. But stop earlier at a seal that gives this node its vote. Such a seal was
    // decided after the state machine's last flush, so it can only come before `flushed` if the flushed state was built
    // from another log.
    const isDone = (slot: Slot): boolean => slot >= flushed || (this.#chain.current.base > base && this.#hasVote(this.#chain.current))
    if (isDone(stored)) return stored
    let reached = (this.#fetchedThrough = stored)
    for await (const batch of this.decided(stored + 1)) {
      reached = this.#fetchedThrough = batch.at(-1)!.slot
      if (isDone(reached)) break
    }
    this.#fetchedThrough = undefined
    return isDone(reached) ? reached : undefined
  }

  /** Reads the slots from `from` to `to`, both inclusive, from this node's own store. */
  async *stored(from: Slot, to: Slot): AsyncIterable<readonly SlotEntry[]> {
    for (const { epoch, base, from: first, to: last } of this.#chain.ranges(from, to))
      for await (const batch of readWithoutGaps(this.#options.store, epoch, first, last))
        yield batch.map(({ index, entry }) => ({ slot: base + index, entry }))
  }

  /**
   * Yields decided slots in order, each once, until `close` is called. A seal that ends an epoch is always the last
   * slot of its batch.
   */
  async *decided(from: Slot): AsyncIterable<readonly SlotEntry[]> {
    let next = from
    for await (const batch of this.stored(next, this.#chain.current.base)) {
      yield batch
      next += batch.length
    }
    // `fetchMissingTail` may have stopped reading right after a seal, before the next epoch was opened.
    // @fault end-of-an-epoch-fetched-and-forgotten
    if (this.running.record !== this.#chain.current) await this.#openNext()
    while (!this.#closed) {
      const { record, loglet, isFollowed } = this.running
      const { base } = record
      const { epoch } = record.configuration
      for await (const batch of loglet.decided(next - base)) {
        // @fault last-seal-counts
        const seal = batch.findIndex(({ entry }) => this.#endingSeal(entry) !== undefined)
        const slots = (seal < 0 ? batch : batch.slice(0, /* @fault sealed-epoch-goes-on */ seal + 1)).map(({ index, entry }) => ({
          slot: base + index,
          entry,
        }))
        // Fetched slots are written together with their seal, for the same reason as in `#sealByForce`.
        const fetched = isFollowed ? batch.map((slot): StoreOperation => ({ op: 'slot', epoch, ...slot })) : []
        if (seal >= 0) await this.#seal(base + batch[seal]!.index, this.#endingSeal(batch[seal]!.entry)!, fetched)
        else if (isFollowed) await this.#options.store.write([...fetched, { op: 'decidedThrough', epoch, index: batch.at(-1)!.index }])
        next += slots.length
        yield slots
        if (seal >= 0) break
      }
      if (this.#forced !== undefined && record === this.#chain.current) {
        await loglet.close()
        await this.#sealByForce(record, this.#forced.next, this.#forced.log)
        for await (const batch of this.stored(next, this.#chain.current.base)) {
          next += batch.length
          yield batch
        }
      }
      this.#forced = undefined
      if (!this.#closed) await this.#openNext()
    }
  }

  /**
   * Ends the running epoch after the slots in `log`, without the vote of any other node. The caller must be sure that
   * no slots survive other than those in `log`, and that the epoch does not continue on other nodes.
   */
  async force(next: Configuration, log: SurvivingLog): Promise<void> {
    this.#forced = { next, log }
    await this.running.loglet.close()
  }

  async close(): Promise<void> {
    this.#closed = true
    this.#others.close()
    await this.#running?.loglet.close()
  }

  /** Returns the seal if this entry ends the current epoch. Implements `End` in Epochs.tla. */
  #endingSeal(entry: Bytes): Seal | undefined {
    if (!isSeal(entry)) return undefined
    const decoded = decodeEntry(entry)
    return decoded.kind === 'seal' && this.#chain.leadsTo(decoded.next) ? decoded : undefined
  }

  /** Ends the current epoch at the first seal among these stored slots. Returns the seal's slot, if there is one. */
  async #sealStored(from: Slot, to: Slot): Promise<Slot | undefined> {
    for await (const batch of this.stored(from, to))
      for (const { slot, entry } of batch) {
        const seal = this.#endingSeal(entry)
        if (seal === undefined) continue
        await this.#seal(slot, seal)
        return slot
      }
    return undefined
  }

  /** Implements `Apply` in Epochs.tla. */
  async #seal(slot: Slot, { next, taken }: Seal, slots: readonly StoreOperation[] = []): Promise<void> {
    const { base, configuration } = this.#chain.current
    const { epoch } = configuration
    const index = slot - base
    const chain = this.#chain.sealed(slot, next, taken)
    await /* @fault seal-applied-before-its-chain-is-durable */ this.#options.store.write([
      ...slots,
      { op: 'decidedThrough', epoch, index },
      { op: 'meta', epoch: 0, key: chainKey, value: chain.encode() },
    ])
    this.#chain = chain
  }

  /**
   * Writes the surviving slots and a seal after them, and declares all of them decided. The generator `decided()`
   * delivers them afterwards.
   */
  async #sealByForce({ base, configuration }: EpochRecord, next: Configuration, { slots, taken }: SurvivingLog): Promise<void> {
    const { self } = this.#options
    const { epoch } = configuration
    if (!(await this.#coversOwnVotes(this.running, taken)))
      throw new LogError('restart', `${self} voted while it was ending epoch ${epoch} by force: it will restart, and the epoch continues`)
    const index = (slots.at(-1)?.slot ?? base + taken.from - 1) + 1 - base
    const seal: Seal = { kind: 'seal', next, taken }
    const entry = encodeEntry(seal)
    const written = slots.map(({ slot, ...stored }): StoreOperation => ({ op: 'slot', epoch, index: slot - base, ...stored }))
    // The slots and the seal must become durable in one write. The protocol of this epoch cannot read these slots, so
    // the epoch must never be reopened once the slots have been written.
    await this.#seal(base + index, seal, [...written, { op: 'slot', epoch, index, header: new Uint8Array(0), entry }])
  }

  /** Whether all of this node's votes were taken into account when the epoch was ended by force (taken-votes.ts). */
  async #coversOwnVotes({ record: { configuration }, survivors }: RunningEpoch, taken: TakenVotes): Promise<boolean> {
    const { self, store } = this.#options
    if (survivors === undefined || !taken.digests.has(self)) return false
    return coversVotes(taken, self, await storedHeaders(store, configuration.epoch, taken.from), survivors, configuration)
  }

  /**
   * Closes the running loglet, and opens the chain's current epoch. After a seal, that is the next epoch. If a peer has
   * proved that the running epoch has ended, the same epoch is reopened, so that its remaining slots can be fetched.
   */
  async #openNext(): Promise<void> {
    const { record, loglet, isFollowed } = this.running
    await loglet.close()
    const taken = isFollowed || record !== this.#chain.current ? undefined : this.#provenEnd?.seal.next.taken
    // @fault serving-quorum-follows-a-forced-end-shown
    if (taken !== undefined && !(await this.#coversOwnVotes(this.running, taken)))
      throw new LogError(
        'restart',
        `${this.#options.self} has voted since epoch ${record.configuration.epoch} was ended by force: it will restart, and stay in that epoch`,
      )
    this.#options.router.close(record.configuration.epoch)
    // It is safe to pass 0 for `flushed`. If this node takes part in the epoch, the epoch is new, and none of its slots
    // have been flushed. Otherwise, `open` ignores the argument.
    await this.open(0)
  }

  /**
   * Returns the loglet's factory, or the reason why this node only learns from its peers.
   * Implements `TakesPart` in Epochs.tla.
   */
  async #load({ epoch, protocol, protocolOptions, voters }: Configuration): Promise<LogletFactory | string> {
    const { self, incarnation, setBack, diverged, loadLoglet } = this.#options
    if (diverged !== undefined) return diverged
    // @fault removed-node-counts-own-vote
    const own = voters.find(({ node }) => node === self)
    if (own === undefined)
      return `${self} is not a member, as far as it knows: if it is being added or replaced, wait. Otherwise, add it with "synod members add", or stop it`
    if (own.incarnation !== incarnation && setBack !== undefined)
      return `the store of ${self} was set back (${setBack}): it is catching up with the other nodes, and will then get its vote back`
    // @fault learner-votes
    if (own.incarnation !== incarnation)
      return `${self} has a new store and no vote: once it has caught up, "synod members replace ${self}" gives it its vote back`
    if (this.#isOver(epoch)) return `epoch ${epoch} is over, and ${self} is fetching the rest of it`
    try {
      return await loadLoglet(protocol, protocolOptions)
    } catch (error) {
      // If the other nodes can load the package, this node can still learn the decided entries from them.
      return `the consensus package of epoch ${epoch} cannot be loaded: ${(error as Error).message}`
    }
  }

  #hasVote({ configuration }: EpochRecord): boolean {
    const { self, incarnation } = this.#options
    return hasVote(configuration, { node: self, incarnation })
  }

  #isOver(epoch: Epoch): boolean {
    return this.#provenEnd !== undefined && this.#provenEnd.seal.current > epoch
  }

  #openAsVoter(record: EpochRecord, factory: LogletFactory, recovered: RecoveredEpoch): RunningEpoch {
    const { self, incarnation, boot, nonce, store, router, scheduler, accepts, warn, onFailure } = this.#options
    // @fault removed-node-counts-quorum
    const { configuration } = record
    const network = new PeerNetwork({
      transport: router.open(configuration.epoch, record.hash),
      self,
      incarnation,
      boot,
      nonce,
      identity: logIdentity(this.#chain.first.configuration),
      configuration,
      epochHash: record.hash,
      accepts,
      warn,
    })
    const loglet = factory.open({ self, configuration, store, boot, recovered, network, scheduler, seed: nonce, onFailure })
    const { mode, survivors, capabilities } = factory
    const counters = () => ({ ...network.counters(), ...loglet.counters() })
    return { record, loglet, mode, survivors, hasExternalDurability: capabilities.durability === 'external', isFollowed: false, counters }
  }

  #follow(record: EpochRecord, why: string): RunningEpoch {
    const { self, exchange, scheduler, sources: peers, accepts, diverged, onFailure } = this.#options
    const { epoch } = record.configuration
    const first = this.#provenEnd?.peer
    // A node stops voting once a peer proves that the epoch has ended, but it still has to fetch the epoch's last
    // slots. If that peer cannot send them, `onGiveUp` restarts the node so that it votes again. The nodes that are
    // still in the epoch may need its vote to recover those slots. A restart is needed because promises are loaded only
    // when the store is opened.
    const onGiveUp = (reason: string): void =>
      onFailure(
        new LogError(
          'restart',
          `${self} cannot fetch the end of epoch ${epoch}, because ${reason}: ${self} will restart, and vote in that epoch`,
        ),
      )
    const onDiscarded = (): void =>
      onFailure(
        new LogError(
          'invalid_configuration',
          `${self} has applied slots that were discarded when epoch ${epoch} was ended by force: empty its store, and add it again (synod members add ${self})`,
        ),
      )
    const loglet = new FollowedLoglet({
      epoch,
      epochHash: record.hash,
      base: record.base,
      next: this.provenNext,
      store: this.#options.store,
      onDiscarded,
      exchange,
      accepts,
      // Start with the peer that proved that the epoch has ended.
      peers: () => (diverged !== undefined ? [] : first === undefined ? peers() : [first, ...peers().filter((peer) => peer !== first)]),
      scheduler,
      why,
      ...(first !== undefined && this.#hasVote(record) && this.#isOver(epoch) && { source: { peer: first, onGiveUp } }),
    })
    return { record, loglet, mode: '', isFollowed: true, counters: () => loglet.counters() }
  }
}
