/**
 * The loglet for an epoch that this node only follows, without taking part in consensus. It fetches the entries that
 * the peers have applied, stores them, and delivers them. It refuses offers and reads. A node follows an epoch in this
 * way if it has no vote yet, if it missed the end of the epoch, or if it cannot load the consensus package.
 */
import { type NodeId, unlessMalformed } from '@synod/codec'
import { pause, type Scheduler } from '@synod/scheduler'
import { decodeEntriesAnswer, encodeEntriesQuestion, type AskedEpoch } from './decided-entries.ts'
import { answerMs, SlowPeerError, type LogExchange } from '../peers/log-exchange.ts'
import type { LogStore, StoreOperation } from '../log-store.ts'
import type { DecidedEntry, Loglet, LogletStatus } from '../loglet.ts'
import { LogError } from '../ordered-log.ts'
import type { Index } from '../slot.ts'

interface FollowedLogletOptions extends AskedEpoch {
  readonly store: LogStore
  readonly exchange: LogExchange
  readonly peers: () => readonly NodeId[]
  readonly scheduler: Scheduler
  /** Tells an operator why this node takes no part in the epoch. */
  readonly why: string
  /** Called if this node has applied slots that were discarded when the epoch was ended by force. */
  readonly onGivenUp: () => void
  /**
   * Present if this node has stopped voting because `peer` has proved that the epoch has ended. `onSilent` is called if
   * the peer stops answering.
   */
  readonly source?: { readonly peer: NodeId; readonly onSilent: () => void }
}

/** How long to pause after a peer has sent no new entries or has not answered. */
const pauseMs = 25
const sourceSilentMs = 1500

export class FollowedLoglet implements Loglet {
  readonly #options: FollowedLogletOptions
  readonly #closing = new AbortController()
  #decidedHigh: Index = 0
  #fetched = 0
  #peer = 0
  #sourceHeardAt: number

  constructor(options: FollowedLogletOptions) {
    this.#options = options
    this.#sourceHeardAt = options.scheduler.now()
  }

  offer(): Promise<'refused'> {
    return Promise.resolve('refused')
  }

  barrier(): Promise<Index> {
    return Promise.reject(new LogError('unavailable', this.#options.why))
  }

  async *decided(from: Index): AsyncIterable<readonly DecidedEntry[]> {
    for (let next = from; !this.#closing.signal.aborted;) {
      const entries = await this.#fetch(next)
      if (entries.length === 0) {
        await pause(this.#options.scheduler, pauseMs, this.#closing.signal)
        continue
      }
      await this.#store(entries)
      next += entries.length
      this.#decidedHigh = next - 1
      this.#fetched += entries.length
      yield entries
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
    return { entriesFetched: this.#fetched }
  }

  close(): Promise<void> {
    this.#closing.abort()
    return Promise.resolve()
  }

  /**
   * Fetches entries from the current peer. If the peer has no new entries or does not answer, returns an empty list,
   * and the next call tries the next peer.
   */
  async #fetch(from: Index): Promise<readonly DecidedEntry[]> {
    const { exchange, peers, onGivenUp } = this.#options
    const known = peers()
    const peer = known[this.#peer % known.length]
    if (peer === undefined) return []
    const question = encodeEntriesQuestion(this.#options, from)
    const answer = await exchange.ask(peer, 'entries', question, answerMs).catch((error: Error) => error)
    // A peer that is still reading from its disk does not count as silent. The exchange remembers that the peer is
    // slow, and waits longer for its next answer. Treating the peer as silent would restart this node, and the exchange
    // would begin with the short timeout again.
    this.#checkSource(peer, answer instanceof Uint8Array || answer instanceof SlowPeerError)
    const entries = answer instanceof Uint8Array ? unlessMalformed(() => decodeEntriesAnswer(answer, from)) : undefined
    if (entries !== undefined && typeof entries !== 'string' && entries.length > 0) return entries
    if (entries === 'ended' && !this.#closing.signal.aborted) onGivenUp()
    this.#peer++
    // The entry is decided, but this peer has reclaimed it. missing-slots.ts finds out whether all peers have reclaimed
    // it.
    if (entries === 'reclaimed') this.#decidedHigh = Math.max(this.#decidedHigh, from)
    return []
  }

  #checkSource(peer: NodeId, isHeard: boolean): void {
    const { source, scheduler } = this.#options
    if (this.#closing.signal.aborted || peer !== source?.peer) return
    if (isHeard) this.#sourceHeardAt = scheduler.now()
    else if (scheduler.now() - this.#sourceHeardAt >= sourceSilentMs) source.onSilent()
  }

  async #store(entries: readonly DecidedEntry[]): Promise<void> {
    const { store, epoch } = this.#options
    const slots = entries.map((slot): StoreOperation => ({ op: 'slot', epoch, ...slot }))
    await store.write([...slots, { op: 'decidedThrough', epoch, index: entries.at(-1)!.index }])
  }
}
