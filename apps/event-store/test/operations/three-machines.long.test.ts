/**
 * Follows docs/operating.md with real nodes: founding a cluster by hand, restarts under load, a node that moves, lost
 * peers, and the log lines that describe all of this.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { nodeEventLevels } from '../../src/node/node-log.ts'
import { readAll } from '../e2e/client.ts'
import { parseMetrics, valueOf } from '../metrics/prometheus-text.ts'
import { queriedMetrics } from '../metrics/queried-metrics.ts'
import { SteadyClients } from './steady-clients.ts'
import { root, ThreeMachines, type LogLine } from './three-machines.ts'

/** The level and the fields of each event in the table of docs/operating.md. */
const documented = new Map(
  [...readFileSync(join(root, 'docs/operating.md'), 'utf8').matchAll(/^\| `(\w+)` \| (info|warn|error|fatal) \| ([^|]*)\|/gm)].map(
    ([, event = '', level = '', fields = '']) => [
      event,
      { level, fields: [...fields.matchAll(/`(\w+)`/g)].map(([, field = '']) => field) },
    ],
  ),
)

let machines: ThreeMachines
beforeAll(async () => void (machines = await ThreeMachines.prepare()), 60_000)
afterAll(() => machines?.[Symbol.asyncDispose](), 60_000)

const loggedEvents = (id: string, from = 0): string[] =>
  machines
    .log(id)
    .slice(from)
    .map(({ event }) => event ?? '')
const last = (id: string, event: string): LogLine | undefined => machines.log(id).findLast((line) => line.event === event)
const scrape = async (id: string) => parseMetrics(await (await fetch(`${machines.operatingUrl(id)}/metrics`)).text())

/** Waits for further acknowledgements, so that a pause that has begun is measured to its end. */
function moreAnswers({ answeredAt }: SteadyClients): Promise<void> {
  const wanted = answeredAt.length + 20
  return machines.until('appends to continue', () => answeredAt.length > wanted)
}

