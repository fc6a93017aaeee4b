import { TransportError } from '@synod/transport'
import type { NodeId } from '@synod/codec'

/** Where a node listens. */
export interface Address {
  readonly host: string
  readonly port: number
  /** The address as it was written, for use in messages to operators. */
  readonly text: string
}

/**
 * Parses `host:port`. An IPv6 address must be in brackets. If `text` is invalid, throws a TransportError
 * `invalid_options` whose message names the node.
 */
export function parseAddress(node: NodeId, text: string): Address {
  const parts = /^(?:\[([0-9a-fA-F:.%a-z]+)\]|([^\s\p{Cc}:[\]/@]+)):(\d{1,5})$/u.exec(text)
  const port = Number(parts?.[3])
  const host = parts?.[1] ?? parts?.[2]
  if (host !== undefined && port >= 1 && port <= 65_535) return { host, port, text }
  const message = `the address of ${node} must be host:port with a port from 1 to 65535, not ${JSON.stringify(text)}`
  throw new TransportError('invalid_options', message)
}
