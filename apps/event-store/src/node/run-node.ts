/**
 * Runs the process of one node. It listens first, so that it can report its state, and then opens the store, transport,
 * log and event store. It ends on a signal, when its supervisor ends, or when it fails. The exit code says whether it
 * makes sense to start the process again.
 */
import { dirname, resolve } from 'node:path'
import type { CertificateFiles } from '@synod/certificates'
import { asError } from '@synod/codec'
import { lockFolder } from '@synod/local-servers'
import { atMost, systemScheduler } from '@synod/scheduler'
import { openAccess, type Access } from './access/access.ts'
import { Audit } from './access/audit.ts'
import { AccessFile } from './access/access-file.ts'
import { NodePasses } from './access/node-passes.ts'
import { composeNode, type NodeCallbacks } from './compose-node.ts'
import { connectionLimits } from './connection-limits.ts'
import { ConfigError } from '../config/config-error.ts'
import { isBlockedPort } from '../config/is-blocked-port.ts'
import { isLoopback } from '../config/is-loopback.ts'
import { explainUnprotected, unprotectedListeners } from '../config/unprotected-listeners.ts'
import type { NodeConfig } from '../config/node-config.ts'
import { openCertificates } from '../config/open-certificates.ts'
import { hostForUrl, operatingPortOf } from '../config/operating-address.ts'
import { readNodeConfig } from '../config/read-node-config.ts'
import { trustAuthority } from '../config/trust-authority.ts'
import { exitCodes } from '../exit-codes.ts'
import { openHttpServer, openOperatingServer, type HttpServer } from './http/http-server.ts'
import type { HttpListener } from './http/http-listener.ts'
import { measuredStore } from './metrics/measured-store.ts'
import { NodeMetrics } from './metrics/node-metrics.ts'
import { Composition } from './composition.ts'
import { explainListenError } from './explain-listen-error.ts'
import { nodeExitCode } from './node-exit-code.ts'
import { NodeFacade } from './node-facade.ts'
import { NodeLog, openLogger, SlowCommits } from './node-log.ts'
import { ScheduledBackups } from './scheduled-backups.ts'
import { shareLookups } from './share-lookups.ts'
import { StatusWatch } from './status-watch.ts'
import type { Tracing } from './tracing/open-tracing.ts'
import { tuneGarbageCollector } from './tune-garbage-collector.ts'
import { version } from '../version.ts'
import { stopSignals } from '../stop-signals.ts'

export interface RunNodeOptions {
  readonly configFile: string
  readonly httpHost?: string | undefined
  readonly httpPort?: number | undefined
  /** The lock file that the process holds while it runs. A second process with the same file refuses to start. */
  readonly lock?: string | undefined
  /**
   * Whether to accept the store's history as it is, even if the store was set back or has diverged. Only the operator
   * can make that decision.
   */
  readonly keepHistory?: boolean | undefined
  /** Whether to found a new cluster together with the other members, if all their stores are empty. */
  readonly found?: boolean | undefined
}

/** The time limit for a shutdown. Cutting a shutdown short is safe, because everything acknowledged is durable. */
const stopMillisecondsMax = 9_000
/**
 * The longest time to wait for the handover of leadership. The log's own timeout is shorter (`stepDownMs` in
 * packages/consensus/src/hosted-loglet.ts).
 */
const stepDownMillisecondsMax = 1_500

/** How often the node checks whether the cluster's certificate authority was replaced. */
const trustMilliseconds = 2_000

/** The parts that have been opened so far. A node may be told to stop before it has opened all of them. */
interface Stack {
  access?: Access
  http?: HttpServer
  operating?: HttpListener
  composition?: Composition
  backups?: ScheduledBackups
  tracing?: Tracing
}

/** The state that the steps of starting and stopping a node share. */
interface NodeContext {
  readonly config: NodeConfig
  readonly options: RunNodeOptions
  readonly facade: NodeFacade
  readonly stack: Stack
  readonly log: NodeLog
  readonly exit: ExitReason
}

