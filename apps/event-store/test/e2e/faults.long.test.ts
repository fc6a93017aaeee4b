import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { isAlive } from '@synod/local-servers'
import { startCluster, type LocalCluster } from '../fixtures/local-cluster.ts'
import {
  append,
  appendInBackground,
  appendOnce,
  follow,
  readAll,
  readEverywhere,
  requireAcknowledged,
  type Acknowledged,
} from './client.ts'

const ids = ['n1', 'n2', 'n3']
/** The consensus package of the new cluster. CONTRIBUTING.md says how to run these tests with another one. */
const { SYNOD_CONSENSUS: founded = '@synod/consensus-paxos', SYNOD_PAXOS: mode = 'multi' } = process.env
const protocol = { protocol: founded, ...(founded === '@synod/consensus-paxos' && { mode }) }
const acknowledged: Acknowledged[] = []
let cluster: LocalCluster
beforeAll(async () => void (cluster = await startCluster()), 120_000)
afterAll(() => cluster?.remove(), 60_000)

describe('three nodes with their databases, as processes', { timeout: 120_000 }, () => {
  test('every node is ready, and they agree on the members', async () => {
    expect(cluster.urls).toHaveLength(3)
    await cluster.waitReady()
    await vi.waitFor(async () => {
      await cluster.leader()
      const { leader } = await cluster.describe()
      const role = (id: string): string => (leader === null ? 'replica' : id === leader ? 'leader' : 'follower')
      for (const id of ids) {
        const answer = await cluster.describe(id)
        expect(answer).toMatchObject({ id, leader, role: role(id), ...protocol })
        expect(answer.nodes.map((node) => node.id)).toEqual(ids)
        expect(answer.nodes.map(({ state }) => state)).toEqual(['serving', 'serving', 'serving'])
        expect(new Set(answer.nodes.map(({ pid }) => pid)).size).toBe(3)
      }
    }, 30_000)
  })

  test('every node takes appends, reads and subscriptions', async () => {
    for (const id of ids) {
      const response = await appendOnce(cluster.url(id), `flight/${id}`, { from: id })
      expect(response.status).toBe(201)
      for (const reader of ids) {
        const read = await fetch(`${cluster.url(reader)}/streams/${encodeURIComponent(`flight/${id}`)}`)
        expect(await read.json()).toMatchObject({
          events: [{ stream: `flight/${id}`, revision: 0, data: { from: id }, metadata: null, tags: [] }],
        })
      }
    }
    for (const id of ids) {
      const messages = await follow(`${cluster.url(id)}/events/subscription?from=2`, (seen) =>
        seen.some(({ event }) => event === 'caughtUp'),
      )
      expect(messages.filter(({ event }) => event === 'event').map((message) => message.id)).toEqual([2, 3])
      const later = await follow(`${cluster.url(id)}/events/subscription`, (seen) => seen.length > 0, { 'last-event-id': '2' })
      expect(later[0]).toMatchObject({ id: 3, event: 'event', data: { position: 3 } })
    }
  })

  test('a node that has just restarted does not tell a subscriber too early that it has caught up', async () => {
    const [paused, ...others] = await Promise.all(ids.map(async (id) => (await cluster.node(id)).pid!))
    process.kill(paused!, 'SIGSTOP')
    await cluster.until('n2 to take an append', 30_000, async () =>
      (await appendOnce(cluster.url('n2'), 'missed', 1)).ok ? true : undefined,
    )
    // Pause the others until the subscription has begun, so that n1 cannot catch up before that.
    for (const pid of others) process.kill(pid, 'SIGSTOP')
    process.kill(paused!, 'SIGKILL')
    await cluster.until('n1 to answer local reads', 60_000, () => readAll(cluster.url('n1')))
    const following = follow(`${cluster.url('n1')}/streams/missed/subscription`, (seen) => seen.some(({ event }) => event === 'caughtUp'))
    await readAll(cluster.url('n1'))
    for (const pid of others) process.kill(pid, 'SIGCONT')
    expect((await following).map(({ event }) => event)).toContain('event')
    await cluster.waitReady()
  })

  test('a subscription gets events that were appended at another node', async () => {
    const following = follow(
      `${cluster.url('n2')}/streams/live/subscription`,
      (seen) => seen.filter(({ event }) => event === 'event').length === 5,
    )
    for (let n = 0; n < 5; n++) acknowledged.push(await append(cluster, 'live', { n }))
    const events = (await following).filter(({ event }) => event === 'event')
    expect(events.map(({ data }) => data)).toMatchObject([0, 1, 2, 3, 4].map((n) => ({ stream: 'live', revision: n, data: { n } })))
  })

  test('the expected revision is checked, and a retry gets the original answer', async () => {
    const url = cluster.url('n3')
    const create = (): Promise<Response> =>
      fetch(`${url}/streams/once?expected=noStream`, { method: 'POST', body: '[{"type":"A","data":1}]' })
    expect((await create()).status).toBe(201)
    const again = await create()
    expect({ status: again.status, body: await again.json() }).toMatchObject({
      status: 409,
      body: { code: 'wrong_expected_revision', violations: [{ expected: 'noStream', actual: 0 }] },
    })
    const id = randomUUID()
    const first = await (await appendOnce(cluster.url('n1'), 'retried', 1, { 'idempotency-key': 'key' }, id)).json()
    const second = await appendOnce(cluster.url('n2'), 'retried', 1, { 'idempotency-key': 'key' }, id)
    expect({ status: second.status, body: await second.json() }).toEqual({ status: 201, body: first })
    const third = await appendOnce(cluster.url('n3'), 'retried', 1, {}, id)
    expect({ status: third.status, body: await third.json() }).toEqual({ status: 201, body: first })
    expect((await fetch(`${url}/streams/nobody`)).status).toBe(404)
  })

  test('the largest possible request works at every node', async () => {
    const text = 'x'.repeat(1_048_000)
    const body = JSON.stringify(Array.from({ length: 8 }, () => ({ type: 'Large', data: text })))
    expect(body.length).toBeGreaterThan(8_380_000)
    for (const id of ids) {
      // On a busy machine, an append can take longer than the time limit. The idempotency key makes it safe to retry.
      const appended = await cluster.until('a large append', 60_000, async () => {
        const response = await fetch(`${cluster.url(id)}/streams/large-${id}`, {
          method: 'POST',
          body,
          headers: { 'idempotency-key': `large-${id}` },
        })
        const answer = (await response.json()) as Record<string, unknown>
        return response.status === 503 ? undefined : { status: response.status, ...answer }
      })
      expect(appended).toMatchObject({ status: 201, revision: 7 })
      for (const reader of ids) {
        const { events } = (await (await fetch(`${cluster.url(reader)}/streams/large-${id}`)).json()) as { events: { data: string }[] }
        // A page has at most 8 MiB, so the last event may not fit.
        expect(events.length).toBeGreaterThan(6)
        expect(events.every(({ data }) => data === text)).toBe(true)
      }
    }
  })

  test('when the leader is killed during appends, the others continue, nothing is lost or duplicated, and it catches up', async () => {
    const background = appendInBackground(cluster, 4, 'leader')
    await cluster.until('some appends', 20_000, () => (background.acknowledged.length > 50 ? true : undefined))
    const leader = await cluster.leader()
    const dead = await cluster.kill(leader)
    const before = background.acknowledged.length
    const killedAt = performance.now()
    await cluster.until('appends to go on', 20_000, () => (background.acknowledged.length > before + 20 ? true : undefined))
    expect(performance.now() - killedAt).toBeLessThan(15_000)
    await cluster.waitReady([leader])
    expect((await cluster.node(leader)).pid).not.toBe(dead)
    await background.stop()
    acknowledged.push(...background.acknowledged)
    requireAcknowledged(await readEverywhere(cluster), acknowledged)
  })

  test('the same is true when the leader’s Postgres is killed', async () => {
    const background = appendInBackground(cluster, 4, 'postgres')
    await cluster.until('some appends', 20_000, () => (background.acknowledged.length > 20 ? true : undefined))
    await cluster.killPostgres(await cluster.leader())
    const before = background.acknowledged.length
    await cluster.until('appends to go on', 30_000, () => (background.acknowledged.length > before + 20 ? true : undefined))
    await cluster.waitReady()
    await background.stop()
    acknowledged.push(...background.acknowledged)
    requireAcknowledged(await readEverywhere(cluster), acknowledged)
  })

  test('nothing is lost when all nodes and databases are killed at once', async () => {
    const background = appendInBackground(cluster, 4, 'all')
    await cluster.until('some appends', 20_000, () => (background.acknowledged.length > 50 ? true : undefined))
    await Promise.all(ids.flatMap((id) => [cluster.kill(id), cluster.killPostgres(id)]))
    await cluster.waitReady()
    await background.stop()
    acknowledged.push(...background.acknowledged)
    requireAcknowledged(await readEverywhere(cluster), acknowledged)
  })

  test('nothing is lost after a normal stop', async () => {
    const before = await readEverywhere(cluster)
    expect(await cluster.stop()).toBe(0)
    await cluster.start()
    expect(await readEverywhere(cluster)).toEqual(before)
    acknowledged.push(await append(cluster, 'again', 1))
  })

  test('when `start` itself is killed, the nodes exit, and the next `start` takes over their databases', async () => {
    const { nodes } = await cluster.describe()
    await cluster.killSupervisor()
    await cluster.until('the nodes to end', 15_000, async () => {
      const alive = nodes.filter(({ pid }) => pid !== null && isAlive(pid))
      return alive.length === 0 ? true : undefined
    })
    await cluster.start()
    requireAcknowledged(await readEverywhere(cluster), acknowledged)
    expect(await readAll(cluster.url('n1'), 'linearizable')).toHaveLength((await cluster.node('n1')).position ?? -1)
  })
})
