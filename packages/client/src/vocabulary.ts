/** The types that the client shares with the nodes. In the client, revisions and positions are bigints. */
import type * as shared from '@synod/event-record'

export type { Consistency, Direction, EventFilter, EventQuery, QueryItem, StreamOrder } from '@synod/event-record'

export type AppendCondition = shared.AppendCondition<bigint>
export type Appended = shared.Appended<bigint>
export type AppendViolation = shared.AppendViolation<bigint>
/** Identifies an event by its place in the store. Every RecordedEvent is also an EventPlace. */
export type EventPlace = shared.EventPlace<bigint>
export type Expected = shared.Expected<bigint>
export type StreamCheck = shared.StreamCheck<bigint>
