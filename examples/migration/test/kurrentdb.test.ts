import { expect, test } from 'vitest'
import { kurrentStore, type KurrentClient } from '../src/kurrentdb.ts'

type ReadEvent = Awaited<ReturnType<ReturnType<ReturnType<KurrentClient['readAll']>[typeof Symbol.asyncIterator]>['next']>>['value']

const created = new Date('2024-05-01T12:00:00Z')
const position = (commit: bigint): { commit: bigint; prepare: bigint } => ({ commit, prepare: commit })
const log: ReadEvent[] = [
  { event: { id: 'a', streamId: '$$order-1', type: '$metadata', data: { $maxCount: 9 }, created, position: position(10n) } },
  {
    event: { id: 'b', streamId: 'order-1', type: 'Placed', data: { total: 3 }, metadata: { by: 'ada' }, created, position: position(20n) },
  },
  { event: { id: 'd', streamId: '$persistentSubscriptionConfig', type: 'PersistentConfig1', data: {}, created, position: position(25n) } },
  {}, // a link to an event that is gone
  { event: { id: 'c', streamId: 'photo-1', type: 'Taken', data: Uint8Array.of(1, 2), created, position: position(30n) } },
]

/** A fake client. As in KurrentDB, a read includes the event at `fromPosition`. */
const client: KurrentClient = {
  async *readAll({ fromPosition }) {
    for (const each of log) if (fromPosition === 'start' || (each.event?.position?.commit ?? 0n) >= fromPosition.commit) yield each
  },
}

test('user events are copied with their data, and settings are left out', async () => {
  const events: unknown[] = []
  for await (const event of kurrentStore(client)(undefined)) events.push(event)
  const recordedAt = created.toISOString()
  expect(events).toEqual([
    { place: '20/20', stream: 'order-1', event: { id: 'b', type: 'Placed', data: { total: 3 }, metadata: { by: 'ada', recordedAt } } },
    { place: '30/30', stream: 'photo-1', event: { id: 'c', type: 'Taken', data: Uint8Array.of(1, 2), metadata: { recordedAt } } },
  ])
})

test('a copy continues after the last event', async () => {
  const places: string[] = []
  for await (const { place } of kurrentStore(client)('20/20')) places.push(place)
  expect(places).toEqual(['30/30'])
})

test.each(['data', 'metadata'])('an integer that the client has rounded in the %s stops the copy', async (field) => {
  // KurrentDB's client uses `JSON.parse`, which turns this number into 638500000000000000.
  const parsed: unknown = JSON.parse('{"lines":[{"ticks":638500000000000001}]}')
  await expect(copyOne({ [field]: parsed })).rejects.toThrow(/event a of stream order-1 .* rounded/)
})

test('data that the client could not parse as JSON stops the copy, because it would be stored as a string', async () => {
  await expect(copyOne({ data: '\uFEFF{"total":3}' })).rejects.toThrow(/event a of stream order-1 .* not valid JSON/)
})

/** Reads a store whose only event has these fields. */
function copyOne(fields: object): Promise<unknown> {
  async function* readAll(): AsyncIterable<ReadEvent> {
    yield { event: { id: 'a', streamId: 'order-1', type: 'Placed', data: {}, created, position: position(10n), ...fields } }
  }
  return Array.fromAsync(kurrentStore({ readAll })(undefined))
}
