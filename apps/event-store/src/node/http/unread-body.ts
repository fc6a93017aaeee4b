/**
 * Ends requests whose body was never read. Otherwise, Node.js would read and discard the rest of the body, which costs
 * CPU time for as long as the client keeps sending.
 */
import type { IncomingMessage, ServerResponse } from 'node:http'

/**
 * How many more bytes of the request body are read after the answer has been sent. This lets the client read the answer
 * before the connection closes.
 */
const unreadBytesMax = 65_536
const unreadMillisecondsMax = 1_000
/** Each chunk counts as at least this many bytes, because a small chunk takes as long to handle as a larger one. */
const chunkBytesMin = 1_024

export function hasBody({ headers }: Pick<IncomingMessage, 'headers'>): boolean {
  return headers['transfer-encoding'] !== undefined || Number(headers['content-length'] ?? 0) > 0
}

/** Whether part of the body has yet to arrive, and nothing has started reading the body. */
export function isUnread(request: IncomingMessage): boolean {
  return !request.complete && request.readableFlowing === null && hasBody(request)
}

/**
 * Sends `body` as the response immediately, and closes the connection when the request ends or a short timeout expires.
 */
export function endUnread(request: IncomingMessage, response: ServerResponse, body: string): void {
  let left = unreadBytesMax
  const cut = setTimeout(() => request.socket.destroy(), unreadMillisecondsMax)
  response.once('close', () => clearTimeout(cut))
  response.flushHeaders()
  response.write(body)
  request.on('error', () => {}) // 'close' follows
  request.on('end', () => response.end())
  request.on('data', (chunk: Buffer) => {
    left -= Math.max(chunk.length, chunkBytesMin)
    if (left < 0) request.pause()
  })
}
