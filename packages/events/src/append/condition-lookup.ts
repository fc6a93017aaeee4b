/**
 * Looks up the newest visible event that matches an append's condition. The lookup runs before the append is proposed,
 * and covers all events that this node has applied. When the append is applied, the condition only has to be compared
 * with later events (condition-window.ts).
 */
import { termCount } from '../check-arguments.ts'
import type { Condition } from './condition.ts'
import { EventStoreError } from '../event-store-error.ts'
import { eventLimits } from '../limits/event-limits.ts'
import { readFailure } from '../read/store-reads.ts'
import type { StoreParts } from '../store-parts.ts'

/**
 * If more than this many events were applied during a lookup, the lookup is extended to cover them. This leaves only a
 * few events to compare with the condition when the append is applied.
 */
const comparedMax = 1024
/**
 * The maximum number of lookups that run at the same time. Each may hold many postings, so further lookups wait for
 * their turn.
 */
const lookupsAtOnceMax = 256

export class ConditionLookup {
  readonly #parts: StoreParts
  #running = 0
  readonly #waiting: (() => void)[] = []

  constructor(parts: StoreParts) {
    this.#parts = parts
  }

  /**
   * Searches for a matching event, and returns the condition with the search result filled in. If an earlier lookup
   * found nothing, the search resumes where that lookup stopped. On failure, rejects with an EventStoreError.
   */
  async lookUp(condition: Condition, signal: AbortSignal | undefined): Promise<Condition> {
    if (this.#running < lookupsAtOnceMax) this.#running++
    else await new Promise<void>((resolve) => this.#waiting.push(resolve))
    try {
      return await this.#lookUp(condition, signal)
    } catch (error) {
      if (error instanceof EventStoreError && error.code === 'aborted')
        throw new EventStoreError('aborted', 'the append was aborted while its condition was looked up: nothing was written')
      throw readFailure(error)
    } finally {
      const next = this.#waiting.shift()
      if (next === undefined) this.#running--
      else next()
    }
  }

  async #lookUp(condition: Condition, signal: AbortSignal | undefined): Promise<Condition> {
    const { after, items, found } = condition
    // An item without types and tags matches every event, which makes the other items irrelevant.
    const filter = items.every(({ types, tags }) => types.length + tags.length > 0) ? { items } : {}
    // Every term costs steps, even in an empty store. So a condition gets more steps if it is longer than the default limit.
    const scanMax = this.#parts.limits.scanEventsMax * Math.max(1, termCount(items) / eventLimits.conditionTermsMax)
    const page = { backward: true, limit: 1, bytesMax: 1, scanMax, signal }
    for (let from = found === undefined ? Math.max(after, condition.through) : after; ;) {
      const through = this.#parts.machine.position()
      // @fault condition-after-one-late-range
      if (from < through) {
        const { found: matches, next } = await this.#parts.reader.find(filter, {
          from: /* @fault condition-first-position */ from + 1,
          to: through,
          ...page,
        })
        const [match] = matches
        if (match !== undefined) {
          const { stream, revision, position } = match
          return { ...condition, through, found: { stream, revision, position } }
        }
        if (next > from) return { ...condition, through, found: 'tooBroad' }
      }
      if (this.#parts.machine.position() - through <= comparedMax) return { ...condition, through, found: undefined }
      from = Math.max(from, through)
    }
  }
}
