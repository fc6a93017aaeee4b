import { once } from 'node:events'
import { createServer, connect, type AddressInfo } from 'node:net'
import { termOf, type ReadSide } from '@synod/events'
import { positionsOf } from '@synod/events/conformance'
import { postgresReadSide, readSide } from '@synod/events-postgres'
import { temporaryPostgres, testDatabase } from '@synod/local-servers'
import pg from 'pg'
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { cellsOf, everything, flush, other, term } from './flushes.ts'

const opened: ReadSide[] = []
afterEach(async () => {
  for (const side of opened.splice(0)) await side.close()
})

/** Checks that the read side has the postings and cells of exactly this many flushes. */
async function expectFlushes(side: ReadSide, flushes: number): Promise<void> {
  expect(await positionsOf(side, term, everything)).toEqual(Array.from({ length: flushes * 3 }, (_, at) => at + 1))
  expect(await positionsOf(side, other, everything)).toHaveLength(flushes * 2)
  expect(await side.cells('', '', 10)).toEqual(cellsOf(flushes).filter(({ value }) => flushes > 0 && value !== null))
}

async function opening() {
  const { connectionString } = await testDatabase()
  const side = postgresReadSide({ connectionString, reconnectTimeoutMs: 10_000 })
  opened.push(side)
  const failures: Error[] = []
  await side.open('s', (error) => failures.push(error))
  const another = () => {
    const next = postgresReadSide({ connectionString })
    opened.push(next)
    return next
  }
  return { side, another, failures, connectionString, sql: (statement: string) => query(connectionString, statement) }
}

async function query(connectionString: string, statement: string): Promise<readonly Record<string, unknown>[]> {
  const client = new pg.Client({ connectionString })
  await client.connect()
  try {
    return (await client.query<Record<string, unknown>>(statement)).rows
  } finally {
    await client.end()
  }
}

/**
 * A proxy between a client and Postgres. On request, it forwards one more statement and then closes the connection
 * instead of returning the answer. It can also hold a statement back and close only the client's side, or ignore a
 * statement.
 */
