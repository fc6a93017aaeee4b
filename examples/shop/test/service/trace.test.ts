/** Runs the shop as a separate process, and checks the trace that a collector receives. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { freePort, testDatabase } from '@synod/local-servers'
import { startMemoryNode } from '@synod/testing'
import { fastify } from 'fastify'
import { expect, it, onTestFinished, vi } from 'vitest'

interface Span {
  readonly spanId: string
  readonly parentSpanId?: string
  readonly name: string
}

it('shows everything that an order leads to in one trace', { timeout: 120_000 }, async () => {
  await using node = await startMemoryNode()
  await using database = await testDatabase()
  await using collector = fastify({ forceCloseConnections: true })
  const spans: Span[] = []
  collector.post<{ Body: { resourceSpans: { scopeSpans: { spans: Span[] }[] }[] } }>('/v1/traces', async ({ body }) => {
    spans.push(...body.resourceSpans.flatMap(({ scopeSpans }) => scopeSpans.flatMap((scope) => scope.spans)))
    return {}
  })
  const port = await freePort()
  const env = {
    ...process.env,
    SYNOD_NODES: node.urls[0],
    DATABASE_URL: database.connectionString,
    PORT: String(port),
    OTEL_EXPORTER_OTLP_ENDPOINT: await collector.listen({ host: '127.0.0.1', port: 0 }),
    OTEL_EXPORTER_OTLP_PROTOCOL: 'http/json',
    OTEL_METRICS_EXPORTER: 'none',
  }
  const shop = spawn(process.execPath, [join(import.meta.dirname, '../../src/main.ts')], { env, stdio: ['ignore', 'pipe', 'inherit'] })
  onTestFinished(() => void shop.kill())
  let printed = ''
  shop.stdout.on('data', (text) => (printed += String(text)))
  const prints = (text: string): Promise<void> => vi.waitFor(() => expect(printed).toContain(text), { timeout: 60_000 })
  await prints('open at')
  const put = (path: string, body: object): Promise<Response> =>
    fetch(`http://127.0.0.1:${port}${path}`, { method: 'PUT', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) })
  await put('/products/tea', { cents: 450, stock: 1 })
  await put('/orders/1', { customer: 'ada@example.com', product: 'tea', quantity: 1 })
  await prints('mail to ada')
  await fetch(`http://127.0.0.1:${port}/products?after=2`)
  shop.kill()
  await once(shop, 'exit')

  const append = spans.find(({ name }) => name === 'append order-{id}')!
  expect(spans.find(({ spanId }) => spanId === append.parentSpanId)?.name).toBe('PUT /orders/:order')
  const handlers = spans.filter(({ parentSpanId }) => parentSpanId === append.spanId).map(({ name }) => name)
  expect(handlers.toSorted()).toEqual(['process order-mails', 'process products_v1'])
})
