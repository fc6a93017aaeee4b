/** Tests what a node finds at its next start if its database, its journal, or both were changed while it was down. */
import { cp, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { journaledLogStore, openSegment, withoutJournal, type SegmentFile } from '@synod/log-journal'
import type { Genesis, LogStore, Recovered, StoreOperation } from '@synod/log'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { StoreWithHistory } from './store-with-history.ts'

const incarnation = '0123456789abcdef0123456789abcdef'
const genesis: Genesis = {
  node: 'n1',
  incarnation,
  configuration: { cluster: 'c'.repeat(32), epoch: 1, protocol: 'p', protocolOptions: '{}', voters: [{ node: 'n1', incarnation }] },
}
const text = (index: number): string => `entry ${index} `.repeat(20)
const slot = (index: number): StoreOperation => {
  return { op: 'slot', epoch: 1, index, header: Uint8Array.of(1), entry: new TextEncoder().encode(text(index)) }
}

let folder: string
let database: StoreWithHistory
const stores: LogStore[] = []

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'synod-journal-'))
  database = new StoreWithHistory(genesis)
})

afterEach(async () => {
  await Promise.all(stores.splice(0).map((store) => store.close()))
  await rm(folder, { recursive: true, force: true })
})

async function open(): Promise<{ readonly store: LogStore; readonly recovered: Recovered }> {
  const store = journaledLogStore(database.store(), { folder, segmentBytes: 16 * 1024 })
  stores.push(store)
  return { store, recovered: await store.open('n1') }
}

/** Writes the slots from `first` to `last`, one after another, and leaves the store open like a killed process. */
async function writeAndDie(first: number, last: number): Promise<void> {
  const { store } = await open()
  for (let index = first; index <= last; index++) await store.write([slot(index)])
}

function indexes({ epochs }: Recovered): number[] {
  return epochs.find(({ epoch }) => epoch === 1)?.window.map(({ index }) => index) ?? []
}

const upTo = (last: number): number[] => Array.from({ length: last }, (_, at) => at + 1)

/** Returns the segment that was written last, and the end of its last record. */
async function lastSegment(): Promise<{ readonly path: string; readonly bytes: Buffer; readonly end: number }> {
  const found = await Promise.all(
    (await readdir(folder))
      .filter((name) => name.endsWith('.segment'))
      .map(async (name) => ({ path: join(folder, name), bytes: await readFile(join(folder, name)) })),
  )
  const written = found
    .map((segment) => ({ ...segment, end: segment.bytes.findLastIndex((byte) => byte !== 0) + 1 }))
    .filter(({ end }) => end > 64)
    .toSorted((one, other) => one.path.localeCompare(other.path, 'en', { numeric: true }))
  return written.at(-1)!
}

describe('a database that has lost its last commits', () => {
  it('is refilled from the journal, however much is missing', async () => {
    await writeAndDie(1, 200)
    // The database must keep its first write, which contains the name of the journal. So round up: on a fast machine,
    // the journal may have been copied to the database in a single write.
    for (const writes of [Math.ceil(database.writes / 2), 1]) {
      database.setBack(writes)
      const { store, recovered } = await open()
      expect(recovered.setBack).toBeUndefined()
      expect(indexes(recovered)).toEqual(upTo(200))
      await store.write([slot(200)])
    }
  })

  it('is refilled if it is a copy from several starts ago, and later writes are valid', async () => {
    for (const first of [1, 21, 41]) await writeAndDie(first, first + 19)
    database.setBack(10, 1)
    const { store, recovered } = await open()
    expect(recovered).toMatchObject({ boot: 4 })
    await store.write([slot(61)])
    const again = await open()
    expect(again.recovered.setBack).toBeUndefined()
    expect(again.recovered).toMatchObject({ boot: 5 })
    expect(indexes(again.recovered)).toEqual(upTo(61))
  })

  it.for(['deleted', 'turned off'])('repeats no boot number if it is an older copy, and its journal is later %s', async (how) => {
    for (const index of [1, 2, 3]) await writeAndDie(index, index)
    database.setBack(1, 1)
    const { boot } = (await open()).recovered
    await Promise.all(stores.splice(0).map((store) => store.close()))
    await rm(folder, { recursive: true })
    const next = how === 'deleted' ? (await open()).recovered : await database.store().open('n1')
    expect(next.boot).toBeGreaterThan(boot)
  })

  it('takes the higher boot number at once if it is an older copy, because that number fences earlier processes', async () => {
    for (const index of [1, 2, 3]) await writeAndDie(index, index)
    database.setBack(1, 1)
    const inner = database.store()
    const opened = vi.spyOn(inner, 'open')
    const store = journaledLogStore(inner, { folder, segmentBytes: 16 * 1024 })
    stores.push(store)
    await store.open('n1')
    expect(opened).toHaveResolvedWith(expect.objectContaining({ boot: 4 }))
  })

  it.for(['is gone', 'has been replaced by that of another database'])('is set back if the journal %s', async (how) => {
    await writeAndDie(1, 20)
    await Promise.all(stores.splice(0).map((store) => store.close()))
    await rm(folder, { recursive: true })
    if (how !== 'is gone') {
      const right = database
      database = new StoreWithHistory(genesis)
      await writeAndDie(1, 25)
      await stores.pop()!.close()
      database = right
    }
    expect((await open()).recovered.setBack).toMatch(/journal .* is gone/)
  })

  it('is set back if it is a copy from before it had a journal', async () => {
    await writeAndDie(1, 20)
    database.setBack(0)
    expect((await open()).recovered.setBack).toMatch(/older copy/)
  })

  it('is set back if it is a copy from before its journal was replaced, although the old journal is still there', async () => {
    await writeAndDie(1, 20)
    await stores.pop()!.close()
    const right = database
    // The node runs on the wrong copy for a while, and so begins another journal.
    database = new StoreWithHistory(genesis)
    await writeAndDie(21, 25)
    await stores.pop()!.close()
    database = right
    const { store, recovered } = await open()
    expect(recovered.setBack).toMatch(/older copy/)
    await store.write([slot(21)])
    expect((await open()).recovered.setBack).toBeUndefined()
  })

  it('remains set back until something is written, even if it is opened again', async () => {
    await writeAndDie(1, 20)
    database.setBack(0)
    await open()
    const { store, recovered } = await open()
    expect(recovered.setBack).toMatch(/older copy/)
    await store.write([{ op: 'meta', epoch: 0, key: 'life', value: Uint8Array.of(1) }])
    expect((await open()).recovered.setBack).toBeUndefined()
  })
})

