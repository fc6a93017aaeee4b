import type { Bytes, NodeId } from '@synod/codec'
import type { Configuration } from '../members/configuration.ts'
import type { TakenVotes } from '../forced-end/taken-votes.ts'

/** A command, together with what the log needs to know about it. */
export interface Envelope {
  /**
   * The version of the encoding of `body`. A machine that does not know this version halts, because it must never skip
   * a command.
   */
  readonly version: number
  /** The name of the caller, at most 256 bytes. Empty if the caller has none. */
  readonly principal: string
  /** The command itself, as the machine encodes it. */
  readonly body: Bytes
  /**
   * Parts of the command that can be read from the log individually, such as its events. Decoded blobs are views of the
   * encoded entry, so `blob.byteOffset - entry.byteOffset` is the blob's offset in the entry. That offset can be used
   * to read the blob from the log later.
   */
  readonly blobs: readonly Bytes[]
}

/** The process that made a batch of commands. */
export interface EntryOrigin {
  readonly node: NodeId
  /** The number of times that the node's storage has been opened, including by this process. */
  readonly boot: number
  /**
   * A random number, generated each time the node's process starts. If an older copy of the store was restored, two
   * processes may have the same boot number, but they still have different nonces.
   */
  readonly nonce: number
}

/** The identity of a batch of commands. It stays the same however often the batch is offered and decided. */
export interface EntryId extends EntryOrigin {
  /** The batch's sequence number within its origin, counted from 1. */
  readonly number: number
}

/** The content of a slot. */
export type Entry =
  /** A batch of commands. It is executed at most once (executed-entries.ts). */
  | { readonly kind: 'commands'; readonly id: EntryId; readonly commands: readonly Envelope[] }
  /** Has no effect. Protocols use it to fill gaps, or to begin a leader's ballot. */
  | { readonly kind: 'noop' }
  /**
   * Ends its epoch. `next` is the configuration of the next epoch. Only the first seal of an epoch has an effect.
   * `taken` is present if an operator ended the epoch by force. In that case, no quorum has decided the seal.
   */
  | { readonly kind: 'seal'; readonly next: Configuration; readonly taken?: TakenVotes }
