/**
 * Runs the program in docs/tracing.md with a real node, and checks what a collector receives from the program and from
 * the node.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { clone } from '../docs/code-blocks.ts'
import { PageProgram } from '../docs/page-program.ts'
import { receiveOtlp, type OtlpReceiver, type ReceivedSpan } from './otlp-receiver.ts'
import { startTracedNode, type TracedNode } from './traced-node.ts'

/** The numbers of SpanKind in opentelemetry/proto/trace/v1/trace.proto. */
const kinds = { server: 2, producer: 4, consumer: 5 }
const program = new PageProgram('docs/tracing.md')
let collector: OtlpReceiver
let node: TracedNode
beforeAll(async () => {
  collector = await receiveOtlp()
  node = await startTracedNode(collector.url)
}, 120_000)
afterAll(async () => {
  program[Symbol.dispose]()
  await node?.stop()
  await collector?.[Symbol.asyncDispose]()
})

test('the code of docs/tracing.md has the right types', { timeout: 60_000 }, async () => {
  expect(await program.typeErrors()).toBe('')
})

test('one trace shows a request, its append, the decision at the leader, and all handlers', { timeout: 60_000 }, async () => {
  onTestFinished(() => void vi.unstubAllEnvs())
  vi.stubEnv('OTEL_EXPORTER_OTLP_ENDPOINT', collector.url)
  vi.stubEnv('OTEL_EXPORTER_OTLP_PROTOCOL', 'http/json')
  expect(await program.run({ 'http://127.0.0.1:2113': node.url })).toEqual(['StudentEnrolled r-1 undefined', 'LetterSent r-1 36', ''])
  await node.stop()

  const { spans } = collector
  const [, documented = ''] = /^```\n(.*?)^```$/ms.exec(readFileSync(join(clone, 'docs/tracing.md'), 'utf8')) ?? []
  expect(treeOf(spans)).toEqual(
    documented
      .trimEnd()
      .replaceAll(/(\S) {2,}.*$/gm, '$1')
      .split('\n'),
  )
  expect(new Set(spans.map(({ traceId }) => traceId)).size).toBe(1)

  const named = (name: string): ReceivedSpan | undefined => spans.find((span) => span.name === name)
  const append = named('append course-{id}')!
  expect(append).toMatchObject({
    service: 'courses',
    kind: kinds.producer,
    attributes: {
      'messaging.system': 'synod',
      'messaging.operation.name': 'append',
      'messaging.operation.type': 'send',
      'messaging.destination.name': 'course-1',
      'messaging.destination.template': 'course-{id}',
      'messaging.synod.event_types': ['StudentEnrolled'],
      'messaging.synod.position': 1,
    },
  })
  expect(spans.find(({ name, parentSpanId }) => name === 'replicate' && parentSpanId === append.spanId)).toMatchObject({
    service: 'synod',
    kind: kinds.server,
    attributes: { 'messaging.synod.node': 'n1', 'messaging.synod.role': 'leader', 'messaging.synod.position': 1 },
  })
  for (const consumer of ['audit', 'letters', 'seats_v1']) {
    expect(named(`process ${consumer}`)).toMatchObject({
      service: 'courses',
      kind: kinds.consumer,
      links: [{ traceId: append.traceId, spanId: append.spanId }],
      attributes: {
        'messaging.operation.type': 'process',
        'messaging.consumer.group.name': consumer,
        'messaging.message.conversation_id': 'r-1',
        'messaging.synod.attempt': 1,
      },
    })
  }

  expect(collector.metrics).toEqual(
    expect.arrayContaining([
      { name: 'messaging.client.operation.duration', consumer: undefined },
      { name: 'messaging.process.duration', consumer: 'letters' },
      { name: 'messaging.process.duration', consumer: 'seats_v1' },
    ]),
  )
})

/** Returns the span names as an indented tree, with each span below its parent. Siblings are sorted by name. */
function treeOf(spans: readonly ReceivedSpan[], parent?: string, indent = ''): string[] {
  return spans
    .filter(({ parentSpanId }) => parentSpanId === parent)
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
    .flatMap(({ name, spanId }) => [indent + name, ...treeOf(spans, spanId, `${indent}  `)])
}
