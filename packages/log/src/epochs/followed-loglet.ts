/**
 * The loglet for an epoch that this node only follows, without taking part in consensus. It fetches the entries that
 * the peers have applied, and delivers them. It refuses offers and reads. A node follows an epoch in this way if it has
 * no vote yet, if it missed the end of the epoch, or if it cannot load the consensus package.
 *
 * Unlike other loglets, it does not store its entries. epochs.ts stores each batch, so that a seal and the new chain of
 * epochs become durable in one write.
 *
 * The slots that a forced end has added to the epoch need care: the epoch never decided them, and another branch of the
 * log may have different entries there. A peer sends these slots only if the request names the next epoch. They are
 * delivered in one batch with the seal, or not at all. surviving-log.ts limits their size. If this node has already
 * stored some of these slots, it fetches them anyway, and compares the entries.
 */
import { bytesEqual, type NodeId } from '@synod/codec'
import type { Scheduler } from '@synod/scheduler'
import { CatchUp } from './catch-up.ts'
import {
  encodeEntriesQuestion,
  encodeProbe,
  entriesAnswerCodec,
  noNextEpoch,
  type EntriesAnswer,
  type RequestedEpoch,
} from './decided-entries.ts'
import type { EpochRecord } from './epoch-chain.ts'
import { askAboutEpoch } from './other-epochs.ts'
import { markDiverged } from '../history/divergence.ts'
import { isReclaimed, readSlot, type OpenedStore } from '../log-store.ts'
import { answerMs, type AnswerTimeout, type LogExchange } from '../peers/log-exchange.ts'
import type { DecidedEntry, Loglet, LogletStatus } from '../loglet.ts'
import { LogError } from '../ordered-log.ts'
import type { Index, IndexRange, Slot } from '../slot.ts'

interface FollowedLogletOptions extends Omit<RequestedEpoch, 'nextEpochHash'> {
  readonly base: Slot
  /** The next epoch, if a peer has proved it already. */
  readonly next?: EpochRecord | undefined
  readonly store: OpenedStore
  readonly exchange: LogExchange
  readonly peers: () => readonly NodeId[]
  /** Whether the peer has compared its history with this node's, and no difference was found. */
  readonly accepts: (peer: NodeId) => boolean
  readonly scheduler: Scheduler
  /** Tells an operator why this node takes no part in the epoch. */
  readonly why: string
  /** Called if this node has applied slots that were discarded when the epoch was ended by force. */
  readonly onDiscarded: () => void
  /**
   * Present if this node has stopped voting because `peer` has proved that the epoch has ended. `onGiveUp` is called if
   * this node can no longer expect to fetch the epoch's last slots, and so should vote again.
   */
  readonly source?: { readonly peer: NodeId; readonly onGiveUp: (reason: string) => void }
}

/** While no peer has new entries, the node asks one peer per `retryMs` on average. */
const retryMs = 25
/**
 * How long `source.peer` may be silent once any peer has answered without entries. The time is short, because the peer
 * without entries may need this node's vote.
 */
const sourceSilenceMsMax = 1500
/**
 * How long `source.peer` may be silent before any peer has answered without entries. No peer is known to need this
 * node's vote, and the link may merely be slow. The time is enough for one part of a chunk at 3 KB/s.
 */
const slowSourceSilenceMsMax = 15_000
/**
 * A node that discovers a forced end while catching up then fetches only from that branch of the log. If the branch
 * sends nothing for this long, the node tries all branches again. Doing so drops any chunk in transit, so the time must
 * be long enough for one part of a chunk to cross a slow link.
 */
const stallMsMax = slowSourceSilenceMsMax

export class FollowedLoglet implements Loglet {
  readonly #options: FollowedLogletOptions
  #catchUp: CatchUp
  #next: EpochRecord | undefined
  /** The first index that has not been delivered. */
  #from: Index = 0
  #isClosed = false
  #decidedHigh: Index = 0
  #silenceMsMax = slowSourceSilenceMsMax
  /** When `#catchUp` began, or last received entries or a part of them. */
  #progressAt = 0

