/** Sends the spans of a node to a collector. Nodes load this file only if they are configured to trace appends. */
import { diag, DiagLogLevel } from '@opentelemetry/api'
import { OTLPTraceExporter } from '@opentelemetry/exporter-trace-otlp-http'
import { defaultResource, resourceFromAttributes } from '@opentelemetry/resources'
import { BatchSpanProcessor, TracerProvider } from '@opentelemetry/sdk-trace'
import type { EventStore } from '@synod/events'
import { atMost, systemScheduler } from '@synod/scheduler'
import { version } from '../../version.ts'
import type { NodeFacade } from '../node-facade.ts'
import { tracedStore } from './traced-store.ts'

export interface Tracing {
  trace(store: EventStore): EventStore
  /** Sends the remaining spans. Stops waiting if that takes too long. */
  close(): Promise<void>
}

const closeMillisecondsMax = 1_000

/** Sets up tracing for a node. `url` is the address of a collector that accepts OTLP over HTTP. */
export function openTracing(url: string, node: Pick<NodeFacade, 'id' | 'status'>, warn: (message: string) => void): Tracing {
  const ignore = (): void => {}
  const report = (message: string): void => warn(withoutHeader(withoutAnswer(message)))
  diag.setLogger({ error: report, warn: report, info: ignore, debug: ignore, verbose: ignore }, DiagLogLevel.WARN)
  const resource = defaultResource().merge(
    resourceFromAttributes({ 'service.name': 'synod', 'service.version': version, 'service.instance.id': node.id }),
  )
  const exporter = new OTLPTraceExporter({ url: `${url}/v1/traces` })
  const provider = new TracerProvider({ resource, spanProcessors: [new BatchSpanProcessor({ exporter })] })
  const tracer = provider.getTracer('synod', version)
  const onUnsent = (error: Error): void => report(`the last spans were not sent: ${error.message}`)
  return {
    trace: (store) => tracedStore(store, tracer, node),
    close: () => atMost(systemScheduler, closeMillisecondsMax, provider.shutdown().catch(onUnsent)),
  }
}

/**
 * Shortens the report of a failed export. The SDK reports all fields of the error as JSON. One of them is the
 * collector's answer, which may quote the token that the collector has refused.
 */
function withoutAnswer(report: string): string {
  try {
    const { code = '', message = '' } = JSON.parse(report) as { readonly code?: string; readonly message?: string }
    return `spans cannot be sent: ${`${code} ${message}`.trim()}`
  } catch {
    return report // the other reports are plain text
  }
}

/** Replaces Node's error about a malformed header. That error quotes the header's name, which may contain a token. */
function withoutHeader(message: string): string {
  return /header (name|content)/i.test(message)
    ? 'spans cannot be sent, because a header is malformed: write OTEL_EXPORTER_OTLP_HEADERS as name=value,name=value'
    : message
}
