import { describe, expect, vi } from 'vitest'
import { ConditionFailedError, GroupExistsError, type Client, type GroupDelivery, type RecordedEvent, type Upcasters } from '../index.ts'
import { all, takeEvents, type ClientTest } from './client-test.ts'

/** The event types of the current release. */
type CourseEvent =
  | { readonly type: 'CourseOpened'; readonly data: { readonly seats: number } }
  | { readonly type: 'TeacherAssigned'; readonly data: { readonly teacher: string } }
  | { readonly type: 'StudentEnrolled' | 'StudentLeft'; readonly data: { readonly student: string } }

const upcast: Upcasters<CourseEvent> = {
  // `CourseOpened` has a new field.
  CourseOpened: { CourseOpened: ({ seats = 10 }: { seats?: number }) => ({ seats }) },
  // This type was renamed.
  Registered: { StudentEnrolled: ({ name }: { name: string }) => ({ student: name }) },
  // This type was split.
  CourseCreated: {
    CourseOpened: ({ seats }: { seats: number }) => ({ seats }),
    TeacherAssigned: ({ teacher }: { teacher: string }) => ({ teacher }),
  },
  // This type was used for two different things, which now have separate types.
  StudentMoved: {
    StudentEnrolled: ({ to, student }: { to?: string; student: string }, { stream }) => (to === stream ? { student } : undefined),
    StudentLeft: ({ to, student }: { to?: string; student: string }, { stream }) => (to === stream ? undefined : { student }),
  },
  // `PageViewed` is no longer needed.
  PageViewed: {},
}

const ids = Array.from({ length: 7 }, (_, n) => `0190a2b4-0000-7000-8000-00000000000${n}`)

/** Events that an older release of the service has appended. */
const past = (own: string) =>
  [
    { type: 'CourseCreated', data: { seats: 2, teacher: 'emmy' } },
    { type: 'Registered', data: { name: 'ada' } },
    { type: 'PageViewed', data: null },
    { type: 'StudentMoved', data: { student: 'alan', to: own } },
    { type: 'StudentMoved', data: { student: 'ada', to: 'elsewhere' } },
    { type: 'CourseOpened', data: {} },
    { type: 'StudentEnrolled', data: { student: 'grace' } },
  ].map((event, at) => ({ ...event, tags: [own], id: ids[at]! }))

const summary = ({ revision, type, data }: RecordedEvent): readonly unknown[] => [Number(revision), type, ...Object.values(data as object)]

const present = [
  [0, 'CourseOpened', 2],
  [0, 'TeacherAssigned', 'emmy'],
  [1, 'StudentEnrolled', 'ada'],
  [3, 'StudentEnrolled', 'alan'],
  [4, 'StudentLeft', 'ada'],
  [5, 'CourseOpened', 10],
  [6, 'StudentEnrolled', 'grace'],
]

