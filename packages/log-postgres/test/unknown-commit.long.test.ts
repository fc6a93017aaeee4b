import { Readable } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'
import type { LogStore } from '@synod/log'
import { postgresLogStore } from '@synod/log-postgres'
import { temporaryPostgres, testDatabase, type TestDatabase } from '@synod/local-servers'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { postgresProxy, type PostgresProxy } from './postgres-proxy.ts'
import { contents, decided, entries, run, slot } from './store-fixture.ts'

describe('a write whose answer was lost', () => {
  let database: TestDatabase
  let proxy: PostgresProxy
  let store: LogStore
  const write = { text: 'synod_write' }

  const openStore = async (options: { statementTimeoutMs?: number; reconnectTimeoutMs?: number } = {}): Promise<LogStore> => {
    store = postgresLogStore({ connectionString: proxy.connectionString, ...options })
    await store.open('n1')
    await store.write([slot(1)])
    return store
  }

  beforeEach(async () => {
    database = await testDatabase()
    proxy = await postgresProxy(database)
  })
  afterEach(async () => {
    await store.close()
    proxy.close()
    await database.drop()
  })

  it('is acknowledged and not written again if it was committed', async () => {
    await openStore()
    proxy.arm({ fault: 'lostAnswer', ...write })
    await run(database.connectionString, countingTrigger)
    await Promise.all([store.write([slot(2)]), store.write([slot(3)])])
    expect(proxy.armed()).toBe(0)
    expect(store.counters()).toMatchObject({ unknown_commits: 1, unknown_commits_done: 1 })
    expect(await run(database.connectionString, 'select count(*)::int as rows from written')).toEqual([{ rows: 2 }])
    await store.write([slot(4)])
    expect(await contents(store)).toEqual(entries(4))
  })

  it('is written once if it never reached the server', async () => {
    await openStore()
    proxy.arm({ fault: 'lostStatement', ...write })
    await run(database.connectionString, countingTrigger)
    await Promise.all([store.write([slot(2)]), store.write([slot(3)])])
    expect(store.counters()).toMatchObject({ unknown_commits: 1, unknown_commits_done: 0 })
    expect(await run(database.connectionString, 'select count(*)::int as rows from written')).toEqual([{ rows: 2 }])
    await store.write([slot(4)])
    expect(await contents(store)).toEqual(entries(4))
  })

  it('sends later writes to the new table if it was a repair that moved the piece', async () => {
    await openStore()
    await store.write([{ op: 'decidedThrough', epoch: 1, index: 1 }])
    await run(database.connectionString, damagingTrigger('update'))
    proxy.arm({ fault: 'lostAnswer', text: 'commit\0' })
    const copy = { index: 1, header: new Uint8Array(0), entry: Buffer.from('entry 1') }
    await expect(store.repair(1, [copy])).rejects.toMatchObject({ code: 'unavailable' })
    await store.write([slot(2)])
    await store.close()
    store = postgresLogStore({ connectionString: database.connectionString })
    await store.open('n1')
    expect(await contents(store)).toEqual(entries(2))
  })

  it.each(['lostStatement', 'lostAnswer'] as const)(
    'loses no other write if it was a reclaim that split the last piece (%s)',
    async (fault) => {
      await openStore()
      await store.write([slot(2), decided(2)])
      proxy.arm({ fault, text: 'commit\0' })
      let [last, isOver] = [2, false]
      const reclaiming = store.reclaim(1, { from: 1, to: 1 }, Readable.from([])).finally(() => (isOver = true))
      const outcome = Promise.allSettled([reclaiming])
      while (!isOver) await store.write([slot(++last)])
      expect(await outcome).toMatchObject([fault === 'lostAnswer' ? { status: 'fulfilled' } : { reason: { code: 'unavailable' } }])
      await store.write([slot(++last)])
      await store.close()
      store = postgresLogStore({ connectionString: database.connectionString })
      const { setBack, epochs } = await store.open('n1')
      expect(setBack).toBeUndefined()
      expect(epochs[0]?.window).toHaveLength(last - 2)
    },
  )

  it('salvages the piece if it finds a damaged page, even if statements and answers are lost', async () => {
    await openStore()
    await run(database.connectionString, damagingTrigger('insert'))
    proxy.arm({ fault: 'lostStatement', text: 'savepoint' }, { fault: 'lostAnswer', text: 'commit\0' })
    await store.write([slot(2)])
    expect(proxy.armed()).toBe(0)
    await store.close()
    store = postgresLogStore({ connectionString: database.connectionString })
    await store.open('n1')
    expect(await contents(store)).toEqual(entries(2))
  })

  it.each(['lostStatement', 'lostAnswer'] as const)('stores reclaimed slots from a peer only once (%s)', async (fault) => {
    await openStore()
    await store.write([slot(5)])
    const kept = [1, 2].map((index) => ({ index, parts: [{ offset: 0, bytes: Uint8Array.of(index) }] }))
    for (const entry of kept) {
      proxy.arm({ fault, text: 'commit\0' })
      await store.writeKept(1, { from: entry.index, to: entry.index }, [entry])
      expect(proxy.armed()).toBe(0)
    }
    await store.write([slot(3)])
    expect(store.pieces(1, 2)).toEqual([{ from: 1, to: 2, keptBytes: 2 }])
    await store.close()
    store = postgresLogStore({ connectionString: database.connectionString })
    const { setBack, epochs } = await store.open('n1')
    expect(setBack).toBeUndefined()
    expect(epochs).toMatchObject([{ decidedThrough: 2, window: [{ index: 3 }, { index: 5 }] }])
    expect((await Array.fromAsync(store.readKept(1, 1, 2))).flat()).toEqual(kept)
  })

  it('has no effect if it reaches the server after it was written again', async () => {
    await openStore()
    proxy.arm({ fault: 'lateStatement', ...write })
    await store.write([slot(2), slot(3, 'to be cut')])
    await store.write([{ op: 'truncateFrom', epoch: 1, index: 3 }])
    await proxy.deliverLate()
    expect(await contents(store)).toEqual(entries(2))
    await store.write([slot(3)])
    expect(await contents(store)).toEqual(entries(3))
  })

  it('is written once even if statements and answers are lost again and again', async () => {
    await openStore()
    proxy.arm(
      { fault: 'lostStatement', ...write },
      { fault: 'lostStatement', text: 'for update' },
      { fault: 'lostStatement', ...write },
      { fault: 'lostAnswer', ...write },
      { fault: 'lostStatement', text: 'commit\0' },
      { fault: 'lostAnswer', text: 'commit\0' },
    )
    await store.write([slot(2)])
    expect(proxy.armed()).toBe(0)
    expect(store.counters()).toMatchObject({ unknown_commits: 1, unknown_commits_done: 1 })
    await store.write([slot(3)])
    expect(await contents(store)).toEqual(entries(3))
  })

  it('is resolved on a new connection after the timeout', async () => {
    await openStore({ statementTimeoutMs: 25_000 })
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
    onTestFinished(() => void vi.useRealTimers())
    proxy.arm({ fault: 'noAnswer', ...write })
    const writing = store.write([slot(2)])
    while ((await run(database.connectionString, 'select from synod_log.slots_1')).length < 2);
    vi.advanceTimersByTime(25_000).useRealTimers()
    await writing
    expect(store.counters()).toMatchObject({ unknown_commits: 1, unknown_commits_done: 1 })
    expect(await contents(store)).toEqual(entries(2))
  })

  it('may take as long on the new connection as on the old one', async () => {
    await openStore({ reconnectTimeoutMs: 200 })
    await run(
      database.connectionString,
      `create function slow() returns trigger language plpgsql as 'begin perform pg_sleep(0.3); return new; end';
      create trigger slow before insert on synod_log.slots_1 for each row execute function slow()`,
    )
    proxy.arm({ fault: 'lostStatement', ...write })
    await store.write([slot(2)])
    expect(await contents(store)).toEqual(entries(2))
  })

  it('keeps the fence row locked for at most ten seconds if Postgres has not noticed the loss', async () => {
    await openStore()
    await run(
      database.connectionString,
      `alter table synod_log.slots_1 add check (current_setting('idle_in_transaction_session_timeout')::interval between '1s' and '10s') not valid`,
    )
    await store.write([slot(2)])
    expect(await contents(store)).toEqual(entries(2))
  })

  it('is fenced if another process has taken the store over', async () => {
    await openStore()
    const other = postgresLogStore({ connectionString: database.connectionString })
    await other.open('n1')
    proxy.arm({ fault: 'lostStatement', ...write })
    await expect(store.write([slot(2)])).rejects.toMatchObject({ code: 'fenced' })
    await other.close()
  })

  it.each([
    ['does not blame another process if the database has lost the latest boot number', true],
    ['is not needed to notice that the database has lost the latest boot number', false],
  ])('%s', async (_, isLost) => {
    await openStore()
    await run(database.connectionString, 'update synod_log.fence set boot = boot - 1')
    if (isLost) proxy.arm({ fault: 'lostStatement', ...write })
    await expect(store.write([slot(2)])).rejects.toMatchObject({ code: 'damaged', message: expect.stringContaining('has lost data') })
    expect(proxy.armed()).toBe(0)
  })

  it('kills the store as unavailable if the server does not come back', async () => {
    await openStore({ reconnectTimeoutMs: 300 })
    proxy.arm({ fault: 'lostStatement', ...write })
    const lost = store.write([slot(2)])
    proxy.close()
    const behind = store.write([slot(3)])
    const [first, second] = await Promise.allSettled([lost, behind])
    expect(first).toMatchObject({ status: 'rejected', reason: { code: 'unavailable', message: expect.stringContaining('not be reached') } })
    expect(second).toMatchObject({ status: 'rejected', reason: { code: 'unavailable' } })
    await expect(store.write([slot(4)])).rejects.toMatchObject({ code: 'unavailable' })
    await expect(contents(store)).rejects.toMatchObject({ code: 'unavailable' })
  })

  it('is reported as too slow if the server accepts a new connection, but does not finish the write', async () => {
    await openStore()
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] })
    onTestFinished(() => void vi.useRealTimers())
    proxy.arm({ fault: 'slowStatement', ...write }, { fault: 'slowStatement', text: 'for update' })
    const outcome = Promise.allSettled([store.write([slot(2)])])
    for (const left of [1, 0]) {
      while (proxy.armed() > left) await sleep(1)
      vi.advanceTimersByTime(30_000)
    }
    const message = expect.stringContaining('Postgres did not finish a write within 30000 ms (statementTimeoutMs)')
    expect(await outcome).toMatchObject([{ reason: { code: 'unavailable', message } }])
  })

  it('kills the store as damaged if the database has forgotten acknowledged writes', async () => {
    await openStore()
    await store.write([slot(2)])
    await run(database.connectionString, 'update synod_log.fence set write_sequence = write_sequence - 1')
    await expect(store.write([slot(3)])).rejects.toMatchObject({ code: 'damaged' })
    await expect(store.write([slot(3)])).rejects.toMatchObject({ code: 'damaged' })
  })
})

