/**
 * A simulated node. It has a disk, and runs one process after another. Each process consists of the same parts as
 * a real process, but the disk, the network and the clock are simulated. Anything that would end a real process, such
 * as a failed store or a broken invariant, also ends the simulated one.
 */
import {
  createEventMachine,
  EventStoreError,
  openEventStore,
  type EventMachine,
  type EventStore,
  type ReadSideError,
  type Verdict,
} from '@synod/events'
import { openVirtualLog, type LogError, type OrderedLog, type StateMachine, type StoreError } from '@synod/log'
import { messageOf, type NodeId } from '@synod/codec'
import { verdictText } from '../checkers/log-model.ts'
import { loadLoglet } from '../cores/load-loglet.ts'
import type { Random } from './random.ts'
import { Disk, type DiskCopy } from './disk.ts'
import { SimProcess, type Clock } from './sim-process.ts'
import { upgradedMachine, useNewCommands } from './next-build.ts'
import { ReadDisk } from './read-disk.ts'
import { startRetentionJobs, stopRetentionJobs, type RetentionJobs } from './retention-jobs.ts'
import type { NodeEnvironment } from './node-environment.ts'
import { wallStartMs, drawWall } from './wall-clock.ts'

export interface Serving extends RetentionJobs {
  readonly simProcess: SimProcess
  readonly log: OrderedLog<Verdict>
  /** Undefined if the store was wiped. */
  readonly events?: EventStore
  /** Undefined if the store was wiped. */
  readonly machine?: Pick<EventMachine, 'counters'>
}

/** The time limit for a clean stop. */
const stopMsMax = 30_000
/** The time limit for a node to exit after a failed sync or flush. */
const failMsMax = 5_000

export class SimNode {
  readonly id: NodeId
  readonly disk: Disk
  readonly readDisk: ReadDisk
  readonly #environment: NodeEnvironment
  readonly #random: Random
  readonly #clock: Clock
  readonly #wall: () => number
  readonly #members: readonly NodeId[]
  #starts = 0
  #simProcess: SimProcess | undefined
  #serving: Serving | undefined
  #isWiped = false
  #isSetBack = false
  #isStopping = false
  /** True if the node has asked for a restart (the LogError `restart`). If so, it restarts immediately. */
  #isRestarting = false
  /** True if the node will run the next version of Synod from its next start on. */
  #isUpgraded = false
  /** True if the node's current process runs the next version of Synod. */
  #runsNextVersion = false
  /** The highest slot that any node had applied when this node last rebuilt a piece of its log from its peers. */
  #rebuiltAsOf = 0
  /** True if the node is to be restarted automatically, shortly after it ends. */
  isKeptUp = false

  constructor(id: NodeId, members: readonly NodeId[], environment: NodeEnvironment, random: Random) {
    const { world, plan, tally } = environment
    this.id = id
    this.#environment = environment
    this.#random = random
    this.#members = members
    this.#clock = { offsetMs: random.between(0, 1e6), rate: 1 + random.between(-plan.driftMax, plan.driftMax) }
    const hasRetention = plan.workload.retentionClients > 0
    this.disk = new Disk(world, random.named('disk'), plan.disk, tally, hasRetention ? plan.retention.pieceBytes : undefined)
    this.disk.onReclaim = (slots, mayBeRepair) => {
      environment.archive.add(id, slots)
      if (mayBeRepair) this.#rebuiltAsOf = environment.agreement.slots
    }
    this.readDisk = new ReadDisk(random.named('read side'), plan.readDisk, tally, hasRetention)
    this.#wall = drawWall(environment, { rate: this.#clock.rate, at: members.indexOf(id), random: random.named('wall clock') })
  }

  get simProcess(): SimProcess | undefined {
    return this.#simProcess
  }

  get serving(): Serving | undefined {
    return this.#serving
  }

  get isUp(): boolean {
    return this.#simProcess !== undefined
  }

  /** True if the node has lost its disk, and has not been made a voter again since. */
  get isWiped(): boolean {
    return this.#isWiped && !this.hasVote
  }

