import { Duplex } from 'node:stream'
import type { Bytes } from '@synod/codec'

/** A byte stream whose data is carried in NATS messages. */
export class MessageStream extends Duplex {
  readonly #send: (part: Bytes) => void

  constructor(send: (part: Bytes) => void) {
    super()
    this.#send = send
  }

  override _write(part: Bytes, _encoding: BufferEncoding, done: () => void): void {
    this.#send(part)
    done()
  }

  /** Nothing to do, because received parts are pushed as they arrive. */
  override _read(): void {}
}
