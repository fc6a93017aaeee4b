/** Tests consumers of groups on a client connection. The store is scripted. */
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest'
import { EventStoreError, type GroupMessage } from '@synod/events'
import type { ClientMessage, NodeMessage } from '@synod/client-protocol'
import { type ScriptedStore, serve, stored, type Served } from '../http/served.ts'
import { FrameClient } from './frame-client.ts'
import { append, read, subscribe, untilAborted } from './records.ts'

let served: Served
let client: FrameClient
beforeAll(async () => void (served = await serve({ connectionSubscriptionsMax: 4, connectionRequestsMax: 10 })))
afterAll(() => served.close())
beforeEach(async () => {
  served.state = 'serving'
  served.store.groups.said.length = served.store.groups.consumers.length = 0
  served.store.groups.onConsume = endless(0)
  client = await FrameClient.connect(served.port)
  return () => client.close()
})

const recordBytes = stored.record.length

function consume(request: number, more: Partial<Extract<ClientMessage, { kind: 'consume' }>> = {}): ClientMessage {
  return { kind: 'consume', request, group: 'g', creditBytes: 1_000_000, ...more }
}

/** Behaves like a group: it sends an assignment, then events while there is room, and then nothing. */
function endless(count: number): ScriptedStore['groups']['onConsume'] {
  return async function* (_, { room, signal }): AsyncGenerator<GroupMessage> {
    yield { kind: 'assigned', generation: 3, partitions: [0, 5] }
    for (let position = 1; position <= count;) {
      const bytes = (await room?.()) ?? 1
      if (signal?.aborted !== false) return
      const events = Array.from({ length: Math.min(count - position + 1, Math.ceil(bytes / recordBytes)) }, (__, at) => ({
        ...stored,
        position: position + at,
        partition: 5,
        attempt: 2,
      }))
      position += events.length
      yield { kind: 'events', generation: 3, events }
    }
    yield { kind: 'settled', generation: 3, positions: [1] }
    await untilAborted(signal)
  }
}

function eventsOf(messages: readonly NodeMessage[]): number {
  return messages.reduce((sum, message) => sum + (message.kind === 'groupEvents' ? message.events.length : 0), 0)
}

describe('a consumer', () => {
  test('gets the messages of the group', async () => {
    served.store.groups.onConsume = async function* (_, { signal }) {
      yield { kind: 'assigned', generation: 3, partitions: [0, 5] }
      yield { kind: 'events', generation: 3, events: [{ ...stored, partition: 5, attempt: 2 }] }
      yield { kind: 'settled', generation: 3, positions: [42] }
      yield { kind: 'stale', generation: 2, positions: [40, 41] }
      await untilAborted(signal)
    }
    client.send(consume(7, { group: 'a/b', consumer: 'me' }))
    const messages = (await client.until(({ kind }) => kind === 'stale')).slice(1)
    expect(messages).toMatchObject([
      { kind: 'assigned', request: 7, generation: 3, partitions: [0, 5] },
      { kind: 'groupEvents', request: 7, generation: 3, events: [{ stream: 'a/b ü', position: 42, partition: 5, attempt: 2 }] },
      { kind: 'settled', request: 7, generation: 3, positions: [42] },
      { kind: 'stale', request: 7, generation: 2, positions: [40, 41] },
    ])
    expect(served.store.groups.consumers[0]).toMatchObject({ consumer: 'me' })
  })

  test('can begin, acknowledge and reject events; answers without a consumer are ignored', async () => {
    served.store.onAppend = () => new Promise(() => {})
    client.send(consume(7), append(8), subscribe(9))
    await client.next('assigned')
    const reject = { kind: 'reject', generation: 3, position: 5, rejection: 'park', reason: 'no' } as const
    client.send(
      { kind: 'begin', request: 7, generation: 3, positions: [1, 2, 5] },
      { kind: 'acknowledge', request: 7, generation: 3, positions: [1, 2] },
      { ...reject, request: 7 },
      { kind: 'acknowledge', request: 8, generation: 3, positions: [3] },
      { ...reject, request: 9 },
      { ...reject, request: 99 },
      { kind: 'ping' },
    )
    await client.next('pong')
    expect(served.store.groups.said).toEqual([
      ['begin', 3, [1, 2, 5]],
      ['acknowledge', 3, [1, 2]],
      ['reject', 3, 5, 'park', 'no'],
    ])
  })

  test('gets as many events as it has credit for', async () => {
    served.store.groups.onConsume = endless(1000)
    client.send(consume(1, { creditBytes: recordBytes * 10 + 1 }))
    await vi.waitFor(() => expect(eventsOf(client.messages)).toBe(11), 30_000)
    await sleep(50)
    expect(eventsOf(client.messages)).toBe(11)
    client.send({ kind: 'credit', request: 1, bytes: 1_000_000 })
    await client.next('settled')
    expect(eventsOf(client.messages)).toBe(1000)
  })

  test.each([
    [
      'fails at once',
      (): AsyncIterable<GroupMessage> => {
        throw new EventStoreError('group_not_found', 'there is no such group')
      },
      'group_not_found',
    ],
    [
      'fails later',
      async function* (): AsyncGenerator<GroupMessage> {
        yield { kind: 'assigned', generation: 1, partitions: [] }
        throw new EventStoreError('group_not_found', 'it was deleted')
      },
      'group_not_found',
    ],
    ['stops delivering', async function* (): AsyncGenerator<GroupMessage> {}, 'unavailable'],
  ])('ends with an error code and frees its request number if the group %s', async (_, onConsume, code) => {
    served.store.groups.onConsume = onConsume
    client.send(consume(1))
    expect(await client.next('refused')).toMatchObject({ request: 1, code })
    served.store.groups.onConsume = endless(0)
    client.send(consume(1))
    await client.next('settled')
  })

  test('leaves the group when it is cancelled, and later answers are ignored', async () => {
    client.send(consume(1))
    await client.next('settled')
    client.send({ kind: 'cancel', request: 1 }, { kind: 'acknowledge', request: 1, generation: 3, positions: [1] }, { kind: 'ping' })
    await client.next('pong')
    expect(served.store.groups.consumers[0]?.signal?.aborted).toBe(true)
    expect(served.store.groups.said).toEqual([])
    await vi.waitFor(() => expect(served.connections().subscriptions).toBe(0), 10_000)
  })

  test('leaves the group when its client disconnects', async () => {
    client.send(consume(1))
    await client.next('settled')
    await client.close()
    await vi.waitFor(() => expect(served.store.groups.consumers[0]?.signal?.aborted).toBe(true), 10_000)
  })

  test('counts as a subscription, and needs a node that serves', async () => {
    client.send(...[1, 2, 3, 4, 5].map((request) => consume(request)))
    expect(await client.next('refused')).toMatchObject({ request: 5, code: 'busy' })
    served.state = 'unavailable'
    client.send({ kind: 'cancel', request: 1 }, { kind: 'ping' })
    await client.next('pong')
    await vi.waitFor(() => expect(served.connections().subscriptions).toBe(3), 30_000)
    client.send(consume(6))
    expect(await client.next('refused')).toMatchObject({ request: 6, code: 'unavailable' })
  })

  test('ends the connection if its request number is in use', async () => {
    client.send(consume(1))
    await client.next('settled')
    client.send({ kind: 'acknowledge', request: 1, generation: 3, positions: [] }, { kind: 'ping' })
    await client.next('pong')
    client.send(consume(1))
    expect(await client.closed).toMatchObject({ code: 1002 })
  })
})

