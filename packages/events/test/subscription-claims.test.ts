// Tests streams that change while a subscription looks up their end, or waits to read a page. The subscription must not
// report a position before it has delivered the events up to there.
import { expect, test } from 'vitest'
import type { EventStore, SubscriptionMessage } from '@synod/events'
import { appendEvents, event, openNode, take, type TestNode } from './node.ts'
import { turns } from './subscribing.ts'

async function append({ store }: TestNode, stream: string): Promise<void> {
  await appendEvents(store, { stream, events: [event('E')], expected: 'any' })
}

/** Subscribes to the stream, and returns its messages as text, up to the event at position `last`. */
async function until({ store }: TestNode, stream: string, last: number): Promise<string[]> {
  const told: string[] = []
  for await (const message of store.subscribe({ stream })) {
    if (message.kind === 'events') told.push(...message.events.map(({ position }) => `event ${position}`))
    else told.push(`${message.kind} ${message.position}`)
    if (told.at(-1) === `event ${last}`) break
  }
  return told
}

test('no checkpoint or caughtUp skips an event that arrives while the end of its stream is looked up', async () => {
  const node = await openNode({ machine: { streamCacheMax: 1, tailBytesMax: 1, flushDelayMs: 0 } })
  await append(node, 's')
  // Uses other streams until `s` has dropped out of the cache and has to be read from the read side.
  for (const other of ['a', 'b', 'c', 'd']) {
    await append(node, other)
    await node.machine.flush()
  }
  const { streams } = node.machine.index
  const find = streams.find.bind(streams)
  // At the third call, event 1 has been delivered, and the subscription chooses the end that it will report.
  let looks = 0
  streams.find = async (name) => {
    const state = await find(name)
    if (++looks === 3) await append(node, 's')
    return state
  }
  expect(await until(node, 's', 6)).toEqual(['event 1', 'caughtUp 5', 'checkpoint 5', 'event 6'])
})

/** Appends an event, and hides all earlier ones. */
async function replace(store: EventStore): Promise<void> {
  const { revision } = await appendEvents(store, { stream: 'a', events: [event('x')] })
  await store.retention.setMetadata('a', { truncateBefore: revision })
}

/** Returns the first message of a subscription to a stream with one visible event. `change` runs while it waits. */
async function firstMessage(change: (store: EventStore) => Promise<unknown>): Promise<SubscriptionMessage | undefined> {
  const { store } = await openNode()
  await replace(store)
  // The subscription chooses its target only after its first page, so the first change empties that page.
  const changes = [() => replace(store).then(turns), () => change(store)]
  const room = (): Promise<number> => Promise.resolve(changes.shift()?.()).then(() => 1)
  for await (const message of store.subscribe({ stream: 'a', room })) return message
  return undefined
}

test('a subscription does not catch up without an event if a newer one replaces the one that it was about to read', async () => {
  const message = await firstMessage(replace)
  expect(message).toMatchObject({ kind: 'events', events: [{ revision: 2 }] })
})

test('a subscription does not catch up if a tombstone hides the events that it was about to read', async () => {
  await expect(firstMessage((store) => store.retention.delete('a', { isHard: true }))).rejects.toMatchObject({ code: 'stream_tombstoned' })
})

test('a subscription catches up if a deletion hides the events that it was about to read', async () => {
  expect(await firstMessage((store) => store.retention.delete('a', {}))).toMatchObject({ kind: 'caughtUp', position: 2 })
})

test('a subscription gets events even if an append hides the last one each time that it waits', async () => {
  const node = await openNode()
  await node.store.retention.setMetadata('a', { maxCount: 1 })
  await append(node, 'a')
  let waits = 0
  const room = () => (waits++ < 20 ? append(node, 'a').then(() => 1) : 1)
  expect(await take(node.store.subscribe({ stream: 'a', room }), () => true)).toMatchObject([{ events: [{ revision: 1 }] }])
})
