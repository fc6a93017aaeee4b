import fs from 'node:fs'
import { cp, mkdtemp, open as openFile, readdir, rm, writeFile, stat, type FileHandle } from 'node:fs/promises'
import { syncBuiltinESMExports } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { journaledLogStore, openSegment, type SegmentFile } from '@synod/log-journal'
import type { LogStore, StoreOperation } from '@synod/log'
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { StoreWithHistory } from './store-with-history.ts'

const slot = (index: number): StoreOperation => ({ op: 'slot', epoch: 1, index, header: Uint8Array.of(1), entry: new Uint8Array(1000) })
let database: StoreWithHistory
const stores: LogStore[] = []
let folder: string

beforeEach(async () => {
  database = new StoreWithHistory()
  folder = await mkdtemp(join(tmpdir(), 'synod-journal-'))
})

afterEach(async () => {
  await Promise.all(stores.splice(0).map((store) => store.close()))
  await rm(folder, { recursive: true, force: true })
})

async function open(write: SegmentFile['write'] | undefined, within = folder): Promise<LogStore> {
  const store = journaledLogStore(database.store(), {
    folder: within,
    segmentBytes: 64 * 1024,
    ...(write !== undefined && { openFile: (path) => ({ ...openSegment(path), write }) }),
  })
  stores.push(store)
  await store.open('n1')
  return store
}

/**
 * Returns a fake `write` for a segment. Writing headers and the first record succeeds. For every later record, it calls
 * `wrong`.
 */
function recordsAfterTheFirst(wrong: () => Promise<void>): SegmentFile['write'] {
  let records = 0
  return (_, at) => (at === 0 || ++records === 1 ? Promise.resolve() : wrong())
}

it.each([
  ['ENOSPC', 'disk_full', /free some space/],
  ['EIO', 'unavailable', /check its disk/],
] as const)('a write that fails with %s is not acknowledged, and the store is dead', async (code, expected, message) => {
  const store = await open(
    recordsAfterTheFirst(() => Promise.reject(Object.assign(new Error(`${code}: write`), { code, syscall: 'write' }))),
  )
  // The first write goes to the database, together with the name of the journal.
  await store.write([slot(1)])
  await store.write([slot(2)])
  const writes = await Promise.allSettled([store.write([slot(3)]), store.write([slot(4)])])
  for (const write of writes) expect(write).toMatchObject({ status: 'rejected', reason: { name: 'StoreError', code: expected } })
  await expect(store.write([slot(5)])).rejects.toThrow(message)
})

it('a journal acknowledges nothing once its folder is deleted, and saves earlier acknowledged writes in the database', async () => {
  const store = await open(undefined)
  for (const index of [1, 2]) await store.write([slot(index)])
  await rm(folder, { recursive: true, maxRetries: 5 })
  await expect(store.write([slot(3)])).rejects.toMatchObject({ code: 'unavailable', message: expect.stringMatching(/is gone/) as string })
  await store.close()
  const found: number[] = []
  for await (const slots of (await open(undefined)).read(1, 1, 9)) found.push(...slots.map(({ index }) => index))
  expect(found).toEqual([1, 2])
})

it('a journal acknowledges nothing once its folder is replaced by a copy, as after a move to another disk and back', async () => {
  const store = await open(undefined)
  await store.write([slot(1)])
  const away = await mkdtemp(join(tmpdir(), 'synod-journal-'))
  onTestFinished(() => rm(away, { recursive: true }))
  // Leave out the next segment while it is being prepared, because it may be renamed during the copy.
  await cp(folder, away, { recursive: true, filter: (path) => !path.endsWith('.synod-tmp') })
  await rm(folder, { recursive: true, maxRetries: 5 })
  await cp(away, folder, { recursive: true })
  await expect(store.write([slot(2)])).rejects.toThrow('is gone')
})

it('a disk that hangs makes the store fail before the pending writes use up all memory', async () => {
  const hanging = Promise.withResolvers<void>()
  const store = await open(recordsAfterTheFirst(() => hanging.promise))
  await store.write([slot(1)])
  await store.write([slot(2)])
  const entry = new Uint8Array(8 * 1024 * 1024)
  const failures: unknown[] = []
  for (let index = 3; index < 70; index++)
    store.write([{ op: 'slot', epoch: 1, index, header: Uint8Array.of(1), entry }]).catch((error) => failures.push(error))
  await new Promise(setImmediate)
  hanging.reject(new Error('the test has ended'))
  hanging.promise.catch(() => {})
  expect(failures.at(-1)).toMatchObject({ code: 'unavailable', message: expect.stringContaining('outstandingBytesMax') })
})

