import { describe, expect } from 'vitest'
import {
  connect,
  ConditionFailedError,
  TooManyConflictsError,
  UnavailableError,
  WrongExpectedRevisionError,
  type Client,
  type NewEvent,
  type RecordedEvent,
  type StreamWrite,
} from '@synod/client'
import { z } from 'zod'
import { all, it, rejection } from './with-client.ts'

type SeatEvent = { type: 'Opened'; data: { seats: number } } | { type: 'Taken'; data: { by: string } }

class Full extends Error {}

const seats = {
  initialState: () => 0,
  evolve: (free: number, event: RecordedEvent<SeatEvent>) => (event.type === 'Opened' ? event.data.seats : free - 1),
}

function take(by: string) {
  return (free: number): NewEvent<SeatEvent> => {
    if (free === 0) throw new Full()
    return { type: 'Taken', data: { by } }
  }
}

describe('decisions on a stream', { concurrent: true }, () => {
  it('are based on what was read, and are retried if another append got there first', async ({ world }) => {
    const nodes = await world.nodes(1)
    const client = world.client(nodes) as Client<SeatEvent>
    const opened = await client.decide('s', { ...seats, decide: () => [{ type: 'Opened', data: { seats: 2 } }] })
    expect(opened).toMatchObject({ state: 2, appended: { position: 1n, revision: 0n, revisions: [0n] }, attempts: 1 })
    // `decide` returns the new events just as a read does, except for `recordedAt`.
    const [read] = await all(client.readStream('s'))
    expect(opened.events).toEqual([{ ...read, recordedAt: expect.any(Date) as Date }])
    let reads = 0
    const decided = await client.decide('s', {
      ...seats,
      decide: async (free) => {
        if (++reads === 1) await client.append('s', { type: 'Taken', data: { by: 'a faster one' } })
        return take('me')(free)
      },
    })
    expect(decided).toMatchObject({
      state: 0,
      appended: { position: 3n, revision: 2n },
      events: [{ position: 3n, revision: 2n }],
      attempts: 2,
    })
    // The second append is left out, because it came from the other client.
    const asked = nodes[0].messages('append').toSpliced(1, 1)
    expect(asked.map(({ writes: [write] }) => write?.expected)).toEqual(['noStream', 0, 1])
    const first = { stream: 's', revision: 0, position: 1 }
    expect(asked.map(({ visible }) => visible)).toEqual([undefined, [first], [first]])
  })

  it("may append nothing, or fail with the decider's own error", async ({ world }) => {
    const nodes = await world.nodes(1)
    const client = world.client(nodes) as Client<SeatEvent>
    expect(await client.decide('s', { ...seats, decide: () => undefined })).toEqual({
      state: 0,
      events: [],
      appended: undefined,
      attempts: 1,
    })
    expect(await client.decide('s', { ...seats, decide: () => [] })).toMatchObject({ appended: undefined })
    expect(await rejection(client.decide('s', { ...seats, decide: take('me') }))).toBeInstanceOf(Full)
    expect(nodes[0].messages('append')).toEqual([])
  })

  it('refuse an option that was put into the decider, where it would have no effect', async ({ world }) => {
    const nodes = await world.nodes(1)
    const client = world.client(nodes) as Client<SeatEvent>
    const opening = { ...seats, decide: () => ({ type: 'Opened', data: { seats: 1 } }) as const }
    for (const option of [{ id: crypto.randomUUID() }, { attemptsMax: 1 }, { signal: AbortSignal.abort() }]) {
      const error = await rejection(client.decide('s', { ...opening, ...option }))
      expect(error).toMatchObject({
        code: 'invalid_argument',
        message: `${Object.keys(option)[0]} belongs in the options, not the decider`,
      })
    }
    expect(nodes[0].messages('append')).toEqual([])
    // Other keys are allowed, because a decider is often spread from a module that exports more.
    const extended = { ...opening, isFinal: () => false, id: undefined }
    expect(await client.decide('s', extended)).toMatchObject({ state: 1 })
  })

  it('pass on a conflict that the caller’s own functions throw, and do not start again', async ({ world }) => {
    const nodes = await world.nodes(1)
    const client = world.client(nodes) as Client<SeatEvent>
    const opened = { type: 'Opened', data: { seats: 1 } } as const
    const nested = async (): Promise<undefined> => {
      await client.append('other', opened, { expected: 7n })
    }
    const error = await rejection(client.decide('s', { ...seats, decide: nested }, { attemptsMax: 2 }))
    expect(error).toBeInstanceOf(WrongExpectedRevisionError)
    expect(nodes[0].messages('append')).toHaveLength(1)
    // `evolve` also gets the new events, after they were stored.
    const evolve = (): number => {
      throw error
    }
    expect(await rejection(client.decide('s', { ...seats, evolve, decide: () => opened }, { attemptsMax: 2 }))).toBe(error)
    expect(nodes[0].store.events).toHaveLength(1)
  })

  it('give up after the maximum number of attempts, and say what to do', async ({ world }) => {
    const client = world.client(await world.nodes(1)) as Client<SeatEvent>
    await client.append('s', { type: 'Opened', data: { seats: 9 } })
    const overtaken = async (): Promise<NewEvent<SeatEvent>> => {
      await client.append('s', { type: 'Taken', data: { by: 'a faster one' } })
      return { type: 'Taken', data: { by: 'me' } }
    }
    const error = await rejection(client.decide('s', { ...seats, decide: overtaken }, { attemptsMax: 3 }))
    expect(error).toBeInstanceOf(TooManyConflictsError)
    expect(error).toMatchObject({
      code: 'too_many_conflicts',
      attempts: 3,
      message: expect.stringMatching(/all 3 attempts ran into a conflict.*decide again/) as string,
    })
    expect((error as Error).cause).toBeInstanceOf(WrongExpectedRevisionError)
    await expect(client.decide('s', { ...seats, decide: overtaken }, { attemptsMax: 0 })).rejects.toThrow(/attemptsMax must be/)
  })

  it('continue until the time is up, unless the number of attempts is limited', async ({ world }) => {
    const client = world.client(await world.nodes(1), { appendTimeout: 1500 }) as Client<SeatEvent>
    const decide = async (): Promise<NewEvent<SeatEvent>> => {
      await client.append('s', { type: 'Taken', data: { by: 'a faster one' } })
      return { type: 'Taken', data: { by: 'me' } }
    }
    const begun = performance.now()
    expect(await rejection(client.decide('s', { ...seats, decide }))).toBeInstanceOf(TooManyConflictsError)
    expect(performance.now() - begun).toBeGreaterThan(1500)
  })

  it('end when the signal aborts, even during a pause', async ({ world }) => {
    const client = world.client(await world.nodes(1)) as Client<SeatEvent>
    const ending = new AbortController()
    let tries = 0
    const decide = async (): Promise<NewEvent<SeatEvent>> => {
      await client.append('s', { type: 'Taken', data: { by: 'a faster one' } })
      if (++tries === 4) setTimeout(() => ending.abort(new Error('enough')), 1)
      return { type: 'Taken', data: { by: 'me' } }
    }
    await expect(client.decide('s', { ...seats, decide }, { attemptsMax: 1000, signal: ending.signal })).rejects.toThrow('enough')
  })

  it('are not repeated if their outcome is unknown, which the caller has to resolve', async ({ world }) => {
    const nodes = await world.nodes(1)
    const client = world.client(nodes, { appendTimeout: 300 }) as Client<SeatEvent>
    nodes[0].intercept = (message) => message.kind === 'append'
    const error = await rejection(client.decide('s', { ...seats, decide: () => ({ type: 'Opened', data: { seats: 1 } }) }))
    expect(error).toBeInstanceOf(UnavailableError)
    expect(error).toMatchObject({ outcomeUnknown: true })
  })

  it('continue after events that are hidden or have types that are left out', async ({ world }) => {
    const nodes = await world.nodes(1)
    await world.client(nodes).append('s', [
      { type: 'Opened', data: { seats: 2 } },
      { type: 'Foreign', data: 1 },
    ])
    const client = connect({ nodes: [nodes[0].url], undeclared: 'skip', events: { Opened: z.object({ seats: z.number() }) } })
    const again = {
      initialState: () => 0,
      evolve: (count: number) => count + 1,
      decide: () => ({ type: 'Opened' as const, data: { seats: 3 } }),
    }
    expect(await client.decide('s', again)).toMatchObject({ state: 2, attempts: 1 })
    // All events are hidden, so reads find nothing, but revisions continue.
    nodes[0].intercept = (message, connection) => {
      if (message.kind === 'read') connection.send({ kind: 'page', request: message.request, events: [], isEnd: true })
      else if (message.kind === 'call') {
        const result = JSON.stringify({ stream: 's', firstRevision: 3, lastRevision: 2, length: 0 })
        connection.send({ kind: 'result', request: message.request, result })
      } else return false
      return true
    }
    expect(await client.decide('s', again)).toMatchObject({ state: 1, attempts: 1 })
    expect(nodes[0].messages('append').at(-1)?.writes[0]).toMatchObject({ expected: 2 })
    await client.close()
  })
})

