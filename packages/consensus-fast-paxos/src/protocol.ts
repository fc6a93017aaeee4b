import type { ProtocolFactory } from '@synod/consensus'
import { majorityAndFast, type FastQuorums } from '@synod/consensus/quorums'
import { FastPaxos } from './fast-paxos.ts'
import type { FastPaxosMessage } from './messages.ts'
import { parseSettings } from './settings.ts'
import { survivors } from './survivors.ts'

/**
 * Lamport's Fast Paxos. The options are described in settings.ts. If an option is invalid, throws a RangeError that
 * names it.
 */
export const protocol: ProtocolFactory<FastPaxosMessage> = (options) => {
  const settings = parseSettings(options)
  return {
    name: '@synod/consensus-fast-paxos',
    mode: 'fast',
    capabilities: { leader: false, durability: 'quorumDisk' },
    quorums: majorityAndFast,
    survivors,
    // The host passes the result of `quorums` back to the core.
    open: (opened) => FastPaxos.open(opened, opened.quorums as FastQuorums, settings),
  }
}
