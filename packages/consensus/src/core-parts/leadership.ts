/**
 * The protocol-independent rules for when a leader keeps its role and when it steps down. Heartbeats are numbered. An
 * answer to a heartbeat proves that the answering node still followed this leader when the heartbeat was *sent*. The
 * leader steps down in three cases: no quorum answers (check-quorum), its disk is stuck while the other nodes' disks
 * are not, or the runtime asks it to step down. In the last two cases, it asks the follower with the longest log to
 * take over. A read is confirmed by a heartbeat that was sent after the read arrived.
 */
import type { Index } from '@synod/log'
import type { NodeId } from '@synod/codec'
import type { CoreSettings } from './core-settings.ts'
import type { CoreParts } from './outbox.ts'
import type { Origin, ReadRounds } from './read-rounds.ts'

export interface LeadershipState {
  /**
   * An earlier leader may have acknowledged the entries up to this index, and a read must see them. So reads wait until
   * this node knows all decisions up to here.
   */
  readonly readFloor: Index
  /**
   * When each member was last known to be alive. For an answer to a heartbeat, this is when the heartbeat was *sent*.
   * For any other new message, it is when the message arrived.
   */
  heardAt: Map<NodeId, number>
  /**
   * The sequence number and send time of each heartbeat, in ascending order. If several heartbeats were sent at the
   * same time, only the first is kept.
   */
  beats: { sequence: number; at: number }[]
  heartbeatAt: number
  /** The decided index that was last sent to the followers. */
  commitSent: Index
  /**
   * Tracks whether decisions are being made. `decidedThrough` is the decided index. `at` is the last time that this
   * index advanced, or that no proposed entry was waiting for a decision.
   */
  progress: { decidedThrough: Index; at: number }
  /**
   * The last time that the other nodes looked slow: proposed entries were waiting, but nothing had been decided for
   * longer than `electionTimeoutMs`.
   */
  othersSlowAt: number
  /**
   * The deadline for asking another node to take over. Once this deadline is set, the leader no longer accepts offers
   * or reads.
   */
  handOverAt: number | undefined
}

type Parts<M> = CoreParts<M, Pick<CoreSettings, 'heartbeatMs' | 'electionTimeoutMs' | 'readTimeoutMs'>> & { readonly reads: ReadRounds }

/** The parts that differ between protocols. `L` is the state that the protocol keeps while it leads. */
interface LeadershipPort<M, L> {
  readonly decidedThrough: () => Index
  readonly lastProposed: (leading: L) => Index
  readonly heartbeat: (leading: L, sequence: number, commit: Index) => M
  readonly commit: (leading: L, commit: Index) => M
  readonly takeOver: (leading: L) => M
  /**
   * Returns how far a follower's log reaches. When the leader hands over, it picks the live follower with the highest
   * index.
   */
  readonly progress: (leading: L, node: NodeId) => Index
  /** Answers a read with its index, or refuses it if `index` is undefined. */
  readonly answerRead: (origin: Origin, index: Index | undefined) => void
  readonly stepDown: (why: string) => void
}

const drainMs = 300

/** Creates the state of a new leader. `heard` contains the nodes that initially count as alive. */
export function startLeadership(heard: Iterable<NodeId>, readFloor: Index, now: number): LeadershipState {
  const heardAt = new Map([...heard].map((node) => [node, now]))
  return {
    readFloor,
    heardAt,
    beats: [],
    heartbeatAt: now,
    commitSent: 0,
    progress: { decidedThrough: 0, at: now },
    othersSlowAt: Number.NEGATIVE_INFINITY,
    handOverAt: undefined,
  }
}

export class Leadership<M, L extends LeadershipState> {
  readonly #parts: Parts<M>
  readonly #port: LeadershipPort<M, L>

  constructor(parts: Parts<M>, port: LeadershipPort<M, L>) {
    this.#parts = parts
    this.#port = port
  }

  /** Queues a read. Returns false if too many reads are waiting, or if another node is about to take over. */
  read(leading: L, origin: Origin): boolean {
    const { clock, reads, settings } = this.#parts
    return leading.handOverAt === undefined && reads.arrive(origin, clock.now + settings.readTimeoutMs)
  }

  /**
   * Records that a node is alive. Must be called for every new message, not only for answers to heartbeats, because
   * heartbeats may queue behind entries on a slow link.
   */
  onHeard(leading: L, node: NodeId, at = this.#parts.clock.now): void {
    leading.heardAt.set(node, Math.max(leading.heardAt.get(node) ?? at, at))
  }

  onHeartbeatAck(leading: L, from: NodeId, sequence: number): void {
    const beat = leading.beats.findLast((sent) => sent.sequence <= sequence)
    if (beat !== undefined) this.onHeard(leading, from, beat.at)
    this.#parts.reads.onAck(from, sequence, 0)
  }

