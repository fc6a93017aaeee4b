/**
 * Takes backups while clients append, and restores one as a new cluster, which must have the same events. A backup must
 * not slow down appends by much. That can only be measured with many events, on an otherwise idle machine. Backups
 * should not share a disk with the databases, so name a folder on a different disk:
 *
 *   SYNOD_BACKUP_EVENTS=1000000 SYNOD_BACKUP_FOLDER=/dev/shm npx -y pnpm@12 exec vitest run --mode long apps/event-store/test/operations/backup-under-load.long.test.ts
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createHistogram, type RecordableHistogram } from 'node:perf_hooks'
import { setTimeout as sleep } from 'node:timers/promises'
import { connect, type Client } from '@synod/client'
import { testDatabase } from '@synod/local-servers'
import { afterAll, expect, test } from 'vitest'
import { jsonLines, runSynod } from '../command-line/run-synod.ts'
import { appendSamples, sampleSettings } from './sample-history.ts'
import { ThreeMachines } from './three-machines.ts'

const isMeasured = process.env.SYNOD_BACKUP_EVENTS !== undefined
const events = Number(process.env.SYNOD_BACKUP_EVENTS ?? 10_000)
const rounds = isMeasured ? 3 : 1
const quietMilliseconds = isMeasured ? 20_000 : 500
const appendsPerSecond = isMeasured ? 200 : 50
const eventsAtOnce = 50

const folder = mkdtempSync(join(process.env.SYNOD_BACKUP_FOLDER ?? tmpdir(), 'synod-backup-load-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

async function fill(client: Client): Promise<void> {
  let next = 0
  const write = async (): Promise<void> => {
    while (next < events) {
      const first = next
      next += eventsAtOnce
      const some = Array.from({ length: eventsAtOnce }, (_, at) => ({
        type: `Measured${at % 7}`,
        data: { value: first + at, filling: 'x'.repeat(150) },
        metadata: { source: 'test' },
        tags: [`room-${first % 1000}`],
      }))
      await client.append(`sensor-${(first / eventsAtOnce) % 5000}`, some)
    }
  }
  await Promise.all(Array.from({ length: 16 }, write))
}

/** Appends at a steady rate, whether or not the earlier appends have been answered. */
class SteadyLoad {
  /**
   * Records the latency of each append in microseconds, measured from the time at which the append was due to be sent.
   */
  histogram: RecordableHistogram = createHistogram()
  readonly #running: Promise<void>
  #isOver = false

  constructor(client: Client) {
    this.#running = this.#run(client)
  }

  /** Returns the latencies of the appends that complete while `during` runs. */
  async measure(during: () => Promise<unknown>): Promise<RecordableHistogram> {
    const histogram = (this.histogram = createHistogram())
    await during()
    return histogram
  }

  async stop(): Promise<void> {
    this.#isOver = true
    await this.#running
  }

  async #run(client: Client): Promise<void> {
    const pending = new Set<Promise<void>>()
    for (let due = performance.now(), n = 0; !this.#isOver; due += 1000 / appendsPerSecond, n++) {
      const wait = due - performance.now()
      if (wait > 0) await sleep(wait)
      const dueAt = due
      const append = client.append(`load-${n % 100}`, { type: 'Loaded', data: n }).then(() => {
        this.histogram.record(Math.max(1, Math.round((performance.now() - dueAt) * 1000)))
        pending.delete(append)
      })
      pending.add(append)
    }
    await Promise.all(pending)
  }
}

const milliseconds = (histogram: RecordableHistogram, share: number): number => histogram.percentile(share) / 1000

async function backUp(machines: ThreeMachines, to: string): Promise<{ position: number; bytes: number; seconds: number }> {
  const { code, out, err } = await runSynod(['backup', to, '--json'], [machines.url('n1')])
  expect([code, err]).toEqual([0, ''])
  return jsonLines(out)[0] as { position: number; bytes: number; seconds: number }
}

