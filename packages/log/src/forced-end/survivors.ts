/**
 * The rules for recovering the entries of an epoch that has lost its quorum. The remaining voters, the survivors, may
 * not know which entries were decided last. But an acknowledged entry is in the store of every voter that accepted it.
 * The protocol has to work out which of the accepted entries may have been chosen. It cannot run a round without a
 * quorum, so it relies on the contents of the stores alone.
 */
import type { Bytes, NodeId } from '@synod/codec'
import type { StoredSlot } from '../log-store.ts'
import type { Index } from '../slot.ts'

export type StoredHeader = Omit<StoredSlot, 'entry'>

export interface Survivors {
  /** All voters of the epoch, including those that are lost. */
  readonly voters: readonly NodeId[]
  /**
   * The last index that any survivor has applied, and its header. Everything up to this index is decided. Index 0 has
   * no header.
   */
  readonly decided: { readonly index: Index; readonly header?: Bytes }
  /** The slots in the store of each survivor, starting at the decided index, in ascending order. */
  readonly stored: ReadonlyMap<NodeId, readonly StoredHeader[]>
}

/** An entry in the store of a survivor. */
export interface HeldEntry {
  readonly node: NodeId
  readonly index: Index
}

/** The pure functions that a protocol provides for ending an epoch by force. */
export interface SurvivorRules {
  /**
   * Extracts the vote from a stored header, as a string. The string changes if the node votes again at that index.
   * Returns undefined if the node has not voted at that index.
   */
  vote(header: Bytes, voters: readonly NodeId[]): string | undefined
  /**
   * Returns the entries that follow the decided ones, in order. For each index, this is the entry that may have been
   * chosen there, or undefined if no survivor has one. Sometimes an index has several candidates, and the votes do not
   * show which one was chosen. In that case, one candidate keeps the index and the rest are added at the end, so that
   * none is lost.
   */
  mayBeChosen(survivors: Survivors): readonly (HeldEntry | undefined)[]
}

/**
 * The rules for a protocol in which a single sequencer orders all entries. Each store has a prefix of that order, so
 * the longest store has everything.
 */
export const longestStore: SurvivorRules = {
  vote: () => 'stored',
  mayBeChosen({ decided, stored }) {
    const [longest] = [...stored].toSorted(([, left], [, right]) => (right.at(-1)?.index ?? 0) - (left.at(-1)?.index ?? 0))
    if (longest === undefined) return []
    const [node, slots] = longest
    return slots.filter(({ index }) => index > decided.index).map(({ index }) => ({ node, index }))
  },
}
