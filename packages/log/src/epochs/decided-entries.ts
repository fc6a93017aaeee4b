/**
 * The messages in which nodes ask each other for decided entries. A node asks if it is catching up (catch-up.ts), or if
 * it has damaged slots.
 */
import { bytes, bytesEqual, list, messages, optional, record, u53, type Bytes, type Codec, decode, encode } from '@synod/codec'
import type { Scheduler } from '@synod/scheduler'
import { epochHashShape, firstEpochHash, type EpochChain } from './epoch-chain.ts'
import { isReclaimed, type LogStore } from '../log-store.ts'
import type { DecidedEntry } from '../loglet.ts'
import { answerMs } from '../peers/log-exchange.ts'
import type { Epoch, Index, IndexRange, Slot } from '../slot.ts'

/**
 * A chunk ends once it reaches this size, so its last entry may exceed the limit. Chunks are small, because heartbeats
 * queue behind them on a slow link.
 */
const chunkBytesMax = 1024 * 1024
/**
 * After this time, a node sends what it has read so far. A full chunk of small entries takes many reads, and a repair
 * may give up before a slow disk has finished them all.
 */
const chunkMsMax = answerMs / 4

/**
 * The requested entries, or the reason why the peer cannot send them.
 *
 * `reclaimed` means that the peer has applied these entries, but has reclaimed the first one. What is left of that
 * entry can only be fetched with a snapshot.
 *
 * `ended` means that the epoch ended before the first requested entry. A node that had applied the epoch's seal would
 * not ask for later entries of that epoch. So the asking node has a different entry in the seal's slot: it has applied
 * entries that were discarded when the epoch was ended by force. A node that sends `noNextEpoch` also gets `ended` if a
 * forced end may have discarded the requested entry.
 */
export type EntriesAnswer = readonly DecidedEntry[] | 'reclaimed' | 'ended'

/**
 * Identifies the epoch whose entries a node asks for. `nextEpochHash` is the hash of the next epoch, if the asking node
 * knows it. An epoch that was ended by force may have continued on some nodes with different entries. Those nodes know
 * a different next epoch, or none. So a node sends its entries only if it knows the same `nextEpochHash`.
 */
export interface RequestedEpoch {
  readonly epoch: Epoch
  readonly epochHash: Bytes
  readonly nextEpochHash?: Bytes
}

/**
 * A node sends this as `nextEpochHash` if it knows no next epoch. If the peer has ended the epoch by force, the
 * two may be on different branches of the log. So the peer sends only entries that were decided before the forced end.
 */
export const noNextEpoch = firstEpochHash

export const indexRangeShape = record<IndexRange>({ from: u53, to: u53 })

const questionShape = record<RequestedEpoch & IndexRange>({
  epoch: u53,
  epochHash: epochHashShape,
  nextEpochHash: optional(epochHashShape),
  from: u53,
  to: u53,
})

type Answer =
  | { readonly kind: 'entries'; readonly from: Index; readonly entries: readonly Omit<DecidedEntry, 'index'>[] }
  | { readonly kind: 'reclaimed' }
  | { readonly kind: 'ended' }

const answers = messages<Answer>('decided entries', {
  entries: { from: u53, entries: list(record<Omit<DecidedEntry, 'index'>>({ header: bytes, entry: bytes }), 8) },
  reclaimed: {},
  ended: {},
})

/** `decode` throws a MalformedError if the bytes are invalid. */
export const entriesAnswerCodec: Codec<EntriesAnswer> = {
  encode: (answer) =>
    answers.encode(typeof answer === 'string' ? { kind: answer } : { kind: 'entries', from: answer[0]?.index ?? 0, entries: answer }),
  decode(encoded) {
    const answer = answers.decode(encoded)
    return answer.kind === 'entries' ? answer.entries.map((entry, at) => ({ index: answer.from + at, ...entry })) : answer.kind
  },
}

export function encodeEntriesQuestion(asked: RequestedEpoch, from: Index, to: Index = Number.MAX_SAFE_INTEGER): Bytes {
  return encode(questionShape, { ...asked, from, to })
}

/** A probe asks for an empty range, so its answer only shows that the peer is alive (catch-up.ts). */
export function encodeProbe(asked: RequestedEpoch): Bytes {
  return encodeEntriesQuestion(asked, 1, 0)
}

/**
 * Answers a peer's request for decided entries. Any node may ask about any epoch. The answer contains only entries that
 * this node has applied, never ones that it has merely accepted.
 */
export async function answerEntries(
  store: Pick<LogStore, 'read'>,
  chain: EpochChain,
  applied: Slot,
  question: Bytes,
  scheduler: Scheduler,
): Promise<Bytes> {
  const { epoch, epochHash, nextEpochHash, from, to } = decode(questionShape, question)
  const isSameEpoch = bytesEqual(chain.of(epoch)?.hash ?? epochHash, epochHash)
  const knowsNoNext = nextEpochHash !== undefined && bytesEqual(nextEpochHash, noNextEpoch)
  const isSameNextEpoch = nextEpochHash === undefined || knowsNoNext || bytesEqual(chain.of(epoch + 1)?.hash ?? noNextEpoch, nextEpochHash)
  const record = isSameEpoch && isSameNextEpoch ? chain.of(epoch) : undefined
  if (record === undefined) return entriesAnswerCodec.encode([])
  const taken = knowsNoNext ? chain.of(epoch + 1)?.taken : undefined
  const end = taken === undefined ? chain.endOf(epoch) : record.base + taken.from - 1
  if (end !== undefined && from > end - record.base) return entriesAnswerCodec.encode('ended')
  const last = Math.min(to, Math.min(end ?? applied, applied) - record.base)
  return entriesAnswerCodec.encode(from > last ? [] : await readChunk(store.read(epoch, from, last), from, scheduler))
}

/** Reads one chunk of entries, starting at `from`. The chunk ends early at a gap, or at a reclaimed entry. */
export async function readChunk(
  batches: AsyncIterable<readonly DecidedEntry[]>,
  from: Index,
  scheduler: Scheduler,
): Promise<EntriesAnswer> {
  const until = scheduler.now() + chunkMsMax
  const entries: DecidedEntry[] = []
  let size = 0
  try {
    for await (const batch of batches) {
      for (const { index, header, entry } of batch) {
        if (index !== from + entries.length) return entries
        entries.push({ index, header, entry })
        size += header.length + entry.length + 8
        if (size >= chunkBytesMax) return entries
      }
      if (scheduler.now() >= until) break
    }
  } catch (error) {
    if (!isReclaimed(error)) throw error
    // @fault reclaimed-slot-reported-empty
    if (entries.length === 0) return 'reclaimed'
  }
  return entries
}
