/**
 * The header that the store keeps with each entry: the entry's place in the stream, and digests that identify the
 * message and the history.
 *
 *   header = version u8 · sequence u53 · readFrom u53 · digest 16 · chain 16
 */
import { hash } from 'node:crypto'
import { ByteReader, ByteWriter, MalformedError, type Bytes } from '@synod/codec'

export interface EntryHeader {
  /** The sequence number of the message that completed the entry. */
  readonly sequence: number
  /**
   * The sequence number from which to read the stream when resuming after this entry. If some entries are still
   * unfinished, this is where the oldest of them begins. Otherwise it equals `sequence`.
   */
  readonly readFrom: number
  /** The digest of the message at `sequence`. */
  readonly digest: Bytes
  /**
   * The chained digest of this entry and all previous ones. Two nodes with equal chains have the same entries up to
   * this one.
   */
  readonly chain: Bytes
}

const version = 1
const digestBytes = 16

/** The chain before the first entry. */
export const chainStart: Bytes = new Uint8Array(digestBytes)

export function encodeHeader({ sequence, readFrom, digest, chain }: EntryHeader): Bytes {
  return new ByteWriter(49).u8(version).u53(sequence).u53(readFrom).raw(digest).raw(chain).finish()
}

/** Throws a MalformedError if the bytes are invalid. */
export function decodeHeader(header: Bytes): EntryHeader {
  const reader = new ByteReader(header)
  const found = reader.u8()
  if (found !== version) throw new MalformedError(`a header has version ${found}, but this build only knows version ${version}`)
  const decoded = { sequence: reader.u53(), readFrom: reader.u53(), digest: reader.raw(digestBytes), chain: reader.raw(digestBytes) }
  reader.end()
  return decoded
}

export function digestOf(message: Bytes): Bytes {
  return hash('sha256', message, 'buffer').subarray(0, digestBytes)
}

/**
 * Returns the chained digest after an entry. `sequence` is the number of the message that completed the entry. `digest`
 * must cover all bytes of the entry.
 */
export function nextChain(previous: Bytes, sequence: number, digest: Bytes): Bytes {
  return digestOf(new ByteWriter(digestBytes * 2 + 8).raw(previous).u53(sequence).raw(digest).finish())
}
