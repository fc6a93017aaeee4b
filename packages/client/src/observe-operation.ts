/**
 * Traces operations on events and measures how long they take, following OpenTelemetry's semantic conventions for
 * messaging. Nothing is recorded unless the process has set up an OpenTelemetry SDK.
 */
import {
  context,
  createNoopMeter,
  metrics,
  ProxyTracerProvider,
  trace,
  type Attributes,
  type Context,
  type Histogram,
  type Link,
  type MeterProvider,
  type Span,
  type SpanKind,
  type SpanStatusCode,
} from '@opentelemetry/api'
import { messageOf } from '@synod/codec'
import { ClientError, SchemaError } from './client-error.ts'

// These are plain numbers, because importing the enums would add all their members to a browser bundle. The type
// annotations check that the numbers are correct.
export const producerKind: SpanKind.PRODUCER = 3
export const consumerKind: SpanKind.CONSUMER = 4
const errorStatus: SpanStatusCode.ERROR = 2

export interface Operation {
  readonly metric: 'messaging.client.operation.duration' | 'messaging.process.duration'
  readonly kind: SpanKind
  /** The name of the operation. The span's name is made from `name` and `target`, so both must have low cardinality. */
  readonly name: string
  readonly target: string | undefined
  readonly parent: Context
  readonly links?: Link[]
  /** The attributes of both the span and the metric. Their values must have low cardinality. */
  readonly attributes: Attributes
  readonly details: Attributes
}

const library = '@synod/client'
/** The histogram buckets, in seconds, as recommended by OpenTelemetry's semantic conventions. */
const explicitBucketBoundaries = [0.005, 0.01, 0.025, 0.05, 0.075, 0.1, 0.25, 0.5, 0.75, 1, 2.5, 5, 7.5, 10]
const histograms = new Map<string, Histogram>()
let provider: MeterProvider | undefined

/** Whether the process has set up an OpenTelemetry SDK. This check takes less than a tenth of a microsecond. */
export function hasTelemetry(): boolean {
  const tracers = trace.getTracerProvider()
  const hasTracers = !(tracers instanceof ProxyTracerProvider) || tracers.getDelegateTracer(library) !== undefined
  return hasTracers || metrics.getMeter(library) !== createNoopMeter()
}

/** Runs an operation in a span of its own. */
export async function observeOperation<T>(operation: Operation, run: (span: Span) => Promise<T>): Promise<T> {
  const { metric, kind, name, target, parent, links = [], details } = operation
  const attributes: Attributes = { 'messaging.system': 'synod', 'messaging.operation.name': name, ...operation.attributes }
  const title = target === undefined ? name : `${name} ${target}`
  // The tracer is looked up each time, because an SDK may be registered at any time, even through another copy of the
  // OpenTelemetry API.
  const span = trace.getTracer(library).startSpan(title, { kind, links, attributes: { ...attributes, ...details } }, parent)
  const begun = performance.now()
  try {
    return await context.with(trace.setSpan(parent, span), () => run(span))
  } catch (error) {
    const { name: type = '_OTHER', message = messageOf(error) } = (error ?? {}) as Partial<Error>
    attributes['error.type'] = error instanceof ClientError ? error.code : type
    span.setAttribute('error.type', attributes['error.type'])
    // The error of a schema or an upcaster may quote personal data, which `forgetSubject` cannot erase from a span.
    span.setStatus({ code: errorStatus, message: error instanceof SchemaError ? type : message })
    throw error
  } finally {
    span.end()
    histogramOf(metric).record((performance.now() - begun) / 1000, attributes)
  }
}

function histogramOf(metric: Operation['metric']): Histogram {
  const current = metrics.getMeterProvider()
  if (current !== provider) histograms.clear()
  provider = current
  const known = histograms.get(metric)
  if (known !== undefined) return known
  const histogram = current.getMeter(library).createHistogram(metric, { unit: 's', advice: { explicitBucketBoundaries } })
  histograms.set(metric, histogram)
  return histogram
}
