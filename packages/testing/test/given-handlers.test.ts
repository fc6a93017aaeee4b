import { DatabaseSync } from 'node:sqlite'
import { runInNewContext } from 'node:vm'
import { PGlite } from '@electric-sql/pglite'
import { expect, test } from 'vitest'
import { InvalidArgumentError, type Client } from '@synod/client'
import {
  postgresStore,
  project,
  react,
  sqliteStore,
  type PgConnection,
  type PgPool,
  type ProjectionDefinition,
  type ReactorDefinition,
} from '@synod/projections'
import { given, type GivenEvent } from '@synod/testing'

type CourseEvent =
  | { readonly type: 'CourseOpened'; readonly data: { readonly seats: number } }
  | { readonly type: 'StudentEnrolled' | 'ReminderDue'; readonly data: { readonly student: string } }

const opened = { stream: 'course-1', type: 'CourseOpened', data: { seats: 2 } } as const
const enrolled = { stream: 'course-1', type: 'StudentEnrolled', data: { student: 'ada' } } as const

const seats = {
  name: 'seats',
  filter: { items: [{ types: ['CourseOpened', 'StudentEnrolled'] }] },
  create: ({ db, table }) => db.exec(`create table ${table} (course text primary key, free integer not null)`),
  handle: (event, { db, table }) =>
    event.type === 'CourseOpened'
      ? db.prepare(`insert into ${table} values (?, ?)`).run(event.stream, event.data.seats)
      : db.prepare(`update ${table} set free = free - 1 where course = ?`).run(event.stream),
} satisfies ProjectionDefinition<CourseEvent, DatabaseSync>

test('an enrolled student takes a seat', async () => {
  const { db, table } = await given<CourseEvent>(opened, enrolled).project(seats, new DatabaseSync(':memory:'))
  expect(db.prepare(`select * from ${table}`).all()).toEqual([{ course: 'course-1', free: 1 }])
})

/** The only method of a `pg` connection that the handlers need. PGlite has the same method. */
interface Db {
  query(text: string, values?: unknown[]): Promise<{ readonly rows: unknown[] }>
}

const students = {
  name: 'students',
  version: 2,
  filter: { items: [{ types: ['StudentEnrolled'] }] },
  create: ({ db, table }) => db.query(`create table ${table} (student text, courses text[])`),
  handle: (event, { db, table }) =>
    event.type === 'StudentEnrolled' && db.query(`insert into ${table} values ($1, array[$2])`, [event.data.student, event.stream]),
} satisfies ProjectionDefinition<CourseEvent, Db>

test('a student has courses', async () => {
  const postgres = new PGlite()
  const { db, table } = await given<CourseEvent>(opened, enrolled).project(students, postgres)
  expect((await db.query(`select * from ${table}`)).rows).toEqual([{ student: 'ada', courses: ['course-1'] }])
  await postgres.close()
})

const letters = (send: (student: string, options: { readonly idempotencyKey: string }) => unknown) =>
  ({
    name: 'letters',
    filter: { items: [{ types: ['StudentEnrolled'] }] },
    async handle(event, { key, followUp }) {
      if (event.type !== 'StudentEnrolled') return
      await send(event.data.student, { idempotencyKey: key })
      await followUp(event.stream, { type: 'ReminderDue', data: event.data }, { after: 1_000 })
    },
  }) satisfies ReactorDefinition<CourseEvent>

test('a new student gets a letter, and a reminder later', async () => {
  const sent: string[] = []
  const followUps = await given<CourseEvent>(opened, enrolled).react(letters((student) => sent.push(student)))
  expect(sent).toEqual(['ada'])
  expect(followUps).toEqual([{ stream: 'course-1', event: { type: 'ReminderDue', data: { student: 'ada' } }, after: 1_000 }])
})

test('the definitions that given accepts also compile as real projections and reactors', () => {
  // These functions are never called. The test only checks that they compile.
  const running = (client: Client<CourseEvent>, pool: PgPool<PgConnection>, database: DatabaseSync) => [
    project({ client, store: sqliteStore(database), ...seats }),
    project({ client, store: postgresStore(pool), ...students }),
    react({ client, ...letters(() => undefined) }),
  ]
  // @ts-expect-error no such type
  const wrong = { ...seats, filter: { items: [{ types: ['CourseOpen'] }] } } satisfies ProjectionDefinition<CourseEvent, DatabaseSync>
  expect([running, wrong]).toHaveLength(2)
})

