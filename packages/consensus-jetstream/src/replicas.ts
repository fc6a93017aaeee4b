/**
 * Tracks the stores of the other nodes. An entry counts as durable on a peer if the peer reports the entry's index, and
 * both nodes have the same chained digest at that index. The index alone is not enough: if the stream has lost its
 * newest messages, two nodes may have different entries at the same index.
 */
import { type Bytes, bytesEqual, type NodeId } from '@synod/codec'
import type { Index } from '@synod/log'
import type { DurableEntries } from '@synod/log/loglet-parts'
import type { Scheduler } from '@synod/scheduler'
import { chainStart, decodeHeader } from './entry-header.ts'
import type { ReplicaMessage } from './replica-message.ts'

type Report = Extract<ReplicaMessage, { kind: 'report' }>

export interface ReplicasOptions {
  readonly peers: readonly NodeId[]
  readonly scheduler: Scheduler
  readonly entries: DurableEntries
  readonly send: (to: NodeId, message: ReplicaMessage) => void
  /** Called when `through` may have risen, or when this node may have started or stopped hearing from a peer. */
  readonly onChange: () => void
  /** Called when the entries of a peer differ from those of this node, at or before the index. */
  readonly onDisagreement: (peer: NodeId, index: Index) => void
  /** Called when a peer reports that the stream has lost messages. */
  readonly onBroken: (peer: NodeId) => void
}

interface Peer {
  /** The index up to which the peer's store is known to have the same entries as this node's store. */
  agreed: Index
  reported: Index
  disagrees: boolean
  broken: boolean
  heardAt: number
  /** The peer's reports for indexes that this node has not reached yet, in ascending order. */
  readonly ahead: Report[]
  /** Whether this node is reading a header from its store, to compare it with one of the peer's reports. */
  isLookingUp: boolean
}

const silenceMsMax = 2500
const reportMs = 500
/** How often a node that is waiting for a majority asks its peers for reports. */
const askMs = 100
const aheadMax = 64
/**
 * If this node's entries wait this long for a majority without any progress, it assumes that too few voters can read
 * the stream. This limit is longer than the default offer timeout (`offerMsMax`).
 */
const stallMsMax = 5000

export class Replicas {
  readonly #options: ReplicasOptions
  readonly #peers: ReadonlyMap<NodeId, Peer>
  readonly #majority: number
  /**
   * The chained digest of the last durable entry. While it is unknown, this node sends its reports with index 0, and
   * does not compare its entries with those of its peers.
   */
  #chain: Bytes | undefined
  #broken = false
  #reportedAt = -Infinity
  /**
   * `#reached` is the last seen value of `through`. `#reachedAt` is the last time that `through` was not stuck: it had
   * just advanced, or it covered all of this node's durable entries.
   */
  #reached: Index = 0
  #reachedAt: number

