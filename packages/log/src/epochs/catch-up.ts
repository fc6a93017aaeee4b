/**
 * Fetches the decided entries that this node has missed. Voters and learners both catch up in this way. They differ
 * only in whom they ask, and in what they do with the entries.
 *
 * The node asks one peer for one chunk at a time, and asks for the next chunk when the caller of `chunks` is ready for
 * it. So a node that is far behind catches up at the speed of its disk, and needs little memory. If a peer has no
 * entries or does not answer in time, the node asks the next peer. A late answer is still used.
 *
 * A chunk that seems lost may still be in transit on a slow link, and further copies would fill that link. So if a peer
 * has not answered the last request, this node sends it a probe: a request for an empty range. A link delivers frames
 * in order, so the answer to the probe arrives after any chunk that the peer has already sent. Only then does this node
 * ask the peer for entries again. A peer that is still reading the chunk is skipped, because it would answer the probe
 * before it sends the chunk.
 */
import type { NodeId } from '@synod/codec'
import { pause, type Scheduler } from '@synod/scheduler'
import type { DecidedEntry } from '../loglet.ts'
import { LogError } from '../ordered-log.ts'
import { answerMs, type AnswerTimeout } from '../peers/log-exchange.ts'
import type { Index, IndexRange } from '../slot.ts'
import type { EntriesAnswer } from './decided-entries.ts'

interface CatchUpOptions {
  readonly peers: () => readonly NodeId[]
  readonly scheduler: Scheduler
  /** Sends one request, as `LogExchange.ask` does, and decodes the answer. */
  readonly ask: (peer: NodeId, range: IndexRange, timeout: AnswerTimeout) => Promise<EntriesAnswer>
  /**
   * How long to wait for an answer from a peer that has been silent for `silentMs`, and so may be dead. Set this only
   * if you call `onHeard` for every other kind of message from the peers. Otherwise, a healthy peer would look silent
   * just because it has not been asked recently.
   */
  readonly silentAnswerMs?: number
  /**
   * If no peer has sent a chunk, this node pauses for `retryMs` times the number of peers, and then asks them all
   * again. If `retryMs` is absent, they are asked again at the next `want`.
   */
  readonly retryMs?: number
  /** Called if a peer says why it cannot send the entry at `from`. */
  readonly onRefusal?: (why: 'reclaimed' | 'ended', from: Index) => void
  /**
   * Called if a peer was asked but has sent no chunk. `silenceMs` is the time since this node last heard from the peer.
   * If `hasAnswered` is false, the chunk may still arrive.
   */
  readonly onMiss?: (peer: NodeId, silenceMs: number, hasAnswered: boolean) => void
}

/** One pass over all peers. Rounds are told apart by object identity. */
interface Round {
  readonly startedAt: number
}

const silentMs = 2000
const probeMs = 100
/** How long an overdue chunk is still accepted. This is enough for a chunk on a link of 3 KB/s. */
const lateChunkMs = 600_000
/** Like `lateChunkMs`, but for probes. It is shorter, because ten probes a second pile up for a dead peer. */
const lateProbeMs = 60_000
const probeRange: IndexRange = { from: 1, to: 0 }

export class CatchUp {
  readonly #options: CatchUpOptions
  readonly #startedAt: number
  readonly #closing = new AbortController()
  readonly #counters = { fetchesSent: 0, entriesFetched: 0 }
  readonly #heardAt = new Map<NodeId, number>()
  /** The peers that have not answered the last request sent to them, each with the number of that request. */
  readonly #unanswered = new Map<NodeId, number>()
  /** When each peer last reported that it is reading a chunk. */
  readonly #workingAt = new Map<NodeId, number>()
  /**
   * The peers that have been asked since the last chunk or the last complete round, in the order of asking. If `want`
   * replaces a round, the new round asks them last. Without this rule, every round could begin with the same slow
   * peers, and be replaced before it reaches the others.
   */
  #asked: readonly NodeId[] = []
  #wanted: IndexRange = probeRange
  /** The peer to ask first: the one that `want` has named, or the one that has sent the last chunk. */
  #source: NodeId | undefined
  /** Present while the peers are being asked. */
  #round: Round | undefined
  /** Present while the reader of `chunks` is waiting. */
  #deliver: ((entries: readonly DecidedEntry[]) => void) | undefined

  constructor(options: CatchUpOptions) {
    this.#options = options
    this.#startedAt = options.scheduler.now()
  }

  /**
   * Sets the range that `chunks` yields, and asks `source` first. If the peers have just been asked for an entry in
   * this range, they are not asked again.
   */
  want({ from, to }: IndexRange, source?: NodeId): void {
    const wanted = this.#wanted
    const isRecent = this.#round !== undefined && this.#options.scheduler.now() - this.#round.startedAt < answerMs
    if (isRecent && wanted.from >= from && wanted.from <= to) {
      this.#wanted = { from: wanted.from, to: Math.max(wanted.to, to) }
      return
    }
    this.#wanted = { from, to }
    this.#source = source
    void this.#askPeers()
  }

