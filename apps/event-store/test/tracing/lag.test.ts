/** Collects the lag of a projection and of a reactor, as the SDK of OpenTelemetry does every minute. */
import { DatabaseSync } from 'node:sqlite'
import { metrics } from '@opentelemetry/api'
import { AggregationTemporality, InMemoryMetricExporter, MeterProvider, PeriodicExportingMetricReader } from '@opentelemetry/sdk-metrics'
import { connect } from '@synod/client'
import { project, react, sqliteStore } from '@synod/projections'
import { afterAll, expect, test } from 'vitest'
import { openSoloNode } from '../connection/solo-node.ts'

// Remove the global meter provider, because other test files run in the same process.
afterAll(() => metrics.disable())

test('the lag of projections and reactors is a metric while they run', async () => {
  const reader = new PeriodicExportingMetricReader({
    exporter: new InMemoryMetricExporter(AggregationTemporality.CUMULATIVE),
  })
  metrics.setGlobalMeterProvider(new MeterProvider({ readers: [reader] }))
  const lags = async (): Promise<unknown> => {
    const { resourceMetrics, errors } = await reader.collect()
    expect(errors).toEqual([])
    const lag = resourceMetrics.scopeMetrics
      .flatMap((scope) => scope.metrics)
      .find(({ descriptor }) => descriptor.name === 'synod.consumer.lag')
    return lag?.dataPoints.map(({ attributes, value }) => [attributes['messaging.consumer.group.name'], value]).toSorted()
  }
  await using node = await openSoloNode()
  await using client = connect({ nodes: [node.url], warn: () => {} })
  const failing = { client, onError: () => {}, handle: () => Promise.reject(new Error('it fails')) }
  const reactor = react({ ...failing, name: 'letters' })
  const projection = project({ ...failing, name: 'seats', store: sqliteStore(new DatabaseSync(':memory:')) })
  await client.append('course-1', [
    { type: 'T', data: 1 },
    { type: 'T', data: 2 },
  ])
  reactor.start()
  projection.start()
  await expect.poll(async () => (await reactor.progress().catch(() => undefined))?.lag).toBe(2)
  await expect.poll(lags, { timeout: 30_000 }).toEqual([
    ['letters', 2],
    ['seats_v1', 2],
  ])
  await node.close()
  await lags() // the SDK does not wait until the reads time out, so there is no error
  await Promise.all([reactor.stop(), projection.stop()])
  await client.close()
  await lags() // the closed client is not asked any more, so there is no error
})
