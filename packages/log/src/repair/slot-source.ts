/**
 * Fetches decided slots from the peers, for a node whose own copy is damaged. If the peers have reclaimed the slots, it
 * fetches the parts that they have kept.
 */
import { bytesEqual, record, u53, type Bytes, type NodeId, decode, encode } from '@synod/codec'
import { encodeEntriesQuestion, entriesAnswerCodec, noNextEpoch, type EntriesAnswer } from '../epochs/decided-entries.ts'
import { epochHashShape, type EpochChain } from '../epochs/epoch-chain.ts'
import { isDamage, type KeptSlot, type Piece } from '../log-store.ts'
import type { DecidedEntry } from '../loglet.ts'
import { LogError } from '../ordered-log.ts'
import type { Epoch, Index, IndexRange, Slot } from '../slot.ts'
import { decodeLogPage, encodeLogPage, type LogPage } from '../snapshot/log-page.ts'
import { logPages, type ReadableStore } from '../snapshot/log-pages.ts'
import { SlotSearch, type PeerAnswer, type SlotPeers, type SlotQuestion } from './slot-search.ts'

export interface FetchedSlots {
  readonly peer: NodeId
  readonly slots: readonly DecidedEntry[]
}

/**
 * How long to keep asking. If all nodes are started together, this gives the peers time to come up, even on slow
 * machines.
 */
const searchMsMax = 30_000
/**
 * For this long after a search has failed, new searches give up as soon as they have asked every peer. Otherwise, each
 * queued repair would wait `searchMsMax` for the same absent peers.
 */
const cooldownMs = 1_000

const keptShape = record<{ readonly epoch: Epoch; readonly epochHash: Bytes; readonly from: Index; readonly to: Index }>({
  epoch: u53,
  epochHash: epochHashShape,
  from: u53,
  to: u53,
})

export class SlotSource {
  readonly #options: SlotPeers
  #cooldownUntil = 0

  constructor(options: SlotPeers) {
    this.#options = options
  }

  /**
   * Resolves with the slot at `from`, and perhaps some of the following ones. Resolves with `reclaimed` if no peer has
   * the complete slot any more, or with undefined if no peer sends the slot within half a minute. A disk failure may be
   * temporary, so `isOver` is called during the search to check whether this node can read its own copy again. If it
   * can, the search stops, and the result is undefined.
   */
  async fetch(
    chain: EpochChain,
    epoch: Epoch,
    from: Index,
    isOver: () => Promise<boolean>,
    onSlow?: () => void,
  ): Promise<FetchedSlots | 'reclaimed' | undefined> {
    const asked = chain.of(epoch)
    if (asked === undefined) return undefined
    const nextEpochHash = chain.of(epoch + 1)?.hash ?? noNextEpoch
    const question = encodeEntriesQuestion({ epoch, epochHash: asked.hash, nextEpochHash }, from)
    const decode = (answer: Bytes): EntriesAnswer | undefined => {
      const slots = entriesAnswerCodec.decode(answer)
      return typeof slots !== 'string' && slots[0]?.index !== from ? undefined : slots
    }
    const found = await this.#search({ chain, topic: 'entries', question, decode, isOver, onSlow })
    if (found === undefined) return undefined
    return typeof found.answer === 'string' ? 'reclaimed' : { peer: found.peer, slots: found.answer }
  }

  /**
   * Fetches what is left of these slots after a peer has reclaimed them. The result is the input for `reclaim`. Throws
   * a LogError `unavailable` if no peer sends them within half a minute.
   */
  async *kept(chain: EpochChain, epoch: Epoch, { from, to }: Piece, onSlow?: () => void): AsyncIterable<readonly KeptSlot[]> {
    for (let next = from; next <= to;) {
      const page = await this.#page(chain, epoch, { from: next, to }, onSlow)
      if (page === undefined)
        throw new LogError('unavailable', `no peer has the kept parts of slots ${next} to ${to} of epoch ${epoch} at the moment`)
      const slots = keptOf(page)
      if (slots.length > 0) yield slots
      next = page.to + 1
    }
  }