async function pageOf(machines: ThreeMachines, from: number, last: number): Promise<string> {
  const limit = Math.min(4096, last - from + 1)
  return (await fetch(`${machines.url('n1')}/events?from=${from}&limit=${limit}&consistency=local`)).text()
}

/** Compares the text of all events up to a position, and returns the number of those events. */
async function expectSameEvents(one: ThreeMachines, other: ThreeMachines, last: number): Promise<number> {
  let count = 0
  for (let from = 1; from <= last;) {
    const [expected, found] = await Promise.all([pageOf(one, from, last), pageOf(other, from, last)])
    if (found !== expected) expect(JSON.parse(found)).toEqual(JSON.parse(expected))
    const page = (JSON.parse(expected) as { events: { position: number }[] }).events
    if (page.length === 0) break
    count += page.filter(({ position }) => position <= last).length
    from = page.at(-1)!.position + 1
  }
  return count
}

test('a backup under load has all events up to its position', { timeout: 1_200_000 }, async () => {
  await using original = await ThreeMachines.prepare()
  original.drawIds()
  for (const id of original.ids) {
    expect(await original.init(id)).toMatchObject({ code: 0 })
    original.start(id)
  }
  await original.ready(...original.ids)
  await using client = connect({ nodes: original.ids.map((id) => original.url(id)) })
  await appendSamples(client)
  await fill(client)
  const settings = await sampleSettings(original.url('n1'))

  const load = new SteadyLoad(client)
  await sleep(quietMilliseconds) // the databases still write what was appended before
  // Each backup gets its own folder, because deleting the previous backup would delay the nodes' writes.
  const figures: Record<string, number>[] = []
  let path = folder
  let newest = { position: 0, bytes: 0, seconds: 0 }
  for (let round = 1; round <= rounds; round++) {
    const quiet = await load.measure(() => sleep(quietMilliseconds))
    path = join(folder, String(round))
    const busy = await load.measure(async () => (newest = await backUp(original, path)))
    const figure = {
      MiB: Math.round(newest.bytes / 2 ** 20),
      seconds: newest.seconds,
      'p50 without': milliseconds(quiet, 50),
      'p50 with': milliseconds(busy, 50),
      'p99 without': milliseconds(quiet, 99),
      'p99 with': milliseconds(busy, 99),
    }
    console.log(`backup ${round} of position ${newest.position}: ${JSON.stringify(figure)}`)
    figures.push(figure)
  }
  const later = await backUp(original, path)
  await load.stop()
  console.log(`the next backup has ${later.position - newest.position} more events: ${later.bytes} bytes, ${later.seconds} s`)

  await using restored = await ThreeMachines.prepare(testDatabase, ['n1'])
  const begun = performance.now()
  expect(await restored.run('n1', 'restore', path, '--new')).toMatchObject({ code: 0 })
  const restoredAt = performance.now()
  restored.start('n1')
  await restored.ready('n1')
  const seconds = (from: number, to = performance.now()): string => `${((to - from) / 1000).toFixed(1)} s`
  console.log(`restored on one node in ${seconds(begun, restoredAt)}, and ready ${seconds(restoredAt)} later`)
  await using newClient = connect({ nodes: [restored.url('n1')] })
  expect((await newClient.append('new', { type: 'New', data: 1 })).position).toBe(BigInt(later.position + 1))
  const count = await expectSameEvents(original, restored, later.position)
  console.log(`${count} events are the same`)
  expect(count).toBeGreaterThan(events)
  expect(await sampleSettings(restored.url('n1'))).toEqual(settings)

  if (!isMeasured) return
  const total = (key: string): number => figures.reduce((sum, each) => sum + (each[key] ?? 0), 0)
  expect(total('p99 with') / total('p99 without')).toBeLessThanOrEqual(1.5)
  expect(later.bytes).toBeLessThan(newest.bytes / 2)
})
