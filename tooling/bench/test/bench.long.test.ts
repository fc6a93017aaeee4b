import {
  bench,
  benchAgainst,
  benchCatchUp,
  benchGrowth,
  benchSecurity,
  benchReport,
  catchUpReport,
  growthReport,
  securityReport,
} from '@synod/bench'
import { beforeEach, expect, it } from 'vitest'

/** The progress of the running test. It is printed if the test fails, because a time-out does not say what hung. */
let said: string[] = []
const report = (message: string): void => void said.push(message)
beforeEach(({ onTestFailed }) => {
  said = []
  onTestFailed(() => console.error(said.join('\n')))
})

const plan = {
  rounds: 1,
  roundMilliseconds: 300,
  warmUpMilliseconds: 100,
  loads: [1, 4],
  replayEventsCount: 1_000,
  liveMilliseconds: 200,
  liveEventsPerSecond: 200,
  memoryMilliseconds: 500,
  pauseMilliseconds: 500,
}

it('measures real clusters, even if only briefly, and its result describes itself', { timeout: 240_000 }, async ({ signal }) => {
  const stores = ['synod', 'synod-http', 'jetstream', 'etcd', 'emmett'] as const
  const result = await bench({
    plan,
    stores,
    works: ['append', 'conditional', 'replay', 'live', 'memory'],
    report,
    signal,
  })
  expect(JSON.parse(JSON.stringify(result))).toEqual(result)
  expect(result.missing).toEqual([])
  expect(result.append.map(({ store, inFlight }) => [store, inFlight])).toEqual(
    [1, 4].flatMap((inFlight) => stores.map((store) => [store, inFlight])),
  )
  for (const { median, rounds, durable } of result.append) {
    expect(durable).not.toBe('')
    expect(rounds).toHaveLength(1)
    expect(rounds[0]).toMatchObject({ failures: 0 })
    expect(median.appendsPerSecond).toBeGreaterThan(0)
    expect(median.p50Milliseconds).toBeGreaterThan(0)
  }
  expect(result.conditional.map(({ store, inFlight }) => [store, inFlight])).toEqual([['synod', 64]])
  for (const { plain, conditional, rounds } of result.conditional) {
    expect(Math.min(plain.appendsPerSecond, conditional.appendsPerSecond)).toBeGreaterThan(0)
    expect(rounds).toMatchObject([{ plain: { failures: 0 }, conditional: { failures: 0 }, etcd: { failures: 0 } }])
  }
  expect(result.replay.map(({ store }) => store)).toEqual(['synod', 'jetstream'])
  expect(result.replay.every(({ median }) => median.eventsPerSecond > 0)).toBe(true)
  expect(result.live.map(({ rounds }) => rounds[0]?.missing)).toEqual([0, 0])
  const [memory] = result.memory
  expect(memory?.nodes.map(({ id }) => id)).toEqual(['n1', 'n2', 'n3'])
  for (const { mostBytes, endBytes, postgresBytes } of memory?.nodes ?? []) {
    for (const bytes of [mostBytes, endBytes, postgresBytes]) expect(bytes).toBeGreaterThan(10 ** 7)
  }
  expect(result.comparisons.map(({ work, store, peer }) => `${work} ${store} ${peer}`)).toEqual([
    ...[1, 4].flatMap(() => ['append synod jetstream', 'append synod etcd', 'append synod emmett']),
    'replay synod jetstream',
    'live synod jetstream',
  ])
  expect(benchReport(result)).toContain('durable when answered')
  expect(said.at(-1)).toBe('stopping')
})

it(
  'measures each protocol on its own cluster: what is sent and written per append, and the pause after each kill',
  { timeout: 240_000 },
  async ({ signal }) => {
    const result = await bench({
      plan,
      stores: ['synod-jetstream'],
      works: ['protocols'],
      report,
      signal,
    })
    expect(result.append).toEqual([])
    expect(result.protocols.map(({ protocol, inFlight }) => [protocol, inFlight])).toEqual([
      ['JetStream R3', 1],
      ['JetStream R3', 4],
    ])
    for (const { rounds, median, pauses } of result.protocols) {
      expect(rounds).toMatchObject([{ failures: 0 }])
      // Several entries may share a commit. Each entry takes at least one message to the JetStream stream, and further
      // messages from there to the nodes.
      expect(median.perAppend?.commits).toBeGreaterThan(0.5)
      expect(median.perAppend?.messages).toBeGreaterThan(2)
      expect(pauses.map(({ killed, milliseconds }) => [killed, milliseconds.length])).toEqual([
        ['node', 1],
        ['NATS server', 1],
      ])
      for (const { milliseconds } of pauses) expect(milliseconds[0]).toBeGreaterThan(0)
    }
  },
)

