import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { logStoreConformance } from '@synod/log/conformance'
import { MemoryDisk, memoryLogStore } from '@synod/log/memory'
import { journaledLogStore } from '@synod/log-journal'
import { expect, onTestFinished, test } from 'vitest'

logStoreConformance({
  name: 'a journal before a store in memory',
  async create(pieceBytes) {
    const folder = await mkdtemp(join(tmpdir(), 'synod-journal-'))
    const disk = new MemoryDisk(pieceBytes === undefined ? {} : { pieceBytes })
    return {
      store: () => journaledLogStore(memoryLogStore(disk), { folder, segmentBytes: 64 * 1024 }),
      damage: async (epoch, index, how) => (how === 'gone' ? disk.lose(epoch, index) : disk.damage(epoch, index)),
      dispose: () => rm(folder, { recursive: true, force: true }),
    }
  },
})

test('a store that is closed while it opens keeps no lock', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'synod-journal-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true }))
  let locks = 0
  const lock = (): { release(): void } => {
    locks++
    return { release: () => void locks-- }
  }
  const store = journaledLogStore(memoryLogStore(new MemoryDisk()), { folder, lock })
  await Promise.all([expect(store.open('n1')).rejects.toMatchObject({ code: 'closed' }), store.close()])
  expect(locks).toBe(0)
})
