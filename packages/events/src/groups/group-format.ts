import { groupDefinitionMax } from '@synod/event-record'
import { invalid } from '../event-store-error.ts'

/**
 * The limits on consumer groups. They affect verdicts (the state machine's answers to commands), so they are the same
 * on every node. Changing them requires a new command version.
 */
export const groupFormat = {
  groupsMax: 1000,
  /** The maximum number of consumers in one group. Any further consumer is refused. */
  consumersMax: 1024,
  partitionsMax: groupDefinitionMax.partitions,
  /** The highest value that a group's `parkedMax` may have. */
  parkedMax: groupDefinitionMax.parkedMax,
  attemptsMax: groupDefinitionMax.attemptsMax,
  ackDeadlineMsMax: 86_400_000,
  /**
   * The maximum number of events in a partition that may be settled ahead of an older, unsettled event. At this limit,
   * the partition waits for the older event.
   */
  settledAboveMax: 1024,
  /**
   * The maximum size, as JSON, of the part of a group's definition that never changes: its filter, start and
   * partitioning.
   */
  definitionBytesMax: 64 * 1024,
  consumerBytesMax: 256,
  nodeBytesMax: 256,
  instanceBytesMax: 64,
  /** The maximum length of the reason for parking an event. */
  reasonBytesMax: 256,
} as const

/** The pattern for group names. A name must be usable without escaping, both as a metric label and in a cell's key. */
const name = /^[A-Za-z0-9][A-Za-z0-9._:-]{0,127}$/

export function isGroupName(text: string): boolean {
  return name.test(text)
}

export function checkGroupName(group: string): void {
  if (typeof group !== 'string' || !isGroupName(group))
    throw invalid(`a group's name must be up to 128 letters, digits and ._:- beginning with a letter or a digit`)
}

/** Truncates a reason to the maximum length that can be stored. */
export function shortReason(reason: string): string {
  let text = reason.toWellFormed()
  while (Buffer.byteLength(text) > groupFormat.reasonBytesMax)
    text = text.slice(0, Math.min(text.length - 1, groupFormat.reasonBytesMax)).toWellFormed()
  // Return a copy, because a slice keeps the whole string in memory, and a reason may wait a long time to be recorded.
  return Buffer.from(text).toString()
}
