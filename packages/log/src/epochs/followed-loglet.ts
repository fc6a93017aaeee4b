/**
 * The loglet for an epoch that this node only follows, without taking part in consensus. It fetches the entries that
 * the peers have applied, and delivers them. It refuses offers and reads. A node follows an epoch in this way if it has
 * no vote yet, if it missed the end of the epoch, or if it cannot load the consensus package.
 *
 * Unlike other loglets, it does not store its entries. epochs.ts stores each batch, so that a seal and the new chain of
 * epochs become durable in one write.
 */
import type { NodeId } from '@synod/codec'
import type { Scheduler } from '@synod/scheduler'
import { CatchUp } from './catch-up.ts'
import { encodeEntriesQuestion, entriesAnswerCodec, type IndexRange, type RequestedEpoch } from './decided-entries.ts'
import type { LogExchange } from '../peers/log-exchange.ts'
import type { DecidedEntry, Loglet, LogletStatus } from '../loglet.ts'
import { LogError } from '../ordered-log.ts'
import type { Index } from '../slot.ts'

interface FollowedLogletOptions extends RequestedEpoch {
  /**
   * The slots that a forced end has added to the epoch, including the seal. They are delivered in one batch, or not at
   * all. The epoch never decided them, so a node that has stored some of them must never vote in the epoch again.
   * surviving-log.ts limits their size.
   */
  readonly forced?: IndexRange
  readonly exchange: LogExchange
  readonly peers: () => readonly NodeId[]
  /** Whether the peer has compared its history with this node's, and no difference was found. */
  readonly accepts: (peer: NodeId) => boolean
  /** If present, this is called for each chunk. The chunk is dropped unless the result is true. */
  readonly confirm?: (peer: NodeId) => Promise<boolean>
  readonly scheduler: Scheduler
  /** Tells an operator why this node takes no part in the epoch. */
  readonly why: string
  /** Called if this node has applied slots that were discarded when the epoch was ended by force. */
  readonly onDiscarded: () => void
  /**
   * Present if this node has stopped voting because `peer` has proved that the epoch has ended. `onSilent` is called if
   * the peer stops answering.
   */
  readonly source?: { readonly peer: NodeId; readonly onSilent: () => void }
}

/** While no peer has new entries, the node asks one peer per `retryMs` on average. */
const retryMs = 25
/** How long the source may be silent once a peer has answered without entries. That peer may need this node's vote. */
const sourceSilenceMsMax = 1500
/**
 * How long the source may be silent until then. No peer is known to need the vote, and the silence may only mean that
 * the link is slow. This is enough for one part of a chunk on a link of 3 KB/s.
 */
const slowSourceSilenceMsMax = 15_000

export class FollowedLoglet implements Loglet {
  readonly #options: FollowedLogletOptions
  readonly #catchUp: CatchUp
  #decidedHigh: Index = 0

  constructor(options: FollowedLogletOptions) {
    const { exchange, peers, scheduler, source, confirm, onDiscarded } = options
    this.#options = options
    let silenceMsMax = slowSourceSilenceMsMax
    this.#catchUp = new CatchUp({
      peers,
      scheduler,
      retryMs,
      ask: async (peer, { from, to }, timeout) => {
        const answer = await exchange.ask(peer, 'entries', encodeEntriesQuestion(options, from, to), timeout)
        // The check comes after the answer, because the peer may have restarted with another store.
        if (!options.accepts(peer)) throw new LogError('refused', `the history of ${peer} is not known to match`)
        const entries = entriesAnswerCodec.decode(answer)
        if (confirm === undefined || typeof entries === 'string' || entries.length === 0) return entries
        return (await confirm(peer)) ? entries : []
      },
      onRefusal: (why, from) => {
        if (why === 'ended') onDiscarded()
        // A reclaimed entry must have been decided. missing-slots.ts finds out whether all peers have reclaimed it.
        else this.#decidedHigh = Math.max(this.#decidedHigh, from)
      },
      onMiss: (peer, silenceMs, hasAnswered) => {
        if (hasAnswered) silenceMsMax = sourceSilenceMsMax
        // A source that is still sending an overdue chunk is not silent. Reporting it as silent would restart this
        // node, and the chunk would be lost on every attempt.
        const isSending = scheduler.now() - exchange.lastPartAt(peer) < silenceMsMax
        if (peer === source?.peer && silenceMs >= silenceMsMax && !isSending) source.onSilent()
      },
    })
  }

  offer(): Promise<'refused'> {
    return Promise.resolve('refused')
  }

  barrier(): Promise<Index> {
    return Promise.reject(new LogError('unavailable', this.#options.why))
  }

  async *decided(from: Index): AsyncIterable<readonly DecidedEntry[]> {
    this.#catchUp.want({ from, to: Number.MAX_SAFE_INTEGER })
    const { forced } = this.#options
    const chunks: (readonly DecidedEntry[])[] = []
    for await (const entries of this.#catchUp.chunks()) {
      chunks.push(entries)
      const last = entries.at(-1)!.index
      if (forced !== undefined && last >= forced.from && last < forced.to) continue
      this.#decidedHigh = last
      yield chunks.splice(0).flat()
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
    this.#catchUp.close()
    return Promise.resolve()
  }
}
