/**
 * The events for the test that kills service instances, and the value that the test's projection computes from them.
 */
export interface Placed {
  readonly type: 'Placed'
  readonly data: { readonly n: number }
}

const modulus = 1_000_003

/** Folds the next number `n` of a stream into a running hash. The result depends on the order of the events. */
export function fold(old: number, n: number): number {
  return (old * 31 + n) % modulus
}

/** The SQL equivalent of `fold`, for the existing row `old` and the new row `excluded`. */
export const foldSql = `(old.fold * 31 + excluded.fold) % ${modulus}`
