/**
 * Answers nodes that ask for decided entries of any epoch. A node asks if it has missed the end of the epoch, has no
 * vote yet, or has damaged slots. The answer contains only entries that the answering node has applied, never ones that
 * it has merely accepted.
 */
import { bytes, bytesEqual, list, messages, optional, record, u53, type Bytes, decode, encode } from '@synod/codec'
import type { Scheduler } from '@synod/scheduler'
import { branchBytes, rootBranch, type EpochChain } from './epoch-chain.ts'
import { isReclaimed, type LogStore } from '../log-store.ts'
import type { DecidedEntry } from '../loglet.ts'
import { answerMs } from '../peers/log-exchange.ts'
import { fixed } from '../shapes.ts'
import type { Epoch, Index, Slot } from '../slot.ts'

const chunkBytesMax = 2 * 1024 * 1024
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
 * entries that were discarded when the epoch was ended by force.
 */
export type EntriesAnswer = readonly DecidedEntry[] | 'reclaimed' | 'ended'

/**
 * Identifies the epoch whose entries a node asks for. `nextBranch` is the branch of the next epoch, if the asking node
 * knows it. An epoch that was ended by force may have continued on some nodes with different entries. Those nodes know
 * a different next branch, or none. So a node sends its entries only if it knows the same `nextBranch`.
 */
export interface AskedEpoch {
  readonly epoch: Epoch
  readonly branch: Bytes
  readonly nextBranch?: Bytes
}

const questionShape = record<AskedEpoch & { readonly from: Index }>({
  epoch: u53,
  branch: fixed(branchBytes),
  nextBranch: optional(fixed(branchBytes)),
  from: u53,
})

type Answer =
  | { readonly kind: 'entries'; readonly entries: readonly Omit<DecidedEntry, 'index'>[] }
  | { readonly kind: 'reclaimed' }
  | { readonly kind: 'ended' }

const answers = messages<Answer>('decided entries', {
  entries: { entries: list(record<Omit<DecidedEntry, 'index'>>({ header: bytes, entry: bytes }), 8) },
  reclaimed: {},
  ended: {},
})

export function encodeEntriesQuestion(asked: AskedEpoch, from: Index): Bytes {
  return encode(questionShape, { ...asked, from })
}

export async function answerEntries(
  store: Pick<LogStore, 'read'>,
  chain: EpochChain,
  applied: Slot,
  question: Bytes,
  scheduler: Scheduler,
): Promise<Bytes> {
  const until = scheduler.now() + chunkMsMax
  const { epoch, branch, nextBranch, from } = decode(questionShape, question)
  const isOfBranch = bytesEqual(chain.of(epoch)?.branch ?? branch, branch)
  const isWithNext = nextBranch === undefined || bytesEqual(chain.of(epoch + 1)?.branch ?? rootBranch, nextBranch)
  const record = isOfBranch && isWithNext ? chain.of(epoch) : undefined
  const end = chain.endOf(epoch)
  if (record !== undefined && end !== undefined && from > end - record.base) return answers.encode({ kind: 'ended' })
  const to = record === undefined ? 0 : Math.min(end ?? applied, applied) - record.base
  const entries: Omit<DecidedEntry, 'index'>[] = []
  let size = 0
  try {
    reading: for await (const batch of from > to ? [] : store.read(epoch, from, to)) {
      for (const { index, header, entry } of batch) {
        if (index !== from + entries.length) break reading
        entries.push({ header, entry })
        size += header.length + entry.length + 8
        if (size >= chunkBytesMax) break reading
      }
      if (scheduler.now() >= until) break
    }
  } catch (error) {
    if (!isReclaimed(error)) throw error
    // @fault reclaimed-slot-reported-empty
    if (entries.length === 0) return answers.encode({ kind: 'reclaimed' })
  }
  return answers.encode({ kind: 'entries', entries })
}

/** Throws a MalformedError if the bytes are invalid. */
export function decodeEntriesAnswer(encoded: Bytes, from: Index): EntriesAnswer {
  const answer = answers.decode(encoded)
  return answer.kind === 'entries' ? answer.entries.map((entry, at) => ({ index: from + at, ...entry })) : answer.kind
}
