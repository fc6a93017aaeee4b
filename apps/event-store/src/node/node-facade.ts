import { setTimeout as sleep } from 'node:timers/promises'
import type { Member } from '@synod/client-protocol'
import type { Bytes } from '@synod/codec'
import { firstFormats, LogError, type Change, type Configuration, type InstallProgress } from '@synod/log'
import type { EventStore } from '@synod/events'
import type { ComposedNode } from './compose-node.ts'
import type { NodeCounters } from './open-node.ts'
import type { NodeConfig } from '../config/node-config.ts'
import { operatingUrl } from '../config/operating-address.ts'
import { checkUp } from './check-up.ts'
import type { Checkup } from './http/json/checkup-json.ts'
import type { ClusterConfiguration, NodeAnswer } from './http/json/cluster-json.ts'
import { notServing, unavailable } from './http/http-error.ts'
import type { Caller } from './access/caller.ts'
import type { NodePasses } from './access/node-passes.ts'
import { permittedStore } from './access/permitted-store.ts'
import { askNode, nodeAt } from './ask-node.ts'
import { completeChange } from './complete-change.ts'
import type { NodeStatus, NodeView } from './node-view.ts'
import { readAudit, type AuditPage, type AuditQuery } from './read-audit.ts'

/** The pause before retrying a cluster change that has not finished. */
const retryMilliseconds = 50

const servingMilliseconds = 2_000
const catchUpMilliseconds = 5_000
/**
 * States that may last a long time. In these states, a request to change the cluster fails immediately instead of
 * waiting for the state to change.
 */
const stuckStates: ReadonlySet<NodeStatus['state']> = new Set([
  'learning',
  'recovering',
  'diverged',
  'wiped',
  'foreign',
  'stopping',
  'stopped',
])

/** The HTTP layer's view of a node. It exists for the whole lifetime of the node's process. */
export class NodeFacade implements NodeView {
  readonly id: string
  readonly cluster: string
  readonly transport: string
  readonly operating: string
  readonly #config: NodeConfig
  readonly #listeners = new Set<() => void>()
  #node: ComposedNode | undefined
  #stopping = false
  /** Returns the status of this node's backups. Undefined if the node takes no backups. */
  backup: () => Checkup['backup'] | undefined = () => undefined
  /**
   * Issues this node's passes: the tokens with which it proves its identity to other nodes. Undefined if this node has
   * no certificate.
   */
  passes: NodePasses | undefined
  /** Describes the progress of a snapshot that is installed before the node opens. */
  #installing: string | undefined

  constructor(config: NodeConfig) {
    this.#config = config
    this.id = config.id
    this.cluster = config.cluster
    this.transport = config.transport.package
    this.operating = operatingUrl(config)
  }

  get log(): string {
    return this.#node?.log.identity ?? ''
  }

  get members(): readonly Member[] {
    const { id, peers } = this.#config
    const configuration = this.#node?.log.configuration()
    if (configuration === undefined) return Object.entries(peers).map(([peer, { url }]) => ({ id: peer, url }))
    const members = membersOf(configuration, peers)
    return members.some((member) => member.id === id) ? members : [...members, { id, url: peers[id]?.url ?? '' }]
  }

