/**
 * Sends frames over TLS. The nodes use a shared secret instead of certificates, and frames cannot be read or sent
 * without it. Each node connects to every peer. It sends frames only on the connections that it opened, and receives
 * frames on those that its peers opened. So two nodes need not agree on which of them connects, and each node reopens
 * its own connections when they fail.
 */
import { createServer, type TLSSocket } from 'node:tls'
import { isDeepStrictEqual } from 'node:util'
import { type Transport, TransportError, type TransportFactory, type TransportOptions } from '@synod/transport'
import type { NodeId } from '@synod/codec'
import { FrameReader } from './frame-reader.ts'
import { beatMs, Link, suite } from './link.ts'
import { parseAddress, parseAddresses, parseSecret, type Address } from './settings.ts'

const frameBytesMax = 2 ** 20
const handshakeTimeout = 2_000

/** Addresses have the form `host:port`. `parseSecret` describes the options. */
export const transport: TransportFactory = {
  async open({ self, addresses, options, warn }: TransportOptions): Promise<Transport> {
    const secret = parseSecret(options)
    const nodeAddresses = new Map([...addresses].map(([node, text]) => [node, parseAddress(node, text)]))
    const own = nodeAddresses.get(self)
    if (own === undefined) throw new TransportError('invalid_options', `${self} has no address: add it`)
    const opened = new TlsTransport(self, secret, warn)
    await opened.listen(own)
    for (const [peer, { text }] of nodeAddresses) opened.connect(peer, [text])
    return opened
  },
}

class TlsTransport implements Transport {
  readonly frameBytesMax = frameBytesMax
  readonly #self: NodeId
  readonly #secret: Buffer
  readonly #links = new Map<NodeId, Link>()
  /** The connections that peers have opened, each with the node id that the peer gave in the handshake. */
  readonly #incoming = new Map<TLSSocket, NodeId>()
  readonly #server
  readonly #counters = { framesSent: 0, framesReceived: 0, droppedUnlinked: 0, droppedQueueFull: 0, droppedNoListener: 0 }
  #listener: ((from: NodeId, frame: Uint8Array) => void) | undefined
  #closed: Promise<void> | undefined

  constructor(self: NodeId, secret: Buffer, warn: TransportOptions['warn']) {
    this.#self = self
    this.#secret = secret
    const greeted = new WeakMap<object, NodeId>()
    // The PSK identity names the connecting node and the node that it wants to reach. Refuse the connection if it comes
    // from an unknown node, or is meant for another node (the peer has a wrong address).
    const pskCallback = (socket: TLSSocket, identity: string): Buffer | null => {
      const [from = '', to] = identity.split('>')
      greeted.set(socket, from)
      return to === self && this.#links.has(from) ? secret : null
    }
    this.#server = createServer({ ...suite, handshakeTimeout, pskCallback }, (socket) => this.#receive(socket, greeted.get(socket) ?? ''))
    // Close the connection after a failed handshake. If a handshake times out, Node leaves its connection open, and
    // `close` would wait for it.
    this.#server.on('tlsClientError', (_error, socket) => socket.destroy())
    // Warn only once, because every further attempt fails in the same way.
    this.#server.once('tlsClientError', ({ message }) =>
      warn?.(`${self} refused a greeting (${message}): compare secret, addresses and members of the nodes`),
    )
  }

  async listen({ host, port, text }: Address): Promise<void> {
    const { promise, resolve, reject } = Promise.withResolvers<void>()
    this.#server.on('error', reject)
    this.#server.listen({ host, port }, resolve)
    await promise.catch((cause: NodeJS.ErrnoException) => {
      const code = cause.code === 'EADDRINUSE' ? 'address_in_use' : 'unavailable'
      throw new TransportError(code, `${this.#self} cannot listen at ${text}: ${cause.message}`, { cause })
    })
  }

  connect(peer: NodeId, texts: readonly string[]): void {
    const addresses = parseAddresses(peer, texts)
    const former = this.#links.get(peer)
    const isKnown = isDeepStrictEqual(former?.addresses, addresses)
    if (this.#closed !== undefined || peer === this.#self || isKnown) return
    former?.close()
    this.#links.set(peer, new Link(this.#self, peer, addresses, this.#secret))
  }

  disconnect(peer: NodeId): void {
    if (this.#closed !== undefined) return
    this.#links.get(peer)?.close()
    this.#links.delete(peer)
    for (const [socket, from] of this.#incoming) if (from === peer) socket.destroy()
  }

  send(to: NodeId, frame: Uint8Array): void {
    if (this.#closed !== undefined) return
    const link = this.#links.get(to)
    if (link === undefined) throw TransportError.unknownPeer(this.#self, to)
    if (frame.length > frameBytesMax) throw TransportError.frameTooLarge(to, frame.length, frameBytesMax)
    this.#counters[link.send(frame)]++
  }

  onFrame(listener: (from: NodeId, frame: Uint8Array) => void): void {
    this.#listener = listener
  }

  counters(): Readonly<Record<string, number>> {
    return { ...this.#counters }
  }

  close(): Promise<void> {
    return (this.#closed ??= new Promise((resolve) => {
      this.#server.close(() => resolve())
      for (const link of this.#links.values()) link.close()
      for (const socket of this.#incoming.keys()) socket.destroy()
    }))
  }

  #receive(socket: TLSSocket, from: NodeId): void {
    // The transport may have been closed since the handshake, or `disconnect` may have been called for this peer.
    if (this.#closed !== undefined || !this.#links.has(from)) return void socket.destroy()
    this.#incoming.set(socket, from)
    const reader = new FrameReader(frameBytesMax)
    const beat = setInterval(() => socket.write('.'), beatMs)
    socket.on('error', () => {}) // A `close` event always follows.
    socket.on('close', () => {
      clearInterval(beat)
      this.#incoming.delete(socket)
    })
    socket.on('data', (chunk: Buffer) => {
      const frames = reader.read(chunk)
      if (frames === undefined) socket.destroy()
      // Check the socket before each frame, because the listener may close the transport or disconnect the peer.
      for (const frame of frames ?? []) if (!socket.destroyed) this.#deliver(from, frame)
    })
  }

  #deliver(from: NodeId, frame: Uint8Array): void {
    this.#counters[this.#listener === undefined ? 'droppedNoListener' : 'framesReceived']++
    this.#listener?.(from, frame)
  }
}
