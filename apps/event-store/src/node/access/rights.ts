/**
 * The rights of a caller. Streams and consumer groups are specified by name prefixes, and an empty prefix matches all
 * of them.
 */
import type { EventFilter } from '@synod/events'
import { z } from 'zod'

const prefixes = z.array(z.string().max(2048)).max(100).default([])

export const rightsShape = z.strictObject({
  /** The streams whose events, properties and metadata can be read. */
  read: prefixes,
  /** The streams to which events can be appended. */
  append: prefixes,
  /** The streams that can be deleted, and whose metadata can be set. */
  manage: prefixes,
  /** The consumer groups that can be used, created and deleted. A group only delivers events that can be read. */
  groups: prefixes,
  /** Whether metrics and checkups can be read. These name all streams and groups. */
  monitor: z.boolean().default(false),
  /** Whether the cluster can be changed and backed up. A backup has all events. */
  operate: z.boolean().default(false),
})

export type Rights = z.infer<typeof rightsShape>

export const everything: Rights = { read: [''], append: [''], manage: [''], groups: [''], monitor: true, operate: true }

export function covers(prefixes: readonly string[], name: string): boolean {
  return prefixes.some((prefix) => name.startsWith(prefix))
}

/** Whether everything that passes the filter is in streams with one of the prefixes. */
export function coversFilter(allowed: readonly string[], { prefixes = [], categories = [] }: EventFilter): boolean {
  const isCovered = (names: readonly string[]): boolean => names.length > 0 && names.every((name) => covers(allowed, name))
  return allowed.includes('') || isCovered(prefixes) || isCovered(categories)
}

/**
 * Intersects two lists of prefixes. The result covers the names that have both a prefix in `asked` and a prefix in
 * `allowed`. If `asked` is empty, returns `allowed`. An empty result means that there are no such names.
 */
export function narrowed(allowed: readonly string[], asked: readonly string[] = []): readonly string[] {
  if (asked.length === 0) return allowed
  const longer = allowed.flatMap((one) => asked.flatMap((other) => (one.startsWith(other) ? [one] : other.startsWith(one) ? [other] : [])))
  return [...new Set(longer)]
}
