import type { IncomingHttpHeaders, IncomingMessage } from 'node:http'
import type { Socket } from 'node:net'
import { TLSSocket } from 'node:tls'
import { clientNameIn } from '@synod/certificates'
import { tokenSubprotocol } from '@synod/client-protocol'

/**
 * Returns the token that a request carries. The token may follow `Authorization: Bearer`, or be the password of
 * `Authorization: Basic`. It may also be among the subprotocols of a WebSocket, because browsers cannot set headers on
 * a WebSocket.
 */
export function tokenOf({ headers }: Pick<IncomingMessage, 'headers'>): string | undefined {
  const [, scheme = '', value = ''] = /^(bearer|basic) +(\S+) *$/i.exec(headers.authorization ?? '') ?? []
  if (scheme.toLowerCase() === 'bearer') return value
  const token = offeredSubprotocols(headers)
    .find((name) => name.startsWith(tokenSubprotocol))
    ?.slice(tokenSubprotocol.length)
  // Use the password only if there is no other token. A browser remembers a password, and sends it even if the page has
  // a different token.
  return token ?? /:(.+)$/s.exec(Buffer.from(value, 'base64').toString())?.[1]
}

/** Returns the subprotocols that a WebSocket handshake offers. Without the header, the result is one empty name. */
export function offeredSubprotocols(headers: IncomingHttpHeaders): string[] {
  return (headers['sec-websocket-protocol'] ?? '').split(',').map((name) => name.trim())
}

/** Returns the name in the certificate that a client has presented, if this cluster's authority signed it. */
export function clientOf(socket: Socket, cluster: string): string | undefined {
  return socket instanceof TLSSocket && socket.authorized ? clientNameIn(socket.getPeerCertificate().subjectaltname, cluster) : undefined
}

/** Says why the certificate that a client has presented names no client. Returns undefined if it has presented none. */
export function certificateProblem(socket: Socket): string | undefined {
  if (!(socket instanceof TLSSocket) || socket.getPeerX509Certificate() === undefined) return undefined
  return socket.authorized
    ? 'the certificate is not a client certificate for this cluster: create one with "synod certificates client"'
    : `this client's certificate has expired, or is not from the cluster's authority (${String(socket.authorizationError)})`
}
