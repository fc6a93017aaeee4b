/**
 * Compares the history of this node with those of the other members. If two nodes have the same hash at a slot, their
 * logs are equal up to that slot, so one comparison per minute covers everything that was ever applied. Histories
 * differ if a disk returned wrong data, an invariant was broken, or a copy of the cluster continued on its own.
 *
 * Two members compare their histories before they accept each other's protocol messages. Otherwise, the one that is
 * behind would adopt whatever the other one claims to be decided. Each member tells the other its last slot and the
 * hash at that slot. The member that is ahead then compares the reported hash with its own hash at the same slot. If it
 * no longer has a hash for the slot, it compares the last few entries up to the slot instead. If neither member can
 * compare yet, they try again later. The right history is the one that a majority of the voters shares.
 *
 * The same exchange detects a disk that was set back. Each start of a node is identified by a `NodeStart`. In its
 * answer, a member also reports the latest start of this node that it has seen. Suppose the member has seen boot 9, but
 * this node is in boot 7. Then this node's whole disk, including the journal, is an older copy, and the node begins a
 * new incarnation (incarnation.ts).
 */
import { bool, bytesEqual, bytesToHex, optional, record, u53, unlessMalformed, type Bytes, type NodeId, decode, encode } from '@synod/codec'
import { chainStart, nextHash } from './chain-hash.ts'
import { markDiverged } from './divergence.ts'
import { epochHashShape } from '../epochs/epoch-chain.ts'
import { storedEpoch } from '../epochs/recover-epoch.ts'
import { answerMs } from '../peers/log-exchange.ts'
import { LogError } from '../ordered-log.ts'
import type { NodeStart } from '../peers/peer-network.ts'
import { fixed, sha256Shape } from '../shapes.ts'
import type { Slot } from '../slot.ts'
import { beginIncarnation, nextIncarnation } from '../members/incarnation.ts'
import type { LogParts } from '../log-parts.ts'

interface HistoryComparisonOptions extends LogParts {
  /** Identifies the current run of this node by its incarnation, boot and nonce. */
  readonly nodeStart: NodeStart
  /** The last slot that the state machine had flushed when this node started. */
  readonly flushed: Slot
}

interface Claim {
  /** The hash of the reporting node's current epoch. */
  readonly epochHash: Bytes
  readonly slot: Slot
  readonly hash: Bytes
}

interface Question extends Claim {
  /** A hash of the last few entries up to `slot`. It is `chainStart` if the asking node no longer has those entries. */
  readonly tail: Bytes
}

/** This node's knowledge of a member, gathered since that member last opened its storage. */
interface Member {
  readonly nodeStart: NodeStart | undefined
  /** True if the member has answered, and no difference between its history and this node's has been found. */
  isAccepted: boolean
  /** Whether the operator has been told that the member's history differs. */
  isReported: boolean
  askedAt: number
  /** Whether the histories were equal when they were last compared. Undefined if they have not been compared. */
  isSame: boolean | undefined
  /** The last slot up to which the histories were found to be equal. */
  sameThrough: Slot
  /** The lowest slot at which a comparison found a difference. The histories may have diverged before this slot. */
  differsAt: Slot
  /**
   * The slot and hash that the member has reported. They are kept here for a later comparison if this node has not
   * applied that slot yet.
   */
  claim: Claim | undefined
}

interface Answer extends Claim {
  /** The most recent start of the asking node, as far as the answering member knows. */
  readonly seen: NodeStart
  /** Whether the histories are equal. Undefined if the member cannot tell. */
  readonly isSame?: boolean | undefined
}

const pauseMs = 60_000
/** The pause between two rounds of comparisons while a result is still pending. */
const shortPauseMs = 1000
/** The pause between two questions to a member that has not answered since its last start. */
const firstContactPauseMs = 100
const firstContactsMax = 20
/** How long an overdue answer is still used. On a slow link or with a slow disk, every answer may be overdue. */
const lateMs = 120_000
/**
 * How many entries are compared when a slot is so old that its hash is no longer kept. The compared entries end at that
 * slot.
 */
const tailSlots = 8
/**
 * The maximum number of unflushed slots that a starting node applies before it compares histories. There is a limit
 * because rebuilding a whole read side may take hours, and the node should vote in the meantime.
 */
const unflushedSlotsMax = 16_384