  constructor(options: FollowedLogletOptions) {
    this.#options = options
    this.#catchUp = this.#fetchTowards(options.next)
    this.#probeSilentPeers()
  }

  /**
   * Gives the silent peers a chance to show that they are alive. Without this, a single lost frame could make the node
   * fetch all remaining epochs from a slower peer. The result is ignored, because the exchange itself records
   * whether the peer has answered.
   */
  #probeSilentPeers(): void {
    const { epoch, epochHash, peers, exchange } = this.#options
    const probe = encodeProbe({ epoch, epochHash })
    for (const peer of peers()) if (exchange.isSilent(peer)) exchange.ask(peer, 'entries', probe, answerMs).catch(() => {})
  }

  /** Prepares to fetch from the peers that have `next` as their next epoch. */
  #fetchTowards(next: EpochRecord | undefined): CatchUp {
    const { peers, exchange, scheduler, onDiscarded } = this.#options
    this.#next = next
    this.#silenceMsMax = slowSourceSilenceMsMax
    this.#progressAt = scheduler.now()
    const catchUp: CatchUp = new CatchUp({
      // Silent peers come last. Otherwise, a node with many epochs to fetch would wait for a dead peer in each of them.
      peers: () => peers().toSorted((one, other) => Number(exchange.isSilent(one)) - Number(exchange.isSilent(other))),
      scheduler,
      retryMs,
      ask: (peer, range, timeout) => this.#ask(catchUp, peer, range, timeout),
      onRefusal: (why, from) => {
        if (why === 'ended') onDiscarded()
        // A reclaimed entry must have been decided. missing-slots.ts finds out whether all peers have reclaimed it.
        else this.#decidedHigh = Math.max(this.#decidedHigh, from, this.#from)
      },
      onMiss: (peer, silenceMs, hasAnswered) => this.#onMiss(peer, silenceMs, hasAnswered),
    })
    return catchUp
  }

  #beginAgain(next: EpochRecord | undefined): void {
    if (this.#isClosed) return
    this.#catchUp.close()
    this.#catchUp = this.#fetchTowards(next)
  }

  /** Asks a peer for entries. If the answer hints at another branch, also asks how the epoch has ended there. */
  async #ask(catchUp: CatchUp, peer: NodeId, { from, to }: IndexRange, timeout: AnswerTimeout): Promise<EntriesAnswer> {
    const { epoch, epochHash, exchange, accepts, scheduler, source, next: proven } = this.#options
    const isStale = (): boolean => this.#isClosed || this.#catchUp !== catchUp
    const asked = { epoch, epochHash, nextEpochHash: this.#next?.hash ?? noNextEpoch }
    const answer = await exchange.ask(peer, 'entries', encodeEntriesQuestion(asked, from, to), timeout)
    if (isStale()) return []
    // Check the history after the answer has arrived, because the peer may have restarted with another store.
    if (!accepts(peer)) throw new LogError('refused', `the history of ${peer} is not known to match`)
    const entries = entriesAnswerCodec.decode(answer)
    if (typeof entries !== 'string' && entries.length > 0) this.#progressAt = scheduler.now()
    if (entries === 'ended' && this.#next === undefined) {
      const { seal } = await askAboutEpoch(exchange, peer, asked, timeout)
      if (seal !== undefined && !isStale()) this.#onEndFound(peer, seal.next)
      return []
    }
    // If the source sends no entries, it may still be applying them. But it may also have lost its store, or have
    // proved the end of another branch's epoch with the same number. So ask it for the seal again. A probe (an empty
    // range) never gets entries, and does not count.
    if (peer === source?.peer && entries.length === 0 && from <= to) {
      catchUp.onHeard(peer)
      const { seal } = await askAboutEpoch(exchange, peer, asked, timeout)
      const knowsEnd = seal !== undefined && (proven === undefined || bytesEqual(seal.next.hash, proven.hash))
      if (!knowsEnd && !isStale()) source.onGiveUp(`${peer} is in another branch of the log, or has lost entries`)
    }
    return entries
  }

  #onEndFound(peer: NodeId, next: EpochRecord): void {
    const { source } = this.#options
    // If this node was a voter and already has entries past the point of the forced end, they came from a branch in
    // which the epoch continues. The node should vote in that branch again.
    if (source !== undefined && this.#from > (next.taken?.from ?? Infinity)) source.onGiveUp(`${peer} is in another branch of the log`)
    else this.#beginAgain(next)
  }

  #onMiss(peer: NodeId, silenceMs: number, hasAnswered: boolean): void {
    const { exchange, scheduler, source, next: proven } = this.#options
    if (hasAnswered) this.#silenceMsMax = sourceSilenceMsMax
    // A source that is still sending an overdue chunk is not silent. Reporting it as silent would restart this node,
    // and the chunk would be lost on every attempt.
    const isSending = scheduler.now() - exchange.lastPartAt(peer) < this.#silenceMsMax
    if (peer === source?.peer && silenceMs >= this.#silenceMsMax && !isSending) source.onGiveUp(`${peer} stopped answering`)
    this.#progressAt = Math.max(this.#progressAt, exchange.lastPartAt(peer))
    if (this.#next !== proven && scheduler.now() - this.#progressAt >= stallMsMax) this.#beginAgain(undefined)
  }

  offer(): Promise<'refused'> {
    return Promise.resolve('refused')
  }

  barrier(): Promise<Index> {
    return Promise.reject(new LogError('unavailable', this.#options.why))
  }

  async *decided(from: Index): AsyncIterable<readonly DecidedEntry[]> {
    const { base, store } = this.#options
    this.#from = from
    while (!this.#isClosed) {
      const forcedFrom = this.#next?.taken?.from ?? Infinity
      const seal = (this.#next?.base ?? Infinity) - base
      this.#catchUp.want({ from: this.#from > seal ? this.#from : Math.min(this.#from, forcedFrom), to: Number.MAX_SAFE_INTEGER })
      const isDelivered = ({ index }: DecidedEntry): boolean => index >= forcedFrom && index < this.#from
      const chunks: (readonly DecidedEntry[])[] = []
      for await (const entries of this.#catchUp.chunks()) {
        for (const entry of entries) {
          if (!isDelivered(entry) || !(await this.#differs(entry))) continue
          const what = `a forced end has kept a different entry in slot ${base + entry.index} than this node has applied`
          await markDiverged(store, what)
          throw new LogError('restart', what)
        }
        chunks.push(entries.filter((entry) => !isDelivered(entry)))
        const last = entries.at(-1)!.index
        if (last >= forcedFrom && last < seal) continue
        this.#decidedHigh = last
        this.#from = last + 1
        yield chunks.splice(0).flat()
      }
    }
  }

  /** Whether this node has stored a different entry in this slot. A reclaimed slot can no longer be compared. */
  async #differs({ index, entry }: DecidedEntry): Promise<boolean> {
    try {
      const own = await readSlot(this.#options.store, this.#options.epoch, index)
      return own === undefined || !bytesEqual(own.entry, entry)
    } catch (error) {
      if (isReclaimed(error)) return false
      throw error
    }
  }

  status(): LogletStatus {
    return { role: 'learner', available: false, why: this.#options.why, decidedHigh: this.#decidedHigh }
  }

  onStatus(): void {}

  stepDown(): Promise<void> {
    return Promise.resolve()
  }

  counters(): Readonly<Record<string, number>> {
    return this.#catchUp.counters()
  }

  close(): Promise<void> {
    this.#isClosed = true
    this.#catchUp.close()
    return Promise.resolve()
  }
}
