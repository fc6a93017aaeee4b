import type { ClusterNode } from '../node/http/json/cluster-json.ts'
import type { ClusterView } from './cluster-view.ts'
import type { TemporaryCluster } from '../supervisor/temporary-cluster.ts'
import { DemoError } from './demo-error.ts'
import { until } from './until.ts'

export interface LeaderKill {
  readonly id: string
  readonly url: string
  readonly pid: number
  /** The time of the kill, from `performance.now()`. */
  readonly killedAt: number
  readonly newLeader: Promise<{ readonly id: string; readonly at: number }>
  /**
   * Resolves when the killed node is ready again and has caught up. The node has caught up once it reaches the position
   * that the other nodes had when it became ready.
   */
  readonly back: Promise<{ readonly readyAt: number; readonly caughtUpAt: number }>
}

const leaderMillisecondsMax = 60_000
const backMillisecondsMax = 120_000

/**
 * Asks these nodes for the leader, and returns the first leader reported. Ignores an unreachable leader (one whose
 * `pid` is null).
 */
async function leaderOf(view: ClusterView, urls: readonly string[]): Promise<(ClusterNode & { readonly pid: number }) | undefined> {
  for (const status of await Promise.all(urls.map((url) => view.status(url)))) {
    const leader = status?.nodes.find(({ id }) => id === status.leader)
    if (leader !== undefined && leader.pid !== null) return { ...leader, pid: leader.pid }
  }
  return undefined
}

/** @throws DemoError if there is no leader for a while */
export function findLeader(view: ClusterView, signal: AbortSignal): Promise<ClusterNode & { readonly pid: number }> {
  const late = (): string => `there has been no leader for ${leaderMillisecondsMax / 1000} s: see node.log of each node`
  return until(() => leaderOf(view, view.urls), late, leaderMillisecondsMax, signal)
}

/**
 * Kills the leader with SIGKILL, after checking that its process belongs to this demo. The returned promises settle
 * when there is a new leader, and when the killed node is back. The caller has to handle their errors.
 */
export async function killLeader(cluster: TemporaryCluster, view: ClusterView, signal: AbortSignal): Promise<LeaderKill> {
  const { id, url, pid } = await findLeader(view, signal)
  if (!cluster.isProcessOf(id, pid))
    throw new DemoError(`the leader ${id} reports process ${pid}, which does not belong to this demo: not killing it`)
  process.kill(pid, 'SIGKILL')
  const killedAt = performance.now()
  const survivors = view.urls.filter((other) => other !== url)
  const newLeader = watchNewLeader(view, survivors, { id, pid }, signal)
  const back = waitForReturn(view, survivors, { id, url }, signal)
  for (const watched of [newLeader, back]) watched.catch(() => undefined) // awaited later
  return { id, url, pid, killedAt, newLeader, back }
}

function watchNewLeader(
  view: ClusterView,
  survivors: readonly string[],
  old: { readonly id: string; readonly pid: number },
  signal: AbortSignal,
): Promise<{ id: string; at: number }> {
  const look = async (): Promise<{ id: string; at: number } | undefined> => {
    const leader = await leaderOf(view, survivors)
    // The old leader may be elected again after its restart, so compare the process ids too.
    const isNew = leader !== undefined && (leader.id !== old.id || leader.pid !== old.pid)
    return isNew ? { id: leader.id, at: performance.now() } : undefined
  }
  const late = (): string => `there is no new leader ${leaderMillisecondsMax / 1000} s after ${old.id} was killed`
  return until(look, late, leaderMillisecondsMax, signal)
}

async function waitForReturn(
  view: ClusterView,
  survivors: readonly string[],
  { id, url }: { readonly id: string; readonly url: string },
  signal: AbortSignal,
): Promise<{ readyAt: number; caughtUpAt: number }> {
  const untilIs = (what: string, holds: () => Promise<boolean>): Promise<number> =>
    until(
      async () => ((await holds()) ? performance.now() : undefined),
      () => `${id} is not ${what} ${backMillisecondsMax / 1000} s after it was killed`,
      backMillisecondsMax,
      signal,
    )
  const readyAt = await untilIs('ready', () => view.isReady(url))
  const elsewhere = await Promise.all(survivors.map((survivor) => view.position(survivor)))
  const target = Math.max(...elsewhere.map((position) => position ?? 0))
  const caughtUpAt = await untilIs('caught up', async () => ((await view.position(url)) ?? -1) >= target)
  return { readyAt, caughtUpAt }
}
