import { chmodSync, existsSync, mkdirSync, mkdtempDisposableSync, readFileSync, readlinkSync, symlinkSync, writeFileSync } from 'node:fs'
import { getPriority, tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test, vi } from 'vitest'
import { isAlive, reservePortBlock, startPostgres } from '@synod/local-servers'
import { openClusterFile, writeClusterFile } from '../../src/supervisor/cluster-file.ts'
import { describeFailure } from '../../src/supervisor/describe-failure.ts'
import { createOwnAccess } from '../../src/supervisor/own-credentials.ts'
import { SupervisedNode } from '../../src/supervisor/supervised-node.ts'
import { Supervisor } from '../../src/supervisor/supervisor.ts'
import { LocalCluster, startCluster } from '../fixtures/local-cluster.ts'

test('while `start` waits for a node that hangs, it says which one', { timeout: 120_000 }, async () => {
  await using cluster = await startCluster({ nodes: 1 })
  const hung = await cluster.kill('n1', 'SIGSTOP')
  process.kill(cluster.pid, 'SIGTERM')
  await vi.waitFor(() => expect(cluster.printed).toContain('waiting for n1 to stop'), { timeout: 30_000 })
  process.kill(hung, 'SIGCONT')
})

test('a node has a higher priority than its Postgres', { timeout: 120_000 }, async () => {
  await using cluster = await startCluster({ nodes: 1 })
  const pidIn = (file: string): number => Number.parseInt(readFileSync(join(cluster.data, 'n1', file), 'utf8'))
  expect(getPriority(pidIn('node.lock'))).toBeLessThan(getPriority(pidIn('postgres/postmaster.pid')))
})

test('a cluster starts even if the environment has settings for another Postgres server', async () => {
  await using cluster = await startCluster({ nodes: 1, environment: { PGSSLMODE: 'require', PGOPTIONS: '-c role=app' } })
  expect(await cluster.isReady('n1')).toBe(true)
})

test('a cluster starts even if it may not change the priority of Postgres', { timeout: 120_000 }, async () => {
  const refusing = `
    import { syncBuiltinESMExports } from 'node:module'
    import os from 'node:os'
    os.setPriority = () => { throw new Error('uv_os_setpriority returned EPERM') }
    syncBuiltinESMExports()`
  const NODE_OPTIONS = `${process.env.NODE_OPTIONS ?? ''} --import=data:text/javascript,${encodeURIComponent(refusing)}`
  await using cluster = await startCluster({ nodes: 1, environment: { NODE_OPTIONS } })
  expect(await cluster.isReady('n1')).toBe(true)
})

test('`start --consensus` asks again until a serving node says which protocol it runs', { timeout: 120_000 }, async () => {
  const unhelpful = `
    const send = fetch
    let asked = 0
    globalThis.fetch = async (to, options) => {
      if (!String(to).endsWith('/cluster') || ++asked > 2) return send(to, options)
      if (asked === 1) throw new Error('late')
      const answer = await (await send(to, options)).json()
      return Response.json({ ...answer, protocol: 'the-first-protocol', nodes: [{ ...answer.nodes[0], state: 'wiped' }] })
    }`
  const NODE_OPTIONS = `${process.env.NODE_OPTIONS ?? ''} --import=data:text/javascript,${encodeURIComponent(unhelpful)}`
  await using cluster = await startCluster({ nodes: 1, arguments: ['--consensus', '@synod/consensus-raft'], environment: { NODE_OPTIONS } })
  await expect.poll(() => cluster.printed).toContain('no serving node has reported its protocol. Still trying')
  expect(await cluster.isReady('n1')).toBe(true)
})

test('`start` stops the databases and fails when its last node has ended for good', { timeout: 120_000 }, async ({ onTestFinished }) => {
  await using cluster = await startCluster({ nodes: 1, arguments: ['--no-restart'] })
  const postgres = Number.parseInt(readFileSync(join(cluster.data, 'n1', 'postgres', 'postmaster.pid'), 'utf8'))
  onTestFinished(() => {
    if (isAlive(postgres)) process.kill(postgres, 'SIGQUIT')
  })
  await cluster.kill('n1')
  await expect.poll(() => isAlive(cluster.pid)).toBe(false)
  expect(isAlive(postgres)).toBe(false)
  await expect.poll(() => cluster.printed).toContain('error: no node is running')
})

