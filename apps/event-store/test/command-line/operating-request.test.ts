import { once } from 'node:events'
import { mkdtempDisposableSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import { nodesToAsk } from '../../src/command-line/backup/backup.ts'
import { describeCluster } from '../../src/command-line/describe-cluster.ts'
import { reachableOperatingNodes, requestOperation, type OperatingRequest } from '../../src/command-line/operating-request.ts'
import type { CommandRun } from '../../src/command-line/run-command.ts'
import { soloCluster, soloPeer } from '../fixtures/solo-config.ts'
import { writeSoloConfig } from '../fixtures/write-solo-config.ts'
import { serve } from '../http/served.ts'
import { runSynodHere } from './run-synod-here.ts'

const place = {
  url: 'http://127.0.0.1:1',
  operating: null as string | null,
  appended: null,
  pid: null,
  decidedSlot: null,
  appliedSlot: null,
  position: null,
}
const cluster = {
  cluster: '00',
  id: 'n1',
  role: 'follower',
  leader: null,
  protocol: 'some',
  mode: 'some',
  transport: 'some',
  epoch: 1,
  formats: { log: 1, commands: 1 },
  nodes: [
    { id: 'n1', state: 'unavailable', ...place },
    { id: 'n2', state: 'wiped', ...place },
  ],
}
let described = cluster
const part = {
  cluster: '00',
  id: 'n1',
  version: '0.1.0',
  pid: 1,
  operating: '',
  state: 'serving',
  decidedSlot: 0,
  appliedSlot: 0,
  position: 0,
  appended: 0,
}
const server = createServer(({ method, url: path }, response) => {
  if (method === 'GET') response.end(JSON.stringify(path === '/node' ? part : described))
  else response.writeHead(409).end(JSON.stringify({ code: 'change_refused', message: 'nobody would be left' }))
})
let url: string
beforeAll(async () => {
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
})
afterAll(() => void server.close())

function runWith(changed: Partial<CommandRun> = {}): CommandRun {
  return { signal: AbortSignal.timeout(30_000), note: () => undefined, ask: fetch, ...changed } as CommandRun
}

const path = '/cluster/members'
test.each<[string, OperatingRequest, RegExp]>([
  [
    'a majority is lost',
    { path, body: {}, node: 'n2' },
    /n1 is unavailable, n2 is wiped\. Start the nodes that are down. .*reconfiguration\.md/,
  ],
  ['no member has that name', { path, body: {}, at: 'n9' }, /there is no member n9: n1 is unavailable, .*--nodes/],
])('the reason for waiting is shown: %s', async (_, wanted, expected) => {
  const over = new AbortController()
  const notes: string[] = []
  const note = (text: string): void => {
    notes.push(text)
    over.abort(new Error('over'))
  }
  const run = runWith({ signal: over.signal, note })
  await expect(requestOperation(wanted, { nodes: [url], timeout: 5 }, run)).rejects.toThrow('over')
  expect(notes[0]).toMatch(expected)
})

// In floating point, 1.001 seconds does not convert to a whole number of milliseconds.
test.each([0.3, 1.001])('after --wait %d, the error describes the progress', async (wait) => {
  const run = runWith({ ask: async () => Response.json(cluster) })
  const wanted = { path, body: {}, node: 'n2' } as const
  await expect(requestOperation(wanted, { nodes: [url], timeout: 5, wait }, run)).rejects.toMatchObject({
    code: 'not_done',
    message: expect.stringMatching(`not done within ${String(wait).replace('.', '\\.')} s.*n1 is unavailable`) as string,
  })
})

test('a request about the only member goes to that member', async () => {
  described = { ...cluster, nodes: [{ ...cluster.nodes[0]!, state: 'serving', url, operating: url }] }
  const run = runWith()
  await expect(requestOperation({ path, body: {}, node: 'n1' }, { nodes: [url], timeout: 5 }, run)).rejects.toThrow('nobody would be left')
})

test.each(['/node', '/cluster'])('one lost answer to GET %s does not end the wait for a slow change', async (lost) => {
  described = { ...cluster, nodes: [{ ...cluster.nodes[0]!, state: 'serving', url, operating: url }] }
  onTestFinished(() => void vi.restoreAllMocks())
  const [now, send] = [performance.now.bind(performance), fetch]
  let changes = 0
  let isLost = false
  vi.spyOn(performance, 'now').mockImplementation(() => now() + changes * 8_000)
  vi.spyOn(globalThis, 'fetch').mockImplementation(async (to, options) => {
    if (options?.method === 'POST') {
      // The node takes eight seconds to report the progress of the change.
      isLost = ++changes === 1
      return isLost ? Response.json({ code: 'unavailable', message: 'n2 is catching up' }, { status: 503 }) : Response.json('done')
    }
    if (!isLost || to !== url + lost) return send(to, options)
    isLost = false
    throw new Error('lost')
  })
  const run = runWith()
  expect(await requestOperation({ path, body: {} }, { nodes: [url], timeout: 5 }, run)).toBe('done')
})

test('a change of the limits that was sent before the quorum was lost may still be applied', async () => {
  described = { ...cluster, nodes: [{ ...cluster.nodes[0]!, state: 'serving', url, operating: url }] }
  const ask: typeof fetch = async (to, options) => {
    if (options?.method !== 'PUT') return fetch(to, options)
    described = cluster
    return Response.json({ code: 'unavailable', message: 'no quorum' }, { status: 503 })
  }
  const run = runWith({ ask })
  const wanted = { method: 'PUT', path: '/cluster/limits', body: {} } as const
  await expect(requestOperation(wanted, { nodes: [url], timeout: 0.3 }, run)).rejects.toThrow('may still be applied')
})

test.each([
  [409, '{"code":"change_refused","message":"no"}', 3, /^no$/],
  [400, '{"code":"invalid_argument","message":"no"}', 2, /^no$/],
  [500, '{"code":"internal","message":"oops"}', 1, /^oops$/],
  [200, '<html>Sign in</html>', 1, /did not answer like a Synod node/],
  [404, '<html>Not found</html>', 1, /did not answer like a Synod node/],
  [504, '<html>Gateway timeout</html>', 69, /not done within 1 s/],
])('the answer %d %s to a change gives the exit code %d', async (status, body, exitCode, message) => {
  described = { ...cluster, nodes: [{ ...cluster.nodes[0]!, state: 'serving', url, operating: url }] }
  onTestFinished(() => void (described = cluster))
  const ask: typeof fetch = async (to, options) => (options?.method === 'PUT' ? new Response(body, { status }) : fetch(to, options))
  const changing = requestOperation(
    { method: 'PUT', path: '/cluster/limits', body: {} },
    { nodes: [url], timeout: 1, wait: 1 },
    runWith({ ask }),
  )
  await expect(changing).rejects.toMatchObject({ exitCode, message: expect.stringMatching(message) as string })
})

test('if the operating addresses cannot be reached from here, the error says so', async () => {
  const serving = { ...cluster.nodes[0]!, state: 'serving', url }
  described = {
    ...cluster,
    nodes: [
      { ...serving, id: 'n2', operating: url },
      { ...serving, id: 'n3', operating: 'http://127.0.0.1:1' },
    ],
  }
  const run = runWith()
  await expect(requestOperation({ path, body: {} }, { nodes: [url], timeout: 5 }, run)).rejects.toMatchObject({
    code: 'operated_elsewhere',
    message: expect.stringMatching(/n2 at .*n3 at http:\/\/127\.0\.0\.1:1.*machine of n2 or n3.*operating\.host/) as string,
  })
})

test("the token goes to an operating address only if the node's own process listens there", async () => {
  await using node = await serve({})
  const { nodes, cluster: id } = await describeCluster([node.url], AbortSignal.timeout(30_000))
  const tokens: unknown[] = []
  await using stranger = createServer(({ headers }, response) => {
    tokens.push(headers.authorization)
    // The stranger passes on everything that it can learn from the clients' port.
    void fetch(`${node.url}/health/live`).then(async (answer) => response.end(await answer.text()))
  })
  await once(stranger.listen(0, '127.0.0.1'), 'listening')
  const run = runWith({ token: async () => 'secret' })
  const reachableAt = (operating: string) => reachableOperatingNodes([{ ...nodes[0]!, operating }], id, run)
  expect(await reachableAt(`http://127.0.0.1:${(stranger.address() as AddressInfo).port}`)).toEqual([])
  expect(tokens).toEqual([undefined])
  expect(await reachableAt(node.operatingUrl)).toHaveLength(1)
})

test.for(['members remove n2', 'switch --consensus raft', 'limits reset'])('%s only changes the cluster of --config', async (command) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-cluster-'))
  onTestFinished(() => void (part.cluster = cluster.cluster))
  part.cluster = soloCluster
  described = { ...cluster, cluster: soloCluster, nodes: [{ ...cluster.nodes[0]!, state: 'serving', url, operating: url }] }
  const runFor = async (id: string, ...more: string[]) => {
    const { file } = await writeSoloConfig(folder.path, { cluster: id, peers: { n1: { ...soloPeer, url } } })
    return runSynodHere([...command.split(' '), '--config', file, ...more], [url])
  }
  expect((await runFor(soloCluster)).err).toContain('nobody would be left')
  const refused = { code: 2, err: expect.stringContaining(`${url} belongs to cluster ${soloCluster}`) as string }
  expect(await runFor('ab'.repeat(16))).toMatchObject(refused)
  expect(await runFor('ab'.repeat(16), '--nodes', url)).toMatchObject(refused)
})

