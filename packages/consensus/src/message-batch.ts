/**
 * Messages sent to one peer in one event loop turn share a frame, up to a size limit. A frame has this layout:
 *
 *   (length u32 · message · count u8 · (hash 32 · length u32)…)…
 */
import { ByteReader, ByteWriter, unlessMalformed, type Bytes } from '@synod/codec'
import { hashBytes, type EntryName } from './entry-exchange.ts'

/** An encoded message, and the name (hash and length) of each large entry that it refers to. */
export interface EncodedMessage {
  readonly message: Bytes
  readonly names: readonly EntryName[]
}

const noNames = Uint8Array.of(0)

/** Returns a list of buffers for the network layer to concatenate, so that large messages are not copied here. */
export function encodeBatch(encodedMessages: readonly EncodedMessage[]): readonly Bytes[] {
  const pieces: Bytes[] = []
  for (const { message, names } of encodedMessages)
    pieces.push(ByteWriter.brief(4).u32(message.length).finish(), message, names.length === 0 ? noNames : encodeNames(names))
  return pieces
}

function encodeNames(names: readonly EntryName[]): Bytes {
  const writer = ByteWriter.brief(names.length * (hashBytes + 4) + 1).u8(names.length)
  for (const { hash, length } of names) writer.raw(hash).u32(length)
  return writer.finish()
}

/**
 * Decodes the messages in a frame. Returns undefined if the frame is malformed. The messages are views into the frame,
 * not copies.
 */
export function decodeBatch(body: Bytes): EncodedMessage[] | undefined {
  return unlessMalformed(() => {
    const reader = new ByteReader(body)
    const encodedMessages: EncodedMessage[] = []
    while (reader.remaining > 0) {
      const message = reader.bytes()
      const names: EntryName[] = []
      for (let left = reader.u8(); left > 0; left--) names.push({ hash: reader.raw(hashBytes), length: reader.u32() })
      encodedMessages.push({ message, names })
    }
    return encodedMessages
  })
}
