import { describe, expect } from 'vitest'
import type { ConnectOptions, RecordedEvent } from '../index.ts'
import { all, takeEvents, type ClientTest } from './client-test.ts'

/** A schema that requires a `name`, and converts it to upper case. */
const named = {
  '~standard': {
    version: 1,
    vendor: 'test',
    validate: (data: unknown) => {
      const name = (data as { readonly name?: unknown } | undefined)?.name
      return typeof name === 'string' ? { value: { name: name.toUpperCase() } } : { issues: [{ message: 'has no name' }] }
    },
  },
} as const

const dataOf = (events: readonly RecordedEvent[]): unknown[] => events.map(({ data, forgotten }) => (forgotten ? 'forgotten' : data))

export function forgettingConformance(test: ClientTest): void {
  describe('a subject', { concurrent: true }, () => {
    test('has readable data until it is forgotten, and data appended later is readable', async ({ client, own }) => {
      const subject = `${own}:ada`
      const event = { type: 'Registered', data: { name: 'ada' }, subject, tags: ['vip', subject], metadata: { by: 'test' } }
      await client.append(own, event)
      await client.append(own, { type: 'Registered', data: new Uint8Array([7]), subject })
      await client.append(own, { type: 'Registered', data: { name: 'bob' }, subject: `${own}:bob` })
      const [first, second] = await all(client.readStream(own))
      expect(first).toMatchObject({ ...event, tags: [subject, 'vip'] })
      expect(second).toMatchObject({ data: new Uint8Array([7]), contentType: 'application/octet-stream' })

      const { position } = await client.forgetSubject(subject)
      expect(position).toBeGreaterThanOrEqual(second!.position)
      const [forgotten, bytes] = await all(client.readStream(own))
      expect(forgotten).toEqual({ ...first, data: undefined, forgotten: true })
      expect(bytes).toMatchObject({ forgotten: true, data: undefined })
      expect(bytes).not.toHaveProperty('contentType')

      await client.append(own, { type: 'Registered', data: { name: 'new' }, subject })
      const expected = ['forgotten', 'forgotten', { name: 'bob' }, { name: 'new' }]
      expect(dataOf(await all(client.readStream(own)))).toEqual(expected)
      expect(dataOf(await takeEvents(client.subscribe({ stream: own }), 4))).toEqual(expected)
      const filter = { items: [{ tags: [subject] }] }
      expect(dataOf((await client.query(filter)).events)).toEqual(['forgotten', 'forgotten', { name: 'new' }])
      expect(await client.streamInfo(own)).toMatchObject({ lastEvent: { subject, data: { name: 'new' } } })
    })

    test('that is forgotten breaks neither schemas nor handlers', async ({ client, open, own }) => {
      const subject = `${own}:ada`
      await client.append(own, [
        { type: 'Registered', data: { name: 'ada' }, subject },
        { type: 'OldRegistered', data: 'eva', subject },
        { type: 'Registered', data: { name: 'bob' } },
      ])
      await client.forgetSubject(subject)
      const strict = open({
        events: { Registered: named },
        upcast: { OldRegistered: { Registered: (name: string) => ({ name: name.trim() }) } },
      } as Partial<ConnectOptions>)
      const events = await all(strict.readStream(own))
      expect(dataOf(events)).toEqual(['forgotten', 'forgotten', { name: 'BOB' }])
      expect(events.map(({ type }) => type)).toEqual(['Registered', 'Registered', 'Registered'])

      const evolve = (names: readonly unknown[], { data }: RecordedEvent): readonly unknown[] => [...names, (data as { name: string }).name]
      const decided = await strict.decide(own, { initialState: (): readonly unknown[] => [], evolve, decide: () => undefined })
      expect(decided.state).toEqual(['BOB'])

      await strict.groups.put(own, { filter: { prefixes: [own] } })
      const handled: unknown[] = []
      const ending = new AbortController()
      const handling = strict.groups.handle(
        own,
        ({ data }) => {
          handled.push((data as { name: string }).name)
          ending.abort()
        },
        { signal: ending.signal },
      )
      await expect(handling).rejects.toMatchObject({ name: 'AbortError' })
      expect(handled).toEqual(['BOB'])
      expect(await strict.groups.get(own)).toMatchObject({ parked: 0 })
    })

    test('must have a name', async ({ client, own }) => {
      await expect(client.append(own, { type: 'T', data: 1, subject: '' })).rejects.toMatchObject({ code: 'invalid_argument' })
      await expect(client.forgetSubject('')).rejects.toMatchObject({ code: 'invalid_argument' })
    })
  })
}