export function upcastingConformance(test: ClientTest): void {
  describe('events of older releases', { concurrent: true }, () => {
    test('are upcast by every kind of read', async ({ client: old, open, own }) => {
      await old.append(own, past(own))
      const client = open({ upcast })
      const tagged = { items: [{ tags: [own] }] }
      expect((await all(client.readStream(own))).map(summary)).toEqual(present)
      expect((await all(client.readStream(own, { direction: 'backward' }))).map(summary)).toEqual(present.toReversed())
      expect((await all(client.readAll({ filter: tagged }))).map(summary)).toEqual(present)
      expect((await client.query(tagged)).events.map(summary)).toEqual(present)
      expect((await takeEvents(client.subscribe({ stream: own }), 7)).map(summary)).toEqual(present)
      expect((await takeEvents(client.subscribe({ filter: tagged }), 7)).map(summary)).toEqual(present)
      expect((await client.streamInfo(own)).lastEvent).toMatchObject({ data: { student: 'grace' } })
      const fold = { initialState: () => [] as unknown[], evolve: (read: unknown[], event: RecordedEvent) => [...read, summary(event)] }
      expect((await client.decide(own, { ...fold, decide: () => undefined })).state).toEqual(present)
      expect((await client.decide(tagged, { ...fold, decide: () => undefined })).state).toEqual(present)
    })

    test('are found only by their current types', async ({ client: old, open, own }) => {
      await old.append(own, past(own))
      const client = open({ upcast })
      const read = async (types: readonly string[], limit = Infinity): Promise<unknown[]> =>
        (await all(client.readAll({ filter: { items: [{ types, tags: [own] }] }, limit }))).map(summary)
      const withTypes = (...types: unknown[]): unknown[] => present.filter(([, type]) => types.includes(type))
      for (const type of ['CourseOpened', 'TeacherAssigned', 'StudentEnrolled', 'StudentLeft'])
        expect(await read([type])).toEqual(withTypes(type))
      expect(await read(['StudentLeft', 'TeacherAssigned'])).toEqual(withTypes('StudentLeft', 'TeacherAssigned'))
      expect(await read(['Registered', 'PageViewed'])).toEqual([])
      // Events that the client filters out do not count towards the limit.
      expect(await read(['StudentLeft'], 1)).toEqual(withTypes('StudentLeft'))
      const query = { items: [{ types: ['StudentLeft'], tags: [own] }] }
      expect(await client.query(query, { limit: 1 })).toMatchObject({ events: [{ revision: 4n }] })
      expect((await takeEvents(client.subscribe({ filter: query }), 1)).map(summary)).toEqual(withTypes('StudentLeft'))
    })

    test('keep their revision and position, and split parts get distinct ids', async ({ client: old, open, own }) => {
      await old.append(own, past(own))
      const client = open({ upcast })
      const stored = await all(old.readStream(own))
      const [opened, assigned, enrolled] = await all(client.readStream(own, { limit: 2 }))
      const { position, recordedAt, tags } = stored[0]!
      expect(opened).toEqual({ ...stored[0], type: 'CourseOpened', data: { seats: 2 } })
      expect(assigned).toMatchObject({ stream: own, revision: 0n, position, recordedAt, tags })
      expect(enrolled).toMatchObject({ id: ids[1], position: stored[1]!.position })
      expect(ids).not.toContain(assigned!.id)
      const first = async (type: string) => (await all(client.readAll({ filter: { items: [{ types: [type], tags: [own] }] } })))[0]
      expect((await first('TeacherAssigned'))?.id).toBe(assigned!.id)
      // A `StudentMoved` event has two possible new types, but is upcast to only one of them. The event is not split,
      // so it keeps its id.
      expect((await first('StudentLeft'))?.id).toBe(ids[4])
    })

    test('let a subscription resume in the middle of a split event', async ({ client: old, open, own }) => {
      await old.append(own, past(own))
      const client = open({ upcast })
      const follow = async (after: string | undefined): Promise<{ readonly seen: unknown; readonly checkpoint: string }> => {
        for await (const message of client.subscribe({ stream: own, after }))
          if (message.kind === 'event') return { seen: summary(message.event), checkpoint: message.checkpoint }
        throw new Error('it has ended')
      }
      const seen: unknown[] = []
      for (let checkpoint: string | undefined; seen.length < present.length;) {
        const next = await follow(checkpoint)
        seen.push(next.seen)
        checkpoint = next.checkpoint
      }
      expect(seen).toEqual(present)
    })

    test('match a condition by their current types', async ({ client: old, open, own }) => {
      await old.append(own, past(own).slice(0, 4))
      const client = open({ upcast })
      const append = (types: string | string[], after?: bigint) => {
        const failIfEventsMatch = { items: [{ types: [types].flat(), tags: [own] }] }
        return client.append({
          writes: [{ stream: `${own}-new`, events: { type: 'StudentLeft', data: { student: 'x' } } }],
          condition: { failIfEventsMatch, ...(after !== undefined && { after }) },
        })
      }
      const [, enrolled, , moved] = await all(old.readStream(own))
      await expect(append('StudentEnrolled')).rejects.toBeInstanceOf(ConditionFailedError)
      await expect(append('StudentEnrolled', enrolled!.position)).rejects.toMatchObject({ position: moved!.position })
      await expect(append('TeacherAssigned')).rejects.toBeInstanceOf(ConditionFailedError)
      // Some `StudentMoved` events are upcast to `StudentLeft`, but the one stored here is upcast to `StudentEnrolled`.
      expect(await append('StudentLeft')).toMatchObject({ revision: 0n })
      // No event has the type `Registered` after upcasting, so the condition would guard nothing.
      await expect(append('Registered')).rejects.toThrow('turns such events into StudentEnrolled: name that instead')
      await expect(append(['Registered', 'StudentEnrolled'])).rejects.toBeInstanceOf(ConditionFailedError)
    })

    test('make a decision retry if an older release appends first', async ({ client: old, open, own }) => {
      const client = open({ upcast })
      const query = { items: [{ types: ['StudentEnrolled'], tags: [own] }] }
      let calls = 0
      const decided = await client.decide(query, {
        initialState: () => 0,
        evolve: (students) => students + 1,
        async decide(students) {
          if (++calls === 1) await old.append(own, { type: 'Registered', data: { name: 'ada' }, tags: [own] })
          return { stream: own, events: { type: 'StudentEnrolled', data: { student: `no ${students + 1}` }, tags: [own] } }
        },
      })
      expect(decided).toMatchObject({ attempts: 2, state: 2, events: [{ data: { student: 'no 2' } }] })
    })

    test('are delivered to a consumer group one upcast event at a time', async ({ client: old, open, own }) => {
      await old.append(own, past(own))
      const client = open({ upcast })
      const filter = { items: [{ types: ['TeacherAssigned', 'StudentEnrolled'], tags: [own] }] }
      await client.groups.put(own, { filter, partitions: 1 })
      const handled = await handle(client, own, 5, { fails: (event) => event.type === 'TeacherAssigned' })
      expect(handled).toEqual([
        [0, 'TeacherAssigned', 'emmy', 1],
        [0, 'TeacherAssigned', 'emmy', 2],
        [1, 'StudentEnrolled', 'ada', 1],
        [3, 'StudentEnrolled', 'alan', 1],
        [6, 'StudentEnrolled', 'grace', 1],
      ])
      const { position } = await old.append(own, { type: 'Registered', data: { name: 'mary' }, tags: [own] })
      for await (const delivery of client.groups.consume(own)) {
        expect(delivery.event).toMatchObject({ position, type: 'StudentEnrolled', data: { student: 'mary' } })
        break
      }
    })

    test('are not selected by the filter of a group that this client has deleted', async ({ client: old, open, own }) => {
      await old.append(own, past(own))
      const client = open({ upcast })
      await client.groups.put(own, { filter: { items: [{ types: ['StudentLeft'], tags: [own] }] } })
      await client.groups.delete(own)
      await old.groups.put(own, { filter: { items: [{ tags: [own] }] }, partitions: 1 })
      expect(await handle(client, own, 2)).toEqual([
        [0, 'CourseOpened', 2, 1],
        [0, 'TeacherAssigned', 'emmy', 1],
      ])
    })

    test("are not skipped after another client has changed the group's filter", async ({ client: old, open, own }) => {
      await old.append(own, past(own))
      const [client, other] = [open({ upcast }), open({ upcast })]
      const only = (type: string) => ({ filter: { items: [{ types: [type], tags: [own] }] }, partitions: 1 })
      await client.groups.put(own, only('CourseOpened'))
      await other.groups.delete(own)
      await other.groups.put(own, only('TeacherAssigned'))
      await expect(client.groups.consume(own)[Symbol.asyncIterator]().next()).rejects.toThrow(GroupExistsError)
      await client.groups.put(own, only('TeacherAssigned'))
      expect(await handle(client, own, 1)).toEqual([[0, 'TeacherAssigned', 'emmy', 1]])
    })

    test('are delivered by the new filter of a group, if the client upcasts nothing', async ({ client, open, own }) => {
      await client.append(own, past(own))
      await client.groups.put(own, { filter: { items: [{ types: ['CourseOpened'], tags: [own] }] } })
      const other = open()
      await other.groups.delete(own)
      await other.groups.put(own, { filter: { items: [{ types: ['Registered'], tags: [own] }] } })
      expect(await handle(client, own, 1)).toEqual([[1, 'Registered', 'ada', 1]])
    })

    test("cannot be selected by their old types in a group's filter", async ({ open, own }) => {
      const client = open({ upcast })
      const put = (type: string) => client.groups.put(own, { filter: { items: [{ types: [type] }] } })
      await expect(put('Registered')).rejects.toThrow('turns such events into StudentEnrolled: name that instead')
      await expect(put('PageViewed')).rejects.toThrow('leaves such events out')
      // The order of the entries in `upcast` does not change the definition of the group.
      await put('StudentEnrolled')
      const reordered = open({ upcast: Object.fromEntries(Object.entries(upcast).toReversed()) })
      await reordered.groups.put(own, { filter: { items: [{ types: ['StudentEnrolled'] }] } })
    })

    test('are parked unchanged if upcasting fails, and do not block other events', async ({ client: old, open, own }) => {
      await old.append(`${own}-broken`, { type: 'Registered', data: null })
      await old.append(own, { type: 'Registered', data: { name: 'ada' } })
      const client = open({ upcast })
      await client.groups.put(own, { filter: { categories: [own] }, partitions: 1, attemptsMax: 1 })
      expect(await handle(client, own, 1)).toEqual([[0, 'StudentEnrolled', 'ada', 1]])
      await vi.waitFor(
        async () =>
          expect(await all(client.groups.parked(own))).toMatchObject([{ event: { type: 'Registered', data: null }, attempts: 1 }]),
        { timeout: 30_000, interval: 20 },
      )
    })

    test('are acknowledged when all their parts are', async ({ client: old, open, own }) => {
      await old.append(own, past(own).slice(0, 1))
      const client = open({ upcast })
      await client.groups.put(own, { filter: { categories: [own] }, partitions: 1 })
      // If the handler fails for one part of a split event, all parts are delivered again.
      const handled = await handle(client, own, 4, { fails: (event) => event.type === 'TeacherAssigned' })
      expect(handled.map(([, type, , attempt]) => [type, attempt])).toEqual([
        ['CourseOpened', 1],
        ['TeacherAssigned', 1],
        ['CourseOpened', 2],
        ['TeacherAssigned', 2],
      ])
      await old.append(own, { type: 'CourseCreated', data: { seats: 3, teacher: 'kurt' } })
      const answers: unknown[] = []
      for await (const delivery of client.groups.consume(own)) {
        answers.push([delivery.event.type, await delivery.ack()])
        if (answers.length === 2) break
      }
      expect(answers).toEqual([
        ['CourseOpened', false],
        ['TeacherAssigned', true],
      ])
    })
  })
}

/** Handles `count` events. If `fails` returns true for an event, the handler throws on its first attempt. */
async function handle(
  client: Client,
  group: string,
  count: number,
  { fails = () => false }: { readonly fails?: (event: RecordedEvent) => boolean } = {},
): Promise<unknown[][]> {
  const handled: unknown[][] = []
  const enough = new AbortController()
  const handler = (event: RecordedEvent, { attempt }: GroupDelivery): void => {
    handled.push([...summary(event), attempt])
    if (handled.length === count) enough.abort(new Error('enough'))
    if (attempt === 1 && fails(event)) throw new Error('not now')
  }
  await expect(client.groups.handle(group, handler, { signal: enough.signal })).rejects.toThrow('enough')
  return handled
}
