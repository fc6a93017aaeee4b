import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { EventStoreError, type SubscribeOptions, type SubscriptionMessage } from '@synod/events'
import type { NodeMessage } from '@synod/client-protocol'
import { ask, type ScriptedStore, serve, stored, storedWith, type Served } from '../http/served.ts'
import { FrameClient } from './frame-client.ts'
import { append, subscribe, untilAborted } from './records.ts'

let served: Served
let client: FrameClient
beforeAll(async () => void (served = await serve({ connectionSubscriptionsMax: 8, connectionRequestsMax: 10, subscriptionsMax: 12 })))
afterAll(() => served.close())
beforeEach(async () => {
  served.store.subscriptions.length = 0
  served.store.onSubscribe = endless()
  client = await FrameClient.connect(served.port)
  return () => client.close()
})

const recordBytes = stored.record.length

/** Sends up to `count` events, as many per message as there is room for, and then nothing more. */
function endless(count = 0, event = stored): ScriptedStore['onSubscribe'] {
  return async function* ({ room, signal }: SubscribeOptions): AsyncGenerator<SubscriptionMessage> {
    for (let left = count; left > 0;) {
      const bytes = (await room?.()) ?? 1
      if (signal?.aborted !== false) return
      const events = Array.from({ length: Math.min(left, Math.ceil(bytes / event.record.length)) }, () => event)
      left -= events.length
      yield { kind: 'events', events }
    }
    yield { kind: 'caughtUp', position: 42 }
    await untilAborted(signal)
  }
}

function eventsOf(messages: readonly NodeMessage[]): number {
  return messages.reduce((sum, message) => sum + (message.kind === 'events' ? message.events.length : 0), 0)
}

