/**
 * The first bytes of a connection, in both directions. The connecting node sends its own id and the id of the node that
 * it wants to reach, so that a wrong address is noticed before any frame is sent. The answer gives the id of the node
 * that was reached, and that node's maximum frame size.
 *
 *   hello     "SYNh" · length u8 of the rest · version u8 · [length u8, id] of the sender ·
 *             [length u8, id] of the node that it wants to reach ·
 *             [length u8, identity] of its log, empty before it has joined a cluster · linkId u53 · pingMs u32
 *   question  "SYNq", and the rest as above. It means: a greeting with this link id named you as its sender.
 *             Was it yours?
 *   answer    "SYNa" · length u8 of the rest · version u8 · verdict u8 · [length u8, id] of the answering node ·
 *             frameBytesMax u32
 *
 * The three messages differ in their fourth byte, so that a node cannot mistake its own hello for an answer. A node may
 * receive its own hello because TCP allows a socket to connect to itself. call-back.ts explains the question.
 */
import { ByteReader, type Bytes, bytesEqual, ByteWriter, choice, MalformedError, shortNodeId, type NodeId } from '@synod/codec'

const version = 1
const magics = { hello: 0x5359_4e68, question: 0x5359_4e71, answer: 0x5359_4e61 } as const
const prefixBytes = 5
const identityBytesMax = 32

/** The maximum length of a greeting. */
export const greetingBytesMax = prefixBytes + 255

const verdictShape = choice(
  'welcome',
  'wrongAddress',
  'notAPeer',
  'wrongVersion',
  /** The two nodes belong to different clusters. */
  'otherCluster',
  /** The node named as the greeting's sender denies having sent it. */
  'notYou',
  /** The node named as the greeting's sender does not answer at its known addresses. */
  'notFound',
  /** The sender's certificate is not for the node that the sender claims to be. */
  'unproven',
)
export type Verdict = ReturnType<typeof verdictShape.read>

export interface Hello {
  readonly known: true
  readonly kind: 'hello' | 'question'
  readonly from: NodeId
  readonly to: NodeId
  readonly logIdentity: Bytes
  readonly linkId: number
  readonly pingMs: number
}

export interface Answer {
  readonly verdict: Verdict
  readonly self: NodeId
  readonly frameBytesMax: number
}

/** A greeting, and its length in bytes. All bytes after the greeting are ordinary traffic of the link. */
export interface DecodedGreeting<T> {
  readonly greeting: T
  readonly bytes: number
}

/**
 * Whether the identities of two logs are compatible. An empty identity matches any other: it belongs to a node that has
 * not joined a cluster yet. Such a node holds no data, and the layer above decides which cluster it joins.
 */
export function isSameLog(one: Bytes, other: Bytes): boolean {
  return one.length === 0 || other.length === 0 || bytesEqual(one, other)
}

export function encodeHello({ kind, from, to, logIdentity, linkId, pingMs }: Omit<Hello, 'known'>): Bytes {
  const rest = new ByteWriter().u8(version)
  shortNodeId.write(rest, from)
  shortNodeId.write(rest, to)
  return withPrefix(magics[kind], rest.u8(logIdentity.length).raw(logIdentity).u53(linkId).u32(pingMs).finish())
}

export function encodeAnswer({ verdict, self, frameBytesMax }: Answer): Bytes {
  const rest = new ByteWriter().u8(version)
  verdictShape.write(rest, verdict)
  shortNodeId.write(rest, self)
  return withPrefix(magics.answer, rest.u32(frameBytesMax).finish())
}

/**
 * Decodes a hello or a question. Returns undefined if the greeting is still incomplete. `known` is false if the sender
 * has a different version. In that case, the rest of the greeting is not read. Throws a MalformedError if the greeting
 * is invalid. A wrong byte among the first four is reported without waiting for the rest.
 */
export function decodeHello(bytes: Bytes): DecodedGreeting<Hello | { readonly known: false }> | undefined {
  const kind = bytes[3] === (magics.question & 0xff) ? 'question' : 'hello'
  return decode(bytes, magics[kind], (rest) => {
    if (rest.u8() !== version) return { known: false }
    const [from, to] = [shortNodeId.read(rest), shortNodeId.read(rest)]
    const length = rest.u8()
    if (length > identityBytesMax) throw new MalformedError('the identity of the log is too long')
    const hello = { known: true, kind, from, to, logIdentity: rest.raw(length).slice(), linkId: rest.u53(), pingMs: rest.u32() } as const
    rest.end()
    return hello
  })
}

/** Works like `decodeHello`, except that an answer with a different version counts as malformed. */
export function decodeAnswer(bytes: Bytes): DecodedGreeting<Answer> | undefined {
  return decode(bytes, magics.answer, (rest) => {
    const theirs = rest.u8()
    if (theirs !== version) throw new MalformedError(`the answer has version ${theirs}, but this node only knows version ${version}`)
    const answer = { verdict: verdictShape.read(rest), self: shortNodeId.read(rest), frameBytesMax: rest.u32() }
    rest.end()
    return answer
  })
}

function decode<T>(bytes: Bytes, magic: number, read: (rest: ByteReader) => T): DecodedGreeting<T> | undefined {
  for (let at = 0; at < Math.min(4, bytes.length); at++)
    if (bytes[at] !== ((magic >>> (24 - 8 * at)) & 0xff)) throw new MalformedError('this is not the greeting of a Synod node')
  const length = prefixBytes + (bytes[4] ?? greetingBytesMax)
  if (bytes.length < length) return undefined
  return { greeting: read(new ByteReader(bytes.subarray(prefixBytes, length))), bytes: length }
}

function withPrefix(magic: number, rest: Bytes): Bytes {
  return new ByteWriter(greetingBytesMax).u32(magic).u8(rest.length).raw(rest).finish()
}
