import { expect, test, vi } from 'vitest'
import { DiskSpace } from '../src/store/disk-space.ts'

// These figures are from a real disk, which `df` showed as 78 % full. The file system reserved 149 GiB of it.
vi.mock('node:fs/promises', () => ({ statfs: async () => ({ bsize: 2 ** 30, blocks: 252, bfree: 173, bavail: 24 }) }))

test('reserved blocks do not make a disk look full', async () => {
  const disk = new DiskSpace(() => '/journal')
  await disk.measure()
  expect(disk.space).toEqual({ bytes: (79 + 24) * 2 ** 30, freeBytes: 24 * 2 ** 30 })
})
