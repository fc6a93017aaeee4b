/**
 * Validates and simplifies a reader's filter, and the items of an append's condition. After that, a filter is applied
 * in two ways: to single events in memory (`streamMatches` and `contentMatches` in @synod/event-record), and to the
 * indexes over all events (filtered-positions.ts).
 */
import type { AllLists, EventFilter, QueryItem } from '@synod/event-record'
import { checkName, describe } from '../check-arguments.ts'
import { invalid, tooLarge } from '../event-store-error.ts'
import type { EventLimits } from '../limits/event-limits.ts'

const filterItemsMax = 32
/** The maximum number of types, tags, prefixes and categories in a filter, counted together. */
const filterTermsMax = 256

/**
 * Returns an equivalent copy of the filter, with duplicates removed. Parts that match every event are removed too. A
 * filter that lets every event pass becomes `{}`. Throws an EventStoreError `invalid_argument` or `too_large`.
 */
export function checkFilter(filter: EventFilter, limits: EventLimits): EventFilter {
  if (typeof filter !== 'object' || filter === null) throw invalid('filter must be an object')
  const { items = [], prefixes = [], categories = [] } = filter
  if (!Array.isArray(items)) throw invalid('filter items must be a list of {types?, tags?}')
  if (items.length > filterItemsMax) throw tooLarge('items of a filter', items.length, filterItemsMax)
  const checked = {
    items: checkItems('the filter', items, limits),
    prefixes: checkNames('a prefix of the filter', prefixes, limits.streamNameBytesMax),
    categories: checkNames('a category of the filter', categories, limits.streamNameBytesMax),
  } satisfies Readonly<Record<keyof EventFilter, unknown>>
  const terms = checked.prefixes.length + checked.categories.length + termCount(checked.items)
  if (terms > filterTermsMax) throw tooLarge('types, tags, prefixes and categories of a filter', terms, filterTermsMax)
  return {
    ...(checked.items.length > 0 && !matchesEveryEvent(checked.items) && { items: checked.items }),
    ...(checked.prefixes.length > 0 && { prefixes: checked.prefixes }),
    ...(checked.categories.length > 0 && { categories: checked.categories }),
  }
}

/**
 * Validates the items of a condition or a filter, and returns them with duplicate types and tags removed from each
 * item. `owner` is the name used for the condition or filter in error messages.
 */
export function checkItems(owner: string, items: readonly QueryItem[], limits: EventLimits): readonly AllLists<QueryItem>[] {
  return items.map((item: QueryItem, at) => {
    if (typeof item !== 'object' || item === null)
      throw invalid(`item ${at} of ${owner} must be an object with types, tags or both, not ${describe(item)}`)
    const { types = [], tags = [] } = item
    return {
      types: checkNames(`a type in item ${at} of ${owner}`, types, limits.typeBytesMax),
      tags: checkNames(`a tag in item ${at} of ${owner}`, tags, limits.tagBytesMax),
    }
  })
}

/**
 * Validates a list of strings, and returns it without duplicates. `what` is the name used for an element of the list in
 * error messages.
 */
function checkNames(what: string, list: readonly string[], bytesMax: number): readonly string[] {
  if (!Array.isArray(list)) throw invalid(`${what} must be given in a list of strings, not ${describe(list)}`)
  for (const text of list as readonly string[]) checkName(what, text, bytesMax)
  return list.length < 2 ? list : [...new Set(list as readonly string[])]
}

/** True if one of the items has neither types nor tags. It matches every event, so the other items are irrelevant. */
export function matchesEveryEvent(items: readonly AllLists<QueryItem>[]): boolean {
  return items.some(({ types, tags }) => types.length + tags.length === 0)
}

export function termCount(items: readonly QueryItem[]): number {
  return items.reduce((sum, { types = [], tags = [] }) => sum + types.length + tags.length, 0)
}
