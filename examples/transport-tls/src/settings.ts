import { TransportError } from '@synod/transport'
import type { NodeId } from '@synod/codec'

export interface Address {
  readonly host: string
  readonly port: number
  readonly text: string
}

/** Parses `host:port`. If the text is invalid, throws a TransportError that names the node. */
export function parseAddress(node: NodeId, text: string): Address {
  const [, host, digits] = /^([^\s:/]+):(\d{1,5})$/.exec(text) ?? []
  const port = Number(digits)
  if (host === undefined || port < 1 || port > 65_535)
    throw new TransportError('invalid_options', `the address of ${node} must be host:port, not ${JSON.stringify(text)}`)
  return { host, port, text }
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