  /**
   * Finds out how far the peers have reclaimed these slots without a gap, and resolves with the last such index.
   * Resolves with undefined if no peer answers that it has reclaimed the first slot.
   */
  async reclaimedThrough(chain: EpochChain, epoch: Epoch, { from, to }: IndexRange, onSlow?: () => void): Promise<Index | undefined> {
    let last: Index | undefined
    for (let next = from; next <= to; next = last + 1) {
      const page = await this.#page(chain, epoch, { from: next, to }, onSlow)
      if (page?.kind !== 'reclaimed') break
      last = page.to
    }
    return last
  }

  /** Fetches the first page of these slots. Resolves with undefined if no peer sends it within half a minute. */
  async #page(chain: EpochChain, epoch: Epoch, { from, to }: IndexRange, onSlow?: () => void): Promise<LogPage | undefined> {
    const question = encode(keptShape, { epoch, epochHash: branchHash(chain, epoch), from, to })
    const decode = (answer: Bytes): LogPage | undefined => {
      const page = decodeLogPage(answer)
      return page.epoch === epoch && page.from === from && page.to >= from && page.to <= to ? page : undefined
    }
    return (await this.#search({ chain, topic: 'kept', question, decode, isOver: () => Promise.resolve(false), onSlow }))?.answer
  }

  async #search<T>(question: SlotQuestion<T>): Promise<PeerAnswer<T> | undefined> {
    const { scheduler } = this.#options
    const isCoolingDown = scheduler.now() < this.#cooldownUntil
    const found = await new SlotSearch({ ...this.#options, ...question }).run(isCoolingDown ? 0 : searchMsMax)
    if (found !== 'failed') return found
    this.#cooldownUntil = scheduler.now() + cooldownMs
    return undefined
  }
}

/**
 * Returns the epoch's hash. If this epoch or a later one was ended by force, returns the hash of the epoch that began
 * with the last forced end.
 */
function branchHash(chain: EpochChain, epoch: Epoch): Bytes {
  return chain.of(Math.max(epoch, chain.lastForced))!.hash
}

/**
 * Answers with a page of the log that begins at `from`. Throws a LogError if this node does not have these slots, or is
 * on another branch. The branch matters even for slots that both branches share, because one branch may have reclaimed
 * parts that the other still needs.
 */
export async function answerKept(store: ReadableStore, chain: EpochChain, applied: Slot, question: Bytes): Promise<Bytes> {
  const { epoch, epochHash, from, to } = decode(keptShape, question)
  const asked = chain.of(epoch)
  if (asked !== undefined && bytesEqual(branchHash(chain, epoch), epochHash)) {
    const last = Math.min(to, Math.min(chain.endOf(epoch) ?? applied, applied) - asked.base)
    const page = await intactPage(store, epoch, Math.max(1, from), last)
    if (page !== undefined) return encodeLogPage(page)
  }
  throw new LogError('refused', `this node does not have slot ${from} of epoch ${epoch}`)
}

/**
 * Returns a page that begins at `from` and ends before the first damaged slot. The node that asks can then get that
 * slot from another peer. Returns undefined if the range is empty, or if its first slot is damaged.
 */
async function intactPage(store: ReadableStore, epoch: Epoch, from: Index, to: Index): Promise<LogPage | undefined> {
  const pageThrough = async (last: Index): Promise<LogPage | undefined> => {
    try {
      for await (const page of logPages(store, epoch, last, from)) return page
    } catch (error) {
      if (!isDamage(error)) throw error
    }
    return undefined
  }
  let page = await pageThrough(to)
  if (page !== undefined) return page
  // The error does not say which slot is damaged, so double the number of slots until a read fails.
  for (let count = 1; count <= to - from; count *= 2) {
    const longer = await pageThrough(from + count - 1)
    if (longer === undefined) break
    page = longer
  }
  return page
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