describe('decisions on a query', { concurrent: true }, () => {
  const name = { initialState: () => false, evolve: () => true }

  it('keep their condition if the caller reuses the query for another decision', async ({ world }) => {
    const nodes = await world.nodes(1)
    const tags = ['name:ada']
    const decide = () => ({ stream: 'user-1', events: { type: 'UserRegistered', data: {}, tags: ['name:ada'] } })
    const deciding = world.client(nodes).decide({ items: [{ tags }] }, { ...name, decide })
    tags[0] = 'name:bob'
    expect(await deciding).toMatchObject({ state: true })
    expect(nodes[0].messages('append')).toMatchObject([{ condition: { failIfEventsMatch: { items: [{ tags: ['name:ada'] }] } } }])
  })

  it('use the query as their condition, starting after the position that was considered', async ({ world }) => {
    const nodes = await world.nodes(1)
    const client = world.client(nodes)
    for (let n = 0; n < 40; n++) await client.append('other', { type: 'T', data: n })
    const query = { items: [{ types: ['UserRegistered'], tags: ['name:ada'] }] }
    const register = (stream: string) => ({
      ...name,
      decide: (isTaken: boolean) => {
        if (isTaken) throw new Full()
        return { stream, events: { type: 'UserRegistered', data: {}, tags: ['name:ada'] }, expected: 'noStream' as const }
      },
    })
    expect(await client.decide(query, register('user-1'))).toMatchObject({ state: true, appended: { position: 41n }, attempts: 1 })
    expect(nodes[0].messages('append').slice(40)).toMatchObject([{ condition: { failIfEventsMatch: query, after: 40 } }])
    expect(await rejection(client.decide(query, register('user-2')))).toBeInstanceOf(Full)
    expect(await client.decide(query, { ...name, decide: () => [] })).toMatchObject({ state: true, appended: undefined, attempts: 1 })
  })

  it('give up after the maximum number of attempts', async ({ world }) => {
    const client = world.client(await world.nodes(1))
    let decided = 0
    const decide = async (): Promise<StreamWrite> => {
      decided++
      await client.append('faster', { type: 'T', data: 1, tags: ['x'] })
      return { stream: 'mine', events: { type: 'T', data: 2, tags: ['x'] } }
    }
    const error = await rejection(client.decide({ items: [{ tags: ['x'] }] }, { ...name, decide }, { attemptsMax: 2 }))
    expect(error).toMatchObject({ code: 'too_many_conflicts', attempts: 2 })
    expect((error as Error).cause).toBeInstanceOf(ConditionFailedError)
    expect(decided).toBe(2)
  })
})
