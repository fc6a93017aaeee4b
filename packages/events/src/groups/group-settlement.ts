/**
 * A settlement is one command that carries the reports of several partitions. Its result is passed on to the consumers
 * of these partitions.
 */
import type { GroupCommand, PartitionReport } from './group-command.ts'
import type { GroupPages } from './group-pages.ts'
import type { LocalGroup } from './local-group.ts'
import type { PartitionFeed } from './partition-feed.ts'

/**
 * A settlement takes no more reports once it contains this many positions. The remaining reports go into the next
 * settlement.
 */
const positionsMax = 4096

export class GroupSettlement {
  readonly command: Extract<GroupCommand, { kind: 'settle' }>
  readonly #local: LocalGroup
  readonly #feeds: readonly PartitionFeed[]

  private constructor(local: LocalGroup, feeds: readonly PartitionFeed[], command: Extract<GroupCommand, { kind: 'settle' }>) {
    this.#local = local
    this.#feeds = feeds
    this.command = command
  }

  /**
   * Collects the partitions' pending reports into a settlement. If `isAll` is true, partitions that have nothing to
   * settle also report their progress. Returns undefined if there is nothing to report.
   */
  static begin(local: LocalGroup, group: string, instance: string, isAll: boolean): GroupSettlement | undefined {
    const feeds: PartitionFeed[] = []
    const parts: PartitionReport[] = []
    let positions = 0
    for (const feed of local.feeds.values()) {
      if (!feed.hasPending && !(isAll && feed.canAdvance)) continue
      const part = feed.begin()
      feeds.push(feed)
      parts.push(part)
      positions += part.settled.length + part.failures.length
      if (positions >= positionsMax) break
    }
    if (parts.length === 0) return undefined
    return new GroupSettlement(local, feeds, { kind: 'settle', group, instance, generation: local.generation, parts })
  }

  /** True if one of the settlement's partitions has to park an event, but the group has reached `parkedMax`. */
  get isStopped(): boolean {
    return this.#feeds.some((feed) => feed.isStopped)
  }

  onSettled(pages: Pick<GroupPages, 'isKnownHidden'>): void {
    for (const [at, feed] of this.#feeds.entries()) {
      // Settle any failed event that has become hidden since it was delivered. Otherwise, later events with the same
      // key could be parked because of it.
      for (const failure of this.command.parts[at]!.failures) if (pages.isKnownHidden(failure)) feed.settle(failure.position)
      this.#local.notify('settled', feed, feed.applied())
      this.#local.wakeIfReady(feed)
    }
  }

  onStale(): void {
    for (const feed of this.#feeds) this.#local.notify('stale', feed, feed.proposed())
  }

  /**
   * Called when it is unknown whether the command was applied. If the generation has not changed, everything is
   * reported again. If the generation has changed, the command can no longer take effect. The replicated state then
   * shows whether the command was applied.
   */
  onUnknown(present: LocalGroup | undefined): void {
    for (const feed of this.#feeds) {
      if (present === this.#local) {
        feed.returned()
        continue
      }
      const { settled = [], stale = [] } = Object.groupBy(feed.proposed(), (position) => (feed.isRecorded(position) ? 'settled' : 'stale'))
      this.#local.notify('settled', feed, settled)
      this.#local.notify('stale', feed, stale)
    }
  }
}
