import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { setImmediate } from 'node:timers/promises'
import { expect, test, vi } from 'vitest'
import { connect as connectClient } from '@synod/client'
import { project, sqliteStore } from '@synod/projections'
import { projectionStoreConformance } from '@synod/projections/conformance'

projectionStoreConformance<DatabaseSync>({
  name: 'SQLite',
  create: async () => {
    const folder = mkdtempSync(join(tmpdir(), 'synod-projections-'))
    const connections: DatabaseSync[] = []
    const connect = (): DatabaseSync => {
      const connection = new DatabaseSync(join(folder, 'shop.db'), { timeout: 10_000 })
      connections.push(connection)
      return connection
    }
    connect().exec('pragma journal_mode = wal')
    return {
      store: () => sqliteStore(connect()),
      createTable: (db, table) => db.exec(`create table ${table} (text text)`),
      insert: (db, table, text) => void db.prepare(`insert into ${table} values (?)`).run(text),
      rows: async (table) =>
        connect()
          .prepare(`select text from ${table} order by rowid`)
          .all()
          .map(({ text }) => String(text)),
      dispose() {
        for (const connection of connections) connection.close()
        rmSync(folder, { recursive: true })
      },
    }
  },
})

test('a failed transaction is rolled back', async () => {
  using database = new DatabaseSync(':memory:')
  const acquiring = sqliteStore(database).acquire({
    name: 'seats',
    version: 1,
    leaseMs: 1_000,
    create: () => Promise.reject(new Error('no table')),
  })
  await expect(acquiring).rejects.toThrow('no table')
  expect(database.isTransaction).toBe(false)
})

test('a transaction that waits for another one fails, instead of blocking all projections for ever', { timeout: 20_000 }, async () => {
  using database = new DatabaseSync(':memory:')
  const store = sqliteStore(database)
  const inner = { name: 'rooms', version: 1, leaseMs: 1_000, create: async () => {} }
  const outer = store.acquire({
    ...inner,
    name: 'seats',
    create: async () => {
      await store.acquire(inner)
    },
  })
  await expect(outer).rejects.toThrow(/a handler on SQLite cannot call/)
  expect(await store.acquire(inner)).toBeDefined()
})

test('a transaction can start a projection, but still cannot wait for it', { timeout: 20_000 }, async () => {
  using database = new DatabaseSync(':memory:')
  await using client = connectClient({ nodes: ['http://127.0.0.1:1'] })
  const [create, onError] = [vi.fn(), vi.fn()]
  await using rooms = project({ client, store: sqliteStore(database), name: 'rooms', create, handle: () => {}, onError })
  const startRooms = async (): Promise<void> => {
    rooms.start()
    await setImmediate()
    await expect(rooms.table()).rejects.toThrow(/a handler on SQLite cannot call/)
  }
  await sqliteStore(database).acquire({ name: 'seats', version: 1, leaseMs: 1_000, create: startRooms })
  await expect.poll(() => create).toHaveBeenCalled()
  expect(onError).not.toHaveBeenCalled()
})

test('the store works on a connection that returns rows as arrays', async () => {
  using database = new DatabaseSync(':memory:', { returnArrays: true })
  const store = sqliteStore(database)
  await store.acquire({ name: 'seats', version: 1, leaseMs: 1_000, create: () => undefined })
  expect(await store.versions('seats')).toEqual([{ version: 1, position: 0n, isLive: true }])
})

test('a failed rollback does not hide the error of the transaction', async () => {
  using database = new DatabaseSync(':memory:')
  const create = (): never => {
    vi.spyOn(database, 'exec').mockThrow(new Error('disk I/O error'))
    throw new Error('a bug in the projection')
  }
  await expect(sqliteStore(database).acquire({ name: 'seats', version: 1, leaseMs: 1_000, create })).rejects.toThrow(
    /a bug in the projection.*disk I\/O error/,
  )
})
