/** A disk or a link counts as broken if it takes longer than this to handle one mebibyte. */
const mebibyteMs = 1000

/**
 * Returns the extra time to wait for a large entry, in milliseconds. For less than a mebibyte, the normal timeouts are
 * long enough.
 */
export function largeEntryDelayMs(bytes: number): number {
  return Math.floor(bytes / 2 ** 20) * mebibyteMs
}
