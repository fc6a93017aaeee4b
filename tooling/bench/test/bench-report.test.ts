import {
  againstReport,
  benchMarkdown,
  benchReport,
  catchUpReport,
  compare,
  eventBody,
  eventBytes,
  securityReport,
  type BenchResult,
} from '@synod/bench'
import { expect, it } from 'vitest'

const median = { appendsPerSecond: 1234.4, p50Milliseconds: 1.5, p99Milliseconds: 20, loadCores: 0.25, storeSecondsPer1000: 0.125 }
const ofAppend = { durable: 'on two disks', client: 'by hand', rounds: [{ ...median, appends: 10, failures: 0 }] }

it('prints the machine, the missing stores and the failures before the figures, and says in every line what is durable', () => {
  const lines = benchReport(resultOf()).split('\n')
  expect(lines[0]).toMatch(/^machine .*2 cores.*2\.0 GiB.*v26\.10\.0/)
  expect(lines).toContainEqual(expect.stringMatching(/^missing +Third: not installed/))
  expect(lines).toContainEqual(expect.stringMatching(/^FAILURES +Synod, 256 in flight: 3 appends failed.*busy/))
  expect(lines).toContainEqual(expect.stringMatching(/^FAILURES +Synod, live: 2 events did not arrive/))
  expect(lines).toContainEqual(expect.stringMatching(/^FAILURES +Synod, conditional: 3 appends failed.*condition/))
  expect(lines).toContainEqual(expect.stringMatching(/^FAILURES +Synod, memory: n1 ended/))
  const stores = lines.filter((line) => /│ (Synod|JetStream) +│.*on two disks/.test(line))
  expect(stores).toHaveLength(2)
  expect(stores[0]).toMatch(/256 │.*1,234 │ +1\.50 │ +20\.00 │ +0\.125 │ +0\.25 │/)
  expect(stores[1]).toMatch(/256 │.*617 │/)
})

it('prints each goal beside its ratio, and says whether it is met', () => {
  const text = benchReport(resultOf({ hasFailures: false }))
  expect(text).toMatch(/Synod ÷ JetStream +│ +× 2\.00 │.*│ ≥ 2\.00 met/)
  expect(text).toMatch(/Synod ÷ JetStream +│ +× 0\.50 │.*│ ≥ 2\.00 missed/)
  expect(text).toMatch(/Synod ÷ JetStream +│ +× 2\.00 │ +× 4\.00 │.*│ p99 ≤ 2\.00 missed/)
  expect(text).toMatch(/Synod +│ a new tag +│ +400 │ +1\.50 │ +20\.00 │/)
  expect(text).toMatch(/Synod, conditional ÷ plain +│ +│ +× 0\.40 │.*│ ≥ 0\.60 missed/)
  expect(text).toMatch(/Synod, conditional ÷ etcd +│ +│ +× 2\.50 │.*│ ≥ 2\.00 met/)
  expect(text).toMatch(/Synod, n1, leader +│ +401 │ +× 1\.10 │ +50 │ ≤ 350 missed/)
})

it('says that a goal is missed if one of the two stores answered nothing', () => {
  const result = resultOf({ hasFailures: false })
  const nothing = { ...median, appendsPerSecond: 0, p50Milliseconds: 0, p99Milliseconds: 0 }
  const append = [
    { ...ofAppend, store: 'synod', name: 'Synod', inFlight: 1, median: nothing },
    { ...ofAppend, store: 'etcd', name: 'etcd', inFlight: 1, median },
  ] as const
  const conditional = [{ ...result.conditional[0]!, etcd: nothing }]
  const text = benchReport({ ...result, append, conditional, comparisons: compare({ ...result, append }) })
  expect(text.match(/(Synod|conditional) ÷ etcd.*/g)?.map((line) => /met|missed/.exec(line)?.[0])).toEqual(['missed', 'missed'])
})

