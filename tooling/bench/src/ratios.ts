/** The smallest and the largest ratio between two figures that were measured in the same round. */
export interface Spread {
  readonly min: number
  readonly max: number
}

/**
 * Divides each figure by the figure in `others` from the same round, and returns the range of these ratios. Returns
 * undefined if there are fewer than two rounds.
 */
export function spreadOf(figures: readonly number[], others: readonly number[]): Spread | undefined {
  const ratios = figures.map((figure, round) => figure / (others[round] ?? 0)).filter((ratio) => Number.isFinite(ratio))
  return ratios.length < 2 ? undefined : { min: Math.min(...ratios), max: Math.max(...ratios) }
}

/** The range in which a figure meets its goal. */
export interface Bound {
  readonly atLeast?: number
  readonly atMost?: number
}

/** A ratio of 0 or infinity meets no goal, because it means that one of the two stores answered nothing. */
export function isWithin(ratio: number, { atLeast = 0, atMost = Infinity }: Bound): boolean {
  return ratio > 0 && ratio < Infinity && ratio >= atLeast && ratio <= atMost
}

/** Returns a text such as `≥ 2.00 met`. */
export function verdictText(isMet: boolean, bound: Bound): string {
  const text = bound.atLeast === undefined ? `≤ ${bound.atMost?.toFixed(2)}` : `≥ ${bound.atLeast.toFixed(2)}`
  return `${text} ${isMet ? 'met' : 'missed'}`
}
