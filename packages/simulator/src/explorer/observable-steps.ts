/**
 * Finds the steps that other nodes can observe, meaning those that send or decide something new. All other steps are
 * "silent", for example receiving the first of several promises. A silent step can just as well be taken later,
 * because messages can be delivered at any time. So the search postpones a silent step until the same node needs
 * it for an observable step. The search still reaches every possible message and decision.
 */
import type { SpecificationEvent } from '../specification/specification-event.ts'
import type { NodeTable } from './node-table.ts'
import { freshOf, sorted } from './sent-messages.ts'

/** A step that other nodes can observe, combined with the silent steps that lead up to it. */
export interface NodeStep {
  readonly to: number
  /** The items (messages, decisions and events) of this step that are not yet in the node's view. */
  readonly items: string
  readonly events: readonly SpecificationEvent[]
  readonly inputs: readonly number[]
  readonly broken: string | undefined
}

/**
 * A state that the node can reach without sending or deciding anything new. Other nodes cannot notice such a change.
 */
interface SilentState {
  readonly number: number
  readonly depth: number
  /** The last step of each shortest path to this state. */
  readonly before: { readonly from: SilentState; readonly input: number }[]
}

/**
 * Returns the inputs that a node can receive. `number` identifies the node's state, and `view` contains the items that
 * concern the node.
 */
type InputsOf = (number: number, view: string) => readonly number[]

/**
 * Returns all steps individually, without combining them. Tests compare the reduced search with a search that uses
 * these steps.
 */
export function singleSteps(nodes: NodeTable, number: number, view: string, inputsOf: InputsOf): NodeStep[] {
  return inputsOf(number, view).flatMap((input) => {
    const step = nodes.transition(number, input)
    return step.isOutOfBounds || (freshOf(step.items, view) === '' && isIdle(nodes, input, step.to)) ? [] : [{ ...step, inputs: [input] }]
  })
}

export function observableSteps(nodes: NodeTable, first: number, view: string, inputsOf: InputsOf): NodeStep[] {
  const silent = new Map<number, SilentState>([[first, { number: first, depth: 0, before: [] }]])
  const steps = new Map<string, NodeStep>()
  for (const state of silent.values()) {
    for (const input of inputsOf(state.number, view)) {
      const { to, items, events, isOutOfBounds, broken } = nodes.transition(state.number, input)
      if (isOutOfBounds) continue
      if (broken !== undefined) return [{ to, items, events, inputs: [...pathTo(state), input], broken }]
      const fresh = freshOf(items, view)
      if (fresh === '') {
        if (isIdle(nodes, input, to)) continue
        const known = silent.get(to)
        if (known === undefined) silent.set(to, { number: to, depth: state.depth + 1, before: [{ from: state, input }] })
        else if (known.depth === state.depth + 1) known.before.push({ from: state, input })
        continue
      }
      const key = `${to} ${fresh}`
      if (steps.has(key) || state.before.some(({ from, input: last }) => commutes(from.number, last, input, to, fresh))) continue
      steps.set(key, { to, items: fresh, events, inputs: [...pathTo(state), input], broken })
    }
  }
  return [...steps.values()]

  /**
   * True if the silent input `last` can be postponed until after `input`. This requires that `input` has the same
   * effect in either order. Also, `last` must still be possible after `input`, and must still be silent.
   */
  function commutes(from: number, last: number, input: number, to: number, fresh: string): boolean {
    if (!inputsOf(from, view).includes(input)) return false
    const earlier = nodes.transition(from, input)
    if (earlier.isOutOfBounds || earlier.broken !== undefined || freshOf(earlier.items, view) !== fresh) return false
    const seen = sorted(view + fresh)
    if (!inputsOf(earlier.to, seen).includes(last)) return false
    const later = nodes.transition(earlier.to, last)
    return later.to === to && later.broken === undefined && freshOf(later.items, seen) === ''
  }
}

/**
 * True if the input only lets time pass, and leaves the node with no pending writes. The search does not continue from
 * such a step, unless the step sent or decided something new.
 */
function isIdle(nodes: NodeTable, input: number, to: number): boolean {
  return nodes.inputAt(input).kind === 'wait' && !nodes.at(to).hasWrites
}

function pathTo({ before }: SilentState): number[] {
  const [last] = before
  return last === undefined ? [] : [...pathTo(last.from), last.input]
}
