/**
 * Two instances of a projection and two of a reactor handle events while processes are killed at random (kill -9): the
 * instances, and every tenth time also the leader. Every row must be right, and each event must have caused at least
 * one effect, always with the same idempotency key. To run the full-length test, which takes minutes:
 *
 *   SYNOD_PROJECTED_EVENTS=100000 SYNOD_INSTANCE_KILLS=100 npx -y pnpm@12 test:long apps/event-store/test/projections
 */
import { randomInt } from 'node:crypto'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { connect, type Client } from '@synod/client'
import { testDatabase } from '@synod/local-servers'
import { Pool } from 'pg'
import { KilledProcesses } from '../fixtures/killed-processes.ts'
import { startCluster } from '../fixtures/local-cluster.ts'
import { fold, type Placed } from './placed-orders.ts'

const events = Number(process.env.SYNOD_PROJECTED_EVENTS ?? 2_000)
const kills = Number(process.env.SYNOD_INSTANCE_KILLS ?? 6)
const streams = 500
const leaderEvery = 10
const restMsMax = 1_000

test(`all ${events} events are handled while instances are killed ${kills} times`, { timeout: 180_000 + events * 10 }, async () => {
  await using cluster = await startCluster()
  await using database = await testDatabase()
  await using client = connect<Placed>({ nodes: cluster.urls })
  const pool = new Pool({ connectionString: database.connectionString })
  await pool.query('create table effect (key uuid not null, position bigint not null)')
  const parts = ['projection', 'reactor', 'projection', 'reactor']
  await using instances = new KilledProcesses(
    join(import.meta.dirname, 'shop-instance.ts'),
    parts.map((part) => [part, database.connectionString, ...cluster.urls]),
  )
  const begun = performance.now()
  let [leaderKills, handled] = [0, 0]
  let recovery = Promise.resolve()
  for (let kill = 0; kill < kills; kill++) {
    await appendOrders(client, Math.floor((events * kill) / kills), Math.floor((events * (kill + 1)) / kills))
    // Wait for progress first. Otherwise, on a busy machine, the instances would be killed before they had started.
    await cluster.until('an instance that makes progress', 120_000, async () => {
      const now = await countHandled(pool)
      if (now <= handled) return undefined
      handled = now
      return true
    })
    await sleep(randomInt(restMsMax))
    instances.killOne()
    if (kill % leaderEvery !== 0) continue
    await recovery
    const leader = await cluster.leader()
    await cluster.kill(leader)
    leaderKills++
    recovery = cluster.waitReady([leader])
  }
  await recovery
  const killedFor = performance.now() - begun

  const expected = await foldOrders(client)
  const rows = (): Promise<Map<string, readonly [number, number]>> => readRows(pool)
  await cluster.until('every row', 120_000 + events * 5, async () => (total(await rows()) >= events ? true : undefined))
  expect(await rows()).toEqual(expected)
  const { parked } = await cluster.until('every effect', 120_000 + events * 5, async () => {
    const status = await client.groups.get('mails')
    return status.lag === 0n ? status : undefined
  })
  expect(parked).toBe(0)
  const { rows: effects } = await pool.query<{ attempts: number; events: number; keys: number; pairs: number }>(
    `select count(*)::int as attempts, count(distinct position)::int as events, count(distinct key)::int as keys,
      count(distinct (key, position))::int as pairs from effect`,
  )
  expect(effects[0]).toMatchObject({ events, keys: events, pairs: events })
  const seconds = (milliseconds: number): number => Math.round(milliseconds / 1000)
  if (process.env.SYNOD_PROJECTED_EVENTS !== undefined)
    console.log(
      JSON.stringify({
        ...effects[0],
        kills,
        leaderKills,
        killedForSeconds: seconds(killedFor),
        seconds: seconds(performance.now() - begun),
      }),
    )
  await instances[Symbol.asyncDispose]()
  await pool.end()
})

/** Appends the orders with these numbers, several at a time. */
async function appendOrders(client: Client<Placed>, from: number, to: number): Promise<void> {
  const numbers = Array.from({ length: to - from }, (_, at) => from + at)
  await Promise.all(numbers.map((n) => client.append(`order-${n % streams}`, { type: 'Placed', data: { n } })))
}

/** Reads the stored events and returns, for each stream, the number of events and the result of `fold`. */
async function foldOrders(client: Client<Placed>): Promise<Map<string, readonly [number, number]>> {
  const folded = new Map<string, readonly [number, number]>()
  for await (const { stream, data } of client.readAll({ filter: { categories: ['order'] } })) {
    const [count, old] = folded.get(stream) ?? [0, 0]
    folded.set(stream, [count + 1, fold(old, data.n)])
  }
  expect(total(folded)).toBe(events)
  return folded
}

/** Returns a number that grows with each event that an instance has handled. */
async function countHandled(pool: Pool): Promise<number> {
  const { rows } = await pool.query<{ handled: number }>(
    'select ((select count(*) from effect) + (select position from synod_projection))::int as handled',
  )
  return rows[0]?.handled ?? 0
}

async function readRows(pool: Pool): Promise<Map<string, readonly [number, number]>> {
  const { rows } = await pool.query<{ stream: string; events: number; fold: number }>('select * from orders_v1')
  return new Map(rows.map((row) => [row.stream, [row.events, row.fold]]))
}

function total(rows: ReadonlyMap<string, readonly [number, number]>): number {
  return [...rows.values()].reduce((sum, [count]) => sum + count, 0)
}