test.each([
  { what: 'was running', pauseMilliseconds: 0, laterMilliseconds: 0, state: 'serving', isFailure: true },
  { what: 'has just been paused', pauseMilliseconds: 3000, laterMilliseconds: 0, state: 'serving', isFailure: false },
  { what: 'was paused a while ago', pauseMilliseconds: 3000, laterMilliseconds: 2500, state: 'serving', isFailure: true },
  { what: 'has lost its quorum', pauseMilliseconds: 0, laterMilliseconds: 0, state: 'unavailable', isFailure: false },
] as const)('a consumer leaves a node that $what, so its running handlers count as failed: $isFailure', async (given) => {
  let now = performance.now()
  using _clock = vi.spyOn(performance, 'now').mockImplementation(() => now)
  await using own = await serve()
  own.store.groups.onConsume = endless(0)
  await using consumer = await FrameClient.connect(own.port)
  consumer.send(consume(1))
  await consumer.next('settled')
  now += given.pauseMilliseconds
  own.state = given.state
  for (let passed = 0; passed < given.laterMilliseconds; passed += 250) {
    // Let the server check its connections.
    await sleep(150)
    now += 250
  }
  await consumer.close()
  const { signal } = own.store.groups.consumers[0]!
  await vi.waitFor(() => expect(signal?.aborted).toBe(true), 10_000)
  expect(signal?.reason instanceof EventStoreError).toBe(!given.isFailure)
})

test('when a node stops, its consumers end with the code unavailable', async () => {
  await using own = await serve()
  own.store.groups.onConsume = endless(0)
  await using consumer = await FrameClient.connect(own.port)
  consumer.send(consume(1))
  await consumer.next('settled')
  const closing = own.close()
  expect(await consumer.next('refused')).toMatchObject({ request: 1, code: 'unavailable' })
  // With this abort reason, the group does not count a failure for the events that were being handled.
  expect(own.store.groups.consumers[0]?.signal?.reason).toBeInstanceOf(EventStoreError)
  expect(await consumer.closed).toMatchObject({ code: 1001 })
  await closing
})

test('a consumer that fails while it waits for room is not given the room that another one frees', async () => {
  await using own = await serve({ connectionSendBytesMax: 65_536 })
  const failures: (() => void)[] = []
  own.store.groups.onConsume = async function* (_, { room }) {
    // The first consumer gets all the room of the connection, so the second one has to wait.
    void room?.()
    yield { kind: 'assigned', generation: 1, partitions: [] }
    await new Promise<void>((resolve) => failures.unshift(resolve))
    throw new EventStoreError('group_not_found', 'it was deleted')
  }
  await using one = await FrameClient.connect(own.port)
  one.send(consume(1), consume(2))
  await expect.poll(() => failures.length).toBe(2)
  for (const fail of failures) fail()
  await one.next('refused')
  await one.next('refused')
  one.send(read(3))
  await one.next('page')
})
