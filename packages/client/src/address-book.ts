/**
 * The addresses where nodes may be found. Addresses from the caller are kept forever. An address that a node reported
 * is removed when a serving node omits it from a later report, unless the client is connected to that address. If all
 * of the caller's addresses use HTTPS, reported addresses without HTTPS are ignored. Connecting to such an address
 * would send the client's token and events unencrypted.
 */
import type { Member } from '@synod/client-protocol'
import type { NodeConnection } from './node-connection.ts'
import { toReportedNode } from './options.ts'

export interface Address {
  readonly url: string
  /** Whether the caller gave this address. */
  readonly isSeed: boolean
  /** The id of the node at this address, as last reported by that node itself or by another node. */
  node: string | undefined
  failures: number
  /** The address is not dialled again before this tick of the client's clock (ticker.ts). */
  dueTick: number
  connection: NodeConnection | undefined
}

/** The maximum number of members accepted from one node's report. A cluster has at most 15 voters. */
const membersMax = 64

export class AddressBook {
  readonly #addresses = new Map<string, Address>()
  readonly #isEncrypted: boolean

  constructor(nodes: readonly string[]) {
    this.#isEncrypted = nodes.every(isEncrypted)
    // Shuffled, so that clients do not all begin with the same node.
    for (const url of shuffle(nodes)) this.#add(url, true)
  }

  get(url: string): Address | undefined {
    return this.#addresses.get(url)
  }

  all(): readonly Address[] {
    return [...this.#addresses.values()]
  }

  connections(): NodeConnection[] {
    return this.all().flatMap(({ connection }) => connection ?? [])
  }

  /** Returns the open connections to this node. There are none if the node is undefined. */
  openTo(node: string | undefined): NodeConnection[] {
    return this.connections().filter(({ isOpen, topology }) => isOpen && topology?.node === node)
  }

  /**
   * Whether to dial this address now. Dialling is unnecessary if the client is already connected to the same node at
   * another address.
   */
  isFree(address: Address, now: number): boolean {
    if (address.connection !== undefined || address.dueTick > now) return false
    return this.openTo(address.node).length === 0
  }

  /**
   * Updates the addresses from the member list that a node reported. If an address in the list is unusable, returns a
   * description of the problem. A node that is not serving may have an outdated list, for example because it is
   * starting or was removed. So its report normally only adds addresses. It removes addresses only if the client has
   * more than `membersMax`.
   */
  learn(members: readonly Member[], isServing: boolean): string | undefined {
    const urls = new Map<string, string>()
    let problem: string | undefined
    for (const { id, url } of members.slice(0, membersMax)) {
      const node = toReportedNode(url)
      if (node === undefined) problem = `a node reported that node ${id} is at ${JSON.stringify(url)}, which is not an http or https URL`
      else if (isEncrypted(node) || !this.#isEncrypted) urls.set(node, id)
    }
    for (const [url, id] of urls) (this.#addresses.get(url) ?? this.#add(url, false)).node = id
    if (!isServing && this.#addresses.size <= membersMax) return problem
    for (const address of this.#addresses.values()) {
      if (!address.isSeed && address.connection === undefined && !urls.has(address.url)) this.#addresses.delete(address.url)
    }
    return problem
  }

  #add(url: string, isSeed: boolean): Address {
    const address: Address = { url, isSeed, node: undefined, failures: 0, dueTick: 0, connection: undefined }
    this.#addresses.set(url, address)
    return address
  }
}

function isEncrypted(url: string): boolean {
  return url.startsWith('https:')
}

function shuffle<T>(items: readonly T[]): T[] {
  const shuffled: T[] = []
  for (const item of items) shuffled.splice(Math.random() * (shuffled.length + 1), 0, item)
  return shuffled
}
