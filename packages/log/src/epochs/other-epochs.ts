/**
 * Handles messages from other epochs. Usually, such a message means that either this node or the sender has missed a
 * seal. It can also mean that the log has split into two branches. That happens when an operator ends an epoch by force
 * while the epoch continues elsewhere: either a quorum still serves it, or a voter has voted in it since the forced
 * end. The branches never mix, and both sides report the split. An operator has to choose one branch, because only
 * people can know which events should be kept.
 *
 * Anyone can forge a frame that claims to come from a member in a later epoch. So instead of trusting the frame, this
 * node contacts that member at its known address and asks for the seal of the current epoch. Until the seal arrives,
 * this node continues to take part in the epoch. The nodes that know the seal may all be dead, and then the others may
 * need this node's vote to end the epoch.
 */
import { bool, bytesEqual, optional, record, u53, unlessMalformed, type Bytes, type NodeId, decode, encode } from '@synod/codec'
import type { RequestedEpoch } from './decided-entries.ts'
import { epochHashShape, epochRecordShape, type EpochRecord } from './epoch-chain.ts'
import { StoreError } from '../log-store.ts'
import type { AnswerTimeout, LogExchange } from '../peers/log-exchange.ts'
import type { Epoch } from '../slot.ts'
import type { TakenVotes } from '../forced-end/taken-votes.ts'
import type { NodeParts } from '../log-parts.ts'

interface OtherEpochsOptions extends NodeParts {
  /** Whether this node has a vote in the running epoch, and whether a quorum of the epoch answers. */
  readonly part: () => { readonly hasVote: boolean; readonly isAvailable: boolean }
  /**
   * True once the peer has answered a request to compare histories, unless a difference was found
   * (history-comparison.ts).
   */
  readonly accepts: (peer: NodeId) => boolean
  /**
   * Whether the forced end of the epoch took all of this node's votes into account (taken-votes.ts). False if this node
   * was left out, or if it has voted again since.
   */
  readonly coversOwnVotes: (taken: TakenVotes) => Promise<boolean>
  /** Called when a member in a later epoch has proved that this node's current epoch has ended. */
  readonly onOver: (peer: NodeId, seal: SealProof) => void
  readonly onSplit: () => void
}

/** The members that continue in another branch of the log. */
export interface Split {
  readonly members: readonly NodeId[]
  /**
   * True if this node's side of the split must stop accepting commands. That is the case if this side ended an epoch by
   * force, but one of `members` can still accept commands. A member is ignored if its side has had a more recent forced
   * end.
   */
  readonly isOurs: boolean
  /** True if the latest forced end happened on this side, which makes this branch the operator's latest choice. */
  readonly isChosen: boolean
}

/** Proves to another member that an epoch has ended. */
export interface SealProof {
  /** The current epoch of the member that sends the seal. */
  readonly current: Epoch
  readonly next: EpochRecord
}

/** A member's answer to the question of whether the asking node's current epoch has ended. */
interface Answer {
  /** True if the member is in a different branch than the asker. */
  readonly isOnOtherBranch: boolean
  readonly isAvailable: boolean
  /** The member's most recent epoch that began after a forced end, or 0 if there is none. */
  readonly forced: Epoch
  /** Absent if the member does not know that the epoch has ended. */
  readonly seal?: SealProof
}

/** The minimum time between two hints to a peer. A hint tells the peer that its epoch has ended. */
const hintMs = 200
/**
 * How long to wait for a peer's answer to a request for the seal. After that, this node asks again when the peer's next
 * message arrives.
 */
const sealMs = 500
/** How long an overdue answer is still used. On a slow link, every answer may be overdue. */
const lateMs = 15_000
/**
 * While the log has two branches, a node asks its peers about the other branch at this interval. A member of that
 * branch is forgotten if it has been silent for `splitSilentMs`.
 */
const splitAskMs = 1000
const splitSilentMs = 5000

