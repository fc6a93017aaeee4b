/**
 * The supervisor behind `start`. It runs the nodes of one data folder as separate processes, each with its own
 * Postgres. The order of the steps makes this safe: lock the folder, wait for processes left by a killed supervisor,
 * check the ports, write the stores' genesis records while no node can run, and then run the nodes. If a step fails,
 * the caller must call `stop`, which stops everything that was started.
 */
import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { isInUse, lockSharedFolder, waitForLock, type PortReservation, type PostgresServer, type ServerError } from '@synod/local-servers'
import { makeFolder } from '@synod/durable-files'
import { JobQueue } from '@synod/scheduler'
import { NoNodeError } from '../command-line/command-errors.ts'
import { askWith, describeCluster, isServing } from '../command-line/describe-cluster.ts'
import { keepTrying } from '../command-line/keep-trying.ts'
import type { ClusterAnswer } from '../node/http/json/cluster-json.ts'
import { checkPackages, initStore } from '../node/found-store.ts'
import { ownConsensus, type NodeConfig } from '../config/node-config.ts'
import { isLoopback } from '../config/is-loopback.ts'
import { hostForUrl, operatingPort } from '../config/operating-address.ts'
import { readNodeConfig } from '../config/read-node-config.ts'
import { openClusterFile, refuseOtherConsensus, writeClusterFile, type ClusterFile, type WantedCluster } from './cluster-file.ts'
import { createOwnAccess, createOwnCertificates, reachableHosts, type OwnAccess, type OwnCertificates } from './own-credentials.ts'
import { operatingHost, reserveNodePorts } from './ports.ts'
import { jetstreamPackage, sequencerKind, sequencerOptions, sequencerUrl, startSequencer } from './sequencer-nats.ts'
import { StartError } from './start-error.ts'
import { readNatsUrl, requireNats, type SupervisedNats } from './supervised-nats.ts'
import { SupervisedNode } from './supervised-node.ts'
import { setUpTransport, type TransportSetup } from './transport-setup.ts'
import { waitUntilReady } from './wait-until-ready.ts'

/** How long to keep asking nodes that are ready, but too busy to describe their cluster. */
const describeSecondsMax = 60
/**
 * How long a stop may take before it is reported as slow. A node needs about a second to stop, and up to 1.5 s more
 * if it has to hand over leadership.
 */
const slowStopMilliseconds = 3_000

export interface SupervisorOptions extends WantedCluster {
  readonly data: string
  /** The host that the nodes listen on. */
  readonly host: string
  /** The first node's client port. The nodes' other ports are derived from it (ports.ts). */
  readonly port: number
  readonly transport: string
  /** Values for `http.origins` and `http.hosts` in the configuration of each node. */
  readonly origins?: readonly string[] | undefined
  readonly hosts?: readonly string[] | undefined
  /** Consensus packages that the cluster may be switched to from now on, in addition to those that come with Synod. */
  readonly allowed?: readonly string[]
  readonly restarts: boolean
  /** The nodes to start with `--keep-history`. The option is not passed again when a node is restarted. */
  readonly keepHistory?: readonly string[] | undefined
  /** Reports progress to the user. */
  readonly report: (message: string) => void
}

const leftoverMillisecondsMax = 15_000

export class Supervisor {
  readonly #options: SupervisorOptions
  /** The environment that `start` was given, before this class changes it. */
  readonly #environment: NodeJS.ProcessEnv = { ...process.env }
  readonly #stopping = new AbortController()
  #lock: { release(): void } | undefined
  #ports: readonly PortReservation[] = []
  #nodes: readonly SupervisedNode[] = []
  #transportSetup: TransportSetup | undefined
  #certificates: OwnCertificates | undefined
  /** Undefined if only this machine can reach the nodes, or if the transport uses no certificates. */
  #access: OwnAccess | undefined
  #sequencer: SupervisedNats | undefined
  /** Runs the steps of setting up JetStream one at a time, because several nodes may ask for it at once. */
  readonly #sequencerSteps = new JobQueue()
  #urls: readonly string[] = []
  #starting: Promise<void> | undefined
  #stopped: Promise<void> | undefined

