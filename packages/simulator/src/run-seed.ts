/**
 * Runs one seed. In the safety phase, any fault can happen. In the liveness phase, a randomly chosen quorum is healed
 * while all other nodes are frozen, and the quorum has to converge and serve. Some seeds then finish an upgrade, change
 * the configuration, restore an old disk, or lose a majority. Finally, the history is checked.
 *
 * A run depends only on its options. The same options always give exactly the same run. The hash of the trace proves
 * this.
 */
import type { Configuration, Genesis } from '@synod/log'
import type { NodeId } from '@synod/codec'
import { Agreement } from './checkers/agreement.ts'
import type { HistoryOperation } from './checkers/history.ts'
import type { Violation } from './checkers/violation.ts'
import { checkRun } from './check-run.ts'
import { coreOf, type Mode } from './cores/index.ts'
import { quorumsOf } from './cores/load-loglet.ts'
import { loseMajority } from './disaster.ts'
import { heal, settle } from './liveness.ts'
import { operate } from './operator.ts'
import { restoreCopy } from './restored-copy.ts'
import type { Run } from './run.ts'
import { replay, SpecificationError, type Replayed } from './specification/replay.ts'
import { TraceRecorder } from './specification/trace-recorder.ts'
import { finishUpgrade } from './upgrade.ts'
import { drawFilter } from './workload/boundaries.ts'
import { BoundaryClient, type BoundaryHistory } from './workload/boundary-client.ts'
import { Client } from './workload/client.ts'
import { drawGroup, GroupConsumer } from './workload/group-consumer.ts'
import { RetentionClient, type RetentionHistory } from './workload/retention-client.ts'
import { SubjectClient } from './workload/subject-client.ts'
import { Subscriber } from './workload/subscriber.ts'
import type { ClientOptions } from './workload/workload-client.ts'
import { Archive } from './world/archive.ts'
import { Random } from './world/random.ts'
import { FaultInjector } from './world/fault-injector.ts'
import { Network } from './world/network.ts'
import { Reconfigurer } from './world/reconfigurer.ts'
import { drawPlan, type SeedPlan } from './world/seed-plan.ts'
import { SimNode } from './world/sim-node.ts'
import { startForeignCluster } from './world/foreign-cluster.ts'
import { Streams } from './world/streams.ts'
import type { NodeEnvironment } from './world/node-environment.ts'
import { Tally } from './world/tally.ts'
import { Trace, type TraceLine } from './world/trace.ts'
import { World } from './world/world.ts'

export interface SeedOptions {
  readonly mode: Mode
  readonly seed: number
  /** True to keep the lines of the trace, and not only its hash. Default: false. */
  readonly isTraced?: boolean
  /**
   * True to shorten the safety phase to a quarter of its length. The other random choices in the plan stay the same.
   * Shorter runs test more starts and recoveries per hour. Default: false.
   */
  readonly isShort?: boolean
  /**
   * Records the steps of the cores, which are replayed through the specification at the end. Default: a new recorder.
   */
  readonly recorder?: TraceRecorder
}

export interface SeedResult {
  readonly mode: Mode
  readonly seed: number
  readonly violations: readonly Violation[]
  /** Virtual milliseconds. */
  readonly simulatedMs: number
  /** How long the quorum took to serve again after it was healed. Undefined if it did not serve again. */
  readonly convergedMs?: number
  readonly turns: number
  readonly slots: number
  readonly operations: number
  /** The numbers of faults and of client operations, by name. */
  readonly counts: Readonly<Record<string, number>>
  /** The result of the replay. Undefined if the specification refused a step, or if the run was not replayed. */
  readonly replayed?: Replayed
  readonly traceHash: string
  readonly trace: readonly TraceLine[]
  readonly plan: SeedPlan
}

/**
 * After this many turns of the simulation (`world.turns`), no more faults are injected. Without this limit, the slowest
 * tenth of the seeds would take as long as all the other seeds together.
 */
const faultyTurnsMax = 60_000
/** The limit on recorded violations. One is enough to fail the seed, and a few more help to find the cause. */
const violationsMax = 10