const questionShape = record<{ readonly epoch: Epoch; readonly epochHash: Bytes }>({ epoch: u53, epochHash: epochHashShape })
const answerShape = record<Answer>({
  isOnOtherBranch: bool,
  isAvailable: bool,
  forced: u53,
  seal: optional(record<SealProof>({ current: u53, next: epochRecordShape })),
})

/** Asks a peer whether an epoch has ended. Rejects if there is no answer, or a malformed one. */
export async function askAboutEpoch(exchange: LogExchange, peer: NodeId, asked: RequestedEpoch, timeout: AnswerTimeout): Promise<Answer> {
  return decode(answerShape, await exchange.ask(peer, 'seal', encode(questionShape, asked), timeout))
}

export class OtherEpochs {
  readonly #options: OtherEpochsOptions
  readonly #hintedAt = new Map<NodeId, number>()
  /** The peers that were asked for the seal, and whose answer has neither arrived nor become overdue. */
  readonly #asked = new Set<NodeId>()
  readonly #onOtherBranch = new Map<NodeId, Answer & { readonly heardAt: number }>()
  /**
   * The latest epoch that is known to have ended, because another member has sent proof. This node may still be
   * fetching that epoch's remaining entries.
   */
  #over: EpochRecord | undefined
  #cancel: () => void = () => {}
  #isClosed = false