  constructor(options: ReplicasOptions) {
    this.#options = options
    this.#majority = Math.floor((options.peers.length + 1) / 2) + 1
    this.#reachedAt = options.scheduler.now()
    this.#peers = new Map(
      options.peers.map((peer) => [
        peer,
        { agreed: 0, reported: 0, disagrees: false, broken: false, heardAt: -Infinity, ahead: [], isLookingUp: false },
      ]),
    )
  }

  /** The index up to which a majority of the voters, including this node, have the same entries on disk. */
  get through(): Index {
    const { durable } = this.#options.entries
    return this.#majorityIndex([durable, ...[...this.#peers.values()].map(({ agreed }) => Math.min(agreed, durable))])
  }

  /**
   * Like `through`, but digests are not compared, and the majority need not include this node. Shows how far behind
   * this node may be.
   */
  get reported(): Index {
    return this.#majorityIndex([this.#options.entries.durable, ...[...this.#peers.values()].map(({ reported }) => reported)])
  }

  /** Whether a majority of the voters, including this node, are up and read the same stream. */
  get isMajorityHeard(): boolean {
    const now = this.#options.scheduler.now()
    const heard = [...this.#peers.values()].filter(
      ({ heardAt, broken, disagrees }) => !broken && !disagrees && now - heardAt < silenceMsMax,
    )
    return heard.length + 1 >= this.#majority
  }

  /** Whether there are other voters, and none of them has answered since the loglet was opened. */
  get isUnanswered(): boolean {
    return this.#peers.size > 0 && this.#peers.values().every(({ heardAt }) => heardAt === -Infinity)
  }

  /**
   * Whether a majority of the voters have the same entries as this node, or are making progress in catching up with it.
   */
  get isMajorityFollowing(): boolean {
    return this.#options.scheduler.now() - this.#reachedAt < stallMsMax
  }

  get broken(): readonly NodeId[] {
    return [...this.#peers].filter(([, { broken }]) => broken).map(([peer]) => peer)
  }

  /**
   * Whether `onDurable` has been called yet. Until then, this node does not know its own chained digest and cannot
   * report its entries.
   */
  get hasOwnChain(): boolean {
    return this.#chain !== undefined
  }

  /** Whether this node cannot belong to a majority, because too many peers have different entries. */
  get isInMinority(): boolean {
    const disagreeing = [...this.#peers.values()].filter(({ disagrees }) => disagrees)
    return this.#peers.size + 1 - disagreeing.length < this.#majority
  }

  /**
   * Called when more entries have become durable on this node. `chain` is the chained digest of the last of these
   * entries.
   */
  onDurable(chain: Bytes): void {
    this.#chain = chain
    this.#reportToAll(false)
    const { durable } = this.#options.entries
    for (const [id, peer] of this.#peers) {
      let reached: Report | undefined
      while (peer.ahead[0] !== undefined && peer.ahead[0].index <= durable) reached = peer.ahead.shift()
      // A chained digest covers all earlier entries, so comparing the last one is enough.
      if (reached !== undefined) this.#compare(id, peer, reached)
    }
  }

  onReport(from: NodeId, report: Report): void {
    const peer = this.#peers.get(from)
    if (peer === undefined) return
    const now = this.#options.scheduler.now()
    // The peer has been silent and may have just started, so send it a report immediately.
    if (now - peer.heardAt >= silenceMsMax) this.#report(from, false)
    peer.heardAt = now
    if (report.broken && !peer.broken) this.#options.onBroken(from)
    peer.broken = report.broken
    peer.reported = Math.max(peer.reported, report.index)
    if (report.index <= this.#options.entries.durable) this.#compare(from, peer, report)
    else {
      // If the queue is full, replace the newest report. The older ones are kept because this node will reach their
      // indexes first.
      if (peer.ahead.length >= aheadMax) peer.ahead.pop()
      if ((peer.ahead.at(-1)?.index ?? 0) < report.index) peer.ahead.push(report)
      if (report.asks) this.#report(from, false)
    }
    this.#options.onChange()
  }

  onTick(): void {
    const { through } = this
    const now = this.#options.scheduler.now()
    const since = now - this.#reportedAt
    const isWaiting = through < this.#options.entries.durable
    if (!isWaiting || through > this.#reached) {
      this.#reached = through
      this.#reachedAt = now
    }
    if (since >= reportMs || (isWaiting && since >= askMs)) this.#reportToAll(isWaiting)
  }

  /** Immediately tells the other nodes that the stream has lost messages. */
  setBroken(): void {
    this.#broken = true
    this.#reportToAll(false)
  }

  #reportToAll(asks: boolean): void {
    this.#reportedAt = this.#options.scheduler.now()
    for (const peer of this.#peers.keys()) this.#report(peer, asks)
  }

  #report(to: NodeId, asks: boolean): void {
    const chain = this.#chain ?? chainStart
    const index = this.#chain === undefined ? 0 : this.#options.entries.durable
    this.#options.send(to, { kind: 'report', index, chain, asks, broken: this.#broken })
  }

  #compare(from: NodeId, peer: Peer, report: Report): void {
    const { index } = report
    const { entries } = this.#options
    if (index === 0) return this.#onChain(from, peer, report, chainStart)
    if (this.#chain === undefined) return
    if (index === entries.durable) return this.#onChain(from, peer, report, this.#chain)
    const recent = entries.recentHeader(index)
    if (recent !== undefined) return this.#onChain(from, peer, report, decodeHeader(recent).chain)
    if (!report.asks || peer.isLookingUp) return
    peer.isLookingUp = true
    void entries.storedHeader(index).then((header) => {
      peer.isLookingUp = false
      if (header !== undefined) this.#onChain(from, peer, report, decodeHeader(header).chain)
    })
  }

  #onChain(from: NodeId, peer: Peer, { index, chain, asks }: Report, own: Bytes): void {
    if (asks) this.#options.send(from, { kind: 'report', index, chain: own, asks: false, broken: this.#broken })
    peer.disagrees = /* @fault stream-counts-indexes-only */ !bytesEqual(chain, own)
    if (peer.disagrees) this.#options.onDisagreement(from, index)
    else if (index > peer.agreed) {
      peer.agreed = index
      this.#options.onChange()
    }
  }

  #majorityIndex(indexes: readonly Index[]): Index {
    return indexes.toSorted((left, right) => right - left)[this.#majority - 1] ?? 0
  }
}
