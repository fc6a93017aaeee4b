import type { RaftMessage } from '@synod/consensus-raft'
import { neverMs, withoutTimes, type ExploredCore } from '../explorer/explored-core.ts'
import type { Dice } from '../world/dice.ts'
import { drawElectionOptions, type Core, type CoreOptions } from './core.ts'

/**
 * How the explorer runs Raft. It offers no values to the nodes, because it explores only one slot, and a leader fills
 * that slot with its no-op.
 */
const explored: ExploredCore<RaftMessage> = {
  bounds: { nodes: 3, proposers: 2, values: 0, ballots: 2, rounds: 2, slots: 1 },
  options: { heartbeatMs: 10_000, electionTimeoutMs: 100_000, retransmitMs: neverMs, offerTimeoutMs: neverMs, readTimeoutMs: neverMs },
  hasLeader: true,
  learnsHeaders: true,
  greetings: () => [],
  classify(message, slots) {
    switch (message.kind) {
      case 'requestVote': {
        const { boot, attempt, isPreVote } = message
        return isPreVote ? [{ kind: 'vote', term: 0, boot, attempt, granted: true, decidedThrough: 0 }] : 'sent'
      }
      case 'vote':
      case 'conflict':
        return 'sent'
      case 'append':
        return message.previous + message.entries.length <= slots ? 'sent' : 'lost'
      case 'appended':
        return message.match <= slots ? 'sent' : 'lost'
      default:
        return 'lost'
    }
  },
  roundOf: (message, from) => (message.kind === 'requestVote' ? `${message.term} ${from} ${message.boot}` : undefined),
  normalizeDigest: withoutTimes,
}

export const raft: Core<'raft'> = {
  name: 'raft',
  package: '@synod/consensus-raft',
  isReplayed: false,
  drawOptions,
  load: async () => {
    const { protocol } = await import('@synod/consensus-raft')
    return protocol
  },
  explored,
}

function drawOptions(dice: Dice): CoreOptions {
  const options = drawElectionOptions(dice)
  if (dice.chance(0.3)) options['windowMax'] = dice.whole(2, 64)
  if (dice.chance(0.2)) options['messageBytesMax'] = dice.whole(500, 5_000)
  if (dice.chance(0.2)) options['offerTimeoutMs'] = dice.whole(300, 5_000)
  return options
}
