import Table from 'cli-table3'
import { benchTables, type BenchTable } from './bench-tables.ts'
import type { BenchResult } from './bench.ts'
import type { Round } from './run-round.ts'

/**
 * Published figures for KurrentDB. The benchmark cannot run KurrentDB, because neither Debian nor conda-forge has a
 * package for it. docs/bench.md says where the figures come from.
 */
const kurrentFigures = 'KurrentDB, NOT measured here: its makers have advertised 15,000 writes/s and 50,000 reads/s, on other machines'

/** Formats the result for people: the machine and the stores, followed by one table for each kind of work. */
export function benchReport(result: BenchResult): string {
  const { machine, plan, missing, idleCores } = result
  const gibibytes = (machine.memoryBytes / 2 ** 30).toFixed(1)
  const clients = new Map([...result.append, ...result.protocols].map(({ name, client }) => [name, client]))
  return [
    `machine    ${machine.cores} cores (${machine.processor}), ${gibibytes} GiB, ${machine.system}, Node ${machine.node};`,
    `           a write and its fdatasync take ${machine.syncMilliseconds.toFixed(2)} ms; stores and load share these cores`,
    `load       one event of ${result.eventBytes} bytes per append; figures are medians of ${plan.rounds} rounds of ${plan.roundMilliseconds / 1000} s,`,
    `           in which the stores took turns; (a–b) are the lowest and the highest ratio of a round`,
    ...(idleCores === undefined ? [] : [`idle       all stores together use ${idleCores.toFixed(2)} cores while none is under load`]),
    ...[...clients].map(([name, client]) => `client     ${name}: ${client}`),
    `published  ${kurrentFigures}`,
    ...missing.map(({ store, why }) => `missing    ${store}: ${why}`),
    ...failures(result),
    ...benchTables(result).map((table) => `\n${table.title}\n${drawn(table)}`),
  ].join('\n')
}

/** Formats only the tables and the failures, as Markdown, for use in a document. */
export function benchMarkdown(result: BenchResult): string {
  const tables = benchTables(result).map(({ title, columns, rows }) => {
    const line = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`
    const rule = columns.map(({ align }) => (align === 'right' ? '---:' : '---'))
    return [`**${title}**`, '', line(columns.map(({ head }) => head)), line(rule), ...rows.map(line)].join('\n')
  })
  return [...tables, ...failures(result)].join('\n\n')
}

function drawn({ columns, rows }: BenchTable): string {
  const table = new Table({
    head: columns.map(({ head }) => head),
    colAligns: columns.map(({ align }) => align),
    style: { head: [], border: [], compact: true },
  })
  table.push(...rows.map((row) => [...row]))
  return table.toString()
}

function failures({ append, conditional, live, memory, protocols }: BenchResult): string[] {
  return [
    ...[...append, ...protocols].flatMap(({ name, inFlight, rounds }) => failedAppends(`${name}, ${inFlight} in flight`, rounds)),
    ...conditional.flatMap(({ name, rounds }) => {
      const all = rounds.flatMap((round) => [round.plain, round.conditional, round.etcd]).filter((round) => round !== undefined)
      return failedAppends(`${name}, conditional`, all)
    }),
    ...live.flatMap(({ name, rounds }) =>
      rounds.filter(({ missing }) => missing > 0).map(({ missing }) => `${name}, live: ${missing} events did not arrive`),
    ),
    ...memory.flatMap(({ name, failure }) => (failure === undefined ? [] : `${name}, memory: ${failure}`)),
  ].map((line) => `FAILURES   ${line}`)
}

function failedAppends(label: string, rounds: readonly Round[]): string[] {
  return rounds
    .filter((round) => round.failures > 0)
    .map((round) => `${label}: ${round.failures} appends failed and are not counted; one of them: ${round.failure}`)
}
