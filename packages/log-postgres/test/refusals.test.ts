import { StoreError, type LogStore } from '@synod/log'
import { postgresLogStore, store as factory } from '@synod/log-postgres'
import { freePort, temporaryPostgres, testDatabase, type TestDatabase } from '@synod/local-servers'
import pg from 'pg'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { contents, entries, run, slot } from './store-fixture.ts'

const genesis = {
  node: 'n1',
  incarnation: 'a'.repeat(32),
  configuration: {
    cluster: 'c'.repeat(32),
    epoch: 1,
    protocol: 'p',
    protocolOptions: '{}',
    voters: [{ node: 'n1', incarnation: 'a'.repeat(32) }],
  },
}

let database: TestDatabase
beforeAll(async () => {
  database = await testDatabase()
})
afterAll(() => database.drop())

const opened: LogStore[] = []
async function openOn(connectionString: string, options: { outstandingBytesMax?: number; schema?: string } = {}): Promise<LogStore> {
  const store = postgresLogStore({ connectionString, ...options })
  opened.push(store)
  await store.open('n1')
  return store
}
afterAll(() => Promise.all(opened.map((store) => store.close())))

/** Creates a role without any rights. It is dropped after the test, because all databases of a server share its roles. */
async function temporaryRole(): Promise<{ role: string; connectionString: string }> {
  const role = `r${Math.random().toString(36).slice(2)}`
  await run(database.connectionString, `create role ${role} login password 'p'`)
  onTestFinished(async () => {
    await run(database.connectionString, `drop owned by ${role} cascade; drop role ${role}`)
  })
  return { role, connectionString: `postgres://${role}:p@${database.host}:${database.port}/${database.database}` }
}

