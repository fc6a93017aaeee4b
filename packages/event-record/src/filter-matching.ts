/** Decides whether an event passes a filter. */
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
