/**
 * Events are found by terms: their type, the category of their stream, and each of their tags. A term is the first 16
 * bytes of SHA-256(kind byte, text as UTF-8). So all terms have the same length, and no table is needed to map texts to
 * terms. It would take 2^64 attempts to find two texts with the same term. In memory, a term is a string of 16
 * characters, one per byte, because such strings are the fastest keys for a Map.
 */
import { hash } from 'node:crypto'
import type { Bytes } from '@synod/codec'

export type Term = string

export const termBytes = 16

export type TermKind = 'type' | 'category' | 'tag'

const kindBytes: Readonly<Record<TermKind, number>> = { type: 1, category: 2, tag: 3 }
/**
 * A reusable buffer for the hash input: the kind byte, followed by the text. A text that does not fit gets a buffer of
 * its own.
 */
const scratch = Buffer.alloc(4096)

export function termOf(kind: TermKind, text: string): Term {
  const bytes = Buffer.from(text)
  return termOfBytes(kind, bytes, 0, bytes.length)
}

/** Like `termOf`, but for a text that is given as bytes. Bytes that are not valid UTF-8 have a term too. */
export function termOfBytes(kind: TermKind, bytes: Bytes, from: number, length: number): Term {
  const hashed = length < scratch.length ? scratch.subarray(0, 1 + length) : Buffer.alloc(1 + length)
  hashed[0] = kindBytes[kind]
  hashed.set(bytes.subarray(from, from + length), 1)
  return hash('sha256', hashed, 'binary').slice(0, termBytes)
}

/** Returns the four bytes of a term that begin at the offset `at`, as an unsigned integer. */
export function wordOf(term: Term, at: number): number {
  return ((term.charCodeAt(at) << 24) | (term.charCodeAt(at + 1) << 16) | (term.charCodeAt(at + 2) << 8) | term.charCodeAt(at + 3)) >>> 0
}
