/**
 * Runs a group of eight consumers over 1,000 streams on real nodes. Consumers and leaders are killed (kill -9), and
 * events are rejected and parked. Every event must be handled. Within each generation, the events of a stream must be
 * handled in order. No acknowledged event may be parked, and no event may be skipped. To run the full-length test:
 *
 *   SYNOD_GROUP_EVENTS=40000 npx -y pnpm@12 test:long apps/event-store/test/e2e/groups.long.test.ts
 */
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { connect, type Client } from '@synod/client'
import { KilledProcesses } from '../fixtures/killed-processes.ts'
import { startCluster } from '../fixtures/local-cluster.ts'
import { readEverywhere, type ReadEvent } from './client.ts'

const events = Number(process.env.SYNOD_GROUP_EVENTS ?? 4_000)
const consumers = 8
const streams = 1_000
const group = 'billing'
const consumerKillMs = 1_500
const leaderKillMs = 8_000

interface Delivery {
  readonly generation: number
  readonly position: number
  readonly stream: string
  readonly revision: number
}

/** Collects the lines that the consumers print. The lines of each consumer are in order. */
class ConsumerOutput {
  readonly deliveries: Delivery[] = []
  readonly acknowledged = new Set<number>()
  readonly parked = new Set<number>()

  line(text: string): void {
    const [kind, ...words] = text.split(' ')
    if (kind === 'a') this.acknowledged.add(Number(words[0]))
    else if (kind === 'p') this.parked.add(Number(words[0]))
    else if (kind === 'd' && words.length === 5) {
      const [generation, position, stream = '', revision] = words
      this.deliveries.push({ generation: Number(generation), position: Number(position), stream, revision: Number(revision) })
    }
  }
}

test(`${consumers} consumers handle ${events} events of ${streams} streams in order`, { timeout: 180_000 + events * 10 }, async () => {
  await using cluster = await startCluster()
  await using client = connect({ nodes: cluster.urls })
  await client.groups.put(group, { filter: { categories: ['account'] }, partitions: 32, ackDeadlineMs: 4_000, attemptsMax: 20 })
  const output = new ConsumerOutput()
  const names = Array.from({ length: consumers }, (_, number) => `c${number}`)
  const program = join(import.meta.dirname, '..', 'fixtures', 'group-consumer.ts')
  await using running = new KilledProcesses(
    program,
    names.map((name) => [group, name, ...cluster.urls]),
    (line) => output.line(line),
  )
  const begun = performance.now()
  let last: number | undefined
  const appending = appendAll(client).then((position) => (last = position))
  let [kills, leaderKills] = [0, 0]
  let [nextKill, nextLeaderKill] = [begun + consumerKillMs, begun + leaderKillMs / 2]
  // `until` ignores errors, because a node may be down. So a failure is saved here, and thrown after `until` returns.
  let failure: Error | undefined
  await cluster.until('the group to settle everything', 120_000 + events * 10, async () => {
    const now = performance.now()
    if (now > nextKill) {
      nextKill = now + consumerKillMs
      kills++
      running.killOne()
    }
    if (now > nextLeaderKill && (last === undefined || leaderKills === 0)) {
      const leader = await cluster.leader()
      await cluster.kill(leader)
      leaderKills++
      await cluster.waitReady([leader])
      nextLeaderKill = performance.now() + leaderKillMs
    }
    const { settled, parked } = await client.groups.get(group)
    // Replay parked events before they pile up, because the group stops when `parkedMax` events are parked.
    if (Number(settled) < (last ?? Infinity) && parked < 500) return undefined
    if (parked === 0) return true
    failure = await acknowledgedAndParked(client, output)
    if (failure !== undefined) return true
    await client.groups.replay(group)
    return undefined
  })
  if (failure !== undefined) throw failure
  await appending
  const seconds = Math.round((performance.now() - begun) / 1000)
  await running[Symbol.asyncDispose]()

  const stored = (await readEverywhere(cluster)).filter(({ type }) => type === 'Booked')
  expect(stored.length).toBe(events)
  const delivered = new Set(output.deliveries.map(({ position }) => position))
  expect(stored.filter(({ position }) => !delivered.has(position))).toEqual([])
  checkOrder(output.deliveries, new Map(stored.map((event) => [event.position, event])))
  expect(output.parked.size).toBeGreaterThan(0)
  if (process.env.SYNOD_GROUP_EVENTS !== undefined)
    console.log(
      JSON.stringify({
        events,
        deliveries: output.deliveries.length,
        acknowledged: output.acknowledged.size,
        parked: output.parked.size,
        kills,
        leaderKills,
        seconds,
      }),
    )
})

/** Returns an error for the first event that is both acknowledged and parked. */
async function acknowledgedAndParked(client: Client, output: ConsumerOutput): Promise<Error | undefined> {
  const acknowledged = new Set(output.acknowledged)
  for await (const { event, reason } of client.groups.parked(group))
    if (acknowledged.has(Number(event.position))) return new Error(`position ${event.position} was acknowledged, and is parked: ${reason}`)
  return undefined
}

/**
 * Checks that each stream's events are delivered in order within a generation, ignoring redeliveries. Also checks that
 * the deliveries match the stored events.
 */
function checkOrder(deliveries: readonly Delivery[], stored: ReadonlyMap<number, ReadEvent>): void {
  const last = new Map<string, number>()
  const known = new Set<string>()
  for (const { generation, position, stream, revision } of deliveries) {
    const event = stored.get(position)
    if (event?.stream !== stream || event.revision !== revision)
      throw new Error(`position ${position} was delivered as ${stream} ${revision}`)
    if (known.has(`${generation} ${position}`)) continue
    known.add(`${generation} ${position}`)
    const before = last.get(`${generation} ${stream}`) ?? -1
    if (revision < before) throw new Error(`${stream} ${revision} came after ${before} in generation ${generation}`)
    last.set(`${generation} ${stream}`, revision)
  }
}

/** Appends all events, spread over the streams, with other events in between. Returns the last position. */
async function appendAll(client: Client): Promise<number> {
  const lanes = 32
  let last = 0n
  await Promise.all(
    Array.from({ length: lanes }, async (_, lane) => {
      for (let n = lane; n < events; n += lanes) {
        const { position } = await client.append(`account-${n % streams}`, { type: 'Booked', data: { n } })
        if (position > last) last = position
        if (n % 10 === 0) await client.append('other', { type: 'Noise', data: {} })
      }
    }),
  )
  return Number(last)
}
