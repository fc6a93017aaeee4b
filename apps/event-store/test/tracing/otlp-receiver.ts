/** Receives traces and metrics as a collector does: by OTLP over HTTP, in JSON. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { json } from 'node:stream/consumers'

interface KeyValue {
  readonly key: string
  readonly value: {
    readonly stringValue?: string
    readonly intValue?: number | string
    readonly arrayValue?: { readonly values: readonly KeyValue['value'][] }
  }
}

/** The fields of the OTLP messages that the tests check. */
interface Span {
  readonly traceId: string
  readonly spanId: string
  readonly parentSpanId?: string
  readonly name: string
  readonly kind: number
  readonly attributes: readonly KeyValue[]
  readonly links?: readonly { readonly traceId: string; readonly spanId: string }[]
}

interface Metric {
  readonly name: string
  readonly histogram?: { readonly dataPoints: readonly { readonly attributes: readonly KeyValue[] }[] }
}

interface Export {
  readonly resourceSpans?: readonly {
    readonly resource: { readonly attributes: readonly KeyValue[] }
    readonly scopeSpans: readonly { readonly spans: readonly Span[] }[]
  }[]
  readonly resourceMetrics?: readonly { readonly scopeMetrics: readonly { readonly metrics: readonly Metric[] }[] }[]
}

export interface ReceivedSpan extends Omit<Span, 'attributes'> {
  readonly service: unknown
  readonly attributes: Readonly<Record<string, unknown>>
}

export interface OtlpReceiver extends AsyncDisposable {
  readonly url: string
  readonly spans: readonly ReceivedSpan[]
  /** One item for each histogram data point received, with the name of the consumer that it refers to. */
  readonly metrics: readonly { readonly name: string; readonly consumer: unknown }[]
}

export async function receiveOtlp(): Promise<OtlpReceiver> {
  const spans: ReceivedSpan[] = []
  const metrics: { name: string; consumer: unknown }[] = []
  const receive = ({ resourceSpans = [], resourceMetrics = [] }: Export): void => {
    for (const { resource, scopeSpans } of resourceSpans) {
      const service = toObject(resource.attributes)['service.name']
      for (const span of scopeSpans.flatMap((scope) => scope.spans)) spans.push({ ...span, service, attributes: toObject(span.attributes) })
    }
    for (const { name, histogram } of resourceMetrics.flatMap(({ scopeMetrics }) => scopeMetrics.flatMap((scope) => scope.metrics)))
      for (const { attributes } of histogram?.dataPoints ?? [])
        metrics.push({ name, consumer: toObject(attributes)['messaging.consumer.group.name'] })
  }
  const server = createServer((request, response) => {
    json(request).then(
      (message) => {
        receive(message as Export)
        response.writeHead(200, { 'content-type': 'application/json' }).end('{}')
      },
      () => response.destroy(), // the sender ended in the middle of its request
    )
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    spans,
    metrics,
    async [Symbol.asyncDispose]() {
      server.closeAllConnections()
      await once(server.close(), 'close')
    },
  }
}

function toObject(attributes: readonly KeyValue[]): Readonly<Record<string, unknown>> {
  return Object.fromEntries(attributes.map(({ key, value }) => [key, toValue(value)]))
}

function toValue({ stringValue, intValue, arrayValue }: KeyValue['value']): unknown {
  return stringValue ?? (intValue === undefined ? arrayValue?.values.map(toValue) : Number(intValue))
}