  constructor(options: OtherEpochsOptions) {
    this.#options = options
    options.router.onOtherEpoch = (from, epoch) => this.#onOtherEpoch(from, epoch)
    options.exchange.onHint = (from, body) => {
      const epoch = unlessMalformed(() => decode(u53, body))
      if (epoch !== undefined) this.#onOtherEpoch(from, epoch)
    }
    options.exchange.answer('seal', (from, body) => {
      const { epoch, epochHash } = decode(questionShape, body)
      return encode(answerShape, this.#answer(from, epoch, epochHash))
    })
  }

  /** Describes how the log is split. Undefined if this node knows of only one branch. */
  get split(): Split | undefined {
    if (this.#onOtherBranch.size === 0) return undefined
    const forced = this.#options.chain().lastForced
    const isOurs = forced > 0 && [...this.#onOtherBranch.values()].some((other) => other.isAvailable && other.forced <= forced)
    const isChosen = this.#onOtherBranch.values().every((other) => other.forced < forced)
    return { members: [...this.#onOtherBranch.keys()].toSorted(), isOurs, isChosen }
  }

  close(): void {
    this.#isClosed = true
    this.#cancel()
  }

  #onOtherEpoch(from: NodeId, epoch: Epoch): void {
    const { scheduler, exchange, chain, peers } = this.#options
    // The transport may know nodes that are not peers of the log. The log cannot send anything to those nodes.
    if (!peers().includes(from)) return
    const current = chain().current.configuration.epoch
    // @fault sleeper-goes-on-in-its-old-epoch
    if (epoch >= current) {
      if (!this.#onOtherBranch.has(from)) this.#ask(from)
    } else if (epoch > 0 && scheduler.now() - (this.#hintedAt.get(from) ?? -Infinity) >= hintMs) {
      this.#hintedAt.set(from, scheduler.now())
      exchange.hint(from, encode(u53, current))
    }
  }

  async #askForSeal(peer: NodeId): Promise<void> {
    const { chain, exchange, network, accepts, coversOwnVotes, onOver } = this.#options
    const { current } = chain()
    this.#asked.add(peer)
    let isWaiting = true
    const stopWaiting = (): void => {
      if (isWaiting) this.#asked.delete(peer)
      isWaiting = false
    }
    const nonce = network.latestStart(peer)?.nonce
    const asked = { epoch: current.configuration.epoch, epochHash: current.hash }
    const timeout = { forMs: sealMs, lateMs, onOverdue: stopWaiting, onWorking: () => {} }
    const answer = await askAboutEpoch(exchange, peer, asked, timeout).catch(() => undefined)
    // If the peer has restarted since the question, a late answer may describe a store that it no longer has.
    if (!isWaiting && nonce !== network.latestStart(peer)?.nonce) return
    const next = answer?.seal?.next
    let isOver: boolean
    try {
      isOver =
        next !== undefined &&
        chain().leadsTo(next.configuration) &&
        /* @fault serving-quorum-follows-a-forced-end-asked */ (next.taken === undefined || (await coversOwnVotes(next.taken)))
    } catch (error) {
      // Ignore store errors. If the store has failed for good, its next write reports the error. If not, this node asks
      // again later.
      if (error instanceof StoreError) return
      throw error
    } finally {
      stopWaiting()
    }
    // Ignore further answers once the epoch is known to have ended (`#over`). By then, this node may be writing the
    // epoch's remaining entries into the slots that hold its votes. After a forced end, it would mistake these changes
    // for new votes, and wrongly report a split.
    if (answer === undefined || current !== chain().current || current === this.#over) return
    // Ignore the seal until this node has compared histories with the peer and found no difference. The seal could
    // belong to another history, for example if the peer comes from a copy of the cluster.
    if (isOver && !accepts(peer)) return
    if (isOver) this.#over = current
    // @fault epoch-left-on-hearsay
    if (isOver) onOver(peer, answer.seal!)
    else if (answer.isOnOtherBranch || next?.taken !== undefined) this.#recordOtherBranch(peer, answer)
  }

  /**
   * Answers a request for a seal. The request may be forged, so this node never ends an epoch because of it. The
   * request has only two possible side effects. This node may ask the sender for a seal in return. And if the request
   * has the number and hash of this node's epoch, the sender is removed from `#onOtherBranch`.
   */
  #answer(from: NodeId, epoch: Epoch, epochHash: Bytes): Answer {
    const { chain: chainNow, part, scheduler } = this.#options
    const chain = chainNow()
    const [asked, next, current] = [chain.of(epoch), chain.of(epoch + 1), chain.current.configuration.epoch]
    const isOther = asked !== undefined && !bytesEqual(asked.hash, epochHash)
    if (epoch > current) this.#onOtherEpoch(from, epoch)
    // If the asking node is now in the same epoch and branch as this node, remove it from the peers that are known to
    // be in another branch.
    if (epoch === current && !isOther && this.#onOtherBranch.delete(from)) this.#options.onSplit()
    // Ask the sender for the seal in return, but first give it time to process this answer.
    if (isOther || next?.taken !== undefined) scheduler.at(scheduler.now() + sealMs, () => this.#ask(from))
    const standing = {
      isOnOtherBranch: isOther || this.#onOtherBranch.has(from),
      isAvailable: part().isAvailable,
      forced: chain.lastForced,
    }
    return isOther || next === undefined ? standing : { ...standing, seal: { current, next } }
  }

  /**
   * Asks a peer for the seal, but only if this node has a vote. Nodes without a vote learn from their peers, and have
   * no branch of their own.
   */
  #ask(peer: NodeId): void {
    if (!this.#asked.has(peer) && !this.#isClosed && this.#options.part().hasVote) void this.#askForSeal(peer)
  }

  #recordOtherBranch(peer: NodeId, answer: Answer): void {
    const before = JSON.stringify(this.split)
    const isFirst = this.#onOtherBranch.size === 0
    this.#onOtherBranch.set(peer, { ...answer, heardAt: this.#options.scheduler.now() })
    if (isFirst) this.#askAgain()
    if (JSON.stringify(this.split) !== before) this.#options.onSplit()
  }

  #askAgain(): void {
    const { scheduler, peers } = this.#options
    this.#cancel = scheduler.at(scheduler.now() + splitAskMs, () => {
      for (const [peer, { heardAt }] of this.#onOtherBranch) {
        if (scheduler.now() - heardAt < splitSilentMs) continue
        this.#onOtherBranch.delete(peer)
        this.#options.onSplit()
      }
      if (this.#onOtherBranch.size === 0) return
      this.#askAgain()
      // Ask all peers. This node has no vote in the other branch, so members of that branch may never contact it on
      // their own.
      for (const peer of peers()) this.#ask(peer)
    })
  }
}
