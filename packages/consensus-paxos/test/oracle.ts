/**
 * An oracle that throws if a rule of Paxos is broken. It shares no code with the core, except for the codec of slot
 * headers.
 */
import { bytesToHex } from '@synod/codec'
import { Oracle as AnyOracle } from '@synod/consensus/lab'
import { decodeSlotHeader, type Ballot, type PaxosMessage } from '@synod/consensus-paxos'
import type { Quorums } from '@synod/consensus'
import type { StoreOperation } from '@synod/log'

export function text(ballot: Ballot): string {
  return `${ballot.round}.${ballot.node}.${ballot.boot}`
}

export function isBelow(left: Ballot, right: Ballot): boolean {
  if (left.round !== right.round) return left.round < right.round
  if (left.node !== right.node) return left.node < right.node
  return left.boot < right.boot
}

export class Oracle extends AnyOracle<PaxosMessage> {
  readonly #quorums: Quorums
  /** The accepted entry for each index and ballot (`index/ballot`), and the nodes that have had it on disk. */
  readonly #accepted = new Map<string, { entry: string; nodes: Set<string> }>()
  readonly #chosen = new Map<number, Set<string>>()
  /** The highest promise that each node has sent. Without a leader, each slot has its own promise. */
  readonly #promised = new Map<string, Ballot>()
  readonly #scope: 'suffix' | 'slot'

  constructor(quorums: Quorums, mode: string) {
    super()
    this.#quorums = quorums
    this.#scope = mode === 'multi' ? 'suffix' : 'slot'
  }

  override onDurable(node: string, operations: readonly StoreOperation[]): void {
    for (const operation of operations) {
      if (operation.op !== 'slot') continue
      const { accepted } = decodeSlotHeader(operation.header, this.#quorums.members)
      if (accepted.round === 0) continue
      const key = `${operation.index}/${text(accepted)}`
      const entry = bytesToHex(operation.entry)
      const votes = this.#accepted.get(key) ?? { entry, nodes: new Set() }
      this.#accepted.set(key, votes)
      if (votes.entry !== entry) throw new Error(`two values under one ballot: ${key}`)
      votes.nodes.add(node)
      if (!this.#quorums.phase2(votes.nodes)) continue
      const chosen = this.#chosen.get(operation.index) ?? new Set()
      this.#chosen.set(operation.index, chosen.add(entry))
      if (chosen.size > 1) throw new Error(`two values chosen at ${operation.index}: ${[...chosen].join(' and ')}`)
    }
  }

  /** Tells the oracle that an entry was chosen by writes that it has not seen. */
  choose(index: number, entry: Uint8Array): void {
    this.#chosen.set(index, new Set([bytesToHex(entry)]))
  }

  /** Bug 9: an entry is only learned if it was chosen. */
  override onDecide(node: string, index: number, entry: Uint8Array): void {
    const hex = bytesToHex(entry)
    if (!this.#chosen.get(index)?.has(hex)) throw new Error(`${node} learned ${hex} at ${index}, which was not chosen`)
    super.onDecide(node, index, entry)
  }

  /** Bugs 3, 4, 5 and 8: once a node has sent a promise, it must not send a vote or promise with a lower ballot. */
  override onRelease(node: string, message: PaxosMessage): void {
    if (message.kind !== 'promise' && message.kind !== 'accepted') return
    const indexes = message.kind === 'promise' ? [message.index] : message.indexes
    for (const key of this.#scope === 'suffix' ? [node] : indexes.map((index) => `${node}/${index}`)) {
      const promised = this.#promised.get(key)
      if (promised !== undefined && isBelow(message.ballot, promised)) {
        throw new Error(`${node} says ${message.kind} under ${text(message.ballot)} after it said ${text(promised)}`)
      }
      this.#promised.set(key, message.ballot)
    }
  }
}
