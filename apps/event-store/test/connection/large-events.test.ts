import { anyone } from '../../src/node/access/caller.ts'
import { trace } from '@opentelemetry/api'
import { expect, test } from 'vitest'
import { connect } from '@synod/client'
import { clusterLimitsMax } from '@synod/events'
import { checkJson } from '../../src/node/connection/appends.ts'
import { tracedStore } from '../../src/node/tracing/traced-store.ts'
import { cpuSeconds, distinctObjects } from '../http/costly-json.ts'
import { record } from './records.ts'
import { openSoloNode } from './solo-node.ts'

test('an event of the largest size that a cluster can set is appended, read and delivered', async () => {
  await using node = await openSoloNode()
  await node.life.store(anyone).limits.set({ eventBytesMax: clusterLimitsMax.eventBytesMax })
  await using client = connect({ nodes: [node.url] })
  const event = { type: 'A', data: new Uint8Array(clusterLimitsMax.eventBytesMax - 1).fill(7) }
  await client.append('s', [event])
  const isWhole = (data: unknown): boolean => Buffer.compare(data as Uint8Array, event.data) === 0
  expect(await Array.fromAsync(client.readStream('s'), ({ data }) => isWhole(data))).toEqual([true])
  const delivered: boolean[] = []
  for await (const message of client.subscribe({ stream: 's' })) {
    if (message.kind === 'caughtUp') break
    if (message.kind === 'event') delivered.push(isWhole(message.event.data))
  }
  expect(delivered).toEqual([true])
  await client.groups.put('g')
  const consumed: boolean[] = []
  for await (const delivery of client.groups.consume('g')) {
    consumed.push(isWhole(delivery.event.data))
    break
  }
  expect(consumed).toEqual([true])
})

test('JSON with a million different keys is checked quickly', async () => {
  const records = [record(1, { data: Buffer.from(distinctObjects(10_000)) })]
  expect(await cpuSeconds(async () => checkJson([{ stream: 's', records }], 256))).toBeLessThan(1)
})

test('tracing does not parse metadata with a million different keys', async () => {
  await using node = await openSoloNode()
  const store = tracedStore(node.life.store(anyone), trace.getTracer('test'), node.life)
  const records = [record(1, { metadata: Buffer.from(distinctObjects(10_000, 10_000)) })]
  const append = () => expect(store.append({ writes: [{ stream: 's', records }] })).rejects.toMatchObject({ code: 'too_large' })
  expect(await cpuSeconds(append)).toBeLessThan(1)
})
