import type { X509Certificate } from 'node:crypto'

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

function isValidNow({ validFrom, validTo }: X509Certificate): boolean {
  return Date.parse(validFrom) <= Date.now() && Date.now() <= Date.parse(validTo)
}
