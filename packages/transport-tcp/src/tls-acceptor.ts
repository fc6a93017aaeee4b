/**
 * Detects from the first byte of a new connection whether it uses TLS. A node with credentials asks the other side for
 * a certificate, which is later checked against the greeting. If certificates are not required, the node also accepts
 * connections without TLS.
 */
import type { Socket } from 'node:net'
import type { Credentials } from '@synod/transport'
import { TlsServer, type IdentityCheck } from '@synod/transport/tls'

export interface TlsAcceptorOptions {
  readonly credentials: Credentials | undefined
  /** Called when the socket is ready, and the greeting can be read from it. */
  readonly onReady: (socket: Socket, checkIdentity: IdentityCheck) => void
  /** Called with the reason, which continues the sentence "refused a connection …". */
  readonly onRefused: (why: string) => void
}

/** The first byte of a TLS connection. */
const handshake = 0x16
const noIdentityCheck: IdentityCheck = () => undefined

export class TlsAcceptor {
  readonly #parts: TlsAcceptorOptions
  readonly #tls: TlsServer | undefined

  constructor(options: TlsAcceptorOptions) {
    const { credentials, onReady, onRefused } = options
    this.#parts = options
    if (credentials === undefined) return
    const onFailed = (why: string): void =>
      onRefused(`because the TLS handshake did not finish (${why}). If the log of the other side gives no reason, raise greetingMsMax`)
    this.#tls = new TlsServer({ credentials, onSecure: onReady, onFailed })
  }

  accept(socket: Socket): void {
    const { credentials, onReady, onRefused } = this.#parts
    if (this.#tls === undefined) return onReady(socket, noIdentityCheck)
    socket.once('data', (first: Buffer) => {
      // Put the bytes back for the code that reads the connection next.
      socket.pause()
      socket.unshift(first)
      if (first[0] === handshake) this.#tls!.accept(socket)
      else if (credentials!.isRequired) {
        onRefused(`from ${socket.remoteAddress} without TLS: turn on tls in the config of that node`)
        socket.destroy()
      } else {
        onReady(socket, noIdentityCheck)
        socket.resume()
      }
    })
  }
}
