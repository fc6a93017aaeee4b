/** The JSON form of consumer groups, for HTTP and for client connections. */
import type { GroupDefinition, GroupStatus } from '@synod/event-record'
import type { ParkedEvent } from '@synod/events'
import { z } from 'zod'
import { encodeEvent } from './event-json.ts'
import { recordedEventShape } from './event-shapes.ts'
import { filterShape, integerFrom, listOf, optionalFields, positionShape, textShape } from './json-shapes.ts'

const definition = {
  filter: filterShape,
  from: z
    .union([z.literal('end'), integerFrom(0)], 'must be end or a position')
    .describe('The position at which the group begins, inclusive. The default is the first event.'),
  partitionBy: z
    .union([z.literal('stream'), z.strictObject({ tagPrefix: textShape })], 'must be stream or {tagPrefix}')
    .describe('Where an event’s key comes from. Events with the same key are delivered in order.'),
  partitions: integerFrom(1).describe('The number of partitions. It cannot be changed later.'),
  ackDeadlineMs: integerFrom(1).describe(
    'How long a handler may take, in milliseconds. After that the attempt has failed, and the event is delivered again.',
  ),
  attemptsMax: integerFrom(1).describe('An event is parked after this many failed attempts.'),
  parkedMax: integerFrom(1).describe(
    'The maximum number of parked events. When it is reached, partitions that need to park an event stop.',
  ),
}

export const groupShape = z
  .strictObject(optionalFields(definition), 'must be {filter?, from?, partitionBy?, partitions?, ackDeadlineMs?, attemptsMax?, parkedMax?}')
  .meta({ id: 'GroupDefinition' }) satisfies z.ZodType<GroupDefinition>

const count = integerFrom(0)
const why = z.string().exactOptional().describe('Why there is no progress. Absent if there is, or if there is nothing to do.')

const summaryShape = z.object({
  group: z.string(),
  definition: z.object(definition),
  generation: count,
  consumers: z.array(z.object({ consumer: z.string(), node: z.string(), partitions: count })),
  settled: positionShape.describe('All events up to this position are settled, in every partition.'),
  lag: count.describe('The number of positions after `settled`, whether or not their events match the filter.'),
  parked: count,
  why,
})

export const groupStatusShape = summaryShape
  .extend({
    partitions: z.array(
      z.object({
        partition: count,
        settled: positionShape.describe('All events of the partition up to this position are settled.'),
        consumer: z.string().exactOptional(),
        inFlight: count.exactOptional().describe('Absent if the consumer is on another node.'),
        parked: count,
        oldest: z
          .object({ position: positionShape, attempts: count })
          .exactOptional()
          .describe('The oldest event that is not settled, if this node knows of one.'),
        why,
      }),
    ),
  })
  .meta({ id: 'GroupStatus' }) satisfies z.ZodType<GroupStatus>

export const groupsShape = z.object({ groups: z.array(summaryShape) }).meta({ id: 'Groups' })

export const replayShape = z
  .strictObject({ positions: listOf(integerFrom(1), 'must be an array of positions').exactOptional() }, 'must be {positions?}')
  .meta({ id: 'Replay', description: 'Without `positions`, all parked events are delivered again.' })

export const replayedShape = z.object({ replayed: count }).meta({ id: 'Replayed' })

export const parkedShape = z
  .object({
    parked: z.array(
      z.object({
        event: recordedEventShape,
        partition: count,
        attempts: count,
        reason: z.string().describe('Why the event was parked. `follows` means that an earlier event with the same key was parked.'),
      }) satisfies z.ZodType<Omit<ParkedEvent, 'event'>>,
    ),
  })
  .meta({ id: 'Parked' })

/**
 * Returns a group's status without its partitions, for use in lists of groups. A group may have a thousand partitions.
 */
export function withoutPartitions({ partitions: _partitions, ...status }: GroupStatus): Omit<GroupStatus, 'partitions'> {
  return status
}

/** The maximum number of parked events in one answer. */
export const parkedMax = 256
/** The maximum number of bytes in one answer. The first event is always included, even if it is larger. */
const parkedBytesMax = 8_388_608

/**
 * Encodes each parked event as `{event, partition, attempts, reason}` in UTF-8. Stops before the total size would
 * exceed `parkedBytesMax`.
 */
export function encodeParked(parked: readonly ParkedEvent[]): Buffer[] {
  const parts: Buffer[] = []
  let bytes = 0
  for (const { event, partition, attempts, reason } of parked) {
    const tail = Buffer.from(`,"partition":${partition},"attempts":${attempts},"reason":${JSON.stringify(reason)}}`)
    const part = Buffer.concat([Buffer.from('{"event":'), encodeEvent(event), tail])
    bytes += part.length
    if (parts.length > 0 && bytes > parkedBytesMax) return parts
    parts.push(part)
  }
  return parts
}
