/**
 * Looks up the newest visible event that matches an append's condition. The lookup runs before the append is proposed,
 * and covers all events that this node has applied. When the append is applied, the condition only has to be compared
 * with later events (condition-window.ts).
 */
import { checkAborted, EventStoreError, failRead } from '../event-store-error.ts'
import { eventLimits } from '../limits/event-limits.ts'
import type { StoreParts } from '../open-event-store.ts'
import { matchesEveryEvent, termCount } from '../read/event-filter.ts'
import { Semaphore } from '../semaphore.ts'
import type { Condition } from './append-command.ts'

/**
 * If more than this many events were applied during a lookup, the lookup is extended to cover them. This leaves only a
 * few events to compare with the condition when the append is applied.
 */
const comparedMax = 1024
/**
 * The maximum number of short lookups that run at the same time. Further lookups wait for their turn, because each one
 * may hold many postings in memory.
 */
const lookupsAtOnceMax = 256
/**
 * The maximum number of long lookups that run at the same time. If hundreds of them shared the processor, they could
 * all time out, and so could all their retries.
 */
const longLookupsAtOnceMax = 16
/** A lookup is long if it needs more than this many steps (filtered-positions.ts) per type or tag of its condition. */
const shortStepsPerTerm = 256
/** A lookup is also long if its condition has more than this many types and tags. */
const shortTermsMax = 32

export class ConditionLookup {
  readonly #parts: StoreParts
  readonly #short: Semaphore
  readonly #long: Semaphore

  constructor(parts: StoreParts) {
    this.#parts = parts
    this.#short = new Semaphore(parts.machine.index.scheduler, lookupsAtOnceMax)
    this.#long = new Semaphore(parts.machine.index.scheduler, longLookupsAtOnceMax)
  }

  /**
   * Searches for a matching event, and returns the condition with the search result filled in. If an earlier lookup
   * found nothing, the search resumes where that lookup stopped. On failure, rejects with an EventStoreError.
   */
  async lookUp(condition: Condition, signal: AbortSignal | undefined): Promise<Condition> {
    const terms = Math.max(1, termCount(condition.items))
    // Looking up a term uses part of the scan limit, even in an empty store. So the limit is raised in proportion if
    // the condition has more terms than the default `conditionTermsMax`.
    const scanMax = this.#parts.limits.scanEventsMax * Math.max(1, terms / eventLimits.conditionTermsMax)
    const shortScanMax = Math.min(scanMax, terms * shortStepsPerTerm)
    try {
      if (terms <= shortTermsMax) {
        if (this.#cannotMatch(condition)) return { ...condition, through: this.#parts.machine.position(), found: undefined }
        const result = await this.#short.run(() => this.#lookUp(condition, shortScanMax, signal), signal)
        if (result.found !== 'tooBroad' || shortScanMax === scanMax) return result
        // The lookup has turned out to be long, so it starts again with the full limit.
      }
      return await this.#long.run(() => this.#lookUp(condition, scanMax, signal), signal)
    } catch (error) {
      if (error instanceof EventStoreError && error.code === 'aborted')
        throw new EventStoreError('aborted', 'the append was aborted while its condition was looked up: nothing was written')
      return failRead(error)
    }
  }

  /** Returns true if each item names a tag that no event has. No search is needed in that case. */
  #cannotMatch({ items }: Condition): boolean {
    const { postings } = this.#parts.machine.index
    return items.every(({ tags }) => tags.some((tag) => !postings.mayHaveTag(tag)))
  }

  async #lookUp(condition: Condition, scanMax: number, signal: AbortSignal | undefined): Promise<Condition> {
    // The append may have timed out, or the store may have closed, while this lookup was waiting.
    checkAborted(signal)
    this.#parts.proposer.checkOpen()
    const { after, items, found } = condition
    const filter = matchesEveryEvent(items) ? {} : { items }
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