/** Runs until the node ends. Returns the exit code of the process. */
export async function runNode(options: RunNodeOptions): Promise<number> {
  const log = new NodeLog(openLogger())
  const exit = new ExitReason(log)
  let config: NodeConfig
  let lock: { release(): void } | undefined
  try {
    config = readNodeConfig(options.configFile, { environment: process.env, httpHost: options.httpHost, httpPort: options.httpPort })
    lock = options.lock === undefined ? undefined : lockFolder(options.lock)
  } catch (error) {
    return exit.refuse(error as Error)
  }
  log.name(config.id)
  shareLookups()
  const context: NodeContext = { config, options, facade: new NodeFacade(config), stack: {}, log, exit }
  try {
    const opening = open(context)
    // Opening may take a long time if a snapshot has to be installed first. If the process is told to end in the
    // meantime, ignore any later failure to open.
    opening.catch(() => undefined)
    await Promise.race([opening, exit.requested])
  } catch (error) {
    exit.fail(explainListenError(error as Error, config))
  }
  const why = await exit.requested
  const { failure } = exit
  if (failure === undefined) await stop(context, why)
  else await notifySupervisor(failure)
  lock?.release()
  return failure === undefined ? exitCodes.ok : nodeExitCode(failure)
}

async function open(context: NodeContext): Promise<void> {
  const { config, options, facade, stack, log } = context
  const { id, cluster } = config
  const { configFile } = options
  const nodes = Object.keys(config.peers).length
  log.event(
    'starting',
    { config: configFile, cluster, nodes, version, runtime: process.version },
    `starting node ${id}, one of ${nodes}, with Synod ${version}`,
  )
  checkExposure(context)
  await warnOfBlockedPorts(context)
  const metrics = new NodeMetrics(facade, { process: true })
  const certificates = openCertificates(config, configFile, (message) => log.event('transportWarning', {}, message))
  await openListeners(context, metrics, certificates)
  const watch = new StatusWatch({ id, status: () => facade.status(), log, onLeaderChange: () => metrics.leaderChanged() })
  if (config.tracing !== undefined) {
    const { openTracing } = await import('./tracing/open-tracing.ts')
    stack.tracing = openTracing(config.tracing.url, facade, (message) => log.event('tracingWarning', {}, message))
  }
  stack.composition = createComposition(context, metrics, certificates, watch)
  await stack.composition.open()
  tuneGarbageCollector()
  watch.start()
  if (config.backup !== undefined) {
    const backups = new ScheduledBackups(config.backup, configFile, facade, log)
    facade.backup = () => backups.status
    stack.backups = backups
  }
}

/** Refuses to start if a listener is unprotected. If the config says `insecure`, only logs a warning for each. */
function checkExposure({ config, options, log }: NodeContext): void {
  const listeners = unprotectedListeners(config)
  if (listeners.length > 0 && !config.insecure) throw new ConfigError('config_invalid', explainUnprotected(listeners, options.configFile))
  for (const { host, what, missing } of listeners)
    log.event('exposed', { host, what }, `${what} at ${host} can be reached from other machines, without ${missing.join(' and ')}`)
}

/** Only warns, because a proxy or a container may forward another port to the blocked one. */
async function warnOfBlockedPorts({ config, log }: NodeContext): Promise<void> {
  for (const [setting, port] of Object.entries({ 'http.port': config.http.port, 'operating.port': operatingPortOf(config) }))
    if (await isBlockedPort(port))
      log.event(
        'blockedPort',
        { port },
        `browsers and Node.js refuse to connect to port ${port}, and so do the synod command and the other nodes: change ${setting}, unless they reach this node through another port`,
      )
}

