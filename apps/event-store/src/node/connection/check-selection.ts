import type { Selection } from '@synod/client-protocol'
import type { EventFilter } from '@synod/event-record'
import { invalidArgument, tooLarge } from '../http/http-error.ts'

/**
 * The maximum size of a filter. The size is the number of characters in all its strings, plus 16 for each string and
 * each item. There is a limit because a filter stays in memory as long as its request is open, and thousands of
 * requests may be open.
 */
const filterSizeMax = 131_072

/**
 * Checks the stream or filter of a request, and returns its size in characters.
 * @throws HttpError 400 or 413
 */
export function checkSelection({ stream, filter }: Selection): number {
  if (filter === undefined) return stream?.length ?? 0
  if (stream !== undefined) throw invalidArgument('a filter applies to all streams: give a stream or a filter, not both')
  return checkFilterSize(filter)
}

/**
 * A rough size check that protects the node's memory. The store checks the filter again later, with its own limits and
 * more precise errors.
 */
function checkFilterSize({ items = [], prefixes = [], categories = [] }: EventFilter): number {
  let size = 16 * items.length
  for (const texts of [prefixes, categories, ...items.flatMap(({ types = [], tags = [] }) => [types, tags])])
    for (const text of texts) size += 16 + text.length
  if (size > filterSizeMax) throw tooLarge('the filter is too large: split it over several requests, or filter in the client')
  return size
}
