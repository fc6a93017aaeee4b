/**
 * The format of one NATS message. Once two nodes have authenticated each other, they encrypt all messages except
 * handshakes and refusals (session.ts). Each message begins with a head. The numbers in parentheses below are the
 * values of `kind` in the head.
 *
 *   head           "SYNn" · version u8 · kind u8 · [length u8, id] of the sender · [length u8, id] of the receiver ·
 *                  instance u53 · connection u32
 *   frames (0)     head · (length u32, frame)…      frames from one turn, at most 4,096
 *   hello (1)      head · [length u8, subject]      asks the peer to answer on this subject
 *   answer (2)     head · verdict u8 · [length u8, id] of the node that the hello or handshake was for
 *   bye (3)        head                             the sender is closing its transport, or its link to this peer
 *   handshake (4)  head · session id (8 bytes) · [length u8, subject] · [length u32, part] of a TLS handshake
 *                  (handshakes.ts). The node that began the handshake names the subject for the replies. The other
 *                  node leaves the subject empty
 *
 * `instance` is a random number that identifies a running instance of the sender, and `connection` counts the sender's
 * connections to a server. A frame is stale if it arrives after a frame from a later connection. Without certificates,
 * anybody who may publish on the subject can claim to be any node.
 */
import {
  ByteReader,
  type Bytes,
  bytesToHex,
  ByteWriter,
  choice,
  hexToBytes,
  MalformedError,
  plainBytes,
  shortAscii,
  shortNodeId,
  type NodeId,
} from '@synod/codec'
import { isSubject } from './address.ts'
import { encryptionOverheadBytes, sessionBytes } from './session.ts'

const magic = 0x5359_4e6e
const version = 1
const kindShape = choice('frames', 'hello', 'answer', 'bye', 'handshake')
const verdictShape = choice('welcome', 'wrongAddress', 'notAPeer', 'notYou')
const lengthBytes = 4

/**
 * The maximum number of frames in a message. A message with more is malformed. Without this limit, a message full of
 * empty frames could use a lot of memory.
 */
export const framesMax = 4096

/**
 * The maximum overhead of a message with one frame: the message's head, the frame's length field, and the bytes added
 * by encryption. The largest possible frame is this many bytes smaller than the largest message that the server
 * accepts.
 */
export const overheadBytesMax = encryptionOverheadBytes + 4 + 1 + 1 + 65 + 65 + 8 + 4 + lengthBytes

type Kind = ReturnType<typeof kindShape.read>
export type Verdict = ReturnType<typeof verdictShape.read>

export interface Head {
  readonly from: NodeId
  readonly to: NodeId
  readonly instance: number
  readonly connection: number
}

export interface Handshake {
  /** The id of the session that the handshake creates. */
  readonly id: string
  readonly answerTo: string
  readonly part: Bytes
}

export type Message =
  | (Head & { readonly kind: 'frames'; readonly frames: readonly Bytes[] })
  | (Head & { readonly kind: 'hello'; readonly answerTo: string })
  | (Head & { readonly kind: 'answer'; readonly verdict: Verdict; readonly wanted: NodeId })
  | (Head & { readonly kind: 'bye' })
  | (Head & Handshake & { readonly kind: 'handshake' })
  /** A message from a node with a different version. Nothing after the version is read. */
  | { readonly kind: 'otherVersion' }

export function frameCost(frame: Bytes): number {
  return lengthBytes + frame.length
}

export function encodeFrames(head: Head, frames: readonly Bytes[]): Bytes {
  const before = headOf('frames', head).finish()
  const bytes = frames.reduce((sum, frame) => sum + frameCost(frame), before.length)
  const message = Buffer.allocUnsafe(bytes)
  message.set(before)
  let at = before.length
  for (const frame of frames) {
    at = message.writeUInt32BE(frame.length, at)
    message.set(frame, at)
    at += frame.length
  }
  return message
}

export function encodeHello(head: Head, answerTo: string): Bytes {
  return text(headOf('hello', head), answerTo).finish()
}

export function encodeAnswer(head: Head, verdict: Verdict, wanted: NodeId): Bytes {
  const writer = headOf('answer', head)
  verdictShape.write(writer, verdict)
  return text(writer, wanted).finish()
}

export function encodeBye(head: Head): Bytes {
  return headOf('bye', head).finish()
}

export function encodeHandshake(head: Head, { id, answerTo, part }: Handshake): Bytes {
  return text(headOf('handshake', head).raw(hexToBytes(id)), answerTo)
    .bytes(part)
    .finish()
}

/**
 * Decodes a message. Its frames are views into `bytes`, not copies. Throws a MalformedError if the message is not
 * valid.
 */
export function decodeMessage(bytes: Bytes): Message {
  const reader = new ByteReader(plainBytes(bytes))
  if (reader.u32() !== magic) throw new MalformedError('this is not a message from a Synod node')
  if (reader.u8() !== version) return { kind: 'otherVersion' }
  const kind = kindShape.read(reader)
  const head = { from: shortNodeId.read(reader), to: shortNodeId.read(reader), instance: reader.u53(), connection: reader.u32() }
  const message = readBody(kind, head, reader)
  reader.end()
  return message
}

function readBody(kind: Kind, head: Head, reader: ByteReader): Message {
  switch (kind) {
    case 'frames':
      return { ...head, kind, frames: readFrames(reader) }
    case 'hello': {
      const answerTo = shortAscii.read(reader)
      if (!isSubject(answerTo)) throw new MalformedError('an invalid subject for the answer')
      return { ...head, kind, answerTo }
    }
    case 'answer':
      return { ...head, kind, verdict: verdictShape.read(reader), wanted: shortNodeId.read(reader) }
    case 'bye':
      return { ...head, kind }
    case 'handshake': {
      const id = bytesToHex(reader.raw(sessionBytes))
      const answerTo = shortAscii.read(reader)
      if (answerTo !== '' && !isSubject(answerTo)) throw new MalformedError('an invalid subject for the answer')
      return { ...head, kind, id, answerTo, part: reader.bytes() }
    }
  }
}

function readFrames(reader: ByteReader): Bytes[] {
  const frames: Bytes[] = []
  while (reader.remaining > 0) {
    if (frames.length === framesMax) throw new MalformedError(`more than ${framesMax} frames`)
    frames.push(reader.bytes())
  }
  return frames
}

function headOf(kind: Kind, { from, to, instance, connection }: Head): ByteWriter {
  const writer = new ByteWriter().u32(magic).u8(version)
  kindShape.write(writer, kind)
  return text(text(writer, from), to).u53(instance).u32(connection)
}

function text(writer: ByteWriter, characters: string): ByteWriter {
  shortAscii.write(writer, characters)
  return writer
}
