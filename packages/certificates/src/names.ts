/** The names in certificates. Each certificate stores its name as a URI in its subject alternative names. */
import type { NodeId } from '@synod/codec'

/** Returns the URI that identifies a cluster's authority. `cluster` is the cluster's id. */
export function authorityName(cluster: string): string {
  return `synod://${cluster}`
}

export function clientName(cluster: string, client: string): string {
  // Encode apostrophes too. Node.js puts quotes around a name that contains one, and `clientNameIn` would then not find
  // the name.
  return `${authorityName(cluster)}/client/${encodeURIComponent(client).replaceAll("'", '%27')}`
}

/**
 * Returns the name of the client that a certificate was issued to. `alternativeNames` is the certificate's list of
 * subject alternative names, as Node.js formats it.
 */
export function clientNameIn(alternativeNames: string | undefined, cluster: string): string | undefined {
  const start = `URI:${clientName(cluster, '')}`
  const name = (alternativeNames ?? '').split(', ').find((one) => one.startsWith(start))
  try {
    return name === undefined ? undefined : decodeURIComponent(name.slice(start.length))
  } catch {
    return undefined // the operator's own authority has issued a name that is not correctly percent-encoded
  }
}

export function nodeName(cluster: string, node: NodeId): string {
  return `${authorityName(cluster)}/node/${node}`
}

/** The X.509 identifiers of two extended key usages. */
export const serverAuth = '1.3.6.1.5.5.7.3.1'
export const clientAuth = '1.3.6.1.5.5.7.3.2'
