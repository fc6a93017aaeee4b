/** Cases for repairing slots with copies from a peer. They are part of the suite in log-store-conformance.ts. */
import { describe, expect, it } from 'vitest'
import { StoreError, type KeptSlot, type LogStore, type StoredSlot } from '../log-store.ts'
import { readThrough } from '../repair/repairer.ts'
import { RepairingLogStore } from '../repair/repairing-log-store.ts'
import type { Index } from '../slot.ts'
import type { LogStoreDisk, StoreFixture } from './log-store-disk.ts'
import { plain, plainSlots, readAll } from './plain.ts'
import { bytes, decidedThrough, slot, stored } from './store-operations.ts'

const total = 120
const all = Array.from({ length: total }, (_, at) => at + 1)
const peers = (index: Index): StoredSlot => ({ index, header: bytes(`header of entry 1/${index}`), entry: bytes(`entry 1/${index}`) })

async function* batch(slots: readonly KeptSlot[]): AsyncIterable<readonly KeptSlot[]> {
  await Promise.resolve()
  yield slots
}

/** Returns the slots that are missing or damaged. */
async function lost(store: LogStore): Promise<Index[]> {
  const found: Index[] = []
  const slots = await readAll(store, 1, 1, total).catch(() => [])
  if (slots.length === total) return found
  for (const index of all) {
    try {
      const slots = await readAll(store, 1, index, index)
      if (slots.length === 0) found.push(index)
      else expect(plainSlots(slots)).toEqual([stored(1, index)])
    } catch (error) {
      expect(error).toBeInstanceOf(StoreError)
      expect((error as StoreError).code).toBe('damaged')
      found.push(index)
    }
  }
  return found
}

/**
 * Repairs all missing or damaged slots in two calls: first one slot, and then the rest. The first call may turn other
 * damaged slots into missing ones. The second call tests that those slots can still be repaired (see
 * `LogStore.repair`).
 */
async function repairAll(store: LogStore): Promise<void> {
  const [first] = await lost(store)
  await store.repair(1, [peers(first!)])
  await store.repair(1, (await lost(store)).map(peers))
  expect(await lost(store)).toEqual([])
}