describe('the journal is damaged', () => {
  it('a torn last record is ignored, because it was never acknowledged', async () => {
    await writeAndDie(1, 20)
    const { path, bytes, end } = await lastSegment()
    bytes.fill(0, end - 30, end)
    await writeFile(path, bytes)
    database.setBack(1)
    const { recovered } = await open()
    expect(recovered.setBack).toBeUndefined()
    expect(indexes(recovered)).toEqual(upTo(19))
  })

  it('a torn first record of a file is ignored too, even if the database has all earlier files', async () => {
    const { promise: powerCut, reject } = Promise.withResolvers<void>()
    const writing = Promise.withResolvers<void>()
    const tornWrite = (): Promise<void> => {
      writing.resolve()
      return powerCut
    }
    let isTorn = false
    const openFile = (path: string): SegmentFile => {
      const file = openSegment(path)
      return { ...file, write: (bytes, at) => (isTorn && at === 64 ? tornWrite() : file.write(bytes, at)) }
    }
    database.checkpoint = Infinity
    const store = journaledLogStore(database.store(), { folder, segmentBytes: 400, openFile })
    stores.push(store)
    await store.open('n1')
    // The first write goes to the database, and the second one fills the first file.
    for (const index of [1, 2]) await store.write([slot(index)])
    isTorn = true
    const torn = store.write([slot(3)])
    await writing.promise
    await expect.poll(() => store.counters()['journal_bytes']).toBeGreaterThan(0)
    reject(new Error('the power is cut'))
    await expect(torn).rejects.toThrow('the power is cut')
    const { recovered } = await open()
    expect(recovered.setBack).toBeUndefined()
    expect(indexes(recovered)).toEqual(upTo(2))
  })

  it('in the middle: the store reports that acknowledged records are missing', async () => {
    await writeAndDie(1, 20)
    const { path, bytes, end } = await lastSegment()
    bytes[end - 1000] = bytes[end - 1000]! ^ 1
    await writeFile(path, bytes)
    database.setBack(1)
    expect((await open()).recovered.setBack).toMatch(/records? \d+ to \d+ of its journal are damaged/)
  })

  it('nothing is missing if the database has the damaged records', async () => {
    await writeAndDie(1, 20)
    await Promise.all(stores.splice(0).map((store) => store.close()))
    const { path, bytes, end } = await lastSegment()
    bytes[end - 1000] = bytes[end - 1000]! ^ 1
    await writeFile(path, bytes)
    const { recovered } = await open()
    expect(recovered.setBack).toBeUndefined()
    expect(indexes(recovered)).toEqual(upTo(20))
  })

  it('a journal that is an older copy is reported as being behind the database', async () => {
    await writeAndDie(1, 20)
    await Promise.all(stores.splice(0).map((store) => store.close()))
    const copy = `${folder}-copy`
    await cp(folder, copy, { recursive: true })
    await writeAndDie(21, 40)
    await Promise.all(stores.splice(0).map((store) => store.close()))
    await rm(folder, { recursive: true })
    await cp(copy, folder, { recursive: true })
    await rm(copy, { recursive: true })
    expect((await open()).recovered.setBack).toMatch(/ends at record \d+, but its database has record \d+/)
  })
})

