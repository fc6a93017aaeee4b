import { TransportError } from '@synod/transport'
import type { NodeId } from '@synod/codec'

export interface Address {
  readonly host: string
  readonly port: number
  readonly text: string
}

/** Parses `host:port`. If the text is invalid, throws a TransportError that names the node. */
export function parseAddress(node: NodeId, text: string): Address {
  return parseAddresses(node, [text])[0]!
}

/**
 * Returns the valid addresses, and throws only if there is none. The log keeps the address with which a member was
 * added, and that address may be meant for a transport that the cluster no longer uses.
 */
export function parseAddresses(node: NodeId, texts: readonly string[]): readonly Address[] {
  const addresses = texts.flatMap((text) => {
    const [, host, digits] = /^([^\s:/]+):(\d{1,5})$/.exec(text) ?? []
    const port = Number(digits)
    return host === undefined || port < 1 || port > 65_535 ? [] : [{ host, port, text }]
  })
  if (addresses.length === 0)
    throw new TransportError('invalid_options', `the address of ${node} must be host:port, not ${JSON.stringify(texts.join())}`)
  return addresses
}

/**
 * Parses the secret. Expects `{ "secret": "…" }` with 64 random hexadecimal digits. A password is not accepted, because
 * it could be guessed from a recorded handshake.
 */
export function parseSecret(options: unknown): Buffer {
  const { secret, ...others } = Object(options) as Readonly<Record<string, unknown>>
  if (typeof secret !== 'string' || !/^[0-9a-f]{64}$/.test(secret) || Object.keys(others).length > 0)
    throw new TransportError('invalid_options', 'transport.options must be { "secret": 64 hexadecimal digits }, the same at every node')
  return Buffer.from(secret, 'hex')
}
