/** A simple implementation of filters and conditions. It shares only type definitions with the production code. */
import type { EventFilter, QueryItem } from '@synod/event-record'
import type { SeenEvent } from './history.ts'

export type Labelled = Pick<SeenEvent, 'stream' | 'type' | 'tags'>

export function matchesItem({ type = '', tags = [] }: Labelled, item: QueryItem): boolean {
  const { types = [], tags: asked = [] } = item
  return (types.length === 0 || types.includes(type)) && asked.every((tag) => tags.includes(tag))
}

export function matchesFilter(event: Labelled, { items, prefixes, categories }: EventFilter): boolean {
  if (items !== undefined && items.length > 0 && !items.some((item) => matchesItem(event, item))) return false
  if (prefixes !== undefined && prefixes.length > 0 && !prefixes.some((prefix) => event.stream.startsWith(prefix))) return false
  return categories === undefined || categories.length === 0 || categories.includes(event.stream.split('-')[0] ?? '')
}