describe('unsafe settings', () => {
  it.each(['fsync', 'full_page_writes', 'synchronous_commit'])(
    '%s = off on the server is refused, and the error names the setting and the remedy',
    async (name) => {
      await using server = await temporaryPostgres({ settings: { [name]: 'off' } })
      await expect(openOn(server.connectionString)).rejects.toMatchObject({
        name: 'StoreError',
        code: 'unsafe_settings',
        message: expect.stringMatching(new RegExp(`${name} = off.*Set ${name} = on in postgresql.conf`)),
      })
      const unfounded = postgresLogStore({ connectionString: server.connectionString })
      await expect(unfounded.writeGenesis(genesis)).rejects.toMatchObject({ code: 'unsafe_settings' })
      await unfounded.close()
    },
  )

  it('settings that hide damage are refused', async () => {
    await using server = await temporaryPostgres({ settings: { data_sync_retry: 'on' } })
    await expect(openOn(server.connectionString)).rejects.toThrow(/data_sync_retry = on/)
  })

  it.each([
    ['synchronous_commit', 'off', 'database'],
    ['synchronous_commit', 'off', 'role'],
    ['synchronous_commit', 'off', 'role in database'],
    ['zero_damaged_pages', 'on', 'database'],
    ['ignore_checksum_failure', 'true', 'role'],
  ])('%s = %s set by the %s is refused', async (name, value, by) => {
    const role = `r${Math.random().toString(36).slice(2)}`
    await run(database.connectionString, `create role ${role} superuser login password 'p'`)
    const connectionString = `postgres://${role}:p@${database.host}:${database.port}/${database.database}`
    const on =
      by === 'database' ? `database ${database.database}` : by === 'role' ? `role ${role}` : `role ${role} in database ${database.database}`
    await run(database.connectionString, `alter ${on} set ${name} = ${value}`)
    await expect(openOn(connectionString)).rejects.toMatchObject({
      code: 'unsafe_settings',
      message: expect.stringMatching(new RegExp(`${name} = .*RESET ${name}`)),
    })
    // The setting is refused even if the current session overrides it, because the next session might not.
    await expect(openOn(`${connectionString}?options=-c%20${name}%3D${value === 'off' ? 'on' : 'off'}`)).rejects.toMatchObject({
      code: 'unsafe_settings',
    })
    await run(database.connectionString, `alter ${on} reset ${name}`)
    await openOn(connectionString, { schema: role })
  })

  it('synchronous_commit off in the connection string is refused', async () => {
    await expect(openOn(`${database.connectionString}?options=-c%20synchronous_commit%3Doff`)).rejects.toThrow(/connection string/)
  })

  it('a write still commits synchronously after synchronous_commit was turned off in its session', async () => {
    await using mine = await testDatabase()
    const store = await openOn(mine.connectionString)
    await store.write([slot(1)])
    await run(
      mine.connectionString,
      `create table seen (value text);
       create function note() returns trigger language plpgsql as $$ begin
         insert into seen values (current_setting('synchronous_commit'));
         perform set_config('synchronous_commit', 'off', false);
         return new;
       end $$;
       create trigger note after insert on synod_log.slots_1 for each row execute function note()`,
    )
    await store.write([slot(2)])
    await store.write([slot(3)])
    expect(await run(mine.connectionString, 'select value from seen')).toEqual([{ value: 'on' }, { value: 'on' }])
    await store.close()
  })

  it.each(['fsync', 'full_page_writes'])('if %s is switched off later, nothing more is written or acknowledged', async (name) => {
    await using mine = await testDatabase()
    // Change only what the session sees, because a reload cannot change settings that are on the server's command line.
    await run(
      mine.connectionString,
      `create schema fake;
       create table fake.settings (name text, value text);
       create function fake.current_setting(wanted text) returns text language sql volatile
         as $$ select coalesce((select value from fake.settings where name = wanted), pg_catalog.current_setting(wanted)) $$;
       create view fake.pg_settings as select name, fake.current_setting(name) as setting, source from pg_catalog.pg_settings where source <> 'default'`,
    )
    await run(mine.connectionString, `alter database ${mine.database} set search_path = fake, pg_catalog`)
    const store = await openOn(mine.connectionString)
    await store.write([slot(1)])
    await run(mine.connectionString, `insert into fake.settings values ('${name}', 'off')`)
    const refused = { code: 'unsafe_settings', message: expect.stringContaining(`${name} = off`) }
    await expect(store.write([slot(2)])).rejects.toMatchObject(refused)
    await expect(store.write([slot(3)])).rejects.toMatchObject(refused)
    await run(mine.connectionString, 'delete from fake.settings')
    expect(await contents(await openOn(mine.connectionString))).toEqual(entries(1))
    await Promise.all(opened.splice(0).map((each) => each.close()))
  })

  it('a server that is too old is refused before the store is founded', async () => {
    await using mine = await testDatabase()
    await run(
      mine.connectionString,
      `create schema fake; create view fake.pg_settings as select name, case name when 'server_version_num' then '110005' else setting end as setting, source from pg_catalog.pg_settings;
       alter database ${mine.database} set search_path = fake, pg_catalog`,
    )
    const store = postgresLogStore({ connectionString: mine.connectionString })
    onTestFinished(() => store.close())
    await expect(store.writeGenesis(genesis)).rejects.toMatchObject({
      code: 'unsafe_settings',
      message: expect.stringMatching(/version 11.*15 or newer/),
    })
  })

  it('a store warns if pages have no checksums, but still opens', async () => {
    await using mine = await testDatabase()
    // A server without checksums would need its own initdb. So this test only makes the database report that it has
    // none.
    await run(
      mine.connectionString,
      `create schema fake; create view fake.pg_settings as select name, case name when 'data_checksums' then 'off' else setting end as setting, source from pg_catalog.pg_settings`,
    )
    await run(mine.connectionString, `alter database ${mine.database} set search_path = fake, pg_catalog`)
    const warnings: string[] = []
    const store = factory.create({ options: { connectionString: mine.connectionString }, warn: (message) => warnings.push(message) })
    await store.open('n1')
    expect(warnings).toEqual([expect.stringContaining('pg_checksums --enable')])
    await store.close()
    const quiet = factory.create({
      options: { connectionString: database.connectionString, schema: 'quiet' },
      warn: (message) => warnings.push(message),
    })
    await quiet.open('n1')
    expect(warnings.length).toBe(1)
    await quiet.close()
  })
})