  /** Yields the wanted entries until `close` is called. There may be only one reader at a time. */
  async *chunks(): AsyncIterable<readonly DecidedEntry[]> {
    while (!this.#closing.signal.aborted) {
      const entries = await new Promise<readonly DecidedEntry[]>((resolve) => {
        this.#deliver = resolve
        void this.#askPeers()
      })
      if (!this.#closing.signal.aborted) yield entries
    }
  }

  /** Notes that a peer is alive. Peers that were heard recently are asked first. */
  onHeard(peer: NodeId): void {
    this.#heardAt.set(peer, this.#options.scheduler.now())
  }

  counters(): Readonly<Record<string, number>> {
    return this.#counters
  }

  close(): void {
    this.#closing.abort()
    this.#endRound([])
  }

  /** Asks one peer after another, until a chunk arrives or a newer round replaces this one. */
  async #askPeers(): Promise<void> {
    const { scheduler, retryMs, onMiss } = this.#options
    this.#round = undefined
    if (this.#deliver === undefined || this.#wanted.to < this.#wanted.from) return
    const round = (this.#round = { startedAt: scheduler.now() })
    const peers = this.#peersInOrder()
    for (const peer of peers) {
      this.#asked = [...this.#asked.filter((other) => other !== peer), peer]
      await this.#ask(peer, round)
      if (this.#round !== round) return
      onMiss?.(peer, scheduler.now() - (this.#heardAt.get(peer) ?? this.#startedAt), !this.#unanswered.has(peer))
      if (this.#closing.signal.aborted) return // `onMiss` has called `close`
    }
    this.#asked = []
    if (retryMs !== undefined) await pause(scheduler, retryMs * Math.max(1, peers.length), this.#closing.signal)
    if (this.#round !== round) return
    this.#round = undefined
    if (retryMs !== undefined) void this.#askPeers()
  }

  /** The source comes first, and then the peers that were heard most recently. The peers in `#asked` come last. */
  #peersInOrder(): readonly NodeId[] {
    const askedAt = (peer: NodeId): number => this.#asked.indexOf(peer)
    const heardAt = (peer: NodeId): number => (peer === this.#source ? Infinity : (this.#heardAt.get(peer) ?? -Infinity))
    return this.#options.peers().toSorted((one, other) => askedAt(one) - askedAt(other) || heardAt(other) - heardAt(one) || 0)
  }

  /** Asks a peer for the next chunk. Resolves when the peer has answered, or when its answer is overdue. */
  async #ask(peer: NodeId, round: Round): Promise<void> {
    const { scheduler, silentAnswerMs = answerMs } = this.#options
    const isWorking = scheduler.now() - (this.#workingAt.get(peer) ?? -Infinity) < answerMs
    if (isWorking && this.#unanswered.has(peer)) return this.onHeard(peer)
    const forMs = scheduler.now() - (this.#heardAt.get(peer) ?? -Infinity) > silentMs ? silentAnswerMs : answerMs
    for (let probes = forMs / probeMs; this.#unanswered.has(peer); probes--) {
      if (probes <= 0) return
      await this.#send(peer, probeRange, probeMs)
      if (this.#round !== round) return
    }
    this.#unanswered.set(peer, ++this.#counters.fetchesSent)
    await this.#send(peer, this.#wanted, forMs)
  }

  /** Sends a request or a probe. Resolves when the peer has answered, or when its answer is overdue. */
  #send(peer: NodeId, range: IndexRange, forMs: number): Promise<void> {
    const request = this.#unanswered.get(peer)
    const { promise, resolve } = Promise.withResolvers<void>()
    const onOverdue = (isStillWorking: boolean): void => {
      // A peer that is still reading from its disk is not silent.
      if (isStillWorking) this.onHeard(peer)
      resolve()
    }
    // A late answer to an earlier request or probe says nothing about a newer request.
    const markAnswered = (): void => {
      if (this.#unanswered.get(peer) === request) this.#unanswered.delete(peer)
    }
    const onAnswer = (answer: EntriesAnswer): void => {
      markAnswered()
      this.onHeard(peer)
      if (range !== probeRange) this.#onAnswer(peer, range.from, answer)
    }
    // A peer refuses the request if it cannot read its store. Such a peer has no chunk in transit, so it needs no
    // probe. But the peer has not helped, so `onHeard` is not called for it. Any other error means that no usable
    // answer has arrived.
    const onError = (error: unknown): void => {
      if (error instanceof LogError && error.code === 'refused') markAnswered()
    }
    const onWorking = (): void => void this.#workingAt.set(peer, this.#options.scheduler.now())
    const timeout = { forMs, onOverdue, onWorking, lateMs: range === probeRange ? lateProbeMs : lateChunkMs }
    void this.#options.ask(peer, range, timeout).then(onAnswer, onError).finally(resolve)
    return promise
  }

  #onAnswer(peer: NodeId, from: Index, answer: EntriesAnswer): void {
    const wanted = this.#wanted
    if (this.#deliver === undefined) return
    if (typeof answer === 'string') {
      if (from === wanted.from) this.#options.onRefusal?.(answer, from)
      return
    }
    const [first] = answer
    if (first === undefined || /* @fault answer-to-another-question */ first.index !== wanted.from) return
    this.#wanted = { from: wanted.from + answer.length, to: wanted.to }
    this.#source = peer
    this.#asked = []
    this.#counters.entriesFetched += answer.length
    this.#endRound(answer)
  }

  #endRound(entries: readonly DecidedEntry[]): void {
    this.#deliver?.(entries)
    this.#deliver = this.#round = undefined
  }
}
