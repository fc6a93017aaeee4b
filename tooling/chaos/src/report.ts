import Table from 'cli-table3'
import type { ChaosResult, InjectedFault } from './run-chaos.ts'

/** How many violations of a kind are shown. */
const shownMax = 10

const head = ['fault', 'times', 'next append: p50', 'p99', 'max', 'all nodes healthy: p50', 'max']

/** Returns the table of all faults and the figures of the run, as text for a terminal. */
export function chaosReport(result: ChaosResult): string {
  const colAligns = head.map((_, column) => (column === 0 ? 'left' : 'right'))
  const table = new Table({ head, colAligns, style: { head: [], border: [], compact: true } })
  table.push(...rowsOf(result))
  return `${table.toString()}\n\n${figures(result)}`
}

/** Returns the same report as Markdown, for docs/reliability.md. */
export function chaosMarkdown(result: ChaosResult): string {
  const lines = [head, head.map((_, column) => (column === 0 ? '---' : '--:')), ...rowsOf(result)]
  return `${lines.map((cells) => `| ${cells.join(' | ')} |`).join('\n')}\n\n${figures(result)}`
}

/** Returns one row for each kind of fault. If there are several kinds, adds a summary row. */
function rowsOf({ injected }: ChaosResult): string[][] {
  const byFault = [...Map.groupBy(injected, ({ fault }) => fault)]
  return [...byFault, ...(byFault.length > 1 ? [['all', injected] as const] : [])].map(([fault, some]) => rowOf(fault, some))
}

function rowOf(fault: string, injected: readonly InjectedFault[]): string[] {
  const recoveries = injected.map(({ recovery }) => recovery)
  const durations = injected.map(({ from, to }) => to - from)
  return [
    fault,
    String(injected.length),
    ...[quantile(recoveries, 0.5), quantile(recoveries, 0.99), quantile(recoveries, 1)].map(seconds),
    ...[quantile(durations, 0.5), quantile(durations, 1)].map(seconds),
  ]
}

function figures({ violations, appends, events, reads, delivered, consumed, backups, availability }: ChaosResult): string {
  const count = (...kinds: readonly string[]): number => violations.filter(({ kind }) => kinds.includes(kind)).length
  const named = ['lost', 'duplicated', 'misplaced', 'torn']
  const other = violations.length - count(...named)
  const shown = [...Map.groupBy(violations, ({ kind }) => kind)].flatMap(([kind, all]) => [
    ...all.slice(0, shownMax).map(({ message }) => `${kind}: ${message}`),
    ...(all.length > shownMax ? [`${kind}: and ${all.length - shownMax} more`] : []),
  ])
  return [
    `${appends} appends with ${events} events acknowledged, ${reads} reads, ${delivered} messages to a subscriber, ${consumed} to a consumer group, ${backups} backups`,
    `an append was acknowledged in ${(availability * 100).toFixed(1)} % of all seconds`,
    `${count('lost')} lost, ${count('duplicated')} duplicated, ${count('misplaced', 'torn')} reordered, ${other} other violations`,
    ...shown,
  ].join('\n')
}

function quantile(values: readonly number[], share: number): number {
  const sorted = values.toSorted((one, other) => one - other)
  return sorted[Math.min(sorted.length - 1, Math.floor(share * sorted.length))] ?? 0
}

function seconds(milliseconds: number): string {
  return `${(milliseconds / 1000).toFixed(2)} s`
}
