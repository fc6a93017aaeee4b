/**
 * The messages that nodes publish to the stream. An entry that is larger than a message is published in parts, in
 * order. Every message names its publisher and has a number, so that a node recognises its own messages when it reads
 * them back.
 *
 *   message = mark u8 · version u8 · from string · boot u53 · nonce u53 · number u53 · part u32 · parts u32 · bytes
 *
 * A marker is a message that carries no entry (`parts` is 0), and gets no index. It is used to find out where the
 * stream ended when the marker was published, or whether the stream accepts messages again. Its bytes are padding, or
 * a vote for the stream (stream-confirmation.ts).
 */
import { ByteReader, type Bytes, ByteWriter, type NodeId, nodeIdBytesMax, unlessMalformed } from '@synod/codec'

export interface Publisher {
  readonly from: NodeId
  readonly boot: number
  /** Identifies the process that published the message. */
  readonly nonce: number
}

export interface StreamMessage extends Publisher {
  /** The publisher increments this for each entry and marker. All parts of an entry have the same number. */
  readonly number: number
  readonly part: number
  /** The number of parts. 0 stands for a marker. */
  readonly parts: number
  readonly bytes: Bytes
}

export class UnknownVersionError extends Error {}

const mark = 0xd5
const version = 1
/** The maximum size of a message's header, in bytes. */
const headBytesMax = 2 + 4 + nodeIdBytesMax + 3 * 8 + 2 * 4

/** Splits the entry into messages of at most `messageBytesMax` bytes. */
export function encodeEntry(publisher: Publisher, number: number, entry: Bytes, messageBytesMax: number): Bytes[] {
  const room = messageBytesMax - headBytesMax
  const parts = Math.max(1, Math.ceil(entry.length / room))
  return Array.from({ length: parts }, (_, part) =>
    encode({ ...publisher, number, part, parts, bytes: entry.subarray(part * room, (part + 1) * room) }),
  )
}

/** Cuts `bytes` off so that the marker fits into one message. */
export function encodeMarker(publisher: Publisher, number: number, bytes: Bytes, messageBytesMax: number): Bytes {
  return encode({ ...publisher, number, part: 0, parts: 0, bytes: bytes.subarray(0, messageBytesMax - headBytesMax) })
}

/**
 * Decodes a message from the stream. Returns undefined if it was not published by a node. Throws an UnknownVersionError
 * if its format version is not the one that this node uses. A message with another version cannot simply be skipped,
 * because this node would then have different entries from the nodes that can read it.
 */
export function decodeMessage(data: Bytes): StreamMessage | undefined {
  if (data[0] !== mark) return undefined
  if (data[1] !== version)
    throw new UnknownVersionError(
      `the stream contains a message of version ${data[1]}, but this node can only read version ${version}: run the same version of Synod as the other nodes. If no node can read the message, force a new epoch with synod members force`,
    )
  return unlessMalformed(() => {
    const reader = new ByteReader(data.subarray(2))
    const head = { from: reader.string(nodeIdBytesMax), boot: reader.u53(), nonce: reader.u53(), number: reader.u53() }
    const part = reader.u32()
    const parts = reader.u32()
    if (part >= parts && parts !== 0) return undefined
    return { ...head, part, parts, bytes: reader.raw(reader.remaining) }
  })
}

function encode({ from, boot, nonce, number, part, parts, bytes }: StreamMessage): Bytes {
  const writer = new ByteWriter(bytes.length + headBytesMax).u8(mark).u8(version).string(from).u53(boot).u53(nonce).u53(number)
  return writer.u32(part).u32(parts).raw(bytes).finish()
}
