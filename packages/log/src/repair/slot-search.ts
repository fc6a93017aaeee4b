/**
 * One search for slots among the peers. The search keeps asking all peers until one of them has the slots. Each peer
 * has at most one open question, and is asked again without waiting for the other peers.
 */
import { unlessMalformed, type Bytes, type NodeId } from '@synod/codec'
import { pause, type Scheduler } from '@synod/scheduler'
import type { EpochChain } from '../epochs/epoch-chain.ts'
import { StoreError } from '../log-store.ts'
import { LogError } from '../ordered-log.ts'
import type { LogExchange, Topic } from '../peers/log-exchange.ts'

export interface SlotPeers {
  readonly exchange: Pick<LogExchange, 'ask'>
  readonly peers: () => readonly NodeId[]
  readonly scheduler: Scheduler
}

export interface SlotQuestion<T> {
  readonly chain: EpochChain
  readonly topic: Topic
  readonly question: Bytes
  /**
   * Decodes a peer's answer. Returns the slots if the answer has them, a string if the peer will never have them, or
   * undefined if the peer should be asked again.
   */
  readonly decode: (answer: Bytes) => T | undefined
  /** Resolves with true if the slots are no longer needed. */
  readonly isOver: () => Promise<boolean>
  /** Called once if the search has had no result for `slowTurns` turns. */
  readonly onSlow: (() => void) | undefined
}

export interface PeerAnswer<T> {
  readonly peer: NodeId
  readonly answer: T
}

/** The longest time to wait for an answer to start arriving. */
const answerMs = 5_000
const firstAnswerMs = 1_500
/**
 * The length of a turn. After each turn without a result, the search asks one more peer. It also repeats its question
 * to each peer that has failed to send the slots.
 */
const turnMs = 300
const slowTurns = 10

export class SlotSearch<T> {
  readonly #options: SlotPeers & SlotQuestion<T>
  readonly #outcome = Promise.withResolvers<PeerAnswer<T> | undefined>()
  /** The peers that have an open question. */
  readonly #open = new Set<NodeId>()
  /**
   * The peers that the search does not wait for: those that have refused, and non-voters that have failed to send the
   * slots. They are still asked.
   */
  readonly #refusing = new Set<NodeId>()
  /** The most recent refusal: an answer which says that the peer will never have the slots. */
  #refusal: PeerAnswer<T> | undefined
  #isChecking = false

  constructor(options: SlotPeers & SlotQuestion<T>) {
    this.#options = options
  }

  /**
   * Resolves with the first answer that has the slots, or with a refusal once all peers have refused. Resolves with
   * undefined if the slots are no longer needed, or with `failed` if no peer has sent them in time. The search keeps
   * asking for up to `searchMsMax` milliseconds, or longer if it has not asked every peer by then. After that, it still
   * waits for the open questions.
   */
  async run(searchMsMax: number): Promise<PeerAnswer<T> | 'failed' | undefined> {
    const { scheduler, peers, onSlow } = this.#options
    const startedAt = scheduler.now()
    for (let turn = 1, searchedMs = 0; ; turn++) {
      if (searchedMs < searchMsMax || turn <= peers().length) this.#askPeers(turn, Math.min(firstAnswerMs + searchedMs, answerMs))
      else if (this.#open.size === 0) return 'failed'
      const hasEnded = await Promise.race([this.#outcome.promise.then(() => true), pause(scheduler, turnMs)])
      if (hasEnded) return this.#outcome.promise
      if (turn === slowTurns) onSlow?.()
      this.#checkIfOver()
      searchedMs = scheduler.now() - startedAt
    }
  }

  /**
   * Each turn includes one more peer than the previous turn. Usually the first peer answers in time, and the others are
   * never asked.
   */
  #askPeers(turn: number, forMs: number): void {
    for (const peer of this.#options.peers().slice(0, turn)) if (!this.#open.has(peer)) this.#ask(peer, forMs).catch(this.#outcome.reject)
  }

  async #ask(peer: NodeId, forMs: number): Promise<void> {
    const { exchange, peers, chain, topic, question, decode } = this.#options
    this.#open.add(peer)
    const bytes = await exchange.ask(peer, topic, question, forMs).catch(throwIfClosed)
    // The peer may have been ruled out while the question was open.
    const answer = bytes && peers().includes(peer) ? unlessMalformed(() => decode(bytes)) : undefined
    if (typeof answer === 'string') this.#refusal = { peer, answer }
    else if (answer !== undefined) return this.#outcome.resolve({ peer, answer })
    // Wait only for voters. Any other peer was removed or has not joined yet, and may be down for good, so its silence
    // counts as a refusal.
    const isVoter = chain.current.configuration.voters.some(({ node }) => node === peer)
    if (answer !== undefined || !isVoter) this.#refusing.add(peer)
    // End the search with a refusal only once every peer counts as refusing.
    if (this.#refusal !== undefined && peers().every((each) => this.#refusing.has(each))) this.#outcome.resolve(this.#refusal)
    else this.#open.delete(peer)
  }

  /** The search does not wait for this check, because a failing disk may need many seconds for each read. */
  #checkIfOver(): void {
    if (this.#isChecking) return
    this.#isChecking = true
    this.#options.isOver().then((isOver) => {
      this.#isChecking = false
      if (isOver) this.#outcome.resolve(undefined)
    }, this.#outcome.reject)
  }
}

/** Ends a search if the log is closing. After any other failure of a question, the peer is asked again. */
function throwIfClosed(error: unknown): undefined {
  if (error instanceof LogError && error.code === 'closed') throw new StoreError('closed', 'the node is shutting down')
}
