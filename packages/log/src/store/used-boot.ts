/**
 * If a store is an older copy, its journal uses a higher boot number than the store does. The journal saves that number
 * as a value of epoch 0, so that the store never repeats it, even if the journal is removed.
 */
import { ByteReader, ByteWriter, type Bytes } from '@synod/codec'
import type { StoreOperation } from '../log-store.ts'

export const usedBootKey = 'used_boot'

export function usedBootOperation(boot: number): StoreOperation {
  return { op: 'meta', epoch: 0, key: usedBootKey, value: new ByteWriter(8).u53(boot).finish() }
}

/** Returns the boot number of a store that is being opened, given its last boot number and its values of epoch 0. */
export function nextBoot(last: number, values: ReadonlyMap<string, Bytes> | undefined): number {
  const used = values?.get(usedBootKey)
  return Math.max(last, used === undefined ? 0 : new ByteReader(used).u53()) + 1
}
