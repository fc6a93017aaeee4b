/**
 * The conformance suite for every ProjectionStore, as vitest cases:
 *
 *   projectionStoreConformance({ name: 'mine', create: async () => ({ store, createTable, insert, rows, dispose }) })
 */
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import type { LeaseOptions, ProjectionLease, ProjectionStore } from '../projection-store.ts'

/**
 * An empty database. Each call to `store` returns a separate store on that database, as if another process had opened
 * it.
 */
export interface ProjectionDatabase<Db> {
  store(): ProjectionStore<Db>
  /** Creates a table with one column of text, as a user of the store would. */
  createTable(db: Db, table: string): Promise<void> | void
  insert(db: Db, table: string, text: string): Promise<void> | void
  /** Returns the texts in the table, in the order in which they were inserted. */
  rows(table: string): Promise<readonly string[]>
  dispose(): Promise<void> | void
}

export interface ProjectionStoreConformance<Db> {
  readonly name: string
  create(): Promise<ProjectionDatabase<Db>>
}

const table = 'seats'

export function projectionStoreConformance<Db>(suite: ProjectionStoreConformance<Db>): void {
  describe(`${suite.name} as a ProjectionStore`, () => {
    let database: ProjectionDatabase<Db>
    let options: LeaseOptions<Db>
    beforeEach(async () => {
      database = await suite.create()
      options = { name: 'seats', version: 1, leaseMs: 60_000, create: (db) => database.createTable(db, table) }
    })
    afterEach(() => database.dispose())

    const acquire = async (more: Partial<LeaseOptions<Db>> = {}): Promise<ProjectionLease<Db>> => {
      const lease = await database.store().acquire({ ...options, ...more })
      if (lease === undefined) throw new Error('another instance holds the lease')
      return lease
    }
    const save = (lease: ProjectionLease<Db>, position: bigint, text = `at ${position}`): Promise<void> =>
      lease.save({ position, checkpoint: `${position}@log` }, false, async (db) => database.insert(db, table, text))

    it('saves the rows and the position together, and the next owner starts there', async () => {
      const lease = await acquire()
      expect(lease.start).toEqual({ position: 0n, checkpoint: undefined })
      await save(lease, 3n)
      await save(lease, 2n ** 53n + 1n)
      await lease.release()
      expect((await acquire()).start).toEqual({ position: 2n ** 53n + 1n, checkpoint: `${2n ** 53n + 1n}@log` })
      expect(await database.rows(table)).toEqual(['at 3', `at ${2n ** 53n + 1n}`])
    })

    it('saves neither if writing fails, and the lease stays valid', async () => {
      const lease = await acquire()
      const failing = lease.save({ position: 3n, checkpoint: '3@log' }, true, async (db) => {
        await database.insert(db, table, 'lost')
        throw new Error('no seats')
      })
      await expect(failing).rejects.toThrow('no seats')
      expect(await database.rows(table)).toEqual([])
      await save(lease, 4n)
      expect(await database.store().versions('seats')).toEqual([{ version: 1, position: 4n, isLive: true }])
    })

    it('gives the lease to one instance, even if many ask at the same time', async () => {
      const leases = await Promise.all(Array.from({ length: 8 }, () => database.store().acquire(options)))
      expect(leases.filter((lease) => lease !== undefined).length).toBe(1)
      expect(await database.store().acquire(options)).toBeUndefined()
    })

    it('gives the lease of a silent instance to another one, after which the first can write nothing', async () => {
      const paused = await acquire({ leaseMs: 50 })
      await save(paused, 1n)
      await sleep(100)
      const next = await acquire()
      await expect(save(paused, 2n, 'too late')).rejects.toMatchObject({ name: 'LeaseLostError' })
      await expect(paused.renew()).rejects.toMatchObject({ name: 'LeaseLostError' })
      await paused.release()
      expect(await database.store().acquire(options)).toBeUndefined()
      await save(next, 2n)
      expect(await database.rows(table)).toEqual(['at 1', 'at 2'])
    })

    it('keeps the lease of an instance that renews or uses it', async () => {
      const lease = await acquire({ leaseMs: 500 })
      for (let round = 1n; round <= 8n; round++) {
        await sleep(100)
        await (round % 2n === 0n ? lease.renew() : save(lease, round))
        expect(await database.store().acquire(options)).toBeUndefined()
      }
    })

    it('has a lease, a position and tables for each version', async () => {
      const old = await acquire()
      await save(old, 9n)
      const created: string[] = []
      const create = async (db: Db): Promise<void> => {
        created.push('seats_v2')
        await database.createTable(db, 'seats_v2')
      }
      const next = await acquire({ version: 2, create })
      expect(next.start.position).toBe(0n)
      await save(next, 5n)
      expect(await database.store().versions('seats')).toEqual([
        { version: 2, position: 5n, isLive: false },
        { version: 1, position: 9n, isLive: true },
      ])
      const catchUp = (position: bigint): Promise<void> =>
        next.save({ position, checkpoint: `${position}@log` }, true, async () => undefined)
      await catchUp(8n)
      expect((await database.store().versions('seats'))[0]).toEqual({ version: 2, position: 8n, isLive: false })
      await catchUp(9n)
      await save(next, 10n)
      expect((await database.store().versions('seats'))[0]).toEqual({ version: 2, position: 10n, isLive: true })
      await save(old, 10n)
      await next.release()
      await acquire({ version: 2, create })
      expect(created).toEqual(['seats_v2'])
    })

    it('does not let a version wait for one that is further ahead in another log', async () => {
      await save(await acquire(), 9n)
      const next = await acquire({ version: 2, create: () => undefined })
      await next.save({ position: 2n, checkpoint: '2@other' }, true, async () => undefined)
      expect((await database.store().versions('seats'))[0]).toEqual({ version: 2, position: 2n, isLive: true })
    })

    it('registers no version whose tables cannot be created', async () => {
      const refused = database.store().acquire({
        ...options,
        create: () => {
          throw new Error('no room')
        },
      })
      await expect(refused).rejects.toThrow('no room')
      expect(await database.store().versions('seats')).toEqual([])
      await save(await acquire(), 1n)
    })

    it('lists no versions for a projection that never ran', async () => {
      await acquire()
      expect(await database.store().versions(randomUUID())).toEqual([])
    })
  })
}
