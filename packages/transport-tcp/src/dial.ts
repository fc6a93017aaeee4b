import { connect, type Socket } from 'node:net'
import { connect as connectWithTls } from 'node:tls'
import type { NodeId } from '@synod/codec'
import type { Credentials } from '@synod/transport'
import { tlsClientOptions } from '@synod/transport/tls'
import type { Address } from './address.ts'

/** The kernel probes a connection that has been idle for this many milliseconds. */
export const keepAliveMs = 10_000

export interface DialOptions {
  readonly address: Address
  /** The node that must answer at the address. */
  readonly peer: NodeId
  /** Without credentials, the connection is not encrypted, and the peer does not prove who it is. */
  readonly credentials: Credentials | undefined
  /** Sent as soon as the connection is open and, with credentials, the peer has proven who it is. */
  readonly greeting: Uint8Array
  readonly signal?: AbortSignal
}

export function dial({ address: { host, port }, peer, credentials, greeting, signal }: DialOptions): Socket {
  const target = { host, port, ...(signal !== undefined && { signal }) }
  const socket = credentials === undefined ? connect(target) : connectWithTls({ ...target, ...tlsClientOptions(credentials, peer) })
  socket.setNoDelay(true)
  socket.setKeepAlive(true, keepAliveMs)
  socket.once(credentials === undefined ? 'connect' : 'secureConnect', () => socket.write(greeting))
  return socket
}
