/** Encodes messages. Large entries are replaced by their hashes and sent separately (entry-exchange.ts). */
import { type Bytes, bytesEqual, type Codec, type NodeId } from '@synod/codec'
import { copyOf } from './core-parts/plain-data.ts'
import type { EntryExchange, EntryName } from './entry-exchange.ts'
import type { EncodedMessage } from './message-batch.ts'

/**
 * The maximum number of large entries per message that are sent separately. Any further entries stay in the message.
 */
const namesMax = 255

export class EntryReferenceCodec<M> {
  readonly #codec: Codec<M>
  readonly #entries: EntryExchange

  constructor(codec: Codec<M>, entries: EntryExchange) {
    this.#codec = codec
    this.#entries = entries
  }

  /**
   * Encodes a message. `to` lists the message's receivers. It is used to detect slow links: if an entry is sent to the
   * same receiver again, the link may be slow (inline-policy.ts).
   */
  encode(message: M, to: readonly NodeId[] = []): EncodedMessage {
    const whole = this.#codec.encode(message)
    const names: EntryName[] = []
    if (this.#entries.policy.isTiny(whole)) return { message: whole, names }
    const short = copyOf(message, (bytes) => {
      if (!this.#entries.policy.sendsSeparately(bytes, to) || names.length === namesMax) return bytes
      const name = this.#entries.name(bytes)
      names.push(name)
      return name.hash
    })
    return { message: names.length === 0 ? whole : this.#codec.encode(short), names }
  }

  /**
   * Decodes a message and passes it to `onMessage`. That happens immediately, unless the message has entries that are
   * sent separately. Then `onMessage` is called once they have arrived, which may be never. Throws a MalformedError if
   * the message is invalid.
   */
  decode(from: NodeId, { message, names }: EncodedMessage, onMessage: (message: M) => void): void {
    const short = this.#codec.decode(message)
    if (names.length === 0) return onMessage(short)
    this.#entries.fetch(from, names, (entries) => {
      const entryOf = (bytes: Bytes): Bytes => entries[names.findIndex(({ hash }) => bytesEqual(hash, bytes))] ?? bytes
      onMessage(copyOf(short, entryOf))
    })
  }
}
