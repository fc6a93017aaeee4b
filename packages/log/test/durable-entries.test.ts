import type { DecidedEntry, Index, LogStore } from '@synod/log'
import { DurableEntries } from '@synod/log/loglet-parts'
import { expect, test } from 'vitest'

const header = new Uint8Array(0)

test.each([
  { why: 'bytes', count: 20, entryBytes: 1024 * 1024, fromStore: 4 },
  { why: 'entries', count: 16_400, entryBytes: 1, fromStore: 16 },
  { why: 'bytes in a single entry', count: 2, entryBytes: 17 * 1024 * 1024, fromStore: 2 },
])('the oldest entries are read from the store if there are too many $why to keep in memory', async ({ count, entryBytes, fromStore }) => {
  const entry = new Uint8Array(entryBytes)
  const range = (from: Index, to: Index): DecidedEntry[] =>
    Array.from({ length: to - from + 1 }, (_, at) => ({ index: from + at, header, entry }))
  const asked: Index[][] = []
  const store: Pick<LogStore, 'read'> = {
    async *read(_epoch, from, to) {
      asked.push([from, to])
      yield range(from, to)
    },
  }
  // The first 100 entries are from an earlier start.
  const entries = new DurableEntries(store, 1, 100, 100)
  for (const one of range(101, 100 + count)) entries.add([one])
  entries.release(100 + count)
  const batches = await Array.fromAsync(entries.batches(1, Infinity))
  expect(batches.flat().map(({ index }) => index)).toEqual(range(1, 100 + count).map(({ index }) => index))
  expect(asked).toEqual([[1, 100 + fromStore]])
})