it('a repair that cannot open its own connection leaves the writer connected', async () => {
  await using database = await testDatabase()
  const store = postgresLogStore({ connectionString: database.connectionString })
  onTestFinished(() => store.close())
  await store.open('n1')
  await store.write([slot(1)])
  await store.write([{ op: 'decidedThrough', epoch: 1, index: 1 }])
  const other = new URL(database.connectionString)
  const name = other.pathname.slice(1)
  other.pathname = '/postgres'
  await run(other.href, `alter database "${name}" allow_connections false`)
  const copy = { index: 1, header: new Uint8Array(0), entry: Buffer.from('entry 1') }
  await expect(store.repair(1, [copy])).rejects.toMatchObject({ code: 'unavailable' })
  await store.write([slot(2)])
  expect(store.counters()).toMatchObject({ reconnects: 0 })
})

it('the routine replacement of the write connection is not counted as a lost connection', async () => {
  await using database = await testDatabase()
  const store = postgresLogStore({ connectionString: database.connectionString, pieceBytes: 1000 })
  onTestFinished(() => store.close())
  await store.open('n1')
  for (let index = 1; index <= 70; index++) await store.write([slot(index, 'x'.repeat(1000))])
  expect(store.counters()).toMatchObject({ pieces_added: 70, reconnects: 0 })
})