export function repairCases({ newDisk, opened }: StoreFixture): void {
  describe('repairing', () => {
    const filled = async (): Promise<LogStoreDisk> => {
      const { disk, store } = await opened(await newDisk(2048))
      for (const index of all) await store.write([slot(1, index), decidedThrough(1, index)])
      await store.write([slot(1, total + 1), slot(2, 1)])
      await store.close()
      return disk
    }

    it.each(['unreadable', 'gone'] as const)('a slot that is %s causes an error until it is repaired', async (how) => {
      const disk = await filled()
      for (const index of [1, 40, 80]) await disk.damage(1, index, how)
      const { store } = await opened(disk)
      expect(await lost(store)).toEqual(expect.arrayContaining([1, 40, 80]))
      await expect(store.slices([{ epoch: 1, index: 40, offset: 0, length: 5 }])).rejects.toMatchObject({
        name: 'StoreError',
        code: how === 'gone' ? 'missing' : 'damaged',
      })
      await repairAll(store)
      expect((await readAll(store, 1, 1, total)).map(({ index }) => index)).toEqual(all)
      expect(plain(await store.slices([{ epoch: 1, index: 40, offset: 0, length: 5 }]))).toEqual([plain(bytes('entry'))])
      const next = await opened(disk)
      expect(await lost(next.store)).toEqual([])
      expect(plainSlots(next.recovered.epochs[0]?.window ?? [])).toEqual([stored(1, total + 1)])
    })

    it('a missing slot stops a reclaim only if parts of it are to be kept', async () => {
      const disk = await filled()
      await disk.damage(1, 2, 'gone')
      const { store } = await opened(disk)
      const [piece] = store.pieces(1, total)
      const keeping = (...indexes: Index[]) =>
        store.reclaim(1, piece!, batch(indexes.map((index) => ({ index, parts: [{ offset: 0, length: 5 }] }))))
      await expect(keeping(1, 2, 3)).rejects.toMatchObject({ name: 'StoreError', code: 'missing' })
      await keeping(1, 3)
    })

    it('allows writes at the same time and afterwards', async () => {
      const disk = await filled()
      await disk.damage(1, 50, 'unreadable')
      const { store } = await opened(disk)
      expect(await lost(store)).toContain(50)
      const writes = Array.from({ length: 50 }, (_, at) => store.write([slot(1, total + 1 + at), decidedThrough(1, total + 1 + at)]))
      await Promise.all([repairAll(store), ...writes])
      await store.write([slot(1, total + 51)])
      const found = await readAll((await opened(disk)).store, 1, 1, Number.MAX_SAFE_INTEGER)
      expect(plainSlots(found)).toEqual(Array.from({ length: total + 51 }, (_, at) => stored(1, at + 1)))
    })

    it('a repaired piece can be reclaimed', async () => {
      const disk = await filled()
      await disk.damage(1, 5, 'unreadable')
      const { store } = await opened(disk)
      expect(await lost(store)).toContain(5)
      await repairAll(store)
      const [piece] = store.pieces(1, total)
      await store.reclaim(1, piece!, batch([{ index: 5, parts: [{ offset: 0, length: 5 }] }]))
      expect(plain(await store.slices([{ epoch: 1, index: 5, offset: 0, length: 5 }]))).toEqual([plain(bytes('entry'))])
      await expect(store.repair(1, [peers(5)])).rejects.toThrow(RangeError)
    })

    it.each(['unreadable', 'gone'] as const)(
      'a slot of the last piece that is %s can be replaced by the parts that a peer has kept',
      async (how) => {
        const { disk, store: first } = await opened()
        for (const index of all) await first.write([slot(1, index), decidedThrough(1, index)])
        await first.write([slot(1, total + 1)])
        await first.close()
        await disk.damage(1, 2, how)
        const { store } = await opened(disk)
        await store.reclaim(1, { from: 1, to: total - 1 }, batch([{ index: 2, parts: [{ offset: 0, length: 5, bytes: bytes('given') }] }]))
        await store.write([slot(1, total + 2)])
        const next = await opened(disk)
        expect(next.recovered.setBack).toBeUndefined()
        expect(plainSlots(await readAll(next.store, 1, total, total + 2))).toEqual([0, 1, 2].map((after) => stored(1, total + after)))
        expect(plain(await next.store.slices([{ epoch: 1, index: 2, offset: 0, length: 5 }]))).toEqual([plain(bytes('given'))])
      },
    )

    it('a damaged slot that is not decided was a vote, so the store is set back until something is written', async () => {
      const disk = await filled()
      await disk.damage(1, total + 1, 'unreadable')
      for (const { store, recovered } of [await opened(disk), await opened(disk)]) {
        expect(recovered.setBack).toMatch(/damaged/)
        expect(recovered.epochs[0]).toMatchObject({ epoch: 1, decidedThrough: total, window: [] })
        await store.close()
      }
      const { store } = await opened(disk)
      await store.write([slot(1, total + 1), slot(1, total + 2)])
      const missed = await lost(store)
      await store.repair(1, missed.map(peers))
      const next = await opened(disk)
      expect(next.recovered.setBack).toBeUndefined()
      expect(plainSlots(await readAll(next.store, 1, 1, total + 2))).toEqual(
        Array.from({ length: total + 2 }, (_, at) => stored(1, at + 1)),
      )
    })

    it('damaged parts of a reclaimed slot can be replaced by those of a peer', async () => {
      const disk = await filled()
      const { store } = await opened(disk)
      const [piece] = store.pieces(1, total)
      const keep = (from: number, given?: string) =>
        batch(
          [from, from + 1].map((index) => ({
            index,
            parts: [{ offset: 0, length: 5, ...(given !== undefined && { bytes: bytes(given) }) }],
          })),
        )
      await store.reclaim(1, piece!, keep(5))
      await store.close()
      await disk.damage(1, 5, 'unreadable')
      const { store: next } = await opened(disk)
      const asked = [5, 6].map((index) => ({ epoch: 1, index, offset: 0, length: 5 }))
      await expect(next.slices(asked)).rejects.toMatchObject({ name: 'StoreError', code: 'damaged' })
      await expect(next.readKept(1, 1, total)[Symbol.asyncIterator]().next()).rejects.toMatchObject({ code: 'damaged' })
      await next.reclaim(1, next.pieces(1, total)[0]!, keep(5, 'given'))
      expect(plain(await next.slices(asked))).toEqual([plain(bytes('given')), plain(bytes('given'))])
      expect(plain(await (await opened(disk)).store.slices(asked))).toEqual([plain(bytes('given')), plain(bytes('given'))])
    })

    it.for(['readKept', 'slices'])('a piece that has lost kept parts is damaged, and %s restores it from a peer', async (method) => {
      const { disk, store: first } = await opened()
      const kept = [1, 3, 5].map((index) => ({ index, parts: [{ offset: 0, bytes: bytes('entry') }] }))
      await first.writeKept(1, { from: 1, to: 6 }, kept)
      await first.write([slot(1, 7), decidedThrough(1, 7)])
      await first.close()
      await disk.damage(1, 3, 'gone')
      const { store, recovered } = await opened(disk)
      const source = { kept: () => batch(kept.map(({ index }) => ({ index, parts: [{ offset: 0, length: 5, bytes: bytes('entry') }] }))) }
      const repairing = new RepairingLogStore({ store, recovered, source } as never)
      // Read as a peer does: take only the first batch, and sometimes begin in the middle of the piece.
      for (const from of [2, 1, 2])
        await expect(repairing.undamaged.readKept(1, from, 4)[Symbol.asyncIterator]().next()).rejects.toMatchObject({ code: 'damaged' })
      const lost = { epoch: 1, index: 3, offset: 0, length: 5 }
      if (method === 'slices') expect(plain(await repairing.slices([lost], { mustExist: true }))).toEqual([plain(bytes('entry'))])
      expect(plain((await Array.fromAsync(repairing.readKept(1, 1, 6))).flat())).toEqual(plain(kept))
    })

    it('a piece does not count as damaged while it is reclaimed again', async () => {
      const { store } = await opened(await filled())
      const [piece] = store.pieces(1, total)
      for (const length of [5, 4, 3, 2, 1]) {
        const reclaiming = store.reclaim(1, piece!, batch([{ index: 5, parts: [{ offset: 0, length }] }]))
        for (let read = 0; read < 20; read++) await expect(readThrough(store.readKept(1, 1, total))).resolves.toBeUndefined()
        await reclaiming
      }
    })

    it("refuses undecided slots, because they are this node's votes", async () => {
      const { store } = await opened(await filled())
      await expect(store.repair(1, [peers(total), peers(total + 1)])).rejects.toThrow(RangeError)
      await expect(store.repair(2, [peers(1)])).rejects.toThrow(RangeError)
      expect(plainSlots(await readAll(store, 1, total, total + 1))).toEqual([stored(1, total), stored(1, total + 1)])
    })
  })
}
