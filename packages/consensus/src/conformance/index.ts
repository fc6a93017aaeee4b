/** The conformance suite for protocols. To test your own protocol, call `protocolConformance` with its definition. */
import { logletConformance } from '@synod/log/loglet-conformance'
import { hostProtocol } from '../host-protocol.ts'
import type { ProtocolDefinition } from '../protocol.ts'

export interface ProtocolConformanceOptions<M> {
  readonly definition: ProtocolDefinition<M>
  /** The sizes of the clusters. Defaults to 1, 3 and 5. */
  readonly sizes?: readonly number[]
}

export function protocolConformance<M>({ definition, sizes }: ProtocolConformanceOptions<M>): void {
  logletConformance({ create: () => hostProtocol(definition), ...(sizes !== undefined && { sizes }) })
}
