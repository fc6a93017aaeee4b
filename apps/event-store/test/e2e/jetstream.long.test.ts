import { globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { runSynod } from '../command-line/run-synod.ts'
import { LocalCluster, startCluster } from '../fixtures/local-cluster.ts'
import { appendInBackground, readEverywhere, requireAcknowledged, type Acknowledged } from './client.ts'

const data = mkdtempSync(join(tmpdir(), 'synod-sequencer-'))
let cluster: LocalCluster

beforeAll(async () => {
  const options = ['--consensus', '@synod/consensus-jetstream']
  cluster = new LocalCluster({ data, arguments: options, environment: { NATS_URL: '' } })
  await cluster.start()
}, 120_000)
afterAll(async () => {
  await cluster?.remove()
  rmSync(data, { recursive: true, force: true, maxRetries: 5 })
}, 60_000)

test(
  'with JetStream, nothing is lost or duplicated when a node, the NATS server, or all of them are restarted',
  { timeout: 180_000 },
  async () => {
    expect(await cluster.describe('n2')).toMatchObject({ role: 'replica', leader: null, protocol: '@synod/consensus-jetstream' })
    const acknowledged: Acknowledged[] = []
    const background = appendInBackground(cluster, 6, 'ordered')
    const more = async (): Promise<void> => {
      const before = background.acknowledged.length
      await cluster.until('appends to go on', 60_000, () => (background.acknowledged.length > before + 50 ? true : undefined))
    }
    await more()
    await cluster.kill('n1')
    await more()
    process.kill(Number(readFileSync(join(data, 'jetstream', 'nats.pid'), 'utf8')), 'SIGKILL')
    await more()
    await cluster.waitReady(['n1'])
    await background.stop()
    acknowledged.push(...background.acknowledged)
    requireAcknowledged(await readEverywhere(cluster), acknowledged)
    expect(await cluster.stop()).toBe(0)
    await cluster.start()
    requireAcknowledged(await readEverywhere(cluster), acknowledged)
  },
)

test('`start` also runs a NATS server for a switch to JetStream with options', async () => {
  await using single = await startCluster({ nodes: 1, environment: { NATS_URL: '' } })
  const wanted = ['--consensus', '@synod/consensus-jetstream', '--options', '{"replicas":1}']
  expect(await runSynod(['switch', ...wanted, '--wait', '30'], single.urls)).toMatchObject({ code: 0 })
  expect(await single.describe()).toMatchObject({ protocol: '@synod/consensus-jetstream', epoch: 2 })
}, 120_000)

test('if JetStream has lost its data, the doctor advises ending the epoch, and that keeps the events', async () => {
  await using single = await startCluster({
    nodes: 1,
    arguments: ['--consensus', '@synod/consensus-jetstream'],
    environment: { NATS_URL: '' },
  })
  const background = appendInBackground(single, 1, 'kept')
  await expect.poll(() => background.acknowledged.length).toBeGreaterThan(0)
  await background.stop()
  const pid = Number(readFileSync(join(single.data, 'jetstream', 'nats.pid'), 'utf8'))
  process.kill(pid, 'SIGSTOP')
  for (const streams of globSync(join(single.data, 'jetstream', '**', 'streams'))) rmSync(streams, { recursive: true })
  process.kill(pid, 'SIGKILL')
  await expect
    .poll(async () => (await runSynod(['doctor'], single.urls)).out, { timeout: 90_000, interval: 1000 })
    .toContain('End the epoch by force')
  expect(await runSynod(['members', 'force', 'n1', '--wait', '60'], single.urls)).toMatchObject({ code: 0 })
  requireAcknowledged(await readEverywhere(single, ['n1']), background.acknowledged)
}, 240_000)
