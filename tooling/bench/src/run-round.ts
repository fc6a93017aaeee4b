import { createHistogram } from 'node:perf_hooks'
import { setTimeout as sleep } from 'node:timers/promises'
import { processorSeconds } from './processor-time.ts'
import type { ClusterCounts, Target } from './target.ts'

export interface Round {
  readonly appendsPerSecond: number
  readonly p50Milliseconds: number
  readonly p99Milliseconds: number
  readonly appends: number
  readonly failures: number
  /**
   * The processor time of this process, in cores: the cost of generating the load. If it is close to 1, the load
   * generator is the bottleneck.
   */
  readonly loadCores: number
  /**
   * The processor time that the store used per 1,000 appends, in seconds, summed over all its processes. Absent if the
   * system does not report it.
   */
  readonly storeSecondsPer1000?: number
  /** The number of messages and commits per append, on the store's nodes. Absent if the store does not report them. */
  readonly perAppend?: ClusterCounts
  /** The error of one failed append. */
  readonly failure?: string
}

export interface RoundOptions {
  readonly inFlight: number
  readonly milliseconds: number
  /** Whether to count the messages and commits of the cluster too, if the store reports them. Defaults to true. */
  readonly countsMessages?: boolean
  readonly signal: AbortSignal
}

const pauseAfterFailureMilliseconds = 50

/**
 * Runs a closed loop: `inFlight` appends are in flight at any time, and each is followed by the next as soon as it is
 * answered. The first `inFlight` appends are always sent, however short the round is.
 */
export async function runRound(target: Target, { inFlight, milliseconds, countsMessages = true, signal }: RoundOptions): Promise<Round> {
  const protocol = countsMessages ? target.protocol : undefined
  await target.prepare?.(inFlight)
  const microseconds = createHistogram({ figures: 3 })
  const failures: string[] = []
  let turn = 0
  const countsBefore = await protocol?.counts()
  const storeBefore = processorSeconds(target.pids)
  const loadBefore = process.cpuUsage()
  const startedAt = performance.now()
  const endsAt = startedAt + milliseconds
  const keepAppending = async (): Promise<void> => {
    do {
      const sentAt = performance.now()
      try {
        await target.append(turn++)
        microseconds.record(Math.max(1, Math.round((performance.now() - sentAt) * 1000)))
      } catch (error) {
        failures.push((error as Error).message)
        await sleep(pauseAfterFailureMilliseconds)
      }
    } while (performance.now() < endsAt && !signal.aborted)
  }
  await Promise.all(Array.from({ length: inFlight }, keepAppending))
  const elapsed = performance.now() - startedAt
  const load = process.cpuUsage(loadBefore)
  const storeAfter = processorSeconds(target.pids)
  const counts = await protocol?.counts()
  signal.throwIfAborted()
  const appends = microseconds.count
  const percentile = (share: number): number => (appends === 0 ? 0 : microseconds.percentile(share) / 1000)
  return {
    appendsPerSecond: (appends / elapsed) * 1000,
    p50Milliseconds: percentile(50),
    p99Milliseconds: percentile(99),
    appends,
    failures: failures.length,
    loadCores: (load.user + load.system) / 1000 / elapsed,
    ...(storeBefore !== undefined &&
      storeAfter !== undefined &&
      appends > 0 && { storeSecondsPer1000: ((storeAfter - storeBefore) / appends) * 1000 }),
    ...(countsBefore !== undefined &&
      counts !== undefined &&
      appends > 0 && {
        perAppend: {
          messages: (counts.messages - countsBefore.messages) / appends,
          commits: (counts.commits - countsBefore.commits) / appends,
        },
      }),
    ...(failures[0] !== undefined && { failure: failures[0] }),
  }
}
