/**
 * The whole state of a core is one tree of plain data: objects, arrays, Maps, Sets, numbers, strings, and immutable
 * Bytes. So a core can be forked by copying the tree. Serialising the tree as text gives the core's digest, which
 * captures the entire state.
 */
import { type Bytes, bytesToHex, type NodeId } from '@synod/codec'

const keysWithoutNodeIds = new Set(['kind', 'scope', 'role'])

/**
 * Returns a deep copy. Byte arrays never change, so they are shared with the original, unless `bytesFor` is given to
 * replace them.
 */
export function copyOf<T>(value: T, bytesFor?: (bytes: Bytes) => Bytes): T
export function copyOf(value: unknown, bytesFor?: (bytes: Bytes) => Bytes): unknown {
  if (typeof value !== 'object' || value === null) return value
  if (value instanceof Uint8Array) return bytesFor === undefined ? value : bytesFor(value)
  if (Array.isArray(value)) return value.map((item: unknown) => copyOf(item, bytesFor))
  if (value instanceof Map)
    return new Map([...value].map(([key, item]) => [copyOf<unknown>(key, bytesFor), copyOf<unknown>(item, bytesFor)]))
  if (value instanceof Set) return new Set([...value].map((item: unknown) => copyOf(item, bytesFor)))
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, copyOf<unknown>(item, bytesFor)]))
}

/** Returns the digest of a core: its state as text, with each member's id mapped through `rename`. */
export function digestOf(state: unknown, members: readonly NodeId[], rename: (node: NodeId) => NodeId = (node) => node): string {
  const names = new Set(members)
  return canonicalText(state, (text) => (names.has(text) ? rename(text) : text))
}

/**
 * Returns the same text for equal data, no matter in which order Maps, Sets and objects were filled. `rename` is called
 * with every string that may be a node id. The fields `kind`, `scope` and `role` never contain a node id.
 */
export function canonicalText(value: unknown, rename: (text: NodeId) => string): string {
  const text = (item: unknown): string => canonicalText(item, rename)
  if (typeof value === 'string') return JSON.stringify(rename(value))
  if (typeof value !== 'object' || value === null) return String(value)
  if (value instanceof Uint8Array) return `x${bytesToHex(value)}`
  if (Array.isArray(value)) return `[${value.map(text).join()}]`
  if (value instanceof Map)
    return `Map{${[...value]
      .map(([key, item]) => `${text(key)}:${text(item)}`)
      .toSorted()
      .join()}}`
  if (value instanceof Set) return `Set{${[...value].map(text).toSorted().join()}}`
  const fields = Object.entries(value).filter(([, item]) => item !== undefined)
  return `{${fields
    .map(([key, item]) => `${key}:${keysWithoutNodeIds.has(key) ? JSON.stringify(item) : text(item)}`)
    .toSorted()
    .join()}}`
}