it('a disk that fills up during the last write of a new file does not make the journal look damaged', async () => {
  const first = await open(undefined)
  await first.write([slot(1)])
  await first.close()
  // A nearly full disk takes only a part of a write, and reports no error.
  await using handle = await openFile(join(folder, 'owner'))
  const handles = Object.getPrototypeOf(handle) as FileHandle
  const short = vi.spyOn(handles, 'write').mockImplementationOnce(async function (this: FileHandle, buffer) {
    await this.truncate(4096)
    return { bytesWritten: 4096, buffer }
  })
  onTestFinished(() => short.mockRestore())
  await (await open(undefined)).close()
  expect(short).toHaveBeenCalled()
  const again = journaledLogStore(database.store(), { folder })
  stores.push(again)
  expect((await again.open('n1')).setBack).toBeUndefined()
})

it('a disk that was full only while the next segment was prepared does not fail a later write', async () => {
  const failed = Promise.withResolvers<void>()
  let files = 0
  const store = journaledLogStore(database.store(), {
    folder,
    segmentBytes: 8 * 1024,
    openFile(path) {
      if (++files !== 2) return openSegment(path)
      failed.resolve()
      throw Object.assign(new Error('ENOSPC: open'), { code: 'ENOSPC', syscall: 'open' })
    },
  })
  stores.push(store)
  await store.open('n1')
  await failed.promise
  for (let index = 1; index <= 12; index++) await store.write([slot(index)])
  await store.close()
  expect((await readdir(folder)).filter((name) => name.endsWith('.synod-tmp'))).toEqual([])
  const again = journaledLogStore(database.store(), { folder, segmentBytes: 8 * 1024 })
  stores.push(again)
  expect((await again.open('n1')).setBack).toBeUndefined()
})

it('a stalled disk delays acknowledgements, but no reads', async () => {
  const { promise, resolve } = Promise.withResolvers<void>()
  const store = await open(recordsAfterTheFirst(() => promise))
  await store.write([slot(1)])
  await store.write([slot(2)])
  let isAcknowledged = false
  const stalled = store.write([slot(3)]).then(() => (isAcknowledged = true))
  const found: number[] = []
  for await (const slots of store.read(1, 1, 9)) found.push(...slots.map(({ index }) => index))
  expect(found).toEqual([1, 2])
  expect(isAcknowledged).toBe(false)
  expect(store.counters()['commit_under_way_ms']).toBeGreaterThan(0)
  resolve()
  await stalled
})

it('the error for an unusable folder names the setting, and advises moving the journal with all its files', async () => {
  await writeFile(join(folder, 'file'), '')
  await expect(open(undefined, join(folder, 'file', 'journal'))).rejects.toMatchObject({
    code: 'invalid_options',
    message: expect.stringMatching(/move it with all its files.*journal\.folder/) as string,
  })
})

it('a journal reuses its files instead of creating new ones', async () => {
  const store = await open(undefined)
  const filesAfter = async (last: number): Promise<readonly string[]> => {
    for (let index = last - 999; index <= last; index++) await store.write([slot(index)])
    const names = await readdir(folder)
    return Promise.all(names.filter((name) => /segment|spare/.test(name)).map(async (name) => `${(await stat(join(folder, name))).ino}`))
  }
  const first = await filesAfter(1000)
  database.checkpoint = Infinity
  await vi.waitFor(
    async () => {
      await store.write([slot(1)])
      expect((await readdir(folder)).some((name) => name.endsWith('spare'))).toBe(true)
    },
    { timeout: 20_000, interval: 200 },
  )
  const later = await filesAfter(2000)
  expect(later.filter((file) => first.includes(file)).length).toBeGreaterThan(10)
  expect(later.length).toBeLessThan(first.length * 2)
})

/** Writes until a released segment has become a spare file. Only a copy into the database releases segments. */
async function writeUntilReleased(store: LogStore): Promise<void> {
  const hasSpare = async (): Promise<boolean> => {
    await store.write([{ op: 'meta', epoch: 1, key: 'key', value: Uint8Array.of(1) }])
    return (await readdir(folder)).some((name) => name.endsWith('spare'))
  }
  await expect.poll(hasSpare).toBe(true)
}

it('a journal releases later segments, even if the oldest one was deleted', async () => {
  const store = await open(undefined)
  for (let index = 1; index <= 200; index++) await store.write([slot(index)])
  await rm(join(folder, '1-1.segment'))
  database.checkpoint = Infinity
  await writeUntilReleased(store)
})

