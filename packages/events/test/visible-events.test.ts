/**
 * An append can require certain events to be visible. It is refused if one of them has been hidden since it was read.
 */
import { describe, expect, test } from 'vitest'
import type { EventPlace } from '@synod/event-record'
import { appendEvents, event, openNode, type TestNode, type TestRequest, toRequest } from './node.ts'
import { TickProposer } from './tick-proposer.ts'

async function append(node: TestNode, stream: string, count = 1): Promise<void> {
  for (let at = 0; at < count; at++) await appendEvents(node.store, { stream, events: [event('x')], expected: 'any' })
}

async function firstOf(node: TestNode, stream: string): Promise<EventPlace> {
  const [first] = await node.store.readStream(stream, { limit: 1, consistency: 'local' })
  if (first === undefined) throw new Error(`stream ${stream} shows nothing`)
  return first
}

const decision = (...visible: readonly EventPlace[]): TestRequest => ({
  writes: [{ stream: 'decisions', events: [event('y')] }],
  visible,
})

const ways: readonly (readonly [name: string, hide: (node: TestNode) => Promise<unknown>])[] = [
  ['a deletion', ({ store }) => store.retention.delete('s', {})],
  ['a tombstone', ({ store }) => store.retention.delete('s', { isHard: true })],
  [
    'a deletion, though the stream has begun anew',
    ({ store }) => store.retention.delete('s', {}).then(() => append({ store } as TestNode, 's', 3)),
  ],
  ['a truncation', ({ store }) => store.retention.setMetadata('s', { truncateBefore: 1 })],
  ['a smaller maxCount', ({ store }) => store.retention.setMetadata('s', { maxCount: 2 })],
  [
    'an append where maxCount is reached',
    async (node) => {
      await node.store.retention.setMetadata('s', { maxCount: 3 })
      await node.store.append(toRequest(decision(await firstOf(node, 's'))))
      await append(node, 's')
    },
  ],
  [
    'age',
    async (node) => {
      await node.store.retention.setMetadata('s', { maxAgeSeconds: 10 })
      const ticks = new TickProposer(node)
      const tick = (clock: number): Promise<void> => ticks.tick({ node: 'n1', clock, voters: ['n1'] })
      await tick(1_000)
      await tick(5_000)
      await node.store.append(toRequest(decision(await firstOf(node, 's'))))
      await tick(60_000)
    },
  ],
]

describe('events that must be visible', () => {
  test.each(ways)('make the append fail if they were hidden by %s', async (_name, hide) => {
    const node = await openNode({ machine: { streamCacheMax: 1, tailBytesMax: 1, flushDelayMs: 0 } })
    await append(node, 's', 3)
    await append(node, 'other', 2)
    const [first, other] = [await firstOf(node, 's'), await firstOf(node, 'other')]
    await node.store.append(toRequest(decision(other, first)))
    await hide(node)
    await node.machine.flush()
    const head = node.store.position()
    await expect(node.store.append(toRequest(decision(other, first)))).rejects.toMatchObject({
      code: 'event_hidden',
      message: expect.stringMatching(/event 0 of stream "s" has been hidden since it was read.*decide again/),
    })
    expect(node.store.position()).toBe(head)
    await node.store.append(toRequest(decision(other)))
  })

  test('are checked when the append is applied, after a deletion in the same slot', async () => {
    const node = await openNode()
    await append(node, 's', 3)
    const first = await firstOf(node, 's')
    const [, refused] = await Promise.allSettled([node.store.retention.delete('s', {}), node.store.append(toRequest(decision(first)))])
    expect(refused).toMatchObject({ status: 'rejected', reason: { code: 'event_hidden' } })
  })

  test('are refused if their position is beyond the end of the log', async () => {
    const node = await openNode()
    await append(node, 's')
    const elsewhere = { stream: 's', revision: 0, position: 7 }
    await expect(node.store.append(toRequest(decision(elsewhere)))).rejects.toMatchObject({ code: 'unknown_position' })
  })

  test.each([
    [{ visible: 7 }, 'invalid_argument'],
    [{ visible: [null] }, 'invalid_argument'],
    [{ visible: [{ stream: '', revision: 0, position: 1 }] }, 'invalid_argument'],
    [{ visible: [{ stream: 's', revision: -1, position: 1 }] }, 'invalid_argument'],
    [{ visible: [{ stream: 's', revision: 0 }] }, 'invalid_argument'],
    [{ visible: [{ stream: 's', revision: 0, position: 0 }] }, 'invalid_argument'],
    [{ visible: Array.from({ length: 3 }, () => ({ stream: 's', revision: 0, position: 1 })) }, 'too_large'],
  ])('given as %j are refused', async (given, code) => {
    const { store } = await openNode({ limits: { requestVisibleMax: 2 } })
    await expect(store.append(toRequest({ ...decision(), ...given } as TestRequest))).rejects.toMatchObject({ code })
  })

  test('must be the same when an idempotency key is repeated', async () => {
    const node = await openNode()
    await append(node, 's')
    const request = { ...decision(await firstOf(node, 's')), idempotencyKey: 'k' }
    const first = await node.store.append(toRequest(request))
    expect(await node.store.append(toRequest(request))).toEqual(first)
    await expect(node.store.append(toRequest({ ...request, visible: [] }))).rejects.toMatchObject({ code: 'idempotency_key_reused' })
  })
})
