/**
 * Exchanges frames between nodes, and decides which frames to accept. A frame's header gives the format version,
 * log identity, epoch, sender and receiver. It also identifies the sender's process by incarnation, boot and nonce.
 * Frames with an unexpected header are dropped and counted, so that a wrong address can neither merge two clusters nor
 * let a node with a wiped store act as a member. Messages that do not fit into one frame of the transport are split,
 * and joined again here.
 *
 *   frame = version u8 · group u16 · identity 16 · epoch u32 · epochHash 8 · from string · to string · incarnation 16
 *         · boot u53 · nonce u53 · mac bytes (empty, reserved) · channel u8
 *         · [message u53 · part u32 · parts u32] · body
 *
 * The fields in brackets exist if the highest bit of the channel is set, which means that the frame contains one part
 * of a message.
 */
import { ByteReader, type Bytes, bytesEqual, ByteWriter, hexToBytes, MalformedError, type NodeId, nodeIdBytesMax } from '@synod/codec'
import { identityBytes, type Configuration } from '../members/configuration.ts'
import { epochHashBytes, firstEpochHash } from '../epochs/epoch-chain.ts'
import { identityAt, type FramePort } from './frame-router.ts'
import { LogError } from '../ordered-log.ts'

export interface PeerNetworkOptions {
  readonly transport: FramePort
  readonly self: NodeId
  readonly incarnation: string
  readonly boot: number
  readonly nonce: number
  /**
   * The identity of the log. Undefined in a node without a genesis record. Such a node accepts frames from any cluster,
   * and answers with the identity that the sender has used.
   */
  readonly identity: Bytes | undefined
  readonly configuration: Pick<Configuration, 'epoch' | 'voters'>
  /**
   * The hash of the epoch (`EpochRecord`), by default that of the first epoch. The frame router drops frames that have
   * another hash.
   */
  readonly epochHash?: Bytes
  /**
   * The maximum number of bytes that a peer's incomplete messages may take up. Above this limit, the oldest message is
   * dropped. Default 128 MiB.
   */
  readonly assemblyBytesMax?: number
  /** Messages larger than this are split into parts of this size, even if they fit into a frame of the transport. */
  readonly partBytesMax?: number
  /**
   * Whether to accept frames from a peer. `nodeStart` identifies which start of the peer sent them. By default, all
   * frames are accepted. Rejected frames are dropped, as if the network had lost them.
   */
  readonly accepts?: (from: NodeId, nodeStart: NodeStart) => boolean
  /** Called once per peer if two processes both claim to be that peer. */
  readonly warn?: ((message: string) => void) | undefined
}

/** Identifies one start of a node. A new start begins each time a process opens the node's storage. */
export interface NodeStart {
  readonly incarnation: Bytes
  readonly boot: number
  readonly nonce: number
}

type Listener = (from: NodeId, body: Bytes) => void

interface Peer {
  /**
   * Frames are accepted only from this incarnation of the peer. Undefined in epoch 0, which accepts frames of any
   * incarnation, because its messages contain no promises or votes.
   */
  readonly incarnation: Bytes | undefined
  /** The incarnation in the most recent frame from the peer. */
  seenIncarnation: Bytes
  /** The fixed prefix of every frame that is sent to this peer: all header fields before the channel. */
  readonly header: Bytes
  boot: number
  nonce: number
  isCopyReported: boolean
  readonly assembly: Map<number, Assembly>
  assemblyBytes: number
}

interface Assembly {
  readonly channel: number
  readonly parts: (Bytes | undefined)[]
  missing: number
  /** The highest part number that has arrived. */
  highestPart: number
  bytes: number
}

interface Header extends NodeStart {
  readonly from: NodeId
  readonly peer: Peer
}

