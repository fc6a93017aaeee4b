import type { FastPaxosMessage } from '@synod/consensus-fast-paxos'
import { neverMs, withoutTimes, type ExploredCore } from '../explorer/explored-core.ts'
import { ballotText } from '../specification/ballot.ts'
import type { Random } from '../world/random.ts'
import { drawElectionOptions, type Core, type CoreOptions } from './core.ts'

/** These bounds allow two classic rounds. The fast round is always explored, and does not count towards that limit. */
const explored: ExploredCore<FastPaxosMessage> = {
  bounds: { nodes: 4, proposers: 2, values: 2, ballots: 2, rounds: 2, slots: 1 },
  options: {
    heartbeatMs: 100_000,
    fastTimeoutMs: 100_000,
    electionTimeoutMs: neverMs,
    // The explorer lets timeouts expire by advancing a node's clock by `waitMs`. The retransmission timeout can grow to
    // eight times `retransmitMs`, and must still fit within `waitMs`.
    retransmitMs: 50_000,
    offerTimeoutMs: neverMs,
    readTimeoutMs: neverMs,
  },
  hasLeader: false,
  learnsHeaders: false,
  greetings: (boot) => [{ kind: 'statusAck', boot, sequence: 1, decidedThrough: 0, high: 0 }],
  classify(message, slots) {
    // Deliver only the messages of a round. Refusals (`nack`) can be dropped, because a node that gets no refusal does
    // the same thing after a timeout.
    const isOfRound = message.kind === 'prepare' || message.kind === 'promise' || message.kind === 'accept' || message.kind === 'accepted'
    return isOfRound && message.index <= slots ? 'sent' : 'lost'
  },
  roundOf: (message) => (message.kind === 'prepare' ? ballotText(message.ballot) : undefined),
  // Ignore the fields that only affect how long a node waits: `missing` (when to close the slots that other nodes left
  // open), `waitMs` (how long a round waits) and `lost` (how many attempts the node lost to other nodes).
  normalizeDigest: (digest) => withoutTimes(digest).replaceAll(/\bmissing:Map\{[^{}]*\}|\b(?:lost|waitMs):\d+/g, ''),
}

export const fastPaxos: Core<'fast'> = {
  name: 'fast',
  package: '@synod/consensus-fast-paxos',
  isReplayed: false,
  drawOptions,
  load: async () => {
    const { protocol } = await import('@synod/consensus-fast-paxos')
    return protocol
  },
  explored,
}

function drawOptions(random: Random): CoreOptions {
  const options = drawElectionOptions(random)
  if (random.chance(0.3)) options['fastTimeoutMs'] = random.integer(10, 400)
  if (random.chance(0.3)) options['windowMax'] = options['heldMax'] = random.integer(2, 64)
  if (random.chance(0.2)) options['repairsMax'] = random.integer(1, 4)
  if (random.chance(0.2)) options['offerTimeoutMs'] = random.integer(300, 5_000)
  return options
}
