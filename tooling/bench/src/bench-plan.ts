/** The workloads that the benchmark runs by default. */
export const usualWorks = ['append', 'conditional', 'replay', 'live', 'memory'] as const
export const works = [...usualWorks, 'protocols'] as const
export type Work = (typeof works)[number]

export interface BenchPlan {
  /**
   * The number of rounds per target and workload. The `memory` workload always has a single round. Each reported figure
   * is the median over the rounds, except that the longest pause after a kill is the maximum.
   */
  readonly rounds: number
  /** The length of a round of appends. */
  readonly roundMilliseconds: number
  /**
   * How long each target is warmed up before the first round. The warm-up runs at the largest load and is not measured.
   * It gives the target time to compile code and fill its caches.
   */
  readonly warmUpMilliseconds: number
  /** The load levels to measure. Each is a number of appends in flight. */
  readonly loads: readonly number[]
  /** The number of events that a replay reads. */
  readonly replayEventsCount: number
  readonly liveMilliseconds: number
  readonly liveEventsPerSecond: number
  readonly memoryMilliseconds: number
  /**
   * How long the clients keep appending after a process is killed. The pause that the kill causes is measured during
   * this time.
   */
  readonly pauseMilliseconds: number
}

export interface WorkOptions {
  readonly plan: BenchPlan
  /** Reports progress to the user. */
  readonly report: (message: string) => void
  readonly signal: AbortSignal
}
