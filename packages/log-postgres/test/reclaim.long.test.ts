/** Tests reclaiming on a real Postgres: how much space it frees, and what happens if the connection is lost. */
import { seededIntegers } from '@synod/codec'
import { StoreError, type KeptSlot, type LogStore, type Piece, type StoreOperation } from '@synod/log'
import { postgresLogStore } from '@synod/log-postgres'
import { testDatabase } from '@synod/local-servers'
import pg from 'pg'
import { describe, expect, it, onTestFinished } from 'vitest'
import { postgresProxy } from './postgres-proxy.ts'
import { run } from './store-fixture.ts'

const epoch = 1
const eventBytes = 1000
const slotEvents = 16
const MiB = 2 ** 20

/** Sixteen records of a thousand random bytes, which cannot be compressed. */
function entryOf(index: number): Buffer {
  const entry = Buffer.alloc(slotEvents * eventBytes)
  const random = seededIntegers(index)
  for (let at = 0; at < entry.length; at += 4) entry.writeUInt32LE(random(2 ** 32), at)
  return entry
}

const slot = (index: number): StoreOperation => ({ op: 'slot', epoch, index, header: Buffer.from('ballot'), entry: entryOf(index) })

async function fill(store: LogStore, slots: number): Promise<void> {
  for (let from = 1; from <= slots; from += 64) {
    const operations = Array.from({ length: Math.min(64, slots - from + 1) }, (_, at) => slot(from + at))
    await store.write([...operations, { op: 'decidedThrough', epoch, index: from + operations.length - 1 }])
  }
}

async function* keep({ from, to }: Piece, which: (event: number) => boolean): AsyncIterable<readonly KeptSlot[]> {
  for (let index = from; index <= to; index++) {
    const events = Array.from({ length: slotEvents }, (_, at) => at).filter((at) => which(index * slotEvents + at))
    await Promise.resolve()
    yield [{ index, parts: events.map((at) => ({ offset: at * eventBytes, length: eventBytes })) }]
  }
}

const firstSlot: Piece = { from: 1, to: 1 }
const keepFirstSlot = (): AsyncIterable<readonly KeptSlot[]> => keep(firstSlot, () => true)

/**
 * Checks that a reclaim kept exactly the events that `which` selects. Some requests cover one slot and some cover
 * several, because the store reads small and large amounts of data in different ways.
 */
async function expectKept(store: LogStore, slots: number, which: (event: number) => boolean): Promise<void> {
  const { to = 0 } = store.pieces(epoch, slots).findLast(({ keptBytes }) => keptBytes !== undefined) ?? {}
  for (let first = 1; first <= slots; first += 29) {
    const count = first % 2 === 0 ? 1 : Math.min(4, slots - first + 1)
    const events = Array.from({ length: count * slotEvents }, (_, at) => ({
      index: first + Math.floor(at / slotEvents),
      offset: (at % slotEvents) * eventBytes,
    }))
    const found = await store.slices(events.map((event) => ({ ...event, epoch, length: eventBytes })))
    for (const [at, { index, offset }] of events.entries()) {
      if (index > to || which(index * slotEvents + offset / eventBytes))
        expect(
          entryOf(index)
            .subarray(offset, offset + eventBytes)
            .equals(found[at]!),
        ).toBe(true)
      else expect(found[at]).toBeUndefined()
    }
  }
}

const sizeQuery = `select sum(pg_total_relation_size(c.oid))::float8 as bytes from pg_class c
  join pg_namespace n on n.oid = c.relnamespace where n.nspname = 'synod_log' and c.relkind = 'r'`

async function size(connectionString: string): Promise<number> {
  const [row] = await run(connectionString, sizeQuery)
  return Number(row?.['bytes'])
}

it('a 32 MiB log that is 90% hidden shrinks by at least three quarters while appends continue', async () => {
  await using database = await testDatabase()
  const { connectionString } = database
  const store = postgresLogStore({ connectionString, pieceBytes: 4 * MiB })
  await store.open('n1')
  const slots = 2112 // the last piece is just full
  await fill(store, slots)
  const before = await size(connectionString)
  expect(before).toBeGreaterThan(30 * MiB)
  let next = slots
  let isOver = false
  const writing = (async () => {
    while (!isOver) await store.write([slot(++next), { op: 'decidedThrough', epoch, index: next }])
  })()
  const isKept = (event: number): boolean => event % 10 === 0
  const pieces = store.pieces(epoch, slots)
  for (const piece of pieces) await store.reclaim(epoch, piece, keep(piece, isKept))
  isOver = true
  await writing
  const after = await size(connectionString)
  // Subtract the slots that were written during the reclaim. Use their size on disk, not just their payload. Otherwise,
  // the result would depend on how many slots this machine managed to write.
  const grown = (next - slots) * (before / slots)
  const measured = (after - grown) / before
  expect(measured).toBeLessThan(0.25)
  await expectKept(store, slots, isKept)
  // Now three quarters of the remaining events are hidden too, so the kept parts are copied again.
  for (const piece of store.pieces(epoch, slots))
    await store.reclaim(
      epoch,
      piece,
      keep(piece, (event) => event % 40 === 0),
    )
  expect(await size(connectionString)).toBeLessThan(after)
  await store.close()
  const again = postgresLogStore({ connectionString, pieceBytes: 4 * MiB })
  await again.open('n1')
  await expectKept(again, slots, (event) => event % 40 === 0)
  await again.close()
}, 120_000)

