import { bytesToHex, type Bytes, type NodeId } from '@synod/codec'
import type { HeldEntry, Index, StoredHeader, SurvivorRules } from '@synod/log'
import { decodeHeader } from './entry-header.ts'

/** Nodes that have read the same entries so far, with the slots that each has in its store. */
type Readers = readonly (readonly [NodeId, readonly StoredHeader[]])[]

const chainOf = (header: Bytes): string => bytesToHex(decodeHeader(header).chain)

/**
 * Selects the entries to keep when an epoch is ended by force. All nodes read the same stream, so their entries differ
 * only if the stream has lost messages and received others in their place. The surviving nodes are grouped by the
 * entries they have, and the result begins with the entries of the largest group. If a smaller group has different
 * entries that may have been acknowledged, they are added at the end. An acknowledgement needs a majority, so this
 * applies only if the smaller group and the lost nodes together form a majority.
 */
export const survivors: SurvivorRules = {
  vote: chainOf,
  mayBeChosen({ voters, decided, stored }) {
    const lost = voters.length - stored.size
    const mayBeMajority = (readers: Readers): boolean => (readers.length + lost) * 2 > voters.length
    const decidedChain = decided.header && chainOf(decided.header)
    const agreeing = [...stored].filter(
      ([, slots]) => decided.index === 0 || slots.some((slot) => slot.index === decided.index && chainOf(slot.header) === decidedChain),
    )
    const entries: HeldEntry[] = []
    const orders: { readers: Readers; index: Index }[] = [{ readers: agreeing, index: decided.index + 1 }]
    for (const order of orders) {
      for (let { readers, index } = order; ; index++) {
        const [most, ...others] = byChain(readers, index)
        if (most === undefined) break
        entries.push({ node: most[0]![0], index })
        orders.push(...others.filter(mayBeMajority).map((others) => ({ readers: others, index })))
        readers = most
      }
    }
    return entries
  },
}

/**
 * Groups the nodes that have an entry at the index. Nodes in the same group have read the same entries up to that
 * index. The largest group comes first.
 */
function byChain(readers: Readers, index: Index): readonly Readers[] {
  const groups = new Map<string, Readers>()
  for (const reader of readers) {
    const [, slots] = reader
    // Indexes have no gaps, so the slot's position in the array can be computed from its index.
    const slot = slots[index - (slots[0]?.index ?? index)]
    if (slot !== undefined) groups.set(chainOf(slot.header), [...(groups.get(chainOf(slot.header)) ?? []), reader])
  }
  return [...groups.values()].toSorted((left, right) => right.length - left.length)
}
