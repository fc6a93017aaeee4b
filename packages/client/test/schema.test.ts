import { setTimeout as sleep } from 'node:timers/promises'
import { runInNewContext } from 'node:vm'
import { describe, expect, expectTypeOf } from 'vitest'
import { z } from 'zod'
import { connect, SchemaError, type Client, type EventSchemas, type RecordedEvent, type SchemaOptions } from '@synod/client'
import type { ScriptedNode } from './scripted/scripted-node.ts'
import { all, it, rejection } from './with-client.ts'

type CourseEvent =
  | { readonly type: 'CourseOpened'; readonly data: { readonly seats: number } }
  | { readonly type: 'StudentEnrolled'; readonly data: { readonly student: string }; readonly metadata: { readonly by: string } }

function withSchemas<S extends EventSchemas>(nodes: readonly ScriptedNode[], options: SchemaOptions<S>) {
  return connect({ nodes: nodes.map(({ url }) => url), ...options })
}

describe('events declared as a union', () => {
  it('are typed in appends and reads', async ({ world }) => {
    const nodes = await world.nodes(1)
    const client = world.client(nodes) as Client<CourseEvent>
    await client.append('c', { type: 'CourseOpened', data: { seats: 2 } })
    await client.append('c', [{ type: 'StudentEnrolled', data: { student: 'ada' }, metadata: { by: 'bob' }, tags: ['t'] }])
    // @ts-expect-error another type's data
    await client.append('c', { type: 'CourseOpened', data: { student: 'ada' } })
    // @ts-expect-error metadata is missing
    await client.append('c', { type: 'StudentEnrolled', data: { student: 'ada' } })
    // @ts-expect-error no such type
    await client.append('c', { type: 'CourseClosed', data: {} })
    const seats: number[] = []
    for await (const event of client.readStream('c', { limit: 2 })) {
      expectTypeOf(event).toEqualTypeOf<RecordedEvent<CourseEvent>>()
      if (event.type === 'CourseOpened') {
        expectTypeOf(event.metadata).toBeUnknown()
        seats.push(event.data.seats)
      } else {
        expectTypeOf(event.data).toEqualTypeOf<{ readonly student: string }>()
        expect(event.metadata.by).toBe('bob')
      }
    }
    expect(seats).toEqual([2])
    expectTypeOf(() => connect<CourseEvent>({ nodes: [] })).returns.toEqualTypeOf<Client<CourseEvent>>()
  })

  it('can only have data that survives a round trip', () => {
    interface Tree {
      readonly name: string
      readonly parts?: readonly Tree[]
    }
    // The compiler accepts the first two functions and rejects the rest. None of them is ever called.
    const declared = [
      () => connect<{ type: 'T'; data: Tree; metadata?: { by: string } }>({ nodes: [] }),
      () => connect<{ type: 'T'; data: Uint8Array } | { type: 'U'; data: unknown } | { type: 'V'; data: [1, null] }>({ nodes: [] }),
      // @ts-expect-error a Date comes back as a string
      () => connect<{ type: 'T'; data: { at: Date } }>({ nodes: [] }),
      // @ts-expect-error a Map does not come back
      () => connect<{ type: 'T'; data: 1 } | { type: 'U'; data: { deep: { of: Map<string, string> }[] } }>({ nodes: [] }),
      // @ts-expect-error neither does a bigint
      () => connect<{ type: 'T'; data: 1; metadata: { n: bigint } }>({ nodes: [] }),
    ]
    expect(declared).toHaveLength(5)
  })

  it('are narrowed by the types of a filter, which must exist', async ({ world }) => {
    const client = world.client(await world.nodes(1)) as Client<CourseEvent>
    type Opened = Extract<CourseEvent, { type: 'CourseOpened' }>
    const opened = { items: [{ types: ['CourseOpened'], tags: ['t'] }] } as const
    const { events } = await client.query({ items: [{ types: ['CourseOpened'] }] })
    expectTypeOf(events).toEqualTypeOf<readonly RecordedEvent<Opened>[]>()
    for await (const event of client.readAll({ filter: opened })) expectTypeOf(event.data.seats).toBeNumber()
    for await (const event of client.readAll({ filter: { items: [...opened.items, { tags: ['x'] }] } }))
      expectTypeOf(event).toEqualTypeOf<RecordedEvent<CourseEvent>>()
    type Moved = { type: 'Enrolled' | 'Left'; data: { student: string } }
    const moves = world.client(await world.nodes(1)) as Client<Moved>
    for await (const event of moves.readAll({ filter: { items: [{ types: ['Left'] }] } })) {
      expectTypeOf(event.type).toEqualTypeOf<'Left'>()
      expectTypeOf(event.data.student).toBeString()
    }
    // Without `as const`, the compiler does not know which event types this filter selects.
    const loose = { items: [{ types: ['CourseOpened'] }] }
    for await (const event of client.readAll({ filter: loose })) expectTypeOf(event).toEqualTypeOf<RecordedEvent<CourseEvent>>()
    for await (const event of client.readAll()) expectTypeOf(event).toEqualTypeOf<RecordedEvent<CourseEvent>>()
    const decided = await client.decide(opened, {
      initialState: () => 0,
      evolve: (seats, event) => seats + event.data.seats,
      decide: () => undefined,
    })
    expect(decided.state).toBe(0)
    // @ts-expect-error no such type
    await client.query({ items: [{ types: ['CourseClosed'] }] })
  })

  it('are typed in decisions, appends to several streams and groups', async ({ world }) => {
    const nodes = await world.nodes(1)
    const client = world.client(nodes) as Client<CourseEvent>
    const evolve = (free: number, event: RecordedEvent<CourseEvent>): number =>
      event.type === 'CourseOpened' ? event.data.seats : free - 1
    const decided = await client.decide('c', {
      initialState: () => 0,
      evolve: (free, event) => {
        expectTypeOf(event).toEqualTypeOf<RecordedEvent<CourseEvent>>()
        return evolve(free, event)
      },
      decide: (free) => {
        expectTypeOf(free).toBeNumber()
        return { type: 'CourseOpened', data: { seats: 2 } }
      },
    })
    expectTypeOf(decided.state).toBeNumber()
    expect(decided.appended?.revisions).toEqual([0n])
    const seats = { initialState: () => 0, evolve }
    const closed = { type: 'CourseClosed', data: {} } as const
    // The compiler refuses each of these functions. They are never called.
    const wrong = [
      // @ts-expect-error no such type
      () => client.decide('c', { ...seats, decide: () => closed }),
      // @ts-expect-error a query says which streams to write
      () => client.decide({ items: [{}] }, { ...seats, decide: () => ({ type: 'CourseOpened', data: { seats: 2 } }) as const }),
      // @ts-expect-error no such type
      () => client.decide({ items: [{}] }, { ...seats, decide: () => ({ stream: 'c', events: closed }) }),
      // @ts-expect-error no such type
      () => client.append({ writes: [{ stream: 'c', events: closed }] }),
      // @ts-expect-error it has no name
      () => client.groups.handle('g', (event) => expect(event.data.name).toBeDefined()),
    ]
    expect(wrong).toHaveLength(5)
    const { events } = await client.query({})
    expectTypeOf(events).toEqualTypeOf<readonly RecordedEvent<CourseEvent>[]>()
    expectTypeOf<Awaited<ReturnType<typeof client.streamInfo>>['lastEvent']>().toEqualTypeOf<RecordedEvent<CourseEvent> | undefined>()
  })
})

