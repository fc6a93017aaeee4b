/** Runs projections in Postgres against a real node in this process. */
import { setTimeout as sleep } from 'node:timers/promises'
import { queryObjects } from 'node:v8'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { connect, type Client } from '@synod/client'
import { testDatabase, type TestDatabase } from '@synod/local-servers'
import { postgresStore, project, type Projection, type ProjectionOptions } from '@synod/projections'
import { Pool, type PoolClient } from 'pg'
import { openSoloNode, type SoloNode } from '../connection/solo-node.ts'

type Booked = { readonly type: 'Booked'; readonly data: { readonly amount: number } }
type Options = ProjectionOptions<Booked, Booked, PoolClient>

let node: SoloNode
let database: TestDatabase
let pool: Pool
let client: Client<Booked>
beforeAll(async () => {
  node = await openSoloNode()
  database = await testDatabase()
  pool = new Pool({ connectionString: database.connectionString, max: 20 })
  client = connect({ nodes: [node.url] })
})
afterAll(async () => {
  await client.close()
  await pool.end()
  await database.drop()
  await node.close()
})

let projections = 0

/**
 * Returns the options for a new projection that lists booked amounts. Each such projection reads its own category of
 * streams.
 */
function booked(more: Partial<Options> = {}): Options {
  const name = `booked_${++projections}`
  return {
    client,
    store: postgresStore(pool),
    name,
    filter: { categories: [name] },
    create: ({ db, table }) => db.query(`create table ${table} (position bigint primary key, amount integer not null)`),
    handle: ({ position, data }, { db, table }) => db.query(`insert into ${table} values ($1, $2)`, [position, data.amount]),
    leaseMs: 60_000,
    ...more,
  }
}

async function book({ name }: Pick<Options, 'name'>, ...amounts: readonly number[]): Promise<bigint> {
  const { position } = await client.append(
    `${name}-1`,
    amounts.map((amount) => ({ type: 'Booked', data: { amount } })),
  )
  return position
}

async function amounts(table: string): Promise<readonly number[]> {
  return (await pool.query<{ amount: number }>(`select amount from ${table} order by position`)).rows.map(({ amount }) => amount)
}

/** Makes every statement of the projection store hang, until the result is disposed of. */
async function lockProjections(): Promise<AsyncDisposable> {
  const connection = await pool.connect()
  await connection.query('begin; lock table synod_projection')
  return { [Symbol.asyncDispose]: () => connection.query('rollback').then(() => connection.release()) }
}

test('reads see what was just written, from any instance', async () => {
  const options = booked()
  await using writer = project(options)
  const reader = project(options)
  writer.start()
  await reader.waitFor(await book(options, 1, 2))
  expect(await amounts(await reader.table())).toEqual([1, 2])
  // This position belongs to an event that does not pass the filter.
  await reader.waitFor(await book({ name: 'other' }, 3))
  await reader.waitFor(await book(options, 4))
  expect(await amounts(await reader.table())).toEqual([1, 2, 4])
  await expect.poll(() => reader.progress()).toMatchObject({ lag: 0, active: 0, live: 1, failures: 0 })
  expect(await writer.progress()).toMatchObject({ active: 1, live: 1 })
})

test('waiting does not end before the table exists, even if no event passes the filter', async () => {
  const position = await book({ name: 'other' }, 1)
  const { create, ...options } = booked()
  await using projection = project({ ...options, create: (target) => sleep(100).then(() => create?.(target)) })
  projection.start()
  await projection.waitFor(position)
  expect(await amounts(await projection.table())).toEqual([])
})

test('waiting fails when it times out', async () => {
  const options = booked()
  const position = await book(options, 1)
  await expect(project(options).waitFor(position, { signal: AbortSignal.timeout(50) })).rejects.toMatchObject({ name: 'TimeoutError' })
  const soon = AbortSignal.timeout(50)
  using _ = vi.spyOn(AbortSignal, 'timeout').mockReturnValueOnce(soon)
  const message = expect.stringContaining(`${options.name} has not reached position ${position} within 30 s`) as string
  await expect(project(options).waitFor(position)).rejects.toMatchObject({ name: 'TimeoutError', message })
})

test('waiting ends when its signal aborts, even while the database hangs', async () => {
  const projection = project(booked())
  await projection.table()
  await using _ = await lockProjections()
  const ending = new AbortController()
  const waiting = projection.waitFor(1n, { signal: ending.signal })
  ending.abort(new Error('enough'))
  await expect(waiting).rejects.toThrow('enough')
})

