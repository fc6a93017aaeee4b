/**
 * The local state of a group during one generation: the partitions assigned to this node's consumers, and the events to
 * deliver to those consumers.
 */
import type { GroupRecord } from '@synod/event-record'
import type { GroupPages } from './group-pages.ts'
import { consumerId, type GroupView } from './group-state.ts'
import type { DeliveredEvent, LocalConsumer } from './local-consumer.ts'
import { PartitionFeed, type FeedShare } from './partition-feed.ts'

export interface LocalPartition {
  readonly feed: PartitionFeed
  /** How many of the partition's events the consumer has received but not answered. */
  readonly inFlight: number
  /** The partition's oldest unsettled event, if it has been delivered to the consumer and not answered yet. */
  readonly oldest: DeliveredEvent | undefined
  /**
   * True if the deadline of the oldest event has passed, its handler has not answered, and no further attempt has
   * begun.
   */
  readonly isLate: boolean
}

/**
 * The maximum number of events that this node holds for one group. An event is held from when it is read for a local
 * consumer until it is settled. The limit is divided equally among the group's partitions on this node. The node stops
 * reading events for a partition when the partition has reached its share.
 */
const groupHeldEventsMax = 4096
/**
 * The limit on the total size of the events held on this node, across all groups. A partition's share of it is checked
 * before each event is added, so the last event can exceed the share.
 */
const groupHeldBytesMax = 64 * 1024 * 1024

interface JoinedConsumer {
  readonly consumer: LocalConsumer
  readonly feeds: PartitionFeed[]
}

export class LocalGroup {
  readonly view: GroupView
  readonly generation: number
  readonly feeds = new Map<number, PartitionFeed>()
  /** The consumers on this node that have joined, by number. */
  readonly #joined = new Map<number, JoinedConsumer>()
  readonly #groupCount: () => number
  #turn = 0

  /**
   * Creates a feed for each partition that is assigned to a local consumer. Consumers that are still joining or are
   * leaving get no partitions. `groupCount` returns how many groups have consumers on this node.
   */
  constructor(view: GroupView, consumers: Iterable<LocalConsumer>, instance: string, groupCount: () => number) {
    this.view = view
    this.generation = view.generation
    this.#groupCount = groupCount
    const byId = new Map<string | undefined, JoinedConsumer>()
    for (const consumer of consumers) {
      if (consumer.state !== 'joined') continue
      const joined = { consumer, feeds: [] }
      this.#joined.set(consumer.number, joined)
      byId.set(consumerId(instance, consumer.number), joined)
    }
    for (const [partition, owner] of view.owners.entries()) {
      const joined = byId.get(owner)
      if (joined === undefined) continue
      const feed = new PartitionFeed({ partition, number: joined.consumer.number, group: view })
      joined.feeds.push(feed)
      this.feeds.set(partition, feed)
    }
  }

  share(): FeedShare {
    const bytes = groupHeldBytesMax / Math.max(1, this.#groupCount())
    return { events: Math.max(1, Math.floor(groupHeldEventsMax / this.feeds.size)), bytes: Math.max(1, bytes / this.feeds.size) }
  }

  feedsOf({ number }: LocalConsumer): readonly PartitionFeed[] {
    return this.#joined.get(number)?.feeds ?? []
  }

  /** Tells the consumer of a partition whether its answers for these positions were settled or are stale. */
  notify(kind: 'settled' | 'stale', feed: PartitionFeed, positions: readonly number[]): void {
    this.#consumerOf(feed)?.notify({ kind, generation: this.generation, positions })
  }

  /** True if the consumer has received a retry of this event, and has not begun it. */
  isDelayed(feed: PartitionFeed, position: number): boolean {
    const event = this.#consumerOf(feed)?.inFlight.get(position)
    return event?.isRetry === true && event.begunAt === undefined
  }

  wakeIfReady(feed: PartitionFeed): void {
    if (feed.hasReady) this.#consumerOf(feed)?.wake()
  }

  /** Tells a consumer which partitions it has in this generation, unless it already knows. */
  notifyAssigned(consumer: LocalConsumer): void {
    const { generation } = this
    if (consumer.state !== 'joined' || consumer.assignedGeneration === generation) return
    consumer.notify({ kind: 'assigned', generation, partitions: this.feedsOf(consumer).map(({ partition }) => partition) })
  }

  /**
   * Lets the stopped partitions try again to park their waiting events, if the group has room.
   *
   * Even without room, a stopped partition tries again if its replicated `stoppedAt` is 0. `stoppedAt` names only one
   * waiting event, and is cleared when that event is settled, although other events may still be waiting. The new
   * attempt sets `stoppedAt` again, so that the status can say why the partition is stuck.
   */
  resumeStopped(): void {
    // @fault raised-bound-starts-nothing
    const hasRoom = this.view.parkedOrReplayed < this.view.definition.parkedMax
    for (const feed of this.feeds.values()) {
      if (!feed.isStopped || (!hasRoom && feed.view.stoppedAt > 0)) continue
      feed.resume()
      this.wakeIfReady(feed)
    }
  }

  describe(partition: number): LocalPartition | undefined {
    const feed = this.feeds.get(partition)
    const consumer = feed && this.#consumerOf(feed)
    if (feed === undefined || consumer === undefined) return undefined
    const inFlight = [...consumer.inFlight].filter(([, event]) => event.feed === feed)
    const oldest = feed.oldest?.event.position
    const isLate = oldest !== undefined && consumer.overdue.has(oldest)
    return { feed, inFlight: inFlight.length, oldest: inFlight.find(([position]) => position === oldest)?.[1], isLate }
  }

  /**
   * Takes the next events for the consumer, up to a total of `bytesMax` bytes. The first event is taken regardless of
   * its size. Events that have become hidden since they were read are settled instead.
   */
  takeEvents(consumer: LocalConsumer, bytesMax: number, now: number, pages: Pick<GroupPages, 'isKnownHidden'>): readonly GroupRecord[] {
    const feeds = this.feedsOf(consumer).filter((feed) => feed.hasReady)
    const events: GroupRecord[] = []
    // Begin with a different partition each time.
    const first = this.#turn++
    let bytes = 0
    for (let offset = 0; offset < feeds.length; offset++) {
      const feed = feeds[(first + offset) % feeds.length]!
      for (let next = feed.peek(); next !== undefined && consumer.mayGet(feed); next = feed.peek()) {
        const { event, attempts } = next
        if (pages.isKnownHidden(event)) {
          feed.settle(event.position)
          continue
        }
        bytes += event.record.length
        if (events.length > 0 && bytes > bytesMax) return events
        feed.deliver(next)
        consumer.inFlight.set(event.position, { feed, at: now, isRetry: attempts > 0, begunAt: undefined })
        events.push({ ...event, partition: feed.partition, attempt: attempts + 1 })
      }
    }
    return events
  }

  /**
   * Ends the generation on this node. Consumers' answers (such as acknowledgements) that have not been proposed yet are
   * discarded, and those consumers get a `stale` notice.
   */
  end(): void {
    for (const feed of this.feeds.values()) this.notify('stale', feed, feed.unsettled())
  }

  #consumerOf({ number }: PartitionFeed): LocalConsumer | undefined {
    return this.#joined.get(number)?.consumer
  }
}
