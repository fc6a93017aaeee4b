/**
 * Confirms that a majority of the voters use this node's stream. Nodes may have been given unrelated NATS servers by
 * mistake. With the durability `external`, they would then acknowledge different entries at the same index.
 *
 * 1. Each voter publishes a marker.
 * 2. When a voter has read messages from a majority, it stores the stream's id, and publishes that id as its vote. It
 *    never votes for another stream, so at most one stream gets the votes of a majority.
 * 3. A node publishes and stores entries only after it has read the votes of a majority.
 *
 * The proof is in the stream itself, so a node that starts late can catch up even if all its peers are lost.
 */
import { bytesEqual, type Bytes, type NodeId } from '@synod/codec'
import { digestOf } from './entry-header.ts'
import type { StreamMessage } from './stream-message.ts'

export interface StreamConfirmationOptions {
  readonly self: NodeId
  readonly voterCount: number
  /** The id of the stream for which this node has voted in an earlier boot. */
  readonly vote: Bytes | undefined
  /** Calls `then` when the vote is durable. */
  readonly saveVote: (id: Bytes, then: () => void) => void
  /** Publishes a marker with these bytes. Settles when the marker has been read back, or has been given up. */
  readonly publish: (bytes: Bytes) => Promise<unknown>
}

export class StreamConfirmation {
  readonly #options: StreamConfirmationOptions
  readonly #publishers = new Set<NodeId>()
  readonly #votes = new Set<NodeId>()
  /** Identifies the stream by its first message. */
  #id: Bytes | undefined
  #vote: Bytes | undefined
  #isBusy = false

  constructor(options: StreamConfirmationOptions) {
    this.#options = options
    this.#vote = options.vote
  }

  /** Explains why the stream is not confirmed. Undefined if it is. */
  get why(): string | undefined {
    if (this.#isMajority(this.#votes)) return undefined
    if (this.#hasVotedElsewhere)
      return 'this node began the epoch on another stream: check its NATS_URL. If that stream was lost, force a new epoch with synod members force'
    return 'a majority of the voters has not confirmed this stream yet: check that they are running, and that they all use the same NATS cluster'
  }

  /** Called for each marker, from the start of the stream until it is confirmed. */
  onRead({ from, boot, nonce, number, bytes }: StreamMessage): void {
    this.#id ??= digestOf(new TextEncoder().encode(`${from} ${boot} ${nonce} ${number}`))
    this.#publishers.add(from)
    if (bytesEqual(bytes, this.#id)) this.#votes.add(from)
  }

  /** Takes this node's next step, if there is one. Call this regularly, because messages can be lost. */
  step(): void {
    const { self, saveVote } = this.#options
    const id = this.#id
    if (this.#isBusy || this.why === undefined || this.#votes.has(self)) return
    if (id === undefined || !this.#publishers.has(self)) return this.#publish(new Uint8Array(0))
    if (!this.#isMajority(this.#publishers) || /* @fault stream-second-vote */ this.#hasVotedElsewhere) return
    if (this.#vote !== undefined) return this.#publish(id)
    this.#isBusy = true
    saveVote(id, () => {
      this.#vote = id
      this.#publish(id)
    })
  }

  get #hasVotedElsewhere(): boolean {
    return this.#vote !== undefined && this.#id !== undefined && !bytesEqual(this.#vote, this.#id)
  }

  #isMajority(nodes: ReadonlySet<NodeId>): boolean {
    return nodes.size * 2 > this.#options.voterCount
  }

  #publish(bytes: Bytes): void {
    this.#isBusy = true
    const onRead = (): void => {
      this.#isBusy = false
      this.step()
    }
    this.#options.publish(bytes).then(onRead, () => (this.#isBusy = false))
  }
}