describe('a subscription', () => {
  test.each([
    ['diverged', undefined, 503],
    ['unavailable', 'an epoch was ended by force at n2 without n1', 503],
    ['serving', 'an epoch that continues here was ended by force at n2', 200],
    ['unavailable', undefined, 200],
  ] as const)('is refused only by a node whose events may be discarded: %s, %s', async (state, split, status) => {
    Object.assign(served, { state, split })
    onTestFinished(() => void Object.assign(served, { state: 'serving', split: undefined }))
    client.send(subscribe(5))
    const messages = await client.until(({ kind }) => kind === 'caughtUp' || kind === 'refused')
    expect(messages.at(-1)).toMatchObject(status === 200 ? { kind: 'caughtUp' } : { kind: 'refused', code: 'unavailable' })
    const response = await fetch(`${served.url}/events/subscription`)
    await response.body?.cancel()
    expect(response.status).toBe(status)
  })

  test('sends each full batch in a frame of its own, because a client on a slow link sees only whole frames', async () => {
    const count = Math.ceil((4 * 65_536) / recordBytes)
    served.store.onSubscribe = endless(count)
    client.send(subscribe(5), { kind: 'credit', request: 5, bytes: 1_048_576 })
    expect(eventsOf(await client.until(({ kind }) => kind === 'caughtUp'))).toBe(count)
    expect(Math.max(...client.frames.map(eventsOf))).toBe(Math.ceil(65_536 / recordBytes))
  })

  test('passes the messages of the store on', async () => {
    served.store.onSubscribe = async function* ({ signal }): AsyncGenerator<SubscriptionMessage> {
      yield { kind: 'events', events: [stored, { ...stored, revision: 8, position: 43 }] }
      yield { kind: 'caughtUp', position: 43 }
      yield { kind: 'checkpoint', position: 43 }
      yield { kind: 'fellBehind', position: 43, lag: 9000 }
      await untilAborted(signal)
    }
    client.send(subscribe(5))
    const messages = (await client.until(({ kind }) => kind === 'fellBehind')).slice(1)
    expect(messages).toMatchObject([
      {
        kind: 'events',
        request: 5,
        events: [
          { stream: 'a/b ü', revision: 7, position: 42 },
          { revision: 8, position: 43 },
        ],
      },
      { kind: 'caughtUp', request: 5, position: 43 },
      { kind: 'checkpoint', request: 5, position: 43 },
      { kind: 'fellBehind', request: 5, position: 43, lag: 9000 },
    ])
    const [first] = messages[0]?.kind === 'events' ? messages[0].events : []
    expect(Buffer.compare(first?.record ?? new Uint8Array(0), stored.record)).toBe(0)
  })

  test.each([
    [{}, {}],
    [{ start: { kind: 'from', from: 5 } } as const, { from: 5 }],
    [{ stream: 'a/b', start: { kind: 'from', from: 0 } } as const, { stream: 'a/b', from: 0 }],
    [
      { stream: 's', start: { kind: 'afterPosition', position: 9 } } as const,
      { stream: 's', after: { kind: 'afterPosition', position: 9 } },
    ],
  ])('passes the options %o to the store', async (asked, expected) => {
    client.send(subscribe(1, asked))
    await client.next('caughtUp')
    const { signal: _signal, room: _room, releaseRoom: _releaseRoom, ...options } = served.store.subscriptions[0] ?? {}
    expect(options).toEqual(expected)
  })

  test.each(['log', 'fingerprint'])('with an overlong %s is refused, so that the node neither keeps nor repeats it', async (field) => {
    client.send(subscribe(1, { start: { kind: 'afterPosition', position: 0, [field]: 'f'.repeat(100_000) } }))
    const messages = await client.until(({ kind }) => kind === 'caughtUp' || kind === 'refused')
    expect(messages.at(-1)).toMatchObject({ code: 'invalid_argument', message: expect.stringMatching(/^.{1,200}$/) as string })
    expect(served.store.subscriptions).toEqual([])
  })

  test.each(['log', 'fingerprint'])('with an empty %s is refused, instead of being told that its events are lost', async (field) => {
    client.send(subscribe(1, { start: { kind: 'afterPosition', position: 0, [field]: '' } }))
    const messages = await client.until(({ kind }) => kind === 'caughtUp' || kind === 'refused')
    expect(messages.at(-1)).toMatchObject({ code: 'invalid_argument' })
  })

  test('passes its filter to the store', async () => {
    const filter = { items: [{ types: ['A'] }], categories: ['order'] }
    client.send({ kind: 'subscribe', request: 1, filter, start: { kind: 'afterPosition', position: 9 }, creditBytes: 1_000_000 })
    await client.next('caughtUp')
    const { signal: _signal, room: _room, releaseRoom: _releaseRoom, ...options } = served.store.subscriptions[0] ?? {}
    expect(options).toEqual({ filter, after: { kind: 'afterPosition', position: 9 } })
  })

  test.each([
    [
      'fails at once',
      (): AsyncIterable<SubscriptionMessage> => {
        throw new EventStoreError('invalid_argument', 'no such name')
      },
      'invalid_argument',
    ],
    [
      'fails later',
      async function* (): AsyncGenerator<SubscriptionMessage> {
        yield { kind: 'caughtUp', position: 1 }
        throw new EventStoreError('unavailable', 'this node cannot read')
      },
      'unavailable',
    ],
    ['stops delivering', async function* (): AsyncGenerator<SubscriptionMessage> {}, 'unavailable'],
  ])('ends with an error code and frees its request number if the store %s', async (_, onSubscribe, code) => {
    served.store.onSubscribe = onSubscribe
    client.send(subscribe(1))
    expect(await client.next('refused')).toMatchObject({ request: 1, code })
    served.store.onSubscribe = endless()
    client.send(subscribe(1))
    await client.next('caughtUp')
  })

  test('ends without a message when it is cancelled, and makes room for others', async () => {
    const ended = Promise.withResolvers<void>()
    served.store.onSubscribe = async function* (options): AsyncGenerator<SubscriptionMessage> {
      try {
        yield* endless()(options)
      } finally {
        ended.resolve()
      }
    }
    client.send(subscribe(1))
    await client.next('caughtUp')
    client.send({ kind: 'cancel', request: 1 })
    await ended.promise
    client.send({ kind: 'ping' })
    await client.next('pong')
    expect(client.messages.map(({ kind }) => kind)).toEqual(['topology', 'caughtUp', 'pong'])
    expect(served.connections().subscriptions).toBe(0)
    // The connection has room for all eight subscriptions again.
    client.send(...Array.from({ length: 8 }, (_, at) => subscribe(at + 2)))
    const messages = await client.until((message) => 'request' in message && message.request === 9)
    expect(messages.at(-1)).toMatchObject({ kind: 'caughtUp' })
  })

  test('ends when its client disconnects', async () => {
    const ended = Promise.withResolvers<void>()
    served.store.onSubscribe = async function* ({ signal }): AsyncGenerator<SubscriptionMessage> {
      yield { kind: 'caughtUp', position: 1 }
      await untilAborted(signal)
      ended.resolve()
    }
    client.send(subscribe(1))
    await client.next('caughtUp')
    await client.close()
    await ended.promise
  })
})

