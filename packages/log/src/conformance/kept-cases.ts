/** Cases for adding slots that a peer has reclaimed. They are part of the suite in log-store-conformance.ts. */
import { describe, expect, it } from 'vitest'
import type { KeptEntry, KeptSlot, LogStore, Piece } from '../log-store.ts'
import type { Index } from '../slot.ts'
import { append, entryOf, epoch, openWithSmallPieces, range, reclaimed, slot } from './decided-slots.ts'
import type { LogStoreDisk, StoreFixture } from './log-store-disk.ts'
import { plain, readAll } from './plain.ts'

const keptOf = (index: Index): KeptEntry => ({
  index,
  parts: [
    { offset: 3, bytes: entryOf(index).slice(3, 20) },
    { offset: 100, bytes: entryOf(index).slice(100, 200) },
  ],
})
const even = (from: Index, to: Index): KeptEntry[] =>
  range(from, to)
    .filter((index) => index % 2 === 0)
    .map(keptOf)

async function readKept(store: LogStore, from: Index, to: Index): Promise<KeptEntry[]> {
  const found: KeptEntry[] = []
  for await (const batch of store.readKept(epoch, from, to)) {
    expect(batch.length).toBeGreaterThan(0)
    found.push(...batch)
  }
  return found
}

export function keptCases(fixture: StoreFixture): void {
  const { newStore } = fixture
  describe('adding slots that a peer has reclaimed', () => {
    const opened = (disk?: LogStoreDisk) => openWithSmallPieces(fixture, disk)

    it('returns the current metadata of an epoch', async () => {
      const { store } = await opened()
      expect((await store.meta(0)).size).toBe(0)
      await store.write([
        { op: 'meta', epoch: 0, key: 'a', value: Uint8Array.of(1) },
        { op: 'meta', epoch: 2, key: 'b', value: Uint8Array.of(2) },
      ])
      await store.write([{ op: 'meta', epoch: 0, key: 'a', value: Uint8Array.of(3) }])
      expect(plain(await store.meta(0))).toEqual(plain(new Map([['a', Uint8Array.of(3)]])))
    })

    it('copies the kept parts of reclaimed slots from one store to another', async () => {
      const [writer, to] = [await opened(), await opened()]
      for (let index = 1; index <= 191; index += 10) await append(writer.store, index, index + 9)
      await writer.store.close()
      const from = await opened(writer.disk)
      const pieces = from.store.pieces(epoch, 200)
      const last = pieces.at(-1)!.to
      for (const piece of pieces) await from.store.reclaim(epoch, piece, parts(piece))
      const left = await readKept(from.store, 1, last)
      expect(plain(left)).toEqual(plain(even(1, last)))
      expect(plain(await readKept(from.store, 7, 12))).toEqual(plain(even(7, 12)))
      for (let index = 1; index <= last; index += 17) {
        const end = Math.min(last, index + 16)
        await to.store.writeKept(epoch, { from: index, to: end }, await readKept(from.store, index, end))
      }
      await append(to.store, last + 1, 200)
      await to.store.close()
      const again = (await opened(to.disk)).store
      expect(plain(await readKept(again, 1, 200))).toEqual(plain(left))
      expect(again.pieces(epoch, last).length).toBeLessThan(6)
      expect((await readAll(again, epoch, last + 1, 200)).length).toBe(200 - last)
      await expect(readAll(again, epoch, last, 200)).rejects.toMatchObject(reclaimed)
    })

    it('puts them between the decided slots and later accepted ones', async () => {
      const { disk, store } = await opened()
      await append(store, 1, 10)
      await store.write([12, 15, 30, 33].map(slot))
      await store.writeKept(epoch, { from: 11, to: 30 }, even(11, 30))
      await store.write([slot(31)])
      const expectIt = async (on: LogStore): Promise<void> => {
        expect((await readAll(on, epoch, 1, 10)).map(({ index }) => index)).toEqual(range(1, 10))
        expect((await readAll(on, epoch, 31, 100)).map(({ index }) => index)).toEqual([31, 33])
        await expect(readAll(on, epoch, 10, 31)).rejects.toMatchObject(reclaimed)
        const asked = [10, 12, 15, 30, 33].map((index) => ({ epoch, index, offset: 100, length: 7 }))
        expect((await on.slices(asked)).map((found) => found && plain(found))).toEqual(
          [10, 12, undefined, 30, 33].map((index) => index && plain(entryOf(index).slice(100, 107))),
        )
      }
      await expectIt(store)
      await store.close()
      const next = await newStore(disk)
      const { epochs } = await next.open('n1')
      expect(epochs[0]).toMatchObject({ decidedThrough: 30, reclaimedThrough: 30 })
      expect(epochs[0]?.window.map(({ index }) => index)).toEqual([31, 33])
      await expectIt(next)
    })

    it('replaces accepted slots, even if they fill several pieces', async () => {
      const { disk, store: writer } = await opened()
      await append(writer, 1, 10)
      for (const index of range(11, 80)) await writer.write([slot(index)])
      await writer.close()
      const { store } = await opened(disk)
      expect(store.pieces(epoch, 80).length).toBeGreaterThan(2)
      await store.writeKept(epoch, { from: 11, to: 30 }, even(11, 30))
      await store.writeKept(epoch, { from: 31, to: 70 }, even(31, 70))
      const expectIt = async (on: LogStore): Promise<void> => {
        expect((await readAll(on, epoch, 1, 10)).map(({ index }) => index)).toEqual(range(1, 10))
        expect((await readAll(on, epoch, 71, 100)).map(({ index }) => index)).toEqual(range(71, 80))
        await expect(readAll(on, epoch, 10, 71)).rejects.toMatchObject(reclaimed)
        expect(plain(await readKept(on, 1, 80))).toEqual(plain(even(11, 70)))
        expect(on.pieces(epoch, 70).map(({ from, to }) => [from, to])).toEqual([
          [1, 10],
          [11, 70],
        ])
      }
      await expectIt(store)
      await store.close()
      const next = await newStore(disk)
      const { epochs } = await next.open('n1')
      expect(epochs[0]).toMatchObject({ decidedThrough: 70, reclaimedThrough: 70 })
      expect(epochs[0]?.window.map(({ index }) => index)).toEqual(range(71, 80))
      await expectIt(next)
      await append(next, 71, 100)
      expect((await readAll(next, epoch, 71, 100)).map(({ index }) => index)).toEqual(range(71, 100))
    })

    it('can alternate with complete slots, which stay reclaimable and keep forming new pieces', async () => {
      const { disk, store: writer } = await opened()
      await writer.writeKept(epoch, { from: 1, to: 20 }, even(1, 20))
      await append(writer, 21, 30)
      await writer.writeKept(epoch, { from: 31, to: 50 }, [])
      await writer.writeKept(epoch, { from: 51, to: 60 }, even(51, 60))
      for (let index = 61; index <= 111; index += 10) await append(writer, index, index + 9)
      await writer.close()
      const { store } = await opened(disk)
      const pieces = store.pieces(epoch, 120)
      expect(pieces.slice(0, 3).map(({ from, to, keptBytes }) => [from, to, keptBytes])).toEqual([
        [1, 20, 1170],
        [21, 30, undefined],
        [31, 60, 585],
      ])
      expect(pieces.length).toBeGreaterThan(3)
      await store.reclaim(epoch, pieces[1]!, parts(pieces[1]!))
      expect(plain(await readKept(store, 1, 60))).toEqual(plain([...even(1, 30), ...even(51, 60)]))
      await store.close()
      expect(plain(await readKept((await opened(disk)).store, 1, 60))).toEqual(plain([...even(1, 30), ...even(51, 60)]))
    })

    it('refuses slots that are already decided here or are outside the range', async () => {
      const { store } = await opened()
      await append(store, 1, 10)
      await expect(store.writeKept(epoch, { from: 10, to: 12 }, [])).rejects.toThrow(RangeError)
      await expect(store.writeKept(epoch, { from: 12, to: 11 }, [])).rejects.toThrow(RangeError)
      await expect(store.writeKept(epoch, { from: 11, to: 12 }, [keptOf(13)])).rejects.toThrow(RangeError)
      expect((await readAll(store, epoch, 1, 20)).length).toBe(10)
      await store.writeKept(epoch, { from: 11, to: 12 }, [])
      await expect(store.write([slot(12)])).rejects.toThrow(RangeError)
      await append(store, 13, 14)
    })

    it('refuses a previous owner', async () => {
      const { disk, store } = await opened()
      await append(store, 1, 3)
      const { store: second } = await opened(disk)
      await expect(store.writeKept(epoch, { from: 4, to: 9 }, [])).rejects.toMatchObject({ code: 'fenced' })
      await append(second, 4, 5)
      expect((await readAll(second, epoch, 1, 9)).length).toBe(5)
    })
  })
}

/** Yields the parts that `keptOf` selects, for each even-numbered slot of the piece. */
async function* parts({ from, to }: Piece): AsyncIterable<readonly KeptSlot[]> {
  await Promise.resolve()
  yield even(from, to).map(({ index, parts: own }) => ({
    index,
    parts: own.map(({ offset, bytes }) => ({ offset, length: bytes.length })),
  }))
}
