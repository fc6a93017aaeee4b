/**
 * The definition of a group. Its filter, start and partitioning are fixed for the group's life, and are kept as JSON
 * text. The rest may change. An existing group accepts a new definition only if the fixed part is unchanged.
 */
import { checked, MalformedError, record, u53, text } from '@synod/codec'
import type { AllLists, EventFilter, GroupDefinition, QueryItem } from '@synod/event-record'
import { groupFormat } from './group-format.ts'
import { checkCount, checkName } from '../check-arguments.ts'
import { invalid, tooLarge } from '../event-store-error.ts'
import { checkFilter } from '../read/event-filter.ts'
import type { EventLimits } from '../limits/event-limits.ts'

export interface DefinitionParts {
  readonly fixed: string
  readonly ackDeadlineMs: number
  readonly attemptsMax: number
  readonly parkedMax: number
}

type Fixed = Pick<Required<GroupDefinition>, 'filter' | 'from' | 'partitionBy' | 'partitions'>

/** Validates a caller's definition. Throws an EventStoreError `invalid_argument` or `too_large`. */
export function checkDefinition(definition: GroupDefinition, limits: EventLimits): DefinitionParts {
  if (typeof definition !== 'object' || definition === null) throw invalid('the definition of a group must be an object')
  const { filter = {}, from = 1, partitionBy = 'stream' } = definition
  if (from !== 'end' && !(Number.isSafeInteger(from) && from >= 0)) throw invalid(`from must be a position or end, not ${String(from)}`)
  checkPartitionBy(partitionBy, limits)
  const parts = definitionParts({ ...definition, filter: checkFilter(filter, limits) })
  if (definition.partitions !== undefined) checkCount('partitions', definition.partitions, groupFormat.partitionsMax)
  checkCount('ackDeadlineMs', parts.ackDeadlineMs, groupFormat.ackDeadlineMsMax)
  checkCount('attemptsMax', parts.attemptsMax, groupFormat.attemptsMax)
  checkCount('parkedMax', parts.parkedMax, groupFormat.parkedMax)
  const bytes = Buffer.byteLength(parts.fixed)
  if (bytes > groupFormat.definitionBytesMax) throw tooLarge('bytes of a group definition', bytes, groupFormat.definitionBytesMax)
  return parts
}

function checkPartitionBy(partitionBy: NonNullable<GroupDefinition['partitionBy']>, limits: EventLimits): void {
  if (partitionBy === 'stream') return
  if (typeof partitionBy !== 'object' || partitionBy === null) throw invalid('partitionBy must be stream or {tagPrefix}')
  checkName('partitionBy.tagPrefix', partitionBy.tagPrefix, limits.tagBytesMax)
}

export function definitionParts(definition: GroupDefinition): DefinitionParts {
  const { filter = {}, from = 1, partitionBy = 'stream', partitions = 64 } = definition
  const { ackDeadlineMs = 30_000, attemptsMax = 10, parkedMax = 1000 } = definition
  const by = partitionBy === 'stream' ? partitionBy : { tagPrefix: partitionBy.tagPrefix }
  const fixed: Fixed = { filter: normalise(filter), from: from === 0 ? 1 : from, partitionBy: by, partitions }
  return { fixed: JSON.stringify(fixed), ackDeadlineMs, attemptsMax, parkedMax }
}

/** Returns true if a group has this filter. The caller must have passed the filter through `checkFilter`. */
export function hasFilter(definition: Required<GroupDefinition>, filter: EventFilter): boolean {
  return JSON.stringify(definition.filter) === JSON.stringify(normalise(filter))
}

/**
 * Normalises a filter, so that its JSON can be compared. Puts the fields, the items and their lists into a fixed order.
 * Leaves out repeated items and empty lists, which do not change the filter.
 */
function normalise({ items = [], prefixes = [], categories = [] }: EventFilter): EventFilter {
  const texts = items.map(({ types = [], tags = [] }) => JSON.stringify(withoutEmpty({ types: types.toSorted(), tags: tags.toSorted() })))
  const sorted = [...new Set(texts)].toSorted().map((item) => JSON.parse(item) as QueryItem)
  return withoutEmpty<AllLists<EventFilter>>({ items: sorted, prefixes: prefixes.toSorted(), categories: categories.toSorted() })
}

function withoutEmpty<Lists extends Record<keyof Lists, readonly unknown[]>>(lists: Lists): Partial<Lists> {
  return Object.fromEntries(Object.entries<readonly unknown[]>(lists).filter(([, values]) => values.length > 0)) as Partial<Lists>
}

/** Assembles a complete definition from its parts. Throws a MalformedError if the JSON text in `fixed` is invalid. */
export function wholeDefinition({ fixed, ackDeadlineMs, attemptsMax, parkedMax }: DefinitionParts): Required<GroupDefinition> {
  return { ...readFixed(fixed), ackDeadlineMs, attemptsMax, parkedMax }
}

function readFixed(json: string): Fixed {
  let fixed: Partial<Fixed> | null
  try {
    fixed = JSON.parse(json) as Partial<Fixed> | null
  } catch {
    throw new MalformedError('a group definition that is not JSON')
  }
  if (typeof fixed !== 'object' || fixed === null) throw new MalformedError('a group definition that is not an object')
  const { filter, from, partitionBy, partitions } = fixed
  const isFrom = from === 'end' || (Number.isSafeInteger(from) && from! >= 1)
  const isBy =
    partitionBy === 'stream' || (typeof partitionBy === 'object' && partitionBy !== null && typeof partitionBy.tagPrefix === 'string')
  const isCount = Number.isSafeInteger(partitions) && partitions! >= 1 && partitions! <= groupFormat.partitionsMax
  if (typeof filter !== 'object' || filter === null || !isFrom || !isBy || !isCount)
    throw new MalformedError('an incomplete group definition')
  return { filter, from: from!, partitionBy: partitionBy!, partitions: partitions! }
}

export const definitionShape = checked(
  record<DefinitionParts>({ fixed: text(groupFormat.definitionBytesMax), ackDeadlineMs: u53, attemptsMax: u53, parkedMax: u53 }),
  ({ fixed, ackDeadlineMs, attemptsMax, parkedMax }) => {
    readFixed(fixed)
    const isValid = ackDeadlineMs >= 1 && attemptsMax >= 1 && parkedMax <= groupFormat.parkedMax
    return isValid ? undefined : 'a group definition with invalid limits'
  },
)
