import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'

/**
 * Returns the processor time that these processes and their descendants have used so far, in seconds. Undefined if
 * there is no /proc.
 */
export function processorSeconds(roots: readonly number[]): number | undefined {
  const table = processTable()
  if (table === undefined) return undefined
  let ticks = 0
  for (const pid of withDescendants(roots, table)) ticks += table.get(pid)?.ticks ?? 0
  return ticks / ticksPerSecond()
}

/** Returns these processes and all their descendants. */
export function processTree(roots: readonly number[]): number[] {
  return [...withDescendants(roots, processTable() ?? new Map())]
}

interface Process {
  readonly parent: number
  /** The processor time used by the process and by its terminated children, in kernel clock ticks. */
  readonly ticks: number
}

function processTable(): Map<number, Process> | undefined {
  if (process.platform !== 'linux') return undefined
  const table = new Map<number, Process>()
  for (const name of readdirSync('/proc')) {
    if (!/^\d+$/.test(name)) continue
    try {
      const stat = readFileSync(`/proc/${name}/stat`, 'latin1')
      // The command name may itself contain spaces and parentheses. The fields after it are state, parent, and so on.
      // The 12th to 15th of these fields are utime, stime, cutime and cstime.
      const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
      const ticks = fields.slice(11, 15).reduce((sum, field) => sum + Number(field), 0)
      table.set(Number(name), { parent: Number(fields[1]), ticks })
    } catch {
      // The process ended after it was listed.
    }
  }
  return table
}

function withDescendants(roots: readonly number[], table: ReadonlyMap<number, Process>): Set<number> {
  const found = new Set(roots)
  for (let before = -1; before !== found.size;) {
    before = found.size
    for (const [pid, { parent }] of table) if (found.has(parent)) found.add(pid)
  }
  return found
}

let ticks: number | undefined

function ticksPerSecond(): number {
  return (ticks ??= Number(execFileSync('getconf', ['CLK_TCK'], { encoding: 'utf8' })))
}