describe('three machines', { timeout: 120_000 }, () => {
  test('init founds each store once, and running it again changes nothing', async () => {
    expect(await machines.init('n1')).toMatchObject({
      code: 1,
      printed: expect.stringMatching(/cluster: is missing: run "synod init --new"/),
    })
    const first = await machines.init('n1', '--new')
    expect(first).toMatchObject({ code: 0, printed: expect.stringMatching(/copy "cluster" and "peers" to the config of n2, n3/) })
    machines.copyIds('n1')
    // A store cannot be founded twice, and the config file does not change.
    expect(await machines.init('n1', '--new')).toMatchObject({ code: 1, printed: expect.stringMatching(/belongs to node n1/) })
    const founded = await Promise.all(machines.ids.map(async (id) => ({ id, ...(await machines.init(id)) })))
    for (const { id, printed, code } of founded) {
      expect(printed).toMatch(new RegExp(`^founded the store of ${id} in cluster [0-9a-f]{32}, whose members are n1, n2, n3\n$`))
      expect(code).toBe(0)
    }
    expect(await machines.init('n1')).toMatchObject({ code: 0 })
  })

  test('nodes started in any order elect a leader and log it', async () => {
    for (const id of ['n3', 'n1', 'n2']) machines.start(id)
    await machines.ready(...machines.ids)
    for (const id of machines.ids) {
      await machines.until('the log to say ready', () => last(id, 'ready') !== undefined)
      // A node is ready as soon as it reaches a quorum. Its other peer may connect later.
      const connected = (): unknown[] => machines.log(id).flatMap(({ event, peer }) => (event === 'peerConnected' ? [peer] : []))
      await expect.poll(() => new Set(connected())).toEqual(new Set(machines.ids.filter((peer) => peer !== id)))
      await vi.waitFor(async () => expect(last(id, 'leaderChanged')).toMatchObject({ leader: await machines.leader(), node: id }), 30_000)
      const events = loggedEvents(id)
      expect(events.slice(0, 2)).toEqual(['starting', 'listening'])
      for (const event of ['opened', 'leaderChanged', 'ready']) expect(events).toContain(event)
      expect(events).not.toContain('exposed')
    }
  })

  test('when the leader is stopped with SIGTERM, another node takes over much faster than after an election timeout', async () => {
    const leader = await machines.leader()
    const others = machines.ids.filter((id) => id !== leader)
    const clients = new SteadyClients(
      others.map((id) => machines.url(id)),
      4,
    )
    await machines.until('appends to flow', () => clients.answeredAt.length > 100)
    const at = performance.now()
    expect(await machines.stop(leader)).toBe(0)
    await moreAnswers(clients)
    const continuedAt = performance.now()
    await clients.stop()
    machines.start(leader)
    await machines.ready(leader)
    const before = clients.longestPause(at - 500, at)
    const pause = clients.longestPause(at - 20, continuedAt)
    const steppedDown = last(leader, 'steppedDown')
    console.log(
      `hand-over: ${String(steppedDown?.milliseconds)} ms; longest pause of appends at the others ${pause.toFixed(0)} ms (${before.toFixed(0)} ms before)`,
    )
    // The successor stood for election because it was asked to, and not after a timeout. The speed of a hand-over is
    // tested in virtual time, in packages/simulator/test/hand-over.test.ts.
    expect(others).toContain(steppedDown?.leader)
    expect(valueOf(await scrape(String(steppedDown?.leader)), 'synod_consensus_events_total{event="takesOver"}')).toBe(1)
    // An election begins only after 800 to 1,600 ms of silence. `before` is the baseline: the longest pause in appends
    // before the hand-over.
    expect(pause).toBeLessThan(700 + before)
    expect([...clients.retried]).toEqual([])
    const ending = loggedEvents(
      leader,
      machines.log(leader).findLastIndex(({ event }) => event === 'stopping'),
    )
    expect(ending.filter((event) => event.startsWith('st')).slice(0, 4)).toEqual(['stopping', 'steppingDown', 'steppedDown', 'stopped'])
    expect(last(leader, 'stopping')).toMatchObject({ why: 'SIGTERM' })
  })

  test('in a rolling restart under load, every append is acknowledged and pauses are short', async () => {
    const leader = await machines.leader()
    const clients = new SteadyClients(
      machines.ids.map((id) => machines.url(id)),
      6,
    )
    const pauses: string[] = []
    for (const id of machines.ids.toSorted((a, b) => Number(a === leader) - Number(b === leader))) {
      const at = performance.now()
      expect(await machines.stop(id)).toBe(0)
      machines.start(id)
      await machines.ready(id)
      const by = machines.ids.find((other) => other !== id) ?? ''
      await machines.until(`${id} to be near the others`, async () => {
        const { state, appliedSlot, decidedSlot } = await machines.seen(id, by)
        return state === 'serving' && decidedSlot - appliedSlot < 100
      })
      await moreAnswers(clients)
      const pause = clients.longestPause(at - 20, performance.now())
      pauses.push(`${id} ${pause.toFixed(0)} ms`)
      // Measured: 0.15 to 0.4 s on two cores with a load average of 14.
      expect(pause).toBeLessThan(2500)
    }
    await clients.stop()
    console.log(
      `rolling restart: longest pauses ${pauses.join(', ')}; ${clients.acknowledged.length} appends, tried again ${JSON.stringify([...clients.retried])}`,
    )
    const events = new Map((await readAll(machines.url('n1'), 'linearizable')).map((event) => [event.id, event.position]))
    for (const { id, position } of clients.acknowledged) expect(events.get(id)).toBe(position)
  })

  test('metrics are shown by peer, and a peer that was killed is found again at another address', async () => {
    // Followers do not send frames to each other.
    const leader = await machines.leader()
    const led = await scrape(leader)
    for (const peer of machines.ids.filter((id) => id !== leader)) {
      expect(valueOf(led, `synod_transport_linked{peer="${peer}"}`)).toBe(1)
      expect(valueOf(led, `synod_transport_frames_received_total{peer="${peer}"}`)).toBeGreaterThan(0)
      expect(valueOf(led, `synod_transport_sent_bytes_total{peer="${peer}"}`)).toBeGreaterThan(0)
      expect(valueOf(led, `synod_transport_frames_dropped_total{peer="${peer}",reason="queueFull"}`)).toBe(0)
    }
    expect(valueOf(led, 'synod_leader_changes_total')).toBeGreaterThanOrEqual(1)
    // Some metrics have no sample until something happens. docs/metrics.md has their labels.
    const missing = queriedMetrics().flatMap(({ name, labels }) => {
      const samples = [...(led.get(name)?.samples.keys() ?? [])]
      return labels
        .filter((label) => samples.length > 0 && !samples.some((sample) => sample.includes(`${label}="`)))
        .map((label) => `${name} ${label}`)
    })
    expect(missing).toEqual([])
    const from = machines.log('n1').length
    await machines.stop('n3', 'SIGKILL')
    await machines.until('n1 to lose n3', () => loggedEvents('n1', from).includes('peerLost'))
    expect(last('n1', 'peerLost')).toMatchObject({ peer: 'n3', level: 'warn' })
    expect(valueOf(await scrape('n1'), 'synod_transport_linked{peer="n3"}')).toBe(0)
    await machines.move('n3')
    machines.start('n3')
    for (const id of ['n1', 'n2']) {
      expect(await machines.stop(id)).toBe(0)
      machines.start(id)
      await machines.ready(id)
    }
    await machines.ready('n3')
    await machines.until('n1 to reach n3', async () => valueOf(await scrape('n1'), 'synod_transport_linked{peer="n3"}') === 1)
  })

  test('a node logs that it has no quorum, and later that it is ready again', async () => {
    await Promise.all(['n2', 'n3'].map((id) => machines.stop(id, 'SIGKILL')))
    // Look only at the newest `ready` or `unavailable` line, because earlier tests may have logged such lines too.
    await expect.poll(() => loggedEvents('n1').findLast((event) => event === 'ready' || event === 'unavailable')).toBe('unavailable')
    expect(last('n1', 'unavailable')).toMatchObject({ level: 'warn', why: expect.stringContaining('quorum') as string })
    await expect.poll(() => loggedEvents('n1')).toContain('leaderLost')
    const from = machines.log('n1').length
    machines.start('n2')
    await machines.until('n1 to be ready again', () => loggedEvents('n1', from).includes('ready'))
    expect(last('n1', 'ready')?.milliseconds).toBeGreaterThan(0)
    machines.start('n3')
    await machines.ready('n3')
  })

  test('docs/operating.md lists every log event with its level and fields', () => {
    expect(Object.fromEntries([...documented].map(([event, { level }]) => [event, level]))).toEqual(nodeEventLevels)
    const common = new Set(['level', 'time', 'pid', 'node', 'event', 'msg'])
    const seen = new Set<string>()
    for (const line of machines.ids.flatMap((id) => machines.log(id))) {
      const { event = '', level } = line
      seen.add(event)
      const fields = Object.keys(line).filter((name) => !common.has(name))
      expect({ event, level, fields: fields.toSorted() }).toEqual({
        event,
        level: documented.get(event)?.level,
        fields: documented.get(event)?.fields.toSorted(),
      })
      expect(line.time).toMatch(/^\d{4}-\d\d-\d\dT[\d:.]+Z$/)
      expect(line.node).toMatch(/^n[123]$/)
    }
    expect(seen.size).toBeGreaterThanOrEqual(13)
  })
})
