import { anyone } from '../../src/node/access/caller.ts'
import { expect, test } from 'vitest'
import { connect } from '@synod/client'
import { clusterLimitsMax } from '@synod/events'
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
  for await (const delivery of client.groups.consume('g')) {
    expect(isWhole(delivery.event.data)).toBe(true)
    break
  }
})
