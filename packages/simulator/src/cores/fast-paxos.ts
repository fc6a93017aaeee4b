import type { FastPaxosMessage } from '@synod/consensus-fast-paxos'
import { neverMs, roundText, withoutTimes, type ExploredCore } from '../explorer/explored-core.ts'
import type { Dice } from '../world/dice.ts'
import type { Core, CoreOptions } from './core.ts'

/** These bounds allow two classic rounds. The fast round is always explored, and does not count towards that limit. */
const explored: ExploredCore<FastPaxosMessage> = {
  bounds: { nodes: 4, proposers: 2, values: 2, ballots: 2, rounds: 2, slots: 1 },
  options: {
    heartbeatMs: 100_000,
    fastTimeoutMs: 100_000,
    electionTimeoutMs: neverMs,
    // This timeout can grow to eight times its initial value. Even at that length, it still expires during one of the
    // explorer's wait steps, which advance the node's clock by `waitMs`.
    retransmitMs: 50_000,
    offerTimeoutMs: neverMs,
    readTimeoutMs: neverMs,
  },
  hasLeader: false,
  learnsHeaders: false,
  greetings: (boot) => [{ kind: 'statusAck', boot, sequence: 1, decidedThrough: 0, high: 0 }],
  carry(message, slots) {
    // Refusals are dropped. After a timeout, the node would take the same action anyway, and a refusal only makes it
    // act sooner.
    const isOfRound = message.kind === 'prepare' || message.kind === 'promise' || message.kind === 'accept' || message.kind === 'accepted'
    return isOfRound && message.index <= slots ? 'sent' : 'lost'
  },
  roundOf: (message) => (message.kind === 'prepare' ? roundText(message.ballot) : undefined),
  // Ignore the fields that only affect how long a node waits. `missing` determines when the node closes slots that
  // other nodes left open. `waitMs` is how long a round waits. `lost` counts the attempts that were lost to other
  // nodes.
  timeless: (digest) => withoutTimes(digest).replaceAll(/\bmissing:Map\{[^{}]*\}|\b(?:lost|waitMs):\d+/g, ''),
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

function drawOptions(dice: Dice): CoreOptions {
  const options: Record<string, number> = {}
  if (dice.chance(0.3)) {
    options['heartbeatMs'] = dice.whole(40, 200)
    options['electionTimeoutMs'] = dice.whole(600, 1_500)
  }
  if (dice.chance(0.3)) options['fastTimeoutMs'] = dice.whole(10, 400)
  if (dice.chance(0.3)) options['windowMax'] = options['heldMax'] = dice.whole(2, 64)
  if (dice.chance(0.2)) options['repairsMax'] = dice.whole(1, 4)
  if (dice.chance(0.2)) options['offerTimeoutMs'] = dice.whole(300, 5_000)
  return options
}
