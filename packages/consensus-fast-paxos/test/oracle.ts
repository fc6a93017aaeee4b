/**
 * An oracle that throws if a rule of Fast Paxos is broken. It shares no code with the core, except for the codec of
 * slot headers. docs/planted-faults.md explains the bug numbers.
 */
import { bytesToHex } from '@synod/codec'
import { noop, Oracle as AnyOracle } from '@synod/consensus/lab'
import { majorityAndFast, type FastQuorums } from '@synod/consensus/quorums'
import { decodeSlotHeader, type Ballot, type FastPaxosMessage } from '@synod/consensus-fast-paxos'
import type { StoreOperation } from '@synod/log'

function text(ballot: Ballot): string {
  return `${ballot.round}.${ballot.node}.${ballot.boot}`
}

function isBelow(left: Ballot, right: Ballot): boolean {
  if (left.round !== right.round) return left.round < right.round
  if (left.node !== right.node) return left.node < right.node
  return left.boot < right.boot
}

export class Oracle extends AnyOracle<FastPaxosMessage> {
  readonly #quorums: FastQuorums
  /** The accepted entry for each index and ballot (`index/ballot`), and the nodes that have had it on disk. */
  readonly #accepted = new Map<string, { entry: string; nodes: Set<string> }>()
  /** For each node and index (`node/index`), the entry that the node voted for in the fast round. */
  readonly #fastVotes = new Map<string, string>()
  /** For each node and index (`node/index`), the highest promise that the node has sent. */
  readonly #promised = new Map<string, Ballot>()
  readonly chosen = new Map<number, string>()
  /** The index at which each entry is decided. */
  readonly #places = new Map<string, number>()

  constructor(members: readonly string[]) {
    super()
    this.#quorums = majorityAndFast(members)
  }

  override onDurable(node: string, operations: readonly StoreOperation[]): void {
    for (const operation of operations) {
      if (operation.op !== 'slot') continue
      const { accepted } = decodeSlotHeader(operation.header, this.#quorums.members)
      if (accepted.round > 0) this.#onVote(node, operation.index, accepted, bytesToHex(operation.entry))
    }
  }

  #onVote(node: string, index: number, ballot: Ballot, entry: string): void {
    const key = `${index}/${text(ballot)}`
    const votes = this.#accepted.get(key) ?? { entry, nodes: new Set() }
    this.#accepted.set(key, votes)
    if (votes.entry !== entry) throw new Error(`two values under one ballot: ${key}`)
    votes.nodes.add(node)
    const isFast = ballot.round === 1
    if (isFast) {
      const before = this.#fastVotes.get(`${node}/${index}`) ?? key
      if (before !== key) throw new Error(`${node} voted for ${key} after ${before}`)
      this.#fastVotes.set(`${node}/${index}`, key)
    }
    if (!(isFast ? this.#quorums.fast(votes.nodes) : this.#quorums.phase2(votes.nodes))) return
    const chosen = this.chosen.get(index) ?? entry
    if (chosen !== entry) throw new Error(`two values chosen at ${index}: ${chosen} and ${entry}`)
    this.chosen.set(index, entry)
  }

  /** Bug 9: an entry is only learned if it was chosen. Bug 25: an entry that was offered once is decided once. */
  override onDecide(node: string, index: number, entry: Uint8Array): void {
    const hex = bytesToHex(entry)
    if (this.chosen.get(index) !== hex) throw new Error(`${node} learned ${hex} at ${index}, which was not chosen`)
    const place = this.#places.get(hex) ?? index
    if (place !== index && hex !== bytesToHex(noop)) throw new Error(`${hex} is decided at ${place} and at ${index}`)
    this.#places.set(hex, place)
    super.onDecide(node, index, entry)
  }

  /** Bugs 4, 5 and 8: once a node has sent a promise, it must not send a vote or promise with a lower ballot. */
  override onRelease(node: string, message: FastPaxosMessage): void {
    if (message.kind !== 'promise' && message.kind !== 'accepted') return
    const key = `${node}/${message.index}`
    const promised = this.#promised.get(key)
    if (promised !== undefined && isBelow(message.ballot, promised))
      throw new Error(`${node} says ${message.kind} under ${text(message.ballot)} after it said ${text(promised)}`)
    this.#promised.set(key, message.ballot)
  }
}
