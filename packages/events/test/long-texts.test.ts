import { expect, test } from 'vitest'
import { shortReason } from '../src/groups/group-format.ts'
import { partitionKey } from '../src/groups/partition-key.ts'
import { termOf } from '../src/read-side/terms.ts'

function heapBytes(): number {
  gc!()
  return process.memoryUsage().heapUsed
}

test('the longest allowed texts do not stay in memory after they were hashed', () => {
  const before = heapBytes()
  for (let at = 0; at < 1000; at++) {
    const text = `${at}`.padEnd(65_536)
    termOf('tag', text)
    partitionKey(text)
  }
  expect(heapBytes() - before).toBeLessThan(10_000_000)
})

test('the truncated reason of a rejection does not keep the whole reason in memory', () => {
  const before = heapBytes()
  const reasons = Array.from({ length: 100 }, (_, at) => shortReason(`${at}`.padEnd(500_000)))
  expect(heapBytes() - before).toBeLessThan(10_000_000)
  expect(reasons[7]).toBe('7'.padEnd(256))
})
