/**
 * Asks the peers for the decided entries that this node has missed. It requests one chunk at a time, and requests
 * the next one while its store is still writing the previous one. So a node that is far behind catches up at the speed
 * of its disk, and needs little memory. A peer returns only entries that are decided and durable in its own store,
 * never entries that it has merely accepted.
 *
 * A chunk that seems lost may still be in transit on a slow link, and further copies would fill that link. So if a peer
 * has not answered the last request, this node sends it a probe: a request for a slot that cannot exist. A link
 * delivers frames in order, so the probe's empty reply arrives after any chunk that the peer has already sent. This
 * node asks the peer for entries again only after a reply has arrived.
 *
 *   request = from u53 · to u53
 *   reply   = from u53 · count u32 · (header bytes · entry bytes)…
 */
import {
  ByteReader,
  bytes,
  type Bytes,
  ByteWriter,
  type Codec,
  decode,
  encode,
  list,
  type NodeId,
  record,
  type Shape,
  u53,
  unlessMalformed,
} from '@synod/codec'
import type { DecidedEntry, Index, PeerNetwork } from '@synod/log'
import type { Scheduler } from '@synod/scheduler'
import type { Delivery } from './delivery.ts'
import type { EntryExchange } from './entry-exchange.ts'
import { LetterCodec } from './letter-codec.ts'
import { decodeBatch, encodeBatch } from './message-batch.ts'
import type { Token } from './protocol.ts'

export interface CatchUpOptions {
  readonly peers: readonly NodeId[]
  readonly network: PeerNetwork
  readonly scheduler: Scheduler
  readonly entries: EntryExchange
  readonly delivery: Delivery
  readonly learn: (entry: DecidedEntry) => void
  /** The token of the last `persist` effect. */
  readonly lastToken: () => Token
}

interface Reply {
  readonly from: Index
  readonly slots: readonly Pick<DecidedEntry, 'header' | 'entry'>[]
}

interface Fetch {
  from: Index
  to: Index
  peer: NodeId
  /** The peers that have been asked since entries last arrived, including `peer`. */
  asked: NodeId[]
  askedAt: number
  waiting: boolean
  /** When the last probe was sent. Undefined unless the request is waiting for `peer` to answer a probe. */
  probedAt?: number | undefined
  /** True if all peers have been asked without success. A late answer is still used. */
  isOver: boolean
}

const requestChannel = 2
const replyChannel = 3
/**
 * How long to wait before asking another peer. A longer wait would gain little, because a late answer is still used.
 */
const replyMs = 1000
/** How long to wait for a peer that has been silent for `silentMs` and may be dead. It is used instead of `replyMs`. */
const silentReplyMs = 300
const silentMs = 2000
const probeMs = 100
/**
 * A probe asks for the slot `probeBase + n`, where n is the number of the unanswered request. The reply repeats the
 * slot, so a late reply to an older probe can be ignored.
 */
const probeBase = 2 ** 52
/**
 * A chunk ends once it reaches this size, so its last entry may exceed the limit. Chunks are small, because heartbeats
 * queue behind them on a slow link.
 */
const chunkBytesMax = 1024 * 1024
/**
 * The maximum number of requests that are answered at the same time. Further requests are dropped, and their senders
 * ask again.
 */
const servingMax = 4

export class CatchUp {
  readonly #options: CatchUpOptions
  readonly #replies: LetterCodec<Reply>
  readonly #counters = { fetchesSent: 0, fetchesServed: 0, fetchesFailed: 0, entriesFetched: 0 }
  /** The time at which this node last heard from each peer. Silent peers may be dead, so they are asked last. */
  readonly #heardAt = new Map<NodeId, number>()
  /** The peers that have not answered this node's last request, each with the slot to ask for in a probe. */
  readonly #unanswered = new Map<NodeId, Index>()
  #fetch: Fetch | undefined
  /**
   * The `persist` tokens for the writes of the last two chunks. The next chunk is requested once the older of the two
   * writes is durable.
   */
  #chunkTokens: [Token, Token] = [0, 0]
  #durable: Token = 0
  #serving = 0
  #closed = false

