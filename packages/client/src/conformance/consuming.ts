import { describe, expect, vi } from 'vitest'
import { GroupExistsError, GroupNotFoundError, type GroupDelivery, type RecordedEvent, type Rejection } from '../index.ts'
import { all, fill, type ClientTest } from './client-test.ts'

export function consumingConformance(test: ClientTest): void {
  describe('a consumer group', { concurrent: true }, () => {
    test('delivers each event once, and those of a stream in order', async ({ client, own }) => {
      for (const stream of ['a', 'b', 'c']) await fill(client, `${own}-${stream}`, 20)
      await client.groups.put(own, { filter: { categories: [own] }, partitions: 4 })
      const handled = new Map<string, unknown[]>()
      let count = 0
      const enough = new AbortController()
      const handler = ({ stream, data }: RecordedEvent): void => {
        handled.set(stream, [...(handled.get(stream) ?? []), data])
        if (++count === 60) enough.abort(new Error('enough'))
      }
      await expect(client.groups.handle(own, handler, { signal: enough.signal, concurrencyMax: 4 })).rejects.toThrow('enough')
      expect(handled.size).toBe(3)
      for (const data of handled.values()) expect(data).toEqual(Array.from({ length: 20 }, (_, n) => n))
      // Wait until the first consumer has left the group, because `handle` does not wait for that. If the next consumer
      // joined at another node too early, the partitions would be reassigned once more, and the new consumer's
      // acknowledgement could be stale.
      await vi.waitFor(async () => expect((await client.groups.get(own)).consumers).toEqual([]), { timeout: 30_000, interval: 20 })
      // The next consumer gets only the new event.
      const { position } = await client.append(`${own}-a`, { type: 'T', data: 'new' })
      for await (const delivery of client.groups.consume(own)) {
        expect(delivery).toMatchObject({ event: { position, data: 'new' }, attempt: 1 })
        expect(await delivery.ack()).toBe(true)
        break
      }
    })

    test('retries a failed event, then parks it with those that follow, and replays them', async ({ client, own }) => {
      await fill(client, `${own}-a`, 2)
      await client.groups.put(own, { filter: { categories: [own] }, partitions: 1, attemptsMax: 2 })
      const handled: string[] = []
      let works = false
      const run = async (until: (seen: readonly string[]) => boolean): Promise<void> => {
        const enough = new AbortController()
        const handler = ({ stream, data }: RecordedEvent, { attempt }: GroupDelivery): Rejection | void => {
          handled.push(`${stream.slice(-1)}${String(data)}#${attempt}`)
          if (until(handled)) enough.abort(new Error('enough'))
          if (!works && stream.endsWith('a')) throw new Error('not now')
        }
        await expect(client.groups.handle(own, handler, { signal: enough.signal })).rejects.toThrow('enough')
      }
      await fill(client, `${own}-b`, 1)
      await run((seen) => seen.includes('b0#1') && seen.includes('a0#2'))
      expect(handled.toSorted()).toEqual(['a0#1', 'a0#2', 'b0#1'])
      await vi.waitFor(async () => expect(await client.groups.get(own)).toMatchObject({ parked: 2 }), { timeout: 30_000, interval: 20 })
      expect((await all(client.groups.parked(own))).map(({ reason, attempts }) => [reason, attempts])).toEqual([
        ['not now', 2],
        ['follows', 0],
      ])
      works = true
      handled.length = 0
      expect(await client.groups.replay(own)).toEqual({ replayed: 2 })
      await run((seen) => seen.length === 2)
      expect(handled).toEqual(['a0#1', 'a1#1'])
    })

    test('can be created, changed, listed and deleted', async ({ client, own }) => {
      await expect(client.groups.get(own)).rejects.toBeInstanceOf(GroupNotFoundError)
      const created = await client.groups.put(own, { filter: { categories: [own] }, partitions: 2 })
      expect(created).toMatchObject({ group: own, definition: { partitions: 2, attemptsMax: 10 }, consumers: [], parked: 0 })
      await client.groups.put(own, { filter: { categories: [own] }, partitions: 2, attemptsMax: 3 })
      await expect(client.groups.put(own, { partitions: 3 })).rejects.toBeInstanceOf(GroupExistsError)
      expect((await client.groups.list()).find(({ group }) => group === own)).toMatchObject({ definition: { attemptsMax: 3 } })
      await client.groups.delete(own)
      await expect(all(client.groups.consume(own))).rejects.toBeInstanceOf(GroupNotFoundError)
    })
  })
}
