import { describe, expect } from 'vitest'
import { StreamNotFoundError, UnknownPositionError, type EventFilter, type ReadAllOptions, type ReadOptions } from '../index.ts'
import { all, fill, type ClientTest } from './client-test.ts'

const upTo = (count: number, first = 0): number[] => Array.from({ length: count }, (_, n) => first + n)

export function readingConformance(test: ClientTest): void {
  describe('a read', { concurrent: true }, () => {
    test('returns a stream in both directions, from any revision, up to a limit', async ({ client, own }) => {
      await fill(client, own, 3000)
      const read = async (options: ReadOptions): Promise<number[]> =>
        (await all(client.readStream(own, options))).map(({ revision }) => Number(revision))
      expect(await read({})).toEqual(upTo(3000))
      expect(await read({ direction: 'backward' })).toEqual(upTo(3000).toReversed())
      expect(await read({ from: 2990n })).toEqual(upTo(10, 2990))
      expect(await read({ from: 2n, direction: 'backward' })).toEqual([2, 1, 0])
      expect(await read({ limit: 700 })).toEqual(upTo(700))
      expect(await read({ limit: 1, direction: 'backward' })).toEqual([2999])
      expect(await read({ from: 3000n })).toEqual([])
      await expect(read({ from: 3001n })).rejects.toBeInstanceOf(UnknownPositionError)
    })

    test('of all events returns them in order of position', async ({ client, own }) => {
      const { position } = await client.append(`${own}-a`, { type: 'T', data: 0 })
      for (const data of [1, 2, 3]) await client.append(`${own}-${data % 2 === 0 ? 'a' : 'b'}`, { type: 'T', data })
      const events = await all(client.readAll({ from: position }))
      expect(events.map((event) => event.position)).toEqual(events.map((_, index) => position + BigInt(index)))
      expect(events.filter(({ stream }) => stream.startsWith(own)).map(({ data }) => data)).toEqual([0, 1, 2, 3])
      const last = await all(client.readAll({ direction: 'backward', limit: 2 }))
      expect(last[0]!.position - last[1]!.position).toBe(1n)
    })

    test('of a missing stream is an error', async ({ client, own }) => {
      const read = all(client.readStream(own))
      await expect(read).rejects.toBeInstanceOf(StreamNotFoundError)
      await expect(read).rejects.toMatchObject({ stream: own })
    })

    test('answers several calls of next at once', async ({ client, own }) => {
      await fill(client, own, 300)
      const iterator = client.readStream(own)[Symbol.asyncIterator]()
      const results = await Promise.all(Array.from({ length: 302 }, () => iterator.next()))
      expect(results.map(({ done, value }) => (done === true ? 'done' : Number(value.revision)))).toEqual([...upTo(300), 'done', 'done'])
    })

    test("with local consistency includes the caller's own append if atLeast is its position", async ({ client, own }) => {
      for (let data = 0; data < 10; data++) {
        const { position } = await client.append(own, { type: 'T', data })
        expect(await all(client.readStream(own, { consistency: 'local', atLeast: position }))).toHaveLength(data + 1)
      }
    })
  })

  describe('a filter', { concurrent: true }, () => {
    test('selects by type, tag, prefix and category, in both directions', async ({ client, own }) => {
      await client.append(`${own}-first`, { type: 'First', data: 0 })
      const writes = upTo(100, 1).map((data) => ({
        stream: `${own}${data % 10 === 0 ? `-${data}` : 'other'}`,
        events: { type: data % 2 === 0 ? 'Even' : 'Odd', data, tags: data % 10 === 0 ? [own, `${own}${data}`] : [] },
      }))
      // Count positions from this append, because other tests may append between the previous append and this one.
      const start = (await client.append({ writes })).position - 100n
      const read = async (filter: EventFilter, options: Omit<ReadAllOptions, 'filter'> = {}): Promise<unknown[]> =>
        (await all(client.readAll({ filter, ...options }))).map(({ data }) => data)
      const tenths = upTo(10, 1).map((n) => n * 10)
      const tagged = { items: [{ tags: [own] }] }
      expect(await read(tagged)).toEqual(tenths)
      expect(await read(tagged, { direction: 'backward' })).toEqual(tenths.toReversed())
      expect(await read(tagged, { from: start + 30n, limit: 3 })).toEqual([30, 40, 50])
      expect(await read(tagged, { from: start + 35n, limit: 2, direction: 'backward' })).toEqual([30, 20])
      expect(await read({ prefixes: [`${own}-1`] })).toEqual([10, 100])
      expect(await read({ categories: [own], items: [{ types: ['Odd'] }] })).toEqual([])
      expect(await read({ categories: [own], items: [{ types: ['Even'], tags: [`${own}20`] }, { types: ['First'] }] })).toEqual([0, 20])
    })

    test('passed to query also returns the position up to which the log was searched', async ({ client, own }) => {
      const filter = { items: [{ tags: [own] }] }
      expect(await client.query(filter)).toMatchObject({ events: [], isEnd: true })
      const events = upTo(10).map((data) => ({ type: 'T', data, tags: [own] }))
      const { position } = await client.append(own, events)
      const whole = await client.query(filter)
      expect(whole.events.map(({ data }) => data)).toEqual(upTo(10))
      expect(whole.isEnd).toBe(true)
      expect(whole.position).toBeGreaterThanOrEqual(position)
      const some = await client.query(filter, { limit: 3 })
      expect(some).toMatchObject({ events: [{ data: 0 }, { data: 1 }, { data: 2 }], position: position - 7n, isEnd: false })
      expect((await client.query(filter, { from: some.position + 1n })).events).toHaveLength(7)
    })
  })
}
