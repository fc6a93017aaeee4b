/** Code that Paxos and Fast Paxos share. It handles ballots, the store rows that contain ballots, and messages. */
import { ByteReader, type Bytes, type NodeId } from '@synod/codec'
import { anyBallot, decodeSlotHeader, type Ballot } from '@synod/consensus/core-parts'
import type { StoredSlot } from '@synod/log'
import type { FastPaxosMessage } from '@synod/consensus-fast-paxos'
import { wordOf } from '../entries.ts'
import type { MessageDescription, Vote } from './shown-protocol.ts'

/** Formats a ballot as `round.node`. The boot is appended only if the node has been restarted. */
export function ballotName({ round, node, boot }: Ballot): string {
  return boot > 1 ? `${round}.${node}.${boot}` : `${round}.${node}`
}

const nameIfAny = (ballot: Ballot): string | undefined => (ballot.round === 0 ? undefined : ballotName(ballot))

export function ballotsIn(slot: StoredSlot, members: readonly NodeId[]): Vote {
  const { promised, accepted } = decodeSlotHeader(slot.header, members)
  return { promised: nameIfAny(promised), accepted: nameIfAny(accepted) }
}

/** Returns the text for the node's promise that covers all slots, or undefined if there is no such promise. */
export function promiseForAll(meta: ReadonlyMap<string, Bytes>, members: readonly NodeId[]): string | undefined {
  const stored = meta.get('promised')
  const promised = stored && nameIfAny(anyBallot(members).read(new ByteReader(stored)))
  return promised && `promised ${promised}`
}

/** The messages that have the same form in Paxos and Fast Paxos. */
type SharedMessage = Extract<FastPaxosMessage, { kind: 'chosen' | 'decision' | 'ahead' | 'status' | 'statusAck' }>

export function describeShared(message: SharedMessage): MessageDescription {
  const { kind } = message
  switch (kind) {
    case 'chosen':
      return { kind, text: `Slot ${message.index} is decided: what you accepted in ballot ${ballotName(message.ballot)}.` }
    case 'decision':
      return { kind, text: `Slot ${message.index} is decided: ${wordOf(message.entry)}.`, entry: message.entry }
    case 'ahead':
      return { kind, text: `I know all decisions up to slot ${message.decidedThrough}.` }
    case 'status':
      return { kind, text: `I am alive, and know all decisions up to slot ${message.decidedThrough}.`, isRoutine: true }
    case 'statusAck':
      return { kind: 'status', text: 'I am alive too.', isRoutine: true }
  }
}