it('tables that could not be dropped during a dump are dropped after the next reclaim', async () => {
  await using database = await testDatabase()
  const { connectionString } = database
  const dump = new pg.Client({ connectionString })
  await dump.connect()
  await using _ = { [Symbol.asyncDispose]: () => dump.end() }
  // This leftover table already exists when the store is opened.
  await dump.query('create schema synod_log; create table synod_log.kept_99 ()')
  await dump.query('begin; lock table synod_log.kept_99 in access share mode')
  const store = postgresLogStore({ connectionString, pieceBytes: MiB / 2 })
  await store.open('n1')
  await fill(store, 192)
  const reclaimNext = (): Promise<void> => {
    const piece = store.pieces(epoch, 192).find(({ keptBytes }) => keptBytes === undefined)!
    return store.reclaim(
      epoch,
      piece,
      keep(piece, () => false),
    )
  }
  await dump.query('lock table synod_log.slots_1 in access share mode')
  let isOver = false
  const reclaimed = reclaimNext().finally(() => (isOver = true))
  // The test ends the wait for the lock, which would otherwise take two seconds.
  const cancel = `select pg_cancel_backend(pid) from pg_stat_activity where datname = current_database() and wait_event = 'relation'`
  await expect.poll(() => run(connectionString, cancel).then(() => isOver)).toBe(true)
  await reclaimed
  await dump.query('commit')
  const left = `select from pg_tables where tablename in ('slots_1', 'kept_99')`
  expect(await run(connectionString, left)).toHaveLength(2)
  await reclaimNext()
  expect(await run(connectionString, left)).toHaveLength(0)
  await store.close()
})

it('a table that a repair left behind during a dump is dropped by the next reclaim', async () => {
  await using database = await testDatabase()
  const { connectionString } = database
  const store = postgresLogStore({ connectionString, pieceBytes: 1 })
  onTestFinished(() => store.close())
  await store.open('n1')
  await fill(store, 2)
  const dump = new pg.Client({ connectionString })
  await dump.connect()
  await dump.query('begin; lock table synod_log.slots_2 in access share mode')
  await store.repair(epoch, [{ index: 2, header: Buffer.from('ballot'), entry: entryOf(2) }])
  await dump.end()
  await store.reclaim(epoch, firstSlot, keepFirstSlot())
  expect(await run(connectionString, `select tablename from pg_tables where tablename like 'slots_%'`)).toEqual([{ tablename: 'slots_3' }])
})

it('a reclaim does not drop the table of a new piece whose commit has not been answered', async () => {
  await using database = await testDatabase()
  using proxy = await postgresProxy(database)
  const { connectionString } = proxy
  const store = postgresLogStore({ connectionString, pieceBytes: 1, statementTimeoutMs: 3000 })
  await store.open('n1')
  await fill(store, 2)
  proxy.arm({ fault: 'noAnswer', text: 'commit\0' })
  const writing = store.write([slot(3)])
  await expect.poll(() => run(connectionString, `select from pg_tables where tablename = 'slots_3'`)).toHaveLength(1)
  await Promise.all([writing, store.reclaim(epoch, firstSlot, keepFirstSlot())])
  await expectKept(store, 3, () => true)
  await store.close()
})

