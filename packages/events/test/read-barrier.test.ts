/**
 * A caller may pass a position or a revision that it saved from another log. Every operation refuses one that does not
 * exist in this log. If it exists but this node has not reached it yet, the operation waits.
 */
import { describe, expect, test } from 'vitest'
import type { AppendCondition } from '@synod/event-record'
import type { EventStore, SubscribeOptions } from '@synod/events'
import { appendEvents, event, openNode, take, type TestNode, toRequest } from './node.ts'
import { turns } from './subscribing.ts'

async function openWith(count: number): Promise<TestNode> {
  // Without a quorum, the first message of a subscription at the end of the log is a checkpoint.
  const node = await openNode({ limits: { checkpointIntervalMs: 5000 } })
  for (let at = 0; at < count; at++) await append(node.store)
  return node
}

function append(store: EventStore, stream = 's'): Promise<unknown> {
  return appendEvents(store, { stream, events: [event('x')], expected: 'any' })
}

const read = { limit: 5, consistency: 'linearizable' } as const

/**
 * Every operation that takes a position or a revision. All events are in stream `s`, and `place` is the last position
 * that the caller has seen. `named` is what the refusal names if `place` is 5.
 */
const doors: readonly (readonly [name: string, named: string, ask: (store: EventStore, place: number) => Promise<unknown>])[] = [
  ['readAll from', 'position 6', (store, place) => store.readAll({ ...read, from: place + 1 })],
  ['readAll from, backward', 'position 6', (store, place) => store.readAll({ ...read, from: place + 1, direction: 'backward' })],
  ['readAll from, local', 'position 6', (store, place) => store.readAll({ limit: 5, consistency: 'local', from: place + 1 })],
  ['readAll atLeast', 'position 5', (store, place) => store.readAll({ ...read, atLeast: place })],
  ['query from', 'position 6', (store, place) => store.query({ ...read, filter: { categories: ['s'] }, from: place + 1 })],
  ['query atLeast', 'position 5', (store, place) => store.query({ ...read, filter: { categories: ['s'] }, atLeast: place })],
  ['readStream from', 'revision 5', (store, place) => store.readStream('s', { ...read, from: place })],
  ['readStream atLeast', 'position 5', (store, place) => store.readStream('s', { ...read, atLeast: place })],
  ['streamInfo atLeast', 'position 5', (store, place) => store.streamInfo('s', { consistency: 'local', atLeast: place })],
  ['subscribe from', 'position 6', (store, place) => firstMessage(store, { from: place + 1 })],
  ['subscribe after', 'position 5', (store, place) => firstMessage(store, { after: { position: place } })],
  [
    'subscribe after, filtered',
    'position 5',
    (store, place) => firstMessage(store, { after: { position: place }, filter: { categories: ['s'] } }),
  ],
  ['subscribe to a stream, from', 'revision 5', (store, place) => firstMessage(store, { stream: 's', from: place })],
  ['subscribe to a stream, after', 'position 5', (store, place) => firstMessage(store, { stream: 's', after: { position: place } })],
  ['a condition', 'position 5', (store, place) => appendUnless(store, { failIfEventsMatch: { items: [{ types: ['y'] }] }, after: place })],
  ['a group’s start', 'position 6', (store, place) => store.groups.put('g', { from: place + 1 })],
  [
    'parked events after',
    'position 5',
    (store, place) => store.groups.put('g', {}).then(() => store.groups.parked('g', { after: place, limit: 5 })),
  ],
]

function firstMessage(store: EventStore, options: SubscribeOptions): Promise<unknown> {
  return take(store.subscribe(options), () => true)
}

function appendUnless(store: EventStore, condition: AppendCondition): Promise<unknown> {
  return store.append(toRequest({ writes: [{ stream: 't', events: [event('x')] }], condition }))
}

describe('a place beyond the log', () => {
  test.each(doors)('%s refuses it with advice, and accepts the last existing place', async (_name, named, ask) => {
    const { store } = await openWith(4)
    await expect(ask(store, 5)).rejects.toMatchObject({
      code: 'unknown_position',
      message: expect.stringMatching(
        `^${named} .*does not exist.* ends at (position 4|revision 3): it was saved from another log.*start again from the beginning`,
      ),
    })
    await ask(store, 4)
  })

  test('is named in the refusal as the caller gave it', async () => {
    const { store } = await openWith(4)
    const from = 999
    for (const ask of [
      () => store.groups.put('g', { from }),
      () => store.readAll({ ...read, from }),
      () => store.readStream('s', { ...read, from }),
      () => firstMessage(store, { from }),
      () => firstMessage(store, { after: { position: from } }),
      () => firstMessage(store, { stream: 's', from }),
    ])
      await expect(ask()).rejects.toThrow(/^(position|revision) 999 /)
  })

  test('in a stream that does not exist is refused', async () => {
    const { store } = await openWith(4)
    const message = expect.stringMatching(/revision 7 of stream "none" does not exist, because the stream has no events/)
    const answer = Promise.race([firstMessage(store, { stream: 'none', from: 7 }), turns().then(() => 'still waiting')])
    await expect(answer).rejects.toMatchObject({ code: 'unknown_position', message })
    await firstMessage(store, { stream: 'none', from: 0 })
  })

  test('in a condition is refused before expected revisions are checked, and the refusal stays under its idempotency key', async () => {
    const { store } = await openWith(2)
    const condition = { failIfEventsMatch: { items: [{ types: ['x'] }] }, after: 3 }
    const writes = [{ stream: 's', expected: 'noStream', events: [event('x')] }] as const
    await expect(store.append(toRequest({ writes, condition }))).rejects.toMatchObject({ code: 'unknown_position' })
    const request = { writes: [{ stream: 't', events: [event('x')] }], condition, idempotencyKey: 'k' }
    await expect(store.append(toRequest(request))).rejects.toMatchObject({ code: 'unknown_position' })
    for (let at = 0; at < 3; at++) await append(store)
    await expect(store.append(toRequest(request))).rejects.toMatchObject({ code: 'unknown_position' })
  })
})

describe('a place that a node has not reached yet', () => {
  const waiting = doors.filter(([name]) => !['a condition', 'a group’s start', 'parked events after'].includes(name))

  test.each(waiting)('%s succeeds after a linearizable read', async (_name, _named, ask) => {
    const { store, log } = await openWith(4)
    // Another node has acknowledged the fifth event, so a linearizable read here waits until it is applied.
    const look = log.read.bind(log)
    let fifth: Promise<unknown> | undefined
    log.read = async () => {
      await (fifth ??= append(store))
      return look()
    }
    await ask(store, 5)
    expect(store.position()).toBe(5)
  })

  test.each(waiting)('%s waits for the event without a quorum', async (name, _named, ask) => {
    const { store, log } = await openWith(4)
    log.isolated = true
    // These operations always do a linearizable read, so they fail without a quorum.
    if (/^(readAll|query|readStream)/.test(name) && !name.includes('local')) {
      await expect(ask(store, 5)).rejects.toMatchObject({ code: 'unavailable' })
      return
    }
    const asked = ask(store, 5)
    await append(store)
    await asked
  })

  test('is refused once a linearizable read is possible again, even if nothing is appended', async () => {
    const { store, log } = await openWith(1)
    log.isolated = true
    const asked = firstMessage(store, { after: { position: 2 } })
    setTimeout(() => (log.isolated = false), 10)
    await expect(asked).rejects.toMatchObject({ code: 'unknown_position' })
  })
})