  started(node: ComposedNode): void {
    this.#node = node
    node.log.onStatus(() => this.#changed())
    this.#changed()
  }

  /** Called when the node's packages have been closed and will soon be reopened. */
  reopening(): void {
    this.#node = undefined
    this.#installing = undefined
    this.#changed()
  }

  /** Reports progress while the node installs a snapshot before it opens. The installation may take a long time. */
  installing({ pagesInstalled, pages }: Pick<InstallProgress, 'pagesInstalled' | 'pages'>): void {
    this.#installing = `it is installing a snapshot from another node, and has ${pagesInstalled} of ${pages} pages`
  }

  /** Called when the node begins to stop. It refuses new requests from now on and finishes those in progress. */
  stopping(): void {
    this.#stopping = true
    this.#changed()
  }

  status(): NodeStatus {
    const log = this.#node?.log.status()
    const { state, why = log?.split ?? log?.damage } = this.#state(log)
    return {
      state,
      ...(why !== undefined && { why }),
      ...(log?.isEpochBroken && { isEpochBroken: true }),
      ...(log?.isFounding && { isFounding: true }),
      ...(log?.split !== undefined && { split: log.split }),
      decidedSlot: log?.decided ?? 0,
      appliedSlot: log?.applied ?? 0,
      position: this.#node?.events?.position() ?? 0,
      role: log?.role === 'leader' || log?.role === 'replica' ? log.role : 'follower',
      leader: log?.leader ?? null,
      protocol: log?.protocol || this.#config.consensus.package,
      mode: log?.mode || this.#configuredMode(),
      epoch: log?.epoch ?? 0,
      formats: log?.formats ?? firstFormats,
    }
  }

  bottleneck(): ReturnType<NodeView['bottleneck']> {
    return this.#node?.bottleneck()
  }

  async ask(member: Member): Promise<NodeAnswer | undefined> {
    // Anybody on the network could forge an answer over plain HTTP, and this node would pass it on over HTTPS.
    if (this.#isDowngrade(member.url)) return undefined
    return askNode(member, this.cluster, { token: await this.passes?.issue(member.id) })
  }

  checkUp(): Promise<Checkup> {
    return checkUp(this.#config, this.#node, this.backup())
  }

  onChange(listener: () => void): () => void {
    this.#listeners.add(listener)
    return () => void this.#listeners.delete(listener)
  }

  refusals(): ReadonlyMap<string, string> {
    return this.#node?.refusals() ?? new Map()
  }

  /** Undefined if the node has no certificate, or is not open yet. */
  certificateExpiresAt(): Date | undefined {
    return this.#node?.certificateExpiresAt?.()
  }

  /** Undefined until the node's packages are open. */
  counters(): NodeCounters | undefined {
    return this.#node?.counters()
  }

  store(caller: Caller): EventStore {
    const events = this.#node?.events
    if (events === undefined || this.#stopping) throw notServing(this.id, this.#state())
    return permittedStore(events, caller)
  }

  async reconfigure(change: Change, signal: AbortSignal): Promise<ClusterConfiguration> {
    if (change.kind === 'add') await this.#checkUrl(change)
    if (change.kind === 'force' && this.#node !== undefined) {
      const { log } = this.#node
      return this.#toClusterConfiguration(await log.reconfigure(await completeChange(change, log.configuration()), { signal }))
    }
    const node = await this.#servingNode(signal)
    for (;;) {
      let failure: LogError
      try {
        // Catch up first: the options of a protocol switch depend on the current protocol, and this node may have
        // missed an earlier switch.
        if (change.kind === 'switch') await node.log.read({ signal })
        const asked = await completeChange(change, node.log.configuration())
        const now = this.#toClusterConfiguration(await node.log.reconfigure(asked, { signal }))
        await this.#requireNewVoterServes(change, now)
        return now
      } catch (error) {
        if (!(error instanceof LogError) || error.code === 'refused' || signal.aborted) throw error
        failure = error
      }
      // If this node is removing itself, an error does not mean that the removal failed. The removal is done once the
      // node's own configuration no longer lists it as a voter. A node must be able to remove itself, because its
      // operating listener may be the only one that the operator can reach.
      const left = node.log.configuration()
      if (change.kind === 'remove' && change.node === this.id && left?.voters.every((voter) => voter.node !== this.id) === true)
        return this.#toClusterConfiguration(left)
      // Give up if this node's state is listed in `stuckStates`. In those states, it cannot find out whether the other
      // nodes have made the change.
      const { state, why } = this.#state()
      if (stuckStates.has(state)) throw new LogError('unavailable', `${this.id} is ${state}: ${why}. Ask another node`)
      await sleep(retryMilliseconds)
      // Another attempt would only report that the time is up, and not why.
      if (signal.aborted) throw failure
    }
  }

  async audit(query: AuditQuery): Promise<AuditPage> {
    // Refuse if the node has no event store. Its empty log would look as if nobody had changed anything.
    if (this.#node?.events === undefined) throw notServing(this.id, this.#state())
    const { log } = this.#node
    // Catch up first, because callers expect a serving node to list every acknowledged change.
    if (query.before === undefined && this.#state().state === 'serving') {
      await log.read({ signal: AbortSignal.timeout(catchUpMilliseconds) }).catch((error: Error) => {
        throw unavailable(`${this.id} cannot catch up with the others (${error.message}): try again, or ask another node`)
      })
    }
    return readAudit(log, query)
  }

  answerSnapshot(request: Bytes, options?: { readonly acceptsStale?: boolean }): Promise<Bytes | undefined> {
    return this.#node?.log.answerSnapshot(request, options) ?? Promise.resolve(undefined)
  }

  /** Whether this node uses HTTPS, but the URL does not. */
  #isDowngrade(url: string): boolean {
    return this.#config.http.tls === true && /^http:/i.test(url)
  }

  /** Rejects with a LogError `refused` if clients should not be sent to the URL of this new member. */
  async #checkUrl({ node, url }: Extract<Change, { kind: 'add' }>): Promise<void> {
    if (this.#isDowngrade(url))
      throw new LogError(
        'refused',
        `${this.id} uses HTTPS, but tokens would be sent to ${url} unencrypted: turn on http.tls for ${node}, and begin its URL with https://`,
      )
    // Ask who answers, instead of comparing the URL with those of the members. A URL can be spelt in several ways, and a
    // new node may take over the URL of a member that is gone.
    const owner = await nodeAt(url)
    if (owner !== undefined && owner !== node)
      throw new LogError('refused', `${url} is the URL of ${owner}: give the URL at which ${node} answers`)
  }

  /** Returns the node once it is serving. Waits briefly if it is catching up or looking for a leader. */
  async #servingNode(signal: AbortSignal): Promise<ComposedNode> {
    for (const deadline = performance.now() + servingMilliseconds; ; await sleep(retryMilliseconds)) {
      const { state, why } = this.#state()
      if (state === 'serving' && this.#node !== undefined) return this.#node
      if (stuckStates.has(state) || performance.now() > deadline || signal.aborted)
        throw new LogError('unavailable', `${this.id} is ${state}: ${why}`)
    }
  }

  /**
   * After a voter has been added or replaced, checks that the new voter is serving or catching up. Throws if it reports
   * any other state. That can happen if the voter lost its store before it was asked to join, but noticed the loss only
   * afterwards.
   */
  async #requireNewVoterServes(change: Change, { members }: ClusterConfiguration): Promise<void> {
    if (change.kind !== 'add' && change.kind !== 'replace') return
    const member = members.find(({ id }) => id === change.node)
    const answer = member === undefined || member.id === this.id ? undefined : await this.ask(member)
    if (answer === undefined || answer.state === 'serving' || answer.state === 'catchingUp') return
    throw new LogError(
      'unavailable',
      `${change.node} is a member but is not serving yet. It is ${answer.state}: ${answer.why ?? 'no reason given'}`,
    )
  }

  #toClusterConfiguration(configuration: Configuration): ClusterConfiguration {
    const { epoch, protocol, protocolOptions } = configuration
    const options = JSON.parse(protocolOptions) as ClusterConfiguration['options']
    return { epoch, protocol, options, members: membersOf(configuration, this.#config.peers) }
  }

  /**
   * The protocol mode to report while the node is not running the protocol. The mode is taken from the log's
   * configuration, or from the config file if the log is not open or has no configuration.
   */
  #configuredMode(): string {
    const configuration = this.#node?.log.configuration()
    const { mode } = configuration === undefined ? this.#config.consensus.options : this.#toClusterConfiguration(configuration).options
    return typeof mode === 'string' ? mode : ''
  }

  #changed(): void {
    for (const listener of this.#listeners) listener()
  }

  #state(log = this.#node?.log.status()): Pick<NodeStatus, 'state' | 'why'> {
    if (this.#stopping) return { state: 'stopping', why: 'ask another node' }
    if (log === undefined) return { state: 'starting', why: this.#installing ?? 'try again in a moment' }
    const { state, why, role } = log
    if (state === 'serving') return { state }
    const isLearning = role === 'learner' && (state === 'unavailable' || state === 'catchingUp')
    // Also report why peers refuse to connect. If the message only said "no quorum", operators would look for a network
    // problem.
    const whys = state === 'unavailable' || state === 'recovering' ? [why, ...new Set(this.refusals().values())] : [why]
    const reasons = whys.filter((reason) => reason !== undefined).join('. ')
    return { state: isLearning ? 'learning' : state, ...(reasons !== '' && { why: reasons }) }
  }
}

/**
 * Lists the voters of a configuration with their URLs. The URLs of founding members are only in the config file. The
 * URLs of members that were added later are in the log's configuration. Voters are sorted by their order in the config
 * file, then by name.
 */
function membersOf({ voters }: Pick<Configuration, 'voters'>, peers: NodeConfig['peers']): Member[] {
  const listed = Object.keys(peers)
  const rank = (id: string): number => (listed.includes(id) ? listed.indexOf(id) : listed.length)
  return voters
    .map(({ node, url }) => ({ id: node, url: url ?? peers[node]?.url ?? '' }))
    .toSorted((a, b) => rank(a.id) - rank(b.id) || a.id.localeCompare(b.id, 'en', { numeric: true }))
}