it.each([
  ['drop the new table', (former: LogStore) => former.reclaim(epoch, firstSlot, keepFirstSlot())],
  ['write to the old table', (former: LogStore) => former.write([slot(3)])],
])('if a process dies after its `open` has salvaged a piece, the previous owner cannot %s', async (_, act) => {
  await using database = await testDatabase()
  const { connectionString } = database
  using proxy = await postgresProxy(database)
  const former = postgresLogStore({ connectionString, pieceBytes: 1 })
  const dying = postgresLogStore({ connectionString: proxy.connectionString, reconnectTimeoutMs: 200 })
  const next = postgresLogStore({ connectionString })
  for (const store of [former, dying, next]) onTestFinished(() => store.close())
  await former.open('n1')
  // Slot 3 is written before slot 2, so they share a piece. Slot 3 becomes a damaged vote, so `open` salvages that piece.
  for (const index of [1, 3, 2]) await former.write([slot(index)])
  await former.write([{ op: 'decidedThrough', epoch, index: 2 }])
  await run(connectionString, 'update synod_log.slots_2 set checksum = checksum # 1 where index = 3')
  proxy.arm({ fault: 'slowStatement', text: 'drop table' })
  const opening = dying.open('n1')
  await expect.poll(() => proxy.armed()).toBe(0)
  proxy.close()
  await expect(opening).rejects.toThrow(StoreError)
  await expect(act(former)).rejects.toMatchObject({ code: 'fenced' })
  expect((await next.open('n1')).setBack).toMatch(/damaged/)
  expect(await Array.fromAsync(next.read(epoch, 2, 3))).toMatchObject([[{ index: 2 }]])
})

it('a slow `open` does not drop the tables of a process that has taken the store over', async () => {
  await using database = await testDatabase()
  using proxy = await postgresProxy(database)
  const slow = postgresLogStore({ connectionString: proxy.connectionString })
  proxy.arm({ fault: 'slowStatement', text: 'c.relname as name' })
  const opening = slow.open('n1')
  await expect.poll(() => proxy.armed()).toBe(0)
  const store = postgresLogStore({ connectionString: database.connectionString })
  await store.open('n1')
  await store.write([slot(1)])
  await proxy.deliverLate()
  await opening
  expect(await store.slices([{ epoch, index: 1, offset: 0, length: 1 }])).not.toContain(undefined)
  await Promise.all([slow.close(), store.close()])
})

