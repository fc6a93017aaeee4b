/** Finds out whether a chain of certificates leads to an authority. */
import { X509Certificate } from 'node:crypto'

/** The maximum number of certificates in a node's chain, including its own. */
export const chainMax = 5

/** Returns all certificates in a PEM text. Throws an OpenSSL error if one of them is damaged. */
export function parseCertificates(pem: string): readonly X509Certificate[] {
  const blocks = pem.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? []
  return blocks.map((block) => new X509Certificate(block))
}

/**
 * Whether the first certificate of a chain is trusted. One of the authorities must have issued it, directly or through
 * the rest of the chain, and all certificates involved must be valid now. As in TLS, the rest of the chain may be in
 * any order.
 *
 * The chain may come from an attacker, who could choose keys that make verification slow. So this function starts
 * from the authorities, and verifies signatures only with keys that are already trusted.
 */
export function isTrusted(chain: readonly X509Certificate[], authorities: readonly X509Certificate[]): boolean {
  const trusted = authorities.filter(isValidNow)
  // The loop also visits the certificates that it adds to `trusted`.
  for (const issuer of trusted) {
    for (const one of chain) {
      if (!isValidNow(one) || !one.checkIssued(issuer) || !one.verify(issuer.publicKey)) continue
      if (one === chain[0]) return true
      if (/* @fault node-in-between */ one.ca && !trusted.includes(one)) trusted.push(one)
    }
  }
  return false
}

/**
 * Returns the authorities whose chain of issuers ends at a root. This excludes, for example, a copy of the root that
 * was cross-signed by an unknown authority. TLS tries only the first issuer that it finds, so such a dead end could
 * make it refuse a valid certificate.
 */
export function usableAuthorities(authorities: readonly X509Certificate[]): readonly X509Certificate[] {
  return authorities.filter((authority) => pathToAuthority(authority, [], authorities) !== undefined)
}

/**
 * Returns the certificate and its issuers up to one of the authorities, or undefined if the chain leads to none. As in
 * TLS, the path has to end at a root, which is an authority that has issued its own certificate.
 */
export function pathToAuthority(
  certificate: X509Certificate,
  chain: readonly X509Certificate[],
  authorities: readonly X509Certificate[],
): readonly X509Certificate[] | undefined {
  for (const issuer of [...authorities, ...chain]) {
    if (!certificate.checkIssued(issuer) || !certificate.verify(issuer.publicKey)) continue
    if (authorities.includes(issuer) && issuer.checkIssued(issuer)) return [certificate, issuer]
    const isUnused = (other: X509Certificate): boolean => other !== issuer
    const rest = pathToAuthority(issuer, chain.filter(isUnused), authorities.filter(isUnused))
    if (rest !== undefined) return [certificate, ...rest]
  }
  return undefined
}

function isValidNow({ validFrom, validTo }: X509Certificate): boolean {
  return Date.parse(validFrom) <= Date.now() && Date.now() <= Date.parse(validTo)
}
