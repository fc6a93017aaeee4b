/**
 * Fetches decided slots from the peers, for a node whose own copy is damaged. If the peers have reclaimed the slots, it
 * fetches the parts that they have kept.
 */
import { bytesEqual, record, u53, unlessMalformed, type Bytes, type NodeId, decode, encode } from '@synod/codec'
import { pause, type Scheduler } from '@synod/scheduler'
import { decodeEntriesAnswer, encodeEntriesQuestion, type EntriesAnswer } from '../epochs/decided-entries.ts'
import { branchBytes, type EpochChain } from '../epochs/epoch-chain.ts'
import type { LogExchange, Topic } from '../peers/log-exchange.ts'
import { StoreError, type KeptSlot, type Piece } from '../log-store.ts'
import type { DecidedEntry } from '../loglet.ts'
import { LogError } from '../ordered-log.ts'
import { fixed } from '../shapes.ts'
import type { Epoch, Index, Slot } from '../slot.ts'
import { decodeLogPage, encodeLogPage, type LogPage } from '../snapshot/log-page.ts'
import { logPages, type ReadableStore } from '../snapshot/log-pages.ts'

interface SlotSourceOptions {
  readonly exchange: Pick<LogExchange, 'ask'>
  readonly peers: () => readonly NodeId[]
  readonly scheduler: Scheduler
}

interface FetchedSlots {
  readonly peer: NodeId
  readonly slots: readonly DecidedEntry[]
}

interface Answer<T> {
  readonly peer: NodeId
  readonly answer: T
}

/** The longest time to wait for an answer to start arriving. */
const answerMs = 5_000
const firstAnswerMs = 1_500
/** If no answer has come after this time, the next peer is asked too, and so is each peer whose question has failed. */
const turnMs = 300
/** How long to keep asking. This is enough for peers that were started together with this node on slow machines. */
const patienceMs = 30_000
/** After a search has failed, any new search within this time fails immediately. */
const restMs = 1_000

const keptShape = record<{ readonly epoch: Epoch; readonly branch: Bytes; readonly from: Index; readonly to: Index }>({
  epoch: u53,
  branch: fixed(branchBytes),
  from: u53,
  to: u53,
})

export class SlotSource {
  readonly #options: SlotSourceOptions
  #restsUntil = 0

  constructor(options: SlotSourceOptions) {
    this.#options = options
  }

  /**
   * Resolves with the slot at `from`, and perhaps some of the following ones. Resolves with `reclaimed` if no peer has
   * the complete slot any more, or with undefined if no peer sends the slot within half a minute. A disk failure may be
   * temporary, so `isOver` is called during the search to check whether this node can read its own copy again. If it
   * can, the search stops.
   */
  async fetch(
    chain: EpochChain,
    epoch: Epoch,
    from: Index,
    isOver: () => Promise<boolean>,
  ): Promise<FetchedSlots | 'reclaimed' | undefined> {
    const asked = chain.of(epoch)
    if (asked === undefined) return undefined
    const nextBranch = chain.of(epoch + 1)?.branch
    const question = encodeEntriesQuestion({ epoch, branch: asked.branch, ...(nextBranch !== undefined && { nextBranch }) }, from)
    const decode = (answer: Bytes): EntriesAnswer | undefined => {
      const slots = decodeEntriesAnswer(answer, from)
      return typeof slots !== 'string' && slots.length === 0 ? undefined : slots
    }
    const found = await this.#ask(chain, 'entries', question, decode, isOver)
    if (found === undefined) return undefined
    return typeof found.answer === 'string' ? 'reclaimed' : { peer: found.peer, slots: found.answer }
  }