describe('credit', () => {
  test('is counted in bytes of records, and the last event may exceed it', async () => {
    served.store.onSubscribe = endless(1000)
    client.send(subscribe(1, { creditBytes: recordBytes * 10 + 1 }))
    await sleep(50)
    client.send({ kind: 'ping' })
    await client.next('pong')
    expect(eventsOf(client.messages)).toBe(11)
    // The last event overdrew the credit by `recordBytes - 1`. Granting that much only brings the credit back to zero,
    // so no event is sent.
    client.send({ kind: 'credit', request: 1, bytes: recordBytes - 1 })
    await sleep(50)
    expect(eventsOf(client.messages)).toBe(11)
    client.send({ kind: 'credit', request: 1, bytes: 1 })
    await vi.waitFor(() => expect(eventsOf(client.messages)).toBe(12), 30_000)
    client.send({ kind: 'credit', request: 1, bytes: 1_000_000 })
    await client.next('caughtUp')
    expect(eventsOf(client.messages)).toBe(1000)
  })

  test('is only needed for events, not for other messages', async () => {
    served.store.onSubscribe = endless(0)
    client.send(subscribe(1, { creditBytes: 0 }))
    await client.next('caughtUp')
  })

  test('smaller than an event is enough for one event', async () => {
    served.store.onSubscribe = endless(3, storedWith(Buffer.from(JSON.stringify('x'.repeat(10_000)))))
    client.send(subscribe(1, { creditBytes: 1 }))
    await client.next('events')
    client.send({ kind: 'credit', request: 1, bytes: 50_000 })
    await client.next('caughtUp')
    expect(eventsOf(client.messages)).toBe(3)
  })

  test('for a request that is not an open subscription is ignored', async () => {
    served.store.onAppend = () => new Promise(() => {})
    client.send(
      append(2),
      { kind: 'credit', request: 1, bytes: 5 },
      { kind: 'credit', request: 2, bytes: 5 },
      { kind: 'cancel', request: 9 },
    )
    client.send({ kind: 'ping' })
    await client.next('pong')
  })

  test('is separate for each subscription, and one without credit does not delay others', async () => {
    served.store.onSubscribe = endless(500)
    client.send(subscribe(1, { creditBytes: 1 }), subscribe(2))
    expect(await client.next('caughtUp')).toMatchObject({ request: 2 })
  })
})

test('a message has many events, but at most 64 KiB plus one event', async () => {
  served.store.onSubscribe = endless(5000)
  client.send(subscribe(1, { creditBytes: 100_000_000 }))
  await client.next('caughtUp')
  const batches = client.messages.flatMap((message) => (message.kind === 'events' ? [message.events.length] : []))
  expect(batches.length).toBe(Math.ceil(5000 / Math.ceil(65_536 / recordBytes)))
})

describe('limits', () => {
  test('apply to the subscriptions of one connection', async () => {
    client.send(...Array.from({ length: 9 }, (_, at) => subscribe(at + 1)))
    expect(await client.next('refused')).toMatchObject({
      request: 9,
      code: 'busy',
      message: expect.stringMatching(/^8 subscriptions/) as string,
    })
  })

  test('on open requests also count subscriptions', async () => {
    served.store.onAppend = () => new Promise(() => {})
    client.send(...Array.from({ length: 8 }, (_, at) => append(at + 1)), subscribe(11), subscribe(12), subscribe(13))
    expect(await client.next('refused')).toMatchObject({
      request: 13,
      code: 'busy',
      message: expect.stringMatching(/^10 requests/) as string,
    })
  })

  test('on the subscriptions of a node are shared with HTTP, and a subscription that ends makes room', async () => {
    await using other = await FrameClient.connect(served.port)
    client.send(...Array.from({ length: 8 }, (_, at) => subscribe(at + 1)))
    other.send(...Array.from({ length: 4 }, (_, at) => subscribe(at + 1)))
    await other.until((message) => message.kind === 'caughtUp' && message.request === 4)
    await client.until((message) => message.kind === 'caughtUp' && message.request === 8)
    other.send(subscribe(5))
    expect(await other.next('refused')).toMatchObject({
      request: 5,
      code: 'busy',
      message: expect.stringMatching(/^12 subscriptions/) as string,
    })
    expect(await ask(`${served.url}/events/subscription`)).toMatchObject({ status: 503, body: { code: 'busy' } })
    client.send({ kind: 'cancel', request: 1 })
    await expect.poll(() => served.connections().subscriptions).toBe(11)
    other.send(subscribe(6))
    await other.until((message) => message.kind === 'caughtUp' && message.request === 6)
  })
})

test('a client that never reads takes limited memory, delays nobody, and is disconnected', async () => {
  await using own = await serve({ subscriberStallMillisecondsMax: 700, connectionSendBytesMax: 200_000 })
  const large = storedWith(Buffer.from(JSON.stringify('x'.repeat(50_000))))
  let made = 0
  own.store.onSubscribe = async function* (options): AsyncGenerator<SubscriptionMessage> {
    for await (const message of endless(options.stream === 'endless' ? 100_000 : 100, large)(options)) {
      if (options.stream === 'endless' && message.kind === 'events') made += message.events.length
      yield message
    }
  }
  await using stalled = await FrameClient.connect(own.port, { reads: false })
  stalled.send(...Array.from({ length: 20 }, (_, at) => subscribe(at + 1, { stream: 'endless', creditBytes: 1_000_000_000 })))
  await using reader = await FrameClient.connect(own.port)
  await vi.waitFor(() => expect(own.connections().sendBytes).toBeGreaterThan(100_000), 30_000)
  reader.send(subscribe(1, { creditBytes: 1_000_000_000 }))
  await reader.next('caughtUp')
  expect(own.connections().sendBytes).toBeLessThan(800_000)
  await vi.waitFor(
    () => expect(own.connections()).toMatchObject({ connections: 1, subscriptions: 1, stalledEnded: 1, sendBytes: 0 }),
    5_000,
  )
  // The store produces only as many events as fit in the node's send buffer and in the socket buffers at both ends. All
  // 1,000 events would be 50 MB.
  expect(made).toBeLessThan(400)
})

