import { protocol, type FastPaxosMessage } from '@synod/consensus-fast-paxos'
import { wordOf } from '../entries.ts'
import { ballotName, ballotsIn, describeShared, promiseForAll } from './ballots.ts'
import type { MessageDescription, ShownProtocol } from './shown-protocol.ts'

export const fastPaxos: ShownProtocol<FastPaxosMessage> = {
  name: 'Fast Paxos',
  definition: protocol({}),
  hasLeader: false,
  describe,
  voteIn: ballotsIn,
  promiseIn: promiseForAll,
}

function describe(message: FastPaxosMessage): MessageDescription {
  const { kind } = message
  switch (kind) {
    case 'prepare':
      return {
        kind: `prepare ${ballotName(message.ballot)}`,
        text: `Do you promise me ballot ${ballotName(message.ballot)} for slot ${message.index}?`,
      }
    case 'promise':
      return message.accepted.round === 0
        ? { kind, text: 'I promise. I have accepted nothing there.' }
        : { kind, text: `I promise. I have accepted ${wordOf(message.entry)} there.`, entry: message.entry }
    case 'accept':
      return {
        kind: message.ballot.round === 1 ? 'fast accept' : kind,
        text: `Please accept ${wordOf(message.entry)} in slot ${message.index}.`,
        entry: message.entry,
      }
    case 'accepted':
      return { kind, text: `I have accepted slot ${message.index}. It is on my disk.` }
    case 'nack':
      return {
        kind: 'refused',
        text:
          message.promised.round === 1
            ? `No. The proposal of ${message.promised.node} came first.`
            : `No. I have promised ballot ${ballotName(message.promised)}.`,
      }
    case 'chosen':
    case 'decision':
    case 'ahead':
    case 'status':
    case 'statusAck':
      return describeShared(message)
    case 'ask':
      return { kind: 'ask for slot', text: 'We collided a moment ago. Which slot may I use?' }
    case 'grant':
      return { kind: 'grant', text: `Use slot ${message.index}.` }
  }
}