test('a node stops even if `start` was killed while the node was still loading', { timeout: 120_000 }, async () => {
  const slowLoader = `
    if (process.argv.includes('--lock')) {
      console.log(process.pid)
      process.kill(process.ppid, 'SIGKILL')
      while (process.connected) await new Promise((resolve) => setTimeout(resolve, 10))
    }`
  const NODE_OPTIONS = `${process.env.NODE_OPTIONS ?? ''} --import=data:text/javascript,${encodeURIComponent(slowLoader)}`
  await using cluster = new LocalCluster({ nodes: 1, environment: { NODE_OPTIONS } })
  await expect(cluster.start()).rejects.toThrow('start ended with SIGKILL')
  const node = Number.parseInt(readFileSync(join(cluster.data, 'n1', 'node.log'), 'utf8'))
  try {
    expect(node).toBeGreaterThan(0)
    await expect.poll(() => isAlive(node), { timeout: 20_000 }).toBe(false)
  } finally {
    if (isAlive(node)) process.kill(node, 'SIGKILL')
    // Starting a new server is the way to stop the one that was left behind.
    await (await startPostgres({ dataDir: join(cluster.data, 'n1', 'postgres') })).stop('immediate')
  }
})

test('a node whose log cannot be opened says so, and can be stopped', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-supervised-'))
  mkdirSync(join(folder.path, 'node.log'))
  const unused = { configure: () => '', optionsOf: async () => undefined, report: () => {}, signal: new AbortController().signal }
  const node = new SupervisedNode({ id: 'n1', folder: folder.path, restarts: false, ...unused })
  try {
    node.run()
    await node.ended()
    expect(node.over).toMatch(/^cannot be started: EISDIR.*node\.log/)
    await node.stopProcess()
  } finally {
    await node.stopDatabase('immediate')
  }
})

test.for([
  { transport: '@synod/transport-tcp', installer: 'micromamba' },
  { transport: '@synod/transport-nats', installer: 'apt-get' },
])('stopping aborts a download by $installer, and does not start another', async ({ transport, installer }, { onTestFinished }) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-download-'))
  chmodSync(folder.path, 0o755)
  const [data, calls] = [join(folder.path, 'data'), join(folder.path, 'calls')]
  for (const name of ['micromamba', 'apt-get'])
    writeFileSync(join(folder.path, name), `#!/bin/sh\n[ "$1" = --version ] && exit\necho ${name} >> '${calls}'\nexec /bin/sleep 60`, {
      mode: 0o755,
    })
  // No machine has this version of Postgres, so it has to be downloaded.
  mkdirSync(join(data, 'n1', 'postgres'), { recursive: true })
  writeFileSync(join(data, 'n1', 'postgres', 'PG_VERSION'), '999\n')
  await writeClusterFile(data, openClusterFile(folder.path, { nodes: 1, consensus: {} }))
  const environment = { PATH: folder.path, XDG_CACHE_HOME: folder.path, NATS_URL: '', NATS_SERVER: '', SYNOD_POSTGRES_BIN: '' }
  for (const [name, value] of Object.entries(environment)) vi.stubEnv(name, value)
  onTestFinished(() => void vi.unstubAllEnvs())
  const ports = await reservePortBlock()
  onTestFinished(() => ports.release())
  const usual = { host: '127.0.0.1', nodes: 1, consensus: {}, restarts: false, report: () => {} }
  const supervisor = new Supervisor({ ...usual, data, port: ports.port, transport })
  const started = supervisor.start()
  await expect.poll(() => existsSync(calls) && readFileSync(calls, 'utf8')).toBe(`${installer}\n`)
  await Promise.all([started, supervisor.stop()])
  expect(readFileSync(calls, 'utf8')).toBe(`${installer}\n`)
})

test('`start` describes a file system error without a stack trace', async () => {
  const failed = writeClusterFile('/nowhere', openClusterFile('/nowhere', { nodes: 1, consensus: {} }))
  expect(await failed.catch(describeFailure)).toMatch(/^ENOENT.*cluster.json.synod-tmp'$/)
})

test('`start` does not mistake temporarily inaccessible files for missing ones', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-unreachable-'))
  const data = folder.path
  for (const name of ['access.json', 'cluster.json', 'postgres']) symlinkSync('/not-mounted', join(data, name))
  await createOwnAccess(data)
  expect.soft(existsSync(join(data, 'admin-token'))).toBe(false)
  expect.soft(() => openClusterFile(data, { nodes: 1, consensus: {} })).toThrow(/^ENOENT/)
  await expect(startPostgres({ dataDir: join(data, 'postgres') }).then((server) => server.stop())).rejects.toThrow('is a link')
  expect(readlinkSync(join(data, 'postgres'))).toBe('/not-mounted')
})
