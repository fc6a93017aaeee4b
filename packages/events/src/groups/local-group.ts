/**
 * The local state of a group during one generation: the partitions assigned to this node's consumers, and the events to
 * deliver to those consumers.
 */
import type { GroupEvent } from './consumer-groups.ts'
import type { FeedSet } from './group-scan.ts'
import { memberId, type GroupView } from './group-state.ts'
import type { LocalConsumer } from './local-consumer.ts'
import { PartitionFeed, type FeedShare } from './partition-feed.ts'

interface LocalMember {
  readonly consumer: LocalConsumer
  readonly feeds: PartitionFeed[]
}

export class LocalGroup implements FeedSet {
  readonly definition: GroupView['definition']
  readonly generation: number
  readonly feeds = new Map<number, PartitionFeed>()
  /** The members on this node, by number. */
  readonly #members = new Map<number, LocalMember>()
  readonly #shareOf: (partitions: number) => FeedShare
  #turn = 0

  /**
   * Creates a feed for each partition that is assigned to a local consumer. Consumers that are still joining or are
   * leaving get no partitions. `shareOf` takes the number of partitions on this node, and returns how many events and
   * bytes each partition may hold.
   */
  constructor(view: GroupView, consumers: Iterable<LocalConsumer>, instance: string, shareOf: (partitions: number) => FeedShare) {
    this.definition = view.definition
    this.generation = view.generation
    this.#shareOf = shareOf
    const byId = new Map<string | undefined, LocalMember>()
    for (const consumer of consumers) {
      if (consumer.state !== 'member') continue
      const member = { consumer, feeds: [] }
      this.#members.set(consumer.number, member)
      byId.set(memberId(instance, consumer.number), member)
    }
    for (const [partition, owner] of view.owners.entries()) {
      const member = byId.get(owner)
      if (member === undefined) continue
      const feed = new PartitionFeed({ partition, number: member.consumer.number, group: view })
      member.feeds.push(feed)
      this.feeds.set(partition, feed)
    }
  }

  share(): FeedShare {
    return this.#shareOf(this.feeds.size)
  }

  feedsOf({ number }: LocalConsumer): readonly PartitionFeed[] {
    return this.#members.get(number)?.feeds ?? []
  }

  consumerOf({ number }: PartitionFeed): LocalConsumer | undefined {
    return this.#members.get(number)?.consumer
  }

  /**
   * Takes the next events for the consumer, up to a total of `bytesMax` bytes. The first event is exempt from this
   * limit, so it is taken regardless of its size.
   */
  takeEvents(consumer: LocalConsumer, bytesMax: number, now: number): readonly GroupEvent[] {
    const feeds = this.feedsOf(consumer).filter((feed) => feed.hasReady)
    const events: GroupEvent[] = []
    // Begin with a different partition each time.
    const first = this.#turn++
    let bytes = 0
    for (let place = 0; place < feeds.length; place++) {
      const feed = feeds[(first + place) % feeds.length]!
      for (let next = feed.peek(); next !== undefined; next = feed.peek()) {
        const { event, attempts } = next
        bytes += event.record.length
        if (!consumer.hasWindow || (events.length > 0 && bytes > bytesMax)) return events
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
    for (const feed of this.feeds.values()) {
      const positions = feed.unsettled()
      if (positions.length > 0) this.consumerOf(feed)?.notify({ kind: 'stale', generation: this.generation, positions })
    }
  }
}
