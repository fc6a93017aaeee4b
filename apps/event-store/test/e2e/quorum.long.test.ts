import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { startPostgres } from '@synod/local-servers'
import { startCluster, type LocalCluster } from '../fixtures/local-cluster.ts'
import { append, appendOnce, readAll, readEverywhere, requireAcknowledged, type Acknowledged } from './client.ts'

const acknowledged: Acknowledged[] = []
let cluster: LocalCluster
beforeAll(async () => void (cluster = await startCluster({ arguments: ['--no-restart'] })), 120_000)
afterAll(() => cluster?.remove(), 60_000)

interface NodeFile {
  id: string
  http: { port: number }
  peers: Record<string, { url: string }>
  store: { options: Record<string, string> }
  readSide: { options: Record<string, string> }
}

/** Runs another node beside the cluster. Returns why it is not ready, and its exit code. */
async function saysWhyNotReady(config: NodeFile): Promise<{ readonly message: string; readonly code: number | null }> {
  const file = join(cluster.data, 'other.json')
  writeFileSync(file, JSON.stringify(config))
  const main = join(import.meta.dirname, '../../src/main.ts')
  const child = spawn(process.execPath, [main, 'node', '--config', file], { stdio: ['ignore', 'ignore', 'ignore'] })
  const exit = once(child, 'exit')
  const message = await cluster.until('the node to say why it is not ready', 30_000, async () => {
    const response = await fetch(`http://127.0.0.1:${config.http.port}/health/ready`).catch(() => undefined)
    const text = await response?.text()
    return response?.status === 503 && /belongs/.test(text ?? '') ? text : undefined
  })
  child.kill('SIGTERM')
  const [code] = (await exit) as [number | null]
  return { message, code }
}

