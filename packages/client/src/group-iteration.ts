/**
 * The iterator through which the caller consumes a group's events. An attempt begins when the caller takes the event
 * from the iterator. An event that does not match its schema is rejected instead of being returned.
 */
import type { ConsumeOptions, GroupDelivery } from './consumer-groups.ts'
import { rejectFailed } from './group-handling.ts'
import type { GroupMembership } from './group-membership.ts'

export class GroupIteration implements AsyncIterator<GroupDelivery, undefined, undefined> {
  readonly #membership: GroupMembership
  readonly #onFailure: ConsumeOptions['onFailure']
  /** If a stored event was upcast to several events, these are the parts that have not been returned yet. */
  readonly #parts: GroupDelivery[] = []
  #isReturned = false

  constructor(membership: GroupMembership, onFailure: ConsumeOptions['onFailure']) {
    this.#membership = membership
    this.#onFailure = onFailure
  }

  async next(): Promise<IteratorResult<GroupDelivery, undefined>> {
    for (;;) {
      const part = this.#isReturned ? undefined : this.#parts.shift()
      if (part?.isCurrent === true) return { done: false, value: part }
      if (part !== undefined) continue
      const { value } = await this.#membership.next()
      if (value === undefined) return { done: true, value }
      const { delivery, parts, problem } = value
      await value.begin()
      if (problem === undefined) {
        this.#parts.push(...parts)
        continue
      }
      if (!delivery.isCurrent) continue
      try {
        rejectFailed(problem.error, delivery, this.#onFailure)
      } catch (error) {
        // `onFailure` threw. That is a bug in the caller's program, so the consumer stops.
        await this.return()
        throw error
      }
    }
  }

  return(): Promise<IteratorReturnResult<undefined>> {
    this.#isReturned = true
    return this.#membership.return()
  }
}
