import { expect, test } from 'vitest'
import { appendEvents, event, openNode, uuid } from './node.ts'

const ownTags = (at: number) => Array.from({ length: 64 }, (_, tag) => `own:${at}/${tag}`)

test('unique tags count as events towards the limit of unflushed events', async () => {
  const { store, machine } = await openNode({ machine: { flushDelayMs: 1_000_000, unflushedEventsMax: 4000, flushEventsMax: 2000 } })
  const append = (at: number, tags: readonly string[]) =>
    appendEvents(store, { stream: 'a-1', events: [event('x', at, { id: uuid(at), tags })], expected: 'any' })
  for (let at = 0; at < 20; at++) await append(at, ['one', 'other'])
  // In `unflushedEvents`, an event with n new terms counts as n - 1 events, but at least as one. The first event has
  // four new terms, so it counts as three. The other 19 have none, and count as one each.
  expect(machine.counters()).toMatchObject({ unflushedEvents: 22, flushes: 0 })
  for (let at = 20; at < 50; at++) await append(at, ownTags(at))
  expect(machine.counters()).toMatchObject({ unflushedEvents: 22 + 30 * 63, flushes: 0 })
  // Two more events are enough to start a flush immediately. After the flush, their terms count as new again.
  for (let at = 50; at < 52; at++) await append(at, ownTags(at))
  await expect.poll(() => machine.counters()).toMatchObject({ unflushedEvents: 0, flushedEvents: 52, flushes: 1 })
  await append(52, ownTags(51))
  expect(machine.counters()).toMatchObject({ unflushedEvents: 65 })
})
