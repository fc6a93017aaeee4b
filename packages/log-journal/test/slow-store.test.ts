/** An inner store has a timeout for each write. So the journal copies a backlog in several writes. */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { StoreError, type LogStore, type StoreOperation } from '@synod/log'
import { MemoryDisk, memoryLogStore } from '@synod/log/memory'
import { journaledLogStore } from '@synod/log-journal'
import { expect, onTestFinished, test, vi } from 'vitest'

const MiB = 1024 * 1024
const slot = (index: number, fill: number, bytes = 3 * MiB): StoreOperation => {
  return { op: 'slot', epoch: 1, index, header: new Uint8Array(0), entry: new Uint8Array(bytes).fill(fill) }
}

/** These writes are copied in three batches. Later writes overwrite and truncate the slots of earlier writes. */
const backlog = (): StoreOperation[][] => [
  [slot(1, 1), { op: 'decidedThrough', epoch: 1, index: 1 }],
  [slot(2, 1), slot(3, 1, 1), slot(4, 1, 1)],
  [{ op: 'truncateFrom', epoch: 1, index: 3 }, slot(3, 2)],
  [slot(2, 2)],
  [slot(4, 3), { op: 'decidedThrough', epoch: 1, index: 3 }],
]
const expected = ['1: 1', '2: 2', '3: 2', '4: 3']

async function contents(store: LogStore): Promise<string[]> {
  const found: string[] = []
  for await (const batch of store.read(1, 1, 10)) found.push(...batch.map(({ index, entry }) => `${index}: ${entry[0]}`))
  return found
}

/** Writes the backlog, and closes the journal. `onCopy` runs before each copy, and may throw to make the copy fail. */
async function copyBacklog(onCopy: (bytes: number, store: LogStore) => Promise<void> | void) {
  const folder = await mkdtemp(join(tmpdir(), 'synod-journal-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true }))
  // The timer of the next copy never fires, so nothing is copied until the test asks for it.
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  onTestFinished(() => void vi.useRealTimers())
  const disk = new MemoryDisk()
  const inner = memoryLogStore(disk)
  const warnings: string[] = []
  const store = journaledLogStore(inner, { folder, warn: (message) => warnings.push(message) })
  await store.open('n1')
  await store.write([slot(1, 0, 1)])
  const write = inner.write.bind(inner)
  inner.write = async (operations) => {
    const bytes = operations.reduce((sum, operation) => sum + (operation.op === 'slot' ? operation.entry.length : 0), 0)
    await onCopy(bytes, store)
    await write(operations)
  }
  for (const operations of backlog()) await store.write(operations)
  // A repair first copies everything. Its error is ignored, because the disk's contents show whether a copy failed.
  await store.repair(1, []).catch(() => {})
  await store.close()
  return { disk, folder, warnings }
}

test('a backlog is copied in writes of at most 8 MiB, and reads between them return the latest slots', async () => {
  const copies: { MiB: number; contents: string[] }[] = []
  const { disk } = await copyBacklog(async (bytes, store) => {
    copies.push({ MiB: Math.floor(bytes / MiB), contents: await contents(store) })
  })
  expect(copies).toEqual([6, 6, 3].map((size) => ({ MiB: size, contents: expected })))
  expect(disk.slots(1, 1, 10, Infinity).map(({ index, entry }) => `${index}: ${entry[0]}`)).toEqual(expected)
})

test('closing warns if the inner store lacks acknowledged writes, and only then', async () => {
  expect((await copyBacklog(() => {})).warnings).toEqual([])
  const { warnings } = await copyBacklog(() => {
    throw new StoreError('unavailable', 'the database has stalled')
  })
  expect(warnings).toEqual([expect.stringMatching(/only in the journal/)])
})

test('if the inner store fails in the middle of a backlog, the next start restores the rest from the journal', async () => {
  let copies = 0
  const { disk, folder } = await copyBacklog(() => {
    if (++copies > 1) throw new StoreError('unavailable', 'the database has stalled')
  })
  expect(disk.slots(1, 1, 10, Infinity).map(({ entry }) => entry[0])).toEqual([1, 1, 1, 1])
  const store = journaledLogStore(memoryLogStore(disk), { folder })
  expect((await store.open('n1')).setBack).toBeUndefined()
  expect(await contents(store)).toEqual(expected)
  await store.close()
})
