import type { NodeId } from '@synod/codec'
import type { TransportFactory } from '../transport.ts'

/** A new network for one test. */
export interface TransportWorld {
  readonly factory: TransportFactory
  /** An unused address for each member. */
  readonly addresses: ReadonlyMap<NodeId, string>
  /** One more unused address, for a second instance of a member. */
  readonly spareAddress: string
  /** The options for opening transports. */
  readonly options?: unknown
  /** Called after the transports of the test have been closed. */
  readonly close?: () => Promise<void>
}

/**
 * Describes a transport to the conformance suite. The suite chooses its tests and their inputs from this description.
 */
export interface TransportConformance {
  readonly name: string
  readonly create: (members: readonly NodeId[]) => Promise<TransportWorld>
  /** The maximum number of bytes that may wait for one peer, with the options that `create` returns. */
  readonly queueBytesMax: number
  /** Whether an address can have only one listener. This is true of a TCP port, but not of a NATS subject. */
  readonly exclusiveAddresses: boolean
  /** At least one value of `options` that must be refused with `invalid_options`. */
  readonly invalidOptions: readonly unknown[]
  /** Addresses that `connect` must refuse with `invalid_options`. Absent if every string is a valid address. */
  readonly invalidAddresses?: readonly string[]
  /** How long a peer may take to become reachable after it starts or restarts, in milliseconds. Default 10,000. */
  readonly reachedMsMax?: number
}
