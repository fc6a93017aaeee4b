/**
 * Tests that a snapshot of one read side can be restored into another. Part of the suite in read-side-conformance.ts.
 */
import { ByteWriter, type Bytes } from '@synod/codec'
import type { MachineSnapshot } from '@synod/log'
import { describe, expect, test } from 'vitest'
import type { Cell, SlotRow } from '../read-side/read-side.ts'
import { positionsOf, SampleFlushes, sampleName, sampleSettings, SideUnderTest, type ReadSideUnderTest } from './side-under-test.ts'

interface Taken {
  readonly snapshot: MachineSnapshot
  readonly pages: readonly Bytes[]
  /** The model of the expected contents, copied when the snapshot was taken. */
  readonly samples: SampleFlushes
}

const cell = (key: string, value: number | null): Cell => ({ key, value: value === null ? null : Uint8Array.of(value, 0, 255) })

export function snapshotConformance(make: () => Promise<ReadSideUnderTest>): void {
  describe('snapshots', () => {
    const from = new SideUnderTest(make)
    const to = new SideUnderTest(make)

    const fill = async (): Promise<void> => {
      const slots = Array.from({ length: 300 }, (_, slot) => Array.from({ length: slot % 9 }, (_, event) => 1 + ((slot * 7 + event) % 40)))
      await from.flush([Array.from({ length: 40 }, (_, at) => at + 1)], 20)
      await from.flush(slots, 5, 8, [cell('a', 1), cell('b \u0000é', 2), cell('c', 3)])
      await from.flush([[], [1, 1]], 0, 0, [cell('a', 9), cell('c', null)])
    }

    /**
     * Takes a snapshot. Checks that reading a page again gives the same bytes that `takeSnapshot` passed to its
     * callback.
     */
    const take = async (onPage = async (): Promise<void> => {}): Promise<Taken> => {
      const samples = Object.assign(new SampleFlushes(), structuredClone(from.samples))
      const reported: Bytes[] = []
      const snapshot = await from.side.takeSnapshot(async (page) => {
        reported.push(Uint8Array.from(page))
        await onPage()
      })
      const pages = await Promise.all(reported.map(async (_, pageNumber) => Uint8Array.from(await snapshot.page(pageNumber))))
      expect(pages.map((page) => Buffer.from(page).toString('hex'))).toEqual(reported.map((page) => Buffer.from(page).toString('hex')))
      expect(snapshot.slot).toBe(samples.mark.slot)
      return { snapshot, pages, samples }
    }

    const restore = async ({ snapshot, pages }: Taken, name = 'one', count = pages.length): Promise<number> => {
      const restoration = await to.another().restore(name, snapshot.header, sampleSettings)
      const begun = restoration.pages
      for (const page of pages.slice(begun, count)) await restoration.add(page)
      if (count === pages.length) await restoration.finish()
      await restoration.close()
      return begun
    }

    /** Checks that the restored read side equals the original, and that it accepts the next flush. */
    const expectRestored = async ({ samples }: Taken): Promise<void> => {
      to.samples = samples
      to.side = await to.reopen()
      const { side } = to
      expect(await side.slots(1, 10_000, 10_000)).toEqual(
        samples.slots.map(({ slot, firstPosition, count, index }) => ({ slot, firstPosition, count, index })),
      )
      expect(await side.keys(0, 1000)).toEqual(samples.keys.slice(samples.dropped))
      const names = samples.revisions.flatMap((revisions, number) =>
        revisions > 0 ? [{ number, name: sampleName(number), revision: revisions - 1 }] : [],
      )
      const found = await side.streamsNamed(names.map(({ name }) => name))
      expect(found.toSorted((one, other) => one.number - other.number)).toEqual(names)
      for (const { number, revision } of names) expect(await side.streamEvents(number, 0, revision)).toHaveLength(revision + 1)
      for (const [term, positions] of samples.postings)
        expect(await positionsOf(side, term, { from: 1, to: samples.mark.position, backward: false, limit: 1e6 })).toEqual(positions)
      const cells = await side.cells('', '', 100)
      expect(cells.map(({ key, value }) => [key, value && [...value]])).toEqual(
        [...samples.cells.values()].map(({ key, value }) => [key, value && [...value]]),
      )
      await to.flush([[1, 2, 3]], 2, 1, [cell('a', null)])
      to.side = await to.reopen()
      expect(await to.side.streamsNamed([sampleName(2)])).toMatchObject([{ revision: samples.revisions[2]! - 1 }])
    }

    test('a restored read side equals the original as of the snapshot, whatever it held before', async () => {
      await fill()
      await to.flush([[1, 2, 3, 4]], 3, 0, [cell('z', 1)])
      const taken = await take(() => from.flush([[1, 2]], 1, 1, [cell('a', 77)]))
      await from.flush([[5, 6]])
      await restore(taken)
      await expectRestored(taken)
      const plain = ({ index, ...row }: SlotRow): object => ({ ...row, index: Buffer.from(index).toString('hex') })
      const slots = taken.pages.flatMap((page) => to.side.slotsIn(page)).toSorted((one, other) => one.slot - other.slot)
      expect(slots.map(plain)).toEqual((await to.side.slots(1, taken.snapshot.slot, 10_000)).map(plain))
    })

    test('an empty read side can be restored', async () => {
      const taken = await take()
      await restore(taken)
      to.samples = taken.samples
      to.side = await to.reopen()
      await to.flush([[1]])
    })

    test('an interrupted restoration continues where it was, and the read side does not open before it ends', async () => {
      await fill()
      const taken = await take()
      expect(taken.pages.length).toBeGreaterThan(1)
      for (const [pageNumber] of taken.pages.entries()) {
        expect(await restore(taken, 'one', pageNumber)).toBe(Math.max(0, pageNumber - 1))
        await expect(to.another().open(sampleSettings)).rejects.toMatchObject({ code: 'incomplete' })
      }
      await restore(taken)
      expect(await restore(taken)).toBe(taken.pages.length) // finished, but not opened yet
      await expectRestored(taken)
    })

    test('a snapshot that fails in the middle does not affect the next one', async () => {
      await fill()
      const givenUp = new Error('given up')
      await expect(from.side.takeSnapshot(() => Promise.reject(givenUp))).rejects.toBe(givenUp)
      await from.flush([[1]])
      const taken = await take()
      await restore(taken)
      await expectRestored(taken)
    })

    test('an interrupted restoration starts over if it is given a different snapshot', async () => {
      await fill()
      const first = await take()
      await restore(first, 'one', 1)
      await first.snapshot.release()
      await expect(first.snapshot.page(0)).rejects.toBeInstanceOf(Error)
      await from.flush([[1, 2, 3]])
      const second = await take()
      expect(await restore(second, 'two')).toBe(0)
      await expectRestored(second)
    })

    test('a snapshot with other settings or an unknown form is refused', async () => {
      await fill()
      await to.flush([[1]])
      const { snapshot } = await take()
      const check = (header: Bytes, settings: string) => () => to.another().checkSnapshot(header, settings)
      const newer = new ByteWriter().string('a newer form, with other fields').finish()
      expect(check(snapshot.header, sampleSettings)).not.toThrow()
      expect(check(snapshot.header, 'idWindow=11 keysMax=10')).toThrow(expect.objectContaining({ code: 'other_settings' }))
      expect(check(newer, sampleSettings)).toThrow(expect.objectContaining({ code: 'unknown_version' }))
      await expect(to.another().restore('one', snapshot.header, 'idWindow=11 keysMax=10')).rejects.toMatchObject({ code: 'other_settings' })
      await expect(to.another().restore('one', Uint8Array.of(1, 2), sampleSettings)).rejects.toMatchObject({ code: 'damaged' })
      await to.flush([[1]])
    })

    test('a previous owner is fenced', async () => {
      await fill()
      const taken = await take()
      const restoration = await to.another().restore('one', taken.snapshot.header, sampleSettings)
      await expect(to.flush([[1]])).rejects.toMatchObject({ code: 'fenced' })
      await restoration.close()
    })
  })
}
