/**
 * The conformance suite for every LogStore, as vitest cases. It depends only on the LogStore interface, so stores in
 * other repositories can use it too:
 *
 *   logStoreConformance({
 *     name: 'mine',
 *     create: async (pieceBytes) => {
 *       const folder = await newFolder()
 *       return { store: () => new MyStore(folder, pieceBytes), damage, dispose }
 *     },
 *   })
 */
import { afterEach, describe, expect, it } from 'vitest'
import type { LogStore } from '../log-store.ts'
import { closingCases } from './closing-cases.ts'
import { keptCases } from './kept-cases.ts'
import type { LogStoreDisk, StoreFixture } from './log-store-disk.ts'
import { storeFollowsModel } from './log-store-property.ts'
import { openingCases } from './opening-cases.ts'
import { readingCases } from './reading-cases.ts'
import { reclaimCases } from './reclaim-cases.ts'
import { repairCases } from './repair-cases.ts'
import { slot } from './store-operations.ts'
import { writingCases } from './writing-cases.ts'

export interface LogStoreConformance {
  readonly name: string
  /** Creates an empty disk. Its stores must begin a new piece after about `pieceBytes` bytes of headers and entries. */
  create(pieceBytes?: number): Promise<LogStoreDisk>
  /** How many times the property test runs, each time on a new disk. Default 40. */
  readonly propertyRuns?: number
}

export function logStoreConformance(suite: LogStoreConformance): void {
  describe(`${suite.name} as a LogStore`, () => {
    const disks: LogStoreDisk[] = []
    const stores: LogStore[] = []
    const fixture: StoreFixture = {
      async newDisk(pieceBytes) {
        const disk = await suite.create(pieceBytes)
        disks.push(disk)
        return disk
      },
      async newStore(disk) {
        const store = await disk.store()
        stores.push(store)
        return store
      },
      async opened(disk) {
        const on = disk ?? (await fixture.newDisk())
        const store = await fixture.newStore(on)
        return { disk: on, store, recovered: await store.open('n1') }
      },
      recoveredFrom: async (disk) => (await fixture.opened(disk)).recovered.epochs,
    }

    afterEach(async () => {
      await Promise.all(stores.splice(0).map((store) => store.close()))
      await Promise.all(disks.splice(0).map((disk) => disk.dispose()))
    })

    openingCases(fixture)
    writingCases(fixture)
    readingCases(fixture)
    closingCases(fixture)
    reclaimCases(suite, fixture)
    keptCases(fixture)
    repairCases(fixture)

    it('has counters with valid names and values', async () => {
      const { store } = await fixture.opened()
      await store.write([slot(1, 1), slot(1, 2)])
      const counters = Object.entries(store.counters())
      expect(counters.length).toBeGreaterThan(0)
      for (const [name, value] of counters) {
        expect(name).toMatch(/^[a-z][a-z0-9_]*$/)
        expect(Number.isFinite(value)).toBe(true)
      }
    })

    it('follows the model through random batches, takeovers and reopenings', async () => {
      await storeFollowsModel(() => suite.create(), suite.propertyRuns ?? 40)
    }, 120_000)
  })
}
