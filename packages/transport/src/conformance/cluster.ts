import { expect } from 'vitest'
import type { NodeId } from '@synod/codec'
import { TransportError, type Transport, type TransportOptions } from '../transport.ts'
import type { Inbox } from './inbox.ts'
import type { TransportConformance, TransportWorld } from './transport-world.ts'

const probe = 'connect '

/** The timeout for a queue to drain. A test may queue tens of megabytes, which takes long on a busy machine. */
export const drainedMsMax = 60_000

/** Opens the nodes of a test, and closes everything at the end. */
export class Cluster {
  readonly #world: TransportWorld
  readonly #open = new Set<Transport>()
  readonly reachedMsMax: number

  private constructor(world: TransportWorld, reachedMsMax: number) {
    this.#world = world
    this.reachedMsMax = reachedMsMax
  }

  static async create(tested: TransportConformance, members: readonly NodeId[]): Promise<Cluster> {
    return new Cluster(await tested.create(members), tested.reachedMsMax ?? 10_000)
  }

  get spareAddress(): string {
    return this.#world.spareAddress
  }

  get addresses(): ReadonlyMap<NodeId, string> {
    return this.#world.addresses
  }

  addressOf(member: NodeId): string {
    const address = this.addresses.get(member)
    if (address === undefined) throw new Error(`the world has no member ${member}`)
    return address
  }

  /**
   * Opens the transport of a member. `moved` overrides the addresses at which this member expects to find some nodes.
   */
  async open(self: NodeId, moved: Readonly<Record<NodeId, string>> = {}, options?: unknown): Promise<Transport> {
    const addresses = new Map([...this.addresses, ...Object.entries(moved)])
    return this.#openWith({ self, addresses, options: options === undefined ? this.#world.options : options })
  }

  /** Opens the transport of a member that knows only these peers. */
  async openWithPeers(self: NodeId, peers: readonly NodeId[], onLink: TransportOptions['onLink'] = () => {}): Promise<Transport> {
    const addresses = new Map([self, ...peers].map((node) => [node, this.addressOf(node)]))
    return this.#openWith({ self, addresses, options: this.#world.options, onLink })
  }

  /** Expects that opening a member's transport fails, and returns the error. */
  async refusal(self: NodeId, moved: Readonly<Record<NodeId, string>>, options?: unknown): Promise<TransportError> {
    const outcome = await this.open(self, moved, options).catch((error: unknown) => error)
    expect(outcome).toBeInstanceOf(TransportError)
    return outcome as TransportError
  }

  /** Keeps sending a unique frame until it arrives. After that, the link works in this direction. */
  async connect(sender: Transport, to: NodeId, inbox: Inbox, msMax = this.reachedMsMax): Promise<void> {
    const token = new TextEncoder().encode(`${probe}${crypto.randomUUID()}`)
    const isToken = ({ frame }: { frame: Uint8Array }) => Buffer.from(frame).equals(token)
    await inbox.first(isToken, () => sender.send(to, token), msMax)
  }

  async #openWith(options: TransportOptions): Promise<Transport> {
    const transport = await this.#world.factory.open(options)
    this.#open.add(transport)
    return transport
  }

  async close(): Promise<void> {
    await Promise.all([...this.#open].map((transport) => transport.close()))
    await this.#world.close?.()
  }
}

/** Whether this frame is a probe sent by `Cluster.connect`. Probes may still arrive after that call has resolved. */
export function isProbe(frame: Uint8Array): boolean {
  return new TextDecoder().decode(frame.subarray(0, probe.length)) === probe
}

/** The total number of dropped frames, whatever the reason. */
export function dropped(transport: Transport): number {
  return Object.entries(transport.counters())
    .filter(([name]) => name.startsWith('dropped'))
    .reduce((sum, [, count]) => sum + count, 0)
}

export function counter(transport: Transport, name: string): number {
  return transport.counters()[name] ?? 0
}