/** Sets up access control, and opens the listeners for clients and for operators. */
async function openListeners(
  { config, options: { configFile }, facade, stack, log }: NodeContext,
  metrics: NodeMetrics,
  certificates: CertificateFiles | undefined,
): Promise<void> {
  const { id, http, operating, limits } = config
  if (http.tls === true && certificates === undefined)
    throw new ConfigError('config_invalid', `${configFile}: http.tls: the node has no certificate for clients: turn on tls, too`)
  const httpsCertificates = http.tls === true ? certificates : undefined
  if (httpsCertificates !== undefined) keepAuthorityTrusted(httpsCertificates)
  facade.passes = certificates && new NodePasses(id, certificates)
  stack.access = openAccessOf(config, configFile, facade.passes, (message) => log.event('accessWarning', {}, message))
  const { clients, operators, filesMax, filesNeeded } = connectionLimits(limits.connectionsMax)
  if (clients < limits.connectionsMax)
    log.event(
      'fewOpenFiles',
      { filesMax, connectionsMax: clients },
      `this node accepts only ${clients} connections from clients, because it may open only ${filesMax} files: raise that limit (ulimit -Hn) to ${filesNeeded}, or lower limits.connectionsMax`,
    )
  // Suppress the HTTP server's `info` lines, because the node logs its own named events instead.
  const logger = log.logger.child({}, log.logger.level === 'info' ? { level: 'warn' } : {})
  const shared = { ...http, access: stack.access, audit: new Audit(log), node: facade, logger, metrics }
  stack.http = await openHttpServer({ ...shared, limits: { ...limits, connectionsMax: clients }, certificates: httpsCertificates })
  stack.operating = await openOperatingServer({
    ...shared,
    host: operating.host,
    port: operatingPortOf(config),
    limits: { ...limits, connectionsMax: operators },
    // An operating listener on loopback needs no HTTPS, because its traffic cannot be intercepted.
    certificates: isLoopback(operating.host) ? undefined : httpsCertificates,
  })
  log.event(
    'listening',
    { host: http.host, port: stack.http.port, operating: facade.operating },
    `listening for HTTP at ${hostForUrl(http.host)}:${stack.http.port}, and for operators at ${facade.operating}`,
  )
}

/** Creates the composition, which reports to the facade, the operator's log and the metrics. Does not open it. */
function createComposition(
  { config, options, facade, stack, log, exit }: NodeContext,
  metrics: NodeMetrics,
  certificates: CertificateFiles | undefined,
  watch: StatusWatch,
): Composition {
  const { configFile, found: foundsTogether = false } = options
  let keepsHistory = options.keepHistory ?? false
  const slow = new SlowCommits(log)
  const callbacks: Omit<NodeCallbacks, 'onFailure'> = {
    certificates,
    warn: (message, from) => log.event(from === 'store' ? 'storeWarning' : 'transportWarning', {}, message),
    onLink: (peer, state) =>
      state === 'up'
        ? log.event('peerConnected', { peer }, `connected to ${peer}`)
        : log.event('peerLost', { peer }, `lost the connection to ${peer}`),
    onInstall: (progress) => facade.installing(progress),
    onBatch: (batch) => metrics.batch(batch),
    onCommit: (commit) => {
      metrics.committed(commit)
      slow.committed(commit)
    },
  }
  return new Composition({
    compose: (onFailure, signal) => composeNode(config, configFile, { ...callbacks, onFailure, signal, keepsHistory, foundsTogether }),
    onOpened: (node) => {
      const events = node.events && measuredStore(node.events, metrics)
      facade.started(events === undefined ? node : { ...node, events: stack.tracing?.trace(events) ?? events })
      const { state, appliedSlot, position } = facade.status()
      warnOfEvenSize(node.log.configuration()?.voters.length, log)
      log.event('opened', { state, appliedSlot, position }, `opened the store at slot ${appliedSlot}`)
      node.log.onStatus(() => watch.check())
      watch.check()
    },
    onReopening: (why) => {
      // The `keepHistory` option applies only the first time the node is opened.
      keepsHistory = false
      facade.reopening()
      log.event('reopening', { why }, why)
      watch.check()
    },
    onFailure: (error) => exit.fail(error),
  })
}

/**
 * Warns if the number of voters is even. `nodes` is that number according to the log, which may differ from the config
 * file. It is undefined if the store has no log.
 */
function warnOfEvenSize(nodes: number | undefined, log: NodeLog): void {
  if (nodes === undefined || nodes % 2 !== 0) return
  log.event('clusterSize', { nodes }, `${nodes} nodes tolerate no more failures than ${nodes - 1} would: use an odd number`)
}

/**
 * Makes this process trust the cluster's certificate authority, because the nodes ask each other for their state over
 * HTTPS. The trust is refreshed periodically, because the authority may be replaced while the node runs.
 */
