import { fastPaxos } from './fast-paxos.ts'
import { basicPaxos, multiPaxos } from './paxos.ts'
import { raft } from './raft.ts'
import type { ShownProtocol } from './shown-protocol.ts'

export type { MessageDescription, ShownProtocol } from './shown-protocol.ts'

/** The protocols that a visitor can choose. The keys are part of the page's links. */
export const protocols = { basic: basicPaxos, multi: multiPaxos, raft, fast: fastPaxos } satisfies Record<string, ShownProtocol<unknown>>

export type ProtocolKey = keyof typeof protocols
