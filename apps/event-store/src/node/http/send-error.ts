/** Writes errors to clients in the form of this API, including the errors of requests that never reach fastify. */
import { maxHeaderSize, STATUS_CODES, type IncomingMessage, type ServerResponse } from 'node:http'
import type { Socket } from 'node:net'
import { HttpError } from './http-error.ts'
import { endUnread, hasBody, isBodyWanted } from './unread-body.ts'

export function sendError(response: ServerResponse, error: HttpError): void {
  if (response.headersSent || response.destroyed) return void response.destroy()
  const { body } = error
  const { req: request } = response
  const isArriving = hasBody(request) && !request.complete
  response.writeHead(error.status, {
    'content-type': 'application/json; charset=utf-8',
    'content-length': Buffer.byteLength(body),
    ...(error.status === 503 && { 'retry-after': '1' }),
    // This header makes browsers prompt for a user name and a password. The password can be a token. Each scheme gets
    // its own header line, because Java's HttpClient reads only the first scheme of a line.
    ...(error.status === 401 && { 'www-authenticate': ['Bearer', 'Basic realm="synod"'] }),
    ...(error.status === 405 && { allow: String(error.details.allow) }),
    // The rest of the body may never be read, so the connection cannot be reused.
    ...((error.status === 408 || (isArriving && !isBodyWanted(request))) && { connection: 'close' }),
  })
  if (isArriving && error.status !== 408) endUnread(request, response, body)
  else response.end(body)
}

export function onUnknownExpectation(request: IncomingMessage, response: ServerResponse): void {
  const expected = JSON.stringify(String(request.headers.expect).slice(0, 64))
  // The client may be holding back the body until its `Expect` header is satisfied, so the connection cannot be reused.
  response.setHeader('connection', 'close')
  sendError(
    response,
    new HttpError(417, 'invalid_argument', `Expect is ${expected}, but only 100-continue is supported: send that, or leave out the header`),
  )
}

/** The statuses and messages for errors of Node's HTTP parser, by error code. */
const clientErrors: Readonly<Record<string, readonly [status: number, message: string]>> = {
  HPE_HEADER_OVERFLOW: [
    431,
    `the URL and the headers together exceed ${maxHeaderSize} bytes: shorten them, for example by splitting a filter`,
  ],
  HPE_INVALID_URL: [400, 'the URL is not valid: characters outside ASCII must be percent-encoded, for example ü as %C3%BC'],
  ERR_HTTP_REQUEST_TIMEOUT: [408, 'the request did not arrive in time: send the request again'],
}

/**
 * Sends an error response to a client whose data is not a valid HTTP request, and closes the connection. `running`
 * lists the unfinished responses on this connection whose routes have been started.
 */
export function onClientError(error: Error & { code?: string }, socket: Socket, running: readonly ServerResponse[]): void {
  // After a TLS error there is no working connection, so the client could not read an answer.
  const isTlsError = /^ERR_(SSL|TLS)_/.test(error.code ?? '')
  if (error.code === 'ECONNRESET' || isTlsError || socket.destroyed || !socket.writable) return void socket.destroy()
  // The client would take the error for the answer to its oldest open request, and conclude that nothing has changed. So
  // send no error if that may be untrue, or if the error would land in the middle of another answer.
  if (running.some((response) => response.req.complete || response.headersSent)) return socket.destroySoon()
  const [status, what] = clientErrors[error.code ?? ''] ?? [400, 'this is not a valid HTTP request']
  const code = status === 431 ? 'too_large' : 'invalid_argument'
  const { body } = new HttpError(status, code, `${what} (${error.code ?? error.message})`)
  socket.write(
    `HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\ncontent-type: application/json; charset=utf-8\r\ncontent-length: ${Buffer.byteLength(body)}\r\nconnection: close\r\n\r\n${body}`,
  )
  // Destroy the socket, because the client might never close its side of the connection.
  socket.destroySoon()
}