it('a journal shrinks to its limit, spare files included, and counts the failures, if the database never reports its checkpoint', async () => {
  const inner = database.store()
  inner.writeAheadLog = () => Promise.reject(new Error('permission denied for function pg_control_checkpoint'))
  const bytesMax = 320 * 1024
  const store = journaledLogStore(inner, { folder, segmentBytes: 64 * 1024, bytesMax })
  stores.push(store)
  await store.open('n1')
  for (let index = 1; index <= 600; index++) await store.write([slot(index)])
  const bytesAfterWrite = async (): Promise<number> => {
    await store.write([{ op: 'meta', epoch: 1, key: 'key', value: Uint8Array.of(1) }])
    const sizes = fs.readdirSync(folder).map((name) => fs.statSync(join(folder, name), { throwIfNoEntry: false })?.size ?? 0)
    return sizes.reduce((sum, size) => sum + size)
  }
  await expect.poll(bytesAfterWrite).toBeLessThanOrEqual(bytesMax)
  expect(store.counters()['journal_release_failures']).toBeGreaterThan(0)
})

it("a journal syncs after each write on macOS, where O_DSYNC leaves the bytes in the drive's cache", async () => {
  const platform = vi.spyOn(process, 'platform', 'get').mockReturnValue('darwin')
  // The null device accepts every write, but refuses to sync.
  const segment = openSegment('/dev/null')
  platform.mockRestore()
  await expect(segment.write(Uint8Array.of(1), 0).finally(() => segment.close())).rejects.toMatchObject({ syscall: 'fdatasync' })
})

/** Spies on a function of `node:fs` until the end of the test, also for modules that import it by name. */
function spyOnFiles(name: 'readSync' | 'fsyncSync' | 'openSync' | 'statSync') {
  const spy = vi.spyOn(fs, name)
  syncBuiltinESMExports()
  onTestFinished(() => {
    spy.mockRestore()
    syncBuiltinESMExports()
  })
  return spy
}

function failWithEio(): never {
  throw Object.assign(new Error('EIO: i/o error'), { code: 'EIO', syscall: 'any' })
}

it("a write rejects with a StoreError if the owner's mark cannot be read", async () => {
  const store = await open(undefined)
  await store.write([slot(1)])
  spyOnFiles('readSync').mockImplementationOnce(failWithEio)
  await expect(store.write([slot(2)])).rejects.toMatchObject({ name: 'StoreError', code: 'unavailable' })
})

it('a write does not call `stat` on its segment, because that slows down the next write', async () => {
  const store = await open(undefined)
  const statSync = spyOnFiles('statSync')
  for (let index = 1; index <= 40; index++) await store.write([slot(index)])
  // The size of the journal is measured too, at most once per second.
  expect(statSync.mock.calls.filter(([path]) => path === join(folder, '1-1.segment')).length).toBeLessThan(30)
})

it('a write succeeds although the process has run out of file descriptors', async () => {
  const store = await open(undefined)
  await store.write([slot(1)])
  const openSync = spyOnFiles('openSync').mockImplementation(() => {
    throw Object.assign(new Error('EMFILE: too many open files'), { code: 'EMFILE', syscall: 'open' })
  })
  await expect(store.write([slot(2)]).finally(() => openSync.mockReset())).resolves.toBeUndefined()
})

it.each(['the mark', 'a segment'])('a journal leaves no file open if it cannot write %s while it opens', async (failing) => {
  const sync = spyOnFiles('fsyncSync')
  if (failing === 'the mark') sync.mockImplementationOnce(failWithEio)
  await expect(open(failWithEio)).rejects.toMatchObject({ code: 'unavailable' })
  await stores[0]!.close()
  expect(() => fs.fstatSync(sync.mock.calls[0]![0] as number)).toThrow('EBADF')
})

it('a read that returns only a part of its bytes is not mistaken for a lost journal, or for another owner', async () => {
  const former = await open(undefined)
  for (const index of [1, 2]) await former.write([slot(index)])
  await former.close()
  const { readSync } = fs
  const readFew = (file: number, bytes: Buffer, offset: number, length: number, at: number): number =>
    readSync(file, bytes, offset, Math.ceil(length / 2), at)
  spyOnFiles('readSync').mockImplementation(readFew as typeof readSync)
  const store = journaledLogStore(database.store(), { folder, segmentBytes: 64 * 1024 })
  stores.push(store)
  expect.soft((await store.open('n1')).setBack).toBeUndefined()
  for (const index of [3, 4]) await store.write([slot(index)])
})
