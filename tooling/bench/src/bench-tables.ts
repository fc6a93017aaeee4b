import type { AppendFigures } from './append-work.ts'
import type { BenchResult } from './bench.ts'
import type { Comparison } from './compare.ts'
import { conditionalGoals, residentBytesGoal, type Measure } from './goals.ts'
import { isWithin, spreadOf, verdictText, type Spread } from './ratios.ts'
import type { StoreKey } from './target.ts'
import { whole } from './whole.ts'

/** A table of results for one workload, such as appends or replay. The cells are already formatted as text. */
export interface BenchTable {
  readonly title: string
  readonly columns: readonly { readonly head: string; readonly align: 'left' | 'right' }[]
  readonly rows: readonly (readonly string[])[]
}

const left = (head: string) => ({ head, align: 'left' }) as const
const right = (head: string) => ({ head, align: 'right' }) as const
/** The label that is shown in front of a goal, for each measure. Rates need no label. */
const measureNames: Readonly<Record<Measure, string>> = {
  appendsPerSecond: '',
  eventsPerSecond: '',
  p50Milliseconds: 'p50 ',
  p99Milliseconds: 'p99 ',
}

/**
 * Returns one table for each kind of work that was measured. In a table, the measured figures come first, and then the
 * ratios and goals.
 */
export function benchTables(result: BenchResult): BenchTable[] {
  return [
    appendTable(result),
    conditionalTable(result),
    replayTable(result),
    liveTable(result),
    memoryTable(result),
    protocolsTable(result),
  ].filter(({ rows }) => rows.length > 0)
}

const appendColumns = [right('appends/s'), right('p50 ms'), right('p99 ms'), right('CPU s/1,000')]

function appendCells({ appendsPerSecond, p50Milliseconds, p99Milliseconds, storeSecondsPer1000 }: AppendFigures['median']): string[] {
  return [whole(appendsPerSecond), p50Milliseconds.toFixed(2), p99Milliseconds.toFixed(2), storeSecondsPer1000?.toFixed(3) ?? '–']
}

function appendTable({ append, comparisons }: BenchResult): BenchTable {
  const rows: string[][] = []
  for (const inFlight of new Set(append.map((figures) => figures.inFlight))) {
    const figures = append.filter((one) => one.inFlight === inFlight)
    for (const { name, durable, median } of figures) {
      rows.push([String(inFlight), name, ...appendCells(median), median.loadCores.toFixed(2), durable, ''])
    }
    for (const one of comparisons.filter((comparison) => comparison.work === 'append' && comparison.inFlight === inFlight)) {
      const ratios = ratioCells(one, 'appendsPerSecond', 'p50Milliseconds', 'p99Milliseconds')
      rows.push([String(inFlight), divided(one, figures), ...ratios, '', '', '', goalOf(one)])
    }
  }
  const columns = [right('in flight'), left('store'), ...appendColumns, right('load, cores'), left('durable when answered'), left('goal')]
  return { title: 'Append', columns, rows }
}

function conditionalTable({ conditional }: BenchResult): BenchTable {
  const rows = conditional.flatMap(({ name, condition, plain, conditional: under, etcd, rounds }) => {
    const ratesOf = (kind: 'conditional' | 'plain' | 'etcd'): number[] => rounds.map((round) => round[kind]?.appendsPerSecond ?? 0)
    const dividedBy = (kind: 'plain' | 'etcd', { appendsPerSecond }: typeof plain): string[] => {
      const ratio = under.appendsPerSecond / appendsPerSecond
      const cell = times(ratio, spreadOf(ratesOf('conditional'), ratesOf(kind)))
      const hasFailures = rounds.some((round) => round.conditional.failures + (round[kind]?.failures ?? 0) > 0)
      const goal = conditionalGoals[kind]
      return [`${name}, conditional ÷ ${kind}`, '', cell, '', '', '', verdictText(!hasFailures && isWithin(ratio, goal), goal)]
    }
    return [
      [name, 'none', ...appendCells(plain), ''],
      [name, condition, ...appendCells(under), ''],
      dividedBy('plain', plain),
      ...(etcd === undefined ? [] : [['etcd', 'none', ...appendCells(etcd), ''], dividedBy('etcd', etcd)]),
    ]
  })
  const columns = [left('store'), left('condition'), ...appendColumns, left('goal')]
  return { title: `Append with a condition, ${conditional[0]?.inFlight ?? 0} in flight`, columns, rows }
}

