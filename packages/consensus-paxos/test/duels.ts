/** Three proposers without a leader compete at random. Every proposal that a node issues or accepts is recorded. */
import type { Effect } from '@synod/consensus'
import { decodeSlotHeader, type Ballot, type PaxosMessage } from '@synod/consensus-paxos'
import * as fc from 'fast-check'
import { expect } from 'vitest'
import { Lab, name, value } from './lab.ts'
import { isBelow } from './oracle.ts'
import { RecordedCore } from './transcripts/recorded-core.ts'

export interface Proposal {
  readonly index: number
  readonly number: Ballot
  readonly value: string
}

export interface Accepted extends Proposal {
  readonly node: string
}

/**
 * A lab that records, in order, every proposal that its nodes issue (by sending an accept message) or accept (by
 * writing it).
 */
export class Observed {
  readonly lab = new Lab({ mode: 'basic' })
  readonly issued: { readonly proposal: Proposal; readonly acceptedBefore: readonly Accepted[] }[] = []
  readonly accepted: Accepted[] = []

  constructor() {
    for (const node of this.lab.nodes.values()) {
      node.core = new RecordedCore(node.running, ({ effects }) => {
        for (const { effect } of effects) this.#observe(node.id, effect)
      })
    }
    this.lab.flow()
  }

  #observe(node: string, effect: Effect<PaxosMessage>): void {
    if (effect.kind === 'send' && effect.message.kind === 'accept') {
      const { ballot: number, slots } = effect.message
      for (const { index, entry } of slots)
        this.issued.push({ proposal: { index, number, value: name(entry) }, acceptedBefore: [...this.accepted] })
    }
    if (effect.kind !== 'persist') return
    for (const operation of effect.operations) {
      if (operation.op !== 'slot') continue
      const { accepted: number } = decodeSlotHeader(operation.header, [...this.lab.nodes.keys()])
      const { index, entry } = operation
      const isKnown = this.accepted.some((one) => one.node === node && one.index === index && isSame(one.number, number))
      if (number.round > 0 && !isKnown) this.accepted.push({ node, index, number, value: name(entry) })
    }
  }

  /** A proposal is chosen if two of the three nodes have accepted it. */
  chosen(): readonly Proposal[] {
    return this.accepted.filter(
      (one) => this.accepted.filter((other) => other.index === one.index && isSame(other.number, one.number)).length >= 2,
    )
  }
}

function isSame(left: Ballot, right: Ballot): boolean {
  return !isBelow(left, right) && !isBelow(right, left)
}

/**
 * Lets three proposers compete for one or two slots in random steps, many times. `holds` checks the result of each run.
 */
export async function inEveryDuel(holds: (observed: Observed) => void): Promise<void> {
  let chosen = 0
  let issued = 0
  await fc.assert(
    fc.property(fc.array(fc.nat(999), { minLength: 40, maxLength: 250 }), (choices) => {
      const observed = new Observed()
      const { lab } = observed
      for (const node of lab.nodes.values()) node.offer(value(`of ${node.id}`))
      for (const choice of choices) {
        const [packet] = lab.pool.splice(choice % Math.max(1, lab.pool.length), 1)
        if (packet !== undefined && choice % 9 !== 0) lab.deliver(packet)
        const id = `n${(choice % 3) + 1}`
        if (choice % 2 === 0) lab.node(id).sync()
        if (choice % 5 === 0) lab.tick(choice % 60, [id])
      }
      if (observed.chosen().length > 0) chosen++
      issued += observed.issued.length
      holds(observed)
    }),
    { numRuns: 150 },
  )
  expect(chosen, 'duels in which something was chosen').toBeGreaterThan(40)
  expect(issued, 'proposals').toBeGreaterThan(200)
}