const version = 1
const group = 0
const noIdentity: Bytes = new Uint8Array(identityBytes)
const noMac: Bytes = new Uint8Array(0)
const splitBit = 0x80
/** The maximum number of bytes in a frame before its body. */
const headerBytesMax = 256
/** The maximum number of frames for one message. Even with frames of 1 KiB, this allows a message of 90 MiB. */
const partsMax = 131_072
const defaultAssemblyBytesMax = 128 * 1024 * 1024

export class PeerNetwork {
  readonly #options: PeerNetworkOptions
  readonly #peers = new Map<NodeId, Peer>()
  readonly #dismissed = new Set<NodeId>()
  readonly #listeners = new Map<number, Listener>()
  readonly #dropped = new Map<string, number>()
  /** The number of the last split message. */
  #messages: number
  /**
   * Called for each part of a split message, before the message is delivered. `isInOrder` is false if this part or a
   * later one has already arrived.
   */
  onPart: (from: NodeId, isInOrder: boolean) => void = () => {}

  constructor(options: PeerNetworkOptions) {
    this.#options = options
    // Derive the first message number from the nonce, so that numbers are not reused. A peer may still have message
    // parts from another process that ran on a copy of this store, and must not join them with this process's parts.
    this.#messages = (options.nonce % 2 ** 30) * 2 ** 22
    for (const { node, incarnation } of options.configuration.voters) this.#add(node, hexToBytes(incarnation))
    options.transport.onFrame((sender, frame) => this.#onFrame(sender, frame))
  }

  /**
   * Adds a node as a peer, and accepts its frames whatever its incarnation is. Only for epoch 0, whose messages contain
   * no promises or votes.
   */
  admit(node: NodeId): void {
    if (!this.#peers.has(node)) this.#add(node, undefined)
  }

  /**
   * Undoes `admit`. Later messages to the node are dropped without an error, because a caller may still be using an
   * older list of peers.
   */
  removePeer(node: NodeId): void {
    this.#peers.delete(node)
    this.#dismissed.add(node)
  }

  get peers(): readonly NodeId[] {
    return [...this.#peers.keys()]
  }

  /** Identifies the latest known start of a peer. Undefined if the peer has not sent anything yet. */
  latestStart(node: NodeId): NodeStart | undefined {
    const peer = this.#peers.get(node)
    return peer === undefined || peer.boot === 0 ? undefined : { incarnation: peer.seenIncarnation, boot: peer.boot, nonce: peer.nonce }
  }

  /** The largest body that fits into one frame to any peer. */
  get bodyBytesMax(): number {
    return this.#options.transport.frameBytesMax - headerBytesMax
  }

  /** Sets the listener of a channel. A channel is a number from 1 to 127. */
  on(channel: number, listener: Listener): void {
    this.#listeners.set(channel, listener)
  }

  /**
   * Sends a message without waiting. It may be lost. If `body` is a list of byte arrays, they are concatenated. Throws
   * a LogError if the node has never been a peer, or if the message needs more than `partsMax` frames.
   */
  send(to: NodeId, channel: number, body: Bytes | readonly Bytes[]): void {
    const peer = this.#peers.get(to)
    if (peer === undefined && this.#dismissed.has(to)) return
    if (peer === undefined) throw new LogError('invalid_configuration', `${to} is not a peer of ${this.#options.self}`)
    const pieces = body instanceof Uint8Array ? [body] : body
    const length = pieces.reduce((sum, piece) => sum + piece.length, 0)
    const room = Math.min(this.#options.transport.frameBytesMax - peer.header.length - 17, this.#options.partBytesMax ?? Infinity)
    if (length <= room) {
      const frame = ByteWriter.brief(peer.header.length + 1 + length)
        .raw(peer.header)
        .u8(channel)
      for (const piece of pieces) frame.raw(piece)
      this.#options.transport.send(to, frame.finish())
    } else this.#sendSplit(to, peer, channel, concat(pieces), room)
  }

  /** The number of dropped frames, by reason. */
  counters(): Readonly<Record<string, number>> {
    return Object.fromEntries(this.#dropped)
  }

  #add(node: NodeId, incarnation: Bytes | undefined): void {
    const { self, boot, nonce, identity = noIdentity, epochHash = firstEpochHash, configuration } = this.#options
    if (node === self) return
    const header = new ByteWriter().u8(version).u16(group).raw(identity).u32(configuration.epoch).raw(epochHash).string(self).string(node)
    header.raw(hexToBytes(this.#options.incarnation)).u53(boot).u53(nonce).bytes(noMac)
    const peer = {
      incarnation,
      seenIncarnation: noMac,
      header: header.finish(),
      boot: 0,
      nonce: 0,
      isCopyReported: false,
      assembly: new Map(),
      assemblyBytes: 0,
    }
    this.#peers.set(node, peer)
  }

  #sendSplit(to: NodeId, { header }: Peer, channel: number, body: Bytes, room: number): void {
    const message = ++this.#messages
    const parts = Math.ceil(body.length / room)
    if (parts > partsMax)
      throw new LogError(
        'invalid_configuration',
        `a message of ${body.length} bytes to ${to} needs more than ${partsMax} frames of the transport: raise its frameBytesMax`,
      )
    for (let part = 0; part < parts; part++) {
      const split = new ByteWriter(32)
        .u8(channel | splitBit)
        .u53(message)
        .u32(part)
        .u32(parts)
        .finish()
      this.#options.transport.send(to, concat([header, split, body.subarray(part * room, (part + 1) * room)]))
    }
  }

  #onFrame(sender: NodeId, frame: Bytes): void {
    try {
      const reader = new ByteReader(frame)
      const header = this.#readHeader(reader)
      if (typeof header === 'string') return this.#drop(header)
      // The header must name the sender that the transport reported. So if the transport authenticates senders, no
      // member can impersonate another.
      // @fault member-speaks-for-another
      if (header.from !== sender) return this.#drop('impostor')
      if (!this.#isCurrent(header)) return
      // @fault heard-before-it-was-compared
      if (this.#options.accepts?.(header.from, header) === false) return this.#drop('unmet')
      this.#onChannel(header.from, header.peer, reader)
    } catch (error) {
      if (!(error instanceof MalformedError)) throw error
      this.#drop('malformed')
    }
  }

  #readHeader(reader: ByteReader): Header | string {
    if (reader.u8() !== version) return 'version'
    if (reader.u16() !== group) return 'group'
    const identity = reader.raw(identityBytes)
    // @fault cluster-unchecked
    if (!bytesEqual(identity, this.#options.identity ?? identity)) return 'cluster'
    // @fault epoch-unchecked
    if (reader.u32() !== this.#options.configuration.epoch) return 'epoch'
    reader.skip(epochHashBytes)
    const from = reader.name(nodeIdBytesMax)
    if (reader.name(nodeIdBytesMax) !== this.#options.self) return 'misaddressed'
    const incarnation = reader.raw(16)
    const boot = reader.u53()
    const nonce = reader.u53()
    reader.bytes(0)
    const peer = this.#peers.get(from)
    if (
      peer === undefined ||
      (peer.incarnation !== undefined && /* @fault incarnation-unchecked */ !bytesEqual(incarnation, peer.incarnation))
    )
      return 'stranger'
    if (this.#options.identity === undefined) peer.header.set(identity, identityAt)
    return { from, peer, incarnation, boot, nonce }
  }

  /**
   * Whether to accept the frame. It must come from the sender's latest known start. Frames from earlier starts are
   * dropped, because their promises and votes have been superseded. Epoch 0 does accept such frames, because it has
   * neither promises nor votes. This lets a node whose store is an older copy still query its peers, and learn from
   * them that its store is out of date.
   */
  #isCurrent({ from, peer, incarnation, boot, nonce }: Header): boolean {
    if (!bytesEqual(incarnation, peer.seenIncarnation)) {
      peer.seenIncarnation = incarnation.slice()
      peer.boot = 0
    }
    const acceptsAll = this.#options.configuration.epoch === 0
    // @fault boot-unchecked
    if (boot < peer.boot) {
      if (!acceptsAll) this.#drop('stale_boot')
      return acceptsAll
    }
    // @fault other-boot-taken
    if (boot > peer.boot) {
      peer.boot = boot
      peer.nonce = nonce
      peer.assembly.clear()
      peer.assemblyBytes = 0
    } else if (/* @fault doppelganger-unnoticed */ nonce !== peer.nonce) {
      if (!acceptsAll) this.#drop('doppelganger')
      this.#reportCopy(from, peer)
      return acceptsAll
    }
    return true
  }

  #onChannel(from: NodeId, peer: Peer, reader: ByteReader): void {
    const channel = reader.u8()
    if ((channel & splitBit) === 0) return this.#deliver(from, channel, reader.raw(reader.remaining))
    const whole = this.#assemble(from, peer, channel & ~splitBit, reader)
    if (whole !== undefined) this.#deliver(from, channel & ~splitBit, whole)
  }

  #assemble(from: NodeId, peer: Peer, channel: number, reader: ByteReader): Bytes | undefined {
    const message = reader.u53()
    const part = reader.u32()
    const parts = reader.u32()
    if (parts === 0 || parts > partsMax || part >= parts) throw new MalformedError(`part ${part} of ${parts}`)
    const body = reader.raw(reader.remaining)
    let assembly = peer.assembly.get(message)
    if (assembly === undefined) {
      // Count the `parts` array itself towards the memory limit, because it is allocated before the parts arrive.
      const bytes = parts * 8 + 64
      assembly = { channel, parts: Array.from({ length: parts }, () => undefined), missing: parts, highestPart: -1, bytes }
      peer.assembly.set(message, assembly)
      peer.assemblyBytes += bytes
    }
    if (assembly.channel !== channel || assembly.parts.length !== parts) throw new MalformedError('the parts of a message are inconsistent')
    this.onPart(from, part > assembly.highestPart)
    assembly.highestPart = Math.max(assembly.highestPart, part)
    if (assembly.parts[part] !== undefined) return undefined
    assembly.parts[part] = body
    assembly.missing--
    assembly.bytes += body.length
    peer.assemblyBytes += body.length
    if (assembly.missing === 0) {
      this.#forget(peer, message, assembly)
      return concat(assembly.parts.filter((bytes) => bytes !== undefined))
    }
    for (const [oldest, waiting] of peer.assembly) {
      if (peer.assemblyBytes <= (this.#options.assemblyBytesMax ?? defaultAssemblyBytesMax)) break
      this.#forget(peer, oldest, waiting)
      this.#drop('assembly_full')
    }
    return undefined
  }

  #forget(peer: Peer, message: number, assembly: Assembly): void {
    peer.assembly.delete(message)
    peer.assemblyBytes -= assembly.bytes
  }

  #deliver(from: NodeId, channel: number, body: Bytes): void {
    const listener = this.#listeners.get(channel)
    if (listener === undefined) return this.#drop('channel')
    listener(from, body)
  }

  /**
   * Warns the operator that two processes both claim to be the same peer. This node does not tell either process to
   * stop. If it did, an attacker could shut down a member by forging a single frame.
   */
  #reportCopy(from: NodeId, peer: Peer): void {
    if (peer.isCopyReported) return
    peer.isCopyReported = true
    this.#options.warn?.(
      `${this.#options.self} receives messages from two processes that both claim to be ${from}, and listens only to the first one. One of them runs on a copy of the database: stop that one, or give it a store of its own`,
    )
  }

  #drop(reason: string): void {
    const name = `dropped_${reason}`
    this.#dropped.set(name, (this.#dropped.get(name) ?? 0) + 1)
  }
}

function concat(parts: readonly Bytes[]): Bytes {
  const whole = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0))
  let at = 0
  for (const part of parts) {
    whole.set(part, at)
    at += part.length
  }
  return whole
}
