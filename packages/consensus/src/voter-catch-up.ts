/**
 * Connects a core to the log's `CatchUp`, and answers the requests of the other voters. The requests use the network of
 * the epoch, so only its voters can send and answer them. A voter sends every entry that is decided and durable in its
 * store, even if its state machine has not applied the entry yet. It never sends an entry that it has merely accepted.
 */
import { type Bytes, decode, encode, MalformedError, type NodeId } from '@synod/codec'
import type { DecidedEntry, LogletOptions } from '@synod/log'
import {
  CatchUp,
  entriesAnswerCodec,
  indexRangeShape,
  LogExchange,
  readChunk,
  type DurableEntries,
  type EntriesAnswer,
  type IndexRange,
} from '@synod/log/loglet-parts'
import type { EntryExchange } from './entry-exchange.ts'
import { EntryReferenceCodec } from './entry-reference-codec.ts'
import { decodeBatch, encodeBatch } from './message-batch.ts'
import type { Token } from './protocol.ts'

interface VoterCatchUpOptions extends Pick<LogletOptions, 'network' | 'scheduler' | 'seed'> {
  readonly entries: EntryExchange
  readonly decided: DurableEntries
  /** Passes the entries to the core. Returns the token of the core's last `persist` effect. */
  readonly learn: (entries: readonly DecidedEntry[]) => Token
}

/** The channels below this one carry the core's messages and large entries. */
const firstChannel = 8
/** Voters exchange messages all the time, so a silent one is probably dead. It gets less time to answer. */
const silentAnswerMs = 300

export class VoterCatchUp {
  readonly #options: VoterCatchUpOptions
  readonly #exchange: LogExchange
  readonly #catchUp: CatchUp
  /**
   * In an answer, as in other messages, each large entry is replaced by its hash, because the receiver often has the
   * entry already.
   */
  readonly #answers: EntryReferenceCodec<EntriesAnswer>
  readonly #counters = { fetchesServed: 0, fetchesFailed: 0 }
  #durable: Token = 0
  #onDurable: () => void = () => {}

  constructor(options: VoterCatchUpOptions) {
    const { network, scheduler, seed } = options
    this.#options = options
    this.#answers = new EntryReferenceCodec(entriesAnswerCodec, options.entries)
    this.#exchange = new LogExchange(network, scheduler, seed, firstChannel)
    this.#exchange.answer('entries', (peer, question) => this.#answer(peer, decode(indexRangeShape, question)))
    this.#catchUp = new CatchUp({
      peers: () => network.peers,
      scheduler,
      silentAnswerMs,
      ask: async (peer, range, timeout) =>
        this.#decodeAnswer(peer, await this.#exchange.ask(peer, 'entries', encode(indexRangeShape, range), timeout)),
    })
    void this.#learnChunks()
  }

  want(range: IndexRange, source: NodeId | undefined): void {
    this.#catchUp.want(range, source)
  }

  onHeard(peer: NodeId): void {
    this.#catchUp.onHeard(peer)
  }

  onDurable(token: Token): void {
    this.#durable = token
    this.#onDurable()
  }

  counters(): Readonly<Record<string, number>> {
    return { ...this.#catchUp.counters(), ...this.#counters }
  }

  close(): void {
    this.#catchUp.close()
    this.#exchange.close()
  }

  /** Fetches the next chunk while the store is writing the previous one. Stays at most one chunk ahead of the store. */
  async #learnChunks(): Promise<void> {
    let previous: Token = 0
    for await (const entries of this.#catchUp.chunks()) {
      const token = this.#options.learn(entries)
      while (this.#durable < previous) await new Promise<void>((resolve) => (this.#onDurable = resolve))
      previous = token
    }
  }

  async #answer(peer: NodeId, range: IndexRange): Promise<Bytes> {
    const { decided, scheduler } = this.#options
    if (range.from === 0) throw new MalformedError('indexes begin at 1')
    this.onHeard(peer)
    try {
      const answer = await readChunk(decided.batches(range.from, range.to), range.from, scheduler)
      if (range.from <= range.to) this.#counters.fetchesServed++
      return Buffer.concat(encodeBatch([this.#answers.encode(answer)]))
    } catch (error) {
      this.#counters.fetchesFailed++
      throw error
    }
  }

  /** Resolves when the answer's large entries have arrived, which may be never. */
  #decodeAnswer(peer: NodeId, answer: Bytes): Promise<EntriesAnswer> {
    const [encoded] = decodeBatch(answer) ?? []
    if (encoded === undefined) throw new MalformedError('the answer is not a batch with a message')
    return new Promise((resolve) => this.#answers.decode(peer, encoded, resolve))
  }
}
