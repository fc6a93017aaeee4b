// The voters, the log and the machine each limit how far a node may reclaim. Tests that the lowest limit applies.
import { startReclaiming } from '@synod/events'
import type { LogSpace } from '@synod/log'
import { expect, test, vi } from 'vitest'
import { openNode } from './node.ts'

test.each([
  { what: 'some voter has not flushed', voters: 5, log: 90, machine: 100 },
  { what: 'a start of this node reads again', voters: 90, log: 5, machine: 100 },
  { what: 'this node has not flushed', voters: 90, log: 100, machine: 5 },
])('nothing is given back that $what', async ({ voters, log, machine }) => {
  const node = await openNode()
  await node.store.retention.setMetadata('s', { maxCount: 1 })
  const asked: number[] = []
  const space: LogSpace = {
    reclaimableThrough: () => log,
    pieces: (through) => {
      asked.push(through)
      return []
    },
    reclaim: () => Promise.reject(new Error('there is no piece')),
  }
  const reclaiming = startReclaiming({
    log: { space },
    machine: {
      index: node.machine.index,
      ticks: { time: 0, reclaimable: () => voters },
      flushed: () => machine,
    },
    passMs: 0,
    workShareMax: 1,
  })
  await vi.waitFor(() => expect(asked.length).toBeGreaterThan(2), 30_000)
  await reclaiming.stop()
  expect(new Set(asked)).toEqual(new Set([5]))
  await node.store.close()
})

// A log of a terabyte has 4,000 pieces. Listing them again for each one blocked the node for seconds, in every pass.
test('a pass does not list the pieces again for each piece that it skips', async () => {
  const node = await openNode()
  await node.store.retention.setMetadata('s', { maxCount: 1 })
  const pieces = Array.from({ length: 100 }, (_, at) => ({ from: at + 1, to: at + 1, keptBytes: 0 }))
  let lists = 0
  const space: LogSpace = {
    reclaimableThrough: () => 100,
    pieces: () => {
      lists++
      return pieces
    },
    reclaim: () => Promise.reject(new Error('there is nothing to reclaim')),
  }
  const machine = { index: node.machine.index, ticks: { time: 0, reclaimable: () => 100 }, flushed: () => 100 }
  const reclaiming = startReclaiming({ log: { space }, machine, passMs: 0, workShareMax: 1 })
  await expect.poll(() => lists).toBeGreaterThan(0)
  await reclaiming.stop()
  expect(lists).toBe(reclaiming.counters()['reclaimPasses'])
  await node.store.close()
})
