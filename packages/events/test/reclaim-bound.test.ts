// The voters, the log and the state machine each limit how far a node may reclaim. Tests that the lowest limit applies.
import { startReclaiming } from '@synod/events'
import type { LogSpace } from '@synod/log'
import { expect, test, vi } from 'vitest'
import { appendEvents, event, openNode } from './node.ts'

test.each([
  { what: 'some voter has not flushed', voters: 5, log: 90, machine: 100 },
  { what: 'this node would reread after a restart', voters: 90, log: 5, machine: 100 },
  { what: 'this node has not flushed', voters: 90, log: 100, machine: 5 },
])('nothing is reclaimed that $what', async ({ voters, log, machine }) => {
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
  node.machine.ticks.reclaimable = () => voters
  node.machine.flushed = () => machine
  const reclaiming = startReclaiming({ log: { space }, machine: node.machine, passMs: 0, workShareMax: 1 })
  await vi.waitFor(() => expect(asked.length).toBeGreaterThan(2), 30_000)
  await reclaiming.stop()
  expect(new Set(asked)).toEqual(new Set([5]))
  await node.store.close()
})

// A log of a terabyte has 4,000 pieces. Listing all of them once per piece blocked the node for seconds, in every pass.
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
  const reclaiming = startReclaiming({ log: { space }, machine: node.machine, passMs: 0, workShareMax: 1 })
  await expect.poll(() => lists).toBeGreaterThan(0)
  await reclaiming.stop()
  expect(lists).toBe(reclaiming.counters()['reclaimPasses'])
  await node.store.close()
})

// Otherwise, a crash could make an event visible again after its bytes have been deleted.
test('the change that hides an event is durable before the event is reclaimed', async () => {
  const node = await openNode({ machine: { flushDelayMs: 60_000 } })
  await appendEvents(node.store, { stream: 's', events: [event('A')] })
  await node.machine.flush()
  const piece = { from: 1, to: node.machine.flushed() }
  await node.store.retention.setMetadata('s', { truncateBefore: 1 })
  let synced = 0
  vi.spyOn(node.machine, 'sync').mockImplementation(async () => void (synced = node.machine.flushed()))
  const syncedAtCommit = Promise.withResolvers<number>()
  const space: LogSpace = {
    reclaimableThrough: () => 100,
    pieces: () => [piece],
    async reclaim(_, keep) {
      expect(await Array.fromAsync(keep)).toEqual([])
      syncedAtCommit.resolve(synced)
    },
  }
  const reclaiming = startReclaiming({ log: { space }, machine: node.machine, passMs: 0, workShareMax: 1 })
  expect(await syncedAtCommit.promise).toBeGreaterThan(piece.to)
  await reclaiming.stop()
  await node.store.close()
})
