/**
 * The leader, which accepts offers and reads, and answers them. `Leadership` decides when it stops leading, and
 * replication.ts sends the log.
 */
import type { Bytes, NodeId } from '@synod/codec'
import { Leadership, startLeadership, type LeadershipState, type Origin } from '@synod/consensus/core-parts'
import type { Index } from '@synod/log'
import type { Core } from './core.ts'
import type { MessageOf, RaftMessage } from './messages.ts'
import { Replication, startReplication, type ReplicationState } from './replication.ts'

export interface LeaderState extends LeadershipState {
  /** The progress of each member, including this node. */
  members: ReplicationState
  /**
   * The origin of each offered entry that is still waiting to be decided. Keyed by the entry's index, in ascending
   * order.
   */
  origins: Map<Index, Origin>
}

export class Leader {
  readonly #core: Core
  readonly #held: { leading: LeaderState | undefined }
  readonly #leadership: Leadership<RaftMessage, LeaderState>
  readonly #replication: Replication

  constructor(core: Core, held: { leading: LeaderState | undefined }, stepDown: (why: string) => void) {
    const { log, reads } = core
    this.#core = core
    this.#held = held
    this.#replication = new Replication(core)
    this.#leadership = new Leadership(core, {
      decidedThrough: () => log.decidedThrough,
      lastProposed: () => log.last,
      heartbeat: (_, sequence, commit) => ({ kind: 'heartbeat', term: log.term, sequence, commit }),
      commit: (_, commit) => ({ kind: 'commit', term: log.term, sequence: reads.next(), commit }),
      takeOver: () => ({ kind: 'takeOver', term: log.term }),
      progress: ({ members }, node) => members.get(node)?.match ?? 0,
      answerRead: (origin, index) => this.answer(origin, true, index),
      stepDown,
    })
  }

  begin(): void {
    const { clock, log, options, outbox } = this.#core
    const firstIndex = log.last + 1
    const leading: LeaderState = {
      // Reads wait until an entry of the leader's own term is decided (Raft paper, section 8).
      ...startLeadership(options.members, /* @fault raft-read-before-an-own-entry */ firstIndex, clock.now),
      members: startReplication(options.members, firstIndex, clock.now),
      origins: new Map(),
    }
    this.#held.leading = leading
    outbox.trace('leading', { term: log.term, firstIndex })
    this.#append(options.noop)
    this.#leadership.beat(leading)
  }

  /**
   * Appends an offered entry to the log. Returns false if the window is full, if this node is not the leader, or if it
   * is about to hand over leadership.
   */
  offer(entry: Bytes, origin: Origin): boolean {
    const { log, settings } = this.#core
    const leading = this.#held.leading
    if (leading === undefined || leading.handOverAt !== undefined) return false
    const waiting = log.last - log.decidedThrough
    if (waiting >= settings.windowMax) return false
    if (waiting > 0 && log.bytesBetween(log.decidedThrough, log.last) + entry.length > settings.windowBytesMax) return false
    this.#append(entry)
    leading.origins.set(log.last, origin)
    return true
  }

  read(origin: Origin): boolean {
    const leading = this.#held.leading
    return leading !== undefined && this.#leadership.read(leading, origin)
  }

  onFollower(from: NodeId, message: MessageOf<'appended' | 'conflict' | 'heartbeatAck'>): void {
    const leading = this.#held.leading
    if (leading === undefined || /* @fault raft-stale-acknowledgement-counted */ message.term !== this.#core.log.term) return
    if (message.kind === 'heartbeatAck') return this.#leadership.onHeartbeatAck(leading, from, message.sequence)
    if (message.kind === 'conflict') return this.#replication.onConflict(leading.members, from, message)
    if (this.#replication.onAppended(leading.members, from, message)) this.#leadership.onHeard(leading, from)
  }

  onTick(): void {
    const leading = this.#held.leading
    if (leading !== undefined && this.#leadership.onTick(leading)) this.#replication.onTick(leading.members)
  }

  /** Called at the end of each step. Answers the offers that are decided, and sends new entries. */
  afterInput(): void {
    const { log } = this.#core
    const leading = this.#held.leading
    if (leading === undefined) return
    for (const [index, origin] of leading.origins) {
      if (index > log.decidedThrough) break
      leading.origins.delete(index)
      this.answer(origin, false, log.decidedThrough)
    }
    this.#replication.pump(leading.members)
    this.#leadership.afterInput(leading, log.last === log.decidedThrough)
  }

  onStepDown(): void {
    if (this.#held.leading !== undefined) this.#leadership.leave(this.#held.leading)
  }

  /** Stops leading. Waiting offers are answered with an unknown outcome, and waiting reads are refused. */
  end(): void {
    const leading = this.#held.leading
    if (leading === undefined) return
    this.#held.leading = undefined
    for (const origin of leading.origins.values()) this.answer(origin, false, undefined)
    this.#leadership.end()
  }

  /**
   * Answers an offer or a read. If `index` is undefined, the outcome of the offer is unknown, or the read was not
   * confirmed.
   */
  answer({ node, boot, id }: Origin, isRead: boolean, index: Index | undefined): void {
    const { log, options, outbox } = this.#core
    if (node !== options.self) outbox.send([node], { kind: 'answer', term: log.term, boot, id, ...(index !== undefined && { index }) })
    else if (isRead) outbox.settleRead(id, index)
    else outbox.settle(id, index === undefined ? 'abandoned' : 'offered')
  }

  #append(entry: Bytes): void {
    const { log, options, outbox } = this.#core
    log.write(log.last, [{ term: log.term, entry }])
    // Even the leader's own copy of the entry counts towards the quorum only once it is durable.
    outbox.answer(options.self, { kind: 'appended', term: log.term, match: log.last })
  }
}
