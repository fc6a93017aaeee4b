import { readFileSync, writeFileSync } from 'node:fs'
import type { WorkOptions } from './bench-plan.ts'
import { processTree } from './processor-time.ts'
import { runRound } from './run-round.ts'
import type { NodeProcess, StoreKey, Target } from './target.ts'

export interface MemoryFigures {
  readonly store: StoreKey
  readonly name: string
  readonly inFlight: number
  readonly seconds: number
  readonly appendsPerSecond: number
  readonly nodes: readonly NodeMemory[]
  /** Why the figures cannot be trusted: a node exited, or an append failed. */
  readonly failure?: string
}

/** The resident memory of the node process itself, in bytes. */
interface NodeMemory {
  readonly id: string
  readonly isLeader: boolean
  readonly mostBytes: number
  /** `middleBytes` is the mean of the middle tenth of the samples, and `endBytes` is the mean of the last tenth. */
  readonly middleBytes: number
  readonly endBytes: number
  /**
   * The memory of the node's Postgres at the end, with shared pages counted once. Absent if the system does not report
   * it.
   */
  readonly postgresBytes?: number
}

const inFlight = 256
const samplesCount = 100

/**
 * Measures the memory of the nodes under full load, for the first target that has nodes. Returns an empty list if there
 * is no /proc.
 */
export async function memoryWork(targets: readonly Target[], { plan, report, signal }: WorkOptions): Promise<MemoryFigures[]> {
  const target = targets.find((one) => one.nodes !== undefined)
  if (target?.nodes === undefined || process.platform !== 'linux') return []
  const nodes = await target.nodes()
  const milliseconds = plan.memoryMilliseconds
  report(`memory: ${target.name}, ${inFlight} in flight for ${milliseconds / 1000} s`)
  // Reset the memory peak that the kernel records for each node. We use the kernel's figure because sampling would miss
  // a peak between two samples.
  for (const { pid } of nodes) resetPeak(pid)
  const samples = nodes.map((): number[] => [])
  const sample = (): void => nodes.forEach(({ pid }, index) => samples[index]?.push(residentBytes(pid)))
  const sampling = setInterval(sample, milliseconds / samplesCount)
  const round = await runRound(target, { inFlight, milliseconds, signal }).finally(() => clearInterval(sampling))
  sample()
  const { key: store, name } = target
  const memories = nodes.map((node, index) => nodeMemory(node, samples[index] ?? []))
  const ended = nodes.find((_, index) => samples[index]?.includes(0))
  const failure = ended === undefined ? round.failure : `${ended.id} exited while it was being measured`
  const { appendsPerSecond } = round
  return [
    { store, name, inFlight, seconds: milliseconds / 1000, appendsPerSecond, nodes: memories, ...(failure !== undefined && { failure }) },
  ]
}

function nodeMemory({ id, isLeader, pid, postgresPid }: NodeProcess, samples: readonly number[]): NodeMemory {
  const postgresBytes = sharedOnceBytes(processTree([postgresPid]))
  return {
    id,
    isLeader,
    mostBytes: Math.max(...samples, readBytesField(`/proc/${pid}/status`, 'VmHWM') ?? 0),
    middleBytes: meanOfTenth(samples, 0.45),
    endBytes: meanOfTenth(samples, 0.9),
    ...(postgresBytes !== undefined && { postgresBytes }),
  }
}

function meanOfTenth(samples: readonly number[], from: number): number {
  const first = Math.floor(samples.length * from)
  const part = samples.slice(first, first + Math.max(1, Math.floor(samples.length / 10)))
  return part.reduce((sum, sample) => sum + sample, 0) / part.length
}

/** Resets `VmHWM`, the peak of the resident memory. */
function resetPeak(pid: number): void {
  try {
    writeFileSync(`/proc/${pid}/clear_refs`, '5')
  } catch {
    // The process has ended, or the system does not allow the reset. The peak then covers the process's whole lifetime.
  }
}

/** Returns 0 if the process has ended. */
function residentBytes(pid: number): number {
  return readBytesField(`/proc/${pid}/status`, 'VmRSS') ?? 0
}

/**
 * Adds up the memory of the processes, counting shared pages once. Skips processes that have ended or cannot be
 * inspected, and returns undefined if that leaves none.
 */
function sharedOnceBytes(pids: readonly number[]): number | undefined {
  const sizes = pids.flatMap((pid) => readBytesField(`/proc/${pid}/smaps_rollup`, 'Pss') ?? [])
  return sizes.length === 0 ? undefined : sizes.reduce((sum, size) => sum + size, 0)
}

/** Returns the value of a line such as `VmRSS:   1234 kB`, in bytes. */
function readBytesField(file: string, name: string): number | undefined {
  try {
    const found = new RegExp(`^${name}:\\s+(\\d+) kB$`, 'm').exec(readFileSync(file, 'latin1'))
    return found === null ? undefined : Number(found[1]) * 1024
  } catch {
    return undefined // the process has ended, or belongs to another user
  }
}
