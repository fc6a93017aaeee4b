import type { Socket } from 'node:net'
import { TLSSocket } from 'node:tls'
import { clientNameIn } from '@synod/certificates'

/** Returns the name in the certificate that a client has presented, if this cluster's authority signed it. */
export function clientOf(socket: Socket, cluster: string): string | undefined {
  return socket instanceof TLSSocket && socket.authorized ? clientNameIn(socket.getPeerCertificate().subjectaltname, cluster) : undefined
}
