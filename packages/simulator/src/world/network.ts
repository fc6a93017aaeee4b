/**
 * The network between nodes, with a Transport for each process (`SimProcess`) of a node. Frames are lost, duplicated,
 * or delayed. Some are delayed for so long that they seem to come from an old connection. Only some seeds deliver
 * frames in order. A link can be cut, in one direction or both. It can also be clogged, which holds its frames back
 * until the link is reconnected.
 *
 * A frame is delivered to the receiver's current process, but only if the sender and the receiver both know each
 * other's current address. The TCP transport has the same rule, because the receiver connects back to the sender to
 * confirm who it is.
 */
import type { Bytes, NodeId } from '@synod/codec'
import { type Transport, TransportError } from '@synod/transport'
import type { Random } from './random.ts'
import type { SimProcess } from './sim-process.ts'
import type { Tally } from './tally.ts'
import type { Trace } from './trace.ts'
import type { World } from './world.ts'

export interface NetworkRates {
  readonly delayMsMin: number
  /** The mean of the additional, exponentially distributed delay. */
  readonly delayMsMean: number
  readonly lossRate: number
  readonly duplicateRate: number
  /** The share of frames that arrive up to `stragglerMsMax` later than usual. */
  readonly stragglerRate: number
  readonly stragglerMsMax: number
  readonly isInOrder: boolean
  readonly frameBytesMax: number
  /** The speed of a link, which carries one frame at a time. 0 means that a frame's size does not affect its delay. */
  readonly bytesPerSecond: number
}

interface Link {
  readonly from: NodeId
  readonly to: NodeId
  isCut: boolean
  isFaulty: boolean
  /** Added to every delay. */
  lagMs: number
  /** The frames that wait while the link is clogged. Undefined if it is not clogged. */
  clogged: Bytes[] | undefined
  lastArrival: number
  /** The time at which the link will have finished carrying the frames sent so far. */
  busyUntil: number
}

/** The connection of one process of a node to the network. */
interface Endpoint {
  readonly simProcess: SimProcess
  /** The addresses at which each peer may listen. */
  readonly peers: Map<NodeId, readonly string[]>
  listener: ((from: NodeId, frame: Bytes) => void) | undefined
}

/** The maximum number of frames that can wait on a clogged link. Further ones are dropped. */
const cloggedFramesMax = 5000
/** The highest mean delay of a healed link. */
const calmDelayMs = 5
/** The share of frames that also reach the other cluster, if there is one. */
const strayRate = 0.1
const calm = { lossRate: 0, duplicateRate: 0, stragglerRate: 0 }

export class Network {
  readonly #world: World
  readonly #random: Random
  readonly #trace: Trace
  readonly #tally: Tally
  readonly #rates: NetworkRates
  readonly #links = new Map<NodeId, Map<NodeId, Link>>()
  readonly #endpoints = new Map<NodeId, Endpoint>()
  readonly #addresses: Map<NodeId, string>
  /** The network of the other cluster, if there is one (`foreign-cluster.ts`). */
  #crossed: Network | undefined

  constructor(world: World, random: Random, members: readonly NodeId[], rates: NetworkRates, trace: Trace, tally: Tally) {
    this.#world = world
    this.#random = random
    this.#trace = trace
    this.#tally = tally
    this.#rates = rates
    this.#addresses = new Map(members.map((member) => [member, member]))
  }

  /** The address of each node in the config files. A node reads these files when it starts. */
  get addresses(): ReadonlyMap<NodeId, string> {
    return this.#addresses
  }

  /** Moves the node to a new address. */
  move(node: NodeId): void {
    this.#addresses.set(node, `${this.#addresses.get(node)}'`)
  }

