/** Decides whether an event passes a filter. */
import { firstWhere } from '@synod/codec'
import type { EventFilter } from './vocabulary.ts'

/** The properties of an event that a filter's items look at. */
export interface TypeAndTags {
  readonly type: string
  readonly tags: readonly string[]
}

/** The part of a stream's name before the first `-`; the whole name when there is none. */
export function categoryOf(stream: string): string {
  const end = stream.indexOf('-')
  return end < 0 ? stream : stream.slice(0, end)
}

/** Checks the parts of the filter that depend on the name of the stream. */
export function streamMatches({ prefixes = [], categories = [] }: EventFilter, stream: string): boolean {
  if (prefixes.length > 0 && !prefixes.some((prefix) => stream.startsWith(prefix))) return false
  return categories.length === 0 || categories.includes(categoryOf(stream))
}

/**
 * Returns a function that says whether a stream's name begins with one of the prefixes. Use it instead of
 * `streamMatches` for many names. It does a binary search, because comparing thousands of names with hundreds of long
 * prefixes would take seconds. If there are no prefixes, every name passes.
 */
export function prefixMatcher(prefixes: readonly string[]): (stream: string) => boolean {
  if (prefixes.length === 0) return () => true
  // Leave out each prefix that begins with another one. Then only one prefix can match a name: the last prefix that
  // sorts at or before the name.
  const sorted: string[] = []
  for (const prefix of prefixes.toSorted()) if (sorted.length === 0 || !prefix.startsWith(sorted.at(-1)!)) sorted.push(prefix)
  return (stream) => {
    const after = firstWhere(0, sorted.length, (at) => sorted[at]! > stream)
    return after > 0 && stream.startsWith(sorted[after - 1]!)
  }
}

/**
 * Checks the parts of the filter that depend on the event's type and tags. An undefined `content` matches none of the
 * filter's items.
 */
export function contentMatches({ items = [] }: EventFilter, content: TypeAndTags | undefined): boolean {
  if (items.length === 0) return true
  if (content === undefined) return false
  const { type, tags } = content
  return items.some(
    ({ types = [], tags: wanted = [] }) => (types.length === 0 || types.includes(type)) && wanted.every((tag) => tags.includes(tag)),
  )
}
