/**
 * Ends a refused request whose body is still arriving. The rest of the body is read and discarded, so that the client
 * gets the answer instead of a broken connection. Discarding is limited in time and size, because it costs CPU time for
 * as long as the client keeps sending.
 */
import type { IncomingMessage, ServerResponse } from 'node:http'

/**
 * The limits for a body that no route has asked for. Anyone can send one, even without a credential. Each chunk counts
 * as at least `chunkBytesMin` bytes, because a small chunk takes as long to handle as a larger one.
 */
const unwanted = { bytesMax: 65_536, chunkBytesMin: 1_024, millisecondsMax: 1_000 }
/**
 * The limits for a body that a route has asked for. They are higher, because many clients send the whole body before
 * they read the answer.
 */
const wanted = { bytesMax: 67_108_864, chunkBytesMin: 0, millisecondsMax: 2_000 }

export function hasBody({ headers }: Pick<IncomingMessage, 'headers'>): boolean {
  return headers['transfer-encoding'] !== undefined || Number(headers['content-length'] ?? 0) > 0
}

/**
 * Whether a request that announces a body really has one. Some proxies use chunked encoding even if there is no body,
 * so this waits for the first chunk or the end of the request. That chunk is discarded.
 */
export async function hasContent(request: IncomingMessage): Promise<boolean> {
  if (request.headers['transfer-encoding'] === undefined) return true
  return new Promise((resolve) => {
    request.once('data', () => resolve(true))
    request.once('close', () => resolve(false))
  })
}

/** Whether a route has asked for the body. If so, the node has started to read the request. */
export function isBodyWanted(request: IncomingMessage): boolean {
  return request.readableFlowing !== null
}

/**
 * Sends `body` as the response immediately, but ends the response only when the request ends. Otherwise, Node.js might
 * close the connection while the client is still sending. If the request does not end in time, the connection is
 * closed.
 */
export function endUnread(request: IncomingMessage, response: ServerResponse, body: string): void {
  const { bytesMax, chunkBytesMin, millisecondsMax } = isBodyWanted(request) ? wanted : unwanted
  let left = bytesMax
  const cut = setTimeout(() => request.socket.destroy(), millisecondsMax)
  response.once('close', () => clearTimeout(cut))
  response.flushHeaders()
  response.write(body)
  request.on('error', () => {}) // 'close' follows
  request.on('end', () => {
    // Stop the timer now, because the response may close much later. It has to wait for the answers to earlier requests
    // on its connection.
    clearTimeout(cut)
    response.end()
  })
  request.on('data', (chunk: Buffer) => {
    left -= Math.max(chunk.length, chunkBytesMin)
    if (left < 0) request.pause()
  })
}
