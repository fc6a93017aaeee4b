/**
 * Puts a cluster of real nodes into faulty states that operators run into. `synod doctor` has to identify each problem,
 * and the commands that it prints have to fix the problem.
 */
import { connect } from '@synod/client'
import { testDatabase, type TestDatabase } from '@synod/local-servers'
import { Client } from 'pg'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { runSynod } from '../command-line/run-synod.ts'
import { describeCluster } from '../../src/command-line/describe-cluster.ts'
import { diagnose } from '../../src/command-line/doctor/diagnose.ts'
import type { Finding } from '../../src/command-line/doctor/finding.ts'
import { observeCluster } from '../../src/command-line/doctor/observe-cluster.ts'
import { main, root, ThreeMachines } from './three-machines.ts'

/** A node that loads this has a clock that is 90 s behind. */
const lateClock = 'data:text/javascript,const { now } = Date; Date.now = () => now() - 90_000'
/** A node that loads this sees a disk that is half full. Otherwise the doctor would report this machine's own disk. */
const halfFullDisk = `data:text/javascript,${encodeURIComponent(`
  import files from 'node:fs/promises'
  import { syncBuiltinESMExports } from 'node:module'
  files.statfs = async () => ({ bsize: 2 ** 30, blocks: 100, bfree: 50, bavail: 50 })
  syncBuiltinESMExports()`)}`
const nextBuild = `${root}/apps/event-store/test/fixtures/next-build.ts`

let machines: ThreeMachines
let urls: readonly string[]
const databases: TestDatabase[] = []
beforeAll(async () => {
  vi.stubEnv('NODE_OPTIONS', `${process.env.NODE_OPTIONS ?? ''} --import ${halfFullDisk}`)
  machines = await ThreeMachines.prepare(async () => {
    const database = await testDatabase()
    databases.push(database)
    return database
  })
  machines.drawIds()
  urls = machines.ids.map((id) => machines.url(id))
  await Promise.all(machines.ids.map((id) => machines.init(id)))
  for (const id of machines.ids) machines.start(id)
  await machines.ready(...machines.ids)
}, 60_000)
afterAll(async () => {
  vi.unstubAllEnvs()
  await machines?.[Symbol.asyncDispose]()
})

async function findings(): Promise<readonly Finding[]> {
  const { signal } = new AbortController()
  return diagnose(await observeCluster(await describeCluster(urls, signal), signal))
}

/**
 * A node may need a moment to connect or to notice a change, so the tests poll this. For the same reason, `synod doctor`
 * waits until it finds the same problems twice in a row.
 */
async function names(): Promise<readonly string[]> {
  return (await findings()).map(({ name, about = 'the cluster' }) => `${name}: ${about}`).toSorted()
}

/** Runs the `synod` commands that `synod doctor` recommends for a finding. */
async function mend(name: Finding['name']): Promise<void> {
  const commands = (await findings())
    .filter((finding) => finding.name === name)
    .flatMap(({ steps }) => steps.flatMap((step) => step.commands))
  const own = commands.filter((command) => command.startsWith('synod '))
  expect(own).not.toEqual([])
  for (const command of own) expect(await runSynod(command.split(' ').slice(1), urls)).toMatchObject({ code: 0 })
}

test('the doctor finds that the database of an idle node refuses connections', { timeout: 120_000 }, async ({ onTestFinished }) => {
  const { database, host, port, user, password } = databases[2]!
  const admin = new Client({ host, port, user, password, database: 'postgres' })
  await admin.connect()
  onTestFinished(() => admin.end())
  await admin.query(`alter database ${database} allow_connections false`)
  await admin.query('select pg_terminate_backend(pid) from pg_stat_activity where datname = $1', [database])
  await expect
    .poll(findings)
    .toMatchObject([
      { name: 'storeDown', about: 'n3', what: expect.stringMatching(/its store: database .* is not currently accepting/) as string },
    ])
  await admin.query(`alter database ${database} allow_connections true`)
  await expect.poll(names).toEqual([])
})

test('the doctor finds a node that is down, has lost its store or has moved, and a lost quorum', { timeout: 180_000 }, async () => {
  // On a busy machine, the nodes may be electing another leader.
  await expect
    .poll(() => runSynod(['doctor'], urls))
    .toMatchObject({
      code: 0,
      out: expect.stringMatching(/is healthy: 3 nodes are serving, and n\d is the leader\n$/) as string,
    })
  await machines.stop('n3')
  await expect.poll(names).toEqual(['nodeDown: n3'])

  await machines.loseDatabase('n3')
  machines.start('n3')
  await machines.until('n3 to miss its store', async () => (await machines.seen('n3', 'n1')).state === 'wiped')
  await expect.poll(names).toEqual(['storeLost: n3'])
  await mend('storeLost')

  await machines.stop('n3')
  await machines.move('n3')
  machines.start('n3')
  await machines.until('n3 to look for the others', async () => (await machines.seen('n3', 'n1')).state === 'unavailable')
  await expect.poll(names).toEqual(['wrongAddress: n3'])
  await mend('wrongAddress')
  await machines.ready('n3')
  await expect.poll(names).toEqual([])

  await machines.stop('n2')
  await machines.stop('n3')
  // Do not poll here: the doctor has to notice the outage while n1 still says that it is serving.
  expect(await names()).toEqual(['noQuorum: the cluster'])
  const { code, out } = await runSynod(['doctor', '--json'], urls)
  expect({ code, ...(JSON.parse(out) as object) }).toMatchObject({
    code: 1,
    findings: [{ name: 'noQuorum', severity: 'error', steps: [{ what: expect.stringMatching(/machines of n2 and n3/) as string }] }],
  })
})

test('the doctor finds a clock that is off, an unfinished upgrade, and stalled groups', { timeout: 180_000 }, async () => {
  machines.install('n2', '--import', lateClock, main)
  machines.install('n3', '--import', nextBuild, main)
  for (const id of ['n2', 'n3']) machines.start(id)
  await machines.ready(...machines.ids)
  await using client = connect({ nodes: urls })
  await client.append('order-1', { type: 'Placed', data: 1 })
  await client.groups.put('mail')
  await client.groups.put('bills', { attemptsMax: 1 })
  const refusing = new AbortController()
  const refuse = (): never => {
    throw new Error('no price')
  }
  const handled = client.groups.handle('bills', refuse, { signal: refusing.signal }).catch(() => undefined)
  await expect.poll(async () => (await client.groups.get('bills')).parked).toBe(1)
  refusing.abort()
  await handled

  const upgrades = ['oldVersion: n1', 'oldVersion: n2']
  await expect.poll(names).toEqual(['clockOff: n2', 'eventsParked: bills', 'groupWithoutConsumer: mail', ...upgrades])
  await mend('groupWithoutConsumer')
  await mend('eventsParked')
  await expect.poll(names).toEqual(['clockOff: n2', 'groupWithoutConsumer: bills', ...upgrades])
})
