/**
 * Reads the stream continuously. It first checks that the stream exists and still has all messages that this node has
 * already read. It then resumes at the last of those messages, or earlier if an entry is still missing parts. It
 * repeats these steps if the connection is lost. It also checks the stream every second, to notice if the stream has
 * lost its leader. Reading alone would not reveal this, because the connection stays open.
 */
import { pause, type Scheduler } from '@synod/scheduler'
import { MismatchError, type EntryOrder, type OrderedMessage } from './entry-order.ts'
import { SequencerError, type SequencedMessage, type Sequencer } from './sequencer.ts'
import { UnknownVersionError } from './stream-message.ts'

export interface StreamFollowerOptions {
  readonly sequencer: Sequencer
  readonly order: EntryOrder
  readonly scheduler: Scheduler
  /** Called with the messages that arrived together. The next messages are read when the promise resolves. */
  readonly onTaken: (taken: readonly OrderedMessage[]) => Promise<void> | undefined
  readonly onChange: () => void
  /** Called when the stream has lost messages that were read from it. */
  readonly onBroken: (why: string) => void
  readonly onFailure: (error: unknown) => void
}

const checkIntervalMs = 1000
const retryMs = 50
/**
 * How long a stream may be shorter than expected before it counts as broken. A new leader of the stream may still be
 * catching up.
 */
const shortStreamGraceMs = 10_000
/** The stream counts as unusable after this many consecutive failures. A single late answer is tolerated. */
const failuresMax = 2
/**
 * The stream counts as broken after this many attempts to read it have found a message missing or changed. A single
 * attempt proves little, because it reads only one replica, which JetStream picks at random. If one of two running
 * replicas is damaged, the chance that all attempts read the damaged replica is one in a million.
 */
const mismatchesMax = /* @fault stream-one-damaged-replica-believed */ 20

/**
 * Counts the read attempts that found a missing or changed message. The count is reset if the message is read intact.
 */
class Mismatches {
  count = 0
  /** The highest sequence number of a missing or changed message, or 0 if there is none. */
  #sequence = 0

  add(sequence: number): void {
    this.count++
    this.#sequence = Math.max(this.#sequence, sequence)
  }

  onIntact(sequence: number): void {
    if (sequence === this.#sequence) this.#clear()
  }

  /**
   * Resets the count if the stream now ends before the missing or changed message. For example, suppose that message 5
   * is missing. If the stream then loses all later messages before this node has read them, it ends at 4 and no longer
   * has a gap.
   */
  onNewest(sequence: number): void {
    if (sequence < this.#sequence) this.#clear()
  }

  #clear(): void {
    this.count = 0
    this.#sequence = 0
  }
}

export class StreamFollower {
  readonly #options: StreamFollowerOptions
  readonly #running: Promise<unknown>
  readonly #closing = new AbortController()
  readonly #mismatches = new Mismatches()
  #isReading = false
  /** When this reader began to wait for messages. Undefined while it is processing messages. */
  #waitingSince: number | undefined
  #reading = new AbortController()
  #failures = 0
  /** The most recent problem. `why` returns it until the stream can be used again. */
  #why = 'the stream has not been read yet'
  #shortSince: number | undefined
  /**
   * True if, at any time since reading started, the stream had fewer messages than expected. In that case, reading has
   * to restart.
   */
  #wasShort = false

  constructor(options: StreamFollowerOptions) {
    this.#options = options
    this.#running = Promise.all([this.#followAll(), this.#checkPeriodically()])
  }

  /** Explains why the stream cannot be used at the moment. Undefined if it can be used. */
  get why(): string | undefined {
    const isSuspect = this.#shortSince !== undefined || this.#mismatches.count > 0 || this.#failures >= failuresMax
    return !isSuspect && this.#isReading && this.#options.order.isConfirmed ? undefined : this.#why
  }

  /**
   * Stops reading and waits for the reader to finish. Close the sequencer before you await the result. Otherwise, you
   * also have to wait for the sequencer's unanswered requests.
   */
  async close(): Promise<void> {
    this.stop()
    await this.#running
  }

  stop(): void {
    this.#closing.abort()
    this.#reading.abort()
  }