test('an error thrown by a handler reaches the test', async () => {
  const failing = { handle: () => Promise.reject(new Error('the mail server is down')) }
  await expect(given<CourseEvent>(enrolled).react(failing)).rejects.toThrow('the mail server is down')
  expect(await given<CourseEvent>(enrolled).react({ ...failing, filter: { categories: ['room'] } })).toEqual([])
})

test.each([
  [new Map(), { after: 1 }, /Map is not a JSON value/],
  [Uint8Array.of(1), { after: 1 }, /not bytes/],
  [runInNewContext('Uint8Array.of(2)') as Uint8Array, { after: 1 }, /not bytes/],
  [{}, { after: Number.NaN }, /Invalid time/],
  [{}, { at: new Date('tomorrow') }, /Invalid time/],
])('a follow-up that a running reactor would refuse is refused: %o, %o', async (data, time, message) => {
  const reacting = given(enrolled as GivenEvent).react({ handle: (_, { followUp }) => followUp('a', { type: 'T', data }, time) })
  await expect(reacting).rejects.toThrow(message)
})

test.each<object>([{ types: ['StudentEnrolled'] }, { categories: 'course' }, { items: [{ type: ['StudentEnrolled'] }] }])(
  'a filter that the client would refuse is refused: %j',
  async (filter) => {
    const handlers = { name: 'seats', filter, handle: () => {} }
    await expect(given<CourseEvent>(enrolled).project(handlers, undefined)).rejects.toThrow(InvalidArgumentError)
    await expect(given<CourseEvent>(enrolled).react(handlers)).rejects.toThrow(InvalidArgumentError)
  },
)

test('a follow-up keeps its data and time if the handler reuses them, as it does in a real reactor', async () => {
  const followUps = await given(enrolled as GivenEvent).react({
    async handle(_, { followUp }) {
      const event = { type: 'T', data: { reminder: 0 } }
      const at = new Date()
      for (event.data.reminder of [1, 2]) {
        at.setTime(event.data.reminder)
        await followUp('a', event, { at })
      }
    },
  })
  expect(followUps).toMatchObject([1, 2].map((reminder) => ({ event: { data: { reminder } }, at: new Date(reminder) })))
})

test('only the first follow-up with a name is scheduled for an event, as in a real reactor', async () => {
  const event = { type: 'T', data: 1 }
  const followUps = await given(event, event).react({
    async handle(_, { followUp }) {
      for (const [after, name] of ['a', 'b', 'a'].entries()) await followUp('s', event, { after, name })
    },
  })
  expect(followUps).toMatchObject([{ after: 0 }, { after: 1 }, { after: 0 }, { after: 1 }])
})

test('a follow-up without a stream is refused, as it is by a real reactor', async () => {
  const event = { type: 'T', data: 1 }
  await expect(given(event).react({ handle: (_, { followUp }) => followUp('', event, { after: 0 }) })).rejects.toThrow('must not be empty')
})

test.each([
  ['$a', { type: 'T', data: 1 }, /reserved for the system/],
  ['a', { type: '$T', data: 1 }, /reserved for the system/],
  ['..', { type: 'T', data: 1 }, /cannot be named "\.\."/],
  ['a', { type: 'T', data: 1, tags: [''] }, /tag .*must not be empty/],
])('a follow-up that no cluster would accept is refused: %s, %j', async (stream, event, message) => {
  await expect(given(enrolled as GivenEvent).react({ handle: (_, { followUp }) => followUp(stream, event, { after: 0 }) })).rejects.toThrow(
    message,
  )
})

test('an unknown key is refused, as it is by a real projection or reactor', async () => {
  const handlers = { name: 'seats', filters: { categories: ['room'] }, handle: () => {} }
  await expect(given<CourseEvent>(enrolled).project(handlers, undefined)).rejects.toThrow('unknown key "filters"')
  await expect(given<CourseEvent>(enrolled).react(handlers)).rejects.toThrow('unknown key "filters"')
})

test('a follow-up with the bigints of an event that was read is refused, as it is by a real reactor', async () => {
  const reacting = given(enrolled as GivenEvent).react({
    handle: (event, { followUp }) => followUp('a', { ...event, type: 'T' }, { after: 0 }),
  })
  await expect(reacting).rejects.toThrow('the follow-up cannot be represented as JSON')
})

test('handlers are called without `this`, as they are by a real projection or reactor', async () => {
  const receivers: unknown[] = []
  function note(this: unknown): void {
    receivers.push(this)
  }
  await given<CourseEvent>(enrolled).project({ name: 'seats', create: note, handle: note }, undefined)
  await given<CourseEvent>(enrolled).react({ handle: note })
  expect(receivers).toEqual([undefined, undefined, undefined])
})