describe('events declared as schemas', () => {
  const events = {
    CourseOpened: z.object({
      seats: z.number().int().positive(),
      opensAt: z.iso
        .datetime()
        .transform((text) => new Date(text))
        .optional(),
    }),
    StudentEnrolled: z.object({ student: z.string(), waiting: z.boolean().default(false) }),
  }

  it('are checked when they are appended, and nothing is sent if one does not match', async ({ world }) => {
    const nodes = await world.nodes(1)
    await using client = withSchemas(nodes, { events })
    const error = await rejection(
      client.append('c', [
        { type: 'CourseOpened', data: { seats: 1 } },
        { type: 'CourseOpened', data: { seats: 0 } },
      ]),
    )
    expect(error).toBeInstanceOf(SchemaError)
    expect(error).toMatchObject({ code: 'schema_mismatch', type: 'CourseOpened', issues: [{ path: ['seats'] }], at: undefined })
    expect((error as Error).message).toMatch(/data of event 1 does not match the schema of CourseOpened: seats: /)
    // @ts-expect-error not declared
    expect(await rejection(client.append('c', { type: 'CourseClosed', data: {} }))).toMatchObject({ code: 'schema_mismatch', issues: [] })
    // @ts-expect-error a string is no number of seats
    expect(await rejection(client.append('c', { type: 'CourseOpened', data: { seats: 'two' } }))).toBeInstanceOf(SchemaError)
    expect(client.status().connections).toEqual([])
    expect(nodes[0].handshakes).toBe(0)
  })

  it('are stored as they were given, and read as the output of their schema', async ({ world }) => {
    const nodes = await world.nodes(1)
    await using client = withSchemas(nodes, { events })
    await client.append('c', { type: 'CourseOpened', data: { seats: 2, opensAt: '2026-12-01T00:00:00Z' } })
    await client.append('c', { type: 'StudentEnrolled', data: { student: 'ada' } })
    const [opened, enrolled] = await all(client.readStream('c'))
    if (opened?.type !== 'CourseOpened' || enrolled?.type !== 'StudentEnrolled') throw new Error('other types')
    expectTypeOf(opened.data.opensAt).toEqualTypeOf<Date | undefined>()
    expect(opened.data).toEqual({ seats: 2, opensAt: new Date('2026-12-01T00:00:00Z') })
    expectTypeOf(enrolled.data.waiting).toEqualTypeOf<boolean>()
    expect(enrolled.data).toEqual({ student: 'ada', waiting: false })
    const [raw] = await all(world.client(nodes).readStream('c'))
    expect(raw?.data).toEqual({ seats: 2, opensAt: '2026-12-01T00:00:00Z' })
  })

  it('are checked in the form in which they will be read', async ({ world }) => {
    const nodes = await world.nodes(1)
    class Money {
      readonly cents = 1
    }
    const Noted = z.custom<object>((data) => 'note' in (data as object))
    const changed = { Dated: z.object({ at: z.array(z.date()) }), Paid: z.instanceof(Money), Coerced: z.coerce.date(), Noted }
    await using client = withSchemas(nodes, { events: changed })
    const at = new Date('2026-12-01T00:00:00Z')
    const error = await rejection(client.append('s', { type: 'Dated', data: { at: [at] } }))
    expect(error).toMatchObject({ code: 'schema_mismatch', issues: [{ path: ['at', 0] }] })
    expect(await rejection(client.append('s', { type: 'Paid', data: new Money() }))).toBeInstanceOf(SchemaError)
    expect(await rejection(client.append('s', { type: 'Noted', data: { note: undefined } }))).toBeInstanceOf(SchemaError)
    await client.append('s', { type: 'Coerced', data: at })
    expect(await all(client.readStream('s'))).toMatchObject([{ data: at }])
    // A client whose `parseJson` restores dates can read them.
    const parseJson = (text: string): unknown => new Date(JSON.parse(text) as string)
    await using reviving = connect({ nodes: [nodes[0].url], events: { At: z.date() }, parseJson })
    await reviving.append('t', { type: 'At', data: at })
    expect(await all(reviving.readStream('t'))).toMatchObject([{ data: at }])
  })

  it('are checked when they are read, and the error says which event failed', async ({ world }) => {
    const nodes = await world.nodes(1)
    const open = world.client(nodes)
    await open.append('c', [
      { type: 'CourseOpened', data: { seats: 1 } },
      { type: 'CourseOpened', data: { seats: 'many' } },
      { type: 'Other', data: 1 },
      { type: 'CourseOpened', data: { seats: 3 } },
    ])
    await using client = withSchemas(nodes, { events })
    const seen: bigint[] = []
    const read = async (from: bigint): Promise<void> => {
      for await (const { revision } of client.readStream('c', { from })) seen.push(revision)
    }
    expect(await rejection(read(0n))).toMatchObject({ code: 'schema_mismatch', at: { stream: 'c', revision: 1n, position: 2n } })
    expect(await rejection(read(2n))).toMatchObject({ type: 'Other', at: { revision: 2n } })
    await read(3n)
    expect(seen).toEqual([0n, 3n])
    const messages = client.subscribe({ from: 2n })[Symbol.asyncIterator]()
    expect(await rejection(messages.next())).toMatchObject({ at: { position: 2n } })
    expect(await messages.next()).toEqual({ done: true, value: undefined })

    await using skipping = withSchemas(nodes, { events, undeclared: 'skip' })
    expect((await all(skipping.readStream('c', { from: 2n }))).map(({ revision }) => revision)).toEqual([3n])
    const followed = skipping.subscribe({ from: 3n })[Symbol.asyncIterator]()
    expect((await followed.next()).value).toMatchObject({ event: { position: 4n } })
    await followed.return?.()
  })

  it('may be checked asynchronously', async ({ world }) => {
    const nodes = await world.nodes(1)
    const slow = { Slow: z.object({ n: z.number() }).refine(async ({ n }) => Promise.resolve(n > 0)) }
    await using client = withSchemas(nodes, { events: slow })
    await client.append(
      's',
      [1, 2, 3].map((n) => ({ type: 'Slow' as const, data: { n } })),
    )
    expect(await rejection(client.append('s', { type: 'Slow', data: { n: 0 } }))).toBeInstanceOf(SchemaError)
    expect((await all(client.readStream('s'))).map(({ data }) => data.n)).toEqual([1, 2, 3])
    const messages = client.subscribe()[Symbol.asyncIterator]()
    expect((await messages.next()).value).toMatchObject({ event: { data: { n: 1 } } })
    await messages.return?.()
  })

  it('are all appended to their own streams, even if the caller reuses its lists during an asynchronous check', async ({ world }) => {
    await using client = withSchemas(await world.nodes(1), { events: { Slow: z.number().refine(() => sleep(1, true)) } })
    const slow = (data: number) => ({ type: 'Slow' as const, data })
    const [x, y] = [[slow(1)], [slow(2), slow(3), slow(4)]]
    const appending = client.append({
      writes: [
        { stream: 'x', events: x },
        { stream: 'y', events: y },
      ],
    })
    x.push(slow(5))
    y.length = 1
    await appending
    expect((await all(client.readAll())).map(({ stream, data }) => `${stream} ${data}`)).toEqual(['x 1', 'y 2', 'y 3', 'y 4'])
  })

  it('are checked in the form that `parseJson` will give them', async ({ world }) => {
    const nodes = (await world.nodes(1)).map(({ url }) => url)
    const parseJson = (text: string): unknown => new Date(JSON.parse(text) as string)
    await using client = connect({ nodes, events: { Noted: z.string() }, parseJson })
    expect(await rejection(client.append('s', { type: 'Noted', data: '2026-01-01' }))).toBeInstanceOf(SchemaError)
  })

  it('keep their order if calls of `next` overlap, and a later event is checked sooner', async ({ world }) => {
    const events = { Slow: z.number().refine(() => sleep(1, true)), Fast: z.number() }
    await using client = withSchemas(await world.nodes(1), { events })
    await client.append('s', [
      { type: 'Slow', data: 1 },
      { type: 'Fast', data: 2 },
    ])
    for (const iterable of [client.readStream('s'), client.subscribe()]) {
      const iterator = iterable[Symbol.asyncIterator]()
      const settled: unknown[] = []
      await Promise.all([iterator.next(), iterator.next()].map(async (result) => settled.push((await result).value)))
      expect(settled).toMatchObject([{ position: 1n }, { position: 2n }])
      await iterator.return?.()
    }
  })

  it('may be checked by a schema that returns a promise of another realm', async ({ world }) => {
    const validate = runInNewContext(`async () => ({ issues: [{ message: 'never' }] })`) as () => Promise<never>
    const events = { Slow: { '~standard': { version: 1, vendor: 'test', validate } } } as const
    await using client = withSchemas(await world.nodes(1), { events })
    expect(await rejection(client.append('s', { type: 'Slow', data: {} }))).toBeInstanceOf(SchemaError)
  })

  it('cause no unhandled rejection if an asynchronous and a synchronous check both fail', async ({ world }) => {
    const nodes = await world.nodes(1)
    const events = { Slow: z.number().refine(async () => Promise.resolve(false)), Fast: z.number().positive() }
    const upcast = { Old: { Slow: () => 0, Fast: () => 0 } }
    await using client = connect({ nodes: [nodes[0].url], events, upcast })
    const both = [
      { type: 'Slow', data: 0 },
      { type: 'Fast', data: 0 },
    ] as const
    // The test runner fails if a rejection is not handled.
    expect(await rejection(client.append('s', both))).toBeInstanceOf(SchemaError)
    await world.client(nodes).append('s', { type: 'Old', data: 0 })
    expect(await rejection(all(client.readStream('s')))).toBeInstanceOf(SchemaError)
  })
})

