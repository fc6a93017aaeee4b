/**
 * Holds back each message until the state that it reveals is durable. Messages sent to the same peer in the same event
 * loop turn share a frame, up to a size limit.
 */
import type { Bytes, NodeId } from '@synod/codec'
import type { Scheduler } from '@synod/scheduler'
import { encodeBatch, type EncodedMessage } from './message-batch.ts'
import type { Token } from './protocol.ts'

interface Held {
  /** The nodes that have not been sent the message yet. */
  to: readonly NodeId[]
  readonly encoded: EncodedMessage
  /**
   * The message is sent once the write with this token is durable. If the token is 0, the message does not wait for any
   * write.
   */
  readonly after: Token
  /**
   * True if the message may be delayed by up to `lingerMsMax`, so that it can share a frame with another message to
   * the same peer.
   */
  mayWait: boolean
}

interface Batch {
  readonly to: NodeId
  encodedMessages: EncodedMessage[]
  bytes: number
}

const batchBytesMax = 1024 * 1024
/**
 * How long a message may wait to share a frame with another message. If a client appends one event after another, its
 * next append arrives within this time.
 */
const lingerMsMax = 2

export class SendQueue {
  readonly #scheduler: Scheduler
  readonly #send: (to: NodeId, body: readonly Bytes[]) => void
  #held: Held[] = []
  /** Cancels the timer. Set only while a message is waiting to share a frame. */
  #cancelLinger: (() => void) | undefined
  readonly #counters = { messagesOut: 0, framesOut: 0 }

  constructor(scheduler: Scheduler, send: (to: NodeId, body: readonly Bytes[]) => void) {
    this.#scheduler = scheduler
    this.#send = send
  }

  add(message: Held): void {
    this.#held.push(message)
  }

  /**
   * Sends the messages that were waiting for writes to become durable, up to the write with the token `durable`. The
   * number of waiting messages is bounded, because the store limits the number of outstanding writes.
   */
  release(durable: Token): void {
    if (this.#held.some(({ after, mayWait }) => after <= durable && !mayWait)) this.#sendDue(durable)
    if (this.#cancelLinger === undefined && this.#held.some(({ mayWait }) => mayWait))
      this.#cancelLinger = this.#scheduler.at(this.#scheduler.now() + lingerMsMax, () => this.stopLingering())
  }

  /** Sends any messages that are being held back only to share a frame, without waiting any longer. */
  stopLingering(): void {
    this.close()
    for (const message of this.#held) message.mayWait = false
    this.release(0)
  }

  close(): void {
    this.#cancelLinger?.()
    this.#cancelLinger = undefined
  }

  counters(): Readonly<Record<string, number>> {
    return { ...this.#counters, messagesHeld: this.#held.length }
  }

  /**
   * Sends the messages that are due. A message with `mayWait` is sent as soon as another message goes to the same peer.
   */
  #sendDue(durable: Token): void {
    const addressed: NodeId[] = []
    for (const { after, mayWait, to } of this.#held)
      if (after <= durable && !mayWait) for (const node of to) if (!addressed.includes(node)) addressed.push(node)
    const batches: Batch[] = []
    for (const message of this.#held) {
      if (message.after > durable) continue
      for (const to of message.to) if (addressed.includes(to)) this.#addToBatch(batches, to, message.encoded)
      message.to = message.to.filter((to) => !addressed.includes(to))
    }
    this.#held = this.#held.filter(({ to }) => to.length > 0)
    for (const { to, encodedMessages } of batches) this.#flush(to, encodedMessages)
  }

  #addToBatch(batches: Batch[], to: NodeId, encoded: EncodedMessage): void {
    const batch = batches.find((one) => one.to === to)
    const { length } = encoded.message
    if (batch === undefined) batches.push({ to, encodedMessages: [encoded], bytes: length })
    else if (batch.bytes + length > batchBytesMax) {
      this.#flush(to, batch.encodedMessages)
      batch.encodedMessages = [encoded]
      batch.bytes = length
    } else {
      batch.encodedMessages.push(encoded)
      batch.bytes += length
    }
  }

  #flush(to: NodeId, encodedMessages: readonly EncodedMessage[]): void {
    this.#counters.framesOut++
    this.#counters.messagesOut += encodedMessages.length
    this.#send(to, encodeBatch(encodedMessages))
  }
}
