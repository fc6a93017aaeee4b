// Tests how `start` handles the servers that it runs for the nodes.
import { once } from 'node:events'
import { existsSync, renameSync } from 'node:fs'
import { connect } from 'node:net'
import { join } from 'node:path'
import { startNats } from '@synod/local-servers'
import { parseNatsUrl } from '@synod/nats-dial/nats-url'
import { expect, test } from 'vitest'
import { sequencerPort } from '../../src/supervisor/ports.ts'
import { sequencerUrl } from '../../src/supervisor/sequencer-nats.ts'
import { runSynodHere } from '../command-line/run-synod-here.ts'
import { startCluster } from '../fixtures/local-cluster.ts'

const jetstream = ['--consensus', '@synod/consensus-jetstream']

test.for([
  { isExternal: true, advice: /set NATS_URL again/ },
  { isExternal: false, advice: /unset NATS_URL/ },
])('`start` refuses to change between its own NATS server and an external one: $advice', { timeout: 120_000 }, async (wanted) => {
  await using nats = await startNats({ jetstream: true })
  const [right, wrong] = wanted.isExternal ? [nats.url, ''] : ['', nats.url]
  const environment = { NATS_URL: right }
  await using cluster = await startCluster({ nodes: 1, environment, arguments: jetstream })
  await cluster.stop()
  environment.NATS_URL = wrong
  await expect(cluster.start()).rejects.toThrow(wanted.advice)
  environment.NATS_URL = right
  await cluster.start()
})

test.for<Record<string, string>>([{ NATS_SERVER: '/nonexistent' }, { NATS_URL: 'nats://127.0.0.1:1' }])(
  'a cluster can be started after a switch to JetStream has failed because of %j',
  { timeout: 120_000 },
  async (mistake) => {
    const environment = { ...mistake }
    await using cluster = await startCluster({ nodes: 1, environment })
    expect((await runSynodHere(['switch', ...jetstream, '--wait', '5'], cluster.urls)).code).not.toBe(0)
    await cluster.stop()
    environment['NATS_URL'] = ''
    await cluster.start()
  },
)

test('the JetStream server of `start` refuses other users of the machine', { timeout: 120_000 }, async () => {
  await using cluster = await startCluster({ nodes: 1, environment: { NATS_URL: '' }, arguments: jetstream })
  const socket = connect(sequencerPort(Number(new URL(cluster.url('n1')).port)), '127.0.0.1')
  const [greeting] = (await once(socket, 'data')) as [Buffer]
  socket.destroy()
  expect(greeting.toString()).toContain('"auth_required":true')
  // The server's monitoring port shows a token to anybody, but not a password.
  expect(parseNatsUrl(sequencerUrl(2113, {})).login).toEqual({ user: 'synod', password: expect.stringMatching(/^\w{32}$/) as string })
})

test('`start` keeps trying to restart Postgres while the node is still running', { timeout: 120_000 }, async () => {
  await using cluster = await startCluster({ nodes: 1 })
  const folder = join(cluster.data, 'n1/postgres')
  const control = join(folder, 'global/pg_control')
  renameSync(control, `${control}.aside`)
  await cluster.killPostgres('n1')
  await expect.poll(() => cluster.printed, { timeout: 60_000 }).toMatch(/Postgres did not start/)
  renameSync(`${control}.aside`, control)
  await expect.poll(() => existsSync(join(folder, 'postmaster.pid')), { timeout: 60_000 }).toBe(true)
  expect(cluster.printed).not.toMatch(/n1: exited/)
})