async function answerEatingProxy(target: string) {
  const url = new URL(target)
  const [port, host] = [Number(url.port), url.hostname]
  let [awaited, eaten] = [undefined as string | undefined, 0]
  let toHold: string | undefined
  let toIgnore: { readonly statement: string; readonly onIgnored: () => void } | undefined
  let deliverHeld: (() => Promise<unknown>) | undefined
  const server = createServer((client) => {
    const upstream = connect(port, host)
    let [eating, holding] = [false, false]
    client.on('data', (data) => {
      if (toIgnore !== undefined && data.includes(toIgnore.statement)) return toIgnore.onIgnored()
      if (toHold !== undefined && data.includes(toHold)) {
        ;[holding, toHold] = [true, undefined]
        deliverHeld = () => once(upstream.end(data), 'close')
        return void client.destroy()
      }
      if (awaited !== undefined && data.includes(awaited)) [eating, awaited] = [true, undefined]
      upstream.write(data)
    })
    upstream.on('data', (data) => {
      if (!eating) return void client.write(data)
      eaten++
      client.destroy()
    })
    for (const [socket, other] of [
      [client, upstream],
      [upstream, client],
    ] as const) {
      socket.on('error', () => {}) // 'close' follows
      socket.on('close', () => holding || other.destroy())
    }
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  url.host = `127.0.0.1:${(server.address() as AddressInfo).port}`
  return {
    connectionString: url.href,
    eatAnswerTo: (statement: string) => void (awaited = statement),
    eaten: () => eaten,
    holdBack: (statement: string) => void (toHold = statement),
    ignore: (statement: string) => new Promise<void>((onIgnored) => (toIgnore = { statement, onIgnored })),
    deliverHeld: () => deliverHeld!(),
    [Symbol.asyncDispose]: async () => void server.close(),
  }
}

const cut = `select pg_terminate_backend(pid, 5000) from pg_stat_activity where application_name like 'synod-events%' and datname = current_database()`

describe('a Postgres read side', () => {
  test('continues when its connections are cut', async () => {
    const { side, sql } = await opening()
    await side.flush(flush(1))
    expect(await side.streamEvents(1, 0, 1)).toHaveLength(2)
    await sql(cut)
    expect(await side.streamEvents(1, 0, 1)).toHaveLength(2)
    await side.flush(flush(2))
    expect(await side.streamEvents(1, 0, 3)).toHaveLength(4)
  })

  test('continues when a new connection is lost before it was used', async () => {
    const { connectionString } = await testDatabase()
    await using proxy = await answerEatingProxy(connectionString)
    const side = postgresReadSide({ connectionString: proxy.connectionString })
    opened.push(side)
    await side.open('s')
    await side.flush(flush(1))
    await query(connectionString, cut)
    const uncaught: unknown[] = []
    const onUncaught = (error: unknown): void => void uncaught.push(error)
    process.prependListener('uncaughtException', onUncaught)
    proxy.eatAnswerTo('plan_cache_mode')
    expect(await side.streamEvents(1, 0, 1)).toHaveLength(2)
    process.off('uncaughtException', onUncaught)
    expect(proxy.eaten()).toBe(1)
    expect(uncaught).toEqual([])
  })

  test('flushes only once if the answer to COMMIT was lost', async () => {
    const { connectionString } = await testDatabase()
    await using proxy = await answerEatingProxy(connectionString)
    const side = postgresReadSide({ connectionString: proxy.connectionString })
    opened.push(side)
    await side.open('s')
    await side.flush(flush(1))
    proxy.eatAnswerTo('commit')
    await side.flush(flush(2))
    expect(proxy.eaten()).toBe(1)
    await side.flush(flush(3))
    expect(await query(connectionString, 'select sum(count)::int as events from synod_events.runs')).toEqual([{ events: 9 }])
    await expectFlushes(side, 3)
  })

  test('is unavailable if the connection is lost while a snapshot is released', async () => {
    const { connectionString } = await testDatabase()
    await using proxy = await answerEatingProxy(connectionString)
    const side = postgresReadSide({ connectionString: proxy.connectionString })
    opened.push(side)
    await side.open('s')
    const snapshot = await side.takeSnapshot(async () => {})
    proxy.eatAnswerTo('drop table')
    await expect(snapshot.release()).rejects.toMatchObject({ code: 'unavailable' })
  })

  test('is not fenced by a late statement of an earlier attempt to open it', async () => {
    const { side, another, connectionString } = await opening()
    await side.close()
    await using proxy = await answerEatingProxy(connectionString)
    const abandoned = postgresReadSide({ connectionString: proxy.connectionString })
    opened.push(abandoned)
    proxy.holdBack('boot + 1')
    await expect(abandoned.open('s')).rejects.toMatchObject({ code: 'unavailable' })
    const next = another()
    await next.open('s')
    await proxy.deliverHeld()
    await next.flush(flush(1))
    await expectFlushes(next, 1)
  })

  test.each([
    ['a flush', 'commit', (side: ReadSide) => side.flush(flush(1))],
    ['a read', 'cells', (side: ReadSide) => side.cells('', '', 1)],
  ])('retries %s if its lost connection is only detected after the statement timeout', async (_, statement, run) => {
    const { connectionString } = await testDatabase()
    await using proxy = await answerEatingProxy(connectionString)
    const side = postgresReadSide({ connectionString: proxy.connectionString })
    opened.push(side)
    await side.open('s')
    vi.useFakeTimers({ toFake: ['performance'] })
    onTestFinished(() => void vi.useRealTimers())
    proxy.eatAnswerTo(statement)
    const running = run(side)
    vi.advanceTimersByTime(30_000)
    await running
    expect(proxy.eaten()).toBe(1)
  })

  test('continues when Postgres has not noticed that the connection of a flush is lost', async () => {
    const { side: first, connectionString } = await opening()
    await first.close()
    await using proxy = await answerEatingProxy(connectionString)
    const side = postgresReadSide({ connectionString: proxy.connectionString, statementTimeoutMs: 1000 })
    opened.push(side)
    await side.open('s')
    proxy.holdBack('commit\0')
    await side.flush(flush(1))
    expect(side.counters().read_side_flush_retries).toBeGreaterThan(0)
    await expectFlushes(side, 1)
  })

  test('aborts a snapshot if Postgres does not answer, but not if a page takes a long time to handle', async () => {
    const { connectionString } = await testDatabase()
    await using proxy = await answerEatingProxy(connectionString)
    const side = postgresReadSide({ connectionString: proxy.connectionString })
    opened.push(side)
    await side.open('s')
    await side.flush(flush(1))
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
    onTestFinished(() => void vi.useRealTimers())
    const ignored = proxy.ignore('.cells (key, value) to stdout')
    const taking = side.takeSnapshot(async () => void vi.advanceTimersByTime(30_000))
    await Promise.race([ignored, taking])
    vi.advanceTimersByTime(30_000)
    await expect(taking).rejects.toMatchObject({ code: 'unavailable', message: expect.stringContaining('statementTimeoutMs') })
  })

  test.each(['read', 'flush', 'snapshot'] as const)(
    'refuses all use if a %s finds that Postgres has lost unsynced flushes',
    async (first) => {
      const { side, failures, sql } = await opening()
      await side.flush(flush(1))
      await side.flush(flush(2))
      await sql(`update synod_events.mark set slot = 1, position = 3`)
      await sql(cut)
      const calls = {
        read: () => side.streamsNamed(['one']),
        flush: () => side.flush(flush(3)),
        snapshot: () => side.takeSnapshot(async () => {}),
      }
      for (const call of [calls[first], ...Object.values(calls)]) {
        await expect(call()).rejects.toMatchObject({ code: 'flushes_lost', message: expect.stringContaining('had not synced') })
        expect(failures).toMatchObject([{ code: 'flushes_lost' }])
      }
    },
  )

  test('names the row that is damaged', async () => {
    const { side, sql } = await opening()
    for (let n = 1; n <= 3; n++) await side.flush(flush(n))
    await sql(
      `delete from synod_events.runs where stream = 1 and revision = 2; delete from synod_events.slots where slot = 2; delete from synod_events.streams where number = 2`,
    )
    await expect(side.streamEvents(1, 2, 5)).rejects.toMatchObject({
      code: 'damaged',
      message: expect.stringContaining('stream 1 is missing revision 2'),
    })
    for (const damage of [`'\\x'`, `substring(places from 1 for 5)`, `places || '\\x00'`, `set_byte(places, 0, 9)`]) {
      await sql(`update synod_events.runs set places = ${damage} where stream = 1 and revision = 4`)
      await expect(side.streamEvents(1, 4, 5)).rejects.toMatchObject({
        code: 'damaged',
        message: expect.stringContaining('cannot be decoded'),
      })
    }
    await expect(side.slotsHolding(2, 8)).rejects.toMatchObject({ code: 'damaged', message: expect.stringContaining('slot 3') })
    await expect(side.slotsHolding(5, 5)).rejects.toMatchObject({ code: 'damaged' })
    await expect(side.streamsNumbered([1, 2])).rejects.toMatchObject({ code: 'damaged', message: expect.stringContaining('stream 2') })
  })

  test('refuses the schema of a newer build', async () => {
    const { side, another, sql } = await opening()
    await side.close()
    await sql(`insert into synod_events.migration (name, timestamp) values ('0009_later', '')`)
    const again = another()
    await expect(again.open('s')).rejects.toMatchObject({ code: 'unknown_version' })
  })

  test('keeps nothing of a flush that fails at its end', async () => {
    const { side, another, sql } = await opening()
    await side.flush(flush(1))
    await sql('alter table synod_events.mark add constraint refused check (slot < 2)')
    await expect(side.flush(flush(2))).rejects.toMatchObject({ code: 'unavailable' })
    await sql('alter table synod_events.mark drop constraint refused')
    const again = another()
    expect(await again.open('s')).toEqual(flush(1).to)
    await expectFlushes(again, 1)
    await again.flush(flush(2))
    await expectFlushes(again, 2)
  })

  test('names the term whose postings are damaged', async () => {
    const { side, sql } = await opening()
    for (let n = 1; n <= 3; n++) await side.flush(flush(n))
    const damages = [
      `positions = '\\x'`,
      `positions = '\\x01'`,
      `positions = '\\x0182'`,
      `positions = '\\x01028000'`,
      `positions = '\\x0100'`,
      `positions = '\\x020202'`,
      `count = 0`,
      `count = 4`,
      `first = 5`,
    ]
    const hex = Buffer.from(other, 'latin1').toString('hex')
    const row = `where term = decode('${hex}', 'hex') and last = 6`
    for (const damage of damages) {
      await sql(`update synod_events.postings set ${damage} ${row}`)
      await expect(positionsOf(side, other, everything)).rejects.toMatchObject({
        code: 'damaged',
        message: expect.stringContaining(hex),
      })
      await sql(`update synod_events.postings set first = 4, count = 2, positions = '\\x0102' ${row}`)
      expect(await positionsOf(side, other, everything)).toHaveLength(6)
    }
  })

  test('finds positions that are far apart, and reads only the rows it needs for a common term', async () => {
    const { side, sql } = await opening()
    const positions = [1, 2, 130, 2 ** 31, 2 ** 32 + 5, 2 ** 53 - 2]
    const far = termOf('tag', 'far')
    await side.flush({ ...flush(1), postings: [{ term: far, positions }] })
    expect(await positionsOf(side, far, everything)).toEqual(positions)
    expect(await positionsOf(side, far, { ...everything, from: 3, to: 2 ** 32, backward: true })).toEqual([2 ** 31, 130])
    // To read ten positions of a common term, the read side needs only some of the term's rows. So damage to a later
    // row does not matter.
    for (let n = 2; n <= 200; n++) await side.flush(flush(n))
    await sql(`update synod_events.postings set positions = '' where count = 2 and last between 150 and 200`)
    expect(await positionsOf(side, other, { ...everything, limit: 10 })).toHaveLength(10)
    expect(await positionsOf(side, other, { ...everything, limit: 10, backward: true })).toHaveLength(10)
    expect(await positionsOf(side, other, { ...everything, to: 100 })).toHaveLength(65)
    await expect(positionsOf(side, other, { ...everything, limit: 150 })).rejects.toMatchObject({ code: 'damaged' })
  })

  test('continues at its mark after the server was killed', async () => {
    await using server = await temporaryPostgres()
    const side = postgresReadSide({ connectionString: server.connectionString })
    await side.open('s')
    for (let n = 1; n <= 20; n++) await side.flush(flush(n))
    await server.kill()
    await using again = await server.restart()
    const next = postgresReadSide({ connectionString: again.connectionString })
    const mark = await next.open('s')
    expect(mark).toEqual(flush(mark.slot + 1).from)
    if (mark.slot > 0) expect(await next.streamEvents(1, 0, mark.slot * 2 - 1)).toHaveLength(mark.slot * 2)
    await expectFlushes(next, mark.slot)
    await next.flush(flush(mark.slot + 1))
    await expect(side.flush(flush(21))).rejects.toMatchObject({ code: 'fenced' })
    await side.close()
    await next.close()
  })

  test.each([
    undefined,
    {},
    { connectionString: 'mysql://x' },
    { connectionString: 'postgres://x', schema: 'A;' },
    { connectionString: 'postgres://x', readConnectionsMax: 0 },
    { connectionString: 'postgres://x', other: 1 },
  ])('options %o are refused', (options) => {
    expect(() => readSide.create({ options })).toThrow(expect.objectContaining({ code: 'invalid_options' }))
  })
})

test('a snapshot is restored however long its statistics take', async () => {
  const { side } = await opening()
  await side.flush(flush(1))
  const pages: Uint8Array[] = []
  const snapshot = await side.takeSnapshot(async (page) => void pages.push(page.slice()))
  const { connectionString } = await testDatabase()
  const restored = postgresReadSide({ connectionString, statementTimeoutMs: 2_000 })
  opened.push(restored)
  const restoration = await restored.restore('a'.repeat(64), snapshot.header, 's')
  for (const page of pages) await restoration.add(page)
  // Take a lock that blocks only ANALYZE.
  const holder = new pg.Client({ connectionString })
  await holder.connect()
  await holder.query('begin; lock table synod_events.slots in share update exclusive mode')
  const finished = restoration.finish()
  finished.catch(() => {}) // awaited below
  // The read side opens a connection each time it checks whether ANALYZE is still running. Wait for a third check,
  // because it could wrongly give up on ANALYZE after two.
  const connecting = vi.spyOn(pg.Client.prototype, 'connect')
  onTestFinished(() => connecting.mockRestore())
  await Promise.race([finished, vi.waitUntil(() => connecting.mock.calls.length >= 3, 50_000)])
  await holder.end()
  await finished
  await restoration.close()
  await snapshot.release()
  expect(await restored.open('s')).toEqual(flush(1).to)
  await expectFlushes(restored, 1)
})

test('the read side opens and takes snapshots while a dump holds the pages of an earlier snapshot', async () => {
  const { side, another, connectionString, sql } = await opening()
  await side.flush(flush(1))
  await side.takeSnapshot(async () => {})
  await side.close()
  // pg_dump holds this lock on every table until it ends.
  const dump = new pg.Client({ connectionString })
  await dump.connect()
  await using _ = { [Symbol.asyncDispose]: () => dump.end() }
  await dump.query('begin; lock table synod_events.snapshot_pages in access share mode')
  const again = another()
  await again.open('s')
  await again.flush(flush(2))
  const pages: Uint8Array[] = []
  const snapshot = await again.takeSnapshot(async (page) => void pages.push(page))
  expect(await Promise.all(pages.map((_page, pageNumber) => snapshot.page(pageNumber)))).toEqual(pages)
  await dump.query('commit')
  await snapshot.release()
  expect(await sql(`select from pg_tables where tablename = 'snapshot_pages'`)).toEqual([])
})

async function restoreAndOpen(side: ReadSide, header: Uint8Array, pages: readonly Uint8Array[]): Promise<void> {
  const restoration = await side.restore('a'.repeat(64), header, 's')
  for (const page of pages) await restoration.add(page)
  await restoration.finish()
  await restoration.close()
  await side.open('s')
}

test('a snapshot is restored while a dump holds the tables', async () => {
  const { side, another, connectionString, sql } = await opening()
  await side.flush(flush(1))
  const pages: Uint8Array[] = []
  const { header } = await side.takeSnapshot(async (page) => void pages.push(page))
  await side.flush(flush(2))
  await side.close()
  // This setting shortens the wait for the lock.
  await sql(`alter database ${new URL(connectionString).pathname.slice(1)} set deadlock_timeout = 10`)
  const dump = new pg.Client({ connectionString })
  await dump.connect()
  await using _ = { [Symbol.asyncDispose]: () => dump.end() }
  await dump.query('begin; lock table synod_events.slots in access share mode')
  const restored = another()
  await restoreAndOpen(restored, header, pages)
  await expectFlushes(restored, 1)
})

test('the defaults of a database do not break flushes, snapshots or restorations', async () => {
  const { connectionString, database } = await testDatabase()
  await query(connectionString, `alter database ${database} set default_transaction_read_only = on`)
  const [side, restored] = [postgresReadSide({ connectionString }), postgresReadSide({ connectionString, schema: 'restored' })]
  opened.push(side, restored)
  await side.open('s')
  await side.flush(flush(1))
  await side.sync?.()
  const pages: Uint8Array[] = []
  const { header } = await side.takeSnapshot(async (page) => void pages.push(page))
  await restoreAndOpen(restored, header, pages)
  await expectFlushes(restored, 1)
})

test('the schema of the log is refused, and the error does not blame another build', async () => {
  const { connectionString } = await testDatabase()
  await query(connectionString, `create schema synod; create table synod.migration (name, timestamp) as values ('0001_log', '')`)
  const side = postgresReadSide({ connectionString, schema: 'synod' })
  opened.push(side)
  await expect(side.open('s')).rejects.toMatchObject({
    code: 'invalid_options',
    message: expect.stringMatching(/^the Postgres read side .*set the option "schema"/),
  })
})

test('a database that admits no connections for a while is unavailable, and the error does not blame the schema', async () => {
  const { connectionString, host, port, database } = await testDatabase()
  const role = `role_of_${database}`
  await query(connectionString, `create role ${role} login password 'p'; revoke connect on database ${database} from public`)
  onTestFinished(async () => {
    await query(connectionString, `drop role ${role}`)
  })
  const side = postgresReadSide({ connectionString: `postgres://${role}:p@${host}:${port}/${database}` })
  opened.push(side)
  await expect(side.open('s')).rejects.toMatchObject({ code: 'unavailable' })
})

test('a read side that refuses another node names both nodes', async () => {
  const { connectionString } = await testDatabase()
  const sideOf = (node: string) => {
    const side = readSide.create({ options: { connectionString }, node })
    opened.push(side)
    return side
  }
  const own = sideOf('n1')
  await own.open('s')
  const { header } = await own.takeSnapshot(async () => {})
  await expect(sideOf('n2').open('s')).rejects.toThrow('belongs to n1, but this is n2')
  await expect(sideOf('n2').restore('one', header, 's')).rejects.toThrow('belongs to n1, but this is n2')
})

test('the name of the schema may be a keyword of SQL', async () => {
  const { connectionString } = await testDatabase()
  const side = postgresReadSide({ connectionString, schema: 'user' })
  opened.push(side)
  await side.open('s')
  await side.flush(flush(1))
  await expectFlushes(side, 1)
})

test('a Postgres with unsafe settings is refused, because it may not be the one that holds the log', async () => {
  const { side } = await opening()
  const { header } = await side.takeSnapshot(async () => {})
  const { connectionString, database } = await testDatabase()
  await query(connectionString, `alter database ${database} set zero_damaged_pages = on`)
  const unsafe = postgresReadSide({ connectionString })
  opened.push(unsafe)
  const refused = { name: 'ReadSideError', code: 'unsafe_settings', message: expect.stringContaining('RESET zero_damaged_pages') }
  await expect(unsafe.open('s')).rejects.toMatchObject(refused)
  await expect(unsafe.restore('a'.repeat(64), header, 's')).rejects.toMatchObject(refused)
})

test('Postgres probes an idle connection within a minute, so that a failed machine does not keep its locks for hours', async () => {
  const { side, sql } = await opening()
  await sql(`alter table synod_events.slots add check (current_setting('tcp_keepalives_idle')::integer between 1 and 60)`)
  await side.flush(flush(1))
  await expectFlushes(side, 1)
})

test('a flush does not revisit dropped keys that a long transaction, such as a snapshot, can still see', async () => {
  await using database = await testDatabase()
  const { connectionString } = database
  const side = postgresReadSide({ connectionString })
  await side.open('')
  const other = new pg.Client({ connectionString })
  await other.connect()
  await other.query('begin isolation level repeatable read; select')
  const flushes = 10
  for (let n = 1; n <= flushes; n++) {
    const key = { sequence: n, principal: '', key: `key ${n}`, digest: new Uint8Array(16), answer: Uint8Array.of(1) }
    await side.flush({ ...flush(n), keys: [key], keysDropped: n })
  }
  // A backend reports its statistics at the latest when it ends.
  await side.close()
  await other.query('commit')
  const statistics = `select idx_scan::int as scans, idx_tup_read::int as read from pg_stat_user_indexes where indexrelname = 'keys_pkey'`
  const found = async () => (await other.query<{ scans: number; read: number }>(statistics)).rows[0]!
  await expect.poll(async () => (await found()).scans).toBeGreaterThanOrEqual(flushes)
  const { read } = await found()
  await other.end()
  expect(read).toBeLessThan(2 * flushes)
})

test('slotsAt looks up only its own slots, even if its plan was made for an empty table', async () => {
  await using database = await testDatabase()
  const { connectionString } = database
  const side = postgresReadSide({ connectionString })
  await side.open('')
  const other = new pg.Client({ connectionString })
  await other.connect()
  // A restoration ends with this statement.
  await other.query('analyze synod_events.slots')
  await side.flush(flush(1))
  await side.slotsAt([1])
  const [flushes, reads] = [100, 20]
  for (let n = 2; n <= flushes; n++) await side.flush(flush(n))
  for (let count = 0; count < reads; count++) await side.slotsAt([3 * flushes])
  // A backend reports its statistics at the latest when it ends.
  await side.close()
  await expect.poll(async () => (await other.query('select from pg_stat_activity where datname = current_database()')).rowCount).toBe(1)
  const { rows } = await other.query<{ read: number }>(
    `select sum(idx_tup_read)::int as read from pg_stat_user_indexes where relname = 'slots'`,
  )
  await other.end()
  expect(rows[0]?.read).toBeGreaterThan(reads)
  expect(rows[0]?.read).toBeLessThan(10 * reads)
})
