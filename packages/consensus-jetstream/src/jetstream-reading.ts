/**
 * Reads a stream over one connection until the connection is lost. It uses a push consumer with heartbeats and flow
 * control. The heartbeats reveal a server that has gone silent, and flow control makes the server wait for a slow
 * reader.
 */
import { plainBytes } from '@synod/codec'
import { createInbox, type Msg, type NatsConnection } from '@nats-io/transport-node'
import type { JetstreamStream } from './jetstream-stream.ts'
import { SequencerError, type SequencedMessage } from './sequencer.ts'

const heartbeatMs = 250
/**
 * Returns how long the server may be silent before it counts as lost. The limit spans several heartbeats, because a
 * busy server may be late. It grows with `answerMsMax`, because a large message takes a long time to arrive over a
 * slow link.
 */
export function silenceMsMax(answerMsMax: number): number {
  return Math.max(4 * heartbeatMs, answerMsMax) + heartbeatMs
}

/** Reading ends as soon as one of the signals aborts. The signal's reason becomes part of the error. */
export async function* readStream(
  connection: NatsConnection,
  stream: JetstreamStream,
  from: number,
  ...signals: readonly AbortSignal[]
): AsyncIterable<SequencedMessage[]> {
  const reading = new StreamReader(from, silenceMsMax(stream.answerMsMax), (stalled) => connection.publish(stalled))
  const subject = createInbox()
  const subscription = connection.subscribe(subject, {
    callback: (error, message) => (error === null ? reading.onMessage(message) : reading.end(error.message)),
  })
  for (const signal of signals) signal.addEventListener('abort', () => reading.end(String(signal.reason)), { once: true })
  // Detect a lost connection through the subscription, which closes when the connection does. Waiting on the connection
  // itself would leak a callback per read.
  void subscription.closed.then(() => reading.end('the connection to NATS was lost'))
  try {
    await stream.deliver(from, subject, heartbeatMs)
    yield []
    for (;;) yield await reading.next()
  } finally {
    reading.end('reading was stopped')
    if (!connection.isClosed()) subscription.unsubscribe()
  }
}

class StreamReader {
  readonly #from: number
  #messages: SequencedMessage[] = []
  /**
   * The consumer sequence number of the last message received. The consumer numbers its messages consecutively, so a
   * gap means that a message was lost.
   */
  #delivered = 0
  /**
   * Set while the server is stalled by flow control. The server sends no more messages until it gets a reply on this
   * subject.
   */
  #stalled: string | undefined
  readonly #resume: (stalled: string) => void
  #ended: string | undefined
  #wake: () => void = () => {}
  readonly #silence: NodeJS.Timeout

  constructor(from: number, silenceMs: number, resume: (stalled: string) => void) {
    this.#from = from
    this.#resume = resume
    this.#silence = setTimeout(() => this.end('the server has stopped sending'), silenceMs)
  }

  /**
   * Resolves with all messages since the last call, as soon as there is at least one. Rejects with a SequencerError
   * when reading has ended.
   */
  async next(): Promise<SequencedMessage[]> {
    while (this.#messages.length === 0) {
      if (this.#ended !== undefined) throw new SequencerError('unavailable', `the stream cannot be read: ${this.#ended}`)
      if (this.#stalled !== undefined) this.#resume(this.#stalled)
      this.#stalled = undefined
      await new Promise<void>((resolve) => (this.#wake = resolve))
    }
    const messages = this.#messages
    this.#messages = []
    return messages
  }

  onMessage(message: Msg): void {
    if (this.#ended !== undefined) return
    this.#silence.refresh()
    // Use the reply subject to tell stream messages from status messages. A publisher controls every other part of a
    // message, and could make it look like a status message.
    if (!message.reply?.startsWith('$JS.ACK.')) return this.#onStatus(message)
    const { sequence, delivered } = parseReply(message.reply)
    if (delivered !== ++this.#delivered) return this.end('messages were lost on their way from the server')
    // A lagging replica may start with an older message than requested.
    if (sequence < this.#from) return
    this.#messages.push({ sequence, data: plainBytes(message.data) })
    this.#wake()
  }

  end(why: string): void {
    if (this.#ended !== undefined) return
    this.#ended = why
    clearTimeout(this.#silence)
    this.#wake()
  }

  /** Handles a heartbeat or a flow control message. A flow control message has a reply subject. */
  #onStatus({ headers, reply = '' }: Msg): void {
    if (headers?.code !== 100) return this.end(headers?.description ?? 'the server ended it without giving a reason')
    const delivered = headers.get('Nats-Last-Consumer')
    if (delivered !== '' && Number(delivered) !== this.#delivered) return this.end('messages were lost on their way from the server')
    const stalled = reply === '' ? headers.get('Nats-Consumer-Stalled') : reply
    if (stalled === '') return
    this.#stalled = stalled
    this.#wake()
  }
}

/**
 * Parses the sequence numbers out of a message's reply subject, which JetStream provides for acknowledgements:
 * `$JS.ACK.[<domain>.<account>.]<stream>.<consumer>.<deliveries>` followed by
 * `.<stream sequence>.<consumer sequence>.<time>.<pending>[.<random>]`.
 */
function parseReply(reply: string): { readonly sequence: number; readonly delivered: number } {
  const words = reply.split('.')
  const at = words.length === 9 ? 5 : 7
  return { sequence: Number(words[at]), delivered: Number(words[at + 1]) }
}
