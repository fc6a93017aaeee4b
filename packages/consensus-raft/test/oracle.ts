/**
 * An oracle that throws if a rule of Raft is broken (figure 3 of the paper). It shares no code with the core, except
 * for the codec of slot headers.
 */
import { bytesToHex } from '@synod/codec'
import type { Quorums } from '@synod/consensus'
import { Oracle as AnyOracle } from '@synod/consensus/lab'
import { decodeTerms, type RaftMessage } from '@synod/consensus-raft'
import type { StoreOperation } from '@synod/log'

export class Oracle extends AnyOracle<RaftMessage> {
  readonly #quorums: Quorums
  /** The terms of the entries on each node's disk, by index. */
  readonly #terms = new Map<string, Map<number, number>>()
  /** The entry for each index and term (`index/term`), with the term of the previous entry. */
  readonly #entries = new Map<string, string>()
  /** For each index and entry (`index/entry`), the nodes that have had the entry on disk. */
  readonly #holders = new Map<string, Set<string>>()
  /**
   * `#leaders` holds the leader of each term. `#votes` holds the candidate that each node voted for in each term
   * (`node/term`).
   */
  readonly #leaders = new Map<number, string>()
  readonly #votes = new Map<string, string>()

  constructor(quorums: Quorums) {
    super()
    this.#quorums = quorums
  }

  /** Checks log matching: if two logs have an entry with the same index and term, they are equal up to this entry. */
  override onDurable(node: string, operations: readonly StoreOperation[]): void {
    const terms = this.#terms.get(node) ?? new Map<number, number>()
    this.#terms.set(node, terms)
    for (const operation of operations) {
      if (operation.op === 'truncateFrom') for (const index of terms.keys()) if (index >= operation.index) terms.delete(index)
      if (operation.op !== 'slot') continue
      const { index, entry } = operation
      const { term } = decodeTerms(operation.header)
      terms.set(index, term)
      const known = this.#entries.get(`${index}/${term}`)
      const found = `${bytesToHex(entry)} after term ${terms.get(index - 1) ?? 0}`
      if (known !== undefined && known !== found) throw new Error(`${node} holds ${found} at ${index} of term ${term}, another ${known}`)
      this.#entries.set(`${index}/${term}`, found)
      const key = `${index}/${bytesToHex(entry)}`
      this.#holders.set(key, (this.#holders.get(key) ?? new Set()).add(node))
    }
  }

  override onDecide(node: string, index: number, entry: Uint8Array): void {
    const holders = this.#holders.get(`${index}/${bytesToHex(entry)}`) ?? new Set()
    if (!this.#quorums.phase2(holders)) throw new Error(`${node} decides index ${index}, which only ${[...holders].join()} ever had`)
    super.onDecide(node, index, entry)
  }

  /** Checks that each node votes for only one candidate in each term, and that each term has only one leader. */
  override onRelease(node: string, message: RaftMessage, to: string): void {
    if (message.kind === 'append' || message.kind === 'heartbeat') {
      const leader = this.#leaders.get(message.term) ?? node
      if (leader !== node) throw new Error(`${leader} and ${node} lead term ${message.term}`)
      this.#leaders.set(message.term, node)
    }
    const isCandidate = message.kind === 'requestVote' && !message.isPreVote
    const voter = isCandidate ? `${node}/${message.term}` : undefined
    if (voter !== undefined) this.#vote(voter, node)
    // A pre-vote does not count as a vote, because the node that grants it has not entered the term that the candidate
    // asked about.
    if (message.kind === 'vote' && message.granted && this.#asked.has(`${to}/${message.boot}/${message.attempt}`))
      this.#vote(`${node}/${message.term}`, to)
    if (isCandidate) this.#asked.add(`${node}/${message.boot}/${message.attempt}`)
  }

  /** The requests for real votes, not pre-votes. */
  readonly #asked = new Set<string>()

  #vote(voter: string, candidate: string): void {
    const before = this.#votes.get(voter) ?? candidate
    if (before !== candidate) throw new Error(`${voter} votes for ${candidate} after ${before}`)
    this.#votes.set(voter, candidate)
  }
}
