import type { ModelState, PaxosModel } from './paxos-model.ts'

export interface ModelStates {
  /** The keys of all reachable states, in the order of the search. */
  readonly keys: ReadonlySet<string>
  /** The number of steps to the furthest state. */
  readonly depth: number
}

const statesMax = 2_000_000

/**
 * Enumerates all reachable states, breadth-first. Throws an error if there are more than `statesMax` states, or if two
 * values are chosen. Two values can be chosen only if some quorums have no node in common.
 */
export function modelStates(model: PaxosModel): ModelStates {
  const initial = model.initial()
  const keys = new Set([model.key(initial)])
  let depth = 0
  let level: ModelState[] = [initial]
  for (;;) {
    const next: ModelState[] = []
    for (const state of level) {
      for (const action of model.actions(state)) {
        const successor = state.slice()
        model.perform(successor, action)
        const key = model.key(successor)
        if (keys.has(key)) continue
        if (keys.size >= statesMax) throw new RangeError(`the model has more than ${statesMax} states; use a smaller one`)
        if (model.chosen(successor).size > 1)
          throw new Error(`two values are chosen after ${depth + 1} steps of the model, because its quorums do not intersect`)
        keys.add(key)
        next.push(successor)
      }
    }
    if (next.length === 0) return { keys, depth }
    level = next
    depth++
  }
}
