import type { ConnectionOptions, PeerCertificate } from 'node:tls'
import type { NodeId } from '@synod/codec'
import type { Credentials } from '../transport.ts'
import { nameProblem } from './certificate-problems.ts'
import { minVersion } from './tls-server.ts'

/** Returns options that make `connect` in `node:tls` accept only this peer. */
export function tlsClientOptions(credentials: Credentials, peer: NodeId): ConnectionOptions {
  const checkServerIdentity = (_host: string, certificate: PeerCertificate): Error | undefined => {
    const problem = nameProblem(certificate.subjectaltname, credentials.nameOf(peer))
    return problem === undefined ? undefined : new Error(problem)
  }
  // `rejectUnauthorized` is set because NODE_TLS_REJECT_UNAUTHORIZED can change its default for the whole process.
  return { ...credentials.current(), minVersion, checkServerIdentity, rejectUnauthorized: true }
}
