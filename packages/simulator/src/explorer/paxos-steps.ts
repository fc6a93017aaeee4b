/**
 * Translates the writes and messages of a Paxos core into events of the specification, and checks that the core follows
 * the rules for disk writes.
 */
import { bytesEqual, type Bytes } from '@synod/codec'
import { decodeSlotHeader, type Ballot, type PaxosMessage } from '@synod/consensus-paxos'
import type { StoreOperation } from '@synod/log'
import { ballotText, compareBallots, sameBallot } from '../specification/ballot.ts'
import { eventsOfMessage, eventsOfWrite, type SpecificationEvent } from '../specification/specification-event.ts'
import type { SpecifiedNode, SpecifiedSteps } from './explored-core.ts'

export const paxosSteps = (hasNoops: boolean): SpecifiedSteps<PaxosMessage> => ({
  hasNoops,
  written(node, operations) {
    for (const operation of operations) {
      const broken = operation.op === 'slot' ? slotRegression(node, operation) : undefined
      if (broken !== undefined) return broken
    }
    return eventsOfWrite(node.id, operations, node.members)
  },
  sent(node, message) {
    switch (message.kind) {
      case 'prepare':
      case 'accept':
        return eventsOfMessage(node.id, message)
      case 'promise':
        return isPromised(node, message.ballot, message.index)
          ? []
          : `its promise ${ballotText(message.ballot)} leaves before it is on disk`
      case 'accepted':
        return eventsOfVotes(node, message)
      default:
        return []
    }
  },
})

/**
 * Checks a write to a slot, and returns a description of the problem if it breaks one of these rules. A decided entry
 * must not be replaced. Before the decision, the promised ballot must not decrease, and the accepted ballot and entry
 * may only change in a vote. A vote is a write in which the accepted ballot equals the promised ballot and has not
 * decreased. These rules ensure that the disk always agrees with the acceptor in the model.
 */
function slotRegression(
  { disk, members }: SpecifiedNode,
  { index, header, entry }: Extract<StoreOperation, { op: 'slot' }>,
): string | undefined {
  const before = disk.slots.get(index)
  if (before === undefined) return undefined
  const [was, is] = [decodeSlotHeader(before.header, members), decodeSlotHeader(header, members)]
  if (was.decided && !bytesEqual(before.entry, entry)) return `it overwrites the decision of slot ${index}`
  if (is.decided) return undefined
  if (compareBallots(is.promised, was.promised) < 0)
    return `its promise on disk falls from ${ballotText(was.promised)} to ${ballotText(is.promised)}`
  const isKept = sameBallot(is.accepted, was.accepted) && bytesEqual(before.entry, entry)
  if (!isKept && !(sameBallot(is.accepted, is.promised) && compareBallots(is.accepted, was.accepted) >= 0))
    return `its vote on disk for slot ${index} changes from ${ballotText(was.accepted)} to ${ballotText(is.accepted)} without a vote`
  return undefined
}

/** True if the promise is on disk, either as a promise that covers every slot or as a promise for this slot. */
function isPromised({ id, members, disk }: SpecifiedNode, ballot: Ballot, index: number): boolean {
  const meta = [...disk.meta].map(([key, value]: [string, Bytes]) => ({ op: 'meta', epoch: 1, key, value }) as const)
  const held = disk.slots.get(index)
  const promises = [
    ...eventsOfWrite(id, meta, members).flatMap((event) => (event.kind === '1b' ? [event.ballot] : [])),
    ...(held === undefined ? [] : [decodeSlotHeader(held.header, members).promised]),
  ]
  return promises.some((promised) => compareBallots(promised, ballot) >= 0)
}

/**
 * Returns a specification event for each vote that is in the message but not on disk. A node may send such a vote only
 * if it knows the slot's decision. The vote is then harmless, because any higher ballot must have the decided value. If
 * the node does not know the decision, this function returns an error message instead.
 */
function eventsOfVotes(
  node: SpecifiedNode,
  { ballot, indexes }: Extract<PaxosMessage, { kind: 'accepted' }>,
): SpecificationEvent[] | string {
  const events: SpecificationEvent[] = []
  for (const index of indexes) {
    const held = node.disk.slots.get(index)
    if (held !== undefined && sameBallot(decodeSlotHeader(held.header, node.members).accepted, ballot)) continue
    if (!node.knows(index)) return `its vote for slot ${index} under ${ballotText(ballot)} leaves before it is on disk`
    events.push({ kind: 'says2b', node: node.id, ballot, index })
  }
  return events
}
