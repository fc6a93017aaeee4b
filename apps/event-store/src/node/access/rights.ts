/**
 * The rights of a caller. Streams and consumer groups are specified by name prefixes, and an empty prefix matches all
 * of them.
 */
import type { EventFilter } from '@synod/event-record'
import { z } from 'zod'
import { wellFormed } from '../../well-formed.ts'

/** A prefix with a lone surrogate would match half of a character, and the store would refuse it in a filter. */
const prefixes = z.array(z.string().max(2048).check(wellFormed)).max(100).default([])

export const rightsShape = z.strictObject({
  /** The streams whose events, properties and metadata can be read. */
  read: prefixes,
  /** The streams to which events can be appended. */
  append: prefixes,
  /** The streams that can be deleted, and whose metadata can be set. */
  manage: prefixes,
  /**
   * The consumer groups that the caller may use, create and delete. The caller also needs the right to read everything
   * that the group delivers.
   */
  groups: prefixes,
  /**
   * Whether the caller may read metrics, checkups and `GET /audit`. Note that this reveals the names of all streams and
   * groups.
   */
  monitor: z.boolean().default(false),
  /** Whether the caller may change the cluster and back it up. Note that a backup contains all events. */
  operate: z.boolean().default(false),
})

export type Rights = z.infer<typeof rightsShape>

export const everything: Rights = { read: [''], append: [''], manage: [''], groups: [''], monitor: true, operate: true }

export function covers(prefixes: readonly string[], name: string): boolean {
  return prefixes.some((prefix) => name.startsWith(prefix))
}

/** Whether the filter can only match events in streams whose names have one of the `allowed` prefixes. */
export function coversFilter(allowed: readonly string[], { prefixes = [], categories = [] }: EventFilter): boolean {
  const isCovered = (names: readonly string[]): boolean => names.length > 0 && names.every((name) => covers(allowed, name))
  return allowed.includes('') || isCovered(prefixes) || isCovered(categories)
}

/**
 * Intersects two lists of prefixes. A name matches the result if it matches both a prefix in `asked` and a prefix in
 * `allowed`. If `asked` is empty, returns `allowed`. An empty result means that no name matches both lists.
 */
export function narrowed(allowed: readonly string[], asked: readonly string[] = []): readonly string[] {
  if (asked.length === 0) return allowed
  const longer = allowed.flatMap((one) => asked.flatMap((other) => (one.startsWith(other) ? [one] : other.startsWith(one) ? [other] : [])))
  return [...new Set(longer)]
}
