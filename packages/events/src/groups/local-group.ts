/**
 * This node's part of one generation of a group: the partitions of its local consumers, and the events that these
 * consumers are given.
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
   * Only consumers that are members get partitions. `shareOf` takes the number of partitions on this node, and returns
   * how much each of them may hold.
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

  /** Gives the consumer events with a total size of up to this many bytes, and at least one event if there are any. */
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
        feed.deliver()
        consumer.inFlight.set(event.position, { feed, at: now, begunAt: undefined })
        events.push({ ...event, partition: feed.partition, attempt: attempts + 1 })
      }
    }
    return events
  }

  /**
   * Ends the generation on this node. Answers that have not been proposed yet no longer have any effect, and the consumers
   * are notified.
   */
  end(): void {
    for (const feed of this.feeds.values()) {
      const positions = feed.unsettled()
      if (positions.length > 0) this.consumerOf(feed)?.notify({ kind: 'stale', generation: this.generation, positions })
    }
  }
}
