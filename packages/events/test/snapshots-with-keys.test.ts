import type { MachineSnapshots } from '@synod/log'
import { expect, test, vi } from 'vitest'
import { snapshotsWithKeys } from '../src/subjects/tree-pages.ts'

test('a snapshot is released if the files of the keys cannot be read', async () => {
  const release = vi.fn(async () => {})
  const snapshots = { take: async () => ({ release }) } as unknown as MachineSnapshots
  const pages = (): never => {
    throw new Error('too many open files')
  }
  await expect(snapshotsWithKeys(snapshots, { pages, addPage: async () => {} }).take(async () => {})).rejects.toThrow('too many open files')
  expect(release).toHaveBeenCalledOnce()
})