describe('events of older releases', () => {
  type Enrolled = { readonly type: 'StudentEnrolled'; readonly data: { readonly student: string } }
  const events = { StudentEnrolled: z.object({ student: z.string().min(1), waiting: z.boolean().default(false) }) }
  const renamed = { Registered: { StudentEnrolled: ({ name }: { name: string }) => ({ student: name }) } }

  it('are upcast before their schema checks them', async ({ world }) => {
    const nodes = await world.nodes(1)
    const registered = ['ada', ''].map((name) => ({ type: 'Registered', data: { name } }))
    await world.client(nodes).append('c', [...registered, { type: 'Registered', data: null }])
    await using client = connect({ nodes: nodes.map(({ url }) => url), events, upcast: renamed })
    const read = async (from: bigint): Promise<unknown> => (await all(client.readStream('c', { from, limit: 1 })))[0]
    expect(await read(0n)).toMatchObject({ type: 'StudentEnrolled', data: { student: 'ada', waiting: false } })
    expect(await rejection(read(1n))).toMatchObject({ code: 'schema_mismatch', type: 'StudentEnrolled', at: { revision: 1n } })
    const failed = await rejection(read(2n))
    expect(failed).toMatchObject({ code: 'schema_mismatch', type: 'Registered', at: { stream: 'c', revision: 2n, position: 3n } })
    expect((failed as Error).message).toMatch(/^upcast\.Registered\.StudentEnrolled failed at revision 2 of stream "c": /)
  })

  it('cannot be read if their upcast function is asynchronous', async ({ world }) => {
    const nodes = await world.nodes(1)
    await world.client(nodes).append('c', { type: 'Registered', data: null })
    // The test runner fails if the rejection is not handled.
    for (const StudentEnrolled of [() => Promise.resolve({ student: 'ada' }), () => Promise.reject(new Error('no such student'))]) {
      await using client = connect({ nodes: [nodes[0].url], upcast: { Registered: { StudentEnrolled } } })
      await expect(all(client.readStream('c'))).rejects.toThrow('failed at revision 0 of stream "c": it must not be async')
    }
  })

  it('are not fetched one at a time if upcasting drops them', async ({ world }) => {
    const nodes = await world.nodes(1)
    const viewed = Array.from({ length: 300 }, () => ({ type: 'PageViewed', data: null }))
    const left = ['ada', 'alan', 'grace'].map((data) => ({ type: 'StudentLeft', data }))
    await world.client(nodes).append('s', [...viewed, ...left, ...viewed])
    await using client = connect({ nodes: nodes.map(({ url }) => url), upcast: { PageViewed: {} } })
    expect(await all(client.readStream('s', { limit: 2 }))).toMatchObject([{ data: 'ada' }, { data: 'alan' }])
    expect(await all(client.readStream('s', { limit: 1, direction: 'backward' }))).toMatchObject([{ data: 'grace' }])
    expect(nodes[0].messages('read').length).toBeLessThan(30)
    const { position, ...rest } = await client.query({}, { limit: 2 })
    expect({ position, ...rest }).toMatchObject({ position: 302n, isEnd: false, events: [{ data: 'ada' }, { data: 'alan' }] })
    expect((await client.query({}, { from: position + 1n })).events).toMatchObject([{ data: 'grace' }])
  })

  it('do not repeat a part of a split event after a notice from a node that does not have the event yet', async ({ world }) => {
    const nodes = await world.nodes(1)
    const old = world.client(nodes)
    await old.append('s', { type: 'T', data: null })
    await using client = connect({ nodes: [nodes[0].url], upcast: { Old: { First: () => 1, Second: () => 2 } } })
    const first = async (after: string) => {
      for await (const message of client.subscribe({ after })) return message
      throw new Error('it has ended')
    }
    const notice = await first('1@0c+1')
    expect(notice).toMatchObject({ kind: 'caughtUp', position: 1n })
    await old.append('s', { type: 'Old', data: null })
    expect(await first(notice.checkpoint)).toMatchObject({ event: { type: 'Second' } })
  })

  it('still show that a decision was made, even if the client drops or skips them', async ({ world }) => {
    const nodes = await world.nodes(1)
    await using dropping = connect({ nodes: [nodes[0].url], upcast: { Paid: {} } })
    await using skipping = withSchemas(nodes, { events: { Opened: z.null() }, undeclared: 'skip' })
    const fold = { initialState: () => 0, evolve: (count: number) => count + 1 }
    const id = crypto.randomUUID()
    const { appended } = await world
      .client(nodes)
      .decide('s', { ...fold, decide: () => ({ type: 'Paid', data: null, tags: ['t'] }) }, { id })
    const again = { ...fold, decide: () => expect.unreachable('it was decided again') }
    const repeated = { state: 0, events: [], appended, attempts: 1 }
    for (const client of [dropping, skipping] as Client[]) {
      expect(await client.decide('s', again, { id })).toEqual(repeated)
      expect(await client.decide({ items: [{ tags: ['t'] }] }, again, { id })).toEqual(repeated)
    }
  })

  it('show that a concurrent decision was made, even if they do not match its query after upcasting', async ({ world }) => {
    const [node] = await world.nodes(1)
    await using client = connect({ nodes: [node.url], upcast: { Ordered: { Ordered: () => null, Paid: () => undefined } } })
    const decider = { initialState: () => 0, evolve: () => 1, decide: () => ({ stream: 's', events: { type: 'Ordered', data: null } }) }
    const id = crypto.randomUUID()
    const both = await Promise.all([1, 2].map(() => client.decide({ items: [{ types: ['Paid'] }] }, decider, { id })))
    expect(both.map(({ appended }) => appended?.position)).toEqual([1n, 1n])
  })

  it('do not make an append fail its condition because another call has just written the same events', async ({ world }) => {
    const [node] = await world.nodes(1)
    await world.client([node]).append('s', { type: 'Ordered', data: null })
    await using client = connect({ nodes: [node.url], upcast: { Ordered: { Paid: () => undefined } } })
    // The other call's append arrives just before this client's query.
    node.intercept = ({ kind }) => {
      if (kind === 'read') node.store.append({ kind: 'append', request: 0, writes: node.messages('append').at(-1)!.writes })
      return false
    }
    const request = {
      writes: [{ stream: 's', events: { type: 'Paid', data: null } }],
      condition: { failIfEventsMatch: { items: [{ types: ['Paid'] }] } },
    }
    expect(await client.append(request)).toMatchObject({ position: 2n })
    // With a new event id, the same request is a conflict.
    node.intercept = undefined
    await expect(client.append(request)).rejects.toMatchObject({ code: 'condition_failed', position: 2n })
  })

  it('can only be upcast to declared types', () => {
    const nodes = ['http://127.0.0.1:1']
    // The compiler refuses each of these functions, except the last.
    const wrong = [
      // @ts-expect-error no such type
      () => connect({ nodes, events, upcast: { Registered: { Enroled: () => ({ student: 'ada' }) } } }),
      // @ts-expect-error it does not say which type the event has today
      () => connect<Enrolled>({ nodes, upcast: { Registered: () => ({ student: 'ada' }) } }),
      // @ts-expect-error not a function
      () => connect<Enrolled>({ nodes, upcast: { Registered: { StudentEnrolled: 'student' } } }),
      () => connect({ nodes, upcast: null as never }),
      () => connect({ nodes, upcast: { '\ud800': {} } }),
    ]
    expect(wrong.map((connecting) => messageOf(connecting))).toEqual([
      'upcast.Registered returns the type "Enroled", which is not declared: add it to events',
      'upcast.Registered must be an object such as { NewType: ({ name }) => ({ student: name }) }, not a function',
      'upcast.Registered.StudentEnrolled must be a function that returns the current data, not "student"',
      'upcast must be an object such as { OldType: { NewType: ({ name }) => ({ student: name }) } }, not null',
      'a type in upcast must be a well-formed string, not "\\ud800"',
    ])
    // The compiler also checks the data that a function returns.
    expect(() => connect<Enrolled>({ nodes, upcast: renamed })).not.toThrow()
    // @ts-expect-error a name is not a student
    expect(() => connect<Enrolled>({ nodes, upcast: { Registered: { StudentEnrolled: (data: { name: string }) => data } } })).not.toThrow()
  })
})

function messageOf(run: () => unknown): string {
  try {
    run()
    return 'no error'
  } catch (error) {
    return (error as Error).message
  }
}
