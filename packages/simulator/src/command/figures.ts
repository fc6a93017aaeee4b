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
  leadersIsolated: 'isolated leaders',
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
  return Object.entries(figures)
    .flatMap(([mode, ofMode]) => modeLines(mode, ofMode))
    .join('\n')
}

function modeLines(mode: string, figures: ModeFigures): string[] {
  const { seeds, twice, simulatedMs, operations, slots, convergedMs, counts } = figures
  const count = (name: string): number => counts[name] ?? 0
  const converged = convergedMs.toSorted((left, right) => left - right)
  const at = (share: number): string => ((converged[Math.floor((converged.length - 1) * share)] ?? 0) / 1000).toFixed(1)
  const changes = ['switch', 'replace', 'add', 'remove'].map(
    (kind) => `${kind} ${count(`changed: ${kind}`)} of ${count(`change: ${kind}`)}`,
  )
  const injected = Object.entries(faults).map(([name, text]) => `${text} ${count(name)}`)
  return [
    `${mode}: ${seeds} seeds (${twice} of them run twice), ${(simulatedMs / 3_600_000).toFixed(2)} simulated hours, ${ratio(figures).toFixed(0)} times real time per core`,
    `  operations ${operations} (answered appends ${count('appends appended') + count('appends rejected')}, appends without an answer ${count('appends unknown')}, retries ${count('retries')}; reads ${count('reads answered')}), slots ${slots}, subscription messages ${count('subscription messages')}`,
    `  appends to several streams: accepted ${count('boundary appends appended')}, refused ${count('boundary appends refused')}, without an answer ${count('boundary appends unknown')}; queries ${count('queries answered')}; deliveries to consumer groups ${count('group deliveries')}`,
    `  retention: changes ${count('changes of retention answered')}; reads ${count('looks at what is kept')}; hidden events ${count('hidden events')}; reclaimed pieces ${count('pieces given back')}, reclaimed slots ${count('slots given back')}`,
    `  successful cluster changes: ${changes.join(', ')}; changes after the quorum was healed ${count('changes after the healing')}, all of which had to succeed`,
    `  upgrades finished ${count('upgrades finished')}; commands in the format of the next version ${count('commands of the next version')}`,
    `  seeds whose checks were cut short: too many disks lost ${count('clusters without a quorum of disks')}, all keys lost ${count('clusters without keys')}`,
    ...('specification events' in counts
      ? [
          `  replayed through the specification: ${count('specification events')} events, ${count('specification steps')} steps of the model`,
        ]
      : []),
    `  a healed quorum was serving again after ${at(0.5)} s (median), ${at(0.99)} s (p99), ${at(1)} s (maximum)`,
    `  ${injected.join(' · ')}`,
  ]
}
