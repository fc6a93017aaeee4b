/** Cases for reclaiming pieces. They are part of the suite in log-store-conformance.ts. */
import { setImmediate as nextTurn } from 'node:timers/promises'
import type { Bytes } from '@synod/codec'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { KeptSlot, LogStore, Piece } from '../log-store.ts'
import type { Index } from '../slot.ts'
import { append, entryBytes, entryOf, epoch, openWithSmallPieces, range, reclaimed, slot } from './decided-slots.ts'
import type { LogStoreConformance } from './log-store-conformance.ts'
import type { LogStoreDisk, StoreFixture } from './log-store-disk.ts'
import { readAll } from './plain.ts'

async function* batches(slots: readonly KeptSlot[], size = 3): AsyncIterable<readonly KeptSlot[]> {
  for (let at = 0; at < slots.length; at += size) {
    await Promise.resolve()
    yield slots.slice(at, at + size)
  }
}

const nothing = (): AsyncIterable<readonly KeptSlot[]> => batches([])

/** Selects the slots of the piece that satisfy `which`, and returns the same byte range for each of them. */
function everyPart(piece: Piece, offset: number, length: number, which: (index: Index) => boolean = () => true): KeptSlot[] {
  return range(piece.from, piece.to)
    .filter(which)
    .map((index) => ({ index, parts: [{ offset, length }] }))
}

async function part(store: LogStore, index: Index, offset: number, length: number): Promise<Bytes | undefined> {
  const [found] = await store.slices([{ epoch, index, offset, length }])
  return found === undefined ? undefined : Uint8Array.from(found)
}