it.each([
  { hasFailures: false, met: 6 },
  { hasFailures: true, met: 0 },
])('lets only a measurement without failures meet its goal: %j', ({ hasFailures, met }) => {
  const result = resultOf({ hasFailures })
  const live = result.live.map((one) => ({ ...one, median: { ...one.median, p99Milliseconds: 1 } }))
  const memory = result.memory.map((one) => ({ ...one, nodes: one.nodes.map((node) => ({ ...node, mostBytes: 1 })) }))
  const round = { ...result.append[0]!.rounds[0]!, nodeMicroseconds: 1, postgresMicroseconds: 1 }
  const text = [
    benchReport({ ...result, live, memory, comparisons: compare({ ...result, live }) }),
    securityReport([{ inFlight: 256, base: [round], other: [{ ...round, failures: 0 }] }]),
    catchUpReport({ missedEvents: 1, appendsPerSecond: 1, appliedEvents: 100_000, seconds: 1, failedAppends: round.failures }),
  ].join('\n')
  expect(text.match(/\d met\b/g) ?? []).toHaveLength(met)
})

it('prints the cost of each protocol relative to Multi-Paxos, and the longest pause after each kind of kill', () => {
  const rows = benchReport(resultOf())
    .split('\n')
    .filter((line) => /│ (Multi-Paxos|JetStream R3) +│/.test(line))
  expect(rows).toHaveLength(2)
  expect(rows[0]).toMatch(/256 │ Multi-Paxos +│ +1,234 │ +× 1\.00 │ +1\.50 │ +20\.00 │ +4\.13 │ +3\.00 │ 0\.7 s \(leader\) +│ on two disks/)
  expect(rows[1]).toMatch(/256 │ JetStream R3 +│ +617 │ +× 0\.50 │.*│ +– │ +– │ 0\.1 s \(node\), 7\.2 s \(NATS server\) +│/)
  expect(benchReport(resultOf())).toMatch(/^FAILURES +Synod, 256 in flight: 5 appends failed.*unavailable/m)
})

it('gives the same tables and failures as Markdown', () => {
  const lines = benchMarkdown(resultOf()).split('\n')
  expect(lines).toContain('FAILURES   Synod, live: 2 events did not arrive')
  expect(lines).toContain('| 256 | Synod | 1,234 | 1.50 | 20.00 | 0.125 | 0.25 | on two disks |  |')
  expect(lines.filter((line) => line.startsWith('**'))).toHaveLength(6)
  const cellsOf = (start: string): number[] => lines.filter((line) => line.startsWith(start)).map((line) => line.split('|').length)
  expect(new Set(cellsOf('| 256 | Synod'))).toEqual(new Set([lines[2]?.split('|').length]))
})

it('compares the first result of Synod with every other store, and the others only where there is a goal', () => {
  const figures = (['synod', 'synod-nats', 'synod-http', 'jetstream', 'etcd'] as const).map((store) => ({
    ...ofAppend,
    store,
    name: store,
    inFlight: 256,
    median: { ...median, appendsPerSecond: store === 'etcd' ? 100 : 1000 },
  }))
  const pairs = compare({ append: figures, replay: [], live: [] }).map(({ store, peer, goal }) => [store, peer, goal?.atLeast, goal?.isMet])
  expect(pairs).toEqual([
    ['synod', 'jetstream', 2, false],
    ['synod', 'etcd', 4, true],
    ['synod-nats', 'jetstream', 1.2, false],
  ])
})

it('prints the lowest and the highest ratio of neighbouring rounds', () => {
  const result = resultOf()
  const rates = [
    [30, 5, 8],
    [10, 20, 4],
  ]
  const replay = result.replay.map((figures, at) => ({ ...figures, rounds: rates[at]!.map((eventsPerSecond) => ({ eventsPerSecond })) }))
  expect(benchReport({ ...result, replay, comparisons: compare({ ...result, replay }) })).toContain('× 0.50 (0.25–3.00)')
})

it('warns of a build that reaches less than 0.85 of the appends/s of an earlier one in most rounds', () => {
  const roundsOf = (...rates: readonly number[]) =>
    rates.map((appendsPerSecond) => ({ ...ofAppend.rounds[0]!, appendsPerSecond, nodeMicroseconds: 1, postgresMicroseconds: 1 }))
  const base = roundsOf(100, 200, 100)
  const report = againstReport('abc', [
    { inFlight: 1, base, other: roundsOf(86, 172, 10) },
    { inFlight: 256, base, other: roundsOf(84, 168, 200) },
  ])
  expect(report.match(/^WARNING.*/gm)).toEqual(['WARNING    with 256 in flight, this build reaches only × 0.84 of the appends/s of abc'])
})