describe('if --nodes names a serving node of another cluster', () => {
  const own = { ...cluster, cluster: '11' }
  const other = () => ({ ...cluster, nodes: [{ ...cluster.nodes[0]!, state: 'serving', url, operating: url }] })
  const nodes = ['http://own', 'http://other']
  const answeringLast =
    (last: string): CommandRun['ask'] =>
    async (to, options) => {
      if (options?.method === 'POST') return Response.json('the other cluster was changed')
      if (to.startsWith(last)) await sleep(20, undefined, { signal: options?.signal ?? undefined })
      return Response.json(to.startsWith('http://own') ? own : other())
    }
  const change = (ask: CommandRun['ask']) => requestOperation({ path, body: {} }, { nodes, timeout: 5 }, runWith({ ask }))

  test.each(nodes)('nothing is changed when %s answers last', async (last) => {
    await expect(change(answeringLast(last))).rejects.toThrow(/different clusters.*correct --nodes/)
  })

  test('nothing is changed when that node only appears while the command waits', async () => {
    let asked = 0
    const ask: CommandRun['ask'] = async (to, options) => {
      if (to.startsWith(asked++ < nodes.length ? 'http://other' : 'http://own')) throw new Error('down')
      return answeringLast('http://other')(to, options)
    }
    await expect(change(ask)).rejects.toThrow(/different clusters/)
  })

  test.each(nodes)('no backup is taken when %s answers last', async (last) => {
    const run = runWith({ ask: answeringLast(last) })
    await expect(nodesToAsk({ nodes, timeout: 5 }, undefined, run)).rejects.toThrow(/different clusters/)
  })

  test('no backup is taken when only that node answers, and the config names the cluster', async () => {
    const run = runWith({ ask: answeringLast('http://own') })
    await expect(nodesToAsk({ nodes: ['http://other'], timeout: 5, cluster: '11' }, undefined, run)).rejects.toThrow(
      'belongs to cluster 00',
    )
  })

  test('a late answer from that node does not hide an outage', async () => {
    expect(await describeCluster(nodes, AbortSignal.timeout(30_000), answeringLast('http://other'))).toMatchObject({ cluster: '11' })
  })
})