describe('an interrupted reclaim', () => {
  it('leaves the piece either unchanged or reclaimed; the next one completes it and leaves no unused table', async () => {
    await using database = await testDatabase()
    const { connectionString } = database
    const options = { connectionString, pieceBytes: MiB / 2, reconnectTimeoutMs: 5000 }
    let store = postgresLogStore(options)
    await store.open('n1')
    await fill(store, 512)
    const isKept = (event: number): boolean => event % 5 === 0
    const admin = new pg.Client({ connectionString })
    admin.on('error', () => {}) // the database is dropped at the end
    await admin.connect()
    let cuts = 0
    /** Yields the slots to keep. After `after` slots, it cuts all of the store's write connections. */
    async function* cutting(piece: Piece, after: number): AsyncIterable<readonly KeptSlot[]> {
      for await (const batch of keep(piece, isKept)) {
        if (batch[0]!.index === Math.min(piece.to, piece.from + after)) {
          cuts++
          await admin.query(
            `select pg_terminate_backend(pid) from pg_stat_activity where application_name = 'synod-log-write' and datname = current_database()`,
          )
        }
        yield batch
      }
    }
    for (let round = 0; ; round++) {
      const piece = store.pieces(epoch, 512).find(({ keptBytes }) => keptBytes === undefined)
      if (piece === undefined) break
      const before = store.pieces(epoch, 512)
      await expect(store.reclaim(epoch, piece, cutting(piece, (round * 13) % 80))).rejects.toMatchObject({
        name: 'StoreError',
        code: 'unavailable',
      })
      expect(store.pieces(epoch, 512)).toEqual(before)
      if (round % 2 === 1) {
        await store.close()
        store = postgresLogStore(options)
        await store.open('n1')
      }
      await store.reclaim(epoch, piece, keep(piece, isKept))
    }
    expect(cuts).toBeGreaterThan(4)
    await expectKept(store, 512, isKept)
    await store.write([slot(513)])
    await store.close()
    store = postgresLogStore(options)
    await store.open('n1')
    await expectKept(store, 512, isKept)
    const [row] = await run(
      connectionString,
      `select (select count(*) from pg_class where relkind = 'r' and relname ~ '^(slots|kept)_[0-9]')::int as tables,
        (select count(distinct slots) + count(distinct kept) from synod_log.pieces)::int as named`,
    )
    expect(row?.['tables']).toBe(row?.['named'])
    await store.close()
    await admin.end()
  }, 120_000)

  it('leaves a copy behind, which the next attempt removes', async () => {
    await using database = await testDatabase()
    const { connectionString } = database
    const store = postgresLogStore({ connectionString, pieceBytes: 1 })
    await store.open('n1')
    await fill(store, 2)
    const [piece] = store.pieces(epoch, 1)
    async function* givingUp(): AsyncIterable<readonly KeptSlot[]> {
      yield* keep(piece!, () => true)
      throw new StoreError('unavailable', 'given up')
    }
    for (let attempt = 0; attempt < 2; attempt++) await expect(store.reclaim(epoch, piece!, givingUp())).rejects.toThrow('given up')
    await store.close()
    expect(await run(connectionString, `select from pg_tables where tablename like 'kept_%'`)).toHaveLength(1)
  })

  it('leaves a copy behind if it loses its connection after copying, and the next attempt removes that too', async () => {
    await using database = await testDatabase()
    const { connectionString } = database
    const store = postgresLogStore({ connectionString, pieceBytes: 1 })
    await store.open('n1')
    await fill(store, 2)
    const [piece] = store.pieces(epoch, 1)
    async function* cutOff(): AsyncIterable<readonly KeptSlot[]> {
      yield* keep(piece!, () => true)
      const copying = `datname = current_database() and query like 'insert into%kept_%'`
      await run(connectionString, `select pg_terminate_backend(pid, 30000) from pg_stat_activity where ${copying}`)
    }
    for (let attempt = 0; attempt < 2; attempt++) await expect(store.reclaim(epoch, piece!, cutOff())).rejects.toThrow(StoreError)
    await store.reclaim(
      epoch,
      piece!,
      keep(piece!, () => true),
    )
    await expectKept(store, 1, () => true)
    await store.close()
    expect(await run(connectionString, `select from pg_tables where tablename like 'kept_%'`)).toHaveLength(1)
  })

  it.each(['lostStatement', 'lateStatement'] as const)('leaves exactly one copy after a retry if its commit is a %s', async (fault) => {
    await using database = await testDatabase()
    using proxy = await postgresProxy(database)
    const { connectionString } = proxy
    const store = postgresLogStore({ connectionString, pieceBytes: 1 })
    await store.open('n1')
    await fill(store, 2)
    proxy.arm({ fault, text: 'commit\0' })
    const attempts = Promise.allSettled([1, 2].map(() => store.reclaim(epoch, firstSlot, keepFirstSlot())))
    await expect.poll(() => proxy.armed()).toBe(0)
    await proxy.deliverLate()
    expect((await attempts)[1]).toMatchObject({ status: 'fulfilled' })
    await expectKept(store, 1, () => true)
    await store.close()
    expect(await run(connectionString, `select from pg_tables where tablename like 'kept_%'`)).toHaveLength(1)
  })

  it('does not keep the store from opening while a dump locks the leftover table', async () => {
    await using database = await testDatabase()
    const { connectionString } = database
    const openAndClose = async (): Promise<void> => {
      const store = postgresLogStore({ connectionString })
      await store.open('n1')
      await store.write([slot(1)])
      await store.close()
    }
    await openAndClose()
    await run(connectionString, 'create table synod_log.slots_7 ()')
    // pg_dump holds this lock on every table until it ends.
    const dump = new pg.Client({ connectionString })
    await dump.connect()
    await using _ = { [Symbol.asyncDispose]: () => dump.end() }
    await dump.query('begin; lock table synod_log.slots_7 in access share mode')
    await openAndClose()
    await dump.query('commit')
    await openAndClose()
    expect(await run(connectionString, `select from pg_tables where tablename = 'slots_7'`)).toEqual([])
  })

  it.each([
    ['previous', 0],
    ['next', 1],
  ])('loses nothing if the answer to its commit was lost, and the %s piece is reclaimed next', async (_, other) => {
    await using database = await testDatabase()
    using proxy = await postgresProxy(database)
    const options = { connectionString: proxy.connectionString, pieceBytes: 100_000 }
    const store = postgresLogStore(options)
    await store.open('n1')
    for (let index = 1; index <= 32; index++) await store.write([slot(index), { op: 'decidedThrough', epoch, index }])
    const isKept = (event: number): boolean => event % slotEvents === 0
    const [first, second] = store.pieces(epoch, 31)
    await store.reclaim(epoch, first!, keep(first!, isKept))
    async function* arming(): AsyncIterable<readonly KeptSlot[]> {
      yield* keep(second!, isKept)
      proxy.arm({ fault: 'lostAnswer', text: 'commit\0' }) // only now, because the copy has commits of its own
    }
    await store.reclaim(epoch, second!, arming())
    expect(proxy.armed()).toBe(0)
    const piece = store.pieces(epoch, 31)[other]!
    await store.reclaim(epoch, piece, keep(piece, isKept))
    await store.close()
    const again = postgresLogStore(options)
    await again.open('n1')
    const firstEvents = Array.from({ length: 32 }, (_none, at) => ({ epoch, index: at + 1, offset: 0, length: eventBytes }))
    expect(await again.slices(firstEvents)).not.toContain(undefined)
    await again.close()
  })

  it('has no effect if a statement reaches the server after the piece was reclaimed again', async () => {
    await using database = await testDatabase()
    using proxy = await postgresProxy(database)
    const store = postgresLogStore({ connectionString: proxy.connectionString, pieceBytes: 100_000 })
    await store.open('n1')
    await fill(store, 16)
    const [first, second] = store.pieces(epoch, 15)
    const isKept = (event: number): boolean => event % slotEvents === 0
    await store.reclaim(epoch, first!, keep(first!, isKept))
    proxy.arm({ fault: 'lateStatement', text: 'delete from "synod_log".kept_' })
    const isOther = (event: number): boolean => event % slotEvents === 1
    await expect(store.reclaim(epoch, second!, keep(second!, isOther))).rejects.toMatchObject({ code: 'unavailable' })
    // The retry has to wait if the interrupted attempt still holds a lock.
    const isWaiting = async (): Promise<boolean> =>
      (await run(database.connectionString, `select from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'`))
        .length > 0
    let isDone = false
    const retry = store.reclaim(epoch, second!, keep(second!, isKept)).finally(() => (isDone = true))
    await expect.poll(async () => isDone || (await isWaiting())).toBe(true)
    await proxy.deliverLate()
    await retry
    const [hidden, visible] = await store.slices(
      [eventBytes, 0].map((offset) => ({ epoch, index: second!.from, offset, length: eventBytes })),
    )
    expect([hidden?.length, visible?.length]).toEqual([undefined, eventBytes])
    await store.close()
  })

  it('does not kill the store if Postgres has not noticed that the connection was lost', async () => {
    await using database = await testDatabase()
    using proxy = await postgresProxy(database)
    const { connectionString } = proxy
    const store = postgresLogStore({ connectionString, pieceBytes: 1 })
    await store.open('n1')
    await fill(store, 2)
    const [piece] = store.pieces(epoch, 1)
    const isKept = (): boolean => false
    proxy.arm({ fault: 'lateStatement', text: 'commit\0' })
    await expect(store.reclaim(epoch, piece!, keep(piece!, isKept))).rejects.toMatchObject({ code: 'unavailable' })
    await store.write([slot(3)])
    expect(store.pieces(epoch, 1)).toEqual([piece])
    await store.close()
  })

  it('is complete if its change was committed but the answer was lost', async () => {
    await using database = await testDatabase()
    using proxy = await postgresProxy(database)
    const { connectionString } = proxy
    const store = postgresLogStore({ connectionString, pieceBytes: MiB / 2 })
    await store.open('n1')
    await fill(store, 256)
    const [first, second] = store.pieces(epoch, 256)
    const isKept = (): boolean => false
    await store.reclaim(epoch, first!, keep(first!, isKept))
    proxy.arm({ fault: 'lostStatement', text: 'commit\0' }, { fault: 'lostAnswer', text: 'commit\0' })
    await expect(store.reclaim(epoch, second!, keep(second!, isKept))).rejects.toMatchObject({ code: 'unavailable' })
    expect(store.pieces(epoch, 256)[1]).toEqual(second)
    await store.reclaim(epoch, second!, keep(second!, isKept))
    expect(proxy.armed()).toBe(0)
    expect(store.pieces(epoch, 256)[0]).toEqual({ from: 1, to: second!.to, keptBytes: 0 })
    const [part] = await store.slices([{ epoch, index: second!.to, offset: 0, length: 10 }])
    expect(part).toBeUndefined()
    await store.close()
  })
})

it('does not keep parts of a slot that fails its checksum, because the damage could never be found again', async () => {
  await using database = await testDatabase()
  const { connectionString } = database
  const store = postgresLogStore({ connectionString, pieceBytes: MiB / 2 })
  onTestFinished(() => store.close())
  await store.open('n1')
  await fill(store, 200)
  const [piece] = store.pieces(epoch, 190)
  await run(connectionString, 'update synod_log.slots_1 set entry = set_byte(entry, 5, 255 - get_byte(entry, 5)) where index = 2')
  const keeping = async function* (...indexes: number[]): AsyncIterable<readonly KeptSlot[]> {
    yield indexes.map((index) => ({ index, parts: [{ offset: 0, length: eventBytes }] }))
  }
  await expect(store.reclaim(epoch, piece!, keeping(1, 2, 3))).rejects.toMatchObject({ code: 'damaged' })
  await store.reclaim(epoch, piece!, keeping(1, 3))
})