describe('damage', () => {
  it.each([
    ['an entry', `update s.slots_1 set entry = 'x' where index = 2`],
    ['a header', `update s.slots_1 set header = 'x' where index = 2`],
    ['the index of a row', `update s.slots_1 set index = 4 where index = 2`],
  ])('to %s is detected, and the damaged data is never returned', async (_, statement) => {
    const schema = `damaged_${Math.random().toString(36).slice(2)}`
    const store = await openOn(database.connectionString, { schema })
    await store.write([slot(1), slot(2), slot(3)])
    await run(database.connectionString, statement.replace('s.slots_1', `${schema}.slots_1`))
    await expect(contents(store)).rejects.toMatchObject({ name: 'StoreError', code: 'damaged' })
    await store.write([slot(2), { op: 'truncateFrom', epoch: 1, index: 4 }, slot(3)])
    expect(await contents(store)).toEqual(entries(3))
    await run(database.connectionString, statement.replace('s.slots_1', `${schema}.slots_1`))
    const next = postgresLogStore({ connectionString: database.connectionString, schema })
    expect((await next.open('n1')).setBack).toMatch(/damaged/)
    expect(await contents(next)).toEqual(['1: entry 1', '3: entry 3'])
    await next.close()
  })

  it.each([
    ['a value', `update s.meta set value = 'x'`],
    ['the genesis record', `update s.genesis set record = replace(record, 'n1', 'n2')`],
    ['the fence row', 'delete from s.fence'],
  ])('to %s keeps the store from opening again', async (_, statement) => {
    const schema = `damaged_${Math.random().toString(36).slice(2)}`
    const unfounded = postgresLogStore({ connectionString: database.connectionString, schema })
    await unfounded.writeGenesis(genesis)
    await unfounded.close()
    const store = await openOn(database.connectionString, { schema })
    await store.write([{ op: 'meta', epoch: 1, key: 'promised', value: new Uint8Array([1]) }])
    await run(database.connectionString, statement.replace('s.', `${schema}.`))
    await expect(openOn(database.connectionString, { schema })).rejects.toMatchObject({ code: 'damaged' })
  })
})