  /** True if the node has lost some or all of the data on its disk, and has not been made a voter again since. */
  get hasLostVote(): boolean {
    return (this.#isWiped || this.#isSetBack) && !this.hasVote
  }

  /** True if the node has a vote, and still has the disk (the same incarnation) that the vote was given to. */
  get hasVote(): boolean {
    const { voters } = this.#environment.latest.configuration
    return voters.some(({ node, incarnation }) => node === this.id && incarnation === this.disk.incarnation)
  }

  /**
   * Whether a read has failed because a repair has removed an event that the peers had already hidden. This is allowed
   * until the node has applied as much as its peers had at the time of the repair (decision 0043).
   */
  lacksHiddenEvent(error: unknown): boolean {
    const isMissing = error instanceof EventStoreError && error.message.includes("is missing from this node's log")
    return isMissing && (this.#serving?.log.status().applied ?? Infinity) < this.#rebuiltAsOf
  }

  start(): void {
    if (this.#simProcess !== undefined) return
    const { world } = this.#environment
    const simProcess = new SimProcess(world, `${this.id}/${++this.#starts}`, this.#clock)
    this.#simProcess = simProcess
    if (this.#environment.plan.upgrades && this.#random.named(`upgrade ${this.#starts}`).chance(0.2)) this.#isUpgraded = true
    this.#isStopping = false
    this.#isRestarting = false
    this.#trace('start', simProcess.name)
    world.defer(() => {
      this.#open(simProcess).catch((error: unknown) => this.onFailure(simProcess, error))
    }, simProcess)
  }

  /** Ends the process as if kill -9 and a power failure happened at the same time. */
  crash(why: string): void {
    const simProcess = this.#simProcess
    if (simProcess === undefined) return
    this.#trace('crash', why)
    this.#end(simProcess)
  }

  /** Upgrades the node at its next start. Returns false if it was upgraded before. */
  upgrade(): boolean {
    const isNew = !this.#isUpgraded
    this.#isUpgraded = true
    return isNew
  }

  wipe(): void {
    this.crash('wiped')
    this.#isWiped = true
    this.#rebuiltAsOf = 0
    this.disk.wipe()
    // @fault wiped-node-votes
    this.readDisk.wipe()
  }

  /**
   * Crashes the node, and replaces its disk with an older copy. If `why` is set, the journal reports that writes are
   * missing, and gives `why` as the reason.
   */
  setBack(copy: DiskCopy, why?: string): void {
    this.crash('set back')
    this.#isSetBack = true
    this.disk.setBack(copy, why)
  }

  pause(): void {
    if (this.#simProcess === undefined || this.#simProcess.isPaused) return
    this.#trace('pause', '')
    this.#simProcess.pause()
  }

  resume(): void {
    if (this.#simProcess?.isPaused !== true) return
    this.#trace('resume', '')
    this.#simProcess.resume()
  }

  /** Stops the node like a TERM signal: everything is closed, and then the process ends. */
  stop(): void {
    const serving = this.#serving
    if (serving === undefined || this.#isStopping) return
    this.#isStopping = true
    this.#trace('stop', '')
    this.#environment.tally.add('stop')
    const { simProcess, log, events } = serving
    const close = async (): Promise<void> => {
      if (this.#random.chance(0.5)) await log.stepDown()
      await stopRetentionJobs(serving)
      await events?.close()
      await log.close()
    }
    this.#environment.world.defer(() => {
      close().then(
        () => this.#end(simProcess),
        (error: unknown) => this.onFailure(simProcess, error),
      )
    }, simProcess)
    this.#requireExit(simProcess, stopMsMax, `did not close within ${stopMsMax} ms`)
  }

  /** Makes the next sync or flush fail. The node must then stop. */
  fail(what: 'sync' | 'flush'): void {
    const simProcess = this.#simProcess
    if (simProcess === undefined || this.#serving?.events === undefined) return
    this.#trace('fail', what)
    const onFailed = (): void => this.#requireExit(simProcess, failMsMax, `continued for ${failMsMax} ms after a ${what} had failed`)
    if (what === 'flush') {
      this.readDisk.failsNext = true
      this.readDisk.onFailed = onFailed
    } else {
      this.disk.failsNext = this.#random.pick(['disk_full', 'unavailable'])
      this.disk.onFailed = onFailed
    }
  }

  #requireExit(simProcess: SimProcess, forMs: number, otherwise: string): void {
    this.#environment.world.after(forMs, () => {
      if (!simProcess.isAlive) return
      if (simProcess.isPaused) this.#requireExit(simProcess, forMs, otherwise)
      else this.#environment.onViolation({ kind: 'node', message: `${simProcess.name} ${otherwise}` })
    })
  }

  async #open(simProcess: SimProcess): Promise<void> {
    const { plan, network, world } = this.#environment
    const { readDisk } = this
    const onFailure = (error: Error): void => this.onFailure(simProcess, error)
    const machine = createEventMachine({
      readSide: readDisk.open(simProcess),
      limits: plan.machineLimits,
      scheduler: simProcess,
      onFailure,
      ...(plan.workload.subjectClients > 0 && {
        keys: this.disk.keys.open(simProcess),
        drawBytes: drawBytes(this.#random.named(simProcess.name)),
      }),
    })
    const log: { opened?: OrderedLog<Verdict> } = {}
    const isUpgraded = this.#isUpgraded
    this.#runsNextVersion = isUpgraded
    const observed = this.#observed(machine, simProcess, () => log.opened)
    const nonce = this.#random.integer(0, 2 ** 48 - 1)
    log.opened = await openVirtualLog({
      self: this.id,
      cluster: this.#environment.configuration.cluster,
      peers: this.#members,
      addresses: new Map(network.addresses),
      store: this.disk.open(simProcess),
      transport: network.open(this.id, simProcess),
      machine: isUpgraded ? upgradedMachine(observed) : observed,
      scheduler: simProcess,
      nonce,
      limits: plan.logLimits,
      loadLoglet: (name, options) => Promise.resolve(loadLoglet(name, options, this.#environment)),
      onFailure,
    })
    if (!simProcess.isAlive) return
    const { opened } = log
    if (isUpgraded) useNewCommands(opened, this.#environment.tally)
    if (opened.status().state === 'wiped') {
      if (!this.#isWiped) throw new Error('the store reports that it was wiped, but it was not')
      this.#serving = { simProcess, log: opened }
      return
    }
    let drawn = 0
    const events = openEventStore({
      log: opened,
      machine,
      limits: plan.eventLimits,
      now: () => wallStartMs + world.now,
      drawId: () => drawnId(this.#members.indexOf(this.id), this.#starts, ++drawn),
    })
    this.#watchStatus(opened, simProcess)
    const options = { self: this.id, nonce, simProcess, log: opened, machine, wall: this.#wall }
    this.#serving = { simProcess, log: opened, events, machine, ...startRetentionJobs(this.#environment, options) }
    this.#environment.onOpened(this)
  }

  /** Keeps `latest` up to date, and adds changes of the node's role to the trace. */
  #watchStatus(log: OrderedLog<Verdict>, simProcess: SimProcess): void {
    const { latest } = this.#environment
    let role = ''
    let wasLeader = false
    log.onStatus(() => {
      const configuration = log.configuration()
      if (configuration !== undefined && configuration.epoch > latest.configuration.epoch)
        Object.assign(latest, { configuration, former: latest.configuration })
      const { role: now, leader, state } = log.status()
      const text = `${now}${leader === undefined ? '' : ` of ${leader}`} ${state}`
      if (text !== role && simProcess.isAlive) this.#trace('role', text)
      role = text
      if (now === 'leader' && !wasLeader && simProcess.isAlive) this.#environment.onElected(this)
      wasLeader = now === 'leader'
    })
  }

  /** Wraps the state machine, to compare its answers with those of the other nodes. */
  #observed(machine: EventMachine, simProcess: SimProcess, log: () => OrderedLog<Verdict> | undefined): StateMachine<Verdict> {
    const { agreement, recorder, trace, world } = this.#environment
    return {
      connect: (peers) => machine.connect(peers),
      open: () => machine.open(),
      prefetch: (commands) => machine.prefetch(commands),
      apply: (command, at) => {
        const verdict = machine.apply(command, at)
        if (simProcess.isAlive) agreement.onAnswer(this.id, at.slot, at.index, verdictText(verdict))
        return verdict
      },
      slotApplied: (slot, hash) => {
        machine.slotApplied(slot, hash)
        if (!simProcess.isAlive) return
        const shown = log()?.status().hash
        if (shown === undefined) return
        agreement.onApplied(this.id, slot, shown, world.stamped, world.now)
        recorder.onApplied(this.id, slot)
        trace.add(this.id, 'apply', `${slot} ${shown.slice(0, 12)}`)
        const violation = agreement.violations[0]
        if (violation !== undefined) this.#environment.onViolation(violation)
      },
      flushed: () => machine.flushed(),
      flushedHash: () => machine.flushedHash(),
      sync: () => machine.sync(),
      accepting: () => machine.accepting(),
      snapshots: machine.snapshots,
      close: () => machine.close(),
    }
  }

  /** Ends the process after an error. Reports a violation unless the error was to be expected. */
  onFailure(simProcess: SimProcess, error: unknown): void {
    if (!simProcess.isAlive) return
    const message = messageOf(error)
    if ((error as LogError).code === 'restart') this.#isRestarting = true
    // A node exits if it needs a damaged slot in order to start, and no peer provides that slot in time.
    const isForDamage = this.disk.isDamaged && (error as StoreError).code === 'damaged'
    // The cluster switches to newer formats without waiting for nodes that have no vote. If such a node has not been
    // upgraded, it fails with `unknown_version` the next time it learns entries from the others.
    const isOutdated = !this.#runsNextVersion && !this.hasVote && (error as LogError).code === 'unknown_version'
    if (isOutdated) this.#isUpgraded = true
    // This error is expected if the disk was set back while the node was installing a snapshot. The next start resumes
    // the installation.
    const isContinued = (error as ReadSideError).code === 'incomplete' && this.disk.isInstalling
    const isPlanted = this.#isRestarting || isForDamage || isOutdated || isContinued || isInjected(error)
    this.#trace('failed', message)
    if (!isPlanted) {
      const stack = error instanceof Error ? error.stack : ''
      this.#environment.onViolation({ kind: 'node', message: `${simProcess.name} stopped on its own: ${message}\n${stack}` })
    }
    this.#end(simProcess)
  }

  #end(simProcess: SimProcess): void {
    if (this.#simProcess !== simProcess) return
    this.#simProcess = undefined
    this.#serving = undefined
    simProcess.die()
    this.disk.crash()
    this.readDisk.crash()
    if (this.#isRestarting) this.start()
    else if (this.isKeptUp) this.#environment.world.after(100, () => this.start())
    else this.#environment.onDown(this)
  }

  #trace(event: string, detail: string): void {
    this.#environment.trace.add(this.id, event, detail)
  }
}

function isInjected(error: unknown): boolean {
  if (!(error instanceof Error)) return false
  return error.message.includes('planted by the simulator') || isInjected(error.cause)
}

function drawBytes(random: Random): (length: number) => Uint8Array {
  return (length) => Uint8Array.from({ length }, () => random.integer(0, 255))
}

/** Returns an id that is unique in the run and that no client uses. */
function drawnId(node: number, start: number, count: number): Uint8Array {
  const id = new Uint8Array(16)
  const view = new DataView(id.buffer)
  view.setUint32(0, 0xffff_0000 + node)
  view.setUint32(4, start)
  view.setUint32(8, 0x4000_0000)
  view.setUint32(12, count)
  return id
}