it('compares a cluster with TLS and tokens with an open one', { timeout: 240_000 }, async ({ signal }) => {
  const figures = await benchSecurity({
    rounds: 2,
    roundMilliseconds: 300,
    warmUpMilliseconds: 100,
    loads: [1, 256],
    report,
    signal,
  })
  expect(figures.map(({ inFlight }) => inFlight)).toEqual([1, 256])
  for (const round of figures.flatMap(({ base, other }) => [...base, ...other])) {
    expect(round.failures).toBe(0)
    expect(round.appends).toBeGreaterThan(0)
  }
  const text = securityReport(figures)
  expect(text).toMatch(/^goal .*appends\/s with 256 in flight, secured ÷ open: × \d+\.\d\d \(≥ 0\.85/m)
  expect(text).toMatch(/^goal .*p50 with 1 in flight, secured ÷ open: × \d+\.\d\d \(≤ 1\.15/m)
})

it('refuses to compare two builds on more than one store, or on a store that is not Synod', async ({ signal }) => {
  const options = { rounds: 1, roundMilliseconds: 1, warmUpMilliseconds: 1, loads: [1], report, signal }
  for (const stores of [['synod', 'synod-http'], ['etcd']] as const)
    await expect(benchAgainst('HEAD', { ...options, stores })).rejects.toThrow('give --only one of synod, synod-http, synod-nats')
})

it('compares a large store with an empty one', { timeout: 240_000 }, async ({ signal }) => {
  const figures = await benchGrowth({ streams: 500, rounds: 1, roundMilliseconds: 300, warmUpMilliseconds: 100, report, signal })
  expect(figures).toMatchObject([{ inFlight: 256, base: [{ failures: 0 }], other: [{ failures: 0 }] }])
  expect(growthReport(500, figures)).toMatch(/^large +began with 5,000 events in 500 streams/m)
  // The report only shows the goal for a full-size run.
  expect(growthReport(500, figures)).not.toMatch(/^goal/m)
  expect(growthReport(1_000_000, figures)).toMatch(/^goal .*appends\/s with 256 in flight, large ÷ empty: × \d+\.\d\d \(≥ 0\.90/m)
})

it('measures a node that catches up while appends go on', { timeout: 240_000 }, async ({ signal }) => {
  const figures = await benchCatchUp({ missedEvents: 200, appendsPerSecond: 200, report, signal })
  expect(figures.failedAppends).toBe(0)
  expect(figures.appliedEvents).toBeGreaterThan(200)
  expect(catchUpReport(figures)).toMatch(/^goal .*it applied [\d,]+ events in \d+\.\d s: [\d,]+ events\/s \(≥ 25,000/m)
})

it('stops the stores if it is interrupted while a subscriber is waiting', { timeout: 240_000 }, async () => {
  const ending = new AbortController()
  const running = bench({
    plan: { ...plan, rounds: 100, liveMilliseconds: 600 },
    stores: ['synod'],
    works: ['live'],
    report(message) {
      report(message)
      if (message.startsWith('live, round 1 ')) setTimeout(() => ending.abort(new Error('told to stop')), 300)
    },
    signal: ending.signal,
  })
  // Vitest also fails on an unhandled rejection, which would end `pnpm bench` before it has stopped the stores.
  await expect(running).rejects.toThrow('told to stop')
  expect(said.at(-1)).toBe('stopping')
})

it('names a store that is not available, and measures the others', { timeout: 240_000 }, async ({ signal }) => {
  const before = process.env.ETCD_SERVER
  process.env.ETCD_SERVER = '/does/not/exist'
  try {
    const result = await bench({
      plan: { ...plan, loads: [1] },
      stores: ['etcd', 'emmett'],
      works: ['append'],
      report,
      signal,
    })
    expect(result.missing).toEqual([{ store: 'etcd, three servers', why: expect.stringContaining('install etcd') as unknown }])
    expect(result.append.map(({ store }) => store)).toEqual(['emmett'])
    expect(benchReport(result)).toMatch(/^missing +etcd, three servers: .*install etcd/m)
  } finally {
    if (before === undefined) delete process.env.ETCD_SERVER
    else process.env.ETCD_SERVER = before
  }
})
