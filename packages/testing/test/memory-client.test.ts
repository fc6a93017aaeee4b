import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { connect, type RecordedEvent } from '@synod/client'
import { clientConformance } from '@synod/client/conformance'
import { memoryClient, startMemoryNode, type MemoryNode } from '@synod/testing'

describe('on a node in memory,', () => {
  let node: MemoryNode
  beforeAll(async () => void (node = await startMemoryNode()))
  afterAll(() => node?.stop())

  clientConformance(() => node.urls)
})

type CourseEvent = { type: 'CourseOpened'; data: { seats: number } }

test('every in-memory client has its own store, which stops when the client closes', async () => {
  await using first = await memoryClient<CourseEvent>()
  const second = await memoryClient<CourseEvent>()
  const opened = { type: 'CourseOpened', data: { seats: 2 } } as const
  expect(await first.append('a', opened, { expected: 'noStream' })).toMatchObject({ position: 1n })
  expect(await second.append('a', opened, { expected: 'noStream' })).toMatchObject({ position: 1n })
  const [{ url } = { url: '' }] = second.status().connections
  await second.close()
  await expect(second.streamInfo('a')).rejects.toMatchObject({ code: 'client_closed' })
  await using late = connect({ nodes: [url], readTimeout: 300 })
  await expect(late.streamInfo('a')).rejects.toMatchObject({ code: 'unavailable' })
})

test('the clock can be set, because only the dates of events depend on it', async () => {
  vi.useFakeTimers({ toFake: ['Date'], now: Date.UTC(2026, 11, 24) })
  try {
    await using client = await memoryClient()
    await client.append('a', { type: 'T', data: 1 })
    const events: RecordedEvent[] = []
    for await (const event of client.readStream('a')) events.push(event)
    expect(events).toMatchObject([{ recordedAt: new Date('2026-12-24') }])
  } finally {
    vi.useRealTimers()
  }
})

test('the clock can also be set after the node has started', async () => {
  await using client = await memoryClient()
  const now = new Date('2031-02-03T04:05:06Z')
  vi.useFakeTimers({ toFake: ['Date'], now })
  try {
    await client.append('later', { type: 'T', data: 1 })
  } finally {
    vi.useRealTimers()
  }
  expect((await client.query({ prefixes: ['later'] })).events).toMatchObject([{ recordedAt: now }])
})

test('an invalid option leaves no node running', async () => {
  const servers = (): number => process.getActiveResourcesInfo().filter((resource) => resource === 'TCPServerWrap').length
  // A server that an earlier test has closed is still listed until the next turn of the event loop.
  await sleep(1)
  const before = servers()
  await expect(memoryClient({ appendTimeout: 0 })).rejects.toMatchObject({ code: 'invalid_argument' })
  await expect.poll(servers).toBeLessThanOrEqual(before)
})
