/**
 * The term, the vote and the log of this node. The log contains all undecided entries and the newest decided ones, so
 * that followers that are slightly behind can be served from memory. The runtime has the older entries.
 */
import { ByteReader, type Bytes, ByteWriter, MalformedError, type NodeId } from '@synod/codec'
import type { ProtocolOptions } from '@synod/consensus'
import { invariant, type Outbox } from '@synod/consensus/core-parts'
import type { Index, StoreOperation } from '@synod/log'
import type { RaftMessage, TermEntry } from './messages.ts'
import type { Settings } from './settings.ts'

interface HeldEntry extends TermEntry {
  /**
   * The total size of all entries up to and including this one. Only differences between these numbers are meaningful.
   */
  readonly bytesThrough: number
}

export interface LogState {
  term: number
  votedFor: NodeId | undefined
  /** The last entry before the ones in `entries`. */
  base: { index: Index; term: number; bytesThrough: number }
  /** The entries after the base, in ascending order and without gaps. */
  entries: Map<Index, HeldEntry>
  /**
   * The first stale slot: one that is still in the store, but is no longer part of the log. The next write removes this
   * slot and all later ones.
   */
  staleFrom: Index | undefined
  decidedThrough: Index
}

const termKey = 'term'
const version = 1

/**
 * The terms of an entry and of its predecessor. They are used to check that stored entries connect to the log before
 * them.
 */
export interface EntryTerms {
  readonly term: number
  readonly previousTerm: number
}

/** header = version u8 · term u53 · previous term u53. Throws a MalformedError if the header is invalid. */
export function decodeTerms(header: Bytes): EntryTerms {
  const reader = new ByteReader(header)
  const format = reader.u8()
  if (format !== version) throw new MalformedError(`a Raft header has version ${format}, but this build only knows version ${version}`)
  const terms = { term: reader.u53(), previousTerm: reader.u53() }
  reader.end()
  return terms
}

/** Throws a MalformedError if the store was written in a different format. */
export function recoverLog({ recovered, members }: ProtocolOptions): LogState {
  const { decidedThrough, decidedHeader, meta, window } = recovered
  invariant(decidedThrough === 0 || decidedHeader !== undefined, () => `the term of the decided index ${decidedThrough} is unknown`)
  const baseTerm = decidedHeader === undefined ? 0 : decodeTerms(decidedHeader).term
  const base = { index: decidedThrough, term: baseTerm, bytesThrough: 0 }
  const state: LogState = { term: baseTerm, votedFor: undefined, base, entries: new Map(), staleFrom: undefined, decidedThrough }
  const [first] = window
  if (first !== undefined && /* @fault raft-suffix-of-another-log-kept-first */ decodeTerms(first.header).previousTerm !== baseTerm) {
    // The stored entries in `window` do not connect to the decided log, because a snapshot has replaced the entries
    // before them. They can never be decided, so discard them.
    state.staleFrom = first.index
  } else {
    let [before, bytesThrough] = [baseTerm, 0]
    for (const { index, header, entry } of window) {
      const { term, previousTerm } = decodeTerms(header)
      const fits =
        index === decidedThrough + state.entries.size + 1 && /* @fault raft-suffix-of-another-log-kept-rest */ previousTerm === before
      invariant(fits, () => `the stored log is inconsistent at index ${index}`)
      before = term
      bytesThrough += entry.length
      state.entries.set(index, { term, entry, bytesThrough })
    }
  }
  const stored = meta.get(termKey)
  if (stored === undefined) return state
  const reader = new ByteReader(stored)
  const [term, votedFor] = [reader.u53(), members[reader.u16() - 1]]
  reader.end()
  // Ignore the stored term and vote if a snapshot has brought decisions from a later term.
  return term < baseTerm ? state : { ...state, term, votedFor }
}

export class RaftLog {
  readonly #options: ProtocolOptions
  readonly #settings: Settings
  readonly #state: LogState
  readonly #outbox: Outbox<RaftMessage>

  constructor(options: ProtocolOptions, settings: Settings, state: LogState, outbox: Outbox<RaftMessage>) {
    this.#options = options
    this.#settings = settings
    this.#state = state
    this.#outbox = outbox
  }

  get term(): number {
    return this.#state.term
  }

  get votedFor(): NodeId | undefined {
    return this.#state.votedFor
  }

  get first(): Index {
    return this.#state.base.index + 1
  }

  get last(): Index {
    return this.#state.base.index + this.#state.entries.size
  }

  get decidedThrough(): Index {
    return this.#state.decidedThrough
  }

  /** Returns the term of the entry at this index, or undefined if the entry is not in memory. */
  termAt(index: Index): number | undefined {
    const { base, entries } = this.#state
    return index === base.index ? base.term : entries.get(index)?.term
  }

  /** The size of the entries after `from`, up to and including `to`. */
  bytesBetween(from: Index, to: Index): number {
    return this.#bytesThrough(to) - this.#bytesThrough(from)
  }