describe('a failover to a standby that lacks the last commit', () => {
  it.each([
    ['a write', (store: LogStore) => store.write([slot(4, 'another vote')]), 4],
    ['a reclaim', (store: LogStore) => reclaim(store, 2), 2],
  ])('kills the store before anything is read, if that commit was %s', async (_, change, index) => {
    await using primary = await testDatabase()
    const options = { connectionString: primary.connectionString, pieceBytes: 50 }
    const first = postgresLogStore(options)
    await first.open('n1')
    await first.write([slot(1), slot(2), slot(3), slot(4), { op: 'decidedThrough', epoch: 1, index: 3 }])
    await reclaim(first, 1)
    await first.close()
    await using standby = await testDatabase(primary.database)
    await run(standby.connectionString, 'update synod_log.fence set boot = boot + 1')
    const store = postgresLogStore(options)
    await store.open('n1')
    await change(store)
    const server = primary.connectionString.replace(primary.database, 'postgres')
    await run(server, `drop database ${primary.database} with (force)`)
    await run(server, `alter database ${standby.database} rename to ${primary.database}`)
    await expect(store.slices([{ epoch: 1, index, offset: 0, length: 1 }])).rejects.toMatchObject({ code: 'damaged' })
    await expect(store.write([slot(5)])).rejects.toMatchObject({ code: 'damaged' })
    await store.close()
  })
})

