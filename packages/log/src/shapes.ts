/**
 * Shapes (binary encodings) for the log's messages and stored values. They supplement the shapes in the codec package.
 */
import { list, record, text as limitedText, type Bytes, type Shape } from '@synod/codec'

const textBytesMax = 65_536

export const text = limitedText(textBytesMax)

/** The shape of a byte array with a fixed length. `read` returns a view, not a copy. */
export function fixed(length: number): Shape<Bytes> {
  return { write: (writer, value) => writer.raw(value), read: (reader) => reader.raw(length) }
}

/**
 * The shape of a map, encoded as a list of key-value pairs. `entryBytesMin` is the minimum size of one pair, in bytes.
 */
export function map<K, V>(key: Shape<K>, value: Shape<V>, entryBytesMin: number): Shape<ReadonlyMap<K, V>> {
  const entries = list(record<{ readonly key: K; readonly value: V }>({ key, value }), entryBytesMin)
  return {
    write: (writer, values) =>
      entries.write(
        writer,
        Array.from(values, ([k, v]) => ({ key: k, value: v })),
      ),
    read: (reader) => new Map(entries.read(reader).map((entry) => [entry.key, entry.value])),
  }
}

/** The shape of a SHA-256 hash. */
export const sha256Shape = fixed(32)

/** Puts a byte with the format's version before a shape. `read` throws the error from `refusal` for another version. */
export function versioned<T>(version: number, shape: Shape<T>, refusal: (found: number) => Error): Shape<T> {
  return {
    ...shape,
    write: (writer, value) => shape.write(writer.u8(version), value),
    read(reader) {
      const found = reader.u8()
      if (found !== version) throw refusal(found)
      return shape.read(reader)
    },
  }
}
