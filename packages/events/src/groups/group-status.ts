/** Builds a group's status from its replicated state, and from what this node knows about its own consumers. */
import type { GroupStatus, PartitionStatus } from '@synod/event-record'
import type { GroupDispatcher } from './group-dispatcher.ts'
import type { GroupInstance } from './group-part.ts'
import type { GroupView } from './group-state.ts'
import type { DeliveredEvent } from './local-consumer.ts'
import type { PartitionView } from './partition-state.ts'

/**
 * If a partition's consumer is on another node, the partition is reported as stuck after this long without progress.
 */
const stuckAfterMs = 10_000

interface StatusAt {
  /** The position of the last applied event. */
  readonly head: number
  /** The monotonic clock, in milliseconds. */
  readonly now: number
  readonly instances: ReadonlyMap<string, GroupInstance>
  readonly progress: Pick<ProgressWatch, 'since'>
  /**
   * The positions of parked events that retention has since hidden. They can no longer be read, so the status does not
   * count them as parked.
   */
  readonly hidden: ReadonlySet<number>
}

export function groupStatus(view: GroupView, local: Pick<GroupDispatcher, 'localPartition'> | undefined, at: StatusAt): GroupStatus {
  const partitions = view.owners.map((_owner, partition) => partitionStatus(view, partition, local, at))
  const counts = new Map<string, number>()
  for (const owner of view.owners) if (owner !== undefined) counts.set(owner, (counts.get(owner) ?? 0) + 1)
  const settled = Math.min(...partitions.map((partition) => partition.settled))
  const why = view.consumers.size === 0 && settled < at.head ? noConsumer : slowest(partitions)?.why
  return {
    group: view.name,
    definition: view.definition,
    generation: view.generation,
    consumers: [...view.consumers.values()].map(({ id, name, instance }) => ({
      consumer: name,
      node: at.instances.get(instance)?.node ?? '',
      partitions: counts.get(id) ?? 0,
    })),
    settled,
    // The difference can be negative: the state machine accepts a group that starts beyond the head, although the API
    // does not.
    lag: Math.max(0, at.head - settled),
    parked: partitions.reduce((sum, { parked }) => sum + parked, 0),
    ...(why !== undefined && { why }),
    partitions,
  }
}

const noConsumer = 'no consumer: start one'

function partitionStatus(
  view: GroupView,
  partition: number,
  local: Pick<GroupDispatcher, 'localPartition'> | undefined,
  at: StatusAt,
): PartitionStatus {
  const state = view.partition(partition)
  const { parked, replayed, attempts } = state
  const owner = view.owners[partition]
  const consumer = owner === undefined ? undefined : view.consumers.get(owner)?.name
  const known = local?.localPartition(partition)
  const held = known?.feed.oldest
  // If another node delivers this partition's events, this node only knows about the events that were replayed or that
  // have failed before.
  const position = held?.event.position ?? replayed.keys().next().value ?? lowest(attempts.keys())
  const why = whyStuck(view, partition, known, at)
  return {
    partition,
    settled: settledThrough(state),
    ...(consumer !== undefined && { consumer }),
    ...((known !== undefined || owner === undefined) && { inFlight: known?.inFlight ?? 0 }),
    parked: at.hidden.size === 0 ? parked.size : [...parked.keys()].filter((position) => !at.hidden.has(position)).length,
    ...(position !== undefined && { oldest: { position, attempts: held?.attempts ?? attempts.get(position) ?? 0 } }),
    ...(why !== undefined && { why }),
  }
}

function whyStuck(
  view: GroupView,
  partition: number,
  known: ReturnType<GroupDispatcher['localPartition']>,
  at: StatusAt,
): string | undefined {
  const state = view.partition(partition)
  const { stoppedAt } = state
  if (stoppedAt > 0) {
    const { parkedMax } = view.definition
    return `position ${stoppedAt} has to be parked, but parkedMax is reached (${view.parkedOrReplayed} of ${parkedMax}): replay parked events, or raise parkedMax`
  }
  if (isCaughtUp(state, at.head)) return undefined
  if (view.owners[partition] === undefined) return noConsumer
  if (known === undefined) return whyStuckElsewhere(view, partition, at)
  const { oldest } = known.feed
  if (oldest === undefined) return undefined
  const { position } = oldest.event
  if (known.isLate) return `position ${position} was not answered before its deadline: its handler is still running, or hangs`
  if (known.oldest !== undefined) return whyStuckAtConsumer(position, known.oldest, at.now)
  if (oldest.stage === 'waiting') return `position ${position} is waiting for its consumer to take it`
  return `position ${position} was not acknowledged, and the failed attempt is being recorded in the log`
}

function whyStuckAtConsumer(position: number, { at, begunAt }: DeliveredEvent, now: number): string {
  if (begunAt === undefined)
    return `position ${position} is waiting in its consumer's process, which received it ${Math.round(now - at)} ms ago`
  return `waiting for the answer to position ${position}, whose handler started ${Math.round(now - begunAt)} ms ago`
}

function whyStuckElsewhere(view: GroupView, partition: number, { progress, now, instances }: StatusAt): string | undefined {
  const since = progress.since(view.name, partition, settledThrough(view.partition(partition)))
  if (since === undefined || now - since < stuckAfterMs) return undefined
  const consumer = view.consumers.get(view.owners[partition] ?? '')
  const node = instances.get(consumer?.instance ?? '')?.node ?? ''
  return `no progress for ${Math.round((now - since) / 1000)} s: its consumer is on node ${node}, so ask that node for the reason`
}

/** Returns the position up to which all events of the partition are settled, including the replayed ones. */
function settledThrough({ settled, replayed }: PartitionView): number {
  return Math.min(settled, (replayed.keys().next().value ?? Infinity) - 1)
}

function isCaughtUp({ settled, replayed }: PartitionView, head: number): boolean {
  return settled >= head && replayed.size === 0
}

function slowest(partitions: readonly PartitionStatus[]): PartitionStatus | undefined {
  return partitions.filter(({ why }) => why !== undefined).toSorted((a, b) => a.settled - b.settled)[0]
}

function lowest(positions: Iterable<number>): number | undefined {
  let found: number | undefined
  for (const position of positions) if (found === undefined || position < found) found = position
  return found
}

interface Seen {
  readonly settled: number
  /** When this value of `settled` was first seen, or when the partition was last seen with nothing to do. */
  readonly since: number
}

/**
 * Tracks how long each partition has gone without progress. If a partition's consumer is on another node, this node
 * does not know why the partition is stuck, and can report only for how long. Progress is only sampled periodically, so
 * the tracking costs nothing between samples.
 */
export class ProgressWatch {
  #groups = new Map<string, readonly Seen[]>()

  observe(groups: Iterable<GroupView>, head: number, now: number): void {
    const before = this.#groups
    this.#groups = new Map()
    for (const view of groups) {
      const seen = before.get(view.name)
      this.#groups.set(
        view.name,
        view.owners.map((_owner, partition) => {
          const state = view.partition(partition)
          const settled = settledThrough(state)
          const known = seen?.[partition]
          return known?.settled === settled && !isCaughtUp(state, head) ? known : { settled, since: now }
        }),
      )
    }
  }

  /**
   * Returns since when the partition has stayed at `settled` despite having work to do. Returns undefined if the last
   * call of `observe` saw a different value of `settled`, or did not see the partition.
   */
  since(group: string, partition: number, settled: number): number | undefined {
    const seen = this.#groups.get(group)?.[partition]
    return seen?.settled === settled ? seen.since : undefined
  }
}
