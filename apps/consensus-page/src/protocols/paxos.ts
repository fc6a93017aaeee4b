import { protocol, type PaxosMessage } from '@synod/consensus-paxos'
import { describeSlots, onlyEntry, wordOf } from '../entries.ts'
import { ballotName, ballotsIn, describeShared, promiseForAll } from './ballots.ts'
import type { MessageDescription, ShownProtocol } from './shown-protocol.ts'

export const basicPaxos: ShownProtocol<PaxosMessage> = {
  name: 'Basic Paxos',
  definition: protocol({ mode: 'basic' }),
  hasLeader: false,
  describe,
  voteIn: ballotsIn,
  promiseIn: promiseForAll,
}

export const multiPaxos: ShownProtocol<PaxosMessage> = {
  ...basicPaxos,
  name: 'Multi-Paxos',
  // The shortest timeout that the protocol allows, so that visitors do not wait long for an election.
  definition: protocol({ mode: 'multi', electionTimeoutMs: 300 }),
  hasLeader: true,
}

function describe(message: PaxosMessage): MessageDescription {
  const { kind } = message
  switch (kind) {
    case 'prepare':
      return {
        kind: `prepare ${ballotName(message.ballot)}`,
        text:
          message.scope === 'slot'
            ? `Do you promise me ballot ${ballotName(message.ballot)} for slot ${message.index}?`
            : `Do you promise me ballot ${ballotName(message.ballot)} for slot ${message.index} and all later ones?`,
      }
    case 'promise':
      return message.slots.length === 0
        ? { kind, text: 'I promise. I have accepted nothing there.' }
        : { kind, text: `I promise. I have accepted ${describeSlots(message.slots)}.`, entry: onlyEntry(message.slots) }
    case 'accept':
      return { kind, text: `Please accept ${describeSlots(message.slots)}.`, entry: onlyEntry(message.slots) }
    case 'accepted':
      return { kind, text: `I have accepted slot ${message.indexes.join(', ')}. It is on my disk.` }
    case 'nack':
      return { kind: 'refused', text: `No. I have promised ballot ${ballotName(message.promised)}.` }
    case 'preVote':
      return { kind: 'pre-vote', text: 'I cannot hear a leader. Can you?' }
    case 'preVoteReply':
      return {
        kind: 'pre-vote',
        text: message.granted ? 'I cannot hear one either. Go ahead.' : 'I still hear one, or your log is behind.',
      }
    case 'heartbeat':
      return { kind, text: 'I am the leader, and alive.', isRoutine: true }
    case 'heartbeatAck':
      return { kind, text: 'I hear you.', isRoutine: true }
    case 'commit':
      return { kind, text: `Everything up to slot ${message.commit} is decided.` }
    case 'offer':
      return { kind, text: `You are the leader: please get ${wordOf(message.entry)} decided.`, entry: message.entry }
    case 'offerReply':
      return { kind: 'answer', text: message.offered ? 'Your entry is decided.' : 'I cannot get your entry decided.' }
    case 'read':
      return { kind, text: 'Up to which slot must I read?' }
    case 'readReply':
      return { kind: 'answer', text: message.index === undefined ? 'I cannot tell.' : `Up to slot ${message.index}.` }
    case 'takeOver':
      return { kind: 'take over', text: 'Please take over as the leader.' }
    case 'chosen':
    case 'decision':
    case 'ahead':
    case 'status':
    case 'statusAck':
      return describeShared(message)
  }
}
