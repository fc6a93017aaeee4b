import type { X509Certificate } from 'node:crypto'

/**
 * Whether the first certificate of a chain is trusted. One of the authorities must have issued it, directly or through
 * the rest of the chain, and all certificates involved must be valid now. In the chain, each certificate comes before
 * its issuer.
 *
 * The chain may come from an attacker, who could choose keys that make verification slow. So this function works
 * backward from the end of the chain, and verifies signatures only with keys that are already trusted.
 */
export function isTrusted(chain: readonly X509Certificate[], authorities: readonly X509Certificate[]): boolean {
  const trusted = authorities.filter(isValidNow)
  const isIssued = (one: X509Certificate): boolean =>
    isValidNow(one) && trusted.some((issuer) => one.checkIssued(issuer) && one.verify(issuer.publicKey))
  const [own, ...others] = chain
  for (const other of others.toReversed()) if (/* @fault node-in-between */ other.ca && isIssued(other)) trusted.push(other)
  return own !== undefined && isIssued(own)
}

function isValidNow({ validFrom, validTo }: X509Certificate): boolean {
  return Date.parse(validFrom) <= Date.now() && Date.now() <= Date.parse(validTo)
}
