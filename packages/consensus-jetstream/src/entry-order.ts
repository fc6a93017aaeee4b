/**
 * Turns the messages of the stream into entries. The entries have the same indexes on every node, without gaps. If an
 * entry is split over several messages, its last part determines its place in the order. Markers (stream-message.ts)
 * and unfinished entries have no index.
 *
 * Reading always starts at or before the last known message, which must still be there, unchanged. In this way, a node
 * notices if the stream has lost its newest messages or was recreated.
 */
import { type Bytes, bytesEqual, type NodeId } from '@synod/codec'
import type { DecidedEntry, Index } from '@synod/log'
import { Assembler } from './assembler.ts'
import { chainStart, decodeHeader, digestOf, encodeHeader, nextChain } from './entry-header.ts'
import type { SequencedMessage } from './sequencer.ts'
import { decodeMessage, type StreamMessage } from './stream-message.ts'

export interface OrderedMessage {
  readonly message: StreamMessage
  /** The index of the last entry that was completed by this message or an earlier one. */
  readonly reached: Index
  /**
   * The entry that the message completes. Absent for a marker, for a part that does not complete an entry, and for an
   * entry that the store already has.
   */
  readonly decided?: DecidedEntry
}

/** Thrown if a message is missing or has changed in the replica of the stream that this node is reading. */
export class MismatchError extends Error {
  override readonly name = 'MismatchError'
  /** The sequence number of that message. */
  readonly sequence: number
  constructor(sequence: number, what: string) {
    super(`message ${sequence} ${what}`)
    this.sequence = sequence
  }
}

interface LastMessage {
  readonly sequence: number
  readonly digest: Bytes
  readonly readFrom: number
}

export class EntryOrder {
  readonly #voters: ReadonlySet<NodeId>
  readonly #assembler = new Assembler()
  /** The index of the last entry that the store held when this object was created. */
  readonly #storedThrough: Index
  #index: Index = 0
  #chain = chainStart
  #storedChain: Bytes | undefined
  #last: LastMessage | undefined
  #next = 1

  /**
   * Resumes after the last entry in the store. If that entry's header is unknown, the stream is reread from the start,
   * and its entries are counted again.
   */
  constructor(voters: readonly NodeId[], storedThrough: Index, header: Bytes | undefined) {
    this.#voters = new Set(voters)
    this.#storedThrough = storedThrough
    if (storedThrough === 0) this.#storedChain = chainStart
    if (header === undefined) return
    const last = decodeHeader(header)
    this.#index = storedThrough
    this.#chain = this.#storedChain = last.chain
    this.#last = last
  }

  /** The sequence number of the last message that `take` has processed. The stream must still have this message. */
  get sequence(): number {
    return this.#last?.sequence ?? 0
  }

  /**
   * The chained digest of the entries that the store held when this object was created. Undefined while these entries
   * are being reread from the stream and recounted.
   */
  get storedChain(): Bytes | undefined {
    return this.#storedChain
  }

  /** Whether the last known message has been read again since `begin`. */
  get isConfirmed(): boolean {
    return this.#next > this.sequence
  }

  /** Restarts reading, and returns the sequence number of the first message to read. */
  begin(): number {
    this.#assembler.clear()
    this.#next = this.#last?.readFrom ?? 1
    return this.#next
  }

  /**
   * Processes the next message of the stream. Returns undefined if the message was not published by a voter, or has
   * already been processed. Throws a MismatchError if a message is missing or has changed. After that error, call
   * `begin` before you continue. Throws an UnknownVersionError if the message's format version is not the one that this
   * node uses.
   */
  take({ sequence, data }: SequencedMessage): OrderedMessage | undefined {
    // @fault stream-gap-overlooked
    if (sequence !== this.#next) throw new MismatchError(this.#next, `is missing, and message ${sequence} came instead`)
    this.#next++
    const message = decodeMessage(data)
    const isVoter = message !== undefined && this.#voters.has(message.from)
    const entry = isVoter ? this.#assembler.take(sequence, message) : undefined
    if (sequence < this.sequence) return undefined
    const digest = digestOf(data)
    if (this.#last?.sequence === sequence) {
      // @fault stream-last-message-not-compared
      if (bytesEqual(digest, this.#last.digest)) return undefined
      throw new MismatchError(sequence, 'is not the one that was read before')
    }
    const last = { sequence, digest, readFrom: this.#assembler.readFrom(sequence) }
    this.#last = last
    if (!isVoter) return undefined
    if (entry === undefined) return { message, reached: this.#index }
    this.#index++
    this.#chain = nextChain(this.#chain, sequence, message.parts === 1 ? digest : digestOf(entry))
    if (this.#index === this.#storedThrough) this.#storedChain = this.#chain
    if (this.#index <= this.#storedThrough) return { message, reached: this.#index }
    const decided = { index: this.#index, header: encodeHeader({ ...last, chain: this.#chain }), entry }
    return { message, reached: this.#index, decided }
  }
}
