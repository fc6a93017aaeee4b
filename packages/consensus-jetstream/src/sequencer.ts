/**
 * The interface to the engine that orders messages. The engine provides a stream that numbers the messages from 1 and
 * is meant to keep all of them. The engine may lose a message before storing it in the stream, store a message twice,
 * or lose the newest messages later. The loglet recovers from the first two faults. It can only detect the third. Each
 * node that has read the lost messages then treats the epoch as broken, and takes no further part in it
 * (sequenced-loglet.ts).
 */
import type { Bytes, NodeId } from '@synod/codec'
import type { Configuration } from '@synod/log'
import type { Scheduler } from '@synod/scheduler'

export interface SequencedMessage {
  /** The message's place in the stream, counted from 1 without gaps. */
  readonly sequence: number
  readonly data: Bytes
}

export interface Sequencer {
  /** The largest message that the stream accepts, in bytes. */
  readonly messageBytesMax: number
  /** How long a reader may have to wait for a message that the stream already has, in milliseconds. */
  readonly deliveryMsMax: number
  /**
   * Sends the messages in the given order. The only way to know whether they have arrived is to read the stream.
   * Returns false if there is no connection and nothing was sent. `onRefused` is called at most once, if the engine
   * reports that it has not accepted one of the messages.
   */
  publish(messages: readonly Bytes[], onRefused: (why: string) => void): boolean
  /**
   * Returns the sequence number of the newest message, or 0 for an empty stream. `known` is the number of the last
   * message that the caller has read. An answer below `known` suggests that messages were lost, so only the stream's
   * current leader may give such an answer. If `known` is 0, the stream is created if it does not exist. Rejects with a
   * SequencerError.
   */
  newest(known: number): Promise<number>
  /**
   * Yields the messages from the sequence number `from` onwards, and keeps waiting for new ones. The first batch is
   * empty, and shows that the engine has agreed to deliver. Read-ahead is limited, and there may be only one reader at
   * a time.
   *
   * Throws a SequencerError when the signal aborts or the connection is lost. To continue, call `read` again. The new
   * call may use a different replica of the stream.
   */
  read(from: number, signal: AbortSignal): AsyncIterable<readonly SequencedMessage[]>
  counters(): Readonly<Record<string, number>>
  close(): Promise<void>
}

export interface SequencerOptions {
  readonly self: NodeId
  readonly configuration: Configuration
  readonly scheduler: Scheduler
}

export interface SequencerFactory {
  /** The engine's mode as operators see it, for example `R3`. */
  readonly mode: string
  /**
   * Creates the stream unless it exists. On failure, rejects with an error that says how to fix the problem. Several
   * nodes may call this at the same time. After the signal aborts, it retries only for a few seconds.
   */
  prepare(configuration: Configuration, signal?: AbortSignal): Promise<void>
  /** Like `prepare`, but rejects if the stream does not exist. */
  verify(configuration: Configuration): Promise<void>
  open(options: SequencerOptions): Sequencer
}

export class SequencerError extends Error {
  /**
   * - `unavailable`: there is no connection, no leader or no answer, or the stream has the wrong settings. Another
   *   attempt may succeed later.
   * - `missing`: the engine has confirmed that the stream does not exist.
   */
  readonly code: 'unavailable' | 'missing'
  constructor(code: SequencerError['code'], message: string, options?: ErrorOptions) {
    super(message, options)
    this.name = 'SequencerError'
    this.code = code
  }
}
