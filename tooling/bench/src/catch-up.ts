/**
 * Measures how fast a node catches up. A follower is frozen while events are appended at a fixed rate. The follower is
 * then killed, so that `synod start` starts it again, and the appends go on until it has caught up.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { request } from 'undici'
import { BenchError } from './bench-error.ts'
import type { WorkOptions } from './bench-plan.ts'
import { callAtRate } from './call-at-rate.ts'
import { catchUpEventsPerSecondGoal } from './goals.ts'
import { signalNode } from './signal-node.ts'
import { startSynodStore } from './synod-store.ts'
import type { NodeProcess, Target } from './target.ts'
import { whole } from './whole.ts'

export interface CatchUpOptions extends Pick<WorkOptions, 'report' | 'signal'> {
  readonly missedEvents: number
  readonly appendsPerSecond: number
}

export interface CatchUpFigures extends Pick<CatchUpOptions, 'missedEvents' | 'appendsPerSecond'> {
  /**
   * The number of events that the node applied while catching up, including those that were appended in the meantime.
   */
  readonly appliedEvents: number
  /** The time from the restarted node's first answer until the node had caught up. */
  readonly seconds: number
  readonly failedAppends: number
}

const pollMilliseconds = 100
const reportPolls = 50
const reportEvents = 100_000

/** Starts a cluster, measures, and leaves nothing behind. @throws BenchError, or the signal's reason */
export async function benchCatchUp(options: CatchUpOptions): Promise<CatchUpFigures> {
  options.report('starting three nodes')
  const store = await startSynodStore(options.signal)
  try {
    return await measure(store.targets[0]!, options)
  } finally {
    options.report('stopping')
    await store.close()
  }
}

export function catchUpReport({ missedEvents, appendsPerSecond, appliedEvents, seconds, failedAppends }: CatchUpFigures): string {
  const rate = appliedEvents / seconds
  const verdict = `≥ ${whole(catchUpEventsPerSecondGoal)} ${failedAppends === 0 && rate >= catchUpEventsPerSecondGoal ? 'met' : 'missed'}`
  return [
    `load       a node missed ${whole(missedEvents)} events, appended at ${whole(appendsPerSecond)}/s; the appends went on while it caught up`,
    ...(failedAppends > 0 ? [`FAILURES   ${failedAppends} appends failed`] : []),
    `goal       it applied ${whole(appliedEvents)} events in ${seconds.toFixed(1)} s: ${whole(rate)} events/s (${verdict})`,
  ].join('\n')
}

async function measure(target: Target, { missedEvents, appendsPerSecond, report, signal }: CatchUpOptions): Promise<CatchUpFigures> {
  const follower = (await target.nodes?.())?.find(({ isLeader }) => !isLeader)
  if (follower === undefined) throw new BenchError('the cluster has no follower')
  const appends = { acknowledged: 0, failed: 0 }
  const append = (turn: number): void =>
    void target.append(turn).then(
      () => appends.acknowledged++,
      () => appends.failed++,
    )
  // Append once, so that the client finds the leader while all nodes are still responding.
  await target.append(0)
  signalNode(follower, target.pids, 'SIGSTOP')
  await callAtRate({ perSecond: appendsPerSecond, count: missedEvents, signal }, (turn) => {
    if (turn % reportEvents === 0) report(`${follower.id} is frozen, and has missed ${whole(turn)} of ${whole(missedEvents)} events`)
    append(turn)
  })
  signalNode(follower, target.pids, 'SIGKILL')
  const missed = appends.acknowledged
  const ending = new AbortController()
  const appending = callAtRate({ perSecond: appendsPerSecond, count: Infinity, signal: ending.signal }, append)
  try {
    report(`${follower.id} starts again`)
    const caughtUp = await watch(follower, () => appends.acknowledged, { report, signal })
    return { missedEvents: missed, appendsPerSecond, ...caughtUp, failedAppends: appends.failed }
  } finally {
    ending.abort()
    await appending
  }
}

/**
 * Waits until the node has caught up, which means that it has all the events that had been acknowledged a moment
 * earlier.
 */
async function watch(
  node: NodeProcess,
  acknowledged: () => number,
  { report, signal }: Pick<WorkOptions, 'report' | 'signal'>,
): Promise<Pick<CatchUpFigures, 'appliedEvents' | 'seconds'>> {
  while ((await positionOf(node)) === undefined) await sleep(pollMilliseconds, undefined, { signal })
  const startedAt = performance.now()
  for (let polls = 1; ; polls++) {
    const wanted = acknowledged()
    await sleep(pollMilliseconds, undefined, { signal })
    const position = (await positionOf(node)) ?? 0
    if (position >= wanted) return { appliedEvents: position, seconds: (performance.now() - startedAt) / 1000 }
    if (polls % reportPolls === 0) report(`${node.id} has ${whole(position)} of ${whole(wanted)} events`)
  }
}

/** Returns the node's last position, or undefined if the node does not answer. */
async function positionOf({ url }: NodeProcess): Promise<number | undefined> {
  try {
    return ((await (await request(new URL('/node', url))).body.json()) as { readonly position?: number }).position
  } catch {
    return undefined
  }
}
