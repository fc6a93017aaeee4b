import { mkdtemp, readdir, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { StoreError, type StoreOperation } from '@synod/log'
import { logStoreConformance } from '@synod/log/conformance'
import { MemoryDisk, memoryLogStore } from '@synod/log/memory'
import { journaledLogStore, openSegment, type SegmentFile } from '@synod/log-journal'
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
    return {
      release: () => {
        locks--
      },
    }
  }
  const store = journaledLogStore(memoryLogStore(new MemoryDisk()), { folder, lock })
  await Promise.all([expect(store.open('n1')).rejects.toMatchObject({ code: 'closed' }), store.close()])
  expect(locks).toBe(0)
})

test('a store that is closed while its database opens does not take over the journal', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'synod-journal-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true }))
  const inner = memoryLogStore(new MemoryDisk())
  const store = journaledLogStore(inner, { folder })
  const open = inner.open.bind(inner)
  inner.open = async (...owner) => {
    const recovered = await open(...owner)
    await store.close()
    return recovered
  }
  await expect(store.open('n1')).rejects.toMatchObject({ code: 'closed' })
  expect(await readdir(folder)).toEqual([])
})

test('a store that is closed while it begins its first segment leaves no file open', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'synod-journal-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true }))
  let files = 0
  const openFile = (path: string): SegmentFile => {
    const file = openSegment(path)
    files++
    void store.close()
    return {
      write: (...given) => file.write(...given),
      close() {
        files--
        file.close()
      },
    }
  }
  const store = journaledLogStore(memoryLogStore(new MemoryDisk()), { folder, segmentBytes: 64 * 1024, openFile })
  await expect(store.open('n1')).rejects.toMatchObject({ code: 'closed' })
  await store.close()
  expect(files).toBe(0)
})

test('reclaiming a piece does not overtake a pending write to that piece', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'synod-journal-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true }))
  const disk = new MemoryDisk({ pieceBytes: 4 })
  const [store, reopened] = [1, 2].map(() => journaledLogStore(memoryLogStore(disk), { folder, segmentBytes: 64 * 1024 }))
  const slot = (index: number): StoreOperation => ({ op: 'slot', epoch: 1, index, header: Uint8Array.of(1), entry: new Uint8Array(5) })
  await store!.open('n1')
  await store!.write([slot(1), slot(2), slot(3), { op: 'decidedThrough', epoch: 1, index: 3 }])
  await Promise.all([store!.write([slot(1)]), store!.reclaim(1, store!.pieces(1, 2)[0]!, ReadableStream.from([]))])
  await store!.close()
  expect(await reopened!.open('n1')).toMatchObject({ epochs: [{ reclaimedThrough: 1 }] })
  await reopened!.close()
})

test('copying continues after the database has failed to report its checkpoint', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'synod-journal-'))
  const inner = memoryLogStore(new MemoryDisk())
  const store = journaledLogStore(inner, { folder, segmentBytes: 64 * 1024 })
  onTestFinished(() => store.close().then(() => rm(folder, { recursive: true, force: true })))
  const checkpoint = Promise.withResolvers<never>()
  inner.writeAheadLog = () => checkpoint.promise
  const write = (value: number): Promise<void> => store.write([{ op: 'meta', epoch: 1, key: 'key', value: Uint8Array.of(value) }])
  const copied = async (value: number): Promise<void> => {
    await expect.poll(async () => (await inner.meta(1)).get('key')?.[0]).toBe(value)
  }
  await store.open('n1')
  await write(1)
  await write(2)
  await copied(2)
  // The next copy becomes due while the request for the inner store's checkpoint is still pending.
  await write(3)
  await new Promise((resolve) => setTimeout(resolve, 150))
  checkpoint.reject(new StoreError('unavailable', 'the connection was lost'))
  await write(4)
  await copied(4)
})
