/** The options that filter events, shared by `read`, `subscribe` and `groups create`. */
import type { Command } from 'commander'
import type { EventFilter } from '@synod/client'
import { UsageError } from '../command-errors.ts'
import { collected } from '../option-values.ts'

export interface FilterOptions {
  readonly type?: readonly string[]
  readonly tag?: readonly string[]
  readonly prefix?: readonly string[]
  readonly category?: readonly string[]
}

export function filterOptions(command: Command): Command {
  return command
    .option('--type <type>', 'only events of this type; if repeated, of any of these types', collected)
    .option('--tag <tag>', 'only events with this tag; if repeated, with all of these tags', collected)
    .option('--prefix <prefix>', 'only streams whose name begins with this; if repeated, with any of these', collected)
    .option('--category <category>', 'only streams in this category (the name up to the first -); if repeated, in any of these', collected)
}

/** Returns undefined if no filter option is given. @throws UsageError if filter options are combined with a stream */
export function toFilter({ type, tag, prefix, category }: FilterOptions, stream?: string): EventFilter | undefined {
  const given = Object.entries({ type, tag, prefix, category }).flatMap(([name, value]) => (value === undefined ? [] : [`--${name}`]))
  if (given.length === 0) return undefined
  if (stream !== undefined) {
    throw new UsageError(`${given.join(', ')} ${given.length === 1 ? 'works' : 'work'} only across all streams: leave out the stream`)
  }
  const item = { ...(type !== undefined && { types: type }), ...(tag !== undefined && { tags: tag }) }
  return {
    ...(Object.keys(item).length > 0 && { items: [item] }),
    ...(prefix !== undefined && { prefixes: prefix }),
    ...(category !== undefined && { categories: category }),
  }
}
