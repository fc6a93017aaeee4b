import { expect, test } from 'vitest'
import { spaceOf } from '../src/store/disk-space.ts'

const gibibyte = 2 ** 30

// These figures are from a real disk, which `df` showed as 78 % full. The file system reserved 149 GiB of it.
test('reserved blocks do not make a disk look full', () => {
  expect(spaceOf({ bsize: gibibyte, blocks: 252, bfree: 173, bavail: 24 })).toEqual({ bytes: 103 * gibibyte, freeBytes: 24 * gibibyte })
})