export async function runSeed(options: SeedOptions): Promise<SeedResult> {
  // @fault seed-without-end
  const run = createRun(options)
  const { world, violations, plan } = run
  const onRejection = (error: unknown): void => run.onViolation({ kind: 'node', message: `unhandled rejection: ${textWithStack(error)}` })
  process.on('unhandledRejection', onRejection)
  let convergedMs: number | undefined
  try {
    for (const node of run.nodes) node.start()
    run.injector.begin()
    run.reconfigurer.begin()
    const isFailed = (): boolean => violations.length > 0
    await world.runUntil(() => isFailed() || world.turns >= faultyTurnsMax, plan.safetyMs)
    run.injector.end()
    run.reconfigurer.end()
    if (!isFailed()) convergedMs = await heal(run)
    if (convergedMs !== undefined) {
      await finishUpgrade(run)
      await operate(run)
      await restoreCopy(run)
      await loseMajority(run)
      if (!isFailed()) await settle(run)
      if (!isFailed()) await checkRun(run)
    }
  } catch (error) {
    run.onViolation({ kind: 'node', message: textWithStack(error) })
  } finally {
    for (const node of [...run.nodes, ...run.foreignNodes]) node.simProcess?.die()
    await world.end()
    process.off('unhandledRejection', onRejection)
  }
  const replayed = replayRun(run)
  return {
    mode: options.mode,
    seed: options.seed,
    violations,
    simulatedMs: world.now,
    ...(replayed === undefined ? {} : { replayed }),
    ...(convergedMs === undefined ? {} : { convergedMs }),
    turns: world.turns,
    slots: run.agreement.slots,
    operations: run.history.length,
    counts: run.tally.counts(),
    traceHash: run.trace.hash,
    trace: run.trace.lines,
    plan,
  }
}

function textWithStack(error: unknown): string {
  return `${String(error)}\n${error instanceof Error ? error.stack : ''}`
}

/**
 * Replays the steps of the cores through the specification. A step that is not allowed is a violation. Three kinds of
 * runs are not replayed:
 *
 * - runs with a single node, because a single node never sends its proposals as messages
 * - runs that may have several epochs, because the specification has only one epoch
 * - runs of a core without `isReplayed`, such as Raft
 */
function replayRun({ recorder, nodes, plan, quorums, onViolation, tally }: Run): Replayed | undefined {
  if (nodes.length === 1 || plan.changeRate > 0 || !coreOf(plan.mode).isReplayed) return undefined
  try {
    const replayed = replay(recorder.trace, quorums)
    for (const [name, count] of Object.entries(replayed)) tally.add(`specification ${name}`, count)
    return replayed
  } catch (error) {
    if (!(error instanceof SpecificationError)) throw error
    onViolation({ kind: 'specification', message: error.message })
    return undefined
  }
}

function createRun(options: SeedOptions): Run {
  const random = new Random(`${options.mode} ${options.seed}`)
  const plan = planOf(options, random)
  const world = new World()
  const trace = new Trace(world, options.isTraced ?? false)
  const tally = new Tally()
  const members = Array.from({ length: plan.nodes }, (_, at) => `n${at + 1}`)
  const network = new Network(world, random.named('network'), members, plan.network, trace, tally)
  const configuration = configurationOf(members, plan)
  const violations: Violation[] = []
  const onViolation = (violation: Violation): void => {
    trace.add('world', 'violation', violation.kind)
    if (violations.length < violationsMax) violations.push(violation)
  }
  const recorder = options.recorder ?? new TraceRecorder()
  const environment: NodeEnvironment = {
    world,
    plan,
    network,
    trace,
    tally,
    agreement: new Agreement(),
    archive: new Archive(onViolation),
    recorder,
    streams: new Streams(world, random.named('streams'), members),
    configuration,
    latest: { configuration, former: configuration },
    onViolation,
    onOpened: (node) => readEarly(node),
    onElected: (node) => injector.onElected(node),
    onDown: (node) => injector.onDown(node),
  }
  const nodes = members.map((id) => new SimNode(id, members, environment, random.named(id)))
  const foreignNodes = plan.hasForeignCluster ? startForeignCluster(environment, random.named('strangers')) : []
  for (const node of nodes) node.disk.writeGenesis(genesisOf(node.id, configuration))
  world.onCrash = (simProcess, error) => {
    const node = [...nodes, ...foreignNodes].find((candidate) => candidate.simProcess === simProcess)
    if (simProcess === undefined || node === undefined) throw error
    node.onFailure(simProcess, error)
  }
  const injector = new FaultInjector({ world, random: random.named('faults'), plan, nodes, network, tally, trace })
  const reconfigurer = new Reconfigurer({ ...environment, random: random.named('changing'), nodes })
  const history: HistoryOperation[] = []
  const boundaries: BoundaryHistory = { appends: [], queries: [], refusals: [] }
  const asked = { nodes }
  const retention: RetentionHistory = { changes: [], operations: [], refusals: [] }
  const histories = { history, boundaries, retention }
  const workload = createWorkload(environment, random, histories, () => asked.nodes)
  const readEarly = earlyReader(environment, random.named('early reader'), history)
  const quorums = quorumsOf(configuration, environment)
  return { ...environment, quorums, random, nodes, injector, reconfigurer, ...histories, violations, asked, foreignNodes, ...workload }
}