test('when a client disconnects, no more events are read for it', async () => {
  await using own = await serve()
  let made = 0
  own.store.onSubscribe = async function* (options): AsyncGenerator<SubscriptionMessage> {
    for await (const message of endless(2_000, storedWith(Buffer.from(JSON.stringify('x'.repeat(20_000)))))(options)) {
      if (message.kind === 'events') made += message.events.length
      yield message
    }
  }
  const leaving = await FrameClient.connect(own.port, { reads: false })
  leaving.send(...Array.from({ length: 20 }, (_, at) => subscribe(at + 1, { creditBytes: 1_000_000_000 })))
  await vi.waitFor(() => expect(own.connections().sendBytes).toBeGreaterThan(1_000_000), 30_000)
  await sleep(100)
  const before = made
  await leaving.close()
  await vi.waitFor(() => expect(own.connections()).toMatchObject({ connections: 0, subscriptions: 0, sendBytes: 0 }), 10_000)
  expect(made - before).toBeLessThan(50)
})

test('a slow client that keeps reading is not disconnected', async () => {
  await using own = await serve({ subscriberStallMillisecondsMax: 400, connectionSendBytesMax: 1_000_000 })
  own.store.onSubscribe = endless(1500, storedWith(Buffer.from(JSON.stringify('x'.repeat(20_000)))))
  await using slow = await FrameClient.connect(own.port, { reads: false })
  slow.send(subscribe(1, { creditBytes: 1_000_000_000 }))
  for (let at = 0; at < 15; at++) {
    await sleep(100)
    slow.webSocket.resume()
    await sleep(5)
    slow.webSocket.pause()
  }
  slow.webSocket.resume()
  await slow.next('caughtUp')
  expect(eventsOf(slow.messages)).toBe(1500)
  expect(own.connections().stalledEnded).toBe(0)
})

test('if the connections together have too much unsent data, the one that has been stalled the longest is closed', async () => {
  await using own = await serve({ sendBytesMax: 3_500_000, connectionSendBytesMax: 1_000_000 })
  own.store.onSubscribe = endless(10_000, storedWith(Buffer.from(JSON.stringify('x'.repeat(20_000)))))
  const stalled: FrameClient[] = []
  for (let at = 0; at < 5; at++) {
    const one = await FrameClient.connect(own.port, { reads: false })
    stalled.push(one)
    one.send(subscribe(1, { creditBytes: 1_000_000_000 }))
    await vi.waitFor(
      () => expect(Number(own.connections().stalledEnded) > 0 || Number(own.connections().sendBytes) >= (at + 1) * 1_000_000).toBe(true),
      10_000,
    )
  }
  await vi.waitFor(() => expect(own.connections().stalledEnded).toBeGreaterThanOrEqual(2), 10_000)
  expect(own.connections().sendBytes).toBeLessThanOrEqual(3_500_000)
  // The first clients have been stalled for the longest time.
  stalled.at(0)?.webSocket.resume()
  await stalled.at(0)?.closed
  expect(own.connections().connections).toBe(3)
  for (const one of stalled) await one.close()
})

test('if the connections together have too much unsent data, one that is already closing is cut off', async () => {
  await using own = await serve({ sendBytesMax: 20_000_000, connectionSendBytesMax: 12_000_000 })
  own.store.onSubscribe = endless(10_000, storedWith(Buffer.from(JSON.stringify('x'.repeat(20_000)))))
  await using closing = await FrameClient.connect(own.port, { reads: false })
  await using other = await FrameClient.connect(own.port, { reads: false })
  closing.send(subscribe(1, { creditBytes: 1_000_000_000 }))
  await expect.poll(() => own.connections().sendBytes).toBeGreaterThan(11_000_000)
  closing.webSocket.send('text')
  await expect.poll(() => own.connections().malformedEnded).toBe(1)
  other.send(subscribe(1, { creditBytes: 1_000_000_000 }))
  await expect.poll(() => own.connections()).toMatchObject({ connections: 1, malformedEnded: 1, stalledEnded: 0 })
})