describe('a server that fails under load', () => {
  it('a read is retried even if the loss of its connection is only noticed after the statement timeout', async () => {
    await using database = await testDatabase()
    const proxy = await postgresProxy(database)
    onTestFinished(() => proxy.close())
    const store = postgresLogStore({ connectionString: proxy.connectionString })
    await store.open('n1')
    await store.write([slot(1)])
    vi.useFakeTimers({ toFake: ['performance'] })
    onTestFinished(() => void vi.useRealTimers())
    proxy.arm({ fault: 'lostStatement', text: 'slots_' })
    const reading = contents(store)
    vi.advanceTimersByTime(30_000)
    expect(await reading).toEqual(entries(1))
    expect(store.counters()).toMatchObject({ read_retries: 1 })
    await store.close()
  })

  it('every write exists once and in order although the backends are killed again and again', async () => {
    await using database = await testDatabase()
    const store = postgresLogStore({ connectionString: database.connectionString })
    await store.open('n1')
    let kills = 0
    const killer = (async () => {
      while (kills < 15) {
        const rows = await run(
          database.connectionString,
          `select pg_terminate_backend(pid) from pg_stat_activity where datname = current_database() and application_name like 'synod-log%'`,
        )
        kills += rows.length > 0 ? 1 : 0
      }
    })()
    const written = await writeUntil(store, () => kills >= 15)
    await killer
    expect(await contents(store)).toEqual(entries(written))
    expect(store.counters().reconnects).toBeGreaterThan(0)
    await store.close()
  })

  it('writes wait for a server that is killed and restarted, and none is lost or duplicated', async () => {
    let server = await temporaryPostgres()
    const store = postgresLogStore({ connectionString: server.connectionString, reconnectTimeoutMs: 60_000 })
    await store.open('n1')
    let restarts = 0
    const breaker = (async () => {
      for (; restarts < 3; restarts++) {
        await store.write([]) // resolves once the server works again
        await server.kill()
        server = await server.restart()
      }
    })()
    const written = await writeUntil(store, () => restarts >= 3)
    await breaker
    expect(await contents(store)).toEqual(entries(written))
    await store.close()
    const next = postgresLogStore({ connectionString: server.connectionString })
    const { epochs } = await next.open('n1')
    expect(epochs[0]?.window.length).toBe(written)
    await next.close()
    await server.remove()
  }, 120_000)

  it('if the server is killed and the store gives up, the next owner finds every acknowledged write', async () => {
    let server = await temporaryPostgres()
    const store = postgresLogStore({ connectionString: server.connectionString, reconnectTimeoutMs: 200 })
    await store.open('n1')
    let acknowledged = 0
    const killed = Promise.withResolvers<void>()
    const writes = Array.from({ length: 2000 }, async (_, at) => {
      // The last write waits for the kill, because a busy machine may commit all the others in one batch.
      await (at === 1999 ? killed.promise : new Promise((resolve) => setTimeout(resolve, at / 4)))
      await store.write([slot(at + 1)])
      acknowledged++
      if (acknowledged === 200) killed.resolve(server.kill())
    })
    const results = await Promise.allSettled(writes)
    expect(results.find(({ status }) => status === 'rejected')).toMatchObject({ reason: { code: 'unavailable' } })
    await store.close()
    server = await server.restart()
    const next = postgresLogStore({ connectionString: server.connectionString })
    const { epochs, boot } = await next.open('n1')
    expect(boot).toBe(2)
    const found = epochs[0]?.window.map(({ index }) => index) ?? []
    expect(found.length).toBeGreaterThanOrEqual(acknowledged)
    expect(found).toEqual(found.map((_, at) => at + 1))
    await next.close()
    await server.remove()
  }, 120_000)
})

