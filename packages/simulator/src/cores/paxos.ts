/** Basic Paxos and Multi-Paxos. */
import type { PaxosMessage } from '@synod/consensus-paxos'
import { neverMs, withoutTimes, type ExploredCore, type SpecifiedSteps } from '../explorer/explored-core.ts'
import { ballotText, sameBallot } from '../specification/ballot.ts'
import type { Random } from '../world/random.ts'
import { drawElectionOptions, type Core, type CoreOptions } from './core.ts'

const noTimeouts = { retransmitMs: neverMs, offerTimeoutMs: neverMs, readTimeoutMs: neverMs }

/**
 * The parts of a digest that are ignored when node states are compared. Fetches are ignored because the explorer lets
 * any node learn any decision at any time. Pre-votes are ignored because the explorer always grants them.
 */
const fetchesAndPreVotes = /\b(?:fetchedTo|target|seenThrough|attempt):\d+|\bpeer:"\w+"|\bgrants:Set\{[^{}]*\}/g

/**
 * Loads `paxos-steps.ts` lazily. That module imports the core's package, which must not be loaded before faults are
 * planted (see `Core.load`).
 */
const specified = (hasNoops: boolean) => async (): Promise<SpecifiedSteps<PaxosMessage>> =>
  (await import('../explorer/paxos-steps.ts')).paxosSteps(hasNoops)

const explored: Record<'basic' | 'multi', ExploredCore<PaxosMessage>> = {
  basic: {
    bounds: { nodes: 3, proposers: 2, values: 2, ballots: 2, rounds: 2, slots: 1 },
    options: { mode: 'basic', heartbeatMs: 100_000, electionTimeoutMs: neverMs, ...noTimeouts },
    hasLeader: false,
    learnsHeaders: false,
    greetings: (boot) => [{ kind: 'statusAck', boot, sequence: 1, decidedThrough: 0, high: 0 }],
    classify,
    roundOf,
    // Ignore `lost`, the number of attempts that were lost to another proposer. It only affects how long the node
    // waits.
    normalizeDigest: (digest) => withoutTimes(digest).replaceAll(/\blost:\d+/g, ''),
    specified: specified(false),
  },
  multi: {
    bounds: { nodes: 3, proposers: 2, values: 2, ballots: 2, rounds: 1, slots: 1 },
    options: { mode: 'multi', heartbeatMs: 10_000, electionTimeoutMs: 100_000, ...noTimeouts },
    hasLeader: true,
    learnsHeaders: false,
    greetings: () => [],
    classify(message, slots) {
      if (message.kind === 'preVote') {
        const { boot, attempt } = message
        return [{ kind: 'preVoteReply', boot, attempt, granted: true, promised: { round: 0, node: '', boot: 0 }, decidedThrough: 0 }]
      }
      // Do not continue from a step in which a leader or candidate acts on a slot beyond the explored range. Simply
      // dropping the message would be wrong, because the step can affect the explored slots too. For example, the
      // promise that a candidate writes covers every slot.
      const isOutOfBounds =
        (message.kind === 'prepare' && message.index > slots) ||
        (message.kind === 'accept' && message.slots.some(({ index }) => index > slots))
      return isOutOfBounds ? 'beyond' : message.kind === 'commit' ? 'sent' : classify(message, slots)
    },
    roundOf,
    normalizeDigest: (digest) => withoutTimes(digest).replaceAll(fetchesAndPreVotes, ''),
    specified: specified(true),
  },
}

function classify(message: PaxosMessage, slots: number): 'sent' | 'refusal' | 'lost' {
  switch (message.kind) {
    case 'prepare':
      return message.index <= slots ? 'sent' : 'lost'
    case 'promise': {
      // Drop a promise for ballot b if it reports a vote in ballot b. That vote shows that phase 1 of b has already
      // finished, so the proposer would ignore the promise.
      const isLate = message.slots.some(({ ballot }) => sameBallot(ballot, message.ballot))
      return message.index <= slots && !isLate ? 'sent' : 'lost'
    }
    case 'nack':
      return message.index <= slots ? 'refusal' : 'lost'
    case 'accept':
      return message.slots.every(({ index }) => index <= slots) ? 'sent' : 'lost'
    case 'accepted':
      return message.indexes.every((index) => index <= slots) ? 'sent' : 'lost'
    default:
      return 'lost'
  }
}

function roundOf(message: PaxosMessage): string | undefined {
  return message.kind === 'prepare' ? ballotText(message.ballot) : undefined
}

export const basic = paxos('basic')
export const multi = paxos('multi')

function paxos<Mode extends 'basic' | 'multi'>(mode: Mode): Core<Mode> {
  return {
    name: mode,
    package: '@synod/consensus-paxos',
    isReplayed: true,
    drawOptions: (random) => ({ mode, ...drawOptions(random) }),
    load: async () => {
      const { protocol } = await import('@synod/consensus-paxos')
      return (options, environment) => environment?.recorder.watch(protocol(options)) ?? protocol(options)
    },
    explored: explored[mode],
  }
}

function drawOptions(random: Random): CoreOptions {
  const options = drawElectionOptions(random)
  if (random.chance(0.3)) options['windowMax'] = options['heldMax'] = random.integer(2, 64)
  if (random.chance(0.2)) options['farBehindMax'] = random.integer(1, 50)
  if (random.chance(0.2)) options['messageBytesMax'] = random.integer(500, 5_000)
  if (random.chance(0.2)) options['repairsMax'] = random.integer(1, 4)
  if (random.chance(0.2)) options['offerTimeoutMs'] = random.integer(300, 5_000)
  return options
}
