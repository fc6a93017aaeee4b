/** The totals over many seeds. */
import type { SeedReport } from './seed-task.ts'
import type { Mode } from '../cores/index.ts'

interface ModeFigures {
  seeds: number
  simulatedMs: number
  /** The processor time of all threads. */
  processorMs: number
  operations: number
  slots: number
  twice: number
  /**
   * For each seed whose quorum recovered, how long the quorum took to serve requests again after its faults were
   * healed. The values are in the order in which the seeds finished.
   */
  convergedMs: number[]
  counts: Record<string, number>
}

export type Figures = Partial<Record<Mode, ModeFigures>>

export function add(figures: Figures, report: SeedReport): void {
  const mode = (figures[report.mode] ??= {
    seeds: 0,
    simulatedMs: 0,
    processorMs: 0,
    operations: 0,
    slots: 0,
    twice: 0,
    convergedMs: [],
    counts: {},
  })
  mode.seeds++
  mode.simulatedMs += report.simulatedMs
  mode.processorMs += report.processorMs
  mode.operations += report.operations
  mode.slots += report.slots
  mode.twice += report.runs - 1
  if (report.convergedMs !== undefined) mode.convergedMs.push(Math.round(report.convergedMs))
  for (const [name, count] of Object.entries(report.counts)) mode.counts[name] = (mode.counts[name] ?? 0) + count
}

/** Simulated time divided by processor time. This is the speed of the simulation on one idle core. */
function ratio({ simulatedMs, processorMs }: ModeFigures): number {
  return simulatedMs / Math.max(1, processorMs)
}

const faults = {
  crash: 'crashes',
  crashInTurn: 'crashes inside a turn',
  crashAll: 'crashes of all nodes',
  stop: 'clean stops',
  pause: 'pauses',
  stall: 'stalled disks',
  slowSyncs: 'slow syncs',
  syncsFailed: 'failed syncs',
  flushesFailed: 'failed flushes',
  writesDropped: 'writes dropped by crashes',
  readSidesLostFlushes: 'read sides that lost flushes',
  wipe: 'wiped disks',
  setBack: 'disks set back',
  damage: 'damaged disks',
  partition: 'partitions',
  strike: 'partitions around a crash',
  swizzle: 'nodes disconnected link by link',
  lag: 'nodes that lag',
  move: 'machines with new addresses',
  movesAnnounced: 'new addresses that the others learned from the log',
  mistypedAddresses: 'mistyped addresses',
  cuts: 'links cut',
  clogs: 'links clogged',
  frames: 'frames',
  framesLost: 'frames lost',
  framesDoubled: 'frames duplicated',
  framesVeryLate: 'frames delayed for a long time',
  framesCut: 'frames lost at cut links',
  strayFrames: 'frames that strayed into another cluster',
} as const

export function figuresText(figures: Figures): string {
  const lines: string[] = []
  for (const [mode, of] of Object.entries(figures)) {
    const converged = of.convergedMs.toSorted((left, right) => left - right)
    const at = (share: number): string => ((converged[Math.floor((converged.length - 1) * share)] ?? 0) / 1000).toFixed(1)
    lines.push(
      `${mode}: ${of.seeds} seeds (${of.twice} of them run twice), ${(of.simulatedMs / 3_600_000).toFixed(2)} simulated hours, ${ratio(of).toFixed(0)} times real time per core`,
    )
    lines.push(
      `  operations ${of.operations} (answered appends ${(of.counts['appends appended'] ?? 0) + (of.counts['appends rejected'] ?? 0)}, appends without an answer ${of.counts['appends unknown'] ?? 0}, retries ${of.counts['retries'] ?? 0}; reads ${of.counts['reads answered'] ?? 0}), slots ${of.slots}, subscription messages ${of.counts['subscription messages'] ?? 0}`,
    )
    const { counts } = of
    lines.push(
      `  appends to several streams: accepted ${counts['boundary appends appended'] ?? 0}, refused ${counts['boundary appends refused'] ?? 0}, without an answer ${counts['boundary appends unknown'] ?? 0}; queries ${counts['queries answered'] ?? 0}; deliveries to consumer groups ${counts['group deliveries'] ?? 0}`,
      `  retention: changes ${counts['changes of retention answered'] ?? 0}; reads ${counts['looks at what is kept'] ?? 0}; hidden events ${counts['hidden events'] ?? 0}; reclaimed pieces ${counts['pieces given back'] ?? 0}, reclaimed slots ${counts['slots given back'] ?? 0}`,
    )
    lines.push(
      `  successful cluster changes: ${(['switch', 'replace', 'add', 'remove'] as const)
        .map((kind) => `${kind} ${counts[`changed: ${kind}`] ?? 0} of ${counts[`change: ${kind}`] ?? 0}`)
        .join(', ')}; changes after the quorum was healed ${counts['changes after the healing'] ?? 0}, all of which had to succeed`,
      `  upgrades finished ${counts['upgrades finished'] ?? 0}; commands in the format of the next version ${counts['commands of the next version'] ?? 0}`,
      `  seeds whose checks were cut short: too many disks lost ${counts['clusters without a quorum of disks'] ?? 0}, all keys lost ${counts['clusters without keys'] ?? 0}`,
    )
    if (counts['specification events'] !== undefined)
      lines.push(
        `  replayed through the specification: ${counts['specification events']} events, ${counts['specification steps']} steps of the model`,
      )
    lines.push(`  a healed quorum was serving again after ${at(0.5)} s (median), ${at(0.99)} s (p99), ${at(1)} s (maximum)`)
    lines.push(
      `  ${Object.entries(faults)
        .map(([name, text]) => `${text} ${of.counts[name] ?? 0}`)
        .join(' · ')}`,
    )
  }
  return lines.join('\n')
}
