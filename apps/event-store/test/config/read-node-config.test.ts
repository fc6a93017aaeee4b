import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { inspect } from 'node:util'
import { afterAll, describe, expect, test } from 'vitest'
import { ConfigError } from '../../src/config/config-error.ts'
import type { NodeConfig } from '../../src/config/node-config.ts'
import { readNodeConfig } from '../../src/config/read-node-config.ts'

const folder = mkdtempSync(join(tmpdir(), 'synod-config-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const good = {
  id: 'n1',
  cluster: '0'.repeat(32),
  peers: { n1: { address: '127.0.0.1:7001', url: 'http://127.0.0.1:2113' } },
  http: { port: 2113 },
  transport: { package: '@synod/transport-tcp' },
  store: { package: '@synod/log-postgres', options: { connectionString: 'postgres://a@b/c', schema: 's' } },
  readSide: { package: '@synod/events-postgres' },
}

function read(content: unknown, options: Parameters<typeof readNodeConfig>[1] = {}): NodeConfig {
  const file = join(folder, 'config.json')
  writeFileSync(file, typeof content === 'string' ? content : JSON.stringify(content))
  return readNodeConfig(file, options)
}

function refusal(content: unknown, options: Parameters<typeof readNodeConfig>[1] = {}): string {
  try {
    read(content, options)
  } catch (error) {
    expect(error).toBeInstanceOf(ConfigError)
    // The node logs the error together with its cause.
    expect(inspect(error)).not.toContain('hunter2')
    return (error as ConfigError).message
  }
  throw new Error('it was accepted')
}

describe('a node’s configuration', () => {
  test('has defaults', () => {
    const config = read(good)
    expect(config.http).toEqual({ host: '127.0.0.1', port: 2113 })
    expect(config.operating).toEqual({ host: '127.0.0.1' })
    expect(config.consensus).toMatchObject({ package: '@synod/consensus-paxos', options: { mode: 'multi' } })
    expect(config.consensus.allowed).toContain('@synod/consensus-raft')
    expect(config.limits.answerMillisecondsMax).toBe(3500)
    expect(config.transport.options).toEqual({})
  })

  test('the environment overrides the file, and options override both', () => {
    const environment = { SYNOD_HTTP_PORT: '3000', SYNOD_HTTP_HOST: '::1', SYNOD_STORE_OPTIONS: '{"connectionString":"postgres://x@y/z"}' }
    const config = read(good, { environment })
    expect(config.http).toEqual({ host: '::1', port: 3000 })
    expect(config.store.options).toEqual({ connectionString: 'postgres://x@y/z', schema: 's' })
    expect(read(good, { environment, httpPort: 4000 }).http.port).toBe(4000)
  })

  test('a trailing slash in a URL is removed, because synod doctor appends paths to the URL', () => {
    expect(read({ ...good, peers: { n1: { ...good.peers.n1, url: 'http://127.0.0.1:2113/' } } }).peers).toEqual(good.peers)
    expect(read({ ...good, tracing: { url: 'http://127.0.0.1:4318/' } }).tracing).toEqual({ url: 'http://127.0.0.1:4318' })
  })

  test('the largest body and the largest frame must fit into the bytes in flight, or they would always be refused as busy', () => {
    const limits = (inFlight: number, body: number) => ({
      ...good,
      limits: { bodyBytesInFlightMax: inFlight * 2 ** 20, bodyBytesMax: body * 2 ** 20 },
    })
    for (const config of [limits(15, 1), limits(16, 17)]) expect(refusal(config)).toMatch(/limits\.bodyBytesInFlightMax: must be at least/)
    expect(read(limits(16, 16)).limits.bodyBytesInFlightMax).toBe(2 ** 24)
  })

  test('a byte order mark is ignored, because some editors on Windows add one', () => {
    expect(read(`\uFEFF${JSON.stringify(good)}`).id).toBe('n1')
  })

  test('SYNOD_INSECURE is true or false', () => {
    expect(read(good, { environment: { SYNOD_INSECURE: 'true' } }).insecure).toBe(true)
    expect(read({ ...good, insecure: true }, { environment: { SYNOD_INSECURE: 'false' } }).insecure).toBe(false)
    expect(refusal(good, { environment: { SYNOD_INSECURE: 'no' } })).toMatch(/^SYNOD_INSECURE: insecure: /)
  })

  test('nodes can share one file, and get their names from the environment', () => {
    const peers = Object.fromEntries(['synod-0', 'synod-1'].map((id) => [id, { address: `${id}:7001`, url: `http://${id}:2113` }]))
    const { id: _, cluster: __, ...shared } = { ...good, peers }
    const cluster = 'ab12'.repeat(8)
    expect(read(shared, { environment: { SYNOD_ID: 'synod-1', SYNOD_CLUSTER: cluster } })).toMatchObject({ id: 'synod-1', cluster })
  })

  test.each([
    ['{', /is not JSON/],
    ['{\n"a": 1,\n}', /is not JSON .*line 3/],
    ['hunter2', /is not JSON .*near the beginning/],
    ['{\n"store": {\n"password":\nhunter2,\n"user": "ada"\n}\n}', /is not JSON .*line 4/],
    [{ ...good, peers: { n1: { address: 'a', url: 'http://ada:hunter2@n1' } } }, /: peers\.n1\.url: must have no user name or password/],
    [{ ...good, peers: { n1: { address: 'nats://ada:hunter2@a:1/n1', url: 'http://n1' } } }, /: peers\.n1\.address: .*transport\.options/],
    [{ ...good, tls: { key: '-----BEGIN PRIVATE KEY-----hunter2' } }, /: tls\.key: must be the path of a file/],
    [{ ...good, journal: { folder: 'a\0' } }, /: journal\.folder: must not contain a NUL/],
    [{ ...good, backup: { folder: 'a\0' } }, /: backup\.folder: must not contain a NUL/],
    ['[]', /must contain one JSON object/],
    [{ ...good, transprot: {} }, /: transprot: no such key; did you mean transport\?/],
    [{ ...good, http: { prot: 1, port: 2 } }, /: http\.prot: no such key; did you mean http\.port\?/],
    [
      { ...good, peers: { n1: { address: 'a', url: 'http://x', addres: 'b' } } },
      /: peers\.n1\.addres: no such key; did you mean peers\.n1\.address\?/,
    ],
    [{ ...good, limits: { bodyBytes: 1 } }, /: limits\.bodyBytes: no such key; did you mean limits\.bodyBytesMax\?/],
    [{ ...good, zzzzzzzzzzzz: 1 }, /: zzzzzzzzzzzz: no such key; valid keys: id, cluster/],
    [{ ...good, journal: { folder: 'j', size: 1 } }, /: journal\.size: no such key; valid keys: folder$/],
    [{ ...good, journal: 'None' }, /: journal: must be "none" or /],
    [{ ...good, peers: { N2: { address: 'a', url: 'http://x' } } }, /: peers\.N2: must be 1 to 64 characters/],
    [{ ...good, id: 'constructor' }, /: peers: this node, constructor, is not one of them/],
    [{ ...good, http: { port: 'x' } }, /: http\.port: /],
    [{ ...good, http: { port: 0 } }, /: http\.port: /],
    [{ ...good, id: 'N 1' }, /: id: must be 1 to 64 characters/],
    [{ ...good, cluster: 'x' }, /: cluster: must be 32 hexadecimal digits/],
    [{ ...good, id: 'n9' }, /: peers: this node, n9, is not one of them \(n1\)/],
    [{ ...good, store: undefined }, /: store: /],
    [{ ...good, limits: { answerMillisecondsMax: 60_000 } }, /: limits\.answerMillisecondsMax: /],
    [{ ...good, limits: { bodyStallMillisecondsMax: 2 ** 31 } }, /: limits\.bodyStallMillisecondsMax: /],
    [{ ...good, limits: { requestMillisecondsMax: 2 ** 32 + 200 } }, /: limits\.requestMillisecondsMax: /],
    [{ ...good, limits: { subscriberStallMillisecondsMax: 2 ** 31 } }, /: limits\.subscriberStallMillisecondsMax: /],
  ])('refuses %j', (content, message) => {
    expect(refusal(content)).toMatch(message)
  })

  test('refuses invalid variables and a missing file', () => {
    expect(refusal(good, { environment: { SYNOD_HTTP_HOST: '::1' }, httpHost: '' })).toMatch(/^--http-host: /)
    expect(refusal(good, { environment: { SYNOD_HTTP_PORT: 'x' } })).toMatch(/^SYNOD_HTTP_PORT: http\.port/)
    expect(refusal(good, { environment: { SYNOD_STORE_OPTIONS: '{' } })).toMatch(/SYNOD_STORE_OPTIONS is not JSON/)
    expect(() => readNodeConfig(join(folder, 'nope.json'))).toThrow(/cannot be read \(ENOENT\)/)
  })
})
