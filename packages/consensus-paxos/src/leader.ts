/**
 * The leader of Multi-Paxos. A new leader first finishes the slots that phase 1 reported. It fetches the slots that are
 * already decided. For each undecided slot, it proposes the entry that was accepted under the highest ballot, or a
 * no-op if there is none. Reads wait until these slots are decided, but new offers immediately get later slots.
 * `Leadership` decides when the leader steps down.
 *
 * At first, a new entry goes only to a quorum. The other nodes get it once it is decided, so that they do not compete
 * for CPU time with the nodes that are deciding it. If the entry is still undecided at the next tick, it is sent to all
 * nodes. The first nodes to vote for it then become the quorum that gets new entries first.
 */
import { type Bytes, bytesEqual, type NodeId } from '@synod/codec'
import {
  type Ballot,
  ballotText,
  endBackOff,
  invariant,
  Leadership,
  type LeadershipState,
  type Origin,
  sameBallot,
  startLeadership,
  type ReportedSlot,
} from '@synod/consensus/core-parts'
import type { Index } from '@synod/log'
import type { Core } from './core.ts'
import type { MessageOf, PaxosMessage, ProposedSlot } from './messages.ts'

interface Proposal {
  readonly entry: Bytes
  readonly votes: Set<NodeId>
  /**
   * The offer that the entry came from, which has to be answered. Undefined for an entry that a new leader re-proposes.
   */
  readonly origin: Origin | undefined
  /** The nodes that have not been sent the entry yet. */
  later: readonly NodeId[]
  sentAt: number
  waitMs: number
}

export interface LeaderState extends LeadershipState {
  readonly ballot: Ballot
  /** The undecided proposals in ascending order. */
  proposals: Map<Index, Proposal>
  proposedBytes: number
  nextIndex: Index
  /** The first proposal that has not been sent yet. */
  unsentFrom: Index
  sentBytes: number
  /** The nodes that get new entries later than the others. */
  later: readonly NodeId[]
  /** Decided entries that some nodes have not been sent yet. */
  behind: (ProposedSlot & { readonly to: readonly NodeId[] })[]
  /**
   * A promise in phase 1 reported that everything up to this index is decided. The leader fetches these slots instead
   * of proposing entries for them.
   */
  readonly recoveredThrough: Index
  /** The decided index that each follower last reported. */
  followers: Map<NodeId, Index>
}

export class Leader {
  readonly #core: Core
  readonly #held: { leading: LeaderState | undefined }
  readonly #stepDown: (why: string) => void
  readonly #leadership: Leadership<PaxosMessage, LeaderState>

