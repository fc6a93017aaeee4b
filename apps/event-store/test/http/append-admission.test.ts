/** Tests that a node keeps working if it gets more appends than it can carry out. */
import { once } from 'node:events'
import { connect, type Socket } from 'node:net'
import { memoryReadSide, readSide } from '@synod/events/memory'
import { expect, onTestFinished, test, vi } from 'vitest'
import { FrameClient } from '../connection/frame-client.ts'
import { append, record } from '../connection/records.ts'
import { openSoloNode } from '../connection/solo-node.ts'
import { appendedAt, post, serve, type Served } from './served.ts'

/** A node parses two such bodies in one turn of the event loop. */
const body = JSON.stringify([{ type: 'A', data: 'x'.repeat(40_000) }])
const request = `POST /streams/s HTTP/1.1\r\nhost: 127.0.0.1\r\ncontent-length: ${body.length}\r\n\r\n${body}`

async function answerOf(socket: Socket): Promise<string> {
  return String(await once(socket, 'data'))
}

/** Opens connections that the node has already accepted, so that their next requests can arrive in the same turn. */
async function open({ port }: Served, count: number): Promise<Socket[]> {
  const sockets = Array.from({ length: count }, () => connect(port, '127.0.0.1'))
  onTestFinished(() => sockets.forEach((socket) => socket.destroy()))
  for (const socket of sockets) socket.write('GET /health/live HTTP/1.1\r\nhost: 127.0.0.1\r\n\r\n')
  await Promise.all(sockets.map(answerOf))
  return sockets
}

function appendAll(sockets: readonly Socket[]): Promise<string[]> {
  for (const socket of sockets) socket.write(request)
  return Promise.all(sockets.map(answerOf))
}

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
  expect(await post(`${served.url}/streams/s`, body)).toMatchObject({ status: 503 })
  const metrics = await (await fetch(`${served.operatingUrl}/metrics`)).text()
  expect(metrics).toContain('synod_append_seconds_count{outcome="busy"} 1\n')
})

test('bodies that arrive together are parsed over several turns of the event loop', async () => {
  await using served = await serve({ answerMillisecondsMax: 3_600_000 })
  const sockets = await open(served, 20)
  const turns: number[] = []
  let turn = 0
  let next = setImmediate(function count() {
    turn++
    next = setImmediate(count)
  })
  onTestFinished(() => clearImmediate(next))
  served.store.onAppend = async () => appendedAt(turns.push(turn))
  for (const answer of await appendAll(sockets)) expect(answer).toMatch(/^HTTP\/1.1 201/)
  expect(new Set(turns).size).toBeGreaterThanOrEqual(9)
})

test('a body that has waited too long is refused as busy and is not appended, and the node recovers', async () => {
  await using served = await serve({ answerMillisecondsMax: 3000 })
  const sockets = await open(served, 10)
  vi.useFakeTimers({ toFake: ['performance'] })
  onTestFinished(() => void vi.useRealTimers())
  served.store.onAppend = async () => {
    vi.advanceTimersByTime(1000)
    return appendedAt(1)
  }
  const refused = (await appendAll(sockets)).filter((answer) => !answer.startsWith('HTTP/1.1 201'))
  expect(refused.length).toBeGreaterThan(0)
  for (const answer of refused) expect(answer).toMatch(/^HTTP\/1.1 503.*retry-after.*"busy"/is)
  expect(served.store.appends).toHaveLength(sockets.length - refused.length)
  expect(await post(`${served.url}/streams/s`, body)).toMatchObject({ status: 201 })
})

test('a body is not appended if its client leaves while the body is waiting', async () => {
  await using served = await serve({ answerMillisecondsMax: 3_600_000 })
  const sockets = await open(served, 40)
  for (const socket of sockets) socket.write(request)
  await Promise.race(sockets.map(answerOf))
  for (const socket of sockets) socket.destroy()
  // This body waits behind all the others.
  expect(await post(`${served.url}/streams/s`, body)).toMatchObject({ status: 201 })
  expect(served.store.appends.length).toBeLessThan(sockets.length / 2)
})
