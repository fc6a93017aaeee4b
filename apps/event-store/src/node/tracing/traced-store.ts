import { ROOT_CONTEXT, SpanKind, SpanStatusCode, trace, TraceFlags, type Tracer } from '@opentelemetry/api'
import { decodeRecord, readTraceparent, type TraceContext } from '@synod/event-record'
import { EventStoreError, type AppendRequest, type EventStore } from '@synod/events'
import type { NodeFacade } from '../node-facade.ts'

/** Metadata larger than this is not searched for a trace context, because parsing it could block the node. */
const tracedMetadataBytesMax = 262_144

/**
 * Wraps a store to add a span to the trace of each append. The span lasts from the append's arrival until a quorum has
 * the append on disk and this node has applied it. An append without a sampled trace gets no span, so a node never
 * starts a trace of its own.
 */
export function tracedStore(store: EventStore, tracer: Tracer, node: Pick<NodeFacade, 'id' | 'status'>): EventStore {
  return {
    ...store,
    append(request, options) {
      const creation = creationOf(request)
      if (creation === undefined || (creation.traceFlags & TraceFlags.SAMPLED) === 0) return store.append(request, options)
      const { role, leader } = node.status()
      const attributes = {
        'messaging.system': 'synod',
        'messaging.operation.name': 'replicate',
        'messaging.synod.node': node.id,
        'messaging.synod.role': role,
        'messaging.synod.leader': leader ?? '',
      }
      const parent = trace.setSpanContext(ROOT_CONTEXT, { ...creation, isRemote: true })
      const span = tracer.startSpan('replicate', { kind: SpanKind.SERVER, attributes }, parent)
      const appended = store.append(request, options)
      appended
        .then(
          ({ position }) => span.setAttribute('messaging.synod.position', position),
          (error: Error) => {
            const type = error instanceof EventStoreError ? error.code : 'internal'
            span.setAttribute('error.type', type).setStatus({ code: SpanStatusCode.ERROR, message: error.message })
          },
        )
        .finally(() => span.end())
      return appended
    },
  }
}

/** Returns the trace context of the client's span for this append. The client puts it in each event's metadata. */
function creationOf({ writes }: AppendRequest): TraceContext | undefined {
  try {
    const { metadata, metadataContentType } = decodeRecord(writes[0]!.records[0]!)
    return metadata === undefined || metadataContentType !== undefined || metadata.length > tracedMetadataBytesMax
      ? undefined
      : readTraceparent(JSON.parse(Buffer.from(metadata).toString()))
  } catch {
    return undefined // the store refuses the append
  }
}
