/**
 * The chain of epochs records which configuration is in force for each range of slots. An epoch begins after the seal
 * that ended the previous one. Entries that an epoch decided after its seal are void, and are never applied (VirtualLog
 * in Balakrishnan et al., "Virtual Consensus in Delos", OSDI 2020).
 *
 * If the chain in a store shows an epoch as sealed, that store also contains every slot of the epoch.
 */
import { hash } from 'node:crypto'
import { bytesEqual, list, MalformedError, optional, record, u53, type Bytes, type NodeId, encode, decode } from '@synod/codec'
import { configurationShape, hasVote, type Configuration, type Voter } from '../members/configuration.ts'
import { fixed, versioned } from '../shapes.ts'
import type { Epoch, Index, IndexRange, Slot } from '../slot.ts'
import { takenVotesShape, type TakenVotes } from '../forced-end/taken-votes.ts'

export interface EpochRecord {
  readonly configuration: Configuration
  /** The slot of the seal that ended the previous epoch, or 0. The slot of an entry is `base` plus its index. */
  readonly base: Slot
  /**
   * A hash of all seals that led to this epoch. If an operator ends an epoch by force while a quorum is still serving
   * it, that quorum carries on separately. There can then be two epochs with the same number but different hashes, one
   * in each branch of the log.
   */
  readonly hash: Bytes
  /**
   * The votes that were taken into account when the previous epoch was ended by force. Absent if that epoch ended
   * normally.
   */
  readonly taken?: TakenVotes
}

/** A range of slots within one epoch. The slot of an entry is `base` plus its index. */
export interface EpochRange extends IndexRange {
  readonly epoch: Epoch
  readonly base: Slot
}

export const epochHashBytes = 8
export const epochHashShape = fixed(epochHashBytes)

/** The hash of the first epoch. */
export const firstEpochHash: Bytes = new Uint8Array(epochHashBytes)

export const epochRecordShape = record<EpochRecord>({
  base: u53,
  hash: epochHashShape,
  configuration: configurationShape,
  taken: optional(takenVotesShape),
})
const version = 1
const recordsShape = versioned(
  version,
  list(epochRecordShape, 64),
  (found) => new MalformedError(`the chain of epochs has version ${found}, but this build only knows version ${version}`),
)

export class EpochChain {
  readonly #records: readonly EpochRecord[]

  private constructor(records: readonly EpochRecord[]) {
    this.#records = records
  }

  static begin(configuration: Configuration): EpochChain {
    return new EpochChain([{ configuration, base: 0, hash: firstEpochHash }])
  }

  /** Throws a MalformedError if the bytes are invalid. */
  static decode(bytes: Bytes): EpochChain {
    const records = decode(recordsShape, bytes)
    const isValid = records.every(({ base, configuration }, at) => {
      const before = records[at - 1]
      if (before === undefined) return base === 0
      return (
        base > before.base &&
        configuration.epoch === before.configuration.epoch + 1 &&
        configuration.cluster === before.configuration.cluster
      )
    })
    if (!isValid || records.length === 0) throw new MalformedError('the chain of epochs is inconsistent')
    return new EpochChain(records)
  }

