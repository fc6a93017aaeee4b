import type { ProtocolFactory } from '@synod/consensus'
import { majorityAndFast } from '@synod/consensus/quorums'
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
    open: (opened) => FastPaxos.open(opened, majorityAndFast(opened.members), settings),
  }
}
