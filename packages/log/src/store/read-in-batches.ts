import type { Index } from '../slot.ts'

/**
 * Yields the batches of a store's `read` or `readKept`. `batchFrom` returns the next batch in ascending order, starting
 * at the given index. An empty batch ends the read.
 */
export async function* readInBatches<T extends { readonly index: Index }>(
  from: Index,
  to: Index,
  batchFrom: (next: Index) => readonly T[] | Promise<readonly T[]>,
): AsyncIterable<readonly T[]> {
  for (let next = from; next <= to;) {
    const batch = await batchFrom(next)
    const last = batch.at(-1)
    if (last === undefined) return
    yield batch
    next = last.index + 1
  }
}
