/** Validates the names and definitions of groups. Throws an EventStoreError `invalid_argument` or `too_large`. */
import type { GroupDefinition } from '@synod/event-record'
import { checkText, invalid } from '../check-arguments.ts'
import { checkFilter } from '../read/event-filter.ts'
import { tooLarge, type EventLimits } from '../limits/event-limits.ts'
import { definitionParts, type DefinitionParts } from './group-definition.ts'
import { groupFormat, groupNameRule, isGroupName } from './group-format.ts'

export function checkGroupName(group: string): void {
  if (typeof group !== 'string' || !isGroupName(group)) throw invalid(`a group's name must be ${groupNameRule}`)
}

export function checkDefinition(definition: GroupDefinition, limits: EventLimits): DefinitionParts {
  if (typeof definition !== 'object' || definition === null) throw invalid('the definition of a group must be an object')
  const { filter = {}, from = 1, partitionBy = 'stream' } = definition
  if (from !== 'end' && !(Number.isSafeInteger(from) && from >= 0)) throw invalid(`from must be a position or end, not ${String(from)}`)
  checkPartitionBy(partitionBy, limits)
  const parts = definitionParts({ ...definition, filter: checkFilter(filter, limits) })
  checkCount('partitions', definition.partitions, groupFormat.partitionsMax)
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
  checkText('partitionBy.tagPrefix', partitionBy.tagPrefix, limits.tagBytesMax)
  if (partitionBy.tagPrefix === '') throw invalid('partitionBy.tagPrefix must not be empty')
}

function checkCount(name: string, value: number | undefined, max: number): void {
  if (value === undefined || (Number.isSafeInteger(value) && value >= 1 && value <= max)) return
  throw invalid(`${name} must be an integer from 1 to ${max}, not ${String(value)}`)
}

/** Truncates a reason to the maximum length that can be stored. */
export function shortReason(reason: string): string {
  let text = reason.toWellFormed()
  while (Buffer.byteLength(text) > groupFormat.reasonBytesMax)
    text = text.slice(0, Math.min(text.length - 1, groupFormat.reasonBytesMax)).toWellFormed()
  return text
}