  async #followAll(): Promise<void> {
    while (!this.#closing.signal.aborted) {
      try {
        await this.#checkStream()
        if (this.#shortSince === undefined) await this.#read()
        if (this.#mismatches.count >= mismatchesMax) this.#break()
      } catch (error) {
        this.#onError(error)
      }
      this.#isReading = false
      this.#options.onChange()
      await pause(this.#options.scheduler, retryMs, this.#closing.signal)
    }
  }

  async #read(): Promise<void> {
    const { sequencer, order, scheduler, onTaken, onChange } = this.#options
    const from = order.begin()
    this.#wasShort = false
    this.#waitingSince = scheduler.now()
    this.#reading = new AbortController()
    for await (const messages of sequencer.read(from, this.#reading.signal)) {
      if (this.#closing.signal.aborted || this.#wasShort) return
      const wasConfirmed = this.#isReading && order.isConfirmed
      this.#isReading = true
      const { taken, isIntact } = this.#take(messages)
      const wait = onTaken(taken)
      if (!wasConfirmed) onChange()
      if (wait !== undefined) {
        this.#waitingSince = undefined
        await wait
      }
      if (!isIntact) return
      this.#waitingSince = scheduler.now()
    }
  }

  /**
   * Passes the messages to `order`, and stops at the first one that `order` refuses. The earlier messages must still be
   * returned, because `order` has already processed them and will not return them again.
   */
  #take(messages: readonly SequencedMessage[]): { readonly taken: OrderedMessage[]; readonly isIntact: boolean } {
    const taken: OrderedMessage[] = []
    try {
      for (const message of messages) {
        const one = this.#options.order.take(message)
        if (one !== undefined) taken.push(one)
        this.#mismatches.onIntact(message.sequence)
      }
      return { taken, isIntact: true }
    } catch (error) {
      if (error instanceof MismatchError) this.#mismatches.add(error.sequence)
      // Stop reading until the node is restarted. The node keeps running, so that an operator can end the epoch.
      else if (error instanceof UnknownVersionError) this.stop()
      else throw error
      this.#why = error.message
      return { /* @fault stream-entries-before-gap-dropped */ taken, isIntact: false }
    }
  }

  async #checkPeriodically(): Promise<void> {
    while (!this.#closing.signal.aborted) {
      await this.#checkStream().catch((error: unknown) => this.#onError(error))
      this.#options.onChange()
      await pause(this.#options.scheduler, this.#failures > 0 ? retryMs : checkIntervalMs, this.#closing.signal)
    }
  }

  async #checkStream(): Promise<void> {
    const { sequencer, order, scheduler } = this.#options
    const known = order.sequence
    const askedAt = scheduler.now()
    let newest: number
    try {
      newest = await sequencer.newest(known)
    } catch (error) {
      if (!(error instanceof SequencerError && error.code === 'missing')) throw error
      newest = 0
    }
    this.#failures = 0
    if (newest >= known) {
      this.#shortSince = undefined
      this.#mismatches.onNewest(newest)
      const hasMore = newest > order.sequence || !order.isConfirmed
      // If the stream has more messages but none arrive, start reading again. JetStream may have chosen a replica that
      // was behind, and such a replica does not resume delivery even after it has caught up.
      if (hasMore && scheduler.now() - (this.#waitingSince ?? Infinity) >= 2 * sequencer.deliveryMsMax)
        this.#reading.abort('the stream has more messages, but none of them arrived')
      return
    }
    this.#shortSince ??= scheduler.now()
    this.#wasShort = true
    this.#why = `the stream has ${newest} ${newest === 1 ? 'message' : 'messages'}, but this node has read ${known} from it`
    if (askedAt - this.#shortSince >= shortStreamGraceMs) this.#break()
  }

  #break(): void {
    if (this.#closing.signal.aborted) return
    this.stop()
    this.#options.onBroken(this.#why)
  }

  #onError(error: unknown): void {
    if (this.#closing.signal.aborted) return
    if (error instanceof SequencerError) {
      this.#why = error.message
      // Repeated failures suggest an outage. Reset the grace period for a stream that is too short, so that the
      // stream's new leader gets the full `shortStreamGraceMs` to catch up.
      if (++this.#failures >= failuresMax) this.#shortSince = undefined
    } else {
      this.stop()
      this.#options.onFailure(error)
    }
  }
}
