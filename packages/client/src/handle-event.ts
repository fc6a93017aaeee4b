import { ROOT_CONTEXT, trace } from '@opentelemetry/api'
import { readTraceparent } from '@synod/event-record'
import type { RecordedEvent } from './event-types.ts'
import { consumerKind, observeOperation, type Operation } from './observe-operation.ts'
import { destinationOf } from './trace-append.ts'
import { withOnlyMetadata } from './with-metadata.ts'

/** An event older than this is handled in a new trace, because tracing tools expect a trace to end soon. */
const traceMsMax = 60 * 60 * 1000

/**
 * Calls a handler for an event. `groups.handle` already uses this function, and projections use it for recent events.
 * Use it yourself in a loop over `subscribe` or `groups.consume`. The handler runs in the trace in which the event was
 * appended, unless the event is more than an hour old. Any events that the handler appends record this event as their
 * cause. `consumer` names the handler in traces and metrics.
 */
export function handleEvent<E extends RecordedEvent, T>(
  consumer: string,
  event: E,
  handler: (event: E) => T | Promise<T>,
  attempt = 1,
): Promise<T> {
  const { id, type, stream, position, recordedAt, metadata } = event
  const { correlationId = id } = (metadata ?? {}) as { readonly correlationId?: string | number | boolean | object | null }
  const creation = readTraceparent(metadata)
  const isRecent = Date.now() - recordedAt.getTime() < traceMsMax
  const operation: Operation = {
    metric: 'messaging.process.duration',
    kind: consumerKind,
    name: 'process',
    target: consumer,
    // Never use the active span as the parent: the calling loop may have been started in a span that has nothing to do
    // with the event.
    parent: creation !== undefined && isRecent ? trace.setSpanContext(ROOT_CONTEXT, { ...creation, isRemote: true }) : ROOT_CONTEXT,
    links: creation === undefined ? [] : [{ context: creation }],
    attributes: { 'messaging.operation.type': 'process', 'messaging.consumer.group.name': consumer },
    details: {
      ...destinationOf(stream).attributes,
      'messaging.message.id': id,
      // Any writer can store an object here, and `String` throws for an object such as `{ "toString": 1 }`.
      'messaging.message.conversation_id': typeof correlationId === 'object' ? id : String(correlationId),
      'messaging.synod.event_types': [type],
      'messaging.synod.position': Number(position),
      'messaging.synod.attempt': attempt,
    },
  }
  return observeOperation(operation, async () => withOnlyMetadata({ correlationId, causationId: id }, () => handler(event)))
}