test('stopping times out while the database hangs, and can be repeated', async () => {
  const options = booked()
  await using projection = project(options)
  projection.start()
  await projection.waitFor(await book(options, 1))
  await using lock = new AsyncDisposableStack()
  lock.use(await lockProjections())
  using timeout = vi.spyOn(AbortSignal, 'timeout').mockReturnValueOnce(AbortSignal.abort())
  const message = expect.stringContaining(`${options.name} has not stopped within 30 s`) as string
  await expect(projection.stop()).rejects.toMatchObject({ name: 'TimeoutError', message })
  expect(timeout).toHaveBeenCalledWith(30_000)
  // The second call waits for the same hanging statement, and succeeds when the database answers.
  let isStopped = false
  const again = projection.stop().then(() => (isStopped = true))
  const blocked = `select from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'`
  await expect.poll(async () => (await pool.query(blocked)).rowCount).toBeGreaterThan(0)
  expect(isStopped).toBe(false)
  await lock.disposeAsync()
  await again
  expect(await projection.progress()).toMatchObject({ active: 0 })
})

test('waiting leaks no memory, even in an instance that never saves', async () => {
  const options = booked()
  const position = await book(options, 1)
  let polls = 0
  // Each call of `waitFor` has to wait once.
  const versions = async () => [{ version: 1, isLive: true, position: polls++ % 2 === 0 ? 0n : position }]
  const reader = project({ ...options, store: { acquire: async () => undefined, versions } })
  await reader.waitFor(position)
  const before = queryObjects(Promise, { format: 'count' })
  for (let round = 0; round < 200; round++) await reader.waitFor(position)
  expect(queryObjects(Promise, { format: 'count' }) - before).toBeLessThan(100)
  await reader.stop()
})

test('one instance is active, and another one takes over when it stops', async () => {
  // The other instances ask for the lease about four times within this period.
  const options = booked({ leaseMs: 4000 })
  await using instances = new Instances(options, 3)
  for (let round = 1; round <= 3; round++) {
    await instances.all[0]!.waitFor(await book(options, round))
    const active = await instances.active()
    expect(active.length).toBe(1)
    await active[0]!.stop()
  }
  expect(await amounts(await instances.all[0]!.table())).toEqual([1, 2, 3])
})

test('a projection that is started while it is stopping runs again, after its transaction has ended', async () => {
  const options = booked()
  const [begun, gate] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
  await using projection = project({
    ...options,
    async handle(event, target) {
      begun.resolve()
      await gate.promise
      await options.handle(event, target)
    },
  })
  projection.start()
  await book(options, 1)
  await begun.promise
  const stopping = projection.stop()
  projection.start()
  gate.resolve()
  await stopping
  await book(options, 2)
  await expect.poll(async () => amounts(await projection.table())).toEqual([1, 2])
  expect(await projection.progress()).toMatchObject({ active: 1, failures: 0 })
})

test('an event that cannot be handled is tried again, and those before it are saved', async () => {
  const errors: string[] = []
  let isBroken = true
  const options = booked({
    onError: ({ message }) => void errors.push(message),
    handle: ({ position, data: { amount } }, { db, table }) => {
      if (amount === 7 && isBroken) throw new Error('no account')
      return db.query(`insert into ${table} values ($1, $2)`, [position, amount])
    },
  })
  const last = await book(options, 1, 2, 3, 4, 5, 6, 7, 8, 9)
  await using projection = project(options)
  projection.start()
  await expect.poll(async () => amounts(await projection.table())).toEqual([1, 2, 3, 4, 5, 6])
  await expect.poll(() => projection.progress()).toMatchObject({ position: Number(last) - 3 })
  expect(errors[0]).toMatch(
    new RegExp(
      `^version 1 of the projection ${options.name} failed and starts again in \\d+ ms: position ${last - 2n} \\(Booked in .*\\): no account$`,
    ),
  )
  isBroken = false
  await projection.waitFor(last)
  expect(await amounts(await projection.table())).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9])
  expect((await projection.progress()).failures).toBe(errors.length)
})

test('a new version is built beside the old one, and replaces it when it has caught up', async () => {
  const options = booked()
  await using old = project(options)
  old.start()
  await old.waitFor(await book(options, 1, 2, 3))
  const gate = Promise.withResolvers<void>()
  await using next = project({
    ...options,
    version: 2,
    handle: async ({ position, data }, { db, table }) => {
      if (data.amount === 3) await gate.promise
      await db.query(`insert into ${table} values ($1, $2)`, [position, data.amount * 100])
    },
  })
  next.start()
  await expect.poll(() => next.progress()).toMatchObject({ active: 1, live: 0 })
  await next.waitFor(await book(options, 4))
  expect(await amounts(await next.table())).toEqual([1, 2, 3, 4])
  gate.resolve()
  await expect.poll(() => next.table()).toBe(`${options.name}_v2`)
  expect(await old.table()).toBe(`${options.name}_v2`)
  expect([await old.progress(), await next.progress()]).toMatchObject([{ live: 0 }, { live: 1 }])
  await old.waitFor(await book(options, 5))
  expect(await amounts(await next.table())).toEqual([100, 200, 300, 400, 500])
})

