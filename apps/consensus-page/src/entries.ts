/** The entries that visitors propose. Each entry consists of a word and a unique value. */
import { bytesEqual, type Bytes } from '@synod/codec'
import { noop } from '@synod/consensus/lab'

/** The words that the page proposes, in this order. The style sheet has a colour for each. */
export const words = ['tea', 'rice', 'plum', 'salt', 'mint', 'bread', 'fig', 'milk'] as const

const [encoder, decoder] = [new TextEncoder(), new TextDecoder()]

/**
 * Encodes a word as an entry. In production, an entry is made unique by the node, its boot and a number. Here, `unique`
 * serves that purpose.
 */
export function entryOf(word: string, unique: string): Bytes {
  return encoder.encode(`${word}\n${unique}`)
}

export function wordOf(entry: Bytes): string {
  return bytesEqual(entry, noop) ? 'no-op' : decoder.decode(entry).split('\n', 1)[0]!
}

/** Lists entries with their slots, such as `tea in slot 1, rice in slot 2`. */
export function describeSlots(slots: readonly { readonly index: number; readonly entry: Bytes }[]): string {
  return slots.map(({ index, entry }) => `${wordOf(entry)} in slot ${index}`).join(', ')
}

export function onlyEntry(slots: readonly { readonly entry: Bytes }[]): Bytes | undefined {
  return slots.length === 1 ? slots[0]!.entry : undefined
}

/** Returns the word for the next proposal: the one that has not been used for the longest time. */
export function nextWord(proposals: readonly { readonly entry: Bytes }[]): string {
  const used = proposals.map(({ entry }) => wordOf(entry))
  return words.toSorted((one, other) => used.lastIndexOf(one) - used.lastIndexOf(other))[0]!
}
