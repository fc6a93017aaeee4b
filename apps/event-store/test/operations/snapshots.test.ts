/**
 * Fills the log and the read side of a node from another node that keeps serving, on a real Postgres. Both must then
 * give the same answers.
 */
import { drawUuid, encodeRecord, parseUuid, type StoredRecord } from '@synod/event-record'
import type { EventStore } from '@synod/events'
import type { SnapshotSource } from '@synod/log/backup'
import { testDatabase } from '@synod/local-servers'
import { expect, test } from 'vitest'
import { installSoloNode, openSoloNode } from '../fixtures/solo-node.ts'

const local = { consistency: 'local' } as const
const uuid = (number: number): string => `00000000-0000-4000-8000-${number.toString(16).padStart(12, '0')}`

/** Appends sample events. A second call with the same `number` is a retry of the same append. */
async function append(events: EventStore, number: number): Promise<unknown> {
  const records = Array.from({ length: 1 + (number % 3) }, (_, at) => {
    const data = new TextEncoder().encode(JSON.stringify({ number, at, filling: 'x'.repeat(300) }))
    return encodeRecord({ type: `T${number % 5}`, data, tags: [`of:${number % 50}`] }, parseUuid(uuid(number * 8 + at + 1))!, 0)
  })
  const [few, most] = [`kept-${number % 40}`, `dead-${number % 3}`]
  const stream = number >= 2000 ? `late-${number % 5}` : number % 4 === 0 ? few : most
  return events.append({ writes: [{ stream, records }], ...(number % 7 === 0 && { idempotencyKey: `key ${number}` }) })
}

/** Converts the records to plain `Uint8Array`s, so that only their bytes are compared. Some of them are Buffers. */
function withPlainRecords(events: readonly StoredRecord[]): StoredRecord[] {
  return events.map((event) => ({ ...event, record: new Uint8Array(event.record) }))
}

async function readAll(events: EventStore, through: number): Promise<StoredRecord[]> {
  const found: StoredRecord[] = []
  for (let from = 1; ;) {
    const page = await events.readAll({ ...local, from, limit: 1024 })
    found.push(...page.filter(({ position }) => position <= through))
    if (page.length === 0 || found.length === 0 || page.at(-1)!.position >= through) return withPlainRecords(found)
    from = page.at(-1)!.position + 1
  }
}

/** Leaves every tenth request without an answer. */
function unreliably(source: SnapshotSource): (request: Uint8Array) => Promise<Uint8Array> {
  let asked = 0
  return async (request) => {
    const reply = ++asked % 10 === 0 ? undefined : await source.answer(request)
    if (reply === undefined) throw new Error('no answer')
    return reply
  }
}

test('a node installed from a snapshot has the events, retries, conditions, retention and groups of the sender', async () => {
  const { connectionString } = await testDatabase()
  await using from = await openSoloNode({ connectionString, name: 'a', pieceBytes: 256 * 1024 })
  const answers: unknown[] = []
  for (let number = 0; number < 1200; number += 40)
    answers.push(...(await Promise.all(Array.from({ length: 40 }, (_, at) => append(from.events, number + at)))))
  await from.events.groups.put('workers', { from: 1, partitions: 4 })
  await from.events.groups.put('later', { from: 'end' })
  for (const of of [0, 1, 2]) await from.events.retention.setMetadata(`dead-${of}`, { maxCount: 3 })
  await from.events.retention.delete('kept-4', {})
  await from.reclaim()
  const pieces = from.log.space.pieces(from.log.space.reclaimableThrough())
  expect(pieces.some(({ keptBytes }) => keptBytes !== undefined)).toBe(true)

  // Appends continue meanwhile, and the installation is interrupted three times.
  let isOver = false
  const write = async (): Promise<void> => {
    for (let number = 2000; !isOver; number++) await append(from.events, number)
  }
  const writing = write()
  writing.catch(() => {}) // awaited below, unless something fails earlier
  const database = { connectionString, name: 'b', pieceBytes: 256 * 1024 }
  const ask = unreliably(from.source())
  for (const pagesMax of [1, 2, 3, Infinity]) {
    const controller = new AbortController()
    let pages = 0
    const installing = installSoloNode(database, ask, {
      signal: controller.signal,
      onProgress: () => {
        if (++pages === pagesMax) controller.abort(new Error('cut short'))
      },
    })
    if (pagesMax === Infinity) await installing
    else await expect(installing).rejects.toThrow('cut short')
  }
  isOver = true
  await writing

  await using to = await openSoloNode(database)
  const head = to.events.position()
  expect(head).toBeGreaterThan(2000)
  const events = await readAll(from.events, head)
  expect(events.length).toBeGreaterThan(400)
  expect(await readAll(to.events, head)).toEqual(events)
  for (const stream of ['kept-0', 'kept-8', 'dead-1'])
    expect(await to.events.streamInfo(stream, local)).toMatchObject({
      firstRevision: (await from.events.streamInfo(stream, local)).firstRevision,
    })
  await expect(to.events.streamInfo('kept-4', local)).rejects.toMatchObject({ code: 'stream_not_found' })
  // The sender may have more events by now. This cursor lists the streams as they were at `head`, the last position
  // that was copied.
  const list = { ...local, limit: 1000, cursor: `${head}.${head}.1000` }
  const { streams } = await to.events.listStreams(list)
  expect(streams.length).toBeGreaterThan(5)
  expect(streams).toEqual((await from.events.listStreams(list)).streams)
  const filter = { items: [{ tags: ['of:8'] }] }
  const query = { ...local, filter, limit: 1000, direction: 'backward', from: head } as const
  const [copied, original] = await Promise.all([to, from].map(({ events: store }) => store.query(query)))
  expect(withPlainRecords(copied!.events)).toEqual(withPlainRecords(original!.events))

  // These appends were already made at the sender. A retry at the new node gets the original answer, and nothing is
  // appended.
  for (const number of [0, 7, 500, 1199]) expect(await append(to.events, number)).toEqual(answers[number])
  expect(to.events.position()).toBe(head)
  const boundary = {
    writes: [{ stream: 'x', records: [encodeRecord({ type: 'X', data: new TextEncoder().encode('{}') }, drawUuid(), 0)] }],
    condition: { failIfEventsMatch: filter },
  }
  await expect(to.events.append(boundary)).rejects.toMatchObject({ code: 'condition_failed' })
  expect((await to.events.groups.get('workers')).definition).toEqual((await from.events.groups.get('workers')).definition)
  expect((await to.events.groups.get('later')).settled).toBe((await from.events.groups.get('later')).settled)
  await append(to.events, 5000)
  expect(to.events.position()).toBe(head + 3)
}, 120_000)
