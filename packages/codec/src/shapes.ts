/**
 * Describes the encoding of a value once, for both writing and reading, so that the two cannot disagree. Fields are
 * written in the order in which they are described, without their names.
 */
import { ByteReader } from './byte-reader.ts'
import { ByteWriter } from './byte-writer.ts'
import { bytesToHex, hexToBytes, type Bytes } from './bytes.ts'
import { MalformedError } from './malformed-error.ts'
import { isNodeId, type NodeId } from './node-id.ts'

export interface Shape<T> {
  readonly write: (writer: ByteWriter, value: T) => void
  /** Throws a MalformedError if the bytes are invalid. */
  readonly read: (reader: ByteReader) => T
  /** The approximate encoded size in bytes, for values that may be large. The writer starts with this much room. */
  readonly size?: (value: T) => number
}

type Fields<T> = { readonly [K in keyof T]-?: Shape<T[K]> }

export const u53: Shape<number> = { write: (writer, value) => writer.u53(value), read: (reader) => reader.u53() }

export const u32: Shape<number> = { write: (writer, value) => writer.u32(value), read: (reader) => reader.u32() }

export const string: Shape<string> = { write: (writer, value) => writer.string(value), read: (reader) => reader.string() }

/** A string of at most `bytesMax` bytes. The limit is checked only when reading. */
export function text(bytesMax?: number): Shape<string> {
  return { write: (writer, value) => writer.string(value), read: (reader) => reader.string(bytesMax), size: (value) => value.length * 3 }
}

/**
 * A string of at most 255 ASCII characters, written after one byte for its length. The characters are not validated.
 */
export const shortAscii: Shape<string> = {
  write(writer, value) {
    writer.u8(value.length)
    for (let at = 0; at < value.length; at++) writer.u8(value.charCodeAt(at))
  },
  read: (reader) => String.fromCharCode(...reader.raw(reader.u8())),
}

/** A node id, written as `shortAscii`. The id is validated only when reading. */
export const shortNodeId: Shape<NodeId> = /* @__PURE__ */ checked(shortAscii, (id) => (isNodeId(id) ? undefined : 'an invalid node id'))

/** A string of hexadecimal digits, written as `length` bytes. */
export function hex(length: number): Shape<string> {
  return { write: (writer, value) => writer.raw(hexToBytes(value)), read: (reader) => bytesToHex(reader.raw(length)) }
}

export const bool: Shape<boolean> = { write: (writer, value) => writer.bool(value), read: (reader) => reader.bool() }

/** `read` returns a view into the input, not a copy. */
export const bytes: Shape<Bytes> = {
  write: (writer, value) => writer.bytes(value),
  read: (reader) => reader.bytes(),
  size: (value) => value.length,
}

/** One of `words`, written as one byte: its index in the list. */
export function choice<const W extends string>(...words: readonly W[]): Shape<W> {
  return {
    // For an unknown word, `indexOf` returns -1, and `u8` throws a RangeError.
    write: (writer, word) => writer.u8(words.indexOf(word)),
    read(reader) {
      const index = reader.u8()
      const word = words[index]
      if (word === undefined) throw new MalformedError(`the number ${index} stands for none of ${words.join(', ')}`)
      return word
    },
  }
}

/**
 * Adds validation to a shape. `fault` returns a description of the problem if a value is invalid, and reading then
 * fails with a MalformedError.
 */
export function checked<T>(shape: Shape<T>, fault: (value: T) => string | undefined): Shape<T> {
  return {
    ...shape,
    read(reader) {
      const value = shape.read(reader)
      const found = fault(value)
      if (found !== undefined) throw new MalformedError(found)
      return value
    },
  }
}

export function optional<T>({ write, read, size }: Shape<T>): Shape<T | undefined> {
  return {
    write(writer, value) {
      writer.bool(value !== undefined)
      if (value !== undefined) write(writer, value)
    },
    read: (reader) => (reader.bool() ? read(reader) : undefined),
    size: (value) => (value === undefined ? 0 : (size?.(value) ?? 0)),
  }
}

/**
 * A list of items. `itemBytesMin` is the size of the smallest possible item. It lets the reader reject a bogus item
 * count before allocating anything.
 */
export function list<T>(item: Shape<T>, itemBytesMin: number): Shape<readonly T[]> {
  return {
    write(writer, values) {
      writer.u32(values.length)
      for (const value of values) item.write(writer, value)
    },
    read(reader) {
      const items: T[] = []
      for (let left = reader.count(itemBytesMin); left > 0; left--) items.push(item.read(reader))
      return items
    },
    size: (values) => values.reduce((sum, value) => sum + (item.size?.(value) ?? 0) + itemBytesMin * 2, 0),
  }
}

/** Writes the fields in the given order, without their names. Pass `T` explicitly where TypeScript cannot infer it. */
export function record<T extends object>(fields: Fields<NoInfer<T>>): Shape<T>
export function record(fields: Readonly<Record<string, Shape<unknown>>>): Shape<Record<string, unknown>> {
  const all = Object.entries(fields).map(([key, { write, read, size }]) => ({ key, write, read, size }))
  return {
    write(writer, value) {
      for (const { key, write } of all) write(writer, value[key])
    },
    read(reader) {
      const value: Record<string, unknown> = {}
      for (const { key, read } of all) {
        const field = read(reader)
        if (field !== undefined) value[key] = field
      }
      return value
    },
    size: (value) => all.reduce((sum, { key, size }) => sum + (size?.(value[key]) ?? 0), 0),
  }
}

export interface Codec<M> {
  readonly encode: (message: M) => Bytes
  /** Strict: anything that `encode` would not write causes a MalformedError. */
  readonly decode: (bytes: Bytes) => M
}

/**
 * Encodes a message as one byte for its kind, followed by the message's fields. That byte is the kind's index in
 * `kinds`, counted from `firstKind`, so add new kinds only at the end. `what` is the name that error messages use for
 * this family of messages.
 */
export function messages<M extends { readonly kind: string }>(
  what: string,
  kinds: { readonly [K in M['kind']]: Fields<Omit<Extract<M, { readonly kind: K }>, 'kind'>> },
  firstKind?: number,
): Codec<M>
export function messages(
  what: string,
  kinds: Readonly<Record<string, Fields<Record<string, unknown>>>>,
  firstKind = 0,
): Codec<{ readonly kind: string }> {
  const shapes = Object.entries(kinds).map(([kind, fields], index) => {
    // Treat `kind` as an ordinary field, so that the decoder does not have to copy each message just to add `kind`.
    const own: Shape<unknown> = { write: (writer) => writer.u8(firstKind + index), read: () => kind }
    return [kind, record<Record<string, unknown>>({ kind: own, ...fields })] as const
  })
  const byKind = new Map(shapes)
  return {
    encode: (message) => encode(byKind.get(message.kind)!, message),
    decode(encoded) {
      const reader = new ByteReader(encoded)
      const shape = shapes[reader.u8() - firstKind]?.[1]
      if (shape === undefined) throw new MalformedError(`a ${what} message of an unknown kind`)
      const message = shape.read(reader) as { readonly kind: string }
      reader.end()
      return message
    },
  }
}

export function encode<T>(shape: Shape<T>, value: T): Bytes {
  const writer = new ByteWriter(256 + (shape.size?.(value) ?? 0))
  shape.write(writer, value)
  return writer.finish()
}

/** Throws a MalformedError if the bytes do not match the shape, or if any bytes are left. */
export function decode<T>(shape: Shape<T>, encoded: Bytes): T {
  const reader = new ByteReader(encoded)
  const value = shape.read(reader)
  reader.end()
  return value
}
