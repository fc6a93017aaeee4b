/**
 * Helpers for the test cases about reclaimed pieces. They provide a store with small pieces, and slots whose content
 * differs at every offset.
 */
import type { Bytes } from '@synod/codec'
import type { LogStore, StoreOperation } from '../log-store.ts'
import type { Index } from '../slot.ts'
import type { LogStoreDisk, StoreFixture } from './log-store-disk.ts'

export const epoch = 1
export const entryBytes = 200
export const reclaimed = { name: 'StoreError', code: 'reclaimed' }

export function entryOf(index: Index): Bytes {
  return Uint8Array.from({ length: entryBytes }, (_, at) => (index * 7 + at * 13 + (at >> 3)) % 251)
}

export function slot(index: Index): StoreOperation {
  return { op: 'slot', epoch, index, header: Uint8Array.of(index % 256), entry: entryOf(index) }
}

export function range(from: Index, to: Index): Index[] {
  return Array.from({ length: to - from + 1 }, (_, at) => from + at)
}

/** Writes the slots from `from` to `to`, both inclusive, and declares them decided. */
export async function append(store: LogStore, from: Index, to: Index): Promise<void> {
  await Promise.all(range(from, to).map((index) => store.write([slot(index), { op: 'decidedThrough', epoch, index }])))
}

export async function openWithSmallPieces(
  { newDisk, newStore }: StoreFixture,
  disk?: LogStoreDisk,
): Promise<{ readonly disk: LogStoreDisk; readonly store: LogStore }> {
  const on = disk ?? (await newDisk(4096))
  const store = await newStore(on)
  await store.open('n1')
  return { disk: on, store }
}
