import { randomUUID } from 'node:crypto'
import { describe, expect } from 'vitest'
import { InvalidArgumentError, TooManyConflictsError, type NewEvent, type StreamWrite } from '../index.ts'
import type { ClientTest } from './client-test.ts'

class Taken extends Error {}

function refuse(): never {
  throw new Taken()
}

const count = { initialState: () => 0, evolve: (events: number) => events + 1 }
const counted = { type: 'Counted', data: null }

export function decidingConformance(test: ClientTest): void {
  describe('a decision', { concurrent: true }, () => {
    test('on a stream is retried if another append got there first', async ({ client, own }) => {
      let calls = 0
      const decide = async (events: number): Promise<NewEvent> => {
        if (++calls === 1) await client.append(own, counted)
        return { type: 'Decided', data: events }
      }
      const { events, ...decided } = await client.decide(own, { ...count, decide })
      expect(decided).toMatchObject({ state: 2, appended: { revision: 1n }, attempts: 2 })
      const read = await client.query({ items: [{ types: ['Decided'] }], prefixes: [own] })
      expect(events).toEqual(read.events.map((event) => ({ ...event, recordedAt: expect.any(Date) as Date })))
    })

    test('returns the events that it wrote to several streams, with their revisions and positions', async ({ client, own }) => {
      const [a, b] = [`${own}-a`, `${own}-b`]
      await client.append(b, counted)
      const writes = [a, b, a].map((stream) => ({ stream, events: [{ ...counted, tags: [own] }, counted] }))
      const { events, state } = await client.decide({ items: [{ tags: [own] }] }, { ...count, decide: () => writes })
      const stored = (await client.query({ categories: [own] })).events.slice(1)
      expect(events.map(({ stream, revision, position, id }) => [stream, revision, position, id])).toEqual(
        stored.map(({ stream, revision, position, id }) => [stream, revision, position, id]),
      )
      // Only the events with the tag match the query.
      expect(state).toBe(3)
    })

    test("may append nothing, or fail with the decider's own error", async ({ client, own }) => {
      expect(await client.decide(own, { ...count, decide: () => undefined })).toMatchObject({ state: 0, appended: undefined, attempts: 1 })
      const decide = (): never => {
        throw new Taken()
      }
      await expect(client.decide(own, { ...count, decide })).rejects.toBeInstanceOf(Taken)
    })

    test('with an id is made only once, and a repeated call returns the first result', async ({ client, own }) => {
      const once = { ...count, decide: (events: number) => (events > 0 ? refuse() : [counted, counted]) }
      const id = randomUUID()
      const first = await client.decide(own, once, { id })
      await client.append(own, counted)
      const again = await client.decide(own, once, { id: id.toUpperCase() })
      expect(again).toMatchObject({ state: 3, appended: first.appended, attempts: 1 })
      expect(again.events.map((event) => event.id)).toEqual(first.events.map((event) => event.id))
      await expect(client.decide(own, once, { id: randomUUID() })).rejects.toBeInstanceOf(Taken)

      const query = { items: [{ tags: [own] }] }
      const write = { stream: `${own}-2`, events: { ...counted, tags: [own] } }
      const onQuery = { ...count, decide: (events: number) => (events > 0 ? refuse() : [{ ...write, events: counted }, write]) }
      const { appended, events } = await client.decide(query, onQuery, { id })
      const { position } = appended!
      // Only the second event matches the query.
      expect(await client.decide(query, onQuery, { id })).toMatchObject({
        state: 1,
        appended: { position },
        events: [{ id: events[1]!.id }],
      })
      const elsewhere = { ...count, decide: () => ({ ...write, events: counted }) }
      await expect(client.decide(query, elsewhere, { id: randomUUID() })).rejects.toThrow(/no event of the decision matches/)
    })

    test('with an id is recognised even if its event matches the query only by its subject', async ({ client, own }) => {
      const write = { stream: own, events: { ...counted, subject: own } }
      const once = { ...count, decide: (events: number) => (events > 0 ? refuse() : write) }
      const [id, query] = [randomUUID(), { items: [{ tags: [own] }] }]
      const { appended } = await client.decide(query, once, { id })
      expect(await client.decide(query, once, { id })).toMatchObject({ appended })
    })

    test('with an id has one result, even if it is made twice at the same time', async ({ client, own }) => {
      const [id, query] = [randomUUID(), { items: [{ tags: [own] }] }]
      const decide = (data: string, number: number) => (): NewEvent[] =>
        Array.from({ length: number }, () => ({ ...counted, data, tags: [own] }))
      for (const number of [1, 2]) {
        const stream = `${own}-${number}`
        let faster: unknown
        const slow = async (): Promise<NewEvent[]> => {
          faster ??= (await client.decide(stream, { ...count, decide: decide('fast', 1) }, { id })).events
          return decide('slow', number)()
        }
        const { events } = await client.decide(stream, { ...count, decide: slow }, { id })
        expect(events).toMatchObject([{ data: 'fast' }])
      }
      expect((await client.query(query)).events).toHaveLength(2)
    })

    test('with an id is not mistaken for a decision with an adjacent id', async ({ client, own }) => {
      const twice = { ...count, decide: () => [counted, counted] }
      for (const last of ['5', '4', '6']) await client.decide(own, twice, { id: `0190a2b4-0000-7000-8000-00000000000${last}` })
      expect(await client.streamInfo(own)).toMatchObject({ length: 6 })
    })

    test('with an id is still recognised after its events have been upcast to other types', async ({ client: old, open, own }) => {
      const id = randomUUID()
      const left = { ...count, decide: () => ({ type: 'Moved', data: 'out' }) }
      const { appended } = await old.decide(own, left, { id })
      const to = (direction: string) => (data: string) => (data === direction ? data : undefined)
      const client = open({ upcast: { Moved: { Entered: to('in'), Left: to('out'), Counted: () => null } } })
      const again = await client.decide(own, { ...count, decide: refuse }, { id })
      expect(again).toMatchObject({ appended, events: [{ type: 'Left' }, { type: 'Counted' }] })
    })

    test('with an id may append an old type that is upcast to the type in its query', async ({ open, own }) => {
      const client = open({ upcast: { Moved: { Entered: (data: string) => data } } })
      const write = { stream: own, events: { type: 'Moved', data: 'in', tags: [own] } }
      const once = { ...count, decide: (events: number) => (events > 0 ? refuse() : write) }
      const [id, query] = [randomUUID(), { items: [{ types: ['Entered'], tags: [own] }] }]
      const { appended } = await client.decide(query, once, { id })
      expect(await client.decide(query, once, { id })).toMatchObject({ appended, state: 1 })
    })

    test('refuses an id that is not a UUID, and events with their own ids if it has an id', async ({ client, own }) => {
      const decide = () => ({ ...counted, id: randomUUID() })
      for (const [id, reason] of [
        ['7', 'must be a UUID'],
        [randomUUID(), 'must not have ids of their own'],
      ] as const) {
        const decided = client.decide(own, { ...count, decide }, { id })
        await expect(decided).rejects.toBeInstanceOf(InvalidArgumentError)
        await expect(decided).rejects.toThrow(reason)
      }
    })

    test('on a query succeeds for only one of 64 concurrent callers', async ({ client, own }) => {
      const query = { items: [{ tags: [own] }] }
      const decide = (n: number) => (registered: number) => {
        if (registered > 0) throw new Taken()
        return { stream: `${own}-${n}`, events: { type: 'Registered', data: n, tags: [own] } }
      }
      const results = await Promise.allSettled(Array.from({ length: 64 }, (_, n) => client.decide(query, { ...count, decide: decide(n) })))
      const failures = results.flatMap((result) => (result.status === 'rejected' ? [result.reason as unknown] : []))
      expect(failures).toHaveLength(63)
      expect(failures.filter((failure) => !(failure instanceof Taken))).toEqual([])
      expect((await client.query(query)).events).toHaveLength(1)
    })

    test('gives up after the maximum number of attempts', async ({ client, own }) => {
      const decide = async (): Promise<StreamWrite> => {
        await client.append(own, { ...counted, tags: [own] })
        return { stream: own, events: counted }
      }
      const decided = client.decide({ items: [{ tags: [own] }] }, { ...count, decide }, { attemptsMax: 2 })
      await expect(decided).rejects.toBeInstanceOf(TooManyConflictsError)
      await expect(decided).rejects.toMatchObject({ attempts: 2 })
    })
  })
}
