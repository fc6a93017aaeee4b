/** Tests that a node keeps working if it gets more appends than it can carry out. */
import { setTimeout as sleep } from 'node:timers/promises'
import { memoryReadSide, readSide } from '@synod/events/memory'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { AppendAdmission } from '../../src/node/http/append-admission.ts'
import type { HttpError } from '../../src/node/http/http-error.ts'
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
  for (let sent = 0; sent < 50 && !node.life.isOverloaded(); sent++) await post(`${node.url}/streams/s`, large)
  expect(await sendMalformed(1)).toEqual(['busy', 'busy'])

  stall.resolve()
  await expect.poll(() => node.life.isOverloaded()).toBe(false)
  expect(await sendMalformed(2)).toEqual(['invalid_argument', 'invalid_argument'])
})

test('an append that is refused early counts towards the alert for refused appends', async () => {
  await using served = await serve()
  served.isOverloaded = true
  expect(await post(`${served.url}/streams/s`, '[{"type":"A","data":1}]')).toMatchObject({ status: 503 })
  const metrics = await (await fetch(`${served.operatingUrl}/metrics`)).text()
  expect(metrics).toContain('synod_append_seconds_count{outcome="busy"} 1\n')
})

describe('an HTTP append that arrives while 16 large ones are in progress', () => {
  /** Starts the 16 appends. `finish` ends them with an error, which has to free their room as a success would. */
  function fill(answerMillisecondsMax = 3_600_000) {
    const node = { isOverloaded: vi.fn(() => false) }
    const admission = new AppendAdmission(node, { answerMillisecondsMax })
    const ended = Promise.withResolvers<never>()
    const large = vi.fn(() => ended.promise)
    for (let count = 0; count < 16; count++) admission.run(8_000_000, new AbortController().signal, large).catch(() => {})
    expect(large).toHaveBeenCalledTimes(16)
    const client = new AbortController()
    const append = vi.fn(async () => 'appended')
    const outcome = admission.run(100, client.signal, append).catch((error: HttpError) => error.code)
    return { node, client, append, outcome, finish: () => ended.reject(new Error('refused')) }
  }

  test('waits until one of them has ended', async () => {
    const { append, outcome, finish } = fill()
    await sleep(1)
    expect(append).not.toHaveBeenCalled()
    finish()
    expect(await outcome).toBe('appended')
  })

  test('is refused if it has to wait too long', async () => {
    expect(await fill(20).outcome).toBe('busy')
  })

  test('stops waiting if its client leaves', async () => {
    const { client, outcome } = fill()
    client.abort()
    expect(await outcome).toBe('busy')
  })

  test('is refused if the node has become overloaded in the meantime', async () => {
    const { node, outcome, finish } = fill()
    node.isOverloaded.mockReturnValue(true)
    finish()
    expect(await outcome).toBe('busy')
  })
})
