/** Checks the warnings of a node that cannot send its spans. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { diag } from '@opentelemetry/api'
import { encodeRecord } from '@synod/event-record'
import type { EventStore } from '@synod/events'
import { expect, onTestFinished, test, vi } from 'vitest'
import type { NodeFacade } from '../../src/node/node-facade.ts'
import { openTracing } from '../../src/node/tracing/open-tracing.ts'
import { receiveOtlp } from './otlp-receiver.ts'

const node = { id: 'n1', status: () => ({ role: 'leader' }) } as NodeFacade
const store = { append: () => Promise.resolve({ position: 1 }) } as unknown as EventStore
const metadata = new TextEncoder().encode('{"traceparent":"00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01"}')
const record = encodeRecord({ type: 'T', data: new TextEncoder().encode('1'), metadata }, new Uint8Array(16), 0)

test.for([
  // A single span is sent when the node stops. 512 spans fill a batch, which is sent at once.
  ['Authorization: Basic hunter2==', 1],
  ['Authorization: Basic hunter2==', 512],
  ['{"authorization":"Basic hunter2=="}', 1],
  ['hunter2=a%0Ab', 1],
] as const)('warnings do not quote the malformed headers %s, after %i appends', async ([headers, appends]) => {
  await using collector = await receiveOtlp()
  vi.stubEnv('OTEL_EXPORTER_OTLP_HEADERS', headers)
  const warnings: string[] = []
  const tracing = openTracing(collector.url, node, (message) => warnings.push(message))
  onTestFinished(() => {
    // Remove the global logger, because other test files run in the same process.
    diag.disable()
    vi.unstubAllEnvs()
  })
  const traced = tracing.trace(store)
  await Promise.all(Array.from({ length: appends }, () => traced.append({ writes: [{ stream: 's', records: [record] }] })))
  await expect.poll(() => appends === 1 || warnings.length > 0).toBe(true)
  await tracing.close()
  await expect.poll(() => warnings).not.toEqual([])
  expect(warnings.join()).not.toContain('hunter2')
  expect(warnings.join()).toContain('OTEL_EXPORTER_OTLP_HEADERS')
})

test("warnings do not quote a collector's answer, because it may contain the refused token", async () => {
  await using collector = createServer(({ headers }, response) => {
    response.writeHead(401, { connection: 'close' }).end(`the token does not match: ${headers.authorization}`)
  })
  await once(collector.listen(0, '127.0.0.1'), 'listening')
  vi.stubEnv('OTEL_EXPORTER_OTLP_HEADERS', 'authorization=Bearer hunter2')
  const warnings: string[] = []
  const tracing = openTracing(`http://127.0.0.1:${(collector.address() as AddressInfo).port}`, node, (message) => warnings.push(message))
  onTestFinished(() => {
    diag.disable()
    vi.unstubAllEnvs()
  })
  const traced = tracing.trace(store)
  await Promise.all(Array.from({ length: 512 }, () => traced.append({ writes: [{ stream: 's', records: [record] }] })))
  await expect.poll(() => warnings).not.toEqual([])
  await tracing.close()
  expect(warnings).toEqual(['spans cannot be sent: 401 Unauthorized'])
})