function planOf({ mode, isShort = false }: SeedOptions, random: Random): SeedPlan {
  const drawn = drawPlan(random.named('plan'), mode)
  return isShort ? { ...drawn, safetyMs: drawn.safetyMs / 4 } : drawn
}

function createWorkload(
  environment: NodeEnvironment,
  random: Random,
  { history, boundaries, retention }: Pick<Run, 'history' | 'boundaries' | 'retention'>,
  nodes: () => readonly SimNode[],
): Pick<Run, 'clients' | 'allClients' | 'subscribers' | 'readers' | 'group'> {
  const { world, plan, trace, tally, onViolation } = environment
  const { workload } = plan
  const reading = { ...workload, appendShare: 0, localShare: 0.1, thinkMsMean: workload.readerThinkMsMean, sameNodeRate: 0.95 }
  const optionsOf = (prefix: string, count: number): ClientOptions[] =>
    Array.from({ length: count }, (_, at) => {
      const name = `${prefix}${at + 1}`
      return { name, number: at + 1, world, random: random.named(name), plan: workload, nodes, trace, tally, onViolation }
    })
  const clients = optionsOf('c', workload.clients + workload.readers).map(
    (own, at) => new Client(at < workload.clients ? own : { ...own, plan: reading }, history),
  )
  const boundaryClients = optionsOf('b', workload.boundaryClients).map((own) => new BoundaryClient(own, boundaries))
  const retentionClients = optionsOf('r', workload.retentionClients).map((own) => new RetentionClient(own, retention))
  const subjectClients = optionsOf('p', workload.subjectClients).map((own) => new SubjectClient(own, history))
  const subscribers = optionsOf('u', workload.subscribers + workload.filteredSubscribers).map((own, at) => {
    const isFiltered = at >= workload.subscribers
    const filter = isFiltered ? drawFilter(own.random) : undefined
    const stream = !isFiltered && own.random.chance(0.4) ? `s${own.random.integer(1, workload.streams)}` : undefined
    return new Subscriber({ ...own, stream, filter })
  })
  const group = workload.consumers > 0 ? drawGroup(random.named('group')) : undefined
  const consumers = optionsOf('g', workload.consumers).map((own) => new GroupConsumer({ ...own, ...group! }))
  const allClients = [...clients, ...boundaryClients, ...retentionClients, ...subjectClients]
  return { clients, allClients, subscribers, readers: [...subscribers, ...consumers], group }
}

/**
 * Returns a function that reads from a node that has just restarted after losing data, and so cannot vote. This tests
 * reads from a node that is behind. Ordinary clients rarely find a node in that state, because it usually catches up
 * within milliseconds.
 *
 * The function does nothing in seeds with slow disk reads. In those seeds, each extra read would draw its delay from
 * the disk's random generator. That would change the runs that regression tests and planted faults rely on.
 */
function earlyReader(
  { world, plan, trace, tally, onViolation }: NodeEnvironment,
  random: Random,
  history: HistoryOperation[],
): (node: SimNode) => void {
  const own = { world, random, plan: plan.workload, nodes: () => [], trace, tally, onViolation }
  const client = new Client({ ...own, name: 'c0', number: 0 }, history)
  // The client starts no operations of its own.
  client.end()
  return (node) => {
    if (node.hasLostVote && plan.disk.readMsMean === 0 && plan.readDisk.readMsMean === 0) client.readLocally(node)
  }
}

function configurationOf(members: readonly NodeId[], plan: SeedPlan): Configuration {
  return {
    cluster: 'c0'.repeat(16),
    epoch: 1,
    protocol: coreOf(plan.mode).package,
    protocolOptions: JSON.stringify(plan.protocolOptions),
    voters: members.map((node, at) => ({
      node,
      incarnation: (at + 1).toString(16).padStart(2, '0').repeat(16),
      // If nodes move to new addresses in this run, record the founding members' addresses in the log. Normally, the
      // log only has the addresses that were given in requests to add a member.
      ...(plan.faults.move > 0 && { address: node, url: `http://${node}` }),
    })),
  }
}

function genesisOf(node: NodeId, configuration: Configuration): Genesis {
  return { node, incarnation: configuration.voters.find((voter) => voter.node === node)?.incarnation ?? '', configuration }
}