  constructor(options: CatchUpOptions) {
    this.#options = options
    this.#replies = new LetterCodec(replyCodec, options.entries)
    options.network.on(requestChannel, (from, body) => this.#onRequest(from, body))
    options.network.on(replyChannel, (from, body) => this.#onReply(from, body))
  }

  /**
   * Fetches the entries in the range `from`..`to`. If the next entry that a running fetch needs is in this range, that
   * fetch continues, and is extended up to `to` if necessary. Any other running fetch is replaced by a new one.
   */
  fetch(from: Index, to: Index, peer: NodeId | undefined): void {
    const asked = peer !== undefined && this.#options.peers.includes(peer) ? peer : this.#lastHeard([])
    if (asked === undefined || to < from) return
    const current = this.#fetch
    if (current !== undefined && !current.isOver && current.from >= from && current.from <= to) {
      current.to = Math.max(current.to, to)
      return
    }
    this.#fetch = { from, to, peer: asked, asked: [asked], askedAt: 0, waiting: false, isOver: false }
    this.#ask()
  }

  /** Called for every message from a peer. */
  onHeard(peer: NodeId): void {
    this.#heardAt.set(peer, this.#options.scheduler.now())
  }

  onTick(): void {
    const fetch = this.#fetch
    if (fetch === undefined || !fetch.waiting) return
    const now = this.#options.scheduler.now()
    const isSilent = now - (this.#heardAt.get(fetch.peer) ?? Number.NEGATIVE_INFINITY) > silentMs
    if (now - fetch.askedAt > (isSilent ? silentReplyMs : replyMs)) this.#askAnother()
    else if (fetch.probedAt !== undefined && now - fetch.probedAt >= probeMs) this.#send(fetch)
  }

  onDurable(token: Token): void {
    this.#durable = token
    if (this.#fetch?.waiting === false && !this.#fetch.isOver) this.#ask()
  }

  counters(): Readonly<Record<string, number>> {
    return this.#counters
  }

  close(): void {
    this.#closed = true
    this.#fetch = undefined
  }

  #ask(): void {
    const fetch = this.#fetch
    if (fetch === undefined || this.#closed || this.#chunkTokens[0] > this.#durable) return
    fetch.askedAt = this.#options.scheduler.now()
    fetch.waiting = true
    this.#send(fetch)
  }

  /** Sends the request, or a probe if the peer's last reply may still be on its way. */
  #send(fetch: Fetch): void {
    const { network, scheduler } = this.#options
    const probe = this.#unanswered.get(fetch.peer)
    fetch.probedAt = probe === undefined ? undefined : scheduler.now()
    if (probe === undefined) this.#unanswered.set(fetch.peer, probeBase + ++this.#counters.fetchesSent)
    const request = new ByteWriter(16).u53(probe ?? fetch.from).u53(probe ?? fetch.to)
    network.send(fetch.peer, requestChannel, request.finish())
  }

  #askAnother(): void {
    const fetch = this.#fetch
    if (fetch === undefined) return
    fetch.waiting = false
    const next = this.#lastHeard(fetch.asked)
    if (next === undefined) {
      // No peer has supplied the entries, so give up. The core will keep asking while it still needs them.
      fetch.isOver = true
      return
    }
    fetch.peer = next
    fetch.asked.push(next)
    this.#ask()
  }

  /** Returns the peer that this node has heard from most recently, leaving out those in `except`. */
  #lastHeard(except: readonly NodeId[]): NodeId | undefined {
    const left = this.#options.peers.filter((peer) => !except.includes(peer))
    const heardAt = (peer: NodeId): number => this.#heardAt.get(peer) ?? Number.NEGATIVE_INFINITY
    return left.toSorted((one, other) => heardAt(other) - heardAt(one) || 0)[0]
  }

  #onReply(from: NodeId, body: Bytes): void {
    this.onHeard(from)
    const [letter] = decodeBatch(body) ?? []
    unlessMalformed(() => letter && this.#replies.decode(from, letter, (reply) => this.#onWholeReply(from, reply)))
  }

  #onWholeReply(from: NodeId, reply: Reply): void {
    if (reply.from < probeBase || reply.from === this.#unanswered.get(from)) this.#unanswered.delete(from)
    this.#onSlots(from, reply)
    const fetch = this.#fetch
    if (fetch?.waiting === true && fetch.probedAt !== undefined && !this.#unanswered.has(fetch.peer)) this.#ask()
  }

  /** Handles a reply with entries. A late reply is still used, even if another peer has been asked in the meantime. */
  #onSlots(from: NodeId, { from: first, slots }: Reply): void {
    const fetch = this.#fetch
    // @fault answer-to-another-question
    if (fetch?.from !== first) return
    if (slots.length === 0) {
      if (from === fetch.peer && fetch.waiting) this.#askAnother()
      return
    }
    fetch.peer = from
    fetch.asked = [from]
    fetch.waiting = false
    fetch.isOver = false
    fetch.from += slots.length
    this.#counters.entriesFetched += slots.length
    if (fetch.from > fetch.to) this.#fetch = undefined
    for (const [at, slot] of slots.entries()) this.#options.learn({ index: first + at, ...slot })
    this.#chunkTokens = [this.#chunkTokens[1], this.#options.lastToken()]
    if (this.#fetch === fetch) this.#ask()
  }

  #onRequest(from: NodeId, body: Bytes): void {
    this.onHeard(from)
    const range = readRequest(body)
    if (range === undefined || this.#serving >= servingMax || this.#closed) return
    this.#serving++
    this.#serve(from, range.from, range.to)
      // If the store cannot be read, this node does not answer, and the peer asks another node.
      .catch(() => void this.#counters.fetchesFailed++)
      .finally(() => this.#serving--)
  }

  async #serve(peer: NodeId, from: Index, to: Index): Promise<void> {
    const slots: DecidedEntry[] = []
    let bytes = 0
    collecting: for await (const batch of this.#options.delivery.batches(from, to)) {
      for (const entry of batch) {
        slots.push(entry)
        bytes += entry.header.length + entry.entry.length
        if (bytes >= chunkBytesMax) break collecting
      }
    }
    if (this.#closed) return
    if (from < probeBase) this.#counters.fetchesServed++
    this.#options.network.send(peer, replyChannel, encodeBatch([this.#replies.encode({ from, slots })]))
  }
}

function readRequest(body: Bytes): { from: Index; to: Index } | undefined {
  return unlessMalformed(() => {
    const reader = new ByteReader(body)
    const range = { from: reader.u53(), to: reader.u53() }
    reader.end()
    return range.from > 0 && range.to >= range.from ? range : undefined
  })
}

const replyShape: Shape<Reply> = record({ from: u53, slots: list(record({ header: bytes, entry: bytes }), 8) })

const replyCodec: Codec<Reply> = {
  encode: (reply) => encode(replyShape, reply),
  decode: (encoded) => decode(replyShape, encoded),
}
