/**
 * Holds back each message until the state that it reveals is durable. Messages sent to the same peer in the same turn
 * share a frame, up to a size limit.
 */
import type { Bytes, NodeId } from '@synod/codec'
import type { Scheduler } from '@synod/scheduler'
import { encodeBatch, type Letter } from './message-batch.ts'
import type { Token } from './protocol.ts'

interface Held {
  /** The nodes that have not been sent the message yet. */
  to: readonly NodeId[]
  readonly letter: Letter
  /**
   * The message leaves when the write with this token is durable. If the token is 0, it leaves at the end of this turn.
   */
  readonly after: Token
  /**
   * Whether the message waits, for at most `companionMsMax`, to share a frame with another message to the same peer.
   */
  mayWait: boolean
}

interface Batch {
  readonly to: NodeId
  letters: Letter[]
  bytes: number
}

const batchBytesMax = 1024 * 1024
/**
 * How long a message waits for another one. If a client appends one event after another, its next append arrives within
 * this time.
 */
const companionMsMax = 2

export class Outbox {
  readonly #scheduler: Scheduler
  readonly #send: (to: NodeId, body: readonly Bytes[]) => void
  #held: Held[] = []
  /** Set while a message waits for another one. */
  #cancelWait: (() => void) | undefined
  readonly #counters = { messagesOut: 0, framesOut: 0 }

  constructor(scheduler: Scheduler, send: (to: NodeId, body: readonly Bytes[]) => void) {
    this.#scheduler = scheduler
    this.#send = send
  }

  add(message: Held): void {
    this.#held.push(message)
  }

  /**
   * Sends the messages that were waiting for writes up to this token. The store limits the outstanding writes, and thus
   * the number of waiting messages.
   */
  release(durable: Token): void {
    if (this.#held.some(({ after, mayWait }) => after <= durable && !mayWait)) this.#sendDue(durable)
    if (this.#cancelWait === undefined && this.#held.some(({ mayWait }) => mayWait))
      this.#cancelWait = this.#scheduler.at(this.#scheduler.now() + companionMsMax, () => this.hurry())
  }

  /** Sends the messages that are only waiting to share a frame. */
  hurry(): void {
    this.close()
    for (const message of this.#held) message.mayWait = false
    this.release(0)
  }

  close(): void {
    this.#cancelWait?.()
    this.#cancelWait = undefined
  }

  counters(): Readonly<Record<string, number>> {
    return { ...this.#counters, messagesHeld: this.#held.length }
  }

  /** A message with `mayWait` leaves as soon as another message goes to the same peer. */
  #sendDue(durable: Token): void {
    const addressed: NodeId[] = []
    for (const { after, mayWait, to } of this.#held)
      if (after <= durable && !mayWait) for (const node of to) if (!addressed.includes(node)) addressed.push(node)
    const batches: Batch[] = []
    for (const message of this.#held) {
      if (message.after > durable) continue
      for (const to of message.to) if (addressed.includes(to)) this.#add(batches, to, message.letter)
      message.to = message.to.filter((to) => !addressed.includes(to))
    }
    this.#held = this.#held.filter(({ to }) => to.length > 0)
    for (const { to, letters } of batches) this.#flush(to, letters)
  }

  #add(batches: Batch[], to: NodeId, letter: Letter): void {
    const batch = batches.find((one) => one.to === to)
    const { length } = letter.message
    if (batch === undefined) batches.push({ to, letters: [letter], bytes: length })
    else if (batch.bytes + length > batchBytesMax) {
      this.#flush(to, batch.letters)
      batch.letters = [letter]
      batch.bytes = length
    } else {
      batch.letters.push(letter)
      batch.bytes += length
    }
  }

  #flush(to: NodeId, letters: readonly Letter[]): void {
    this.#counters.framesOut++
    this.#counters.messagesOut += letters.length
    this.#send(to, encodeBatch(letters))
  }
}