  /** Returns the transport of a process. Its initial peers are the other nodes in its config. */
  open(self: NodeId, simProcess: SimProcess): Transport {
    const endpoint: Endpoint = {
      simProcess,
      peers: new Map([...this.#addresses].map(([peer, address]) => [peer, [address]])),
      listener: undefined,
    }
    endpoint.peers.delete(self)
    this.#endpoints.set(self, endpoint)
    return {
      frameBytesMax: this.#rates.frameBytesMax,
      connect: (peer, addresses) => {
        if (peer !== self) endpoint.peers.set(peer, addresses)
      },
      disconnect: (peer) => {
        endpoint.peers.delete(peer)
      },
      send: (to, frame) => this.#send(self, to, frame, endpoint),
      onFrame: (listener) => {
        endpoint.listener = listener
      },
      counters: () => ({}),
      close: () => {
        if (this.#endpoints.get(self) === endpoint) this.#endpoints.delete(self)
        return Promise.resolve()
      },
    }
  }

  /** Connects the networks of two clusters, so that some frames of each cluster also reach the other. */
  crossWith(other: Network): void {
    this.#crossed = other
    other.#crossed = this
  }

  cut(from: NodeId, to: NodeId): void {
    const link = this.#link(from, to)
    if (!link.isCut) this.#tally.add('cuts')
    link.isCut = true
  }

  clog(from: NodeId, to: NodeId): void {
    const link = this.#link(from, to)
    if (link.clogged !== undefined) return
    this.#tally.add('clogs')
    link.clogged = []
  }

  /** Adds this delay to everything on the link from now on. */
  lag(from: NodeId, to: NodeId, ms: number): void {
    this.#tally.add('lags')
    this.#link(from, to).lagMs = ms
  }

  reconnect(from: NodeId, to: NodeId): void {
    const link = this.#link(from, to)
    link.isCut = false
    link.lagMs = 0
    const clogged = link.clogged ?? []
    link.clogged = undefined
    for (const frame of clogged) this.#carry(link, frame)
  }

  /** From now on, the link is fast and loses nothing. */
  calm(from: NodeId, to: NodeId): void {
    this.#link(from, to).isFaulty = false
    this.reconnect(from, to)
  }

  #knows(peers: Endpoint['peers'], peer: NodeId): boolean {
    return peers.get(peer)?.includes(this.#addresses.get(peer)!) === true
  }

  #link(from: NodeId, to: NodeId): Link {
    let links = this.#links.get(from)
    if (links === undefined) this.#links.set(from, (links = new Map()))
    let link = links.get(to)
    if (link === undefined)
      links.set(to, (link = { from, to, isCut: false, isFaulty: true, lagMs: 0, clogged: undefined, lastArrival: 0, busyUntil: 0 }))
    return link
  }

  #send(from: NodeId, to: NodeId, frame: Bytes, { simProcess, peers }: Endpoint): void {
    if (!simProcess.survivesCall()) return
    if (!peers.has(to)) throw TransportError.unknownPeer(from, to)
    const link = this.#link(from, to)
    if (frame.length > this.#rates.frameBytesMax) throw TransportError.frameTooLarge(to, frame.length, this.#rates.frameBytesMax)
    this.#tally.add('frames')
    const { lossRate, duplicateRate } = link.isFaulty ? this.#rates : calm
    if (this.#crossed !== undefined && this.#random.chance(strayRate)) {
      this.#tally.add('strayFrames')
      this.#crossed.#carry(this.#crossed.#link(from, to), frame)
    }
    if (link.isCut) return this.#tally.add('framesCut')
    if (!this.#knows(peers, to)) return this.#tally.add('framesToNobody')
    if (this.#random.chance(lossRate)) return this.#tally.add('framesLost')
    this.#carry(link, frame)
    if (!this.#random.chance(duplicateRate)) return
    this.#tally.add('framesDoubled')
    this.#carry(link, frame)
  }

  #carry(link: Link, frame: Bytes): void {
    const { bytesPerSecond, delayMsMin, delayMsMean, stragglerMsMax, isInOrder } = this.#rates
    const { isFaulty } = link
    let delay = isFaulty ? delayMsMin + this.#random.exponential(delayMsMean) : this.#random.exponential(Math.min(delayMsMean, calmDelayMs))
    const { stragglerRate } = isFaulty ? this.#rates : calm
    const isStraggler = this.#random.chance(stragglerRate)
    if (isStraggler) {
      this.#tally.add('framesVeryLate')
      delay += this.#random.unit() * stragglerMsMax
    }
    if (isFaulty && bytesPerSecond > 0) {
      link.busyUntil = Math.max(this.#world.now, link.busyUntil) + (frame.length * 1000) / bytesPerSecond
      delay += link.busyUntil - this.#world.now
    }
    let arrival = this.#world.now + delay + link.lagMs
    if (isInOrder && !isStraggler) link.lastArrival = arrival = Math.max(arrival, link.lastArrival)
    this.#world.at(arrival, () => this.#arrive(link, frame))
  }

  #arrive(link: Link, frame: Bytes): void {
    if (link.isCut) return this.#tally.add('framesCut')
    if (link.clogged !== undefined) {
      if (link.clogged.length < cloggedFramesMax) link.clogged.push(frame)
      return
    }
    const endpoint = this.#endpoints.get(link.to)
    if (endpoint === undefined || !endpoint.simProcess.isAlive || !this.#knows(endpoint.peers, link.from)) return
    this.#trace.number(this.#world.now)
    this.#trace.number(frame.length)
    const deliver = (): void => endpoint.listener?.(link.from, frame)
    this.#world.defer(deliver, endpoint.simProcess)
  }
}
