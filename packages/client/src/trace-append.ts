import { context, isSpanContextValid, type Attributes } from '@opentelemetry/api'
import { categoryOf, toTraceparent } from '@synod/event-record'
import { producerKind, observeOperation, type Operation } from './observe-operation.ts'
import type { Appended } from './vocabulary.ts'
import { addedMetadata, type AddedMetadata } from './with-metadata.ts'

interface TracedWrite {
  readonly stream: string
  /** Loosely typed, because the events have not been validated yet and may come from plain JavaScript. */
  readonly events: readonly ({ readonly type?: unknown } | null | undefined)[]
}

/**
 * Runs `append` in its own span. `append` is passed metadata that identifies the span, and adds that metadata to the
 * events.
 */
export function traceAppend(
  writes: readonly TracedWrite[],
  append: (metadata: AddedMetadata | undefined) => Promise<Appended>,
): Promise<Appended> {
  const events = writes.flatMap((write) => write.events)
  const types = new Set(events.map((event) => event?.type).filter((type) => typeof type === 'string'))
  const { stream } = writes[0]!
  const destination = writes.every((write) => write.stream === stream) ? destinationOf(stream) : undefined
  const operation: Operation = {
    metric: 'messaging.client.operation.duration',
    kind: producerKind,
    name: 'append',
    target: destination?.name,
    parent: context.active(),
    attributes: { 'messaging.operation.type': 'send' },
    details: {
      ...destination?.attributes,
      'messaging.synod.event_types': [...types],
      ...(events.length > 1 && { 'messaging.batch.message_count': events.length }),
    },
  }
  return observeOperation(operation, async (span) => {
    const creation = span.spanContext()
    const added = addedMetadata()
    const appended = await append(isSpanContextValid(creation) ? { ...added, traceparent: toTraceparent(creation) } : added)
    span.setAttribute('messaging.synod.position', Number(appended.position))
    return appended
  })
}

/**
 * Returns the destination name and attributes for tracing a stream. All streams of a category get the same `name`, such
 * as `order-{id}`. The name becomes part of the span's name, and tracing tools expect only a few distinct span names.
 */
export function destinationOf(stream: string): { readonly name: string; readonly attributes: Attributes } {
  const category = categoryOf(stream)
  if (category === stream) return { name: stream, attributes: { 'messaging.destination.name': stream } }
  const template = `${category}-{id}`
  return { name: template, attributes: { 'messaging.destination.name': stream, 'messaging.destination.template': template } }
}
