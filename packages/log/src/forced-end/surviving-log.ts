/**
 * Finds the slots that survive when an epoch is ended by force. The survivors are the voters that remain. The result
 * begins with the slots that at least one survivor has applied. After them come the slots that may have been chosen,
 * collected from all survivors. So it does not matter which survivor computes the result.
 */
import { bytesEqual, record, u53, unlessMalformed, type Bytes, type NodeId, decode, encode } from '@synod/codec'
import { nextHash } from '../history/chain-hash.ts'
import { isSeal, noopEntry } from '../entries/entry-codec.ts'
import type { EpochRecord } from '../epochs/epoch-chain.ts'
import { answerMs, type LogExchange } from '../peers/log-exchange.ts'
import type { OpenedStore, StoredSlot } from '../log-store.ts'
import { LogError } from '../ordered-log.ts'
import type { Epoch, Index, Slot } from '../slot.ts'
import { slotsShape } from '../snapshot/log-page.ts'
import type { HeldEntry, StoredHeader, SurvivorRules } from './survivors.ts'
import type { TakenVotes } from './taken-votes.ts'
import { digestVotes, type VoterState } from './voter-state.ts'

interface SurvivingLogOptions {
  readonly self: NodeId
  readonly store: OpenedStore
  readonly exchange: LogExchange
  readonly record: EpochRecord
  readonly rules: SurvivorRules
  /**
   * The states of all survivors, including this node. Each state lists the slots in that survivor's store. All lists
   * begin at the same slot: the last one that this node has applied.
   */
  readonly states: ReadonlyMap<NodeId, VoterState>
}

export interface SurvivingLog {
  /**
   * The surviving slots, in ascending order and without gaps. They begin after the last slot that this node has
   * applied.
   */
  readonly slots: readonly (Omit<StoredSlot, 'index'> & { readonly slot: Slot })[]
  readonly taken: TakenVotes
}

/**
 * The maximum total size of the surviving entries. It is limited because they are all written in one go, and read back
 * in one go at the next start.
 */
const bytesMax = 256 * 1024 * 1024
/**
 * The maximum number of surviving slots. Their hashes are kept in a Map, and a Map holds at most 2^24 entries. The
 * limit is checked before the list of slots is built, because a survivor that reports an absurd slot number would
 * otherwise make this node run out of memory.
 */
const slotsMax = 2 ** 24 - 1
const pageBytesMax = 2 * 1024 * 1024

/**
 * Collects the surviving slots from the survivors' stores. Rejects with a LogError. The code is `refused` if two
 * survivors have applied different entries, or if a survivor's slots are malformed. The code is `unavailable` if a
 * survivor stops answering or has voted again, or if the entries exceed `bytesMax` or `slotsMax`.
 */
export async function readSurvivingLog(options: SurvivingLogOptions): Promise<SurvivingLog> {
  const { self, record: epochRecord, rules, states } = options
  // Create `pages` first, because its constructor checks all headers. Otherwise, an invalid header would make `rules`
  // throw a bare MalformedError.
  const pages = new HeldPages(options)
  const own = states.get(self)!
  const voters = epochRecord.configuration.voters.map(({ node }) => node)
  const [furthest, { applied, stored }] = [...states].reduce((best, next) => (next[1].applied > best[1].applied ? next : best), [self, own])
  const decided = applied - epochRecord.base
  for (const [node, state] of states)
    if (Math.max(state.applied, epochRecord.base + pages.lastVote(node)) - own.applied > slotsMax) throw tooFarBehind(self, node)
  const header = stored.find(({ index }) => index === decided)?.header
  const above = new Map([...states].map(([node, state]) => [node, state.stored.filter(({ index }) => index >= decided)]))
  const held: HeldEntry[] = []
  for (let index = own.applied - epochRecord.base + 1; index <= decided; index++) held.push({ node: furthest, index })
  const chosen = rules.mayBeChosen({ voters, decided: { index: decided, ...(header !== undefined && { header }) }, stored: above })
  const slots: SurvivingLog['slots'][number][] = []
  const hashes = new Map([[own.applied, own.hash]])
  let size = 0
  for (const location of [...held, /* @fault forced-end-takes-what-is-known-to-be-decided */ ...chosen]) {
    const slot = own.applied + slots.length + 1
    const found = location && (await pages.read(location))
    // Replace a seal with a no-op if no survivor has applied it. Even if that seal was chosen, the forced end writes
    // its own seal, which takes precedence.
    const entry = found === undefined || (isSeal(found.entry) && slot > applied) ? noopEntry : found.entry
    slots.push({ slot, header: found?.header ?? new Uint8Array(0), entry })
    hashes.set(slot, nextHash(hashes.get(slot - 1)!, slot, entry))
    size += entry.length
    if (size > bytesMax) throw tooFarBehind(self, furthest)
  }
  requireSameHistory(options, furthest, hashes)
  const digests = new Map<NodeId, Bytes>()
  for (const [node, headers] of above) {
    const undecided = headers.filter(({ index }) => index > decided)
    digests.set(node, digestVotes(undecided, rules, voters))
  }
  return { slots, taken: { from: decided + 1, digests } }
}