describe('three nodes, some of which are dead, wiped or foreign', { timeout: 120_000 }, () => {
  test('with one of three dead, appends continue', async () => {
    acknowledged.push(await append(cluster, 's', 1))
    await cluster.kill('n3')
    for (let n = 0; n < 20; n++) acknowledged.push(await append(cluster, 's', { n }))
    const answer = await cluster.describe('n1')
    expect(answer.nodes[2]).toMatchObject({ id: 'n3', pid: null, state: 'unreachable' })
  })

  test('with two of three dead, the last one promptly answers 503 with the reason, and still serves local reads', async () => {
    await cluster.kill('n2')
    const url = cluster.url('n1')
    // The first request may wait for a quorum that no longer exists, but even that request must be answered in time.
    for (let n = 0; n < 3; n++) {
      const askedAt = performance.now()
      const response = await appendOnce(url, 's', 'lost?')
      expect(performance.now() - askedAt).toBeLessThan(4500)
      expect({ status: response.status, retry: response.headers.get('retry-after') }).toEqual({ status: 503, retry: '1' })
      expect(await response.json()).toMatchObject({ code: 'unavailable' })
    }
    await cluster.until('n1 to say that it is not ready', 10_000, async () => ((await cluster.isReady('n1')) ? undefined : true))
    expect((await fetch(`${url}/events`)).status).toBe(503)
    expect((await fetch(`${url}/health/live`)).status).toBe(200)
    expect((await cluster.describe('n1')).nodes.map(({ pid }) => pid === null)).toEqual([false, true, true])
    requireAcknowledged(await readAll(url), acknowledged)
  })

  test('after a restart, nothing is lost', async () => {
    expect(await cluster.stop()).toBe(0)
    await cluster.start()
    requireAcknowledged(await readEverywhere(cluster), acknowledged)
  })

  test('a majority that starts without its journals waits, and continues once one of the journals is back', async () => {
    await cluster.stop()
    const journal = (id: string): string => join(cluster.data, id, `journal-${id}`)
    for (const id of ['n2', 'n3']) renameSync(journal(id), `${journal(id)}-aside`)
    cluster.start().catch(() => undefined) // never becomes ready
    for (const id of ['n2', 'n3'])
      await cluster.until(`${id} to ask for its journal`, 60_000, async () => {
        const response = await fetch(`${cluster.url(id)}/health/ready`).catch(() => undefined)
        return (await response?.text())?.match(`Start ${id} with its journal again`) ?? undefined
      })
    await cluster.stop()
    rmSync(journal('n2'), { recursive: true })
    renameSync(`${journal('n2')}-aside`, journal('n2'))
    await cluster.start()
    await cluster.until('n3 to recover', 60_000, async () => (await cluster.isReady('n3')) || undefined)
    requireAcknowledged(await readEverywhere(cluster), acknowledged)
  })

  test('a node with the store of another node or cluster takes no part, and says so', async () => {
    await cluster.stop()
    await using postgres = await startPostgres({ dataDir: join(cluster.data, 'n1', 'postgres') }).then((server) => ({
      ...server,
      [Symbol.asyncDispose]: () => server.stop(),
    }))
    const own = JSON.parse(readFileSync(join(cluster.data, 'n1', 'config.json'), 'utf8')) as NodeFile & { cluster: string }
    const options = { connectionString: postgres.connectionString }
    const at = { ...own, store: { ...own.store, options }, readSide: { ...own.readSide, options } }
    const asOther = await saysWhyNotReady({ ...at, id: 'n2', http: own.http } as NodeFile)
    expect(asOther).toMatchObject({ code: 0, message: expect.stringMatching(/belongs to node n1, not to n2/) as string })
    const asStranger = await saysWhyNotReady({ ...at, cluster: 'f'.repeat(32) } as NodeFile)
    expect(asStranger).toMatchObject({ code: 0, message: expect.stringMatching(new RegExp(`belongs to cluster ${own.cluster}`)) as string })
  })

  test('a node with a wiped store keeps running, says so and never votes, and the others continue', async () => {
    rmSync(join(cluster.data, 'n3', 'postgres'), { recursive: true })
    await cluster.start()
    expect(await cluster.describe('n3').then(({ nodes }) => nodes[2])).toMatchObject({ id: 'n3', state: 'wiped', position: 0 })
    const url = cluster.url('n3')
    for (const path of ['/health/ready', '/events', '/events?consistency=local', '/streams/s?consistency=local', '/events/subscription']) {
      const response = await fetch(url + path)
      expect({ path, status: response.status }).toEqual({ path, status: 503 })
      expect(await response.json()).toMatchObject({ code: 'unavailable', message: expect.stringMatching(/wiped/) as string })
    }
    expect((await appendOnce(url, 's', 1)).status).toBe(503)
    expect((await fetch(`${url}/health/live`)).status).toBe(200)
    acknowledged.push(await append(cluster, 's', 'two of three'))
    // n3 does not vote, so it cannot form a quorum with n1.
    await cluster.kill('n2')
    expect((await appendOnce(cluster.url('n1'), 's', 'no')).status).toBe(503)
  })

  test('a wiped majority never founds a new cluster', async () => {
    expect(await cluster.stop()).toBe(0)
    renameSync(join(cluster.data, 'n2', 'postgres'), join(cluster.data, 'n2-postgres-aside'))
    await expect(
      Promise.race([
        cluster.start(),
        cluster.until('two wiped nodes', 60_000, () => (cluster.printed.match(/^n\d takes no part/gm)?.length === 2 ? 'waits' : undefined)),
      ]),
    ).resolves.toBe('waits')
    await cluster.stop()
    rmSync(join(cluster.data, 'n2', 'postgres'), { recursive: true })
    renameSync(join(cluster.data, 'n2-postgres-aside'), join(cluster.data, 'n2', 'postgres'))
    await cluster.start()
    requireAcknowledged(await readEverywhere(cluster, ['n1', 'n2']), acknowledged)
  })
})

test('a single node that has lost its journal serves again after `start --keep-history`', { timeout: 120_000 }, async () => {
  await using single = await startCluster({ nodes: 1 })
  await single.stop()
  rmSync(join(single.data, 'n1', 'journal-n1'), { recursive: true })
  await single.start(['--keep-history', 'n1'])
  expect(await single.isReady('n1')).toBe(true)
  expect(await (await fetch(`${single.url('n1')}/node/checkup`)).json()).toMatchObject({ isSupervised: true })
})
