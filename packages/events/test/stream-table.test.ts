// A change of retention stays in memory until it is flushed, however small the cache is.
import { expect, test, vi } from 'vitest'
import { memoryReadSide, memoryReadSideStorage } from '@synod/events/memory'
import { encodeRetentionState, keepsEverything, retentionCell } from '../src/retention/retention-state.ts'
import { StreamTable } from '../src/machine/stream-table.ts'

const changed = { ...keepsEverything, version: 1, belowRevision: 4 }

async function crowd(table: StreamTable): Promise<void> {
  for (let other = 0; other < 8; other++) {
    table.beginBatch()
    await table.load([`other-${other}`])
  }
}

test('a change of retention stays in memory until its slot is flushed, and is then read back', async () => {
  const storage = memoryReadSideStorage()
  const readSide = memoryReadSide({ storage })
  await readSide.open('')
  const table = new StreamTable(readSide, 1, 1)
  await table.load(['s'])
  const state = table.get('s')!
  table.retain(state, changed, 5)
  await crowd(table)
  expect(table.get('s')).toBe(state)
  table.flushed({ slot: 4, position: 0, streams: 0 })
  await crowd(table)
  expect(table.get('s')).toBe(state)
  expect((await table.find('s')).retention).toBe(changed)
  storage.cells.set(retentionCell('s'), { key: retentionCell('s'), value: encodeRetentionState(changed) })
  table.flushed({ slot: 5, position: 0, streams: 0 })
  await crowd(table)
  expect(table.get('s')).toBeUndefined()
  expect(table.counters()['streamsPinned']).toBe(0)
  const read = await table.find('s')
  expect(read).not.toBe(state)
  expect(read.retention).toEqual(changed)
})

test('several streams are found at once, whether cached or not', async () => {
  const storage = memoryReadSideStorage()
  const readSide = memoryReadSide({ storage })
  await readSide.open('')
  const table = new StreamTable(readSide, 1, 1)
  expect(await table.findRetained(new Set(['s', 't']))).toEqual(new Map())
  storage.cells.set(retentionCell('s'), { key: retentionCell('s'), value: encodeRetentionState(changed) })
  table.restoreRetention()
  expect([...(await table.findRetained(new Set(['s', 't']))).entries()].map(([name, { retention }]) => [name, retention])).toEqual([
    ['s', changed],
  ])
  expect([...(await table.findAll(['s', 't', 'u'])).keys()].toSorted()).toEqual(['s', 't', 'u'])
  expect(table.get('u'), 'a name of nothing does not fill the cache').toBeUndefined()
})

test('a name without a cell is only looked up once, until it has one', async () => {
  const storage = memoryReadSideStorage()
  const readSide = memoryReadSide({ storage })
  await readSide.open('')
  let asked = 0
  const cellsNamed = readSide.cellsNamed.bind(readSide)
  const table = new StreamTable(
    Object.assign(readSide, { cellsNamed: (keys: readonly string[]) => ((asked += keys.length), cellsNamed(keys)) }),
    2,
    1,
  )
  table.restoreRetention()
  for (let time = 0; time < 3; time++) expect(await table.findRetained(new Set(['s', 't']))).toEqual(new Map())
  expect(asked).toBe(2)
  await table.findRetained(new Set(['u', 's']))
  expect(asked, 'the bound: u took the place of both').toBe(3)
  await table.load(['u'])
  table.retain(table.get('u')!, changed, 5)
  storage.cells.set(retentionCell('u'), { key: retentionCell('u'), value: encodeRetentionState(changed) })
  table.flushed({ slot: 5, position: 0, streams: 0 })
  await crowd(table)
  expect([...(await table.findRetained(new Set(['u']))).keys()]).toEqual(['u'])
})

