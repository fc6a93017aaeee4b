import type { Bytes, NodeId } from '@synod/codec'
import type { LogPeers } from './log-peers.ts'

/** Lets the state machines on different nodes ask each other questions. Any message may be lost. */
export interface MachinePeers {
  /** The other nodes that this one knows. They may be down. */
  nodes(): readonly NodeId[]
  /**
   * Sends a question to the state machine of another node. Rejects with a LogError if there is no answer within
   * `forMs`, or if the other machine refuses to answer.
   */
  ask(node: NodeId, question: Bytes, forMs: number): Promise<Bytes>
  /**
   * Sets the function that answers questions from the state machines of other nodes. If that function returns
   * undefined, no answer is sent.
   */
  answer(answerer: (question: Bytes) => Promise<Bytes | undefined> | Bytes | undefined): void
}

export function machinePeers({ network, exchange }: LogPeers): MachinePeers {
  return {
    nodes: () => network.peers,
    ask: (node, question, forMs) => exchange.ask(node, 'machine', question, forMs),
    answer: (answerer) => exchange.answer('machine', (_, question) => answerer(question)),
  }
}