it('makes events of exactly the given size', () => {
  for (const number of [0, 7, 199_999, 10 ** 11]) expect(Buffer.byteLength(JSON.stringify(eventBody(number)))).toBe(eventBytes)
})

function resultOf({ hasFailures = true } = {}): BenchResult {
  const round = { ...ofAppend.rounds[0]!, failures: hasFailures ? 3 : 0, failure: 'busy' }
  const append = [
    { ...ofAppend, store: 'synod', name: 'Synod', inFlight: 256, median, rounds: [round] },
    {
      ...ofAppend,
      store: 'jetstream',
      name: 'JetStream',
      inFlight: 256,
      rounds: [],
      median: { ...median, appendsPerSecond: median.appendsPerSecond / 2 },
    },
  ] as const
  const under = { ...median, appendsPerSecond: 400 }
  const failed = { ...round, failure: 'condition' }
  const conditional = [
    {
      store: 'synod',
      name: 'Synod',
      condition: 'a new tag',
      inFlight: 64,
      plain: { ...median, appendsPerSecond: 1000 },
      conditional: under,
      etcd: { ...median, appendsPerSecond: 160 },
      rounds: [{ plain: { ...failed, failures: 0 }, conditional: failed }],
    },
  ] as const
  const replay = [
    { store: 'synod', name: 'Synod', reader: 'a', eventsCount: 10, median: { eventsPerSecond: 5 }, rounds: [] },
    { store: 'jetstream', name: 'JetStream', reader: 'b', eventsCount: 10, median: { eventsPerSecond: 10 }, rounds: [] },
  ] as const
  const delivery = { p50Milliseconds: 2, p99Milliseconds: 4, eventsPerSecond: 1000 }
  const live = [
    { store: 'synod', name: 'Synod', subscriber: 'a', median: delivery, rounds: [{ ...delivery, missing: hasFailures ? 2 : 0 }] },
    { store: 'jetstream', name: 'JetStream', subscriber: 'b', median: { ...delivery, p50Milliseconds: 1, p99Milliseconds: 1 }, rounds: [] },
  ] as const
  const pauses = [
    { killed: 'node', milliseconds: [90, 40, 51] },
    { killed: 'NATS server', milliseconds: [7_210] },
  ]
  const protocols = [
    {
      ...append[0],
      protocol: 'Multi-Paxos',
      median: { ...median, perAppend: { messages: 4.126, commits: 3 } },
      rounds: [{ ...ofAppend.rounds[0]!, failures: hasFailures ? 5 : 0, failure: 'unavailable' }],
      pauses: [{ killed: 'leader', milliseconds: [500, 700, 600] }],
    },
    { ...append[1], store: 'synod-jetstream', protocol: 'JetStream R3', pauses },
  ] as const
  const mebibyte = 2 ** 20
  const node = { id: 'n1', isLeader: true, mostBytes: 401 * mebibyte, middleBytes: 100, endBytes: 110, postgresBytes: 50 * mebibyte }
  return {
    version: 2,
    startedAt: '2026-11-23T00:00:00.000Z',
    machine: { cores: 2, processor: 'P', memoryBytes: 2 ** 31, system: 'linux 6', node: 'v26.10.0', syncMilliseconds: 0.5 },
    plan: {
      rounds: 1,
      roundMilliseconds: 1000,
      warmUpMilliseconds: 0,
      loads: [256],
      replayEventsCount: 10,
      liveMilliseconds: 1000,
      liveEventsPerSecond: 1000,
      memoryMilliseconds: 1000,
      pauseMilliseconds: 1000,
    },
    eventBytes,
    append,
    conditional,
    replay,
    live,
    memory: [
      {
        store: 'synod',
        name: 'Synod',
        inFlight: 256,
        seconds: 1,
        appendsPerSecond: 1,
        nodes: [node],
        ...(hasFailures && { failure: 'n1 ended' }),
      },
    ],
    protocols,
    comparisons: compare({ append, replay, live }),
    missing: [{ store: 'Third', why: 'not installed' }],
  }
}