function keepAuthorityTrusted(certificates: CertificateFiles): void {
  const trust = (): void => trustAuthority(certificates.current().ca)
  trust()
  setInterval(trust, trustMilliseconds).unref()
}

/** @throws ConfigError */
function openAccessOf(
  { cluster, access }: NodeConfig,
  configFile: string,
  passes: NodePasses | undefined,
  warn: (message: string) => void,
): Access {
  if (access === undefined) return openAccess
  if (passes === undefined)
    throw new ConfigError(
      'config_invalid',
      `${configFile}: access: turn on tls, too, because the nodes have to prove to each other who they are (docs/security.md)`,
    )
  return new AccessFile({ path: resolve(dirname(configFile), access), cluster, passes, warn })
}

/** Records why this process ends. Only the first reason counts. */
class ExitReason {
  /** Resolves with a short, human-readable reason when the process should end. */
  readonly requested: Promise<string>
  failure: Error | undefined
  readonly #log: NodeLog
  readonly #resolve: (why: string) => void

  constructor(log: NodeLog) {
    this.#log = log
    const { promise, resolve } = Promise.withResolvers<string>()
    this.requested = promise
    this.#resolve = resolve
    // The terminal and the supervisor may both send a signal. Only the first one counts.
    for (const signal of stopSignals) process.on(signal, () => this.#resolve(signal))
    if (process.send !== undefined) {
      const onDisconnect = (): void => this.#resolve('its supervisor has ended')
      // The supervisor may have ended while this process was still loading its modules.
      if (process.connected) process.once('disconnect', onDisconnect)
      else onDisconnect()
    }
    process.on('uncaughtException', (error) => this.fail(error))
    process.on('unhandledRejection', (error) => this.fail(asError(error)))
  }

  fail(error: Error): void {
    if (this.failure !== undefined) return
    this.failure = error
    const { code } = error as { code?: unknown }
    this.#log.event('failed', { code: typeof code === 'string' ? code : 'internal', err: error }, error.message)
    this.#resolve('it failed')
  }

  async refuse(error: Error): Promise<number> {
    this.fail(error)
    process.stderr.write(`${error.message}\n`)
    await notifySupervisor(error)
    return nodeExitCode(error)
  }
}

async function stop({ facade, stack, log }: NodeContext, why: string): Promise<void> {
  const { access, http, operating, composition, backups, tracing } = stack
  const begun = performance.now()
  const elapsed = (): number => Math.round(performance.now() - begun)
  log.event('stopping', { why }, `stopping: ${why}`)
  const cut = setTimeout(() => {
    log.event('stopCut', { milliseconds: elapsed() }, 'shutdown timed out, exiting now; everything acknowledged is durable')
    process.exit(exitCodes.ok)
  }, stopMillisecondsMax)
  facade.stopping()
  // Hand over leadership before closing. Requests in progress are still answered in the meantime.
  if (composition !== undefined && facade.status().role === 'leader' && facade.members.length > 1)
    await handOver(facade, composition, log, elapsed)
  await Promise.all([http?.close(), operating?.close(), backups?.stop()])
  access?.close()
  await Promise.all([composition?.close(), tracing?.close()])
  clearTimeout(cut)
  log.event('stopped', { milliseconds: elapsed() }, 'stopped')
}

async function handOver(facade: NodeFacade, composition: Composition, log: NodeLog, elapsed: () => number): Promise<void> {
  log.event('steppingDown', {}, 'asking another node to lead')
  const stepped = composition.stepDown().catch((error: Error) => log.logger.warn({ err: error }, 'stepping down failed'))
  await atMost(systemScheduler, stepDownMillisecondsMax, stepped)
  const { leader } = facade.status()
  const milliseconds = elapsed()
  if (leader === null || leader === facade.id)
    log.event('leadershipKept', { milliseconds }, 'no other node has taken over: the others will elect a leader')
  else log.event('steppedDown', { leader, milliseconds }, `${leader} is the new leader`)
}

function notifySupervisor({ message, code }: NodeJS.ErrnoException): Promise<void> {
  return new Promise((resolve) => {
    if (process.send === undefined || !process.connected) return resolve()
    process.send({ failed: message, code }, undefined, undefined, () => resolve())
  })
}