test.each([
  ['foreign', ['http://n1']],
  ['unavailable', ['http://n1', 'http://n2']],
])('a node with a wrong cluster id that is %s does not hide %j by answering first', async (state, others) => {
  const ask: CommandRun['ask'] = async (to, options) => {
    if (to.startsWith('http://wrong')) return Response.json({ ...cluster, cluster: '11', nodes: [{ id: 'n1', state, ...place }] })
    await sleep(20, undefined, { signal: options?.signal ?? undefined })
    return Response.json({ ...cluster, nodes: [{ id: 'n1', state: 'serving', ...place }] })
  }
  expect(await describeCluster(['http://wrong', ...others], AbortSignal.timeout(30_000), ask)).toMatchObject({ cluster: '00' })
})

describe('an epoch is not ended by force at a node that has never heard of a running member', () => {
  const member = (id: string) => ({ ...place, id, state: 'unavailable', url: `http://${id}`, operating: url })

  function force(nodes: readonly string[], without: readonly string[], delayOfNew = 0): Promise<unknown> {
    const ask: CommandRun['ask'] = async (to, options) => {
      if (options?.method === 'POST') return Response.json('forced')
      if (to.startsWith('http://n1')) return Response.json({ ...cluster, nodes: ['n1', 'n2'].map(member) })
      await sleep(delayOfNew, undefined, { signal: options?.signal ?? undefined })
      return Response.json({ ...cluster, id: 'n4', epoch: 2, nodes: ['n1', 'n2', 'n4'].map(member) })
    }
    return requestOperation({ path, body: {}, at: 'n1', without }, { nodes, timeout: 30 }, runWith({ ask }))
  }

  const both = ['http://n1', 'http://n4']
  const refusal = 'n1 does not know that n4 has become a member'
  test('if that member answers slowly', () => expect(force(both, ['n2'], 2700)).rejects.toThrow(refusal))
  test('if --nodes names only that member', () => expect(force(['http://n4'], ['n2'])).rejects.toThrow(refusal))
  test('unless --without names that member', () => expect(force(both, ['n2', 'n4'])).resolves.toBe('forced'))
})
