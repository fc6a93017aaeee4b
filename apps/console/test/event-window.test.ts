import { setImmediate } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { EventWindow } from '../src/events/event-window.ts'
import type { StoredEvent } from '../src/store.ts'

function eventAt(position: number, data = '1'): StoredEvent {
  const place = { stream: 'a', revision: BigInt(position - 1), position: BigInt(position) }
  return { ...place, id: '', type: 'A', data, metadata: undefined, tags: [], recordedAt: new Date(0) }
}

function positionsOf(events: EventWindow): readonly (bigint | undefined)[] {
  return [events.at(0)?.position, events.oldest?.position]
}

test('a list keeps only the newest 10,000 events', () => {
  const events = new EventWindow()
  events.isComplete = true
  for (let position = 1; position <= 35_000; position++) events.addNewest(eventAt(position))
  expect(events.length).toBe(10_000)
  expect(positionsOf(events)).toEqual([35_000n, 25_001n])
  expect(events.isComplete).toBe(false)
  expect(events.indexOf(34_990n)).toBe(10)
  expect(events.indexOf(25_000n)).toBe(-1)
})

test('a list holds fewer events if they are large', () => {
  const events = new EventWindow()
  const data = 'x'.repeat(1024 * 1024)
  for (let position = 1; position <= 100; position++) events.addNewest(eventAt(position, data))
  expect(positionsOf(events)).toEqual([100n, 70n])
})

test('long names and tags count towards the size of a list', () => {
  const events = new EventWindow()
  const name = 'x'.repeat(64 * 1024)
  const names = { stream: name, type: name, tags: Array.from({ length: 14 }, () => name) }
  for (let position = 1; position <= 100; position++) events.addNewest({ ...eventAt(position), ...names })
  expect(positionsOf(events)).toEqual([100n, 70n])
})

test('an event that was dropped from the list takes no memory', async () => {
  const events = new EventWindow()
  const data = 'x'.repeat(20 * 1024 * 1024)
  const added = [1, 2].map((position) => {
    events.addNewest(eventAt(position, data))
    return new WeakRef(events.at(0)!)
  })
  await setImmediate() // a weak reference holds its target until the current task ends
  gc!()
  expect(added.map((event) => event.deref()?.position)).toEqual([undefined, 2n])
  expect(events.length).toBe(1)
})

test('a list is full if the last of its older events has reached the size limit', () => {
  const events = new EventWindow()
  events.addOlder([3, 2].map((position) => eventAt(position, 'x'.repeat(20 * 1024 * 1024))))
  expect([events.length, events.isFull]).toEqual([2, true])
})

test('older events are added at the end until the list is full', () => {
  const events = new EventWindow()
  events.addNewest(eventAt(20_000))
  const older = (from: number, count: number): StoredEvent[] => Array.from({ length: count }, (_, n) => eventAt(from - n))
  events.addOlder(older(19_999, 6_000))
  expect([events.isFull, ...positionsOf(events)]).toEqual([false, 20_000n, 14_000n])
  const copy = events.copy()
  copy.addOlder(older(13_999, 6_000))
  expect([copy.isFull, copy.length, ...positionsOf(copy)]).toEqual([true, 10_000, 20_000n, 10_001n])
  expect(events.length).toBe(6_001)
})
