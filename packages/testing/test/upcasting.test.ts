import { DatabaseSync } from 'node:sqlite'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { connect, type Client, type Upcasters } from '@synod/client'
import { followUpEvents, project, react, sqliteStore } from '@synod/projections'
import { startMemoryNode, type MemoryNode } from '@synod/testing'

/** The current events. */
type CourseEvent =
  | { type: 'CourseOpened'; data: { seats: number; room: string } }
  | { type: 'StudentEnrolled' | 'StudentLeft'; data: { student: string } }
  | { type: 'TeacherAssigned'; data: { teacher: string } }

/** Converts the events of older releases to the current types. */
const upcast: Upcasters<CourseEvent> = {
  // `CourseOpened` has a new field.
  CourseOpened: { CourseOpened: ({ seats, room = 'to be announced' }: { seats: number; room?: string }) => ({ seats, room }) },
  // `Registered` and its field were renamed.
  Registered: { StudentEnrolled: ({ name }: { name: string }) => ({ student: name }) },
  // `CourseCreated` has been split into two events.
  CourseCreated: {
    CourseOpened: ({ seats }: { seats: number }) => ({ seats, room: 'to be announced' }),
    TeacherAssigned: ({ teacher }: { teacher: string }) => ({ teacher }),
  },
  // `StatusChanged` becomes one of two events, depending on its `status`.
  StatusChanged: {
    StudentEnrolled: ({ student, status }: { student: string; status: string }) => (status === 'in' ? { student } : undefined),
    StudentLeft: ({ student, status }: { student: string; status: string }) => (status === 'out' ? { student } : undefined),
  },
  // `PageViewed` is no longer needed.
  PageViewed: {},
}

let node: MemoryNode
let old: Client
let client: Client<CourseEvent>
beforeAll(async () => {
  node = await startMemoryNode()
  old = connect({ nodes: node.urls })
  client = connect<CourseEvent>({ nodes: node.urls, upcast })
})
afterAll(async () => {
  await Promise.all([old.close(), client.close()])
  await node.stop()
})

test('old events are read as current events', async () => {
  await old.append('course-1', [
    { type: 'CourseCreated', data: { seats: 2, teacher: 'emmy' } },
    { type: 'Registered', data: { name: 'ada' } },
  ])
  const { events } = await client.query({ items: [{ types: ['StudentEnrolled', 'TeacherAssigned'] }] })
  expect(events).toMatchObject([
    { type: 'TeacherAssigned', data: { teacher: 'emmy' }, revision: 0n },
    { type: 'StudentEnrolled', data: { student: 'ada' }, revision: 1n },
  ])
})

test('a projection handles the parts of an event in one transaction, and each once', async () => {
  const created = Array.from({ length: 40 }, (_, n) => ({ type: 'CourseCreated', data: { seats: n, teacher: `t${n}` } }))
  const { position } = await old.append('room-1', created)
  const database = new DatabaseSync(':memory:')
  let handled = 0
  const failures: string[] = []
  await using rows = project({
    client,
    store: sqliteStore(database),
    name: 'rows',
    filter: { categories: ['room'] },
    create: ({ db, table }) => db.exec(`create table ${table} (revision integer, type text)`),
    handle({ revision, type }, { db, table }) {
      const halves = db.prepare(`select revision from ${table} group by revision having count(*) < 2`).all()
      expect(halves.length).toBe(type === 'CourseOpened' ? 0 : 1)
      db.prepare(`insert into ${table} values (?, ?)`).run(revision, type)
      if (++handled % 30 === 2) throw new Error('the disk is full')
    },
    onError: ({ message }) => failures.push(message),
  })
  rows.start()
  await rows.waitFor(position)
  expect(failures.length).toBeGreaterThan(1)
  for (const failure of failures) expect(failure).toContain('the disk is full')
  const count = database.prepare('select type, count(*) as count, count(distinct revision) as revisions from rows_v1 group by type').all()
  expect(count).toEqual(['CourseOpened', 'TeacherAssigned'].map((type) => ({ type, count: 40, revisions: 40 })))
})

test('a projection takes many events at a time, even if all of them are split', async () => {
  const created = Array.from({ length: 64 }, () => ({ type: 'CourseCreated', data: { seats: 1, teacher: 'emmy' } }))
  const { position } = await old.append('lab-1', created)
  /** The distinct saved positions that the handler sees. There is one for each transaction. */
  const saved = new Set<unknown>()
  await using rows = project({
    client,
    store: sqliteStore(new DatabaseSync(':memory:')),
    name: 'rows',
    filter: { categories: ['lab'] },
    handle: (_, { db }) => saved.add(db.prepare('select position from synod_projection').get()!['position']),
  })
  rows.start()
  await rows.waitFor(position)
  expect(saved.size).toBeLessThan(32)
})

