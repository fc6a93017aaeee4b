/**
 * The attacks that were possible before clusters could be secured, and the tests that show that each one now fails:
 *
 *  S1  run a local file by naming it as the protocol     here; test/node/allowed-consensus.test.ts
 *  S2  end a node by naming a program as the protocol    here; test/node/allowed-consensus.test.ts
 *  S3  the same, with a frame to the transport port      test/node/allowed-consensus.test.ts, test/operations/hostile-doors.test.ts;
 *                                                        with certificates, packages/transport-tcp/test/certificates.test.ts
 *  S4  stop the cluster with a frame about an epoch      packages/consensus-paxos/test/forged-epochs.test.ts
 *  S5  end a node by adding a copy of it as a member     here; packages/transport-tcp/test/certificates.test.ts
 *  S6  get all events by adding a program as a member    here; packages/transport-tcp/test/certificates.test.ts
 *  S7  get the password for NATS by naming a server      here; packages/consensus-jetstream/test/options.test.ts
 *  S8  delete streams and remove members                 here
 *  S9  write from a page on localhost in a browser       test/operations/origin.test.ts
 *  S10 read by DNS rebinding                             test/operations/origin.test.ts
 *  S11 bypass a password-protected proxy                 here, because the nodes themselves ask for a credential
 */
import { generateKeyPairSync } from 'node:crypto'
import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import type { Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pino } from 'pino'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { nodeConfigSchema } from '../../src/config/node-config.ts'
import { openOperatingServer } from '../../src/node/http/http-server.ts'
import { NodeMetrics } from '../../src/node/metrics/node-metrics.ts'
import { hashOfToken } from '../../src/node/access/token.ts'
import { AccessFile } from '../../src/node/access/access-file.ts'
import type { HttpListener } from '../../src/node/http/http-listener.ts'
import { FrameClient } from '../connection/frame-client.ts'
import { openSoloNode, type SoloNode } from '../connection/solo-node.ts'
import { ask, post } from '../http/served.ts'

const folder = mkdtempSync(join(tmpdir(), 'synod-attacks-'))
const file = join(folder, 'access.json')
const bearer = (token: string) => ({ authorization: `Bearer ${token}` })

let node: SoloNode
let access: AccessFile
let operating: HttpListener
beforeAll(async () => {
  const names = {
    admin: { tokens: [hashOfToken('of-admin')], read: [''], append: [''] },
    service: { tokens: [hashOfToken('of-service')], read: [''], append: [''], groups: [''] },
    operator: { tokens: [hashOfToken('of-operator')], operate: true },
    watcher: { tokens: [hashOfToken('of-watcher')], monitor: true },
  }
  const { publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  writeFileSync(join(folder, 'keys.json'), JSON.stringify({ keys: [publicKey.export({ format: 'jwk' })] }))
  const jwt = { issuer: 'https://id.example', audience: 'synod', keys: 'keys.json' }
  writeFileSync(file, JSON.stringify({ jwt, names }))
  node = await openSoloNode({ accessFile: file })
  access = new AccessFile({ path: file, cluster: '', passes: { holderOf: () => Promise.resolve(undefined) }, warn: () => undefined })
  const { limits } = nodeConfigSchema.pick({ limits: true }).parse({})
  const listener = { host: '127.0.0.1', port: 0, access, node: node.life, limits, logger: pino({ level: 'silent' }) }
  operating = await openOperatingServer({ ...listener, metrics: new NodeMetrics(node.life) })
  expect(await post(`${node.url}/streams/kept`, '[{"type":"A","data":1}]', bearer('of-admin'))).toMatchObject({ status: 201 })
})
afterAll(async () => {
  await operating?.close()
  access?.close()
  await node?.close()
  rmSync(folder, { recursive: true })
})

const stranger = { id: 'n9', address: '192.0.2.1:7001', url: 'http://192.0.2.1:2113' }

test.each([
  ['S1', 'POST', '/cluster/switch', { consensus: '/tmp/file.mjs' }],
  ['S2', 'POST', '/cluster/switch', { consensus: 'typescript' }],
  ['S5', 'POST', '/cluster/members', { replace: 'n1', address: stranger.address }],
  ['S6', 'POST', '/cluster/members', { add: stranger }],
  ['S7', 'POST', '/cluster/switch', { consensus: '@synod/consensus-jetstream', options: { servers: ['192.0.2.1:4222'] } }],
  ['S8', 'POST', '/cluster/members', { remove: 'n1' }],
  ['S8', 'DELETE', '/streams/kept?hard=true', undefined],
  ['S11', 'GET', '/cluster', undefined],
] as const)('%s: %s %s is refused, and changes nothing', async (_, method, path, body) => {
  const url = `http://127.0.0.1:${path.startsWith('/cluster') ? operating.port : node.port}${path}`
  const init = { method, ...(body !== undefined && { body: JSON.stringify(body) }) }
  expect(await ask(url, init)).toMatchObject({ status: 401, body: { code: 'unauthenticated' } })
  if (method !== 'GET')
    expect(await ask(url, { ...init, headers: bearer('of-service') })).toMatchObject({ status: 403, body: { code: 'forbidden' } })
  expect(node.life.members.map(({ id }) => id)).toEqual(['n1'])
  expect(node.life.status()).toMatchObject({ state: 'serving', epoch: 1 })
  expect((await ask(`${node.url}/streams/kept`, { headers: bearer('of-admin') })).body.events).toHaveLength(1)
})

test.each([
  ['operator', 200],
  ['watcher', 200],
  ['service', 403],
])('the %s gets %i when it reads the limits', async (name, status) => {
  expect(await ask(`http://127.0.0.1:${operating.port}/cluster/limits`, { headers: bearer(`of-${name}`) })).toMatchObject({ status })
})

test('a refused client cannot fill the memory of a node with large frames', async () => {
  const accepted: Socket[] = []
  const onSocket = (message: unknown): void => void accepted.push((message as { readonly socket: Socket }).socket)
  subscribe('net.server.socket', onSocket)
  await using client = await FrameClient.connect(node.port, { token: 'unknown', reads: false })
  unsubscribe('net.server.socket', onSocket)
  for (let sent = 0; sent < 8; sent++) client.webSocket.send(new Uint8Array(16 * 1024 * 1024 - 1))
  client.webSocket.resume()
  expect(await client.closed).toMatchObject({ code: 4401 })
  expect(accepted.map(({ bytesRead }) => bytesRead < 500_000)).toEqual([true])
})

test('a token with an unknown extension whose name has two-byte characters is refused', async () => {
  const encode = (part: unknown): string => Buffer.from(JSON.stringify(part)).toString('base64url')
  const name = 'é'.repeat(100)
  const token = `${encode({ alg: 'ES256', crit: [name], [name]: 1 })}.${encode({ exp: 2 ** 32 })}.${'x'.repeat(86)}`
  await using client = await FrameClient.connect(node.port, { token, reads: false })
  client.webSocket.resume()
  expect(await client.closed).toMatchObject({ code: 4401, reason: expect.stringContaining('the token was refused') })
  expect(await ask(`${node.url}/health/ready`)).toMatchObject({ status: 200 })
})
