/**
 * Returns how long to wait after this many failures in a row. The pause starts at `first` and doubles with each
 * failure, up to `max`. Up to half of the pause is random, so that clients do not retry in lockstep.
 */
export function backOff(failures: number, first: number, max: number): number {
  return Math.min(first * 2 ** (failures - 1), max) * (0.5 + Math.random() / 2)
}