test('waitFor on a new version with a different filter waits for the live version to reach the position', async () => {
  const options = booked()
  const position = await book(options, 1)
  // The live version reaches the position at the third poll.
  let polls = 0
  const versions = async () => [{ version: 1, isLive: true, position: ++polls < 3 ? 0n : position }]
  const next = project({ ...options, version: 2, filter: { categories: ['none'] }, store: { acquire: async () => undefined, versions } })
  await next.waitFor(position)
  expect(polls).toBe(3)
})

test('a new version replaces one that is further ahead in another log', async () => {
  const options = booked()
  await using old = project(options)
  old.start()
  await old.waitFor(await book(options, 1, 2, 3))
  await old.stop()
  await using otherNode = await openSoloNode({ cluster: 'd40b7f92c6e1483a95f0e27b8c1a6d35' })
  await using other = connect<Booked>({ nodes: [otherNode.url] })
  await other.append(`${options.name}-1`, { type: 'Booked', data: { amount: 9 } })
  await using next = project({ ...options, client: other, version: 2 })
  next.start()
  await expect.poll(() => next.table()).toBe(`${options.name}_v2`)
  expect(await amounts(await next.table())).toEqual([9])
})

test('a projection that handled events which were later lost does not resume when the log grows past its position', async () => {
  const errors: Error[] = []
  const options = booked({ onError: (error) => void errors.push(error) })
  await using projection = project(options)
  projection.start()
  const position = await book(options, 1)
  await projection.waitFor(position)
  await projection.stop()
  // This is what a forced end leaves behind: the projection has seen two events that the log no longer has.
  const ahead = `update synod_projection set position = $2::text::bigint, checkpoint = $2 || substring(checkpoint from '@.*') where name = $1`
  await pool.query(ahead, [options.name, position + 2n])
  projection.start()
  await expect.poll(() => errors.length).toBeGreaterThan(0)
  await projection.stop()

  await book(options, 2, 3, 4)
  errors.length = 0
  await using restarted = project(options)
  restarted.start()
  await expect.poll(async () => errors.length > 0 || (await amounts(await restarted.table())).length > 1).toBe(true)
  expect(await amounts(await restarted.table())).toEqual([1])
  expect(errors[0]?.message).toContain(`the log has lost events that this projection had handled, up to position ${position + 2n}`)
})

test('a projection that was connected to another cluster by mistake can continue in its own cluster', async () => {
  const errors: Error[] = []
  const options = booked({ onError: (error) => void errors.push(error) })
  await using projection = project(options)
  projection.start()
  await projection.waitFor(await book(options, 1))
  await projection.stop()
  await using otherNode = await openSoloNode({ cluster: 'd40b7f92c6e1483a95f0e27b8c1a6d35' })
  await using other = connect<Booked>({ nodes: [otherNode.url] })
  await using astray = project({ ...options, client: other })
  astray.start()
  await expect.poll(() => errors.length).toBeGreaterThan(0)
  await astray.stop()
  projection.start()
  await projection.waitFor(await book(options, 2))
  expect(await amounts(await projection.table())).toEqual([1, 2])
})

test('a projection that is behind handles many events in one transaction', async () => {
  const options = booked()
  const count = 400
  await book(options, ...Array.from({ length: count }, (_, at) => at))
  const transactions = new Set<string>()
  await using projection = project({
    ...options,
    handle: async ({ position, data }, { db, table }) => {
      const { rows } = await db.query<{ id: string }>(`insert into ${table} values ($1, $2) returning pg_current_xact_id()::text as id`, [
        position,
        data.amount,
      ])
      transactions.add(rows[0]!.id)
    },
  })
  projection.start()
  await expect.poll(async () => (await amounts(await projection.table())).length).toBe(count)
  expect(transactions.size).toBeLessThan(count / 2)
  transactions.clear()
  for (let amount = 0; amount < 5; amount++) await projection.waitFor(await book(options, amount))
  expect(transactions.size).toBe(5)
})

test('a name that cannot be used in a table name is refused', () => {
  expect(() => project(booked({ name: 'seats; drop table users' }))).toThrow('the name of a projection')
  expect(() => project(booked({ version: 0 }))).toThrow('version must be a positive integer')
})

class Instances implements AsyncDisposable {
  readonly all: readonly Projection[]

  constructor(options: Options, count: number) {
    this.all = Array.from({ length: count }, () => project(options))
    for (const projection of this.all) projection.start()
  }

  async active(): Promise<readonly Projection[]> {
    const progress = await Promise.all(this.all.map((projection) => projection.progress()))
    return this.all.filter((_, at) => progress[at]!.active === 1)
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.all.map((projection) => projection.stop()))
  }
}