  /** Sends heartbeats, expires reads, and checks whether to step down. Returns false if this node has stepped down. */
  onTick(leading: L): boolean {
    const { clock, options, outbox, reads, settings } = this.#parts
    const limitMs = settings.electionTimeoutMs * 2
    for (const origin of reads.expire(clock.now)) this.#port.answerRead(origin, undefined)
    // @fault raft-leads-without-a-quorum
    if (!options.quorums.phase2(new Set([options.self, ...this.#heardWithin(leading, limitMs)]))) {
      this.#port.stepDown('no quorum answers')
      return false
    }
    this.#watchDecisions(leading)
    // Hand over if this node's disk is stuck, unless the other nodes' disks are slow too. A new leader would not help
    // in that case.
    if (outbox.isStalled(limitMs) && clock.now - leading.othersSlowAt > limitMs) {
      this.#handOver(leading, 'the disk is stuck')
      return false
    }
    if (clock.now - leading.heartbeatAt >= settings.heartbeatMs) this.beat(leading)
    else this.#sendCommit(leading)
    return true
  }

  #watchDecisions(leading: L): void {
    const { clock, settings } = this.#parts
    const decidedThrough = this.#port.decidedThrough()
    if (decidedThrough > leading.progress.decidedThrough || decidedThrough >= this.#port.lastProposed(leading))
      leading.progress = { decidedThrough, at: clock.now }
    else if (clock.now - leading.progress.at > settings.electionTimeoutMs) leading.othersSlowAt = clock.now
  }

  /**
   * Called at the end of each step. Answers reads. If all proposed entries are decided (`isIdle`), also sends the
   * decided index to the followers, because there is no further proposal to piggyback it on.
   */
  afterInput(leading: L, isIdle: boolean): void {
    const { clock, options, reads } = this.#parts
    if (isIdle) this.#sendCommit(leading)
    const decidedThrough = this.#port.decidedThrough()
    for (;;) {
      const sequence = reads.begin(options.self, 0)
      if (sequence !== undefined) this.#beat(leading, sequence)
      const confirmed =
        decidedThrough >= leading.readFloor
          ? reads.confirmed((nodes) => /* @fault leader-reads-without-a-round */ options.quorums.phase2(nodes))
          : undefined
      if (confirmed === undefined) break
      for (const origin of confirmed.origins) this.#port.answerRead(origin, decidedThrough)
    }
    if (leading.handOverAt !== undefined && (isIdle || clock.now >= leading.handOverAt)) this.#handOver(leading, 'on request')
  }

  /** Stops accepting offers and reads. Steps down when all proposed entries are decided, or after `drainMs`. */
  leave(leading: L): void {
    leading.handOverAt ??= this.#parts.clock.now + drainMs
  }

  /** Called when this node stops leading. Refuses all waiting reads. */
  end(): void {
    for (const origin of this.#parts.reads.expire(Number.POSITIVE_INFINITY)) this.#port.answerRead(origin, undefined)
  }

  beat(leading: L): void {
    const { options, reads } = this.#parts
    this.#beat(leading, reads.begin(options.self, 0) ?? reads.next())
  }

  #beat(leading: L, sequence: number): void {
    const { clock, outbox, settings } = this.#parts
    leading.heartbeatAt = clock.now
    leading.commitSent = this.#port.decidedThrough()
    if (leading.beats.at(-1)?.at !== clock.now) leading.beats.push({ sequence, at: clock.now })
    leading.beats = leading.beats.filter(({ at }) => clock.now - at <= settings.electionTimeoutMs * 2)
    outbox.send(outbox.others, this.#port.heartbeat(leading, sequence, leading.commitSent))
  }

  #sendCommit(leading: L): void {
    const decidedThrough = this.#port.decidedThrough()
    if (decidedThrough <= leading.commitSent) return
    leading.commitSent = decidedThrough
    this.#parts.outbox.sendSoon(this.#port.commit(leading, decidedThrough))
  }

  #heardWithin({ heardAt }: L, ms: number): NodeId[] {
    const { clock, options } = this.#parts
    return [...heardAt].flatMap(([node, at]) => (node !== options.self && clock.now - at <= ms ? [node] : []))
  }

  /** Asks the live follower with the longest log to take over (Ongaro's thesis, section 3.10), and steps down. */
  #handOver(leading: L, why: string): void {
    const { outbox, settings } = this.#parts
    const progress = (node: NodeId): Index => this.#port.progress(leading, node)
    const [next] = this.#heardWithin(leading, settings.electionTimeoutMs).toSorted((one, other) => progress(other) - progress(one))
    if (next !== undefined) outbox.send([next], this.#port.takeOver(leading))
    this.#port.stepDown(why)
  }
}
