/** Formats a number with a thin space between thousands, so that it is easy to read in a column. */
export function formatCount(count: number | bigint): string {
  return String(count).replace(/\B(?=(\d{3})+$)/g, '\u202f')
}
