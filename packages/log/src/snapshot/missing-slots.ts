import { type Bytes, type NodeId, unlessMalformed } from '@synod/codec'
import { repeat, type Scheduler } from '@synod/scheduler'
import { encodeEntriesQuestion, encodeProbe, entriesAnswerCodec } from '../epochs/decided-entries.ts'
import type { EpochChain } from '../epochs/epoch-chain.ts'
import { answerMs, type LogExchange } from '../peers/log-exchange.ts'
import type { Slot } from '../slot.ts'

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

const checkMs = 3_000
/**
 * If a check finds that a peer has the entry that this node needs next, the following pause is at least `pauseFactor`
 * times as long as the check took. Such a check can be costly: the peer sends the whole entry, which delays catching up
 * on a slow link.
 */
const pauseFactor = 4
/**
 * The longest pause. Without a cap, a process that was suspended for an hour during a check would then pause for
 * several hours.
 */
const pauseMsMax = 120_000

/**
 * Checks whether the peers have reclaimed slots that this node still needs. If this node is stuck, it asks all peers
 * for the next slot. It calls `onMissing` if at least one peer has reclaimed that slot, and no other peer sends it. The
 * consensus protocol does not notice this situation, and would keep asking for the slot forever.
 *
 * A peer that needs several seconds to read the slot counts as not having it. Its disk may be stuck, and a snapshot
 * from another peer is then the only way to continue.
 *
 * Returns a function that stops the checks.
 */
export function watchMissingSlots({ scheduler, exchange, peers, chain, progress, onMissing }: MissingSlotsOptions): () => void {
  let last: Slot = -1
  /** The peers that have not answered the last check. */
  const silent = new Set<NodeId>()
  const ask = async (peer: NodeId, question: Bytes): Promise<Bytes | undefined> => {
    const answer = await exchange.ask(peer, 'entries', question, answerMs).catch(() => undefined)
    if (answer === undefined) silent.add(peer)
    else silent.delete(peer)
    return answer
  }
  return repeat(scheduler, checkMs, async () => {
    const { applied, decided } = progress()
    const isStuck = applied === last && decided > applied
    last = applied
    if (!isStuck) return checkMs
    const { epoch, index } = chain().locate(applied + 1)
    const epochHash = chain().of(epoch)!.hash
    const askedAt = scheduler.now()
    const answers = await Promise.all(
      peers().map(async (peer) => {
        // A silent peer may still be sending the entry over a slow link. Asking again would make it send another copy,
        // and saturate the link. So that peer has to answer a probe first.
        if (silent.has(peer) && (await ask(peer, encodeProbe({ epoch, epochHash }))) === undefined) return undefined
        const answer = await ask(peer, encodeEntriesQuestion({ epoch, epochHash }, index, index))
        return answer && unlessMalformed(() => entriesAnswerCodec.decode(answer))
      }),
    )
    const isAvailable = answers.some((answer) => answer !== undefined && typeof answer !== 'string' && answer.length > 0)
    if (
      /* @fault silent-peer-keeps-a-node-from-its-snapshot */ answers.includes('reclaimed') &&
      !isAvailable &&
      progress().applied === applied
    )
      onMissing(applied + 1)
    return isAvailable ? Math.min(Math.max(checkMs, (scheduler.now() - askedAt) * pauseFactor), pauseMsMax) : checkMs
  })
}