  constructor(core: Core, held: { leading: LeaderState | undefined }, stepDown: (why: string) => void) {
    this.#core = core
    this.#held = held
    this.#stepDown = stepDown
    this.#leadership = new Leadership(core, {
      decidedThrough: () => core.window.decidedThrough,
      lastProposed: ({ nextIndex }) => nextIndex - 1,
      heartbeat: ({ ballot }, sequence, commit) => ({ kind: 'heartbeat', ballot, sequence, commit }),
      commit: ({ ballot }, commit) => ({ kind: 'commit', ballot, commit }),
      takeOver: ({ ballot }) => ({ kind: 'takeOver', ballot }),
      progress: ({ followers }, node) => followers.get(node) ?? 0,
      answerRead: (origin, index) => this.answerRead(origin, index),
      stepDown,
    })
  }

  /**
   * Takes over as leader after phase 1. `promised` contains the decided index of each node that promised. For each slot
   * after those indexes, `reported` contains the entry that was accepted with the highest ballot.
   */
  begin(ballot: Ballot, promised: ReadonlyMap<NodeId, Index>, reported: ReadonlyMap<Index, ReportedSlot>): void {
    const { clock, learner, window, options } = this.#core
    // Learn the reported decisions before becoming the leader. Learning them afterwards would make this node step down,
    // because a leader steps down when it learns a decision beyond its last proposal.
    for (const { index, entry, decided } of reported.values()) if (decided) learner.learn(index, entry, { mustHold: true })
    const [peer, furthest] = [...promised].reduce((best, next) => (next[1] > best[1] ? next : best))
    const recoveredThrough = Math.max(window.decidedThrough, furthest)
    const high = Math.max(recoveredThrough, ...reported.keys())
    const { now } = clock
    const leading: LeaderState = {
      // Reads wait until everything that phase 1 reported is decided.
      ...startLeadership(promised.keys(), /* @fault read-before-the-reported-slots */ high, now),
      ballot,
      proposals: new Map(),
      proposedBytes: 0,
      nextIndex: recoveredThrough + 1,
      unsentFrom: recoveredThrough + 1,
      sentBytes: 0,
      later: [],
      behind: [],
      recoveredThrough,
      followers: new Map(promised),
    }
    this.#held.leading = leading
    while (leading.nextIndex <= high) {
      // @fault gap-not-filled
      if (window.isDecided(leading.nextIndex)) leading.nextIndex++
      else
        this.#propose(leading, /* @fault no-op-over-an-accepted-value */ reported.get(leading.nextIndex)?.entry ?? options.noop, undefined)
    }
    this.#core.outbox.trace('leading', { ballot: ballotText(ballot), recoveredThrough, high })
    if (recoveredThrough > window.decidedThrough) {
      learner.catchUpTo(recoveredThrough, peer)
      learner.fetch(recoveredThrough, peer)
    }
    this.#leadership.beat(leading)
    this.#pump(leading)
  }

  /**
   * Proposes an offered entry. Returns false if the limit on undecided entries or their bytes is reached, if this node
   * is not the leader, or if it is about to hand over leadership.
   */
  offer(entry: Bytes, origin: Origin): boolean {
    const { settings, window } = this.#core
    const leading = this.#held.leading
    if (leading === undefined || leading.handOverAt !== undefined) return false
    if (leading.nextIndex > Math.max(window.decidedThrough, leading.recoveredThrough) + settings.windowMax) return false
    if (leading.proposals.size > 0 && leading.proposedBytes + entry.length > settings.windowBytesMax) return false
    this.#propose(leading, entry, origin)
    this.#pump(leading)
    return true
  }

  read(origin: Origin): boolean {
    const leading = this.#held.leading
    return leading !== undefined && this.#leadership.read(leading, origin)
  }

  onAccepted(from: NodeId, { ballot, indexes }: MessageOf<'accepted'>): void {
    for (const index of indexes) {
      const leading = this.#held.leading
      if (leading === undefined || /* @fault votes-counted-by-index-only-multi */ !sameBallot(leading.ballot, ballot)) return
      const proposal = leading.proposals.get(index)
      if (proposal === undefined) continue
      if (!proposal.votes.has(from)) this.#leadership.onHeard(leading, from)
      // @fault asked-counts-as-accepted
      proposal.votes.add(from)
      // @fault acknowledge-on-the-own-copy-multi
      if (this.#core.options.quorums.phase2(proposal.votes)) this.#onChosen(leading, index, proposal)
    }
  }

  onHeartbeatAck(from: NodeId, ack: MessageOf<'heartbeatAck'>): void {
    const leading = this.#held.leading
    if (leading === undefined || !sameBallot(leading.ballot, ack.ballot)) return
    leading.followers.set(from, Math.max(leading.followers.get(from) ?? 0, ack.decidedThrough))
    this.#leadership.onHeartbeatAck(leading, from, ack.sequence)
  }

  /**
   * Called when a slot is decided. If the decided entry is not the one that this node proposed, another node must have
   * a higher ballot, so this node steps down.
   */
  onLearned(index: Index, entry: Bytes): void {
    const leading = this.#held.leading
    if (leading === undefined) return
    const proposal = leading.proposals.get(index)
    if (proposal === undefined) {
      if (index >= leading.nextIndex) this.#stepDown('an index beyond the last proposal was decided')
      return
    }
    leading.proposals.delete(index)
    leading.proposedBytes -= proposal.entry.length
    if (index < leading.unsentFrom) leading.sentBytes -= proposal.entry.length
    const isOurs = bytesEqual(proposal.entry, entry)
    if (proposal.origin !== undefined) this.#answerOffer(leading, proposal.origin, isOurs)
    if (!isOurs) return this.#stepDown('another value was decided')
    // @fault unasked-nodes-forgotten
    if (proposal.later.length > 0) leading.behind.push({ index, entry, to: proposal.later })
    endBackOff(this.#core, leading.proposals.get(this.#core.window.decidedThrough + 1))
  }

  onTick(): void {
    const leading = this.#held.leading
    if (leading === undefined) return
    const { clock, settings, window } = this.#core
    if (!this.#leadership.onTick(leading)) return
    if (window.decidedThrough < leading.recoveredThrough && clock.now - leading.progress.at > settings.electionTimeoutMs * 2)
      return this.#stepDown('no peer has supplied the missing decided entries')
    this.#sendToAll(leading)
    this.#retransmit(leading)
  }

  /** Called at the end of each step. Sends the proposals that are ready. */
  afterInput(): void {
    const leading = this.#held.leading
    if (leading === undefined) return
    this.#pump(leading)
    this.#sendToLagging(leading)
    this.#leadership.afterInput(leading, leading.proposals.size === 0)
  }

  onStepDown(): void {
    if (this.#held.leading !== undefined) this.#leadership.leave(this.#held.leading)
  }

  /** Stops leading. Waiting offers are answered with an unknown outcome, and waiting reads are refused. */
  end(): void {
    const leading = this.#held.leading
    if (leading === undefined) return
    this.#held.leading = undefined
    for (const { origin } of leading.proposals.values()) if (origin !== undefined) this.#answerOffer(leading, origin, false)
    this.#leadership.end()
  }

  answerRead({ node, boot, id }: Origin, index: Index | undefined): void {
    const { outbox, options } = this.#core
    if (node === options.self) outbox.settleRead(id, index)
    else outbox.send([node], { kind: 'readReply', boot, id, ...(index !== undefined && { index }) })
  }

  #answerOffer(leading: LeaderState, { node, boot, id }: Origin, offered: boolean): void {
    const { outbox, options, window } = this.#core
    if (node === options.self) return outbox.settle(id, offered ? 'offered' : 'abandoned')
    outbox.send([node], { kind: 'offerReply', boot, id, offered, ballot: leading.ballot, commit: offered ? window.decidedThrough : 0 })
  }

  #propose(leading: LeaderState, entry: Bytes, origin: Origin | undefined): void {
    const index = leading.nextIndex++
    invariant(
      !leading.proposals.has(index) && !this.#core.window.isDecided(index),
      () => `index ${index} proposed twice under ${ballotText(leading.ballot)}`,
    )
    leading.proposals.set(index, { entry, votes: new Set(), origin, later: [], sentAt: 0, waitMs: this.#core.settings.retransmitMs })
    leading.proposedBytes += entry.length
  }

  #onChosen(leading: LeaderState, index: Index, { entry, later, votes }: Proposal): void {
    const { learner, outbox } = this.#core
    // If the entry went to all nodes, those that have not voted yet are the slowest. From now on, they get new entries
    // after the other nodes.
    if (later.length === 0) leading.later = outbox.others.filter((node) => !votes.has(node))
    learner.learn(index, entry, { mustHold: true, chosenAt: leading.ballot })
  }

  /** Sends new proposals in order, until the limit on unanswered bytes is reached. */
  #pump(leading: LeaderState): void {
    const { settings, clock, options } = this.#core
    let slots: ProposedSlot[] = []
    let bytes = 0
    let later = leading.later
    const flush = (): void => {
      const first = options.members.filter((node) => !later.includes(node))
      if (slots.length > 0) this.#sendAccept(leading, first, slots)
      slots = []
      bytes = 0
    }
    for (; leading.unsentFrom < leading.nextIndex; leading.unsentFrom++) {
      const proposal = leading.proposals.get(leading.unsentFrom)
      if (proposal === undefined) continue
      const size = proposal.entry.length
      if (leading.sentBytes > 0 && leading.sentBytes + size > settings.messageBytesMax) break
      // The node that offered the entry needs it to answer its client. So if that node is in `leading.later`, send the
      // entry to all nodes at once.
      proposal.later = proposal.origin !== undefined && leading.later.includes(proposal.origin.node) ? [] : leading.later
      if (bytes + size > settings.messageBytesMax || proposal.later !== later) flush()
      later = proposal.later
      slots.push({ index: leading.unsentFrom, entry: proposal.entry })
      bytes += size
      leading.sentBytes += size
      proposal.sentAt = clock.now
    }
    flush()
  }

  /**
   * Finds the entries that were sent before this tick but that a quorum has not accepted yet, and sends them to the
   * remaining nodes.
   */
  #sendToAll(leading: LeaderState): void {
    const { clock, outbox } = this.#core
    const due = [...leading.proposals].filter(
      ([, { later, sentAt }]) => /* @fault silent-quorum-asked-alone */ later.length > 0 && sentAt < clock.now,
    )
    for (const node of outbox.others) {
      const slots = due.flatMap(([index, { entry, later }]) => (later.includes(node) ? [{ index, entry }] : []))
      if (slots.length > 0) this.#sendAccept(leading, [node], slots)
    }
    for (const [, proposal] of due) proposal.later = []
  }

  /** Sends decided entries to the nodes that have not been sent them yet. */
  #sendToLagging(leading: LeaderState): void {
    if (leading.behind.length === 0) return
    const { outbox, window } = this.#core
    for (const node of outbox.others) {
      const slots = leading.behind.flatMap(({ index, entry, to }) => (to.includes(node) ? [{ index, entry }] : []))
      if (slots.length > 0) outbox.sendSoon({ kind: 'accept', ballot: leading.ballot, commit: window.decidedThrough, slots }, [node])
    }
    leading.behind = []
  }

  #retransmit(leading: LeaderState): void {
    const { settings, clock, options, window } = this.#core
    const due = [...leading.proposals].filter(([index, { sentAt, waitMs }]) => index < leading.unsentFrom && clock.now - sentAt >= waitMs)
    if (due.length === 0) return
    const sent = new Set<Proposal>()
    for (const node of options.members) {
      const slots: ProposedSlot[] = []
      let bytes = 0
      for (const [index, proposal] of due) {
        if (proposal.votes.has(node)) continue
        // The leader is an acceptor too. Do not resend the proposal to the leader's own acceptor if it has already
        // accepted and its vote is only waiting for the disk. Do resend if the acceptor ignored the proposal because
        // its window was full.
        const held = window.get(index)
        if (node === options.self && held !== undefined && sameBallot(held.accepted, leading.ballot)) continue
        if (slots.length > 0 && bytes + proposal.entry.length > settings.messageBytesMax) break
        slots.push({ index, entry: proposal.entry })
        bytes += proposal.entry.length
        sent.add(proposal)
      }
      if (slots.length > 0) this.#sendAccept(leading, [node], slots)
    }
    for (const proposal of sent) {
      proposal.sentAt = clock.now
      proposal.waitMs = Math.min(proposal.waitMs * 2, settings.retransmitMs * 8)
    }
  }

  /**
   * Sends an accept message without waiting for the disk. This is safe even if a crash makes this node forget the
   * proposal. A node never reuses a ballot after a restart, so it cannot propose a different entry under the same
   * ballot.
   */
  #sendAccept(leading: LeaderState, to: readonly NodeId[], slots: readonly ProposedSlot[]): void {
    const commit = this.#core.window.decidedThrough
    if (to.length > 1) leading.commitSent = commit
    this.#core.outbox.send(to, { kind: 'accept', ballot: leading.ballot, commit, slots })
  }
}
