/**
 * The hash of a slot is H(hash of the previous slot, number of the slot, H(entry)). If two nodes have the same hash at
 * a slot, their logs are equal up to that slot. The hash does not contain ballots or terms, because nodes may have
 * stored the same entry with different ones.
 *
 * There is one hash per slot. Computing a hash for each event would cost more than any other part of applying the
 * event. docs/decisions/0020-one-hash-a-slot.md explains how it would still be possible to redact an event.
 */
import { hash } from 'node:crypto'
import { ByteWriter, type Bytes } from '@synod/codec'
import type { Slot } from '../slot.ts'

const hashBytes = 32

/** The hash before the first slot. */
export const chainStart: Bytes = new Uint8Array(hashBytes)

export function nextHash(previous: Bytes, slot: Slot, entry: Bytes): Bytes {
  const link = ByteWriter.brief(hashBytes * 2 + 8)
    .raw(previous)
    .u53(slot)
    .raw(sha256(entry))
  return sha256(link.finish())
}

/**
 * Computes the SHA-256 hash. Getting the digest as a string and copying it into bytes takes half as long as getting it
 * as a buffer.
 */
function sha256(bytes: Bytes): Bytes {
  const text = hash('sha256', bytes, 'latin1')
  const digest = new Uint8Array(hashBytes)
  for (let at = 0; at < hashBytes; at++) digest[at] = text.charCodeAt(at)
  return digest
}

const recentSlots = 4096

/** The hashes of the last 4,096 slots that this node has applied. */
export class RecentHashes {
  readonly #hashes: (Bytes | undefined)[] = []
  #last: Slot = 0

  add(slot: Slot, chainHash: Bytes): void {
    this.#hashes[slot % recentSlots] = chainHash
    this.#last = slot
  }

  /** Returns undefined if the slot is too old or has not been applied yet. */
  at(slot: Slot): Bytes | undefined {
    return slot > this.#last - recentSlots && slot <= this.#last ? this.#hashes[slot % recentSlots] : undefined
  }
}