  /**
   * Returns as many entries as fit into `bytesMax`, starting at `from`. The first entry is included even if it is too
   * large.
   */
  slice(from: Index, bytesMax: number): TermEntry[] {
    const slice: TermEntry[] = []
    for (let index = from; index <= this.last; index++) {
      if (slice.length > 0 && this.bytesBetween(from - 1, index) > bytesMax) break
      const { term, entry } = this.#state.entries.get(index)!
      slice.push({ term, entry })
    }
    return slice
  }

  /**
   * Whether a log with this last entry is at least as up to date as this log (the election restriction, Raft paper,
   * section 5.4.1).
   */
  isCoveredBy(last: Index, lastTerm: number): boolean {
    const ownTerm = this.termAt(this.last) ?? 0
    // @fault raft-votes-for-any-log
    return lastTerm > ownTerm || (lastTerm === ownTerm && last >= this.last)
  }

  /** Enters a term, and records this node's vote if it has cast one. A node has only one vote in each term. */
  enter(term: number, votedFor: NodeId | undefined): void {
    const state = this.#state
    invariant(
      term > state.term || (term === state.term && state.votedFor === undefined),
      () => `the node entered term ${term} with a vote for ${votedFor}, after term ${state.term} with a vote for ${state.votedFor}`,
    )
    state.term = term
    state.votedFor = votedFor
    const value = new ByteWriter(16).u53(term).u16(votedFor === undefined ? 0 : this.#options.members.indexOf(votedFor) + 1)
    // @fault raft-vote-not-persisted
    this.#persist([{ op: 'meta', epoch: this.#options.epoch, key: termKey, value: value.finish() }])
  }

  /**
   * Writes a leader's entries after `previous`. This log must already match the leader's up to that index. If an
   * existing entry differs, it is removed together with all later ones.
   */
  write(previous: Index, entries: readonly TermEntry[]): void {
    const known = entries.findIndex(({ term }, at) => /* @fault raft-late-append-truncates */ this.termAt(previous + 1 + at) !== term)
    if (known !== -1) this.#persist(this.#replace(previous + 1 + known, entries.slice(known)))
  }

  /** Records that everything up to this index is decided. */
  decide(through: Index): void {
    const state = this.#state
    while (state.decidedThrough < through) {
      const index = ++state.decidedThrough
      const { entry } = state.entries.get(index)!
      this.#outbox.emit({ kind: 'decide', index, header: this.#header(index), entry })
    }
    this.#dropTail()
  }

  /**
   * Adds the next decided entry, which came from a peer. The entry is stored and marked as decided in a single write.
   * With two writes, a crash could leave the entry stored but not marked, and a leader of an older term could then
   * overwrite it. This node may still follow such a leader if it has not yet seen the term in which the entry was
   * decided.
   */
  learn(index: Index, learned: TermEntry): void {
    const operations = this.termAt(index) === learned.term ? [this.#operation(index, learned.entry)] : this.#replace(index, [learned])
    // @fault raft-learned-not-told-decided
    this.#persist(operations, index)
    this.decide(index)
  }

  #replace(from: Index, entries: readonly TermEntry[]): StoreOperation[] {
    const state = this.#state
    const { epoch } = this.#options
    const operations: StoreOperation[] = []
    if (from <= this.last) {
      // @fault raft-truncation-unchecked
      invariant(from > state.decidedThrough, () => `index ${from} is decided, but was about to be truncated`)
      for (let index = this.last; index >= from; index--) state.entries.delete(index)
      operations.push({ op: 'truncateFrom', epoch, index: from })
    }
    for (const { term, entry } of entries) {
      const index = this.last + 1
      const bytesThrough = this.#bytesThrough(this.last) + entry.length
      state.entries.set(index, { term, entry, bytesThrough })
      operations.push(this.#operation(index, entry))
    }
    return operations
  }

  #bytesThrough(index: Index): number {
    return this.#state.entries.get(index)?.bytesThrough ?? this.#state.base.bytesThrough
  }

  #operation(index: Index, entry: Bytes): StoreOperation {
    return { op: 'slot', epoch: this.#options.epoch, index, header: this.#header(index), entry }
  }

  #header(index: Index): Bytes {
    const [term, previousTerm] = [this.termAt(index)!, this.termAt(index - 1)!]
    return new ByteWriter(24).u8(version).u53(term).u53(previousTerm).finish()
  }

  #persist(operations: readonly StoreOperation[], decidedThrough = this.#state.decidedThrough): void {
    const { staleFrom } = this.#state
    this.#state.staleFrom = undefined
    const { epoch } = this.#options
    const all = staleFrom === undefined ? operations : [{ op: 'truncateFrom', epoch, index: staleFrom } as const, ...operations]
    this.#outbox.persist(all, decidedThrough)
  }

  #dropTail(): void {
    const state = this.#state
    const { windowMax, windowBytesMax } = this.#settings
    for (const [index, { term, bytesThrough }] of state.entries) {
      const { decidedThrough, base } = state
      if (decidedThrough - base.index <= windowMax && this.bytesBetween(base.index, decidedThrough) <= windowBytesMax) return
      state.entries.delete(index)
      state.base = { index, term, bytesThrough }
    }
  }
}
