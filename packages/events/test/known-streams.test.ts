/**
 * Tests that known streams (known-streams.ts) need no lookup in the read side, and that revisions are correct no matter
 * how few streams are known.
 */
import { setImmediate } from 'node:timers/promises'
import { expect, test } from 'vitest'
import type { EventMachineLimits } from '@synod/events'
import { memoryReadSide, memoryReadSideStorage, type MemoryReadSideStorage } from '@synod/events/memory'
import { appendEvents, event, openNode, type TestNode } from './node.ts'

/**
 * With these limits, nothing stays in the tail or in the cache. So every stream needs a lookup, unless it is one of the
 * known streams (known-streams.ts).
 */
const forgetful = { tailBytesMax: 1, streamCacheMax: 1, flushDelayMs: 0 }

interface Opened extends TestNode {
  /** The streams that were looked up, in order. */
  readonly lookedUp: string[]
}

async function open(limits: Partial<EventMachineLimits>, storage: MemoryReadSideStorage = memoryReadSideStorage()): Promise<Opened> {
  const readSide = memoryReadSide({ storage })
  const lookedUp: string[] = []
  const streamsNamed = readSide.streamsNamed.bind(readSide)
  Object.assign(readSide, {
    streamsNamed(names: readonly string[]) {
      lookedUp.push(...names)
      return streamsNamed(names)
    },
  })
  return { ...(await openNode({ readSide, storage, machine: { ...forgetful, ...limits } })), lookedUp }
}

/** Appends one event to each stream in turn, and returns the revisions. */
async function appendTo({ store, machine }: TestNode, streams: readonly string[]): Promise<number[]> {
  const revisions: number[] = []
  for (const stream of streams) {
    revisions.push((await appendEvents(store, { stream, expected: 'any', events: [event('T')] })).revision)
    await machine.flush()
  }
  return revisions
}

const streams = Array.from({ length: 200 }, (_, at) => `s${at}`)

test('appends to new streams and to streams that left the memory need no lookup', async () => {
  const node = await open({})
  expect(await appendTo(node, streams)).toEqual(streams.map(() => 0))
  expect(await appendTo(node, streams)).toEqual(streams.map(() => 1))
  expect(await appendTo(node, streams.toReversed())).toEqual(streams.map(() => 2))
  expect(node.lookedUp).toEqual([])
})

test('after a restart, each stream is looked up once, and new ones are not', async () => {
  const before = await open({})
  await appendTo(before, streams)
  const node = await open({}, before.storage)
  await setImmediate() // the names are loaded in the background
  expect(await appendTo(node, ['new', ...streams])).toEqual([0, ...streams.map(() => 1)])
  expect(await appendTo(node, ['new', ...streams])).toEqual([1, ...streams.map(() => 2)])
  expect(node.lookedUp).toEqual(streams)
})

test('streams beyond the limit are looked up', async () => {
  const node = await open({ knownStreamsMax: 50 })
  await appendTo(node, streams)
  node.lookedUp.length = 0
  expect(await appendTo(node, streams)).toEqual(streams.map(() => 1))
  expect(node.lookedUp).toEqual(streams.slice(0, -50))
})

test('a stream whose retention was changed is looked up, because only the read side has its retention', async () => {
  const node = await open({})
  await appendTo(node, streams)
  await node.store.retention.delete('s7', { isHard: true })
  await node.machine.flush()
  await appendTo(node, streams.slice(8))
  await expect(appendTo(node, ['s7'])).rejects.toMatchObject({ code: 'stream_tombstoned' })
})