const countingTrigger = `
  create table written (index bigint);
  create function note() returns trigger language plpgsql as 'begin insert into written values (new.index); return new; end';
  create trigger note after insert or update on synod_log.slots_1 for each row execute function note()`

const damagingTrigger = (event: 'insert' | 'update'): string => `
  create function damaged() returns trigger language plpgsql as $$ begin raise data_corrupted; end $$;
  create trigger damaged before ${event} on synod_log.slots_1 for each row execute function damaged()`

/** Reclaims a piece that has one slot, and keeps the first byte of its entry. */
function reclaim(store: LogStore, index: number): Promise<void> {
  return store.reclaim(1, { from: index, to: index }, Readable.from([[{ index, parts: [{ offset: 0, length: 1 }] }]]))
}

/**
 * Runs ten writers until `isOver` returns true. Each waits for an answer before it writes again. Returns how many slots
 * were acknowledged.
 */
async function writeUntil(store: LogStore, isOver: () => boolean): Promise<number> {
  let next = 1
  const writer = async (): Promise<void> => {
    while (!isOver()) await store.write([slot(next++)])
  }
  await Promise.all(Array.from({ length: 10 }, writer))
  return next - 1
}

it.for([
  { what: 'a write', write: (store: LogStore) => store.write([slot(2)]) },
  { what: 'a reclaimed range', write: (store: LogStore) => store.writeKept(1, { from: 2, to: 3 }, []) },
])('$what still waits for the synchronous standby after its connection was terminated', async ({ write }) => {
  await using server = await temporaryPostgres({ settings: { wal_level: 'replica', max_wal_senders: '1' } })
  const { connectionString } = server
  const requireStandby = async (name: string): Promise<void> => {
    await run(connectionString, `alter system set synchronous_standby_names = '${name}'`)
    await run(connectionString, 'select pg_reload_conf()')
    await expect.poll(() => run(connectionString, 'show synchronous_standby_names')).toEqual([{ synchronous_standby_names: name }])
    await run(connectionString, 'checkpoint') // the checkpointer is the process that applies this setting
  }
  const waiting = "from pg_stat_activity where wait_event = 'SyncRep'"
  const store = postgresLogStore({ connectionString })
  await store.open('n1')
  await store.write([slot(1), decided(1)])
  await requireStandby('absent')
  const acknowledged = vi.fn()
  const writing = write(store).then(acknowledged)
  await expect.poll(() => run(connectionString, `select pg_terminate_backend(pid, 10000) ${waiting}`)).toHaveLength(1)
  await expect.poll(async () => acknowledged.mock.calls.length + (await run(connectionString, `select ${waiting}`)).length).toBe(1)
  expect.soft(acknowledged).not.toHaveBeenCalled()
  await requireStandby('')
  await writing
  await store.close()
})
