/** Damages pages in the middle of the log of one node, while all three nodes are stopped. */
import { closeSync, openSync, readdirSync, readFileSync, statSync, writeSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { startCluster, type LocalCluster } from '../fixtures/local-cluster.ts'
import { append, follow, readAll, readEverywhere, requireAcknowledged, type Acknowledged } from './client.ts'

const events = 800
const pageBytes = 8192
const text = 'said in an event '.repeat(60)

let cluster: LocalCluster
beforeAll(async () => void (cluster = await startCluster()), 120_000)
afterAll(() => cluster?.remove(), 60_000)

/** Returns the database files that hold the log. No other files contain the text of the events. */
function logFiles(id: string): readonly string[] {
  const base = join(cluster.data, id, 'postgres', 'base')
  const files = readdirSync(base, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile())
  return files.map(({ parentPath, name }) => join(parentPath, name)).filter((path) => readFileSync(path).includes(text))
}

/** Damages some pages and returns their number. */
function damage(path: string): number {
  const pages = statSync(path).size / pageBytes
  const damaged = [0.2, 0.4, 0.41, 0.6].map((part) => Math.floor(pages * part))
  const file = openSync(path, 'r+')
  for (const page of damaged) writeSync(file, Buffer.alloc(64, 0xa5), 0, 64, page * pageBytes + 4000)
  closeSync(file)
  return new Set(damaged).size
}

test('a node with a damaged disk still serves every event, reports the damage, and loses nothing', { timeout: 180_000 }, async () => {
  const acknowledged: Acknowledged[] = []
  const lanes = Array.from({ length: 8 }, async (_, lane) => {
    for (let n = 0; n < events / 8; n++) acknowledged.push(await append(cluster, `lane-${lane}`, { n, text }))
  })
  await Promise.all(lanes)
  const before = await readEverywhere(cluster)
  await cluster.stop()
  const damaged = logFiles('n2').map(damage)
  expect(Math.max(...damaged)).toBeGreaterThan(2)
  await cluster.start()

  const read = await cluster.until('every event from n2', 30_000, () => readAll(cluster.url('n2')))
  expect(read).toEqual(before)
  requireAcknowledged(read, acknowledged)
  const followed = await follow(`${cluster.url('n2')}/events/subscription?from=0`, (seen) => seen.some(({ event }) => event === 'caughtUp'))
  expect(followed.filter(({ event }) => event === 'event')).toHaveLength(events)

  await expect
    .poll(async () => (await cluster.describe('n1')).nodes.map(({ why }) => why))
    .toEqual([
      undefined,
      expect.stringMatching(/^\d+ slots? of its log (was|were) found damaged and fetched again from its peers: check its disk$/),
      undefined,
    ])
  const metrics = await (await fetch(`${cluster.operatingUrl('n2')}/metrics`)).text()
  const [, repaired] = /^synod_repaired_slots_total (\d+)$/m.exec(metrics) ?? []
  expect(Number(repaired)).toBeGreaterThan(0)

  // The node takes part again, and the repaired pages are still there after the next start.
  acknowledged.push(await append(cluster, 'after', 1))
  await cluster.stop()
  await cluster.start()
  requireAcknowledged(await readEverywhere(cluster), acknowledged)
  await expect.poll(async () => (await cluster.describe('n1')).nodes.map(({ why }) => why)).toEqual([undefined, undefined, undefined])
})
