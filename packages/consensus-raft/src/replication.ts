/**
 * Sends the leader's log to the followers. Several messages may be unanswered at the same time, up to a limit in
 * entries and bytes. If a follower stops answering, the leader stops sending it entries and only asks how much of the
 * log it has. Once the follower answers, the leader resumes from that point.
 */
import type { Index } from '@synod/log'
import type { NodeId } from '@synod/codec'
import type { Core } from './core.ts'
import type { MessageOf } from './messages.ts'

interface Progress {
  /** The index up to which the member has the log on its disk. */
  match: Index
  /** The next entry to send. The entries after `sentFrom` and before `next` were sent, but are not acknowledged. */
  next: Index
  sentFrom: Index
  /**
   * A `conflict` reply is ignored as stale if it answers a message with this sequence number or a lower one. Those
   * conflicts have already been handled.
   */
  sequence: number
  /**
   * Whether sending entries to this member is paused. Either the member is not answering, or it first has to fetch
   * entries that the leader no longer has in memory.
   */
  isAway: boolean
  /** When the leader began to wait for an acknowledgement. */
  askedAt: number
}

export type ReplicationState = Map<NodeId, Progress>

export function startReplication(members: readonly NodeId[], next: Index, now: number): ReplicationState {
  const progress = { match: 0, next, sentFrom: next - 1, sequence: 0, isAway: false, askedAt: now }
  return new Map(members.map((node) => [node, { ...progress }]))
}

export class Replication {
  readonly #core: Core

  constructor(core: Core) {
    this.#core = core
  }

  /** Handles an acknowledgement. Returns false if it is not new, or names an entry beyond this leader's log. */
  onAppended(members: ReplicationState, from: NodeId, { match }: MessageOf<'appended'>): boolean {
    const progress = members.get(from)
    if (progress === undefined || match <= progress.match || match > this.#core.log.last) return false
    progress.match = match
    progress.next = Math.max(progress.next, match + 1)
    progress.sentFrom = Math.max(progress.sentFrom, match)
    progress.isAway = false
    progress.askedAt = this.#core.clock.now
    this.#advance(members)
    return true
  }

  onConflict(members: ReplicationState, from: NodeId, { sequence, previous, hint, hintTerm }: MessageOf<'conflict'>): void {
    const { clock, log, reads } = this.#core
    const progress = members.get(from)
    if (progress === undefined || /* @fault raft-stale-refusal-heeded */ sequence <= progress.sequence || previous > log.last) return
    // The follower reports that it lacks an entry that it has acknowledged. Either the reply is late, or the follower's
    // store was set back. In the second case, resending at once would only cause more conflicts, because the follower
    // first has to fetch the entries that it has lost. So ignore `conflict` replies to all messages sent so far, and
    // leave the next attempt to `onTick`.
    if (Math.max(previous, hint) <= progress.match) {
      progress.sequence = reads.next()
      return
    }
    // A `conflict` reply may arrive late, and must not undo later acknowledgements.
    const missing = Math.max(hint, progress.match + 1)
    const lowest = Math.max(missing, log.first)
    let next = Math.min(Math.max(previous, lowest), log.last + 1)
    while (next > lowest && log.termAt(next - 1) !== hintTerm) next--
    Object.assign(progress, { next, sentFrom: next - 1, sequence: reads.next(), isAway: missing < log.first, askedAt: clock.now })
  }

  /**
   * Probes each follower that is behind and has acknowledged nothing new for `retransmitMs`, to find out which entries
   * it has. Only the missing entries are resent.
   */
  onTick(members: ReplicationState): void {
    const { clock, log, outbox, settings } = this.#core
    for (const node of outbox.others) {
      const progress = members.get(node)!
      if (progress.match === log.last || clock.now - progress.askedAt < settings.retransmitMs) continue
      progress.isAway = true
      progress.askedAt = clock.now
      this.#send([node], Math.max(progress.next, log.first), 0)
    }
  }

  /** Sends as many new entries as the limits allow. Followers that need the same entries get the same message. */
  pump(members: ReplicationState): void {
    const { clock, outbox, settings } = this.#core
    for (;;) {
      const ready = outbox.others.filter((node) => this.#isReady(members.get(node)!))
      const next = members.get(ready[0] ?? '')?.next
      if (next === undefined) return
      const to = ready.filter((node) => members.get(node)!.next === next)
      const sent = this.#send(to, next, settings.messageBytesMax)
      for (const node of to) {
        const progress = members.get(node)!
        // If all earlier entries are acknowledged, the wait for the next acknowledgement begins now.
        if (progress.match === next - 1) progress.askedAt = clock.now
        progress.next += sent
      }
    }
  }

  #isReady({ isAway, next, sentFrom }: Progress): boolean {
    const { log, settings } = this.#core
    if (isAway || next > log.last || next < log.first) return false
    return next - 1 - sentFrom < settings.windowMax && log.bytesBetween(sentFrom, next - 1) < settings.messageBytesMax
  }

  /**
   * Sends entries starting at `next`, or none if `bytesMax` is 0. Returns how many were sent. The entries may be sent
   * before they are on this node's disk. That is safe because the term has no other leader, and after a crash this node
   * never leads in the same term again.
   */
  #send(to: readonly NodeId[], next: Index, bytesMax: number): number {
    const { log, outbox, reads } = this.#core
    const entries = bytesMax === 0 ? [] : log.slice(next, bytesMax)
    const previousTerm = log.termAt(next - 1)!
    const { term, decidedThrough: commit } = log
    outbox.send(to, { kind: 'append', term, sequence: reads.next(), commit, previous: next - 1, previousTerm, entries })
    return entries.length
  }

  /**
   * Decides everything up to the highest index that a quorum has on disk, if that entry belongs to the current term.
   * Entries of older terms are never decided by counting alone (Raft paper, section 5.4.2 and figure 8).
   */
  #advance(members: ReplicationState): void {
    const { log, options } = this.#core
    const matches = [...members].toSorted(([, one], [, other]) => other.match - one.match)
    for (const [at, [, { match }]] of matches.entries()) {
      if (match <= log.decidedThrough || /* @fault commit-of-an-old-term */ log.termAt(match) !== log.term) return
      // @fault raft-decides-at-a-minority
      if (!options.quorums.phase2(new Set(matches.slice(0, at + 1).map(([node]) => node)))) continue
      return log.decide(match)
    }
  }
}
