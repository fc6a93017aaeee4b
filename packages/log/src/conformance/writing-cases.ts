/** Cases for writing. They are part of the suite in log-store-conformance.ts. */
import { randomBytes } from 'node:crypto'
import { describe, expect, it } from 'vitest'
import type { StoreFixture } from './log-store-disk.ts'
import { plain, plainSlots, readAll } from './plain.ts'
import { bytes, decidedThrough, meta, slot, stored, truncateFrom } from './store-operations.ts'

export function writingCases({ opened, recoveredFrom }: StoreFixture): void {
  describe('writing', () => {
    it('the next owner finds an acknowledged batch, even if the store was not closed', async () => {
      const { disk, store } = await opened()
      await store.write([slot(1, 1), slot(1, 2), decidedThrough(1, 1), meta(1, 'promised', '7'), meta(0, 'sessions', 's')])
      expect(plain(await recoveredFrom(disk))).toEqual(
        plain([
          { epoch: 0, meta: new Map([['sessions', bytes('s')]]), decidedThrough: 0, window: [] },
          { epoch: 1, meta: new Map([['promised', bytes('7')]]), decidedThrough: 1, window: [stored(1, 2)] },
        ]),
      )
    })

    it('takes effect in the order of the calls, even if many are outstanding', async () => {
      const { disk, store } = await opened()
      await Promise.all([
        store.write([slot(1, 1, 'first'), slot(1, 2, 'lost'), slot(1, 3, 'lost')]),
        store.write([meta(1, 'vote', 'first')]),
        store.write([truncateFrom(1, 2)]),
        store.write([slot(1, 3, 'later'), meta(1, 'vote', 'later')]),
        store.write([slot(1, 1, 'overwritten'), slot(2, 1, 'other epoch')]),
        store.write([slot(1, 4, 'lost'), truncateFrom(1, 4), slot(1, 5, 'after the cut')]),
      ])
      const [one, two] = await recoveredFrom(disk)
      expect(plainSlots(one?.window ?? [])).toEqual([stored(1, 1, 'overwritten'), stored(1, 3, 'later'), stored(1, 5, 'after the cut')])
      expect(plain(one?.meta)).toEqual(plain(new Map([['vote', bytes('later')]])))
      expect(plainSlots(two?.window ?? [])).toEqual([stored(2, 1, 'other epoch')])
    })

    it('resolves outstanding writes in order', async () => {
      const { store } = await opened()
      const order: number[] = []
      await Promise.all(Array.from({ length: 50 }, (_, at) => store.write([slot(1, at + 1)]).then(() => order.push(at))))
      expect(order).toEqual(Array.from({ length: 50 }, (_, at) => at))
    })

    it('stores sparse slots at indexes up to 2^53 - 1', async () => {
      const { disk, store } = await opened()
      const far = Number.MAX_SAFE_INTEGER
      await store.write([slot(1, far), slot(1, 1_000_000), slot(1, 3)])
      expect(plainSlots(await readAll(store, 1, 1, far))).toEqual([stored(1, 3), stored(1, 1_000_000), stored(1, far)])
      expect((await recoveredFrom(disk))[0]?.window.map(({ index }) => index)).toEqual([3, 1_000_000, far])
    })

    it('stores empty headers, entries and values', async () => {
      const { disk, store } = await opened()
      const empty = new Uint8Array(0)
      await store.write([
        { op: 'slot', epoch: 1, index: 1, header: empty, entry: empty },
        { op: 'meta', epoch: 1, key: 'k', value: empty },
      ])
      expect(plain(await store.slices([{ epoch: 1, index: 1, offset: 0, length: 0 }]))).toEqual([plain(empty)])
      expect(plain(await recoveredFrom(disk))).toEqual(
        plain([{ epoch: 1, meta: new Map([['k', empty]]), decidedThrough: 0, window: [{ index: 1, header: empty, entry: empty }] }]),
      )
    })

    it('never lowers decidedThrough', async () => {
      const { disk, store } = await opened()
      await store.write([slot(1, 1), slot(1, 2), slot(1, 3), decidedThrough(1, 2)])
      await store.write([decidedThrough(1, 1)])
      await Promise.all([store.write([decidedThrough(1, 3)]), store.write([decidedThrough(1, 2)])])
      await store.write([decidedThrough(1, 1)]) // alone, so that no merged operation can hide a mistake
      expect(plain(await recoveredFrom(disk))).toEqual(plain([{ epoch: 1, meta: new Map(), decidedThrough: 3, window: [] }]))
    })

    it('separates epochs', async () => {
      const { disk, store } = await opened()
      await store.write([
        slot(3, 1),
        slot(1, 1),
        slot(2, 1),
        slot(2, 2),
        decidedThrough(1, 1),
        meta(2, 'promised', '2'),
        meta(3, 'promised', '3'),
      ])
      await store.write([truncateFrom(2, 2), truncateFrom(3, 1), slot(3, 2)])
      expect(plain(await recoveredFrom(disk))).toEqual(
        plain([
          { epoch: 1, meta: new Map(), decidedThrough: 1, window: [] },
          { epoch: 2, meta: new Map([['promised', bytes('2')]]), decidedThrough: 0, window: [stored(2, 1)] },
          { epoch: 3, meta: new Map([['promised', bytes('3')]]), decidedThrough: 0, window: [stored(3, 2)] },
        ]),
      )
    })

    it('accepts several entries of 8 MiB at the same time', async () => {
      const { disk, store } = await opened()
      const large = new Uint8Array(randomBytes(8 * 1024 * 1024))
      const header = bytes('header')
      await Promise.all([1, 2, 3].map((index) => store.write([{ op: 'slot', epoch: 1, index, header, entry: large }])))
      const [part] = await store.slices([{ epoch: 1, index: 2, offset: 5_000_001, length: 1000 }])
      expect(plain(part)).toBe(plain(large.subarray(5_000_001, 5_001_001)))
      const [recovered] = await recoveredFrom(disk)
      expect(recovered?.window.map(({ entry }) => Buffer.compare(entry, large))).toEqual([0, 0, 0])
    })

    it('refuses impossible operations with a RangeError, writes nothing of their batch, and can still be used', async () => {
      const { disk, store } = await opened()
      await store.write([slot(1, 1), slot(1, 2), decidedThrough(1, 2)])
      for (const wrong of [slot(1, 0), slot(0, 1), slot(1, 1.5), slot(1, 2 ** 53), truncateFrom(1, 2), meta(-1, 'k', 'v')]) {
        await expect(store.write([slot(1, 9), decidedThrough(1, 9), wrong])).rejects.toThrow(RangeError)
      }
      await store.write([truncateFrom(1, 3), slot(1, 3)])
      expect(plain(await recoveredFrom(disk))).toEqual(plain([{ epoch: 1, meta: new Map(), decidedThrough: 2, window: [stored(1, 3)] }]))
    })
  })
}
