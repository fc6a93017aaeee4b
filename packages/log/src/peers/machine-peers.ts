import type { Bytes, NodeId } from '@synod/codec'
import type { EpochChain } from '../epochs/epoch-chain.ts'
import type { LogPeers } from './log-peers.ts'

/** Lets the state machines on different nodes ask each other questions. Any message may be lost. */
export interface MachinePeers {
  /** The other nodes that this one knows. They may be down, or no longer be members. */
  nodes(): readonly NodeId[]
  /** Whether the node was removed from the cluster, as far as this node knows. If so, it may never answer again. */
  isRemoved(node: NodeId): boolean
  /**
   * Sends a question to the state machine of another node. Rejects with a LogError if there is no answer within
   * `forMs`, or if that state machine refuses to answer.
   */
  ask(node: NodeId, question: Bytes, forMs: number): Promise<Bytes>
  /**
   * Sets the function that answers questions from the state machines of other nodes. If that function returns
   * undefined, no answer is sent.
   */
  answer(handler: (question: Bytes) => Promise<Bytes | undefined> | Bytes | undefined): void
}

export function machinePeers({ network, exchange }: LogPeers, chain: () => EpochChain): MachinePeers {
  return {
    nodes: () => network.peers,
    isRemoved: (node) => chain().hasRemoved(node),
    ask: (node, question, forMs) => exchange.ask(node, 'machine', question, forMs),
    answer: (handler) => exchange.answer('machine', (_, question) => handler(question)),
  }
}