test('a change during a lookup is not lost', async () => {
  const storage = memoryReadSideStorage()
  const readSide = memoryReadSide({ storage })
  await readSide.open('')
  const gates = [Promise.withResolvers<void>()]
  const cellsNamed = readSide.cellsNamed.bind(readSide)
  const table = new StreamTable(
    Object.assign(readSide, {
      async cellsNamed(keys: readonly string[]) {
        const answer = await cellsNamed(keys)
        await gates.shift()?.promise
        return answer
      },
    }),
    2,
    1,
  )
  table.restoreRetention()
  const gate = gates[0]!
  const asked = table.findRetained(new Set(['s']))
  await table.load(['s'])
  table.retain(table.get('s')!, changed, 5)
  gate.resolve()
  expect([...(await asked).keys()]).toEqual(['s'])
  storage.cells.set(retentionCell('s'), { key: retentionCell('s'), value: encodeRetentionState(changed) })
  table.flushed({ slot: 5, position: 0, streams: 0 })
  await crowd(table)
  expect(table.get('s')).toBeUndefined()
  expect([...(await table.findRetained(new Set(['s']))).keys()]).toEqual(['s'])
})

test.each([
  ['findAll', (table: StreamTable) => table.findAll(['before', 'during'])],
  ['findRetained', (table: StreamTable) => table.findRetained(new Set(['before', 'during']))],
])('%s ends, and returns the newest states, even if the cache is replaced during every read', async (_, find) => {
  const storage = memoryReadSideStorage()
  const readSide = memoryReadSide({ storage })
  await readSide.open('')
  const table = new StreamTable(readSide, 1, 1)
  let version = 0
  const changeAndFlush = async (name: string): Promise<void> => {
    await table.load([name])
    const retention = { ...changed, version: ++version }
    table.retain(table.get(name)!, retention, version)
    storage.cells.set(retentionCell(name), { key: retentionCell(name), value: encodeRetentionState(retention) })
    table.flushed({ slot: version, position: 0, streams: 0 })
  }
  await changeAndFlush('before')
  // A reader only caches streams that exist.
  vi.spyOn(readSide, 'streamsNamed').mockImplementation(async (names) =>
    names.includes('during') ? [{ number: 1, name: 'during', revision: 0 }] : [],
  )

  // Each of the reader's queries is answered late. In the meantime, a stream is changed and then evicted.
  const cellsNamed = readSide.cellsNamed.bind(readSide)
  let isReaderWaiting = false
  readSide.cellsNamed = async (keys) => {
    const outdated = await cellsNamed(keys)
    if (isReaderWaiting) return outdated
    if (version > 10) throw new Error('the reader never stops reading')
    isReaderWaiting = true
    await changeAndFlush('during')
    await crowd(table)
    table.beginBatch() // this leaves room in the cache for the reader
    isReaderWaiting = false
    return outdated
  }
  const found = await find(table)
  expect([found.get('before')?.retention.version, found.get('during')?.retention.version]).toEqual([1, version])
  expect(table.get('during')?.retention.version, 'the cache has the newest state').toBe(version)
})

test('a damaged cell is reported with its name', async () => {
  const storage = memoryReadSideStorage()
  const readSide = memoryReadSide({ storage })
  await readSide.open('')
  const table = new StreamTable(readSide, 1, 1)
  table.restoreRetention()
  storage.cells.set(retentionCell('s'), { key: retentionCell('s'), value: encodeRetentionState(changed).subarray(0, 20) })
  await expect(table.find('s')).rejects.toMatchObject({ code: 'damaged', message: expect.stringContaining('stream/s') as unknown })
  storage.cells.set(retentionCell('t'), { key: retentionCell('t'), value: Uint8Array.of(2) })
  await expect(table.find('t')).rejects.toMatchObject({ code: 'unknown_version' })
})

test('a large number of streams is loaded in several queries, so that no query times out', async () => {
  const readSide = memoryReadSide()
  await readSide.open('')
  const asked = vi.spyOn(readSide, 'streamsNamed')
  const table = new StreamTable(readSide, 1, 1)
  await table.load(Array.from({ length: 5000 }, (_, at) => `s${at}`))
  expect(asked.mock.calls.map(([names]) => names.length)).toEqual([4096, 904])
  expect([table.get('s0')?.name, table.get('s4999')?.name]).toEqual(['s0', 's4999'])
})
