/**
 * The entries that this node has published and whose outcome is not known yet. An acknowledgement from the stream is
 * not enough: an entry only gets its index when it is read back from the stream, and is decided some time after that
 * (sequenced-loglet.ts).
 */
import type { Bytes } from '@synod/codec'
import { LogError, type Index, type OfferOutcome } from '@synod/log'
import type { Scheduler } from '@synod/scheduler'
import type { Sequencer } from './sequencer.ts'
import { encodeEntry, encodeMarker, type Publisher, type StreamMessage } from './stream-message.ts'

interface Offer {
  readonly bytes: number
  readonly settle: (outcome: OfferOutcome) => void
  readonly cancel: () => void
  /** The index of the entry. Absent until the entry has been read back. */
  index?: Index
}

interface Marker {
  readonly resolve: (index: Index) => void
  readonly reject: (error: Error) => void
  readonly cancel: () => void
}

export interface PublicationsOptions {
  readonly sequencer: Sequencer
  readonly publisher: Publisher
  readonly scheduler: Scheduler
  /**
   * After this time, the node gives up on an offer or a marker. The time is extended in proportion to the total size of
   * the open offers.
   */
  readonly offerMsMax: number
}

const offersMax = 256
const probePauseMs = 500
/** The slowest connection to the stream that the timeouts allow for, in bytes per millisecond. */
const bytesPerMsMin = 2048
const offeredBytesMax = 64 * 1024 * 1024

export class Publications {
  readonly #options: PublicationsOptions
  readonly #offers = new Map<number, Offer>()
  readonly #markers = new Map<number, Marker>()
  #bytes = 0
  #number = 0
  /** The promise that is shared by all markers requested in this turn of the event loop. */
  #joined: Promise<Index> | undefined
  /**
   * `why` is the reason for the stream's latest refusal. `entryBytes` is the size of the largest entry that the stream
   * has refused since `probe` last succeeded.
   */
  #refusal: { readonly why: string; readonly entryBytes: number } | undefined
  /** The earliest time for the next probe. Infinity while a probe is under way. */
  #probeAt = 0

  constructor(options: PublicationsOptions) {
    this.#options = options
  }

  /** The reason for the stream's latest refusal. It is cleared once the marker sent by `probe` has been read back. */
  get refusal(): string | undefined {
    return this.#refusal?.why
  }

  counters(): Readonly<Record<string, number>> {
    return { offersPending: this.#offers.size, offeredBytes: this.#bytes, markers: this.#markers.size, published: this.#number }
  }

  offer(entry: Bytes): Promise<OfferOutcome> {
    if (this.#offers.size >= offersMax || this.#bytes + entry.length > offeredBytesMax) return Promise.resolve('refused')
    const { sequencer, publisher } = this.#options
    const number = ++this.#number
    const messages = encodeEntry(publisher, number, entry, sequencer.messageBytesMax)
    return new Promise((settle) => {
      this.#bytes += entry.length
      this.#offers.set(number, { bytes: entry.length, settle, cancel: this.#after(() => this.#settle(number, 'abandoned')) })
      const isSent = sequencer.publish(messages, (why) => {
        this.#onRefused(why, entry.length)
        this.#settle(number, 'abandoned')
      })
      // @fault stream-settles-on-publishing
      if (!isSent) this.#settle(number, 'refused')
    })
  }

  /**
   * Publishes a marker (a message without an entry). Resolves with the index of the last entry before the marker in the
   * stream.
   */
  marker(): Promise<Index> {
    this.#joined ??= new Promise((resolve, reject) => {
      this.#options.scheduler.defer(() => {
        this.#joined = undefined
        this.#publishMarker(new Uint8Array(0), resolve, reject)
      })
    })
    return this.#joined
  }

  /** Like `marker`, but the marker carries these bytes. */
  markerWith(bytes: Bytes): Promise<Index> {
    return new Promise((resolve, reject) => this.#publishMarker(bytes, resolve, reject))
  }

  /**
   * After a refusal, publishes a marker to find out whether the stream accepts messages again. A marker is needed
   * because the node publishes no entries after a refusal. A nearly full stream would still accept a small marker, so
   * the marker is padded to the size of the first message of the largest refused entry.
   */
  probe(): void {
    const { scheduler, sequencer } = this.#options
    if (this.#refusal === undefined || scheduler.now() < this.#probeAt) return
    this.#probeAt = Infinity
    const onAccepted = (): void => {
      this.#refusal = undefined
      this.#probeAt = 0
    }
    const padding = new Uint8Array(Math.min(this.#refusal.entryBytes, sequencer.messageBytesMax))
    this.#publishMarker(padding, onAccepted, () => (this.#probeAt = scheduler.now() + probePauseMs))
  }

  /** Called for each message in the stream. `reached` is the index of the last entry at or before the message. */
  onRead({ from, boot, nonce, number, parts }: StreamMessage, reached: Index, completes: boolean): void {
    const { publisher } = this.#options
    if (from !== publisher.from || boot !== publisher.boot || nonce !== publisher.nonce) return
    if (parts === 0) {
      const marker = this.#takeMarker(number)
      marker?.resolve(reached)
      return
    }
    const offer = this.#offers.get(number)
    // The stream may contain the entry twice. If so, the first copy counts.
    if (offer !== undefined && completes) offer.index ??= reached
  }

  /** Called when the entries up to this index are decided. Settles their offers. */
  release(through: Index): void {
    for (const [number, { index }] of this.#offers) if (index !== undefined && index <= through) this.#settle(number, 'offered')
  }

  /** Abandons all open offers and rejects all waiting markers, because the stream is no longer being read. */
  fail(error: LogError): void {
    for (const number of this.#offers.keys()) this.#settle(number, 'abandoned')
    for (const number of this.#markers.keys()) this.#takeMarker(number)?.reject(error)
  }

  #publishMarker(bytes: Bytes, resolve: Marker['resolve'], reject: Marker['reject']): void {
    const { sequencer, publisher } = this.#options
    const number = ++this.#number
    const giveUp = (why: string): void => this.#takeMarker(number)?.reject(new LogError('unavailable', why))
    const message = encodeMarker(publisher, number, bytes, sequencer.messageBytesMax)
    this.#markers.set(number, {
      resolve,
      reject,
      cancel: this.#after(() => giveUp('reading the marker back from the stream took too long'), message.length),
    })
    const isSent = sequencer.publish([message], (why) => {
      this.#onRefused(why, bytes.length)
      giveUp(why)
    })
    if (!isSent) giveUp('there is no connection to the stream')
  }

  #onRefused(why: string, entryBytes: number): void {
    this.#refusal = { why, entryBytes: Math.max(entryBytes, this.#refusal?.entryBytes ?? 0) }
  }

  #takeMarker(number: number): Marker | undefined {
    const marker = this.#markers.get(number)
    marker?.cancel()
    this.#markers.delete(number)
    return marker
  }

  #settle(number: number, outcome: OfferOutcome): void {
    const offer = this.#offers.get(number)
    if (offer === undefined) return
    offer.cancel()
    this.#offers.delete(number)
    this.#bytes -= offer.bytes
    offer.settle(outcome)
  }

  /** Starts a timeout: `offerMsMax`, plus the time to send all open offers and `markerBytes` over a slow link. */
  #after(run: () => void, markerBytes = 0): () => void {
    const { scheduler, offerMsMax } = this.#options
    return scheduler.at(scheduler.now() + offerMsMax + (this.#bytes + markerBytes) / bytesPerMsMin, run)
  }
}
