/**
 * Keeps the connections to the cluster and chooses a node for each request. One reachable address is enough to start:
 * the first node that answers reports the other nodes and the leader.
 *
 * The client dials one address first, and the next one at the next tick (ticker.ts) or as soon as the first one fails.
 * An address that keeps failing is tried less and less often. Appends and linearizable reads go to the leader if it is
 * connected and has had no recent problem, and otherwise to any node that serves them. So if the leader is lost, these
 * requests wait only until another node reports that it can serve them. A connection that has been idle for a while is
 * closed. But the client keeps its last connection, and the connection that the next append would use.
 *
 * A node closes the connections of a client when the client's rights or token change. The client then connects again,
 * with a new token if there is one. Requests fail only when no node accepts the client's token any more.
 */
import { AddressBook, type Address } from './address-book.ts'
import type { ClientCounters, ClientStatus } from './client-status.ts'
import type { Dispatcher } from './dispatcher.ts'
import { NodeConnection, type ConnectionRequest, type Topology } from './node-connection.ts'
import { backoffTicks, backoffTicksMax, tickMilliseconds, type Ticker } from './ticker.ts'

/** The client warns once requests have waited this many ticks without any connection. */
const unreachableTicksMax = 2000 / tickMilliseconds
/**
 * How long a node is avoided after a problem. This must be longer than two pauses between retries (`backoffTicksMax`).
 * Otherwise, a subscription could alternate between two nodes that refuse it, and never try a third one.
 */
const suspectTicks = 5000 / tickMilliseconds
const idleTicksMax = 10_000 / tickMilliseconds
/**
 * How long the client keeps retrying a refused token before it fails the requests. A node needs up to a second to
 * notice a new access file, and refuses new tokens until then.
 */
const denialTicks = 2000 / tickMilliseconds

export class ClusterConnections {
  readonly #dispatcher: Dispatcher
  readonly #ticker: Ticker
  readonly #counters: ClientCounters
  readonly #addresses: AddressBook
  /**
   * A node that could not handle a request is avoided until this tick: it gets requests only if no other node is
   * available. The key is the node's id, so a new connection to that node is avoided too.
   */
  readonly #suspectUntil = new Map<string | undefined, number>()
  #cluster: string | undefined
  #leader: string | undefined
  /** How many topology messages have arrived so far, on all connections. */
  #topologies = 0
  #servingTarget: NodeConnection | undefined
  #lastProblem: string | undefined
  #isClosed = false
  /** For how many ticks requests have been waiting without any connection. */
  #unreachableTicks = 0
  /**
   * The tick at which nodes began to refuse the token. Undefined if no node has refused it, or if a node has accepted
   * it since.
   */
  #deniedSince: number | undefined

  constructor(dispatcher: Dispatcher) {
    this.#dispatcher = dispatcher
    this.#ticker = dispatcher.ticker
    this.#counters = dispatcher.counters
    this.#addresses = new AddressBook(dispatcher.settings.nodes)
  }

  /**
   * Says why requests are waiting. The text is added to the end of the error message when a request times out. The last
   * problem alone is not enough: in a cluster without a quorum, it only names one of the nodes that are down.
   */
  get why(): string {
    const problem = this.#lastProblem === undefined ? '' : ` (last problem: ${this.#lastProblem})`
    return this.#servingTarget === undefined && this.#isConnected ? `; no connected node is serving${problem}` : problem
  }

  get isEmpty(): boolean {
    return this.#addresses.connections().length === 0
  }

