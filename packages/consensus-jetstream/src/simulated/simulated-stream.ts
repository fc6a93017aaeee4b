/**
 * An in-memory stream that can fail in the same ways as JetStream. Messages that have not been synced are lost if all
 * servers lose power. Messages may be lost, duplicated or delayed before they reach the stream. Nodes may lose their
 * connection, and the stream may be recreated.
 */
import { type Bytes, type NodeId, seededRandom } from '@synod/codec'
import type { Capabilities, LogletFactory } from '@synod/log'
import { pause, type Scheduler } from '@synod/scheduler'
import { sequencedLoglet } from '../sequenced-factory.ts'
import { SequencerError, type SequencedMessage, type Sequencer, type SequencerOptions } from '../sequencer.ts'

export interface StreamFaults {
  /** The fraction of messages that are lost before they reach the stream. */
  readonly lossRate: number
  readonly duplicateRate: number
  /**
   * The maximum delay in one direction. Each message has a random delay, but messages from the same node stay in order.
   */
  readonly delayMsMax: number
}

export interface SimulatedStreamOptions {
  readonly scheduler: Scheduler
  readonly seed: string
  readonly messageBytesMax?: number
}

export class SimulatedStream {
  readonly scheduler: Scheduler
  readonly messageBytesMax: number
  faults: StreamFaults = { lossRate: 0, duplicateRate: 0, delayMsMax: 2 }
  /** The stream refuses messages that are larger than this, as JetStream does if its storage is nearly full. */
  roomBytes = Infinity
  /** Each new reader takes the next function from this list, if any. The function damages what that reader sees. */
  readonly damagedCopies: ((messages: SequencedMessage[]) => SequencedMessage[])[] = []
  readonly #random: () => number
  #messages: Bytes[] = []
  #synced = 0
  /** How many of the oldest messages were deleted. */
  #purged = 0
  /** How many messages the stream's new leader is behind. */
  #lag = 0
  #isUp = true
  /** Increases by one whenever all connections are lost. */
  #connectionGeneration = 0
  readonly #cut = new Set<NodeId>()
  readonly #wakes = new Set<() => void>()

  constructor({ scheduler, seed, messageBytesMax = 1024 * 1024 }: SimulatedStreamOptions) {
    this.scheduler = scheduler
    this.#random = seededRandom(seed)
    this.messageBytesMax = messageBytesMax
  }

  get length(): number {
    return this.#messages.length
  }

