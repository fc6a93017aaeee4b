import { bool, bytes, checked, choice, type Codec, list, messages, type NodeId, optional, record, u53 } from '@synod/codec'
import { anyBallot, proposedBallot, slotIndex, type ReportedSlot } from '@synod/consensus/core-parts'
import type { Index } from '@synod/log'
import type { PaxosMessage, ProposedSlot } from './messages.ts'

const indexes = checked(list(slotIndex, 8), ascending)
const proposed = checked(list(record<ProposedSlot>({ index: slotIndex, entry: bytes }), 8 + 4), inOrder)

export function messageCodec(members: readonly NodeId[]): Codec<PaxosMessage> {
  const ballot = proposedBallot(members)
  const reported = checked(record<ReportedSlot>({ index: slotIndex, ballot: anyBallot(members), decided: bool, entry: bytes }), (slot) =>
    slot.ballot.round === 0 && !slot.decided ? 'an accepted slot without its ballot' : undefined,
  )
  const asked = { boot: u53, attempt: u53 }
  const request = { boot: u53, id: u53 }
  const status = { boot: u53, sequence: u53, decidedThrough: u53 }
  return messages<PaxosMessage>('Paxos', {
    prepare: { ballot, scope: choice('suffix', 'slot'), index: slotIndex },
    promise: { ballot, index: slotIndex, decidedThrough: u53, slots: checked(list(reported, 8 + 8 + 1 + 4), inOrder) },
    accept: { ballot, commit: u53, slots: proposed },
    accepted: { ballot, indexes },
    nack: { ballot, index: u53, promised: ballot },
    chosen: { ballot, index: slotIndex },
    decision: { index: slotIndex, entry: bytes },
    ahead: { decidedThrough: u53 },
    preVote: { ...asked, decidedThrough: u53 },
    preVoteReply: { ...asked, granted: bool, decidedThrough: u53, promised: anyBallot(members) },
    heartbeat: { ballot, sequence: u53, commit: u53 },
    heartbeatAck: { ballot, sequence: u53, decidedThrough: u53 },
    commit: { ballot, commit: u53 },
    offer: { ...request, entry: bytes },
    offerReply: { ballot: anyBallot(members), ...request, offered: bool, commit: u53 },
    read: request,
    readReply: { ...request, index: optional(u53) },
    takeOver: { ballot },
    status,
    statusAck: { ...status, high: u53 },
  })
}

function inOrder(slots: readonly { readonly index: Index }[]): string | undefined {
  return ascending(slots.map(({ index }) => index))
}

function ascending(all: readonly Index[]): string | undefined {
  const at = all.findIndex((index, nth) => nth > 0 && all[nth - 1]! >= index)
  return at === -1 ? undefined : `index ${all[at]} after ${all[at - 1]} is out of order`
}
