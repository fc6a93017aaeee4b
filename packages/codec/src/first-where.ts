/**
 * Binary search: returns the first integer from `low` to `high` - 1 for which the condition holds, or `high` if there
 * is none. If the condition holds for a number, it has to hold for all higher ones.
 */
export function firstWhere(low: number, high: number, condition: (at: number) => boolean): number {
  let from = low
  let to = high
  while (from < to) {
    const middle = (from + to) >>> 1
    if (condition(middle)) to = middle
    else from = middle + 1
  }
  return from
}