  /** The newest sequence number that the stream's leader reports. */
  get newest(): number {
    return Math.max(0, this.#messages.length - this.#lag)
  }

  loglet(durability: Capabilities['durability'], offerMsMax = 2000): LogletFactory {
    const sequencers = {
      mode: 'simulated',
      prepare: () => Promise.resolve(),
      verify: () => Promise.resolve(),
      open: ({ self, scheduler }: SequencerOptions) => new SimulatedSequencer(this, self, scheduler),
    }
    return sequencedLoglet({ name: 'simulated-stream', sequencers, durability, offerMsMax })
  }

  /** Makes all current messages survive a power loss. */
  sync(): void {
    this.#synced = this.#messages.length
  }

  /** Acts as if all servers had lost power and restarted. */
  losePower(): void {
    this.#messages = this.#messages.slice(0, this.#synced)
    this.#breakConnections()
  }

  /** Acts as if an operator had deleted the stream and created an empty one with the same name. */
  recreate(): void {
    this.#synced = 0
    this.losePower()
  }

  /** Deletes the oldest messages, up to this sequence number. */
  purge(through: number): void {
    this.#purged = through
  }

  /**
   * Gives the stream a new leader that is this many messages behind. Call this again with 0 to let the leader catch up.
   */
  lag(messages: number): void {
    this.#lag = messages
    this.#breakConnections()
  }

  stop(): void {
    this.#isUp = false
    this.#breakConnections()
  }

  start(): void {
    this.#isUp = true
  }

  /** Cuts the connection between a node and the stream. */
  cut(node: NodeId): void {
    this.#cut.add(node)
    this.wake()
  }

  heal(): void {
    this.#cut.clear()
  }

  /** Returns a number that identifies the node's current connection, or undefined if the node is not connected. */
  connectionOf(node: NodeId): number | undefined {
    return this.#isUp && !this.#cut.has(node) ? this.#connectionGeneration : undefined
  }

  delay(): number {
    return this.#random() * this.faults.delayMsMax
  }

  /** Called when a message arrives at the stream. */
  add(message: Bytes): void {
    if (!this.#isUp || this.#random() < this.faults.lossRate) return
    this.#messages.push(message)
    if (this.#random() < this.faults.duplicateRate) this.#messages.push(message)
    this.wake()
  }

  from(sequence: number): SequencedMessage[] {
    const from = Math.max(sequence, this.#purged + 1)
    return this.#messages.slice(from - 1, Math.min(from + 99, this.newest)).map((data, at) => ({ sequence: from + at, data }))
  }

  wake(): void {
    for (const wake of this.#wakes) wake()
    this.#wakes.clear()
  }

  change(): Promise<void> {
    return new Promise((resolve) => this.#wakes.add(resolve))
  }

  #breakConnections(): void {
    this.#connectionGeneration++
    this.wake()
  }
}

class SimulatedSequencer implements Sequencer {
  readonly messageBytesMax: number
  readonly deliveryMsMax = 1250
  readonly #stream: SimulatedStream
  readonly #self: NodeId
  /** The node's scheduler. Its timers do not fire while the node is paused, so a paused node receives no messages. */
  readonly #scheduler: Scheduler
  #arrival = 0
  #closed = false

  constructor(stream: SimulatedStream, self: NodeId, scheduler: Scheduler) {
    this.#stream = stream
    this.#scheduler = scheduler
    this.#self = self
    this.messageBytesMax = stream.messageBytesMax
  }

  publish(messages: readonly Bytes[], onRefused: (why: string) => void): boolean {
    const { scheduler } = this.#stream
    const connection = this.#connection()
    if (connection === undefined) return false
    const accepted = messages.filter(({ length }) => length <= this.#stream.roomBytes)
    if (accepted.length < messages.length) this.#scheduler.defer(() => onRefused('there is no room'))
    for (const message of accepted) {
      this.#arrival = Math.max(this.#arrival, scheduler.now() + this.#stream.delay())
      scheduler.at(this.#arrival, () => {
        if (this.#stream.connectionOf(this.#self) === connection) this.#stream.add(message)
      })
    }
    return true
  }

  async newest(): Promise<number> {
    if (this.#connection() === undefined) throw unavailable()
    return this.#stream.newest
  }

  async *read(from: number, signal: AbortSignal): AsyncIterable<readonly SequencedMessage[]> {
    const connection = this.#connection()
    let next = from
    signal.addEventListener('abort', () => this.#stream.wake(), { once: true })
    const damage = connection === undefined ? undefined : this.#stream.damagedCopies.shift()
    if (connection !== undefined) yield []
    while (connection !== undefined && this.#connection() === connection && !signal.aborted) {
      const batch = this.#stream.from(next)
      next = (batch.at(-1)?.sequence ?? next - 1) + 1
      if (batch.length > 0) yield damage?.(batch) ?? batch
      else {
        await this.#stream.change()
        // Simulates the network delay from the stream to this node.
        await pause(this.#scheduler, this.#stream.delay())
      }
    }
    throw unavailable()
  }

  counters(): Readonly<Record<string, number>> {
    return {}
  }

  async close(): Promise<void> {
    this.#closed = true
    this.#stream.wake()
  }

  #connection(): number | undefined {
    return this.#closed ? undefined : this.#stream.connectionOf(this.#self)
  }
}

function unavailable(): SequencerError {
  return new SequencerError('unavailable', 'there is no connection to the stream')
}
