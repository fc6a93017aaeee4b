/** Rows can vanish without an error, because Postgres treats a page of zeros as empty. */
import { createEventMachine } from '@synod/events'
import { memoryReadSide } from '@synod/events/memory'
import type { OrderedLog } from '@synod/log'
import { expect, onTestFinished, test, vi } from 'vitest'
import { visibleParts } from '../src/reclaim/visible-parts.ts'
import { appendEvents, event, openNode, type TestNode } from './node.ts'

/** Opens a node with 100 flushed events. Each has its own slot, stream and idempotency key. */
async function filled(): Promise<TestNode> {
  const node = await openNode()
  onTestFinished(() => node.store.close())
  for (let at = 0; at < 100; at++) await appendEvents(node.store, { stream: `s${at}`, events: [event('A')], idempotencyKey: `k${at}` })
  await node.machine.flush()
  return node
}

test.for([
  { lost: 'the first row of the log', from: 1, to: 50, row: 1, count: 1 },
  { lost: 'its first row', from: 11, to: 50, row: 11, count: 1 },
  { lost: 'a row in its middle', from: 11, to: 50, row: 20, count: 1 },
  { lost: 'a row between two steps', from: 11, to: 50, row: 43, count: 1 },
  { lost: 'its last row', from: 11, to: 50, row: 50, count: 1 },
  { lost: 'all its rows', from: 11, to: 50, row: 11, count: 40 },
  { lost: 'the last rows of the log', from: 51, to: 100, row: 51, count: 50 },
])('a piece is not reclaimed if it has lost $lost', async ({ from, to, row, count }) => {
  const { machine, storage } = await filled()
  const [first, last] = [storage.slots[from - 1]!.slot, storage.slots[to - 1]!.slot]
  const kept = async () => (await Array.fromAsync(visibleParts(machine.index, first, last))).flatMap((step) => step.kept)
  expect(await kept()).toHaveLength(to - from + 1)
  storage.slots.splice(row - 1, count)
  await expect(kept()).rejects.toMatchObject({ code: 'damaged' })
})

test.for([0, 50])('a node does not start if idempotency key %i is missing', async (at) => {
  const { storage, log } = await filled()
  storage.keys.splice(at, 1)
  await expect(openNode({ storage, slots: await log.crash() }).then(() => 'started')).rejects.toMatchObject({ code: 'damaged' })
})

test('a node stops if it finds that a stream is missing, because it would create that stream again', async () => {
  const { storage } = await filled()
  storage.names.pop()
  const onFailure = vi.fn<(error: Error) => void>()
  await createEventMachine({ readSide: memoryReadSide({ storage }), onFailure }).open()
  await expect.poll(() => onFailure.mock.calls).toMatchObject([[{ code: 'damaged' }]])
})

test.for([
  ['a read', ({ store }: TestNode) => store.readAll({ limit: 100, consistency: 'local' })],
  [
    'a list of streams',
    async ({ store }: TestNode) => (await store.listStreams({ limit: 100, order: 'name', consistency: 'local' })).streams,
  ],
] as const)('%s fails while the log has lost a visible event, and asks the log to repair it', async ([, read]) => {
  const { storage, log } = await filled()
  const node = await openNode({ storage, slots: await log.crash() })
  onTestFinished(() => node.store.close())
  const lost = new Set([10, 60].map((at) => storage.slots[at]!.slot))
  let isRepairable = false
  const slices: OrderedLog<unknown>['slices'] = node.log.slices.bind(node.log)
  const losing: typeof slices = async (requests, options) => {
    if (isRepairable && options?.mustExist === true) for (const { slot } of requests) lost.delete(slot)
    return (await slices(requests)).map((part, at) => (lost.has(requests[at]!.slot) ? undefined : part))
  }
  Object.assign(node.log, { slices: losing })
  await expect(read(node)).rejects.toMatchObject({ code: 'unavailable', message: expect.stringContaining('is missing') })
  isRepairable = true
  expect(await read(node)).toHaveLength(100)
})
