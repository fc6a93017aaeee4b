/**
 * Tests that a node loads only consensus packages that its own config names, even if a request, a frame or the log
 * names another one.
 */
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ByteReader, ByteWriter, hexToBytes } from '@synod/codec'
import { logIdentity } from '@synod/log'
import { PeerNetwork } from '@synod/log/loglet-parts'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { nodeConfigSchema, type NodeConfig } from '../../src/config/node-config.ts'
import { composeNode } from '../../src/node/compose-node.ts'
import { initStore } from '../../src/node/found-store.ts'
import { NodeFacade } from '../../src/node/node-facade.ts'
import type { OpenNode } from '../../src/node/open-node.ts'
import { transport as memory } from '../fixtures/memory-adapters.ts'
import { soloCluster as cluster, soloConfig, soloPeer } from '../fixtures/solo-config.ts'
import { waitUntilServing } from '../connection/wait-until-serving.ts'

const solo = join(import.meta.dirname, '../fixtures/solo-loglet.ts')
const { incarnation } = soloPeer
let folder: string
let file: string
let trap: string
let marker: string
let node: OpenNode | undefined

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'synod-allowed-'))
  file = join(folder, 'n1.json')
  trap = join(folder, 'trap.mjs')
  marker = join(folder, 'ran')
  writeFileSync(
    trap,
    `import { writeFileSync } from 'node:fs'\nwriteFileSync(${JSON.stringify(marker)}, '')\nexport const protocol = () => {}\n`,
  )
})
afterEach(async () => {
  await node?.close()
  node = undefined
  rmSync(folder, { recursive: true, force: true })
})

function configure(consensus: object): NodeConfig {
  return nodeConfigSchema.parse(soloConfig(`${folder}/n1`, { consensus, journal: undefined }))
}

async function open(config: NodeConfig): Promise<NodeFacade> {
  node = await composeNode(config, file, { onFailure: () => {}, warn: () => {} })
  const life = new NodeFacade(config)
  life.started(node)
  return life
}

async function founded(): Promise<NodeConfig> {
  const config = configure({ package: solo })
  await initStore(config, file)
  return config
}

const notAllowed = /its config does not allow .*: choose one of .*@synod\/consensus-raft.*consensus\.allowed in .*n1\.json/

test('a request to switch to a file on this machine is refused, and the file is never run', async () => {
  const life = await open(await founded())
  await waitUntilServing(life)
  for (const protocol of [trap, './trap.mjs', `${solo}/../../../${trap}`, 'node:repl', 'typescript'])
    await expect(life.reconfigure({ kind: 'switch', protocol, protocolOptions: '{}' }, new AbortController().signal)).rejects.toMatchObject(
      {
        code: 'refused',
        message: expect.stringMatching(notAllowed) as string,
      },
    )
  expect(existsSync(marker)).toBe(false)
})

test('a peer cannot make the node load a package that is not allowed', async () => {
  const config = await founded()
  await open({ ...config, peers: { ...config.peers, n2: { address: `${folder}/n2`, url: 'http://127.0.0.1:2' } } })
  const stranger = await memory.open({
    self: 'n2',
    addresses: new Map([
      ['n1', `${folder}/n1`],
      ['n2', `${folder}/n2`],
    ]),
  })
  const network = new PeerNetwork({
    transport: stranger,
    self: 'n2',
    incarnation: 'e'.repeat(32),
    boot: 1,
    nonce: 1,
    identity: logIdentity({ cluster, epoch: 1, protocol: solo, protocolOptions: '{}', voters: [{ node: 'n1', incarnation }] }),
    configuration: { epoch: 0, voters: [] },
    assemblyBytesMax: 1024,
  })
  network.admit('n1')
  const { promise: answered, resolve } = Promise.withResolvers<Uint8Array>()
  network.on(2, (_, answer) => resolve(answer))
  // Build a request with id 1 on the log's `prepare` topic. It carries the configuration of epoch 2.
  const question = new ByteWriter().u53(1).u8(4).raw(hexToBytes(cluster)).u53(2).string(trap).string('{}')
  question.u32(1).string('n1').raw(hexToBytes(incarnation)).bool(false).bool(false)
  network.send('n1', 1, question.bool(false).bool(false).finish())
  const answer = new ByteReader(await answered)
  expect([answer.u53(), answer.u8()]).toEqual([1, 0])
  expect(answer.string(4096)).toMatch(notAllowed)
  expect(existsSync(marker)).toBe(false)
  await stranger.close()
})

test('if the log switches to a package that the config does not name, the node follows the others and says why', async () => {
  await founded()
  const life = await open(configure({ package: '@synod/consensus-paxos' }))
  expect(life.status()).toMatchObject({ state: 'learning', why: expect.stringMatching(notAllowed) as string })
})

test('a package that the config names is allowed, however its path is written', async () => {
  const config = await founded()
  const life = await open({ ...config, consensus: { ...config.consensus, allowed: ['./trap.mjs'] } })
  await waitUntilServing(life)
  const wanted = { kind: 'switch', protocol: trap, protocolOptions: '{}' } as const
  await expect(life.reconfigure(wanted, new AbortController().signal)).rejects.not.toThrow(notAllowed)
  expect(existsSync(marker)).toBe(true)
})

test('a node that serves HTTPS adds no member with an http:// URL, because tokens would be sent there', async () => {
  const config = await founded()
  const life = await open({ ...config, http: { ...config.http, tls: true } })
  await waitUntilServing(life)
  const add = (url: string) => life.reconfigure({ kind: 'add', node: 'n2', address: `${folder}/n2`, url }, AbortSignal.timeout(200))
  for (const url of ['http://127.0.0.1:1', 'HTTP://127.0.0.1:1'])
    await expect(add(url)).rejects.toMatchObject({ code: 'refused', message: expect.stringContaining('https://') as string })
  // This request is not refused. It times out, because n2 does not run.
  await expect(add('https://127.0.0.1:1')).rejects.not.toMatchObject({ code: 'refused' })
})
