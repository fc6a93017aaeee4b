import { describe, expect } from 'vitest'
import { handleEvent, withMetadata, type RecordedEvent } from '../index.ts'
import { all, type ClientTest } from './client-test.ts'

const uuid = expect.stringMatching(/^[0-9a-f-]{36}$/) as string

export function causingConformance(test: ClientTest): void {
  describe('metadata', { concurrent: true }, () => {
    test('links the events of a decision to each other and to the events that they cause', async ({ client, own }) => {
      const decider = {
        initialState: () => 0,
        evolve: () => 0,
        decide: () => [
          { type: 'A', data: 1 },
          { type: 'A', data: 2 },
        ],
      }
      const { events } = await client.decide(own, decider)
      const [first, second] = events as [RecordedEvent, RecordedEvent]
      expect(first.metadata).toEqual({ correlationId: uuid })
      expect(second.metadata).toEqual(first.metadata)

      await client.groups.put(own, { filter: { prefixes: [own], items: [{ types: ['A'] }] } })
      const enough = new AbortController()
      const handler = async ({ id }: RecordedEvent): Promise<void> => {
        await client.append(own, { type: 'B', data: id })
        if (id === second.id) enough.abort(new Error('enough'))
      }
      await expect(client.groups.handle(own, handler, { signal: enough.signal })).rejects.toThrow('enough')
      const caused = (await all(client.readStream(own))).slice(2)
      expect(caused.map(({ metadata }) => metadata)).toEqual(events.map(({ id }) => ({ ...(first.metadata as object), causationId: id })))
    })

    test('does not prevent an event from being handled if its correlation id cannot be converted to a string', async ({ client, own }) => {
      await client.append(own, { type: 'T', data: 1, metadata: { correlationId: { toString: 1 } } })
      const [event] = await all(client.readStream(own))
      expect(await handleEvent('loop', event!, ({ data }) => data)).toBe(1)
    })

    test('is added to all events of a call, but does not overwrite their own keys or non-object metadata', async ({ client, own }) => {
      await withMetadata({ user: 'ada', correlationId: 'r-1' }, async () => {
        await client.append(own, { type: 'T', data: 1 })
        await withMetadata({ user: 'grace' }, () => client.append(own, { type: 'T', data: 2, metadata: { correlationId: 'own' } }))
        await client.append(own, [
          { type: 'T', data: 3, metadata: [1] },
          { type: 'T', data: 4, metadata: Uint8Array.of(1) },
        ])
      })
      await withMetadata({ correlationId: undefined }, async () => {
        await client.append(own, { type: 'T', data: 5 })
        await withMetadata({ user: 'ada' }, () => withMetadata({ user: undefined }, () => client.append(own, { type: 'T', data: 6 })))
      })
      const events = await all(client.readStream(own))
      expect(events.map(({ metadata }) => metadata)).toEqual([
        { user: 'ada', correlationId: 'r-1' },
        { user: 'grace', correlationId: 'own' },
        [1],
        Uint8Array.of(1),
        undefined,
        { user: 'ada' },
      ])
      // A handler does not inherit metadata from a `withMetadata` call that encloses `handleEvent`.
      const [{ id }] = events as [RecordedEvent]
      const append = (): Promise<unknown> => client.append(own, { type: 'T', data: 7 })
      await withMetadata({ user: 'barbara' }, () => handleEvent('loop', events[0]!, append))
      expect((await all(client.readStream(own))).at(-1)?.metadata).toEqual({ correlationId: 'r-1', causationId: id })
    })
  })
}
