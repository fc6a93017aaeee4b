/** Checks individual spans of the client, in the same process that records them. */
import { SpanKind, SpanStatusCode, trace } from '@opentelemetry/api'
import { InMemorySpanExporter, SimpleSpanProcessor, TracerProvider } from '@opentelemetry/sdk-trace'
import { connect, handleEvent, SchemaError, WrongExpectedRevisionError, type RecordedEvent } from '@synod/client'
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import { openSoloNode } from '../connection/solo-node.ts'

const exporter = new InMemorySpanExporter()
beforeAll(() => {
  trace.setGlobalTracerProvider(new TracerProvider({ spanProcessors: [new SimpleSpanProcessor({ exporter })] }))
})
beforeEach(() => exporter.reset())
// Remove the global tracer provider, because other test files run in the same process.
afterAll(() => trace.disable())

const creation = { traceId: '0af7651916cd43dd8448eb211c80319c', spanId: 'b7ad6b7169203331' }
const hour = 60 * 60 * 1000

function eventOf(age: number): RecordedEvent {
  const metadata = { traceparent: `00-${creation.traceId}-${creation.spanId}-01` }
  const place = { stream: 'course-1', revision: 0n, position: 1n, recordedAt: new Date(Date.now() - age) }
  return { ...place, id: '332f01ae-7467-5c37-b1a3-6cd1d9aeb66d', type: 'T', data: null, metadata, tags: [] }
}

test('the span of a refused append has the reason, and the span of an append to several streams names no stream', async () => {
  await using node = await openSoloNode()
  await using client = connect({ nodes: [node.url] })
  const events = [1, 2].map((data) => ({ type: 'T', data }))
  await client.append({
    writes: [
      { stream: 'a-1', events },
      { stream: 'b-1', events },
    ],
  })
  await expect(client.append('a-1', events, { expected: 'noStream' })).rejects.toBeInstanceOf(WrongExpectedRevisionError)
  expect(exporter.getFinishedSpans()).toMatchObject([
    { name: 'append', kind: SpanKind.PRODUCER, status: { code: SpanStatusCode.UNSET }, attributes: { 'messaging.batch.message_count': 4 } },
    { name: 'append a-{id}', status: { code: SpanStatusCode.ERROR }, attributes: { 'error.type': 'wrong_expected_revision' } },
  ])
  const streams = exporter
    .getFinishedSpans()
    .map(({ attributes }) => [attributes['messaging.destination.name'], attributes['messaging.destination.template']])
  expect(streams).toEqual([
    [undefined, undefined],
    ['a-1', 'a-{id}'],
  ])
})

test("a handler's error is recorded in its span and rethrown", async () => {
  const error = new TypeError('no such student')
  await expect(handleEvent('letters', eventOf(0), () => Promise.reject(error), 3)).rejects.toBe(error)
  expect(exporter.getFinishedSpans()).toMatchObject([
    {
      name: 'process letters',
      parentSpanContext: creation,
      status: { code: SpanStatusCode.ERROR, message: 'no such student' },
      attributes: { 'error.type': 'TypeError', 'messaging.synod.attempt': 3 },
    },
  ])
})

test("a handler's error is rethrown even if it cannot be converted to a string", async () => {
  const error = Object.create(null) as Error
  await expect(handleEvent('letters', eventOf(0), () => Promise.reject(error))).rejects.toBe(error)
})

test('a span omits the message of a SchemaError, which may quote personal data', async () => {
  await using node = await openSoloNode()
  const validate = (value: unknown) => ({ issues: [{ message: `Invalid email: Received ${JSON.stringify(value)}` }] })
  await using client = connect({ nodes: [node.url], events: { T: { '~standard': { version: 1, vendor: 'test', validate } } } })
  const append = () => client.append('customer-7', { type: 'T', data: 'ada at example.org', subject: 'customer-7' })
  const handled = handleEvent('letters', eventOf(0), append)
  await expect(handled).rejects.toBeInstanceOf(SchemaError)
  await expect(handled).rejects.toThrow('ada at example.org')
  const recorded = [{ code: SpanStatusCode.ERROR, message: 'SchemaError' }, 'schema_mismatch']
  expect(exporter.getFinishedSpans().map(({ status, attributes }) => [status, attributes['error.type']])).toEqual([recorded, recorded])
})

test('an old event is handled in a new trace, which has a link to the old one', async () => {
  expect(await handleEvent('letters', eventOf(hour + 1), ({ type }) => type)).toBe('T')
  const [span] = exporter.getFinishedSpans()
  expect(span).toMatchObject({ parentSpanContext: undefined, links: [{ context: creation }] })
  expect(span!.spanContext().traceId).not.toBe(creation.traceId)
})
