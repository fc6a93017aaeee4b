import type { Target } from './target.ts'

/**
 * A consensus protocol, the command-line arguments that select it, and the durability that its acknowledgements
 * guarantee.
 */
export interface SynodProtocol {
  readonly target: Pick<Target, 'key' | 'name' | 'durable'>
  readonly protocol: string
  /** Whether the protocol has a leader. If it does, clients send their requests to the leader. */
  readonly leads: boolean
  readonly arguments: readonly string[]
}

const majority = 'fsync at 2 of 3'

export const multiPaxos: SynodProtocol = {
  target: { key: 'synod', name: 'Synod', durable: majority },
  protocol: 'Multi-Paxos',
  leads: true,
  arguments: [],
}

export const otherCores: readonly SynodProtocol[] = [
  {
    target: { key: 'synod-basic', name: 'Synod on Paxos', durable: majority },
    protocol: 'Paxos',
    leads: false,
    arguments: ['--paxos', 'basic'],
  },
  {
    target: { key: 'synod-raft', name: 'Synod on Raft', durable: majority },
    protocol: 'Raft',
    leads: true,
    arguments: ['--consensus', '@synod/consensus-raft'],
  },
  {
    target: { key: 'synod-fast-paxos', name: 'Synod on Fast Paxos', durable: 'fsync at 3 of 3 (2 if a node is down)' },
    protocol: 'Fast Paxos',
    leads: false,
    arguments: ['--consensus', '@synod/consensus-fast-paxos'],
  },
]

/** JetStream as the sequencer, on three nats-servers. */
export const sequenced: SynodProtocol = {
  target: { key: 'synod-jetstream', name: 'Synod on JetStream', durable: majority },
  protocol: 'JetStream R3',
  leads: false,
  arguments: ['--consensus', '@synod/consensus-jetstream'],
}
