/**
 * Splits items into batches. A batch has at most `countMax` items, and at most `bytesMax` bytes unless a single
 * item is larger. No batch is empty.
 */
export function* splitIntoBatches<T>(items: Iterable<T>, countMax: number, bytesMax: number, bytesOf: (item: T) => number): Iterable<T[]> {
  let batch: T[] = []
  let bytes = 0
  for (const item of items) {
    const size = bytesOf(item)
    if (batch.length > 0 && (batch.length === countMax || bytes + size > bytesMax)) {
      yield batch
      batch = []
      bytes = 0
    }
    batch.push(item)
    bytes += size
  }
  if (batch.length > 0) yield batch
}