it('a store is set back if the database has lost kept parts that came from a peer', async () => {
  const { store } = await open()
  await store.write([{ op: 'meta', epoch: 1, key: 'k', value: Uint8Array.of(1) }])
  const before = database.writes
  await store.writeKept(1, { from: 1, to: 5 }, [])
  await store.close()
  database.setBack(before)
  expect((await open()).recovered.setBack).toBe('its database has lost slots that came from a peer')
})

describe('a journal that is turned off', () => {
  async function runWithoutJournal(...operations: readonly StoreOperation[]): Promise<Recovered> {
    const store = withoutJournal(database.store())
    const recovered = await store.open('n1')
    await store.write(operations)
    expect((await store.meta(0)).size).toBe(0)
    await store.close()
    return recovered
  }

  /** Leaves slot 2 in the journal only. */
  beforeEach(async () => {
    const { store } = await open()
    for (const index of [1, 2]) await store.write([slot(index)])
    await store.close()
    database.setBack(1)
  })

  it('sets the store back, until a write has recorded that', async () => {
    expect((await runWithoutJournal()).setBack).toMatch(/journal was turned off/)
    expect((await runWithoutJournal(slot(3))).setBack).toMatch(/journal was turned off/)
    expect((await runWithoutJournal()).setBack).toBeUndefined()
  })

  it('is not replayed when it is turned on again', async () => {
    await runWithoutJournal(slot(3))
    const { recovered } = await open()
    expect([recovered.setBack, indexes(recovered)]).toEqual([undefined, [1, 3]])
    await writeAndDie(4, 6)
    const later = (await open()).recovered
    expect([later.setBack, indexes(later)]).toEqual([undefined, [1, 3, 4, 5, 6]])
  })

  it('and on again does not hide a copy of the database from the time in between', async () => {
    await runWithoutJournal(slot(3))
    const { writes } = database
    await writeAndDie(4, 6)
    await stores.at(-1)!.close()
    database.setBack(writes)
    expect((await open()).recovered.setBack).toMatch(/does not know its journal/)
  })
})

describe('starts that fail before they write', () => {
  const segments = async (): Promise<string[]> => (await readdir(folder)).filter((name) => name.endsWith('.segment'))

  async function failToStart(times: number): Promise<void> {
    for (let left = times; left > 0; left--) await (await open()).store.close()
  }

  it.each([0, 1, 5])('leave no files behind in a journal with %i writes', async (writes) => {
    await writeAndDie(1, writes)
    await stores.at(-1)!.close()
    await failToStart(10)
    expect((await segments()).length).toBeLessThanOrEqual(4)
    const { recovered } = await open()
    expect([recovered.setBack, indexes(recovered)]).toEqual([undefined, upTo(writes)])
  })

  it('keep every file of a journal that the database does not know', async () => {
    await writeAndDie(1, 5)
    await stores.at(-1)!.close()
    await failToStart(1)
    const before = await segments()
    database.setBack(0)
    await failToStart(2)
    expect(await segments()).toEqual(expect.arrayContaining(before))
  })

  it('leave no files behind in a store that was set back, and keep it set back', async () => {
    await writeAndDie(1, 5)
    await stores.at(-1)!.close()
    database.setBack(0)
    await failToStart(10)
    expect((await segments()).length).toBeLessThanOrEqual(4)
    expect((await open()).recovered.setBack).toMatch(/does not know its journal/)
  })
})

it('starts that die before their first copy keep the journal within its limit', async () => {
  await writeAndDie(1, 1)
  for (let index = 2; index <= 20; index++) {
    const inner = database.store()
    const store = journaledLogStore(inner, { folder, segmentBytes: 16 * 1024, bytesMax: 64 * 1024 })
    expect((await store.open('n1')).setBack).toBeUndefined()
    inner.write = () => Promise.reject(new Error('the process is dead'))
    await store.write([slot(index)])
    await store.close()
  }
  expect((await readdir(folder)).filter((name) => name.endsWith('.segment')).length).toBeLessThanOrEqual(6)
  const { recovered } = await open()
  expect([recovered.setBack, indexes(recovered)]).toEqual([undefined, upTo(20)])
})

it('the loss of a segment that was made for an oversized record is noticed', async () => {
  const { store } = await open()
  for (const index of [1, 2]) await store.write([slot(index)])
  await store.write([{ op: 'meta', epoch: 1, key: 'large', value: new Uint8Array(20_000) }])
  await expect.poll(() => readdir(folder)).toContain('1-4.segment')
  await store.close()
  database.setBack(1)
  await rm(join(folder, '1-3.segment'))
  expect((await open()).recovered.setBack).toMatch(/missing or too short/)
})

it('an empty write does not make a store forget that it was set back', async () => {
  await writeAndDie(1, 2)
  await stores.at(-1)!.close()
  await rm(folder, { recursive: true })
  await (await open()).store.write([])
  expect((await open()).recovered.setBack).toMatch(/is gone/)
})