function replayTable({ replay, comparisons }: BenchResult): BenchTable {
  const rows = replay.map(({ name, reader, median }) => [name, whole(median.eventsPerSecond), reader, ''])
  for (const one of comparisons.filter(({ work }) => work === 'replay')) {
    rows.push([divided(one, replay), ...ratioCells(one, 'eventsPerSecond'), '', goalOf(one)])
  }
  const title = `Replay of ${whole(replay[0]?.eventsCount ?? 0)} events`
  return { title, columns: [left('store'), right('events/s'), left('read by'), left('goal')], rows }
}

function liveTable({ live, comparisons, plan }: BenchResult): BenchTable {
  const rows = live.map(({ name, subscriber, median: { p50Milliseconds, p99Milliseconds, eventsPerSecond } }) => [
    name,
    p50Milliseconds.toFixed(2),
    p99Milliseconds.toFixed(2),
    whole(eventsPerSecond),
    subscriber,
    '',
  ])
  for (const one of comparisons.filter(({ work }) => work === 'live')) {
    rows.push([divided(one, live), ...ratioCells(one, 'p50Milliseconds', 'p99Milliseconds'), '', '', goalOf(one)])
  }
  const title = `Live delivery, append to subscriber, ${whole(plan.liveEventsPerSecond)} events/s`
  return {
    title,
    columns: [left('store'), right('p50 ms'), right('p99 ms'), right('events/s'), left('subscriber'), left('goal')],
    rows,
  }
}

function memoryTable({ memory }: BenchResult): BenchTable {
  const rows = memory.flatMap(({ name, nodes, failure }) =>
    nodes.map(({ id, isLeader, mostBytes, middleBytes, endBytes, postgresBytes }) => [
      `${name}, ${id}${isLeader ? ', leader' : ''}`,
      mebibytes(mostBytes),
      times(endBytes / middleBytes),
      postgresBytes === undefined ? '–' : mebibytes(postgresBytes),
      `≤ ${mebibytes(residentBytesGoal)} ${failure === undefined && mostBytes <= residentBytesGoal ? 'met' : 'missed'}`,
    ]),
  )
  const [first] = memory
  const title = `Memory of a node, ${first?.inFlight ?? 0} appends in flight for ${first?.seconds ?? 0} s`
  const columns = [left('node'), right('peak, MiB'), right('end ÷ middle'), right('its Postgres, MiB'), left('goal')]
  return { title, columns, rows }
}

/**
 * Builds the table that compares the protocols. The pause after a kill does not depend on the load, so the same value
 * appears in every row of a protocol.
 */
function protocolsTable({ protocols }: BenchResult): BenchTable {
  const rows = protocols.map(({ protocol, inFlight, median, pauses, durable }) => {
    const base = protocols.find((one) => one.inFlight === inFlight && one.store === 'synod')?.median.appendsPerSecond
    return [
      String(inFlight),
      protocol,
      whole(median.appendsPerSecond),
      times(base === undefined ? undefined : median.appendsPerSecond / base),
      median.p50Milliseconds.toFixed(2),
      median.p99Milliseconds.toFixed(2),
      median.perAppend?.messages.toFixed(2) ?? '–',
      median.perAppend?.commits.toFixed(2) ?? '–',
      pauses.map(({ killed, milliseconds }) => `${(Math.max(...milliseconds) / 1000).toFixed(1)} s (${killed})`).join(', '),
      durable,
    ]
  })
  const columns = [
    right('in flight'),
    left('protocol'),
    right('appends/s'),
    right('÷ Multi-Paxos'),
    right('p50 ms'),
    right('p99 ms'),
    right('messages per append'),
    right('disk writes per append'),
    left('longest pause (killed)'),
    left('durable when answered'),
  ]
  return { title: 'Consensus protocols', columns, rows }
}

function divided({ store, peer }: Comparison, figures: readonly { readonly store: StoreKey; readonly name: string }[]): string {
  const nameOf = (key: StoreKey): string => figures.find((one) => one.store === key)?.name ?? key
  return `${nameOf(store)} ÷ ${nameOf(peer)}`
}

function goalOf({ goal }: Comparison): string {
  return goal === undefined ? '' : `${measureNames[goal.measure]}${verdictText(goal.isMet, goal)}`
}

function ratioCells({ ratios, spreads }: Comparison, ...measures: readonly Measure[]): string[] {
  return measures.map((measure) => times(ratios[measure], spreads[measure]))
}

function times(ratio: number | undefined, spread?: Spread): string {
  if (ratio === undefined) return ''
  return `× ${ratio.toFixed(2)}${spread === undefined ? '' : ` (${spread.min.toFixed(2)}–${spread.max.toFixed(2)})`}`
}

function mebibytes(bytes: number): string {
  return String(Math.round(bytes / 2 ** 20))
}