describe('other refusals', () => {
  it('bug 6: a full disk kills the store, but its contents are intact', async () => {
    const schema = 'full' // also a keyword of SQL
    const store = await openOn(database.connectionString, { schema })
    await store.write([slot(1)])
    await run(
      database.connectionString,
      `create function fill() returns trigger language plpgsql as 'begin if new.index = 3 then raise exception ''could not extend file'' using errcode = ''53100''; end if; return new; end';
       create trigger fill before insert on "full".slots_1 for each row execute function fill()`,
    )
    await expect(store.write([slot(2), slot(3)])).rejects.toMatchObject({ name: 'StoreError', code: 'disk_full' })
    await expect(store.write([slot(4)])).rejects.toMatchObject({ code: 'disk_full' })
    const next = await openOn(database.connectionString, { schema })
    expect(await contents(next)).toEqual(entries(1))
  })

  it('the schema of a newer build is refused', async () => {
    const schema = 'newer'
    await openOn(database.connectionString, { schema })
    await run(database.connectionString, `insert into newer.migration (name, timestamp) values ('0999_future', '')`)
    await expect(openOn(database.connectionString, { schema })).rejects.toMatchObject({
      code: 'unknown_version',
      message: expect.stringContaining('0999_future'),
    })
  })

  it('a role that may not create the schema gets an error with the statement to run, and needs no other rights', async () => {
    const { role, connectionString } = await temporaryRole()
    const schema = 'granted'
    await expect(openOn(connectionString, { schema })).rejects.toMatchObject({
      code: 'invalid_options',
      message: expect.stringContaining('CREATE SCHEMA "granted" AUTHORIZATION <role>'),
    })
    await run(database.connectionString, `CREATE SCHEMA "granted" AUTHORIZATION ${role}`)
    const store = await openOn(connectionString, { schema })
    await store.write([slot(1)])
    expect(await contents(store)).toEqual(entries(1))
  })

  it('a schema owned by another role is refused as early as `genesis`, which a node calls first', async () => {
    const { connectionString } = await temporaryRole()
    await run(database.connectionString, 'create schema of_another_role')
    const store = postgresLogStore({ connectionString, schema: 'of_another_role' })
    opened.push(store)
    await expect(store.genesis()).rejects.toMatchObject({
      code: 'invalid_options',
      message: expect.stringContaining('must own the schema of_another_role'),
    })
  })

  it.each([
    ['of_read_side', `migration (name, timestamp) as values ('0001_events', '')`],
    ['with_other_migrations', 'migration (id integer, name text)'],
    ['with_same_name', 'meta (id integer)'],
  ])('the schema %s is refused, because it contains unrelated tables', async (schema, table) => {
    await run(database.connectionString, `create schema ${schema}; create table ${schema}.${table}`)
    await expect(openOn(database.connectionString, { schema })).rejects.toMatchObject({
      code: 'invalid_options',
      message: expect.stringContaining('set the option "schema"'),
    })
  })

  it('too many outstanding bytes kill the store', async () => {
    const store = await openOn(database.connectionString, { schema: 'bounded', outstandingBytesMax: 1000 })
    const writes = await Promise.allSettled(Array.from({ length: 20 }, (_, at) => store.write([slot(at + 1, 'x'.repeat(100))])))
    expect(writes.at(-1)).toMatchObject({
      status: 'rejected',
      reason: { code: 'unavailable', message: expect.stringContaining('outstandingBytesMax') },
    })
    await expect(store.write([slot(1)])).rejects.toMatchObject({ code: 'unavailable' })
  })

  it('a missing server or database and a wrong password are errors', async () => {
    const nobody = `postgres://u:p@127.0.0.1:${await freePort()}/d`
    await expect(openOn(nobody)).rejects.toMatchObject({ name: 'StoreError', code: 'unavailable' })
    await expect(openOn(database.connectionString.replace(database.password, 'wrong'))).rejects.toMatchObject({ code: 'unavailable' })
    await expect(openOn(`${database.connectionString}_not`)).rejects.toMatchObject({ code: 'unavailable' })
  })

  it.each([
    [undefined, 'options'],
    [{}, 'connectionString'],
    [{ connectionString: 'mysql://x' }, 'connectionString'],
    [{ connectionString: 'postgres://x:99999/synod' }, 'connectionString'],
    [{ connectionString: 'postgres://x:5432,y:5432/synod' }, 'connectionString'],
    [{ connectionString: 'postgres://x', colour: 'red' }, 'colour'],
    [{ connectionString: 'postgres://x', schema: 'Robert"); drop table' }, 'schema'],
    [{ connectionString: 'postgres://x', readConnectionsMax: 1 }, 'readConnectionsMax'],
    [{ connectionString: 'postgres://x', pieceBytes: 0.5 }, 'pieceBytes'],
    [{ connectionString: 'postgres://x', statementTimeoutMs: 2 ** 31 }, 'statementTimeoutMs'],
  ])('the error for the options %j names %s', (options, named) => {
    expect(() => factory.create({ options })).toThrow(StoreError)
    expect(() => factory.create({ options })).toThrow(
      expect.objectContaining({ code: 'invalid_options', message: expect.stringContaining(named) }),
    )
  })

  it('the options may name a socket instead of a host', async () => {
    await factory.create({ options: { connectionString: 'postgres://synod@/synod?host=/run/postgresql' } }).close()
  })

  it('processes that open an empty database at the same time get different boot numbers', async () => {
    await using mine = await testDatabase()
    const stores = Array.from({ length: 5 }, () => postgresLogStore({ connectionString: mine.connectionString }))
    const boots = (await Promise.all(stores.map((store) => store.open('n1')))).map(({ boot }) => boot)
    expect(boots.toSorted((left, right) => left - right)).toEqual([1, 2, 3, 4, 5])
    await Promise.all(stores.map((store) => store.close()))
  })
})

it('a new store opens while another application in the database creates and drops tables', async () => {
  await using mine = await testDatabase()
  const other = new pg.Client({ connectionString: mine.connectionString })
  await other.connect()
  await other.query('set synchronous_commit = off')
  const opening = new AbortController()
  const churn = async (): Promise<void> => {
    for (let at = 1; !opening.signal.aborted; at++) await other.query(`create table t${at} (a int); drop table if exists t${at - 1}`)
  }
  const churning = churn()
  try {
    for (const schema of ['a', 'b', 'c', 'd']) await (await openOn(mine.connectionString, { schema })).close()
  } finally {
    opening.abort()
    await churning
    await other.end()
  }
})

it('writes that are called together share a transaction', async () => {
  const store = await openOn(database.connectionString, { schema: 'grouped' })
  await Promise.all(Array.from({ length: 64 }, (_, at) => store.write([slot(at + 1)])))
  expect(store.counters()).toMatchObject({ writes: 64, transactions: 1, rows_written: 64 })
  expect(store.counters().storage_bytes).toBeGreaterThan(0)
})
