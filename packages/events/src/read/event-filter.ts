/**
 * Validates and simplifies a reader's filter. After that it is applied in two ways: to single events in memory
 * (`streamMatches` and `contentMatches` in @synod/event-record), and to the indexes over all events
 * (filtered-positions.ts).
 */
import { unlessMalformed, type Bytes } from '@synod/codec'
import { decodeRecordBody, type TypeAndTags, type EventFilter } from '@synod/event-record'
import { checkItems, checkTexts, invalid, termCount } from '../check-arguments.ts'
import { tooLarge, type EventLimits } from '../limits/event-limits.ts'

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
    prefixes: checkTexts('a prefix of the filter', prefixes, limits.streamNameBytesMax),
    categories: checkTexts('a category of the filter', categories, limits.streamNameBytesMax),
  } satisfies Readonly<Record<keyof EventFilter, unknown>>
  const terms = checked.prefixes.length + checked.categories.length + termCount(checked.items)
  if (terms > filterTermsMax) throw tooLarge('types, tags, prefixes and categories of a filter', terms, filterTermsMax)
  // An item that has neither types nor tags matches every event, which makes the other items irrelevant.
  const asks = checked.items.every(({ types, tags }) => types.length + tags.length > 0)
  return {
    ...(asks && checked.items.length > 0 && { items: checked.items }),
    ...(checked.prefixes.length > 0 && { prefixes: checked.prefixes }),
    ...(checked.categories.length > 0 && { categories: checked.categories }),
  }
}

/**
 * Reads an event's type and tags from its record. Returns undefined if they are not valid UTF-8, because no filter can
 * match such text.
 */
export function typeAndTagsOf(record: Bytes): TypeAndTags | undefined {
  return unlessMalformed(() => decodeRecordBody(record))
}
