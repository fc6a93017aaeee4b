import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempDisposableSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { reservePortBlock } from '@synod/local-servers'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { LocalCluster } from '../fixtures/local-cluster.ts'
import { append, readEverywhere, requireAcknowledged, type Acknowledged } from './client.ts'

const main = join(import.meta.dirname, '../../src/main.ts')
const data = mkdtempSync(join(tmpdir(), 'synod-command-line-'))
afterAll(() => rmSync(data, { recursive: true, force: true }))

async function run(
  given: readonly string[],
  environment: NodeJS.ProcessEnv = { SYNOD_DATA: data },
): Promise<{ readonly code: number; readonly out: string; readonly err: string }> {
  const child = spawn(process.execPath, [main, ...given], { env: { ...process.env, ...environment }, stdio: ['ignore', 'pipe', 'pipe'] })
  let [out, err] = ['', '']
  child.stdout.setEncoding('utf8').on('data', (text: string) => (out += text))
  child.stderr.setEncoding('utf8').on('data', (text: string) => (err += text))
  const [code] = (await once(child, 'close')) as [number]
  return { code, out, err }
}

describe('the command line', { timeout: 60_000 }, () => {
  test.concurrent.each([
    [['start', '--bogus'], /unknown option '--bogus'/],
    [['start', '--nodes', 'many'], /--nodes <count>.*'many'.*an integer from 1 to 15/],
    [['start', '--nodes', '0'], /an integer from 1 to 15/],
    [['start', '--port', '99999'], /an integer from 1 to 65535/],
    [['start', '--allow-origin', 'http://localhost:5173/'], /--allow-origin must be an origin/],
    [['start', '--allow-host', 'a', 'MyHost'], /--allow-host must be a host name in lower case/],
    [['start', '--host', ''], /--host <address>.*must not be empty/],
    [['start', '--host', '[::1]'], /--host must not have brackets/],
    [['start', '--host', 'fe80::1%eth0'], /--host must not have a zone/],
    [['start', '--paxos', 'fast'], /one of basic, multi/],
    [['start', '--paxos', 'basic', '--consensus', 'other'], /--paxos applies to @synod\/consensus-paxos/],
    [['start', 'now'], /too many arguments/],
    [['node'], /required option '--config <file>'/],
    [['frobnicate'], /unknown command 'frobnicate'/],
    [[], /Usage: synod/],
  ])('%j is a usage error', async (given, message) => {
    const { code, err } = await run(given)
    expect(err).toMatch(message)
    expect(code).toBe(2)
    expect(readdirSync(data)).toEqual([])
  })

  test.concurrent.each([[['--help']], [['start', '--help']], [['node', '--help']], [['init', '--help']]])(
    '%j prints help',
    async (given) => {
      const { code, out } = await run(given)
      expect(code).toBe(0)
      expect(out).toMatch(/Usage: synod/)
    },
  )

  test('a missing or invalid configuration is refused with 78', async () => {
    const { code, err } = await run(['node', '--config', join(data, 'nope.json')])
    expect(err).toMatch(/nope\.json cannot be read \(ENOENT\)/)
    expect(code).toBe(78)
    const init = await run(['init', '--config', join(data, 'nope.json')])
    expect(init.code).toBe(1)
    using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-invalid-'))
    writeFileSync(join(folder.path, 'node.json'), '[]')
    const invalid = await run(['node', '--config', join(folder.path, 'node.json')])
    expect(invalid).toMatchObject({ code: 78, err: expect.stringContaining('must contain one JSON object') as string })
  })

  // On Linux, reading the beginning of /proc/self/mem always fails with EIO.
  test.skipIf(process.platform !== 'linux')('a node exits with 1 after a transient I/O error, so that it gets restarted', async () => {
    const { code, err } = await run(['node', '--config', '/proc/self/mem'])
    expect(err).toMatch(/cannot be read \(EIO\)/)
    expect(code).toBe(1)
  })

  test.each([
    // No machine has this address, because it is reserved for documentation.
    { host: '192.0.2.77', message: /EADDRNOTAVAIL.*set http.host/ },
    { host: '[::1]', message: /\[::1\] \(E.*set http.host/ },
    { host: '127.0.0.1', message: /cannot listen on 127.0.0.1:\d+: another process/ },
    { host: '127.0.0.1', isOperatingShared: true, message: /is set for both http.port and operating.port/ },
    { host: '127.0.0.1', isAddressShared: true, message: /is set for both http.port and peers.n1.address/ },
  ])('a node that cannot listen exits with 1 and says why: $message', async ({ host, isOperatingShared, isAddressShared, message }) => {
    using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-listen-'))
    await using taken = createServer().listen({ port: 0, host: '127.0.0.1' })
    await once(taken, 'listening')
    const block = await reservePortBlock()
    onTestFinished(() => block.release())
    const address = `127.0.0.1:${isAddressShared ? block.port : (taken.address() as { port: number }).port}`
    const adapters = join(import.meta.dirname, '../fixtures/memory-adapters.ts')
    const config = {
      id: 'n1',
      cluster: '7c1e94b0d25f4a6f8e03b9a17d64c258',
      peers: { n1: { address, url: 'http://127.0.0.1:1', incarnation: 'e86a30d7195b4c0fa2f8c35b6e9d1740' } },
      http: { host, port: block.port },
      operating: { port: isOperatingShared ? block.port : block.port + 1 },
      insecure: true,
      journal: 'none',
      consensus: { package: '@synod/consensus-paxos', options: {} },
      transport: { package: '@synod/transport-tcp' },
      store: { package: adapters, options: { disk: 'n1' } },
      readSide: { package: adapters },
    }
    writeFileSync(join(folder.path, 'node.json'), JSON.stringify(config))
    const { code, err } = await run(['node', '--config', join(folder.path, 'node.json')])
    expect(err).toMatch(message)
    expect(code).toBe(1)
  })

  test('a missing package is refused before the cluster is founded', async () => {
    const { code, err } = await run(['start', '--consensus', '@synod/nowhere', '--port', '19200', '--nodes', '1'])
    expect(err).toMatch(/package @synod\/nowhere was not found from/)
    expect(code).toBe(1)
    const transport = await run(['start', '--transport', '@synod/nothing', '--port', '19200'])
    expect(transport.err).toMatch(/package @synod\/nothing was not found from/)
    expect(readdirSync(data)).toEqual([])
  })

  test('if a port is taken, the error names it and says what to do, and nothing is left running', async () => {
    const server = createServer().listen({ port: 0, host: '127.0.0.1' })
    await once(server, 'listening')
    const { port } = server.address() as { port: number }
    const { code, err } = await run(['start', '--port', String(port)])
    server.close()
    expect(err).toMatch(new RegExp(`port ${port} at 127\\.0\\.0\\.1, for node n1, is in use.*--port`))
    expect(code).toBe(1)
    expect(readdirSync(data)).toEqual([])
  })
})

describe('a data folder', { timeout: 120_000 }, () => {
  const acknowledged: Acknowledged[] = []
  let cluster: LocalCluster
  beforeAll(async () => {
    cluster = new LocalCluster({ nodes: 1, arguments: ['--paxos', 'basic'] })
    await cluster.start()
  }, 120_000)
  afterAll(() => cluster?.remove(), 60_000)

  test('one node can form a cluster, without a leader in basic mode', async () => {
    acknowledged.push(await append(cluster, 's', 1))
    expect(await cluster.describe()).toMatchObject({
      role: 'replica',
      leader: null,
      mode: 'basic',
      nodes: [{ id: 'n1', state: 'serving' }],
    })
  })

  test('can only be used by one `start` at a time', async () => {
    const { code, err } = await run(['start', '--port', String(cluster.port + 5)], { SYNOD_DATA: cluster.data })
    expect(err).toMatch(new RegExp(`process ${cluster.pid} `))
    expect(code).toBe(1)
  })

  test('a second cluster needs different ports', async () => {
    const elsewhere = mkdtempSync(join(tmpdir(), 'synod-second-'))
    const { code, err } = await run(['start', '--nodes', '1', '--port', String(cluster.port)], { SYNOD_DATA: elsewhere })
    expect(err).toMatch(new RegExp(`port ${cluster.port} `))
    expect(code).toBe(1)
    rmSync(elsewhere, { recursive: true })
    await using second = new LocalCluster({ nodes: 1 })
    await second.start()
    expect((await second.describe()).cluster).not.toBe((await cluster.describe()).cluster)
    expect((await append(second, 'mine', 1)).position).toBe(1)
    expect(await readEverywhere(cluster, ['n1'])).toHaveLength(1)
  })

  test('`start` names the option to change if the port for JetStream is in use', async () => {
    const ports = await reservePortBlock()
    await using other = createServer((socket) => socket.destroy()).listen(ports.port + 20, '127.0.0.1')
    await once(other, 'listening')
    using elsewhere = mkdtempDisposableSync(join(tmpdir(), 'synod-second-'))
    const given = ['start', '--port', String(ports.port), '--consensus', '@synod/consensus-jetstream']
    const { code, err } = await run(given, { SYNOD_DATA: elsewhere.path, NATS_URL: '' })
    ports.release()
    expect(err).toMatch(/^error: port \d+ at 127\.0\.0\.1, for JetStream, is in use by another process: .* --port\n$/m)
    expect(code).toBe(1)
  })

  test('options that conflict with the existing cluster are refused', async () => {
    expect(await cluster.stop('SIGINT')).toBe(0)
    const environment = { SYNOD_DATA: cluster.data }
    const size = await run(['start', '--nodes', '3'], environment)
    expect(size.err).toMatch(/holds a cluster of 1 node .*not of 3 \(--nodes\)/)
    const mode = await run(['start', '--paxos', 'multi'], environment)
    expect(mode.err).toMatch(/"mode":"basic".*not with .*"mode":"multi"/)
    const kept = await run(['start', '--keep-history', 'n7'], environment)
    expect(kept.err).toContain('--keep-history names n7, but the nodes of this cluster are: n1')
    expect([size.code, mode.code, kept.code]).toEqual([1, 1, 1])
    await cluster.start()
    requireAcknowledged(await readEverywhere(cluster, ['n1']), acknowledged)
  })

  test('two signals have the same effect as one', async () => {
    process.kill(cluster.pid, 'SIGINT')
    expect(await cluster.stop('SIGTERM')).toBe(0)
  })
})
