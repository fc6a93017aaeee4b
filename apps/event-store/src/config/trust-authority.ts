import { getCACertificates, setDefaultCACertificates } from 'node:tls'
import { parseCertificates, usableAuthorities } from '@synod/certificates'

let usual: readonly string[] | undefined
let trusted: string | undefined

/**
 * Makes all requests from this process trust the cluster's authority, in addition to the default authorities.
 * `authority` is the text of a PEM file. A later call replaces the authority from the earlier call.
 */
export function trustAuthority(authority: string): void {
  if (authority === trusted) return
  usual ??= getCACertificates('default')
  setDefaultCACertificates([...usual, ...usableAuthorities(parseCertificates(authority)).map(String)])
  trusted = authority
}
