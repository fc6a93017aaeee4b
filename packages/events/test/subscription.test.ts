import { describe, expect, test, vi } from 'vitest'
import type { SubscriptionMessage } from '@synod/events'
import { VirtualScheduler } from '@synod/scheduler/virtual'
import { eventsOf, openNode, take, type TestNode } from './node.ts'
import { append, isCaughtUp, positionsOf, turns } from './subscribing.ts'

const fingerprint = expect.any(String) as string

describe('a subscription', () => {
  test('to an empty store catches up at once, and then delivers new events', async () => {
    const node = await openNode()
    const messages = node.store.subscribe({})[Symbol.asyncIterator]()
    expect((await messages.next()).value).toEqual({ kind: 'caughtUp', position: 0 })
    expect((await messages.next()).value).toEqual({ kind: 'checkpoint', position: 0 })
    const next = messages.next()
    await append(node, 'a')
    expect((await next).value).toMatchObject({ kind: 'events', events: [{ position: 1, stream: 'a' }] })
    await messages.return?.()
  })

  test('only says that it has caught up once its node has everything that was acknowledged before', async () => {
    const node = await openNode()
    await append(node, 'a', 2)
    const { promise: answer, resolve } = Promise.withResolvers<void>()
    const { log } = node
    const read = log.read.bind(log)
    log.read = async () => {
      await answer
      return read()
    }
    const messages = take(node.store.subscribe({}), isCaughtUp)
    await turns()
    // Simulate a node that lags behind: these events were acknowledged earlier, but are only now applied here.
    await append(node, 'a', 3)
    await turns()
    resolve()
    expect((await messages).filter(({ kind }) => kind !== 'events')).toEqual([{ kind: 'caughtUp', position: 5, fingerprint }])
    expect(positionsOf(await messages)).toEqual([1, 2, 3, 4, 5])
  })

  describe('at a node that cannot ask the others', () => {
    async function subscribeWhile(state: TestNode['log']['state']) {
      const scheduler = new VirtualScheduler()
      const node = await openNode({ scheduler })
      await append(node, 'a', 2)
      Object.assign(node.log, { isolated: true, state })
      let caughtUp: SubscriptionMessage | undefined
      void take(node.store.subscribe({}), isCaughtUp).then((messages) => (caughtUp = messages.at(-1)))
      const caughtUpWithin = async (ms: number): Promise<SubscriptionMessage | undefined> => {
        await scheduler.run(ms)
        return caughtUp
      }
      return { node, caughtUpWithin }
    }

    // A node is `unavailable` just after it has started. A `serving` node refuses a read if too many reads are waiting.
    test.each([
      ['unavailable', 9_000],
      ['serving', 60_000],
      ['catchingUp', 60_000],
      ['recovering', 60_000],
    ] as const)('has not caught up while the node is %s for %d ms', async (state, ms) => {
      const { node, caughtUpWithin } = await subscribeWhile(state)
      expect(await caughtUpWithin(ms)).toBeUndefined()
      await append(node, 'a', 3)
      Object.assign(node.log, { isolated: false, state: 'serving' })
      expect(await caughtUpWithin(2_000)).toEqual({ kind: 'caughtUp', position: 5, fingerprint })
    })

    test('stops asking when it has failed', async () => {
      const scheduler = new VirtualScheduler()
      const node = await openNode({ scheduler })
      await append(node, 'a')
      Object.assign(node.log, { isolated: true, state: 'recovering' })
      const messages = take(node.store.subscribe({ after: { position: 1, fingerprint: 'another' } }), isCaughtUp)
      await expect(messages).rejects.toMatchObject({ code: 'unknown_position' })
      const read = vi.spyOn(node.log, 'read')
      await scheduler.run(5_000)
      expect(read).not.toHaveBeenCalled()
    })

    test('catches up with that node once it has received no events for ten seconds', async () => {
      const { node, caughtUpWithin } = await subscribeWhile('unavailable')
      for (let round = 0; round < 3; round++) {
        expect(await caughtUpWithin(9_000)).toBeUndefined()
        await append(node, 'a')
      }
      expect(await caughtUpWithin(12_000)).toEqual({ kind: 'caughtUp', position: 5, fingerprint })
    })
  })

  test('delivers events from the read side and from memory', async () => {
    const node = await openNode({ machine: { tailBytesMax: 1, flushDelayMs: 0 }, limits: { subscriptionPageEventsMax: 7 } })
    await append(node, 'a', 30)
    await node.machine.flush()
    await append(node, 'b', 5)
    const messages = await take(node.store.subscribe({ from: 4 }), isCaughtUp)
    expect(positionsOf(messages)).toEqual(Array.from({ length: 32 }, (_, at) => at + 4))
    expect(messages.at(-1)).toEqual({ kind: 'caughtUp', position: 35, fingerprint })
  })

  test('to a stream delivers only its events, even if the stream does not exist yet', async () => {
    const node = await openNode()
    const early = take(node.store.subscribe({ stream: 'b', from: 0 }), ({ kind }) => kind === 'events')
    await append(node, 'a', 3)
    await append(node, 'b', 2)
    expect(positionsOf(await early)).toEqual([4])
    expect(eventsOf(await take(node.store.subscribe({ stream: 'a', from: 1 }), isCaughtUp)).map(({ revision }) => revision)).toEqual([1, 2])
  })

  test('to a stream that is or becomes tombstoned ends with stream_tombstoned', async () => {
    const node = await openNode()
    await append(node, 'a')
    const seen: string[] = []
    const follow = async (): Promise<void> => {
      for await (const { kind } of node.store.subscribe({ stream: 'a' })) seen.push(kind)
    }
    const following = follow()
    await turns()
    // Deleting the stream without a tombstone does not end the subscription.
    await node.store.retention.delete('a', {})
    await append(node, 'a')
    await turns()
    expect(seen).toEqual(['events', 'caughtUp', 'checkpoint', 'events'])
    await node.store.retention.delete('a', { isHard: true })
    await expect(following).rejects.toMatchObject({ code: 'stream_tombstoned' })
    await expect(follow()).rejects.toMatchObject({ code: 'stream_tombstoned' })
    expect(seen).toHaveLength(4)
  })

  test.each([1_000_000, 1])('to a stream resumes after a position (tail of %i bytes)', async (tailBytesMax) => {
    const node = await openNode({ machine: { tailBytesMax, flushDelayMs: 0 } })
    for (let at = 0; at < 10; at++) await append(node, at % 2 === 0 ? 'a' : 'b')
    await node.machine.flush()
    for (let after = 0; after <= 10; after++) {
      const messages = await take(node.store.subscribe({ stream: 'b', after: { position: after } }), isCaughtUp)
      expect(positionsOf(messages)).toEqual([2, 4, 6, 8, 10].filter((position) => position > after))
    }
  })

  test('sends checkpoints at an interval, also for a stream without new events', async () => {
    const node = await openNode({ limits: { checkpointIntervalMs: 5 } })
    await append(node, 'quiet')
    const moved = take(
      node.store.subscribe({ stream: 'quiet' }),
      ({ kind, ...message }) => kind === 'checkpoint' && 'position' in message && message.position === 9,
    )
    await append(node, 'busy', 8)
    const messages = await moved
    expect(positionsOf(messages)).toEqual([1])
    expect(messages.at(-1)).toEqual({ kind: 'checkpoint', position: 9, fingerprint })
  })

  test('falls behind if its reader stops, reports it, and catches up without a gap', async () => {
    const node = await openNode({
      machine: { tailBytesMax: 2000, flushDelayMs: 0 },
      limits: { fellBehindEvents: 10, subscriptionPageEventsMax: 4 },
    })
    const messages = node.store.subscribe({})[Symbol.asyncIterator]()
    await messages.next()
    await append(node, 'a', 100)
    await node.machine.flush()
    const seen: SubscriptionMessage[] = []
    for (let caughtUp = false; !caughtUp;) {
      const { value } = (await messages.next()) as { value: SubscriptionMessage }
      seen.push(value)
      caughtUp = value.kind === 'caughtUp'
    }
    expect(seen.filter(({ kind }) => kind === 'fellBehind')).toEqual([{ kind: 'fellBehind', position: 0, lag: 100 }])
    expect(positionsOf(seen)).toEqual(Array.from({ length: 100 }, (_, at) => at + 1))
    await messages.return?.()
  })

  test('catches up under load, because the end is fixed when it begins', async () => {
    const node = await openNode({ limits: { subscriptionPageEventsMax: 2 } })
    await append(node, 'a', 50)
    const seen: SubscriptionMessage[] = []
    for await (const message of node.store.subscribe({})) {
      seen.push(message)
      if (message.kind === 'caughtUp') break
      await append(node, 'a', 2)
    }
    expect(seen.length).toBeLessThan(60)
    expect(positionsOf(seen)).toEqual(eventsOf(seen).map((_, at) => at + 1))
  })

  test('ends when it is aborted before it begins, while it waits, or while it delivers', async () => {
    const node = await openNode()
    await append(node, 'a', 3)
    expect(await take(node.store.subscribe({ signal: AbortSignal.abort() }), () => false)).toEqual([])
    const aborting = new AbortController()
    const waiting = take(node.store.subscribe({ signal: aborting.signal }), (message) => {
      if (message.kind === 'checkpoint') setImmediate(() => aborting.abort())
      return false
    })
    expect(positionsOf(await waiting)).toEqual([1, 2, 3])
    const middle = new AbortController()
    const cut = await take(node.store.subscribe({ signal: middle.signal }), () => {
      middle.abort()
      return false
    })
    expect(positionsOf(cut)).toEqual([1])
  })

  test('ends when the store closes, and the next one is refused', async () => {
    const node = await openNode()
    const waiting = take(node.store.subscribe({}), () => false)
    await append(node, 'a')
    await node.store.close()
    await waiting
    expect(() => node.store.subscribe({})).toThrow(expect.objectContaining({ code: 'unavailable' }))
  })

  test('beyond the limit is refused as busy, until another one ends', async () => {
    const node = await openNode({ limits: { subscriptionsMax: 1 } })
    const first = node.store.subscribe({})[Symbol.asyncIterator]()
    await first.next()
    await expect(take(node.store.subscribe({}), isCaughtUp)).rejects.toMatchObject({ code: 'busy' })
    await first.return?.()
    await take(node.store.subscribe({}), isCaughtUp)
  })

  test.each([{ from: -1 }, { from: 0.5 }, { after: { position: -1 } }, { from: 1, after: { position: 1 } }, { stream: '' }])(
    'with %o is refused',
    async (options) => {
      const { store } = await openNode()
      expect(() => store.subscribe(options)).toThrow(expect.objectContaining({ code: 'invalid_argument' }))
    },
  )

  test('a thousand subscriptions to streams are each woken only by their own events', async () => {
    const node = await openNode()
    const aborting = new AbortController()
    const counts = new Map<number, number>()
    const tickets = vi.spyOn(node.machine.index.wakeups, 'ticket')
    const all = Array.from({ length: 1000 }, async (_, at) => {
      for await (const message of node.store.subscribe({ stream: `s${at}`, signal: aborting.signal }))
        counts.set(at, (counts.get(at) ?? 0) + (message.kind === 'events' ? message.events.length : 0))
    })
    while (tickets.mock.calls.length < 1000) await turns()
    await append(node, 's7', 3)
    const last = take(node.store.subscribe({ stream: 's8' }), ({ kind }) => kind === 'events')
    await append(node, 's8', 1)
    await last
    const woken = (): number[][] => [...counts].filter(([, count]) => count > 0).toSorted(([a], [b]) => a - b)
    const expected = [
      [7, 3],
      [8, 1],
    ]
    await expect.poll(woken).toEqual(expected)
    await turns()
    aborting.abort()
    await Promise.all(all)
    expect(woken()).toEqual(expected)
    // A ticket has a position only if it has fired.
    const hasFired = tickets.mock.results.map((result) => result.type === 'return' && result.value.position !== undefined)
    expect(new Set(tickets.mock.calls.filter((_, at) => hasFired[at]).map(([{ stream }]) => stream))).toEqual(new Set(['s7', 's8']))
  })
})