const claimFields = { epochHash: epochHashShape, slot: u53, hash: sha256Shape }
const questionShape = record<Question>({ ...claimFields, tail: sha256Shape })
const nodeStartShape = record<NodeStart>({ incarnation: fixed(16), boot: u53, nonce: u53 })
const answerShape = record<Answer>({ ...claimFields, seen: nodeStartShape, isSame: optional(bool) })

export class HistoryComparison {
  readonly #options: HistoryComparisonOptions
  readonly #members = new Map<NodeId, Member>()
  #undecided: string | undefined
  #firstContacts = 0
  #hasBegun = false
  #closed = false
  #cancel = (): void => {}

  constructor(options: HistoryComparisonOptions) {
    this.#options = options
    options.exchange.answer('history', async (from, body) => {
      if (this.#isReplaying()) return undefined
      const question = decode(questionShape, body)
      const member = this.#member(from)
      if (!member.isAccepted) this.#askSoon(from)
      const isSame = await this.#judge(question)
      if (isSame !== undefined) this.#onCompared(member, isSame, question.slot)
      const seen = options.network.latestStart(from)
      return seen && encode(answerShape, { ...this.#claim(), seen, isSame })
    })
  }

  /** Describes a difference that a comparison has found, as long as it is not known which history is right. */
  get undecided(): string | undefined {
    return this.#undecided
  }

  /** Starts comparing histories with the members of an epoch that has just been opened. */
  begin(): void {
    this.#hasBegun = true
    this.#firstContacts = 0
    this.#compareAfter(0)
  }

  /**
   * Whether to accept protocol messages from a member. `nodeStart` identifies the member's process, by default its
   * latest one. If the result is false, this node also asks the member about its history, unless it has just done so.
   */
  accepts(peer: NodeId, nodeStart?: NodeStart): boolean {
    const member = this.#member(peer)
    if (member.isAccepted && (nodeStart === undefined || isSameStart(member.nodeStart, nodeStart))) return true
    this.#askSoon(peer)
    return false
  }

  /** Whether the peer's history was found to differ from this node's since the peer last started. */
  differs(peer: NodeId): boolean {
    return this.#member(peer).isSame === false
  }

  /** Asks a node about its history now. Resolves with true if the node answers, and no difference has been found. */
  async agrees(peer: NodeId): Promise<boolean> {
    return (await this.#ask(peer))?.isAccepted === true
  }

  /** Begins a new incarnation, and requests a restart. `evidence` says what shows that the disk is an older copy. */
  async onSetBack(evidence: string): Promise<void> {
    if (this.#closed) return
    const { self, store, nodeStart } = this.#options
    const why = `${evidence}, so the disk of ${self} is an older copy`
    const { incarnation, boot, nonce } = nodeStart
    await this.#restart(() => beginIncarnation(store, nextIncarnation(self, bytesToHex(incarnation), boot, nonce), why), why)
  }

  close(): void {
    this.#closed = true
    this.#cancel()
  }

  /**
   * Whether `state` is still catching up with the slots that this node knew to be decided before it started.
   * Comparisons have to wait until it has caught up, because the hash in `state` does not cover those slots yet.
   */
  #isReplaying(): boolean {
    const { epochs, state, recovered, flushed } = this.#options
    if (!this.#hasBegun) return true
    // If this node takes no part in its epoch, comparisons do not wait for the slots that are missing from its store.
    // The node fetches those slots from its peers, and may have to compare histories with the peers first.
    if (epochs.running.isFollowed) return state.slot < flushed && epochs.fetchedThrough === undefined
    // Look up the current epoch on every call. An epoch's decided slots may include a seal with void entries after it.
    // Those entries are never applied, so once the epoch has ended, this node must stop waiting for them.
    const { base, configuration } = epochs.chain.current
    const decided = base + storedEpoch(recovered, configuration.epoch).decidedThrough
    return state.slot < Math.max(flushed, Math.min(decided, flushed + unflushedSlotsMax))
  }

  #compareAfter(ms: number): void {
    this.#cancel()
    if (this.#closed) return
    const { scheduler } = this.#options
    this.#cancel = scheduler.at(scheduler.now() + ms, () => void this.#compareAll())
  }

  async #compareAll(): Promise<void> {
    const { self, epochs, diverged } = this.#options
    // Skip the members on another branch. Their history differs because an operator ended an epoch by force, not
    // because of a fault.
    const onOtherBranch = epochs.split?.members ?? []
    const { voters } = epochs.running.record.configuration
    // A node that already knows that its history is wrong skips these regular comparisons.
    const peers =
      diverged !== undefined ? [] : voters.map(({ node }) => node).filter((node) => node !== self && !onOtherBranch.includes(node))
    await Promise.all(peers.map((peer) => this.#compare(peer)))
    const members = peers.map((peer) => this.#member(peer))
    const differing = peers.find((_, at) => members[at]!.isSame === false && !members[at]!.isReported)
    // A difference can disappear before it is known which history is right, because the differing member may get a new
    // store or be removed.
    if (differing === undefined) this.#undecided = undefined
    else if (!this.#closed) await this.#onDifference(differing, members)
    const awaitsFirstContact = members.some(({ isAccepted }) => !isAccepted) && ++this.#firstContacts < firstContactsMax
    const isOpen = this.#undecided !== undefined || members.some(({ claim }) => claim !== undefined)
    this.#compareAfter(awaitsFirstContact ? firstContactPauseMs : isOpen ? shortPauseMs : pauseMs)
  }

  /**
   * Returns what this node has learned about a peer since the peer last opened its storage. Anything older is
   * discarded.
   */
  #member(peer: NodeId): Member {
    const nodeStart = this.#options.network.latestStart(peer)
    const known = this.#members.get(peer)
    if (known !== undefined && (nodeStart === undefined || isSameStart(known.nodeStart, nodeStart))) return known
    const member: Member = {
      nodeStart,
      isAccepted: false,
      isReported: false,
      askedAt: -Infinity,
      isSame: undefined,
      sameThrough: 0,
      differsAt: Infinity,
      claim: undefined,
    }
    this.#members.set(peer, member)
    return member
  }

  async #compare(peer: NodeId): Promise<void> {
    const member = this.#member(peer)
    if (member.claim === undefined) await this.#ask(peer)
    else this.#onClaim(member, member.claim)
  }

  #askSoon(peer: NodeId): void {
    if (!this.#closed && this.#options.scheduler.now() - this.#member(peer).askedAt >= firstContactPauseMs) void this.#ask(peer)
  }

  /** Resolves with what this node now knows about the peer, or with undefined if no usable answer came in time. */
  async #ask(peer: NodeId): Promise<Member | undefined> {
    const { exchange, scheduler } = this.#options
    if (this.#isReplaying()) return undefined
    this.#member(peer).askedAt = scheduler.now()
    const claim = this.#claim()
    const question = encode(questionShape, { ...claim, tail: await this.#tail(claim.slot) })
    const asked = this.#member(peer)
    const overdue = Promise.withResolvers<'overdue'>()
    const timeout = { forMs: answerMs, lateMs, onOverdue: () => overdue.resolve('overdue'), onWorking: () => {} }
    const answering = exchange.ask(peer, 'history', question, timeout).catch(() => undefined)
    const answer = await Promise.race([answering, overdue.promise])
    if (answer !== 'overdue') return this.#onAnswer(peer, claim, answer)
    // If the peer has restarted since the question, a late answer may describe a store that it no longer has.
    void answering.then((late) => (this.#member(peer) === asked ? this.#onAnswer(peer, claim, late) : undefined))
    return undefined
  }

  /** Handles the peer's answer to this node's `claim`. Resolves with undefined if the answer cannot be used. */
  async #onAnswer(peer: NodeId, claim: Claim, answer: Bytes | undefined): Promise<Member | undefined> {
    const answered = answer && unlessMalformed(() => decode(answerShape, answer))
    if (answered === undefined || this.#closed) return undefined
    if (this.#isLaterThanOwn(answered.seen)) {
      await this.onSetBack(`${peer} knows of a later start of ${this.#options.self}`)
      return undefined
    }
    const member = this.#member(peer)
    if (answered.isSame !== undefined) this.#onCompared(member, answered.isSame, claim.slot)
    this.#onClaim(member, answered)
    member.isAccepted = member.isSame !== false
    return member
  }

  /** The last slot of this node, and its hash. */
  #claim(): Claim {
    const { epochs, state } = this.#options
    return { epochHash: epochs.chain.current.hash, slot: state.slot, hash: state.hash }
  }

  #onClaim(member: Member, claim: Claim): void {
    const { epochs, hashes } = this.#options
    const own = epochs.chain.endOfEpochWith(claim.epochHash) === undefined ? undefined : hashes.at(claim.slot)
    if (own !== undefined) this.#onCompared(member, bytesEqual(own, claim.hash), claim.slot)
    // If the member is ahead, save its slot and hash for a later comparison. If the member is far behind, this node may
    // no longer have a hash for the member's slot. Then the member makes the comparison itself, once it reaches the
    // slot that this node reported.
    member.claim = claim.slot > this.#options.state.slot ? claim : undefined
  }

  #onCompared(member: Member, isSame: boolean, slot: Slot): void {
    const before = member.isSame
    // An answer about an earlier slot may arrive late. It does not undo a difference that was found in a later slot.
    member.isSame = /* @fault histories-not-compared */ isSame && (before !== false || slot >= member.differsAt)
    if (isSame) member.sameThrough = Math.max(member.sameThrough, slot)
    else member.differsAt = Math.min(member.differsAt, slot, this.#options.state.slot)
    if (isSame || before === false) return
    member.isAccepted = false
    // Ask the other members soon, to find out which history is right.
    this.#compareAfter(shortPauseMs)
  }

  /**
   * Returns whether a member's history matches this node's, up to the member's last slot. Returns undefined if this
   * node cannot tell.
   */
  async #judge({ epochHash, slot, hash, tail }: Question): Promise<boolean | undefined> {
    if (slot === 0) return true
    const end = this.#options.epochs.chain.endOfEpochWith(epochHash)
    if (end === undefined) return undefined
    if (slot > end) return false
    const own = this.#options.hashes.at(slot)
    if (own !== undefined) return bytesEqual(own, hash)
    if (slot > this.#options.state.slot) return undefined
    const ownTail = await this.#tail(slot)
    return bytesEqual(tail, chainStart) || bytesEqual(ownTail, chainStart) ? undefined : bytesEqual(tail, ownTail)
  }

  /** Returns a hash of the last few entries up to a slot, or `chainStart` if the store no longer has them. */
  async #tail(last: Slot): Promise<Bytes> {
    let hash = chainStart
    try {
      for await (const batch of this.#options.epochs.stored(Math.max(1, last - tailSlots + 1), last))
        for (const { slot, entry } of batch) hash = nextHash(hash, slot, entry)
    } catch {
      return chainStart
    }
    return hash
  }

  /**
   * Compares the current start of this node with the latest one that a member has seen. Returns true if the member has
   * seen a later start, or a different start with the same boot number. If so, this node's disk is an older copy.
   */
  #isLaterThanOwn({ incarnation, boot, nonce }: NodeStart): boolean {
    const { nodeStart } = this.#options
    if (!bytesEqual(incarnation, nodeStart.incarnation)) return false
    // @fault later-start-not-noticed
    return boot > nodeStart.boot || (boot === nodeStart.boot && nonce !== nodeStart.nonce)
  }

  async #onDifference(peer: NodeId, members: readonly Member[]): Promise<void> {
    const { self, store, state, warn } = this.#options
    const what = `${self} and ${peer} have applied different entries at or before slot ${state.slot}`
    // Count only the members whose history matches this node's at least up to the slot at which `peer` differs. A
    // member that was compared only at earlier slots could have either history.
    const { differsAt } = this.#member(peer)
    const same = members.filter(({ isSame, sameThrough }) => isSame === true && sameThrough >= differsAt).length + 1
    if (same * 2 > members.length + 1) {
      this.#member(peer).isReported = true
      this.#undecided = undefined
      warn?.(`${what}. A majority shares the history of ${self}: stop ${peer}, empty its store, and replace it`)
      return
    }
    // The members that have not answered yet may still give this node's history a majority. Until they answer, this
    // node ignores the member whose history differs.
    const possible = members.filter(({ isSame }) => isSame !== false).length + 1
    if (possible * 2 > members.length + 1) {
      if (this.#undecided === undefined) warn?.(`${what}. ${self} ignores ${peer} until another member shows which history is right`)
      this.#undecided = what
      return
    }
    await this.#restart(() => markDiverged(store, what), what)
  }

  /** Saves the reason for the restart by calling `remember`, and then requests the restart through `onFailure`. */
  async #restart(remember: () => Promise<void>, why: string): Promise<void> {
    const { onFailure } = this.#options
    this.#closed = true
    await remember().then(() => onFailure(new LogError('restart', why)), onFailure)
  }
}

function isSameStart(one: NodeStart | undefined, other: NodeStart): boolean {
  return one?.boot === other.boot && one.nonce === other.nonce && bytesEqual(one.incarnation, other.incarnation)
}