  constructor(options: SupervisorOptions) {
    this.#options = options
    // The nodes need this variable. So does the supervisor, which tries to load a consensus package before any node
    // loads it.
    process.env.NATS_URL = sequencerUrl(options.port, this.#environment)
  }

  get urls(): readonly string[] {
    return this.#urls
  }

  /**
   * The files that clients need in order to connect. Undefined if they need none: either only this machine can reach
   * the cluster, or the transport uses no certificates and the cluster is unprotected.
   */
  get clientFiles(): { readonly tokenFile: string; readonly authority: string } | undefined {
    if (this.#access === undefined || this.#certificates === undefined) return undefined
    return { tokenFile: this.#access.tokenFile, authority: this.#certificates.authority }
  }

  /**
   * Resolves when a quorum is ready and every other node is either ready or cannot become ready. Also resolves if the
   * supervisor is stopped.
   * @throws StartError, ServerError, ConfigError, StoreError
   */
  start(): Promise<void> {
    this.#starting ??= this.#startAll().catch((error: unknown) => {
      if (!this.#stopping.signal.aborted) throw error
    })
    return this.#starting
  }

  /**
   * Resolves when `stop` has ended the nodes. Call `start` first.
   * @throws StartError if all nodes have ended on their own, and will not be started again
   */
  async ended(): Promise<void> {
    await Promise.all(this.#nodes.map((node) => node.ended()))
    this.#requireNode()
  }

  /**
   * Stops all nodes, then all databases and NATS servers. It may be called repeatedly, and while the cluster is
   * starting. With `immediate`, the databases write nothing more, which is faster if the data is no longer needed.
   */
  stop(databases: 'fast' | 'immediate' = 'fast'): Promise<void> {
    this.#stopped ??= this.#stopAll(databases)
    return this.#stopped
  }

  async #startAll(): Promise<void> {
    // Remove variables such as PGSSLMODE. They are meant for the user's other Postgres servers, but `pg` would also
    // apply them to the nodes' databases.
    for (const name of Object.keys(process.env)) if (name.startsWith('PG')) delete process.env[name]
    const { data, report, host, port, transport, restarts } = this.#options
    await makeDataFolder(data)
    this.#lock = await lockSharedFolder(join(data, 'start.lock'), this.#stopping.signal)
    const file = await this.#openClusterFile()
    const ids = file.nodes.map(({ id }) => id)
    await this.#waitForLeftovers(ids)
    this.#ports = await reserveNodePorts(host, port, ids)
    report(`data in ${data}`)
    const environment = this.#environment
    const { signal } = this.#stopping
    const transportSetup = await setUpTransport({ transport, file, data, host: hostForUrl(host), restarts, report, signal, environment })
    this.#transportSetup = transportSetup
    await this.#createCredentials(file, transportSetup)
    if (file.jetstream === 'own') await this.#runSequencer()
    await writeClusterFile(data, file)
    for (const id of ids) await makeFolder(join(data, id), 0o755)
    this.#nodes = ids.map((id, index) => this.#node(file, transportSetup, id, index))
    if (signal.aborted) return
    report(`starting Postgres for ${ids.join(', ')}`)
    const databases = this.#nodes.map((node) => node.database())
    // If one node's database fails with `data_folder_damaged`, the other nodes still start. The damaged node reports
    // the error when it is run.
    const ignoreDamage = (error: ServerError): void => {
      if (error.code !== 'data_folder_damaged') throw error
    }
    await Promise.all(databases.map((database) => database.catch(ignoreDamage)))
    if (signal.aborted) return
    if (file.state === 'founding') await this.#initStores(file, transportSetup, await Promise.all(databases))
    if (signal.aborted) return
    report(`starting nodes ${ids.join(', ')}`)
    for (const node of this.#nodes) node.run()
    await this.#waitReady()
    await this.#checkConsensus()
  }

  /**
   * Returns the cluster file, with the packages that are newly allowed. It checks the options and writes nothing, so
   * that a mistyped package name does not end up in a new cluster.
   */
  async #openClusterFile(): Promise<ClusterFile> {
    const { data, transport, allowed = [], keepHistory } = this.#options
    const found = openClusterFile(data, this.#options)
    const usesJetstream = found.jetstream !== undefined || found.protocol === jetstreamPackage
    const jetstream = usesJetstream ? sequencerKind(found, data, this.#environment) : undefined
    const file = { ...found, allowed: [...new Set([...found.allowed, ...allowed])], jetstream }
    await checkPackages(file.state === 'founding' ? file : undefined, transport, allowed, join(data, 'cluster.json'))
    const ids = file.nodes.map(({ id }) => id)
    const unknown = keepHistory?.find((id) => !ids.includes(id))
    if (unknown !== undefined) throw new StartError(`--keep-history names ${unknown}, but the nodes of this cluster are: ${ids.join(', ')}`)
    return file
  }

  /**
   * If other machines can reach the cluster, makes the nodes require certificates from each other, and tokens from
   * clients. Also sets the nodes' URLs, whose scheme depends on this.
   */
  async #createCredentials(file: ClusterFile, { isReachable, usesCertificates }: TransportSetup): Promise<void> {
    const { data, host, port, hosts = [], transport, report } = this.#options
    const isOpen = !isLoopback(host)
    const reachable = reachableHosts(host)
    if (usesCertificates && (isOpen || isReachable)) this.#certificates = await createOwnCertificates(file, data, [...reachable, ...hosts])
    if (isOpen && usesCertificates) this.#access = await createOwnAccess(data)
    else if (isOpen)
      report(
        `warning: ${host} can be reached from other machines, and anybody can read and change everything, because ${transport} uses no certificates`,
      )
    const scheme = this.#access === undefined ? 'http' : 'https'
    this.#urls = file.nodes.map((_, index) => `${scheme}://${hostForUrl(reachable[0] ?? host)}:${port + index}`)
  }

  #node(file: ClusterFile, transportSetup: TransportSetup, id: string, index: number): SupervisedNode {
    const { data, report, restarts, keepHistory = [] } = this.#options
    return new SupervisedNode({
      id,
      folder: join(data, id),
      configure: (postgres) => this.#writeConfig(file, transportSetup, index, postgres),
      optionsOf: (name) => this.#optionsOf(name),
      restarts,
      keepsHistory: keepHistory.includes(id),
      report,
      signal: this.#stopping.signal,
    })
  }

  /**
   * Called when an operator switches the running cluster to a consensus package. Returns the options that the package
   * should get if the operator gave none. Starts JetStream if the package needs it.
   * @throws StartError, ServerError
   */
  async #optionsOf(name: string): Promise<Readonly<Record<string, unknown>> | undefined> {
    if (name !== jetstreamPackage) return undefined
    const options = sequencerOptions(this.#environment)
    const { data } = this.#options
    const file = openClusterFile(data, { nodes: undefined, consensus: {} })
    const jetstream = sequencerKind(file, data, this.#environment)
    // Record the server only once it is running. Otherwise, a server that is missing would block every later `start`.
    await (jetstream === 'own' ? this.#runSequencer() : requireNats(readNatsUrl(this.#environment.NATS_URL ?? '')))
    await this.#sequencerSteps.run(() => writeClusterFile(data, { ...file, jetstream }))
    return options
  }

  /** Starts the JetStream server, unless it is running. @throws StartError, ServerError */
  #runSequencer(): Promise<void> {
    const { data, port, restarts, report } = this.#options
    const { signal } = this.#stopping
    return this.#sequencerSteps.run(async () => {
      if (signal.aborted) return
      this.#sequencer ??= await startSequencer({ port, data, restarts, report, signal })
    })
  }

  /**
   * Founds the stores, while no node is running. This step can be repeated if it is interrupted, because writing the
   * same genesis record again changes nothing.
   */
  async #initStores(file: ClusterFile, transportSetup: TransportSetup, databases: readonly PostgresServer[]): Promise<void> {
    this.#options.report(`founding cluster ${file.cluster}`)
    await Promise.all(
      databases.map((postgres, index) => {
        const path = this.#writeConfig(file, transportSetup, index, postgres)
        return initStore(readNodeConfig(path), path)
      }),
    )
    await writeClusterFile(this.#options.data, { ...file, state: 'founded' })
  }

  #writeConfig(file: ClusterFile, transportSetup: TransportSetup, index: number, postgres: PostgresServer): string {
    const { id } = file.nodes[index]!
    const { host, port, transport, data, origins = [], hosts = [] } = this.#options
    const peers = file.nodes.map((node, at) => [
      node.id,
      { address: transportSetup.addressOf(node.id, port + at), url: this.#urls[at] ?? '', incarnation: node.incarnation },
    ])
    const config: Omit<NodeConfig, 'limits' | 'scrub'> = {
      id,
      cluster: file.cluster,
      peers: Object.fromEntries(peers),
      http: { host, port: port + index, tls: this.#access !== undefined, origins: [...origins], hosts: [...hosts] },
      operating: { host: operatingHost, port: operatingPort(port + index) },
      consensus: { package: file.protocol, options: file.protocolOptions, allowed: [...ownConsensus, ...file.allowed] },
      transport: { package: transport, options: { ...transportSetup.options } },
      tls: this.#certificates?.tlsOf(id) ?? { mode: 'off' },
      access: this.#access?.file,
      insecure: this.#access === undefined && !isLoopback(host),
      store: { package: '@synod/log-postgres', options: { connectionString: postgres.connectionString } },
      readSide: { package: '@synod/events-postgres', options: { connectionString: postgres.connectionString } },
    }
    const path = join(data, id, 'config.json')
    // The file holds a password. Editing the file is pointless, because it is rewritten whenever the node starts.
    writeFileSync(path, `${JSON.stringify(config, undefined, 2)}\n`, { mode: 0o600 })
    return path
  }

  /**
   * Waits for the nodes that a killed supervisor has left behind. Those nodes stop on their own, but keep their locks
   * and ports until they have stopped.
   */
  async #waitForLeftovers(ids: readonly string[]): Promise<void> {
    const deadline = performance.now() + leftoverMillisecondsMax
    for (const id of ids) {
      const file = join(this.#options.data, id, 'node.lock')
      if (!existsSync(file)) continue
      try {
        const lock = await waitForLock(file, deadline - performance.now())
        lock.release()
      } catch (error) {
        if (!isInUse(error)) throw error
        throw new StartError(`a node from an earlier run is still running: ${error.message}`, { cause: error })
      }
    }
  }

  async #waitReady(): Promise<void> {
    const nodes = this.#nodes.map((node, index) => ({
      id: node.id,
      url: this.#urls[index] ?? '',
      get over() {
        return node.over
      },
    }))
    const { report } = this.#options
    await waitUntilReady({ nodes, passes: this.#certificates?.passes, signal: this.#stopping.signal, report })
    this.#requireNode()
  }

  #requireNode(): void {
    if (this.#nodes.every(({ over }) => over !== undefined)) throw new StartError('no node is running: see the messages above')
  }

  /**
   * If the operator asked for a specific protocol, checks that the nodes are running it. The protocol may have changed
   * since the cluster was founded.
   */
  async #checkConsensus(): Promise<void> {
    const { consensus, data, report } = this.#options
    const { signal } = this.#stopping
    if (signal.aborted || (consensus.package === undefined && consensus.mode === undefined)) return
    try {
      refuseOtherConsensus(data, await keepTrying(describeSecondsMax, { signal, note: report }, () => this.#describe()), consensus)
    } catch (error) {
      if (signal.aborted) return
      throw error instanceof NoNodeError ? new StartError(`${error.message}: look at the nodes' logs in ${data}`, { cause: error }) : error
    }
  }

  async #describe(): Promise<ClusterAnswer> {
    const passes = this.#certificates?.passes
    const described = this.#nodes.map(async ({ id }, index) =>
      describeCluster([this.#urls[index] ?? ''], this.#stopping.signal, askWith(await passes?.issue(id))),
    )
    const answers = (await Promise.allSettled(described)).flatMap((outcome) => (outcome.status === 'fulfilled' ? [outcome.value] : []))
    // A node that is wiped or behind may report an outdated protocol.
    const [newest] = answers.filter(isServing).toSorted((one, other) => other.epoch - one.epoch)
    if (newest === undefined) throw new NoNodeError('no serving node has reported its protocol')
    return newest
  }

  async #stopAll(databases: 'fast' | 'immediate'): Promise<void> {
    this.#stopping.abort()
    // Ignore startup errors here, because the caller of `start` reports them.
    await this.#starting?.catch(() => undefined)
    const { report } = this.#options
    await Promise.all(this.#nodes.map((node) => reportIfSlow(node.id, node.stopProcess(), report)))
    await this.#sequencerSteps.settled()
    await Promise.all([
      ...this.#nodes.map((node) => reportIfSlow(`the Postgres of ${node.id}`, node.stopDatabase(databases), report)),
      reportIfSlow('NATS', Promise.all([this.#transportSetup?.stop(), this.#sequencer?.stop()]), report),
    ])
    for (const port of this.#ports) port.release()
    this.#lock?.release()
  }
}

async function makeDataFolder(path: string): Promise<void> {
  try {
    await makeFolder(path)
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException
    const what = code === 'EEXIST' || code === 'ENOTDIR' ? 'is not a folder, or part of its path is a file' : `cannot be created (${code})`
    throw new StartError(`the data folder ${path} ${what}: choose another one with SYNOD_DATA`, { cause })
  }
}

/** Waits for something to stop. If that takes a long time, tells the user what is still stopping. */
async function reportIfSlow(what: string, stopped: Promise<unknown>, report: (message: string) => void): Promise<void> {
  const timer = setTimeout(() => report(`still waiting for ${what} to stop`), slowStopMilliseconds)
  try {
    await stopped
  } finally {
    clearTimeout(timer)
  }
}
