/** These functions describe what is wrong with a certificate. The texts are used in messages to operators. */
import type { NodeId } from '@synod/codec'

/**
 * Checks that a certificate names `expected`. Returns undefined if it does, and otherwise a description of the problem.
 * `alternativeNames` is the certificate's `subjectaltname` in Node.js.
 */
export function nameProblem(alternativeNames: string | undefined, expected: string): string | undefined {
  const names = (alternativeNames ?? '').split(', ').flatMap((name) => (name.startsWith('URI:') ? [name.slice('URI:'.length)] : []))
  return names.includes(expected) ? undefined : `its certificate names ${names.join(', ') || 'nobody'} instead of ${expected}`
}

/**
 * Describes a certificate that is not valid now or has the wrong issuer, and says what to do. `code` is the reason why
 * `node:tls` refused the certificate.
 */
export function issuerProblem(code: string): string {
  if (code === 'CERT_NOT_YET_VALID')
    return `its certificate is not valid yet (${code}). Correct the clock of the node that refuses it, or of the machine that made it`
  return `its certificate has expired, or is not from the authority of this cluster (${code}). Make a new one with "synod certificates node" or with your own authority`
}

/**
 * Explains why this node refused the certificate of a peer, and says what to do. Returns undefined if the handshake
 * failed for another reason.
 */
export function explainTlsError({ code, message, syscall }: NodeJS.ErrnoException, peer: NodeId): string | undefined {
  if (code === undefined) return `${message}. Correct the address of ${peer}, or give ${peer} its own certificate`
  if (syscall !== undefined || code === 'ECONNRESET' || code.startsWith('ERR_SSL_')) return undefined
  return issuerProblem(code)
}
