import { ByteReader } from '@synod/codec'
import { decodeTerms, protocol, type RaftMessage } from '@synod/consensus-raft'
import { describeSlots, onlyEntry, wordOf } from '../entries.ts'
import type { MessageDescription, ShownProtocol } from './shown-protocol.ts'

export const raft: ShownProtocol<RaftMessage> = {
  name: 'Raft',
  // The shortest timeout that the protocol allows, so that visitors do not wait long for an election.
  definition: protocol({ electionTimeoutMs: 300 }),
  hasLeader: true,
  describe,
  voteIn: ({ header }) => ({ accepted: `term ${decodeTerms(header).term}` }),
  promiseIn: (meta) => {
    const stored = meta.get('term')
    return stored && `term ${new ByteReader(stored).u53()}`
  },
}

function describe(message: RaftMessage): MessageDescription {
  const { kind } = message
  switch (kind) {
    case 'requestVote':
      return message.isPreVote
        ? { kind: 'pre-vote', text: `I cannot hear a leader. Would you vote for me in term ${message.term}?` }
        : { kind: 'request vote', text: `Will you vote for me in term ${message.term}?` }
    case 'vote':
      return { kind, text: message.granted ? 'Yes.' : 'No.' }
    case 'append': {
      const { entries, previous } = message
      if (entries.length === 0) return { kind, text: `Does your log match mine up to slot ${previous}?` }
      const slots = entries.map(({ entry }, at) => ({ index: previous + at + 1, entry }))
      return { kind, text: `Please add ${describeSlots(slots)}.`, entry: onlyEntry(slots) }
    }
    case 'appended':
      return { kind, text: `My log matches yours up to slot ${message.match}. It is on my disk.` }
    case 'conflict':
      return { kind, text: `My log differs. Please continue from slot ${message.hint}.` }
    case 'heartbeat':
      return { kind, text: `I am the leader of term ${message.term}, and alive.`, isRoutine: true }
    case 'heartbeatAck':
      return { kind, text: 'I hear you.', isRoutine: true }
    case 'commit':
      return { kind, text: `Everything up to slot ${message.commit} is decided.` }
    case 'outdated':
      return { kind, text: `There is a newer term, ${message.term}.` }
    case 'takeOver':
      return { kind: 'take over', text: 'Please take over as the leader.' }
    case 'request':
      return message.entry === undefined
        ? { kind: 'read', text: 'Up to which slot must I read?' }
        : { kind: 'offer', text: `You are the leader: please get ${wordOf(message.entry)} decided.`, entry: message.entry }
    case 'answer':
      return { kind, text: message.index === undefined ? 'I cannot tell.' : `It is decided in slot ${message.index}.` }
  }
}