export function reclaimCases(suite: LogStoreConformance, fixture: StoreFixture): void {
  describe('reclaiming', () => {
    const opened = (disk?: LogStoreDisk) => openWithSmallPieces(fixture, disk)
    /**
     * Returns a store with 200 decided slots in several pieces. The slots were written by an earlier store on the same
     * disk, because a store that stays open may not learn about its pieces until some time after the slots are durable.
     */
    const filled = async (): Promise<{ disk: LogStoreDisk; store: LogStore; pieces: readonly Piece[] }> => {
      const { disk, store: writer } = await opened()
      for (let from = 1; from <= 200; from += 10) await append(writer, from, from + 9)
      await writer.close()
      const { store } = await opened(disk)
      const pieces = store.pieces(epoch, 200)
      expect(pieces.length).toBeGreaterThanOrEqual(4)
      return { disk, store, pieces }
    }
    const last = (pieces: readonly Piece[]): Piece => pieces.at(-1)!

    it('lists contiguous pieces from the first slot on, except for the last piece', async () => {
      const { disk, store, pieces } = await filled()
      expect(pieces[0]?.from).toBe(1)
      for (const [at, { from, to, keptBytes }] of pieces.entries()) {
        expect(to).toBeGreaterThanOrEqual(from)
        expect(from).toBe((pieces[at - 1]?.to ?? 0) + 1)
        expect(keptBytes).toBeUndefined()
      }
      expect(last(pieces).to).toBeLessThan(200)
      expect(store.pieces(epoch, last(pieces).to - 1)).toEqual(pieces.slice(0, -1))
      expect(store.pieces(2, 1000)).toEqual([])
      await store.close()
      expect((await opened(disk)).store.pieces(epoch, 200)).toEqual(pieces)
    })

    it('keeps the requested parts at their old offsets, and nothing else', async () => {
      const { disk, store, pieces } = await filled()
      const piece = pieces[1]!
      const isKept = (index: Index): boolean => index % 2 === 0
      const parts = [
        { offset: 10, length: 20 },
        { offset: 50, length: 1 },
        { offset: 100, length: 100 },
      ]
      await store.reclaim(epoch, piece, batches(everyPart(piece, 0, 1, isKept).map(({ index }) => ({ index, parts }))))
      const expectIt = async (on: LogStore): Promise<void> => {
        const even = piece.from + (piece.from % 2)
        for (const { offset, length } of parts)
          expect(await part(on, even, offset, length)).toEqual(entryOf(even).slice(offset, offset + length))
        expect(await part(on, even, 12, 3)).toEqual(entryOf(even).slice(12, 15))
        for (const [offset, length] of [
          [9, 2],
          [29, 2],
          [49, 3],
          [0, 200],
          [30, 5],
          [51, 49],
        ] as const)
          expect(await part(on, even, offset, length)).toBeUndefined()
        expect(await part(on, even + 1, 10, 20)).toBeUndefined()
        // The neighbouring slots have not changed.
        expect(await part(on, piece.from - 1, 10, 20)).toEqual(entryOf(piece.from - 1).slice(10, 30))
        expect(await part(on, piece.to + 1, 0, 200)).toEqual(entryOf(piece.to + 1))
        const mixed = await on.slices([piece.to + 1, even, even + 1, 1].map((index) => ({ epoch, index, offset: 10, length: 20 })))
        expect(mixed.map((found) => found?.length)).toEqual([20, 20, undefined, 20])
        expect(on.pieces(epoch, piece.to).at(-1)?.keptBytes).toBe(121 * everyPart(piece, 0, 1, isKept).length)
      }
      await expectIt(store)
      await store.close()
      await expectIt((await opened(disk)).store)
    })

    it('a reclaimed slot is never read whole: the error says that it was reclaimed', async () => {
      const { disk, store, pieces } = await filled()
      const piece = pieces[2]!
      await store.reclaim(epoch, piece, batches(everyPart(piece, 0, entryBytes)))
      const expectIt = async (on: LogStore): Promise<void> => {
        await expect(readAll(on, epoch, piece.from, piece.to)).rejects.toMatchObject(reclaimed)
        await expect(readAll(on, epoch, piece.to, 200)).rejects.toMatchObject(reclaimed)
        await expect(readAll(on, epoch, 1, 200)).rejects.toMatchObject(reclaimed)
        expect((await readAll(on, epoch, 1, piece.from - 1)).map(({ index }) => index)).toEqual(range(1, piece.from - 1))
        expect((await readAll(on, epoch, piece.to + 1, 200)).length).toBe(200 - piece.to)
        const found: Index[] = []
        const reading = async (): Promise<void> => {
          for await (const batch of on.read(epoch, 1, 200)) found.push(...batch.map(({ index }) => index))
        }
        await expect(reading()).rejects.toMatchObject(reclaimed)
        expect(found.at(-1)).toBe(piece.from - 1)
      }
      await expectIt(store)
      await store.close()
      const next = await fixture.newStore(disk)
      const { epochs } = await next.open('n1')
      expect(epochs[0]).toMatchObject({ decidedThrough: 200, reclaimedThrough: piece.to, window: [] })
      await expectIt(next)
    })

    it('a second reclaim can keep less, but never more, and has no effect with the same parts', async () => {
      const { disk, store, pieces } = await filled()
      const piece = pieces[0]!
      await store.reclaim(epoch, piece, batches(everyPart(piece, 20, 50)))
      const once = store.pieces(epoch, piece.to)[0]!
      await store.reclaim(epoch, once, batches(everyPart(piece, 20, 50)))
      expect(store.pieces(epoch, piece.to)).toEqual([once])
      await expect(store.reclaim(epoch, once, batches(everyPart(piece, 10, 20)))).rejects.toMatchObject(reclaimed)
      expect(await part(store, 3, 20, 50)).toEqual(entryOf(3).slice(20, 70))
      await store.reclaim(epoch, once, batches(everyPart(piece, 30, 10)))
      expect(await part(store, 3, 20, 50)).toBeUndefined()
      expect(await part(store, 3, 30, 10)).toEqual(entryOf(3).slice(30, 40))
      await store.close()
      const { store: next } = await opened(disk)
      expect(await part(next, 3, 30, 10)).toEqual(entryOf(3).slice(30, 40))
      await next.reclaim(epoch, next.pieces(epoch, piece.to)[0]!, nothing())
      expect(await part(next, 3, 30, 10)).toBeUndefined()
    })

    it('merges adjacent pieces that have nothing left, and still finds the kept parts of their neighbours', async () => {
      const { disk, store, pieces } = await filled()
      for (const piece of pieces) await store.reclaim(epoch, piece, piece === pieces[1] ? batches(everyPart(piece, 0, 5)) : nothing())
      const left = store.pieces(epoch, 200)
      expect(left.length).toBeLessThan(pieces.length)
      expect([left[0]?.from, last(left).to]).toEqual([1, last(pieces).to])
      for (const on of [store, (await opened(disk)).store]) {
        const index = pieces[1]!.to
        expect(await part(on, index, 0, 5)).toEqual(entryOf(index).slice(0, 5))
        expect(await part(on, index + 1, 0, 5)).toBeUndefined()
      }
    })

    it.for(['a complete piece', 'the last piece'])('reclaims the beginning of %s, and keeps the other slots whole', async (which) => {
      const { disk, store, pieces } = await filled()
      await store.write([slot(201)])
      const from = which === 'the last piece' ? last(pieces).to + 1 : pieces[1]!.from
      const beginning = { from, to: from + 1 }
      await store.reclaim(epoch, beginning, batches(everyPart(beginning, 10, 20)))
      await append(store, 202, 240)
      const expectIt = async (on: LogStore): Promise<void> => {
        expect(on.pieces(epoch, beginning.to).at(-1)).toEqual({ ...beginning, keptBytes: 40 })
        expect(await part(on, beginning.to, 10, 20)).toEqual(entryOf(beginning.to).slice(10, 30))
        await expect(readAll(on, epoch, beginning.to, beginning.to)).rejects.toMatchObject(reclaimed)
        const rest = await readAll(on, epoch, beginning.to + 1, 240)
        expect(rest.map(({ entry }) => Uint8Array.from(entry))).toEqual(range(beginning.to + 1, 240).map(entryOf))
      }
      await expectIt(store)
      await store.close()
      const { store: next } = await opened(disk)
      await expectIt(next)
      // The other slots have become a piece of their own.
      const rest = next.pieces(epoch, 240).find((piece) => piece.from === beginning.to + 1)!
      await next.reclaim(epoch, rest, nothing())
      expect(await part(next, beginning.to, 10, 20)).toEqual(entryOf(beginning.to).slice(10, 30))
    })

    it('keeps the slots that are written while the beginning of the last piece is reclaimed', async () => {
      const { disk, store } = await opened()
      await append(store, 1, 5)
      const beginning = { from: 1, to: 4 }
      async function* keep(): AsyncIterable<readonly KeptSlot[]> {
        yield everyPart(beginning, 10, 20)
        // These slots fill the piece, so it is no longer the last one.
        for (let from = 6; from <= 36; from += 10) await append(store, from, from + 9)
      }
      await store.reclaim(epoch, beginning, keep())
      await append(store, 46, 50)
      await store.close()
      expect((await readAll((await opened(disk)).store, epoch, 5, 50)).map(({ index }) => index)).toEqual(range(5, 50))
    })

    it('refuses a piece until a slot after it is decided', async () => {
      const { disk, store: writer } = await opened()
      await append(writer, 1, 10)
      for (let from = 11; from <= 60; from += 10) await writer.write(range(from, from + 9).map(slot))
      await writer.close()
      const { store } = await opened(disk)
      const piece = store.pieces(epoch, 59).find(({ to }) => to > 10)!
      await expect(store.reclaim(epoch, piece, nothing())).rejects.toThrow(RangeError)
      await store.write([{ op: 'decidedThrough', epoch, index: piece.to }])
      await expect(store.reclaim(epoch, piece, nothing())).rejects.toThrow(RangeError)
      expect((await readAll(store, epoch, 1, 60)).length).toBe(60)
      await store.write([{ op: 'decidedThrough', epoch, index: piece.to + 1 }])
      await store.reclaim(epoch, piece, nothing())
    })

    it('refuses invalid pieces and parts that are out of order, and changes nothing', async () => {
      const { store, pieces } = await filled()
      const piece = pieces[0]!
      await expect(store.reclaim(epoch, { from: 1, to: piece.to + 1 }, nothing())).rejects.toThrow(RangeError)
      await expect(store.reclaim(epoch, { from: 2, to: piece.to }, nothing())).rejects.toThrow(RangeError)
      await expect(store.reclaim(epoch, { from: 1, to: 201 }, nothing())).rejects.toThrow(RangeError)
      const wrong: readonly (readonly KeptSlot[])[] = [
        [{ index: piece.to + 1, parts: [] }],
        [
          { index: 2, parts: [] },
          { index: 1, parts: [] },
        ],
        [
          {
            index: 1,
            parts: [
              { offset: 0, length: 10 },
              { offset: 5, length: 10 },
            ],
          },
        ],
        [{ index: 1, parts: [{ offset: -1, length: 10 }] }],
      ]
      for (const slots of wrong) await expect(store.reclaim(epoch, piece, batches(slots, 1))).rejects.toThrow(RangeError)
      await expect(store.reclaim(epoch, piece, batches([{ index: 1, parts: [{ offset: 0, length: 201 }] }]))).rejects.toMatchObject(
        reclaimed,
      )
      await expect(store.reclaim(epoch, { from: 1, to: 0 }, nothing())).rejects.toThrow(RangeError)
      await expect(store.reclaim(epoch, { from: 1, to: 2 }, batches(everyPart(piece, 0, 5)))).rejects.toThrow(RangeError)
      expect((await readAll(store, epoch, 1, 200)).length).toBe(200)
      expect(store.pieces(epoch, 200)).toEqual(pieces)
    })

    it('refuses to split a piece that is already reclaimed', async () => {
      const { store, pieces } = await filled()
      await store.reclaim(epoch, pieces[0]!, batches(everyPart(pieces[0]!, 0, 5)))
      await expect(store.reclaim(epoch, { from: 1, to: 2 }, nothing())).rejects.toThrow(RangeError)
      expect(await part(store, 1, 0, 5)).toEqual(entryOf(1).slice(0, 5))
    })

    it('a reclaimed slot remains decided, and cannot be written again', async () => {
      const { store, pieces } = await filled()
      await store.reclaim(epoch, pieces[0]!, nothing())
      await expect(store.write([slot(1)])).rejects.toThrow(RangeError)
      await append(store, 201, 210)
      expect((await readAll(store, epoch, 201, 210)).length).toBe(10)
    })

    it('works while others append and read', async () => {
      const { disk, store, pieces } = await filled()
      let isOver = false
      const writing = (async () => {
        for (let index = 201; !isOver; index++) await append(store, index, index)
      })()
      const reading = (async () => {
        for (let round = 1; !isOver; round++) {
          // Reads from memory never leave the current turn of the event loop, so no write to a file could finish.
          if (round % 100 === 0) await nextTurn()
          for (const { from, to } of pieces) {
            const found = await store.slices([from, to].map((index) => ({ epoch, index, offset: 5, length: 10 })))
            expect(found.map((bytes) => bytes && Uint8Array.from(bytes))).toEqual([entryOf(from).slice(5, 15), entryOf(to).slice(5, 15)])
          }
        }
      })()
      try {
        for (const piece of pieces) await store.reclaim(epoch, piece, batches(everyPart(piece, 5, 10)))
        for (const piece of store.pieces(epoch, last(pieces).to)) await store.reclaim(epoch, piece, batches(everyPart(piece, 5, 10)))
      } finally {
        isOver = true
      }
      await Promise.all([writing, reading])
      await store.close()
      const { store: next } = await opened(disk)
      expect(await part(next, 1, 5, 10)).toEqual(entryOf(1).slice(5, 15))
      expect((await readAll(next, epoch, last(pieces).to + 1, 200)).length).toBe(200 - last(pieces).to)
    })

    it('refuses a previous owner', async () => {
      const { disk, store, pieces } = await filled()
      const { store: second } = await opened(disk)
      await expect(store.reclaim(epoch, pieces[0]!, nothing())).rejects.toMatchObject({ code: 'fenced' })
      expect((await readAll(second, epoch, 1, 200)).length).toBe(200)
      await store.close()
      await expect(store.reclaim(epoch, pieces[0]!, nothing())).rejects.toMatchObject({ code: 'closed' })
    })

    it('keeps the same parts as a model after random reclaims and reopenings', async () => {
      const step = fc.record({ piece: fc.nat(8), ratio: fc.constantFrom(0, 1, 2, 3), cut: fc.nat(90), reopens: fc.boolean() })
      await fc.assert(
        fc.property(fc.array(step, { minLength: 1, maxLength: 12 }), async (steps) => {
          const filledDisk = await filled()
          let { store } = filledDisk
          /**
           * What is left of each entry, by index: a range of its bytes, or null if nothing is left. An entry that is
           * not in this map is complete.
           */
          const left = new Map<Index, readonly [number, number] | null>()
          for (const { piece: which, ratio, cut, reopens } of steps) {
            const pieces = store.pieces(epoch, 200)
            const piece = pieces[which % pieces.length]!
            const slots: KeptSlot[] = []
            for (let index = piece.from; index <= piece.to; index++) {
              const [from, to] = left.get(index) ?? (left.has(index) ? [0, 0] : [0, entryBytes])
              const [offset, end] = [Math.max(from, cut), Math.min(to, entryBytes - cut)]
              const isKept = ratio > 0 && index % ratio === 0 && end > offset
              if (isKept) slots.push({ index, parts: [{ offset, length: end - offset }] })
              left.set(index, isKept ? [offset, end] : null)
            }
            await store.reclaim(epoch, piece, batches(slots, 7))
            if (!reopens) continue
            await store.close()
            ;({ store } = await opened(filledDisk.disk))
          }
          const whole = range(1, 200)
          const asked = whole.map((index) => {
            const [from, to] = left.get(index) ?? [0, entryBytes]
            return { epoch, index, offset: from, length: to - from }
          })
          const found = await store.slices(asked)
          for (const [at, { index, offset, length }] of asked.entries()) {
            const expected = left.get(index) === null ? undefined : entryOf(index).slice(offset, offset + length)
            expect(found[at] && Uint8Array.from(found[at])).toEqual(expected)
          }
          await store.close()
        }),
        { numRuns: Math.ceil((suite.propertyRuns ?? 40) / 8) },
      )
    }, 120_000)
  })
}