test('the lag of a projection counts every event, including those that its client refuses', async () => {
  const { position } = await old.append('course-2', { type: 'PageViewed', data: null })
  await using strict = connect({ nodes: node.urls, events: followUpEvents })
  for (const each of [client, strict] as Client[]) {
    const rows = project({ client: each, store: sqliteStore(new DatabaseSync(':memory:')), name: 'rows', handle: () => undefined })
    expect(await rows.progress()).toMatchObject({ position: 0, lag: Number(position) })
  }
})

test('waitFor is not disturbed by an event that its own client refuses', async () => {
  await using strict = connect({ nodes: node.urls, events: followUpEvents })
  const options = {
    store: sqliteStore(new DatabaseSync(':memory:')),
    name: 'rows',
    filter: { categories: ['desk'] },
    handle: () => undefined,
  }
  const before = await old.append('other-1', { type: 'PageViewed', data: null })
  const { position } = await old.append('desk-1', { type: 'OfNewerRelease', data: null })
  // The projection exists, but has not handled any event yet.
  await (await options.store.acquire({ name: 'rows', version: 1, leaseMs: 1000, create: () => undefined }))?.release()
  const waiting = project({ ...options, client: strict })
  await waiting.waitFor(before.position)
  await expect(waiting.waitFor(position, { signal: AbortSignal.timeout(100) })).rejects.toMatchObject({ name: 'TimeoutError' })
  // An instance of the newer release handles the event.
  await using active = project({ ...options, client: old })
  active.start()
  await waiting.waitFor(position)
})

test('a reactor gets a separate key for each part of a split event, and only the parts that match its filter', async () => {
  await old.append('hall-1', { type: 'CourseCreated', data: { seats: 1, teacher: 'kurt' } })
  const seen: string[][] = []
  const note =
    (name: string) =>
    (event: { readonly type: string }, { key }: { readonly key: string }) =>
      void seen.push([name, event.type, key])
  await using all = react({ client, name: 'all', filter: { categories: ['hall'] }, handle: note('all') })
  const assigned = { categories: ['hall'], items: [{ types: ['TeacherAssigned'] }] } as const
  await using some = react({ client, name: 'some', filter: assigned, handle: note('some') })
  all.start()
  some.start()
  await expect
    .poll(() => seen.map(([name, type]) => `${name} ${type}`).toSorted())
    .toEqual(['all CourseOpened', 'all TeacherAssigned', 'some TeacherAssigned'])
  expect(new Set(seen.map(([, , key]) => key)).size).toBe(3)
})

test('a condition also fails for an event whose type the client does not declare', async () => {
  const { position } = await old.append('booking-1', { type: 'RoomBooked', data: null, tags: ['room-7'] })
  const writes = [{ stream: 'booking-2', events: { type: 'FollowUpAppended', data: null } }] as const
  const condition = { failIfEventsMatch: { items: [{ tags: ['room-7'] }] } }
  for (const undeclared of ['skip', 'refuse'] as const) {
    await using strict = connect({ nodes: node.urls, events: followUpEvents, undeclared, upcast: { PageViewed: {} } })
    await expect(strict.append({ writes, condition })).rejects.toMatchObject({ code: 'condition_failed', position })
  }
})

test('an append gives up if old events keep arriving while the client checks its condition', async () => {
  const event = { type: 'StatusChanged', data: null, tags: ['seat-1'] }
  const appends: Promise<unknown>[] = []
  // Whenever the client examines an old event, it appends another one, which the node then finds first.
  const StudentEnrolled = (): undefined => void appends.push(racing.append('seat-1', event))
  await using racing: Client = connect({ nodes: node.urls, appendTimeout: 2000, upcast: { StatusChanged: { StudentEnrolled } } })
  await old.append('seat-1', event)
  const append = racing.append({
    writes: [{ stream: 'seat-2', events: { type: 'StudentEnrolled', data: null } }],
    condition: { failIfEventsMatch: { items: [{ types: ['StudentEnrolled'], tags: ['seat-1'] }] } },
  })
  await expect(append).rejects.toMatchObject({ code: 'busy', message: expect.stringContaining('upcast') as string })
  await Promise.all(appends)
})
