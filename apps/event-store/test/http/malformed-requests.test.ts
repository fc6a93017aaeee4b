/** A client that gets 400 assumes that nothing has changed. These tests check that this holds for badly framed requests. */
import { once } from 'node:events'
import { connect, type Socket } from 'node:net'
import { text } from 'node:stream/consumers'
import { expect, onTestFinished, test } from 'vitest'
import { appendedAt, ask, serve, type Served } from './served.ts'

const deletion = 'DELETE /streams/s HTTP/1.1\r\nhost: localhost\r\n'
const chunkedDeletion = `${deletion}connection: close\r\ntransfer-encoding: chunked\r\n\r\n`
const events = '[{"type":"a","data":1}]'
const append = `POST /streams/s HTTP/1.1\r\nhost: localhost\r\ncontent-length: ${events.length}\r\n\r\n${events}`

function send({ port }: Served, data: string): Socket {
  const socket = connect(port, '127.0.0.1')
  onTestFinished(() => void socket.destroy())
  socket.write(data)
  return socket
}

/** Makes a request on another connection, so that the node has had time to run the earlier requests. */
async function roundTrip({ url }: Served): Promise<void> {
  expect((await ask(`${url}/health/live`)).status).toBe(200)
}

test.each([
  // The HTTP client of Node.js sends the body of a DELETE in this way.
  ['a deletion whose body has no Content-Length', `${deletion}\r\n{"expected":7}`],
  ['a deletion with a chunked body', `${chunkedDeletion}e\r\n{"expected":7}\r\n0\r\n\r\n`],
])('%s gets 400, and is not carried out', async (_, request) => {
  await using served = await serve()
  expect(await text(send(served, request))).toMatch(/^HTTP\/1\.1 400 .*"invalid_argument"/s)
  await roundTrip(served)
  expect(served.store.retention.asked).toEqual([])
})

test.each([
  ['an empty body is carried out', '0\r\n\r\n', 200],
  ['a body is refused', '2\r\n{}\r\n0\r\n\r\n', 400],
  ['an invalid chunk is refused', 'xyz\r\n', 400],
])('a chunked deletion waits for the rest of the request, and one with %s', async (_, rest, status) => {
  await using served = await serve()
  const socket = send(served, chunkedDeletion)
  await once(socket, 'connect')
  await roundTrip(served)
  expect(served.store.retention.asked).toEqual([])
  socket.write(rest)
  expect(await text(socket)).toMatch(`HTTP/1.1 ${status} `)
  await roundTrip(served)
  expect(served.store.retention.asked).toHaveLength(status === 200 ? 1 : 0)
})

test('a deletion without a body is not overtaken by the append that follows it', async () => {
  await using served = await serve()
  const deletions = Promise.withResolvers<number>()
  served.store.onAppend = async () => {
    deletions.resolve(served.store.retention.asked.length)
    return appendedAt(1, 0)
  }
  send(served, `${deletion}\r\n${append}`)
  expect(await deletions.promise).toBe(1)
})

test('a chunked deletion whose empty body arrives with the headers is carried out', async () => {
  await using served = await serve()
  expect(await text(send(served, `${chunkedDeletion}0\r\n\r\n`))).toMatch('HTTP/1.1 200 ')
})

test.each([
  ['a stray byte that arrives with it', 'x', ''],
  ['a stray byte that arrives later', '', 'x'],
  ['an invalid request', 'GET /streams/ü HTTP/1.1\r\n\r\n', ''],
  ['a request with an invalid body', '', 'POST /streams/t HTTP/1.1\r\nhost: localhost\r\ntransfer-encoding: chunked\r\n\r\nxyz\r\n'],
])('a running append gets no answer, rather than 400, if it is followed by %s', async (_, atOnce, later) => {
  await using served = await serve()
  served.store.onAppend = (signal) => once(signal, 'abort').then(() => Promise.reject(signal.reason as Error))
  const socket = send(served, append + atOnce)
  const answer = text(socket)
  await expect.poll(() => served.store.appends).toHaveLength(1)
  if (later !== '') socket.write(later)
  expect(await answer).toBe('')
})

test('invalid data that follows an answered request gets 400', async () => {
  await using served = await serve()
  const socket = send(served, append)
  expect(String(await once(socket, 'data'))).toMatch('HTTP/1.1 201 ')
  socket.write('x')
  expect(await text(socket)).toMatch('HTTP/1.1 400 ')
})
