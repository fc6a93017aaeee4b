/**
 * Tells the transport where to look for each peer. A peer's address may be in the config, in the log, or in both. If
 * the peer has moved, either address may be out of date, so the transport tries both.
 *
 * An operator who adds a node gives an address, which may be mistyped. That address must pass a trial before it is
 * written to the log: the transport tries no other address until the node has answered there.
 */
import type { NodeId } from '@synod/codec'
import { pause } from '@synod/scheduler'
import { TransportError } from '@synod/transport'
import type { Voter } from '../members/configuration.ts'
import { LogError } from '../ordered-log.ts'
import type { CompleteOptions } from '../virtual-log-options.ts'
import type { PeerNetwork } from './peer-network.ts'

type AddressBookOptions = Pick<CompleteOptions<unknown>, 'self' | 'transport' | 'scheduler' | 'peers' | 'addresses' | 'warn'>

interface Trial {
  readonly node: NodeId
  readonly address: string
  /** False while the trial is waiting for its turn. */
  hasBegun: boolean
}

const pauseMs = 50

export class AddressBook {
  readonly #options: AddressBookOptions
  readonly #network: PeerNetwork
  #members: readonly NodeId[] = []
  /**
   * The last address that the log has given for each node. For a node that is not a member, an address at which it has
   * answered replaces the one from the log.
   */
  readonly #learned = new Map<NodeId, string>()
  /** The trials that are running or waiting for their turn, oldest first. */
  readonly #trials = new Set<Trial>()

  constructor(options: AddressBookOptions, network: PeerNetwork) {
    this.#options = options
    this.#network = network
    for (const peer of options.peers) network.admit(peer)
  }

  /** Connects to the voters of an epoch. Former members stay connected, so that they can learn of their removal. */
  setMembers(voters: readonly Voter[]): void {
    this.#members = voters.map(({ node }) => node)
    for (const { node, address } of voters) {
      // The log usually has no address for a founding member.
      if (address === undefined) this.#learned.delete(node)
      else this.#learned.set(node, address)
    }
    this.reconnectMembers()
  }

  /** Connects to every member at its known addresses, unless a trial is running for it. */
  reconnectMembers(): void {
    for (const node of this.#members) if (/* @fault tried-address-replaced */ !this.#isOnTrial(node)) this.#connect(node)
  }

  /**
   * Runs `reach` while the transport looks for `node` only at `address`. The address stays in use afterwards, until
   * another method connects to the node. If `node` is this node itself, only the format of the address is checked.
   *
   * First waits for any conflicting trial to end. Rejects with the LogError `unavailable` if `isCancelled` becomes true
   * during that wait, and with a TransportError if the address is invalid.
   */
  async tryAddress<T>(node: NodeId, address: string, isCancelled: () => boolean, reach: () => Promise<T>): Promise<T> {
    const trial: Trial = { node, address, hasBegun: false }
    const rivals = [...this.#trials].filter((earlier) => this.#mustTakeTurns(earlier, trial))
    this.#trials.add(trial)
    try {
      for (const rival of rivals) await this.#waitForEnd(rival, isCancelled)
      trial.hasBegun = true
      this.#options.transport.connect(node, /* @fault address-not-tried */ [address])
      this.#network.admit(node)
      return await reach()
    } finally {
      this.#trials.delete(trial)
    }
  }

  /**
   * Remembers that a node has answered during its trial, so that it can continue to catch up even if the request times
   * out. A member's address changes only through the log.
   */
  confirm(node: NodeId, address: string): void {
    if (!this.#members.includes(node)) this.#learned.set(node, address)
  }

  /**
   * Undoes `tryAddress` after a request has failed, unless another trial is running for the node. The node is connected
   * at its known addresses again. If it is not a member and has no known address, it is disconnected instead, because
   * its name may have been mistyped.
   */
  restore(node: NodeId): void {
    if (this.#isOnTrial(node)) return
    if (this.#members.includes(node) || this.#options.peers.includes(node) || this.#learned.has(node)) return this.#connect(node)
    this.#network.removePeer(node)
    this.#options.transport.disconnect(node)
  }

  #connect(node: NodeId): void {
    const { self, transport, warn } = this.#options
    const addresses = this.#knownAddresses(node)
    try {
      if (node !== self && addresses.length > 0) transport.connect(node, addresses)
    } catch (error) {
      // An invalid address causes only a warning. An address can become invalid if another node takes it over, or if
      // the cluster changes its transport. The address still stays in the log forever, so a fatal error would stop this
      // node again after each restart.
      if (!(error instanceof TransportError && error.code === 'invalid_options')) throw error
      warn?.(`${self} cannot connect to ${node}: ${error.message}. Correct the peers in the config of ${self}`)
    }
    this.#network.admit(node)
  }

  #knownAddresses(node: NodeId): string[] {
    const addresses = [this.#options.addresses?.get(node), /* @fault announced-address-ignored */ this.#learned.get(node)]
    return [...new Set(addresses)].filter((address) => address !== undefined)
  }

  #isOnTrial(node: NodeId): boolean {
    return [...this.#trials].some((trial) => trial.node === node && trial.hasBegun)
  }

  /**
   * Whether two trials must not overlap. A node can be tried at only one address at a time. During its trial, its known
   * addresses stay reserved for it. NATS allows only one node at an address, so if another node took one of them, that
   * address could not be restored.
   */
  #mustTakeTurns(one: Trial, other: Trial): boolean {
    if (one.node === other.node) return one.address !== other.address
    return this.#knownAddresses(one.node).includes(other.address) || this.#knownAddresses(other.node).includes(one.address)
  }

  async #waitForEnd(trial: Trial, isCancelled: () => boolean): Promise<void> {
    while (this.#trials.has(trial)) {
      if (isCancelled())
        throw new LogError(
          'unavailable',
          `another request is trying to reach ${trial.node} at ${trial.address}: stop it if that address is wrong`,
        )
      await pause(this.#options.scheduler, pauseMs)
    }
  }
}
