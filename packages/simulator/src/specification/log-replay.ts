/**
 * Part (B) of the specification: the log, which is built on top of the individual slots. A node applies the decisions
 * that it knows, in order and without gaps, and everything that it has applied is on its disk. `checkers/log-model.ts`
 * checks which entries are executed.
 */
import type { Index } from '@synod/log'
import type { NodeId } from '@synod/codec'
import type { SlotReplay } from './slot-replay.ts'
import type { HeldSlot } from './specification-event.ts'

interface NodeLog {
  /** The decisions that the node knows: all slots up to `learnedThrough`, and those in `learned`. */
  learnedThrough: Index
  readonly learned: Set<Index>
  /** The last index that the state machine has applied since the node started. Undefined if it has applied none. */
  last: Index | undefined
  /** The highest index that the state machine ever applied. */
  high: Index
}

export class LogReplay {
  readonly #slot: (index: Index) => SlotReplay | undefined
  readonly #nodes = new Map<NodeId, NodeLog>()
  #chosenThrough: Index = 0
  #applied = 0

  constructor(slot: (index: Index) => SlotReplay | undefined) {
    this.#slot = slot
  }

  get applied(): number {
    return this.#applied
  }

  /** True if every slot up to this one has a chosen value. */
  chosenThrough(index: Index): boolean {
    while (this.#chosenThrough < index && this.#slot(this.#chosenThrough + 1)?.isChosen === true) this.#chosenThrough++
    return this.#chosenThrough >= index
  }

  learn(node: NodeId, index: Index): void {
    this.#node(node).learned.add(index)
  }

  /** True if the node knows the decision of this slot. */
  knows(name: NodeId, index: Index): boolean {
    const node = this.#node(name)
    return index <= node.learnedThrough || node.learned.has(index)
  }

  /** Records that the node applies this slot. Returns the reason if that step is not allowed, or undefined if it is. */
  apply(name: NodeId, index: Index): string | undefined {
    const node = this.#node(name)
    if (!this.knows(name, index)) return 'it does not know that this slot is decided'
    if (node.last === undefined ? index > node.high + 1 : index !== node.last + 1)
      return `it had applied slots up to ${node.last ?? node.high}, and this is not the next one`
    node.last = index
    node.high = Math.max(node.high, index)
    this.#applied++
    return undefined
  }

  /**
   * Records a restart. The state machine may restart from any of its earlier states, and then has to apply the later
   * slots again. So every slot that it ever applied must still be on disk. The node knows the decisions up to
   * `decidedThrough`, and must learn the others again.
   */
  restart(name: NodeId, decidedThrough: Index, slots: readonly HeldSlot[]): string | undefined {
    const node = this.#node(name)
    const held = new Map(slots.map(({ index, value }) => [index, value]))
    for (let index = decidedThrough + 1; index <= node.high; index++) {
      const value = held.get(index)
      if (value === undefined || this.#slot(index)?.hasChosen(value) !== true)
        return `it had applied slot ${index}, which is not on its disk`
    }
    node.learnedThrough = decidedThrough
    node.learned.clear()
    node.last = undefined
    return undefined
  }

  #node(name: NodeId): NodeLog {
    return this.#nodes.getOrInsertComputed(name, () => ({ learnedThrough: 0, learned: new Set(), last: undefined, high: 0 }))
  }
}
