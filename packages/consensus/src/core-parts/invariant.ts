/**
 * Stops the node if an invariant is violated, because continuing could make the nodes disagree. These checks also run
 * in production.
 */
export function invariant(holds: boolean, broken: () => string): asserts holds {
  if (!holds) throw new Error(`an invariant of consensus is broken: ${broken()}`)
}