  encode(): Bytes {
    return encode(recordsShape, this.#records)
  }

  get current(): EpochRecord {
    return this.#records.at(-1)!
  }

  get first(): EpochRecord {
    return this.#records[0]!
  }

  /** The last epoch that began because an operator ended the one before it by force. 0 if there is none. */
  get lastForced(): Epoch {
    return this.#records.findLast(({ taken }) => taken !== undefined)?.configuration.epoch ?? 0
  }

  /** Whether the node was a voter in an earlier epoch, but is not a voter in the current one. */
  hasRemoved(node: NodeId): boolean {
    return this.current.configuration.voters.every((voter) => voter.node !== node) && this.hasEverHad(node)
  }

  /** Whether a forced end has left out this voter. Epochs before `firstEpoch` are ignored. */
  hasAbandoned(voter: Pick<Voter, 'node' | 'incarnation'>, firstEpoch: Epoch): boolean {
    return this.#records.some(({ configuration }) => {
      const taken = configuration.epoch >= firstEpoch ? this.of(configuration.epoch + 1)?.taken : undefined
      return taken !== undefined && hasVote(configuration, voter) && !taken.digests.has(voter.node)
    })
  }

  /** Whether the node is a voter in any epoch. */
  hasEverHad(node: NodeId): boolean {
    return this.#records.some(({ configuration }) => configuration.voters.some((voter) => voter.node === node))
  }

  /** Whether one of the two chains is a prefix of the other. */
  isOnSameBranchAs(other: EpochChain): boolean {
    const last = Math.min(this.current.configuration.epoch, other.current.configuration.epoch)
    return bytesEqual(this.of(last)?.hash ?? firstEpochHash, other.of(last)?.hash ?? firstEpochHash)
  }

  /**
   * Whether a forced end in this chain may have discarded slots that another node has applied. `slot` is that node's
   * last slot. `other` is that node's chain, which does not contain the forced end.
   */
  discards(other: EpochChain, slot: Slot): boolean {
    const { base, configuration } = other.current
    return slot >= base + (this.of(configuration.epoch + 1)?.taken?.from ?? Infinity)
  }

  /**
   * Whether another log must be rejected: either it is on a different branch, or a forced end in this chain may have
   * discarded some of its slots. `other` is that log's chain, and `slot` is its last slot.
   */
  rulesOut(other: EpochChain, slot: Slot): boolean {
    return !this.isOnSameBranchAs(other) || this.discards(other, slot)
  }

  /** If this slot is one that a forced end has added, returns the slot of the forced end's seal. */
  forcedSealAfter(slot: Slot): Slot | undefined {
    const before = this.asOf(slot)
    return this.discards(before, slot) ? this.endOf(before.current.configuration.epoch) : undefined
  }

  /** Returns the chain as it was when this slot was applied. */
  asOf(slot: Slot): EpochChain {
    return new EpochChain(this.#records.filter(({ base }, at) => at === 0 || base <= slot))
  }

  /** Returns the chain for a new cluster whose log begins with this cluster's slots. */
  foundedAs(founding: Configuration): EpochChain {
    const { cluster } = founding
    return new EpochChain(
      this.#records.map((record, at) => ({ ...record, configuration: at === 0 ? founding : { ...record.configuration, cluster } })),
    )
  }

  /** Returns the chain after a seal at this slot. */
  sealed(slot: Slot, next: Configuration, taken?: TakenVotes): EpochChain {
    const begun = { configuration: next, base: slot, hash: this.current.hash, ...(taken !== undefined && { taken }) }
    const epochHash = new Uint8Array(hash('sha256', encode(epochRecordShape, begun), 'buffer').subarray(0, epochHashBytes))
    return new EpochChain([...this.#records, { ...begun, hash: epochHash }])
  }

  /**
   * Whether a seal with this next configuration would end the current epoch. A seal that was meant for an earlier epoch
   * never ends the current one, even if it is decided late.
   */
  leadsTo({ cluster, epoch }: Configuration): boolean {
    const { configuration } = this.current
    return cluster === configuration.cluster && epoch === configuration.epoch + 1
  }

  of(epoch: Epoch): EpochRecord | undefined {
    return this.#records[epoch - this.first.configuration.epoch]
  }

  /** The slot of the seal that ended the epoch. Undefined if the epoch is the current one, or unknown. */
  endOf(epoch: Epoch): Slot | undefined {
    return this.of(epoch + 1)?.base
  }

  /**
   * Returns the last slot of the epoch that has this hash. Returns Infinity for the current epoch. Returns undefined if
   * this chain has no such epoch, or if the epoch was ended by force, which may have discarded slots. A peer that is
   * still in the epoch, but has applied slots past the returned one, has a different history from this node.
   */
  endOfEpochWith(epochHash: Bytes): Slot | undefined {
    const at = this.#records.findLastIndex((each) => bytesEqual(each.hash, epochHash))
    const next = this.#records[at + 1]
    return at < 0 || next?.taken !== undefined ? undefined : (next?.base ?? Infinity)
  }

  locate(slot: Slot): { readonly epoch: Epoch; readonly index: Index } {
    const { base, configuration } = this.#records.findLast((each) => each.base < slot) ?? this.first
    return { epoch: configuration.epoch, index: slot - base }
  }

  /**
   * Yields the slots from `from` to `to`, both inclusive, as one range of indexes for each epoch, in ascending order.
   */
  *ranges(from: Slot, to: Slot): Iterable<EpochRange> {
    for (const { base, configuration } of this.#records) {
      const end = Math.min(to, this.endOf(configuration.epoch) ?? to)
      if (end > base && from <= end) yield { epoch: configuration.epoch, base, from: Math.max(from, base + 1) - base, to: end - base }
    }
  }
}