  /** The node for appends and linearizable reads. Undefined while no connected node serves them. */
  serving(): NodeConnection | undefined {
    if (this.#servingTarget === undefined) this.dial()
    return this.#servingTarget
  }

  /**
   * The node for requests that any node can answer. Prefers nodes that are serving (`isServing`). Among those, it
   * prefers nodes that have not had a problem recently (`suspect`). Finally, it prefers nodes other than the leader,
   * because the leader has the most work.
   */
  any(): NodeConnection | undefined {
    const best = this.#best(
      (connection) => (connection.isServing ? 4 : 0) + (this.#isSuspect(connection) ? 0 : 2) + (this.#isLeader(connection) ? 0 : 1),
    )
    if (best === undefined) this.dial()
    return best
  }

  /** Notes that a node could not handle a request. Other nodes are preferred for a while. */
  suspect(connection: NodeConnection, problem: string): void {
    this.#lastProblem = `${connection.url}: ${problem}`
    this.#avoid(connection)
    this.#refresh()
    this.dial()
  }

  /**
   * Connects to one more node if the client still lacks a connection that it needs and a suitable address is available.
   * While another connection is still opening, this method dials only the leader. `isParallel` lifts that restriction.
   */
  dial(isParallel = false): void {
    if (this.#isClosed || this.#isSatisfied()) return
    const leader = this.#leader
    const free = this.#addresses.all().filter((address) => this.#addresses.isFree(address, this.#ticker.now))
    const mustWait = !isParallel && this.#addresses.connections().some(({ isOpen }) => !isOpen)
    const next = free.find(({ node }) => node !== undefined && node === leader) ?? (mustWait ? undefined : free[0])
    if (next === undefined) return
    this.#ticker.start()
    next.connection = new NodeConnection(next.url, this.#dispatcher)
  }

  tick(): void {
    for (const { connection, failures } of this.#addresses.all()) connection?.tick(failures)
    this.#refresh()
    this.#closeIdle()
    this.#warnIfUnreachable()
    this.dial()
    // Try one more address in parallel, because the first node may be hanging.
    if (this.#trustedTarget === undefined) this.dial(true)
  }

  close(): void {
    this.#isClosed = true
    for (const connection of this.#addresses.connections()) connection.close()
  }

  status(): Pick<ClientStatus, 'cluster' | 'leader' | 'connections' | 'lastProblem'> {
    const connections = this.#addresses.connections().map((connection) => ({
      url: connection.url,
      node: connection.topology?.node,
      state: connection.isOpen ? ('open' as const) : ('connecting' as const),
      isServing: connection.isServing,
      isLeader: this.#isLeader(connection),
      openRequests: connection.openRequests,
    }))
    return { cluster: this.#cluster, leader: this.#leader, connections, lastProblem: this.#lastProblem }
  }

  /** `before` is the node's previous topology. It is undefined for the first topology of a connection. */
  onTopology(connection: NodeConnection, topology: Topology, before: Topology | undefined): void {
    const address = this.#addresses.get(connection.url)
    if (address?.connection !== connection) return
    // Unless the cluster id was given, the first node to answer determines it, even if that node is not serving.
    // Waiting for a serving node would be unsafe. During an election, no node of the right cluster is serving, so a
    // node of another cluster at an outdated address could determine the id.
    this.#cluster ??= this.#dispatcher.settings.cluster ?? topology.cluster
    if (topology.cluster !== this.#cluster) {
      this.#lastProblem = `${connection.url}: it belongs to cluster ${topology.cluster}, not ${this.#cluster}: correct the list of nodes`
      this.#counters.connectionsFailed++
      address.failures++
      return this.#drop(address)
    }
    address.node = topology.node
    address.failures = 0
    this.#deniedSince = undefined
    // The client may already be connected to this node at another address.
    if (this.#addresses.openTo(topology.node).length > 1) return this.#drop(address)
    connection.topologyNumber = ++this.#topologies
    this.#lastProblem = this.#addresses.learn(topology.members, topology.isServing) ?? this.#lastProblem
    const servesAgain = topology.isServing && before?.isServing !== true
    if (servesAgain && before !== undefined) this.#suspectUntil.delete(topology.node)
    this.#changed(servesAgain)
  }

  /** Called once, when a connection has ended. `requests` are the requests that were still open on it. */
  onClosed(connection: NodeConnection, problem: string, requests: readonly ConnectionRequest[]): void {
    const address = this.#addresses.get(connection.url)
    // Handle the loss only if this is still the address's current connection. Otherwise, the client closed the
    // connection on purpose.
    if (address?.connection === connection) {
      address.connection = undefined
      if (!this.#isClosed) this.#onLost(address, problem, connection.topology !== undefined)
      if (requests.length > 0 && !connection.wasUnauthenticated) this.#avoid(connection)
    }
    this.#refresh()
    for (const request of requests) request.onLost()
    if (connection.wasUnauthenticated) this.#checkDenied(problem)
    this.#changed(false)
  }

  #onLost(address: Address, problem: string, wasOpen: boolean): void {
    if (wasOpen) this.#counters.connectionsLost++
    else {
      this.#counters.connectionsFailed++
      address.failures++
    }
    address.dueTick = this.#ticker.now + backoffTicks(address.failures)
    this.#lastProblem = problem
  }

  /**
   * Called when a node has refused the token. Fails all requests if every address has been tried and no node accepts
   * the token. A client with a token first keeps retrying for `denialTicks`. The client waits longer while a connection
   * attempt is in progress. That wait is limited too, because some attempt is always in progress if a firewall drops
   * the packets to several addresses.
   */
  #checkDenied(denial: string): void {
    if (this.#isConnected) return
    const addresses = this.#addresses.all()
    this.#deniedSince ??= this.#ticker.now
    // The node has answered, so it is reachable. The pause before the next attempt must not trigger the warning that no
    // node can be reached.
    this.#unreachableTicks = -backoffTicksMax
    if (addresses.some(({ failures }) => failures === 0)) return
    const hasToken = this.#dispatcher.settings.token !== undefined
    const waitTicks = addresses.some(({ connection }) => connection) ? 3 * denialTicks : hasToken ? denialTicks : 0
    if (this.#ticker.now - this.#deniedSince < waitTicks) return
    this.#deniedSince = undefined
    this.#dispatcher.deny(
      hasToken
        ? `no node accepts the token of this client (${denial}): pass connect() a valid one (docs/security.md)`
        : 'the nodes need a token: pass it as connect({ nodes, token }) (docs/security.md)',
    )
  }

  /** Closes the connection to this address on purpose. The address is not dialled again for a while. */
  #drop(address: Address): void {
    const { connection } = address
    address.dueTick = this.#ticker.now + backoffTicksMax
    address.connection = undefined
    connection?.close()
  }

  get #isConnected(): boolean {
    return this.#addresses.connections().some(({ isOpen }) => isOpen)
  }

  /** The node for appends. Undefined if there is none, or if that node has had a problem recently. */
  get #trustedTarget(): NodeConnection | undefined {
    const target = this.#servingTarget
    return target !== undefined && this.#isSuspect(target) ? undefined : target
  }

  /** Whether the client already has all connections that it needs. */
  #isSatisfied(): boolean {
    const { hasRequests, wantsLeader } = this.#dispatcher
    if (!hasRequests && !wantsLeader) return true
    const target = this.#trustedTarget
    if (target === undefined) return false
    return !wantsLeader || this.#leader === undefined || this.#isLeader(target)
  }

  #warnIfUnreachable(): void {
    const isCutOff = !this.#isClosed && this.#dispatcher.hasRequests && !this.#isConnected
    this.#unreachableTicks = isCutOff ? this.#unreachableTicks + 1 : 0
    if (this.#unreachableTicks !== unreachableTicksMax) return
    const urls = this.#addresses.all().map(({ url }) => url)
    // Ignore errors from the user's `warn` callback. In a timer, an uncaught error would crash a Node.js process.
    Promise.resolve(`no Synod node can be reached at ${urls.join(', ')}, so requests are waiting${this.why}`)
      .then(this.#dispatcher.settings.warn)
      .catch(() => undefined)
  }

  #closeIdle(): void {
    for (const address of this.#addresses.all()) {
      const { connection } = address
      if (connection === undefined || connection.idleTicks < idleTicksMax || connection === this.#servingTarget) continue
      if (this.#addresses.connections().length > 1) this.#drop(address)
    }
  }

  #avoid({ topology }: NodeConnection): void {
    this.#suspectUntil.set(topology?.node, this.#ticker.now + suspectTicks)
  }

  #isSuspect({ topology }: NodeConnection): boolean {
    return (this.#suspectUntil.get(topology?.node) ?? 0) > this.#ticker.now
  }

  #isLeader({ topology }: NodeConnection): boolean {
    return this.#leader !== undefined && topology?.node === this.#leader
  }

  /** `servesAgain` is true if a node has started serving requests, so that refused requests can be retried at once. */
  #changed(servesAgain: boolean): void {
    this.#refresh()
    this.dial()
    if (servesAgain) this.#dispatcher.wake()
    else this.#dispatcher.pump()
  }

  #refresh(): void {
    // Trust the newest topology from a node that is serving requests. A node that is cut off may name an old leader.
    const newest = this.#best((connection) => connection.topologyNumber + (connection.isServing ? this.#topologies : 0))
    if (newest !== undefined) this.#leader = newest.topology?.leader
    this.#servingTarget = this.#best((connection) =>
      connection.isServing ? 1 + (this.#isSuspect(connection) ? 0 : 2) + (this.#isLeader(connection) ? 1 : 0) : -1,
    )
  }

  /** Returns the open connection with the highest score. Connections with a negative score are left out. */
  #best(scoreOf: (connection: NodeConnection) => number): NodeConnection | undefined {
    let best: NodeConnection | undefined
    let highest = -1
    for (const { connection } of this.#addresses.all()) {
      if (connection?.isOpen !== true) continue
      const score = scoreOf(connection)
      if (score > highest) [best, highest] = [connection, score]
    }
    return best
  }
}
