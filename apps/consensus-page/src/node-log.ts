/**
 * The log of a node as the page shows it: for each slot, what the node has on disk and whether it knows the decision.
 */
import type { Bytes } from '@synod/codec'
import type { LabNode } from '@synod/consensus/lab'
import type { Index } from '@synod/log'
import type { ShownProtocol } from './protocols/index.ts'

export interface ShownSlot {
  readonly index: Index
  readonly state: 'empty' | 'promised' | 'accepted' | 'decided'
  /** The entry, if the node has one. */
  readonly entry?: Bytes | undefined
  /** The ballot or term of the promise or of the accepted entry. */
  readonly ballot?: string | undefined
}

/** Returns the slots from 1 to the last one for which the node has stored anything. */
export function logOf(node: LabNode<unknown>, protocol: ShownProtocol<unknown>): readonly ShownSlot[] {
  const last = Math.max(0, ...node.slots.keys())
  return Array.from({ length: last }, (_, at) => slotOf(node, at + 1, protocol))
}

function slotOf(node: LabNode<unknown>, index: Index, protocol: ShownProtocol<unknown>): ShownSlot {
  const slot = node.slots.get(index)
  if (slot === undefined) return { index, state: 'empty' }
  const { entry } = slot
  const { promised, accepted } = protocol.voteIn(slot, node.quorums.members)
  if (node.knows(index)) return { index, state: 'decided', entry, ballot: accepted }
  return accepted === undefined ? { index, state: 'promised', ballot: promised } : { index, state: 'accepted', entry, ballot: accepted }
}
