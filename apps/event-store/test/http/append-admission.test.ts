/** Tests that an overloaded node refuses appends before it spends time on them. */
import { memoryReadSide, readSide } from '@synod/events/memory'
import { expect, onTestFinished, test, vi } from 'vitest'
import { FrameClient } from '../connection/frame-client.ts'
import { append, record } from '../connection/records.ts'
import { openSoloNode } from '../connection/solo-node.ts'
import { post, serve } from './served.ts'

test('a node whose read side is behind refuses appends without checking their events, until it has caught up', async () => {
  const slow = memoryReadSide()
  const flush = slow.flush.bind(slow)
  const stall = Promise.withResolvers<void>()
  slow.flush = (batch) => stall.promise.then(() => flush(batch))
  const create = vi.spyOn(readSide, 'create').mockReturnValue(slow)
  onTestFinished(() => create.mockRestore())
  await using node = await openSoloNode()
  // The node cannot close while a flush is stalled.
  using _ = { [Symbol.dispose]: stall.resolve }
  await using client = await FrameClient.connect(node.port)
  const sendMalformed = async (request: number): Promise<unknown[]> => {
    client.send(append(request, { records: [record(1, { data: Buffer.from('{') })] }))
    return [(await client.next('refused')).code, (await post(`${node.url}/streams/s`, '{')).body.code]
  }

  const large = JSON.stringify([{ type: 'A', data: 'x'.repeat(1_000_000) }])
  for (let sent = 0; sent < 50 && node.life.bottleneck() === undefined; sent++) await post(`${node.url}/streams/s`, large)
  expect(await sendMalformed(1)).toEqual(['busy', 'busy'])

  stall.resolve()
  await expect.poll(() => node.life.bottleneck()).toBeUndefined()
  expect(await sendMalformed(2)).toEqual(['invalid_argument', 'invalid_argument'])
})

test('if many events are waiting for the log, a node refuses only HTTP appends, and counts them for the alert', async () => {
  await using served = await serve()
  served.bottleneck = 'log'
  await using client = await FrameClient.connect(served.port)
  client.send(append(1))
  expect(await client.next('appended')).toMatchObject({ request: 1 })
  expect(await post(`${served.url}/streams/s`, '[{"type":"A","data":1}]')).toMatchObject({ status: 503 })
  const metrics = await (await fetch(`${served.operatingUrl}/metrics`)).text()
  expect(metrics).toContain('synod_append_seconds_count{outcome="busy"} 1\n')
})
