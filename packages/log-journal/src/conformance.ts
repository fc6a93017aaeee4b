/**
 * The conformance suite for a journal in front of any LogStore, as vitest cases. In these cases, the files of the
 * journal are torn, short, duplicated, missing or damaged, or the disk fails.
 *
 *   journalConformance({ name: 'mine', create: async () => ({ store: () => new MyStore(folder), dispose }) })
 */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { LogStore } from '@synod/log'
import * as fc from 'fast-check'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { damagedFiles, damageFiles, type Damage } from './conformance/damaged-files.ts'
import { slotsUpTo, textOf, write } from './conformance/written-slots.ts'
import { journaledLogStore } from './journaled-log-store.ts'
import { openSegment, type SegmentFile } from './segment-file.ts'

export interface JournalConformance {
  /** The name of the store behind the journal. */
  readonly name: string
  /** Creates an empty disk for the inner store. */
  readonly create: () => Promise<{ store(): LogStore; dispose(): Promise<void> }>
  /** How many times the property test runs, each time on a new disk. Default 60. */
  readonly propertyRuns?: number
}

/**
 * Fixed examples for the property test. In each, the journal loses records that the inner store does not have. The
 * fields are: the number of slots written, the number of slots in the inner store, and the damage.
 */
const lostEnds: [number, number, Damage][] = [
  [20, 5, { kind: 'missing', file: 0, offset: 0 }],
  [20, 5, { kind: 'short', file: 0, offset: 0.1 }],
  // The lost segment contains the last record, and the next segment may not be ready yet.
  [36, 1, { kind: 'short', file: 0.5, offset: 0 }],
]

type InnerDisk = Awaited<ReturnType<JournalConformance['create']>>

export function journalConformance({ name, create, propertyRuns = 60 }: JournalConformance): void {
  describe(`a journal in front of ${name}`, () => {
    let folder: string
    let disk: InnerDisk
    const stores: LogStore[] = []

    const begin = async (): Promise<void> => {
      folder = await mkdtemp(join(tmpdir(), 'synod-journal-'))
      disk = await create()
    }
    const end = async (): Promise<void> => {
      await Promise.all(stores.splice(0).map((store) => store.close()))
      await disk.dispose()
      await rm(folder, { recursive: true, force: true })
    }
    beforeEach(begin)
    afterEach(end)

    const journaled = (inner: LogStore, writeFile?: SegmentFile['write']): LogStore => {
      const openFile = (path: string): SegmentFile => ({ ...openSegment(path), ...(writeFile && { write: writeFile }) })
      const store = journaledLogStore(inner, { folder, segmentBytes: 8 * 1024, openFile })
      stores.push(store)
      return store
    }

    /**
     * Writes slots one after another, and returns how many were acknowledged. The inner store gets at most the first
     * `copied` slots, as if the rest had been lost in a power cut.
     */
    const writeAndDie = async (slots: number, copied: number): Promise<number> => {
      const inner = disk.store()
      let isCut = false
      const store = journaled(cuttable(inner, () => isCut))
      await store.open('n1')
      let acknowledged = 0
      for (let index = 1; index <= slots; index++) {
        if (index > copied) isCut = true
        const isWritten = await store.write(write(index)).then(
          () => true,
          () => false,
        )
        if (!isWritten) break
        acknowledged = index
      }
      return acknowledged
    }

    it('after any damage to its files, reports lost acknowledged writes and returns no wrong data', async () => {
      await fc.assert(
        fc.property(fc.integer({ min: 1, max: 60 }), fc.nat(60), damagedFiles, async (slots, copied, damage) => {
          await end()
          await begin()
          const acknowledged = await writeAndDie(slots, copied)
          const isLastTorn = damageFiles(folder, damage)
          const store = journaled(disk.store())
          const { setBack, epochs } = await store.open('n1')
          const found = epochs.find(({ epoch }) => epoch === 1)?.window ?? []
          for (const { index, entry } of found) expect(new TextDecoder().decode(entry)).toBe(textOf(index))
          // Allow one write to be missing if the last record is torn. A torn record means that the node crashed while
          // writing it, so a real node would not have acknowledged that write.
          if (setBack === undefined) expect(found.length).toBeGreaterThanOrEqual(acknowledged - (isLastTorn ? 1 : 0))
          expect(found.map(({ index }) => index)).toEqual(slotsUpTo(found.length))
          // No matter what was lost, the store must be usable again.
          await store.write(write(found.length + 1))
          await store.close()
          const next = journaled(disk.store())
          const recovered = await next.open('n1')
          expect(recovered.setBack).toBeUndefined()
          expect(recovered.epochs.find(({ epoch }) => epoch === 1)?.window).toHaveLength(found.length + 1)
        }),
        { numRuns: propertyRuns, examples: lostEnds },
      )
    }, 300_000)

    it.each([
      ['ENOSPC', 'disk_full'],
      ['EIO', 'unavailable'],
    ] as const)('a write that fails with %s is not acknowledged, and no acknowledged one is lost', async (code, expected) => {
      const failure = Object.assign(new Error(`${code}: write`), { code, syscall: 'write' })
      let isFailing = false
      const inner = journaledLogStore(disk.store(), {
        folder,
        segmentBytes: 8 * 1024,
        openFile: (path) => {
          const file = openSegment(path)
          return { ...file, write: (bytes, at) => (isFailing ? Promise.reject(failure) : file.write(bytes, at)) }
        },
      })
      stores.push(inner)
      await inner.open('n1')
      for (let index = 1; index <= 10; index++) await inner.write(write(index))
      isFailing = true
      for (const outcome of await Promise.allSettled([inner.write(write(11)), inner.write(write(12))]))
        expect(outcome).toMatchObject({ status: 'rejected', reason: { name: 'StoreError', code: expected } })
      await expect(inner.write(write(13))).rejects.toMatchObject({ code: expected })
      const { setBack, epochs } = await journaled(disk.store()).open('n1')
      expect(setBack).toBeUndefined()
      expect(epochs.find(({ epoch }) => epoch === 1)?.window.map(({ index }) => index)).toEqual(slotsUpTo(10))
    })
  })
}

/** Returns a store that rejects every write once `isCut` returns true, like a database that is gone. */
function cuttable(store: LogStore, isCut: () => boolean): LogStore {
  return new Proxy(store, {
    get(target, name) {
      if (name === 'write' && isCut()) return () => Promise.reject(new Error('the database is gone'))
      const member: unknown = Reflect.get(target, name, target)
      return typeof member === 'function' ? (member.bind(target) as unknown) : member
    },
  })
}
