/**
 * Returns how long to wait after this many failures in a row, in milliseconds. The pause doubles with each failure, up
 * to `max`. Up to half of the pause is random, so that several instances do not try again at the same time.
 */
export function backOff(failures: number, first: number, max: number): number {
  return Math.min(first * 2 ** (failures - 1), max) * (1 - Math.random() / 2)
}