/**
 * Throws a LogError `refused` if a survivor has reported a hash that does not match `hashes`. These were built from
 * this node's own hash and the entries of `furthest`, the survivor that has applied the most slots.
 */
function requireSameHistory({ self, states }: SurvivingLogOptions, furthest: NodeId, hashes: ReadonlyMap<Slot, Bytes>): void {
  const differing = [...states]
    .filter(([, state]) => !bytesEqual(hashes.get(state.applied) ?? state.hash, state.hash))
    .map(([node]) => node)
  // Find a node whose history differs from that of `furthest`. If `furthest` itself is in `differing`, that node is
  // `self`, because `hashes` was built from the hash of `self`.
  const odd = differing.includes(furthest) ? self : differing[0]
  if (odd !== undefined)
    throw new LogError(
      'refused',
      `${odd} and ${furthest} have applied different events: decide which of them is right, run the command for that node, and add the other one to --without`,
    )
}

function tooFarBehind(self: NodeId, other: NodeId): LogError {
  return new LogError('unavailable', `${self} is too far behind ${other}: try again when ${self} has caught up`)
}

/**
 * Reads entries from the survivors' stores. The entries are needed in ascending order, so it fetches a whole page at a
 * time.
 */
class HeldPages {
  readonly #options: SurvivingLogOptions
  /**
   * The votes that each survivor reported in its `VoterState`. If a survivor has since voted again at an index, its
   * entry at that index may have changed, and is not used.
   */
  readonly #votes: ReadonlyMap<NodeId, ReadonlyMap<Index, string | undefined>>
  readonly #pages = new Map<NodeId, ReadonlyMap<Index, StoredSlot>>()

  constructor(options: SurvivingLogOptions) {
    this.#options = options
    this.#votes = new Map([...options.states].map(([node, { stored }]) => [node, this.#votesIn(node, stored)]))
  }

  /** Returns the highest index at which the survivor has reported a vote, or 0 if there is none. */
  lastVote(node: NodeId): Index {
    return [...this.#votes.get(node)!].reduce((last, [index, vote]) => (vote === undefined ? last : Math.max(last, index)), 0)
  }

  async read({ node, index }: HeldEntry): Promise<StoredSlot> {
    const known = this.#pages.get(node)?.get(index)
    if (known !== undefined) return known
    const { self, exchange, store, record: epochRecord } = this.#options
    const question = encode(slotsFromShape, { epoch: epochRecord.configuration.epoch, from: index })
    const page = node === self ? await answerHeld(store, question) : await exchange.ask(node, 'held', question, answerMs)
    const slots = this.#decoded(node, () => decode(slotsShape, page))
    const votes = this.#votesIn(node, slots)
    const unchanged = new Map(
      slots.filter((slot) => votes.get(slot.index) === this.#votes.get(node)!.get(slot.index)).map((slot) => [slot.index, slot]),
    )
    this.#pages.set(node, unchanged)
    const slot = unchanged.get(index)
    if (slot === undefined) throw new LogError('unavailable', `${node} has voted again in the meantime: try again`)
    return slot
  }

  #votesIn(node: NodeId, stored: readonly StoredHeader[]): ReadonlyMap<Index, string | undefined> {
    const { record: epochRecord, rules } = this.#options
    const voters = epochRecord.configuration.voters.map(({ node }) => node)
    return this.#decoded(node, () => new Map(stored.map(({ index, header }) => [index, rules.vote(header, voters)])))
  }

  #decoded<T>(node: NodeId, read: () => T): T {
    const value = unlessMalformed(read)
    if (value !== undefined) return value
    throw new LogError(
      'refused',
      `${this.#options.self} cannot read the slots of ${node}: run the same build on all nodes, and try again. Abandon ${node} (add ${node} to --without) only if its store is damaged`,
    )
  }
}

/** A request for the slots of an epoch, starting at the index `from`. */
export const slotsFromShape = record<{ readonly epoch: Epoch; readonly from: Index }>({ epoch: u53, from: u53 })

/**
 * Answers with the requested slots, decided or not. Only a node that is ending an epoch by force may use entries that
 * are not decided.
 */
export async function answerHeld(store: OpenedStore, question: Bytes): Promise<Bytes> {
  const { epoch, from } = decode(slotsFromShape, question)
  const slots: StoredSlot[] = []
  let size = 0
  reading: for await (const batch of store.read(epoch, Math.max(1, from), Number.MAX_SAFE_INTEGER)) {
    for (const slot of batch) {
      slots.push(slot)
      size += slot.entry.length + slot.header.length
      if (size >= pageBytesMax) break reading
    }
  }
  return encode(slotsShape, slots)
}
