import { constants } from 'node:crypto'
import type { Duplex } from 'node:stream'
import { createServer, type SecureContextOptions, type Server, type TLSSocket } from 'node:tls'
import type { NodeId } from '@synod/codec'
import type { Certificates, Credentials } from '../transport.ts'
import { issuerProblem, nameProblem } from './certificate-problems.ts'

/**
 * Checks that the peer's certificate is trusted and belongs to the given node. Returns undefined on success, or a
 * message that explains the problem and how to fix it.
 */
export type IdentityCheck = (from: NodeId) => string | undefined

export interface TlsServerOptions {
  readonly credentials: Credentials
  /** Called after a handshake. The other side may have shown any certificate, or none. */
  readonly onSecure: (socket: TLSSocket, checkIdentity: IdentityCheck) => void
  /** Called with the reason when a handshake has failed. */
  readonly onFailed: (why: string) => void
}

export const minVersion = 'TLSv1.3'

/** Does the TLS handshakes on connections that other code has accepted. */
export class TlsServer {
  readonly #server: Server
  readonly #renew: () => void

  constructor({ credentials, onSecure, onFailed }: TlsServerOptions) {
    // The peer's certificate is checked after the handshake, so that this node can tell the peer why it was refused.
    // There are no session tickets, because a client could use one to resume a connection without another check of its
    // certificate.
    const options = { minVersion, requestCert: true, rejectUnauthorized: false, secureOptions: constants.SSL_OP_NO_TICKET } as const
    this.#server = createServer(options, (socket) => onSecure(socket, identityCheckOf(socket, credentials)))
    this.#server.on('tlsClientError', ({ code, message }: NodeJS.ErrnoException) => onFailed(code ?? message))
    this.#renew = renewing(this.#server, credentials, options)
  }

  accept(connection: Duplex): void {
    this.#renew()
    this.#server.emit('connection', connection)
  }
}

/**
 * Installs the current certificates in a server. Returns a function that installs the certificates again if they have
 * been renewed. Call that function before every handshake.
 */
export function renewing(
  server: Pick<Server, 'setSecureContext'>,
  credentials: Pick<Credentials, 'current'>,
  options: SecureContextOptions = {},
): () => void {
  let shown: Certificates | undefined
  const renew = (): void => {
    const current = credentials.current()
    if (current !== shown) server.setSecureContext({ ...options, ...current })
    shown = current
  }
  renew()
  return renew
}

function identityCheckOf(socket: TLSSocket, credentials: Credentials): IdentityCheck {
  return (from) => {
    if (!socket.authorized) return issuerProblem(String(socket.authorizationError))
    const problem = nameProblem(socket.getPeerCertificate().subjectaltname, credentials.nameOf(from))
    return problem && `${problem}. Give ${from} its own certificate, with "synod certificates node" or with your own authority`
  }
}
