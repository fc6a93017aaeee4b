/**
 * The requests with which a node or a backup fetches a snapshot, and the replies.
 *
 * A manifest is sent in parts of `manifestPartBytes`, of which only the last one may be shorter. A page is always one
 * part.
 */
import { ByteReader, bytesEqual, ByteWriter, hex, MalformedError, messages, text, u32, u53, type Bytes, type Shape } from '@synod/codec'

const version = 1
const reasonBytesMax = 1024
export const manifestPartBytes = 1024 * 1024

export type SnapshotPart = 'manifest' | 'log' | 'machine'

interface PartRequest<Part extends SnapshotPart> {
  readonly kind: Part
  /** The name of the snapshot. */
  readonly name: string
  readonly pageNumber: number
}

export type SnapshotRequest =
  | { readonly kind: 'latest' }
  /**
   * Begins a backup by asking for a new snapshot. From now on, no backup gets a snapshot that was begun before this
   * request. If a peer is still fetching such an old snapshot, the backup has to wait.
   */
  | { readonly kind: 'fresh' }
  /** Ends a backup, which no longer needs this snapshot. The reply is `gone`. */
  | { readonly kind: 'done'; readonly name: string }
  | PartRequest<'manifest'>
  | PartRequest<'log'>
  | PartRequest<'machine'>

export type SnapshotReply =
  | { readonly kind: 'ready'; readonly name: string; /** The size of the manifest in bytes. */ readonly size: number }
  /** The snapshot is being taken: ask again. */
  | { readonly kind: 'preparing' }
  /** The snapshot or the page no longer exists: ask for the latest snapshot. */
  | { readonly kind: 'gone' }
  | { readonly kind: 'unable'; readonly why: string }
  | { readonly kind: 'part'; readonly bytes: Bytes }

const name = hex(32)
const part = { name, pageNumber: u32 }
/** A reason that is too long is shortened. */
const why: Shape<string> = {
  write: (writer, reason) => writer.string(reason.slice(0, reasonBytesMax / 4).toWellFormed()),
  read: text(reasonBytesMax).read,
}
/** The bytes up to the end of the message. `read` returns a view, not a copy. */
const rest: Shape<Bytes> = {
  write: (writer, bytes) => writer.raw(bytes),
  read: (reader) => reader.raw(reader.remaining),
  size: (bytes) => bytes.length,
}

const requests = messages<SnapshotRequest>(
  'snapshot',
  { latest: {}, manifest: part, log: part, machine: part, fresh: {}, done: { name } },
  1,
)

export const { encode: encodeReply, decode: decodeReply } = messages<SnapshotReply>(
  'snapshot',
  { ready: { name, size: u53 }, preparing: {}, gone: {}, unable: { why }, part: { bytes: rest } },
  1,
)

/** A request begins with one byte for its version. */
export function encodeRequest(request: SnapshotRequest): Bytes {
  return new ByteWriter(48).u8(version).raw(requests.encode(request)).finish()
}

/** Throws a MalformedError if the bytes are invalid. */
export function decodeRequest(bytes: Bytes): SnapshotRequest {
  const found = new ByteReader(bytes).u8()
  if (found !== version) throw new MalformedError(`the request has version ${found}, but this build only knows version ${version}`)
  return requests.decode(bytes.subarray(1))
}

/** Returns the reply to a request for a part of this encoded manifest. */
export function manifestPart(manifest: Bytes, pageNumber: number): SnapshotReply {
  return { kind: 'part', bytes: manifest.subarray(pageNumber * manifestPartBytes, (pageNumber + 1) * manifestPartBytes) }
}

const beginningRequests = [encodeRequest({ kind: 'latest' }), encodeRequest({ kind: 'fresh' })]

/** Whether this request can make the node take a snapshot. */
export function mayBeginSnapshot(request: Bytes): boolean {
  return beginningRequests.some((beginning) => bytesEqual(request, beginning))
}
