/**
 * The requests with which a node or a backup fetches a snapshot, and the replies.
 *
 *   request = version u8 · kind u8 (1 latest | 2 manifest, 3 log, 4 machine: name 32 · place u32 | 5 fresh
 *           | 6 done: name 32)
 *   reply   = kind u8 (1 ready: name 32 · size of the manifest u53 | 2 preparing | 3 gone | 4 unable: reason string
 *           | 5 part: bytes to the end)
 *
 * A manifest is sent in parts of `manifestPartBytes`, of which only the last one may be shorter. A page is always one
 * part.
 */
import { ByteReader, ByteWriter, bytesToHex, hexToBytes, MalformedError, type Bytes } from '@synod/codec'

const version = 1
const nameBytes = 32
const reasonBytesMax = 1024
export const manifestPartBytes = 1024 * 1024

export type SnapshotPart = 'manifest' | 'log' | 'machine'

export type SnapshotRequest =
  | { readonly kind: 'latest' }
  /**
   * Begins a backup. It works like `latest`, but also rules out the existing snapshot: from now on, a backup only gets
   * a snapshot that was begun after this request. While a node is still installing an older snapshot, backups have to
   * wait.
   */
  | { readonly kind: 'fresh' }
  /** Ends a backup, which no longer needs this snapshot. The reply is `gone`. */
  | { readonly kind: 'done'; readonly name: string }
  | { readonly kind: SnapshotPart; /** The name of the snapshot. */ readonly name: string; readonly place: number }

export type SnapshotReply =
  | { readonly kind: 'ready'; readonly name: string; /** The size of the manifest in bytes. */ readonly size: number }
  /** The snapshot is being taken: ask again. */
  | { readonly kind: 'preparing' }
  /** The snapshot or the page no longer exists: ask for the latest snapshot. */
  | { readonly kind: 'gone' }
  | { readonly kind: 'unable'; readonly why: string }
  | { readonly kind: 'part'; readonly bytes: Bytes }

const parts: readonly SnapshotPart[] = ['manifest', 'log', 'machine']
const latestKind = 1
const freshKind = 5
const doneKind = 6

export function encodeRequest(request: SnapshotRequest): Bytes {
  const writer = new ByteWriter(48).u8(version)
  if (request.kind === 'latest') return writer.u8(latestKind).finish()
  if (request.kind === 'fresh') return writer.u8(freshKind).finish()
  if (request.kind === 'done') return writer.u8(doneKind).raw(hexToBytes(request.name)).finish()
  return writer
    .u8(2 + parts.indexOf(request.kind))
    .raw(hexToBytes(request.name))
    .u32(request.place)
    .finish()
}

/** Whether this request can make the node take a snapshot. */
export function mayBeginSnapshot(request: Bytes): boolean {
  return request[1] === latestKind || request[1] === freshKind
}

/** Throws a MalformedError if the bytes are invalid. */
export function decodeRequest(bytes: Bytes): SnapshotRequest {
  const reader = new ByteReader(bytes)
  const form = reader.u8()
  if (form !== version) throw new MalformedError(`the request has version ${form}, but this build only knows version ${version}`)
  const request = readRequest(reader.u8(), reader)
  reader.end()
  return request
}

function readRequest(kind: number, reader: ByteReader): SnapshotRequest {
  if (kind === latestKind) return { kind: 'latest' }
  if (kind === freshKind) return { kind: 'fresh' }
  if (kind === doneKind) return { kind: 'done', name: bytesToHex(reader.raw(nameBytes)) }
  const part = parts[kind - 2]
  if (part === undefined) throw new MalformedError(`unknown kind of request: ${kind}`)
  return { kind: part, name: bytesToHex(reader.raw(nameBytes)), place: reader.u32() }
}

export function encodeReply(reply: SnapshotReply): Bytes {
  switch (reply.kind) {
    case 'ready':
      return new ByteWriter(48).u8(1).raw(hexToBytes(reply.name)).u53(reply.size).finish()
    case 'preparing':
      return Uint8Array.of(2)
    case 'gone':
      return Uint8Array.of(3)
    case 'unable':
      return new ByteWriter()
        .u8(4)
        .string(reply.why.slice(0, reasonBytesMax / 4).toWellFormed())
        .finish()
    case 'part':
      return new ByteWriter(1 + reply.bytes.length).u8(5).raw(reply.bytes).finish()
  }
}

/** Throws a MalformedError if the bytes are invalid. The bytes of a `part` are a view, not a copy. */
export function decodeReply(bytes: Bytes): SnapshotReply {
  const reader = new ByteReader(bytes)
  const kind = reader.u8()
  if (kind === 5) return { kind: 'part', bytes: reader.raw(reader.remaining) }
  const reply = readReply(kind, reader)
  reader.end()
  return reply
}

function readReply(kind: number, reader: ByteReader): SnapshotReply {
  if (kind === 1) return { kind: 'ready', name: bytesToHex(reader.raw(nameBytes)), size: reader.u53() }
  if (kind === 2) return { kind: 'preparing' }
  if (kind === 3) return { kind: 'gone' }
  if (kind === 4) return { kind: 'unable', why: reader.string(reasonBytesMax) }
  throw new MalformedError(`unknown kind of reply: ${kind}`)
}
