import type { RaftMessage } from '@synod/consensus-raft'
import { neverMs, withoutTimes, type ExploredCore } from '../explorer/explored-core.ts'
import type { Random } from '../world/random.ts'
import { drawElectionOptions, type Core, type CoreOptions } from './core.ts'

/**
 * How the explorer runs Raft. It offers no values to the nodes, because it explores only one slot, and a leader fills
 * that slot with its no-op. Agreement can still fail, because the no-ops of different terms are different decisions.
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

function drawOptions(random: Random): CoreOptions {
  const options = drawElectionOptions(random)
  if (random.chance(0.3)) options['windowMax'] = random.integer(2, 64)
  if (random.chance(0.2)) options['messageBytesMax'] = random.integer(500, 5_000)
  if (random.chance(0.2)) options['offerTimeoutMs'] = random.integer(300, 5_000)
  return options
}
