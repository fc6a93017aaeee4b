import { choice, decode, encode, unlessMalformed, type Bytes, type NodeId } from '@synod/codec'
import type { Scheduler } from '@synod/scheduler'
import { encodeEntriesQuestion, type EntriesAnswer } from '../epochs/decided-entries.ts'
import type { EpochChain } from '../epochs/epoch-chain.ts'
import { answerMs, type LogExchange } from '../peers/log-exchange.ts'
import type { Slot } from '../slot.ts'
import { repeat } from '../waiting.ts'

interface MissingSlotsOptions {
  readonly scheduler: Scheduler
  readonly exchange: Pick<LogExchange, 'ask'>
  readonly peers: () => readonly NodeId[]
  readonly chain: () => EpochChain
  /** The last slot that is applied here, and the last one that is known to be decided. */
  readonly progress: () => { readonly applied: Slot; readonly decided: Slot }
  /** Called with the slot that this node needs next. */
  readonly onMissing: (slot: Slot) => void
}

/** Whether a peer can send an entry. */
const availabilityShape = choice('available', 'reclaimed', 'absent')

const checkMs = 3_000
/**
 * If a check finds that a peer has the entry that this node needs next, the following pause is at least `pauseFactor`
 * times as long as the check took. Such a check can be costly: the peer reads the whole entry from its disk.
 */
const pauseFactor = 4
/**
 * The longest pause. Without a cap, a process that was suspended for an hour during a check would then pause for
 * several hours.
 */
const pauseMsMax = 120_000

/**
 * Checks whether the peers have reclaimed slots that this node still needs. If this node is stuck, it asks all peers
 * whether they have the next slot. It calls `onMissing` if at least one peer has reclaimed that slot, and no other peer
 * says that it has it. The consensus protocol does not notice this situation, and would keep asking for the slot
 * forever. Returns a function that stops the checks.
 */
export function watchMissingSlots({ scheduler, exchange, peers, chain, progress, onMissing }: MissingSlotsOptions): () => void {
  let last: Slot = -1
  const ask = async (peer: NodeId, question: Bytes) => {
    const answer = await exchange.ask(peer, 'availability', question, answerMs).catch(() => undefined)
    return answer && unlessMalformed(() => decode(availabilityShape, answer))
  }
  return repeat(scheduler, checkMs, async () => {
    const { applied, decided } = progress()
    const isStuck = applied === last && decided > applied
    last = applied
    if (!isStuck) return checkMs
    const { epoch, index } = chain().locate(applied + 1)
    const question = encodeEntriesQuestion({ epoch, epochHash: chain().of(epoch)!.hash }, index, index)
    const askedAt = scheduler.now()
    const answers = await Promise.all(peers().map((peer) => ask(peer, question)))
    const isAvailable = answers.includes('available')
    if (
      /* @fault silent-peer-keeps-a-node-from-its-snapshot */ answers.includes('reclaimed') &&
      !isAvailable &&
      progress().applied === applied
    )
      onMissing(applied + 1)
    return isAvailable ? Math.min(Math.max(checkMs, (scheduler.now() - askedAt) * pauseFactor), pauseMsMax) : checkMs
  })
}

/** Answers a peer's check. The entry itself is left out, because copies of a large one would fill a slow link. */
export function encodeAvailability(answer: EntriesAnswer): Bytes {
  if (answer === 'reclaimed') return encode(availabilityShape, answer)
  return encode(availabilityShape, answer !== 'ended' && answer.length > 0 ? 'available' : 'absent')
}
