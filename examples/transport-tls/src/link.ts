import { connect, type TLSSocket } from 'node:tls'
import type { NodeId } from '@synod/codec'
import type { Address } from './settings.ts'

/**
 * This TLS cipher uses a pre-shared key, and has forward secrecy: recorded traffic stays protected if the secret leaks
 * later.
 */
export const suite = { ciphers: 'ECDHE-PSK-CHACHA20-POLY1305', minVersion: 'TLSv1.2', maxVersion: 'TLSv1.2' } as const
/** How often the other side sends a heartbeat. After three missing heartbeats, the connection is closed. */
export const beatMs = 1_000
const silenceMs = 3 * beatMs
const redialMs = 100
/** The maximum number of bytes queued for one peer. */
const queueBytesMax = 32 * 2 ** 20

/** The outgoing connection to one peer. It is reopened whenever it fails. The peer sends back only heartbeats. */
export class Link {
  /** The peer's addresses. They are tried in turn, because some may be outdated. */
  readonly addresses: readonly Address[]
  readonly #identity: string
  readonly #secret: Buffer
  #socket: TLSSocket
  #redial: NodeJS.Timeout | undefined
  #turn = 0
  #isUp = false
  #isClosed = false

  constructor(self: NodeId, peer: NodeId, addresses: readonly Address[], secret: Buffer) {
    this.addresses = addresses
    this.#identity = `${self}>${peer}`
    this.#secret = secret
    this.#socket = this.#dial()
  }

  /** Sends or drops the frame, and returns the counter to increment. Never retries, since old frames are useless. */
  send(frame: Uint8Array): 'framesSent' | 'droppedUnlinked' | 'droppedQueueFull' {
    const socket = this.#socket
    if (!this.#isUp) return 'droppedUnlinked'
    if (socket.writableLength + 4 + frame.length > queueBytesMax) return 'droppedQueueFull'
    // Buffer the writes until the next tick, so that consecutive frames are sent together.
    if (socket.writableCorked === 0) {
      socket.cork()
      process.nextTick(() => socket.uncork())
    }
    const length = Buffer.alloc(4)
    length.writeUInt32BE(frame.length)
    socket.write(length)
    socket.write(frame)
    return 'framesSent'
  }

  close(): void {
    this.#isClosed = true
    this.#isUp = false
    clearTimeout(this.#redial)
    this.#socket.destroy()
  }

  #dial(): TLSSocket {
    const { host, port } = this.addresses[this.#turn]!
    const pskCallback = (): { psk: Buffer; identity: string } => ({ psk: this.#secret, identity: this.#identity })
    const socket = connect({ host, port, ...suite, pskCallback, checkServerIdentity: () => undefined })
    // A machine that loses power does not close its connections, so only its silence shows that it is gone.
    const silence = setTimeout(() => socket.destroy(), silenceMs)
    socket.setNoDelay(true)
    socket.on('secureConnect', () => (this.#isUp = !this.#isClosed))
    socket.on('data', () => silence.refresh())
    socket.on('error', () => {}) // A `close` event always follows.
    socket.on('close', () => {
      clearTimeout(silence)
      if (!this.#isUp) this.#turn = (this.#turn + 1) % this.addresses.length
      this.#isUp = false
      if (!this.#isClosed) this.#redial = setTimeout(() => (this.#socket = this.#dial()), redialMs)
    })
    return socket
  }
}