  /**
   * Fetches what is left of these slots after a peer has reclaimed them. The result is the input for `reclaim`. Throws
   * a LogError `unavailable` if no peer sends them within half a minute.
   */
  async *kept(chain: EpochChain, epoch: Epoch, { from, to }: Piece): AsyncIterable<readonly KeptSlot[]> {
    const { branch } = chain.of(epoch)!
    for (let next = from; next <= to;) {
      const question = encode(keptShape, { epoch, branch, from: next, to })
      const found = await this.#ask(chain, 'kept', question, (answer) => {
        const page = decodeLogPage(answer)
        return page.epoch === epoch && page.from === next && page.to >= next && page.to <= to ? page : undefined
      })
      if (found === undefined)
        throw new LogError('unavailable', `no peer has the kept parts of slots ${next} to ${to} of epoch ${epoch} at the moment`)
      const slots = keptOf(found.answer)
      if (slots.length > 0) yield slots
      next = found.answer.to + 1
    }
  }

  /**
   * Keeps asking all peers until one of them has the slots. No new question is asked after `patienceMs`. Each peer has
   * at most one open question, and is asked again without waiting for the other peers. If a peer answers that it has
   * reclaimed a slot, the search continues, because another peer may still have the slot. The search ends early once
   * all peers have given such an answer. A node that was removed from the cluster is asked too, but it need not
   * answer, because it has probably been shut down for good.
   */
  async #ask<T>(
    chain: EpochChain,
    topic: Topic,
    question: Bytes,
    decode: (answer: Bytes) => T | undefined,
    isOver: () => Promise<boolean> = () => Promise.resolve(false),
  ): Promise<Answer<T> | undefined> {
    const { exchange, peers, scheduler } = this.#options
    const startedAt = scheduler.now()
    if (startedAt < this.#restsUntil) return undefined
    const found = Promise.withResolvers<Answer<T> | undefined>()
    const [open, refusing] = [new Set<NodeId>(), new Set<NodeId>()]
    let checking: Promise<void> | undefined
    const askPeer = async (peer: NodeId, forMs: number): Promise<void> => {
      open.add(peer)
      const bytes = await exchange.ask(peer, topic, question, forMs).catch(throwIfClosed)
      const answer = bytes && unlessMalformed(() => decode(bytes))
      if (typeof answer === 'string' || (answer === undefined && chain.hasRemoved(peer))) refusing.add(peer)
      if (answer === undefined || (typeof answer === 'string' && peers().some((each) => !refusing.has(each)))) open.delete(peer)
      else found.resolve({ peer, answer })
    }
    for (let turn = 1, searchedMs = 0; searchedMs < patienceMs || open.size > 0; turn++, searchedMs = scheduler.now() - startedAt) {
      // Each turn includes one more peer. Usually the first peer answers in time, and the others are never asked.
      const due = searchedMs < patienceMs ? peers().slice(0, turn) : []
      for (const peer of due) if (!open.has(peer)) askPeer(peer, Math.min(firstAnswerMs + searchedMs, answerMs)).catch(found.reject)
      if (await Promise.race([found.promise.then(() => true), pause(scheduler, turnMs)])) return found.promise
      // The search does not wait for this check, because a failing disk may need many seconds for each read.
      checking ??= isOver().then((isReadable) => {
        checking = undefined
        if (isReadable) found.resolve(undefined)
      }, found.reject)
    }
    this.#restsUntil = scheduler.now() + restMs
    return undefined
  }
}

/** Ends a search if the log is closing. After any other failure of a question, the peer is asked again. */
function throwIfClosed(error: unknown): undefined {
  if (error instanceof LogError && error.code === 'closed') throw new StoreError('closed', 'the node is shutting down')
}

/** Answers with a page of the log that begins at `from`. Throws a LogError if this node does not have these slots. */
export async function answerKept(store: ReadableStore, chain: EpochChain, applied: Slot, question: Bytes): Promise<Bytes> {
  const { epoch, branch, from, to } = decode(keptShape, question)
  const asked = chain.of(epoch)
  if (asked !== undefined && bytesEqual(asked.branch, branch)) {
    const last = Math.min(to, Math.min(chain.endOf(epoch) ?? applied, applied) - asked.base)
    for await (const page of logPages(store, epoch, last, Math.max(1, from))) return encodeLogPage(page)
  }
  throw new LogError('refused', `this node does not have slot ${from} of epoch ${epoch}`)
}

/**
 * Converts a peer's page into the parts to keep. If the peer has not reclaimed a slot yet, the whole entry is kept. The
 * hidden parts of that entry are removed the next time this node reclaims the piece.
 */
function keptOf(page: LogPage): readonly KeptSlot[] {
  if (page.kind === 'whole')
    return page.slots.flatMap(({ index, entry }) =>
      entry.length === 0 ? [] : [{ index, parts: [{ offset: 0, length: entry.length, bytes: entry }] }],
    )
  return page.entries.map(({ index, parts }) => ({
    index,
    parts: parts.map(({ offset, bytes }) => ({ offset, length: bytes.length, bytes })),
  }))
}
