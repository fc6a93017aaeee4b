/**
 * Reads the events for all of a group's consumers on this node in one shared scan. Each partition remembers how far it
 * has been read. Once a partition is full, the scan skips it until it is at most half full, in both events and bytes.
 * The scan alternates: it reads one page for the partition that is farthest behind, and then one for the partition that
 * is farthest ahead. So neither has to wait long.
 */
import { nextTurn, pause, type Scheduler } from '@synod/scheduler'
import type { GroupPages } from './group-pages.ts'
import type { LocalGroup } from './local-group.ts'
import { keyOf } from './partition-key.ts'
import type { FeedShare, PartitionFeed } from './partition-feed.ts'

interface GroupScanOptions {
  readonly pages: GroupPages
  readonly scheduler: Scheduler
  /** Returns the local state of the current generation. A new generation always has a new object. */
  readonly local: () => LocalGroup | undefined
  /** Called when something was read for these partitions. */
  readonly onRead: (feeds: Iterable<PartitionFeed>) => void
  readonly onFailure: (error: unknown) => void
}

const failureMs = 1000

export class GroupScan {
  readonly #options: GroupScanOptions
  #wake = (): void => {}
  #isStopped = false
  #isHiddenDue = false
  #turn = 0

  constructor(options: GroupScanOptions) {
    this.#options = options
    void this.#run()
  }

  /** Called when a generation has begun, or when a partition may have room again. */
  wake(): void {
    this.#wake()
  }

  /** Makes the scan find and settle the events that retention has hidden since they were read or parked. */
  settleHidden(): void {
    this.#isHiddenDue = true
    this.wake()
  }

  stop(): void {
    this.#isStopped = true
    this.wake()
  }

  async #run(): Promise<void> {
    const { pages, scheduler, onFailure } = this.#options
    while (!this.#isStopped) {
      // Take the ticket before reading, so that it fires if an event is applied between the read and the wait.
      const { promise, resolve } = Promise.withResolvers<void>()
      this.#wake = resolve
      const ticket = pages.ticket(this.#options.local()?.view.definition.filter, resolve)
      try {
        const hasRead = await this.#read()
        if (!hasRead && !this.#isStopped) await promise
        // Reading from memory never yields to the event loop, so yield here to let other work run.
        else await nextTurn(scheduler)
      } catch (error) {
        onFailure(error)
        // `onFailure` has ended all of the group's consumers on this node. Keep the scan running for consumers that
        // join later.
        await pause(scheduler, failureMs)
      } finally {
        ticket.cancel()
      }
    }
  }

  /**
   * Reads the next events for the partitions that have room. Returns false if there was nothing to read for any of
   * them.
   */
  async #read(): Promise<boolean> {
    const local = this.#options.local()
    if (local === undefined) return false
    if (this.#isHiddenDue) {
      this.#isHiddenDue = false
      await this.#settleHidden(local, local.feeds.values())
    }
    const share = local.share()
    const open = [...local.feeds.values()].filter((feed) => hasRoom(feed, share))
    const replayed = open.filter(({ nextReplayed }) => nextReplayed !== undefined)
    if (replayed.length > 0) await this.#readReplayed(local, replayed, share)
    const behind = open.filter((feed) => feed.nextReplayed === undefined && feed.next <= this.#options.pages.head())
    if (behind.length > 0 && this.#options.local() === local) await this.#readPage(local, behind, share)
    return replayed.length + behind.length > 0
  }

  async #readReplayed(local: LocalGroup, feeds: readonly PartitionFeed[], share: FeedShare): Promise<void> {
    for (const feed of feeds) {
      for (let position = feed.nextReplayed; position !== undefined && feed.hasRoom(share); position = feed.nextReplayed) {
        const event = await this.#options.pages.at(position)
        if (this.#options.local() !== local) return
        feed.takeReplayed(event, event === undefined ? '' : keyOf(event, local.view.definition.partitionBy).name)
      }
    }
    this.#options.onRead(feeds)
  }

  /**
   * Settles the events that retention has hidden. Otherwise, later events would wait forever for a hidden event, or be
   * parked because of it.
   */
  async #settleHidden(local: LocalGroup, feeds: Iterable<PartitionFeed>): Promise<void> {
    const settled: PartitionFeed[] = []
    for (const feed of feeds) {
      const hidden = await this.#options.pages.hidden(feed.places())
      if (this.#options.local() !== local) return
      // @fault hidden-event-holds-up-its-group
      for (const position of hidden) feed.hide(position, local.isDelayed(feed, position))
      if (hidden.length > 0) settled.push(feed)
    }
    if (settled.length > 0) this.#options.onRead(settled)
  }

  async #readPage(local: LocalGroup, feeds: readonly PartitionFeed[], share: FeedShare): Promise<void> {
    const positions = feeds.map(({ next }) => next)
    const from = this.#turn++ % 2 === 0 ? Math.min(...positions) : Math.max(...positions)
    const { filter, partitionBy, partitions } = local.view.definition
    const { events, considered } = await this.#options.pages.page(filter, from)
    if (this.#options.local() !== local) return
    // Give this page only to the partitions whose read position lies within it. A partition that is further behind
    // would miss the events before the page.
    const reading = new Map(feeds.filter(({ next }) => next >= from && next <= considered).map((feed) => [feed.partition, feed]))
    const read = [...reading.values()]
    const keys = events.map((event) => keyOf(event, partitionBy))
    const parking = keys.map((key) => reading.get(key.spread % partitions)).filter((feed, at) => feed?.isParked(keys[at]!.name) === true)
    if (parking.length > 0) {
      await this.#settleHidden(local, new Set(parking as PartitionFeed[]))
      if (this.#options.local() !== local) return
    }
    for (const [at, event] of events.entries()) {
      const key = keys[at]!
      const feed = reading.get(key.spread % partitions)
      if (feed === undefined || event.position < feed.next) continue
      // Call `passed` before `hasRoom`. `passed` may settle failed events that have become hidden, and `hasRoom` has to
      // count those events towards `settledAboveMax`.
      feed.passed(event.position - 1)
      if (feed.hasRoom(share)) {
        feed.take(event, key.name)
        continue
      }
      feed.isFrozen = true
      reading.delete(feed.partition)
    }
    for (const feed of reading.values()) feed.passed(considered)
    this.#options.onRead(read)
  }
}

/**
 * Once a partition is full, it counts as full until it holds at most half of the events and bytes that `share` allows.
 * This avoids rereading a page every time a single event is settled.
 */
function hasRoom(feed: PartitionFeed, share: FeedShare): boolean {
  if (!feed.hasRoom(share)) return false
  if (feed.isFrozen && !feed.isAtMostHalfFull(share)) return false
  feed.isFrozen = false
  return true
}
