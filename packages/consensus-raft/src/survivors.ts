import type { StoredHeader, SurvivorRules } from '@synod/log'
import { decodeTerms } from './raft-log.ts'

const termOf = (slot: StoredHeader | undefined): number => (slot === undefined ? 0 : decodeTerms(slot.header).term)

/**
 * Applies the election restriction (Raft paper, section 5.4.1) to the surviving nodes. Among the logs whose last entry
 * has the highest term, it picks the longest. That log contains every committed entry that any survivor has. Entries of
 * different logs must not be mixed, because a higher term at one index proves nothing about the entries before it.
 */
export const survivors: SurvivorRules = {
  vote: (header) => `${decodeTerms(header).term}`,
  mayBeChosen({ decided, stored }) {
    const decidedTerm = decided.header === undefined ? 0 : decodeTerms(decided.header).term
    // Leave out any log whose entry at the decided index differs from the decided entry. Its later entries can never be
    // decided.
    const logs = [...stored].filter(
      ([, slots]) => decided.index === 0 || termOf(slots.find(({ index }) => index === decided.index)) === decidedTerm,
    )
    const [best] = logs.toSorted(
      ([, left], [, right]) =>
        /* @fault forced-end-takes-the-longest-log */ termOf(right.at(-1)) - termOf(left.at(-1)) || right.length - left.length,
    )
    if (best === undefined) return []
    const [node, slots] = best
    return slots.filter(({ index }) => index > decided.index).map(({ index }) => ({ node, index }))
  },
}
