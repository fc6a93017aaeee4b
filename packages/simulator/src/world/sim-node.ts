/**
 * A simulated node. It has a disk, and runs one life (a process) after another. Each life consists of the same parts as
 * a real process, but the disk, the network and the clock are simulated. Anything that would end a real process, such
 * as a failed store or a broken invariant, also ends a life.
 */
import { createEventMachine, openEventStore, type EventMachine, type EventStore, type ReadSideError, type Verdict } from '@synod/events'
import { openVirtualLog, type Genesis, type LogError, type OrderedLog, type StateMachine, type StoreError } from '@synod/log'
import type { NodeId } from '@synod/codec'
import { verdictText } from '../checkers/log-model.ts'
import { loadLoglet } from '../cores/load-loglet.ts'
import type { Dice } from './dice.ts'
import { Disk, type DiskCopy } from './disk.ts'
import { Life, type Clock } from './life.ts'
import { upgradedMachine, useNewCommands } from './next-build.ts'
import { ReadDisk } from './read-disk.ts'
import { startRetaining, stopRetaining, type Retaining } from './retaining.ts'
import type { Surroundings } from './surroundings.ts'
import { beginning, drawWall } from './wall-clock.ts'

export interface Serving extends Retaining {
  readonly life: Life
  readonly log: OrderedLog<Verdict>
  /** Undefined if the store was wiped. */
  readonly events?: EventStore
}

/** The time limit for a clean stop. */
const stopMsMax = 30_000
/** The time limit for a node to exit after a failed sync or flush. */
const failMsMax = 5_000

export class SimNode {
  readonly id: NodeId
  readonly disk: Disk
  readonly readDisk: ReadDisk
  readonly #around: Surroundings
  readonly #dice: Dice
  readonly #clock: Clock
  readonly #wall: () => number
  readonly #members: readonly NodeId[]
  #lives = 0
  #life: Life | undefined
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
  /** True if the node is to be restarted automatically, shortly after it ends. */
  isKeptUp = false

  constructor(id: NodeId, members: readonly NodeId[], around: Surroundings, dice: Dice) {
    const { world, plan, tally } = around
    this.id = id
    this.#around = around
    this.#dice = dice
    this.#members = members
    this.#clock = { offsetMs: dice.between(0, 1e6), rate: 1 + dice.between(-plan.driftMax, plan.driftMax) }
    const hasRetention = plan.workload.retentionClients > 0
    this.disk = new Disk(world, dice.named('disk'), plan.disk, tally, hasRetention ? plan.retention.pieceBytes : undefined)
    this.disk.onReclaim = (slots) => around.archive.add(id, slots)
    this.readDisk = new ReadDisk(dice.named('read side'), plan.readDisk, tally, hasRetention)
    this.#wall = drawWall(around, { rate: this.#clock.rate, at: members.indexOf(id), dice: dice.named('wall clock') })
  }

  get life(): Life | undefined {
    return this.#life
  }

  get serving(): Serving | undefined {
    return this.#serving
  }

  get isUp(): boolean {
    return this.#life !== undefined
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
    const { voters } = this.#around.latest.configuration
    return voters.some(({ node, incarnation }) => node === this.id && incarnation === this.disk.incarnation)
  }

  writeGenesis(genesis: Genesis): void {
    this.disk.writeGenesis(genesis)
  }

  start(): void {
    if (this.#life !== undefined) return
    const { world } = this.#around
    const life = new Life(world, `${this.id}/${++this.#lives}`, this.#clock)
    this.#life = life
    if (this.#around.plan.upgrades && this.#dice.named(`upgrade ${this.#lives}`).chance(0.2)) this.#isUpgraded = true
    this.#isStopping = false
    this.#isRestarting = false
    this.#tell('start', life.name)
    world.defer(() => {
      this.#open(life).catch((error: unknown) => this.#onFailure(life, error))
    }, life)
  }

  /** Ends the process as if kill -9 and a power failure happened at the same time. */
  crash(why: string): void {
    const life = this.#life
    if (life === undefined) return
    this.#tell('crash', why)
    this.#end(life)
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
    if (this.#life === undefined || this.#life.isPaused) return
    this.#tell('pause', '')
    this.#life.pause()
  }

  resume(): void {
    if (this.#life?.isPaused !== true) return
    this.#tell('resume', '')
    this.#life.resume()
  }

  /** Stops the node like a TERM signal: everything is closed, and then the process ends. */
  stop(): void {
    const serving = this.#serving
    if (serving === undefined || this.#isStopping) return
    this.#isStopping = true
    this.#tell('stop', '')
    const { life, log, events } = serving
    const close = async (): Promise<void> => {
      if (this.#dice.chance(0.5)) await log.stepDown()
      await stopRetaining(serving)
      await events?.close()
      await log.close()
    }
    this.#around.world.defer(() => {
      close().then(
        () => this.#end(life),
        (error: unknown) => this.#onFailure(life, error),
      )
    }, life)
    this.#demandEnd(life, stopMsMax, `did not close within ${stopMsMax} ms`)
  }

  /** Makes the next sync or flush fail. The node must then stop. */
  fail(what: 'sync' | 'flush'): void {
    const life = this.#life
    if (life === undefined || this.#serving?.events === undefined) return
    this.#tell('fail', what)
    const onFailed = (): void => this.#demandEnd(life, failMsMax, `continued for ${failMsMax} ms after a ${what} had failed`)
    if (what === 'flush') {
      this.readDisk.failsNext = true
      this.readDisk.onFailed = onFailed
    } else {
      this.disk.failsNext = this.#dice.pick(['disk_full', 'unavailable'])
      this.disk.onFailed = onFailed
    }
  }

  /** Called for an uncaught exception, which would end a real process. */
  onCrash(life: Life, error: unknown): void {
    this.#onFailure(life, error)
  }

  #demandEnd(life: Life, forMs: number, otherwise: string): void {
    this.#around.world.after(forMs, () => {
      if (!life.isAlive) return
      if (life.isPaused) this.#demandEnd(life, forMs, otherwise)
      else this.#around.onViolation({ kind: 'node', message: `${life.name} ${otherwise}` })
    })
  }

  async #open(life: Life): Promise<void> {
    const { plan, network, world } = this.#around
    const { readDisk } = this
    const onFailure = (error: Error): void => this.#onFailure(life, error)
    const machine = createEventMachine({
      readSide: readDisk.open(life),
      limits: plan.machineLimits,
      scheduler: life,
      onFailure,
      ...(plan.workload.subjectClients > 0 && { keys: this.disk.keys.open(life), drawBytes: drawBytes(this.#dice.named(life.name)) }),
    })
    const log: { opened?: OrderedLog<Verdict> } = {}
    const isUpgraded = (this.#runsNextVersion = this.#isUpgraded)
    const observed = this.#observed(machine, life, () => log.opened)
    const nonce = this.#dice.whole(0, 2 ** 48 - 1)
    log.opened = await openVirtualLog({
      self: this.id,
      cluster: this.#around.configuration.cluster,
      peers: this.#members,
      addresses: new Map(network.addresses),
      store: this.disk.open(life),
      transport: network.open(this.id, life),
      machine: isUpgraded ? upgradedMachine(observed) : observed,
      scheduler: life,
      nonce,
      limits: plan.logLimits,
      loadLoglet: (name, options) => Promise.resolve(loadLoglet(name, options, this.#around)),
      onFailure,
    })
    if (!life.isAlive) return
    const { opened } = log
    if (isUpgraded) useNewCommands(opened, this.#around.tally)
    if (opened.status().state === 'wiped') {
      if (!this.#isWiped) throw new Error('the store reports that it was wiped, but it was not')
      this.#serving = { life, log: opened }
      return
    }
    let drawn = 0
    const events = openEventStore({
      log: opened,
      machine,
      limits: plan.eventLimits,
      now: () => beginning + world.now,
      drawId: () => drawnId(this.#members.indexOf(this.id), this.#lives, ++drawn),
    })
    const { latest } = this.#around
    let role = ''
    opened.onStatus(() => {
      const configuration = opened.configuration()
      if (configuration !== undefined && configuration.epoch > latest.configuration.epoch)
        Object.assign(latest, { configuration, former: latest.configuration })
      const { role: now, leader, state } = opened.status()
      const text = `${now}${leader === undefined ? '' : ` of ${leader}`} ${state}`
      if (text !== role && life.isAlive) this.#tell('role', text)
      role = text
    })
    const options = { self: this.id, nonce, life, log: opened, machine, wall: this.#wall }
    this.#serving = { life, log: opened, events, ...startRetaining(this.#around, options) }
    this.#around.onOpened(this)
  }

  /** Wraps the machine, to compare its answers with those of the other nodes. */
  #observed(machine: EventMachine, life: Life, log: () => OrderedLog<Verdict> | undefined): StateMachine<Verdict> {
    const { agreement, recorder, trace, world } = this.#around
    return {
      connect: (peers) => machine.connect(peers),
      open: () => machine.open(),
      prefetch: (commands) => machine.prefetch(commands),
      apply: (command, at) => {
        const verdict = machine.apply(command, at)
        if (life.isAlive) agreement.onAnswer(this.id, at.slot, at.index, verdictText(verdict))
        return verdict
      },
      slotApplied: (slot, hash) => {
        machine.slotApplied(slot, hash)
        if (!life.isAlive) return
        const shown = log()?.status().hash
        if (shown === undefined) return
        agreement.onApplied(this.id, slot, shown, world.stamped, world.now)
        recorder.onApplied(this.id, slot)
        trace.add(world.now, this.id, 'apply', `${slot} ${shown.slice(0, 12)}`)
        const violation = agreement.violations[0]
        if (violation !== undefined) this.#around.onViolation(violation)
      },
      flushed: () => machine.flushed(),
      flushedHash: () => machine.flushedHash(),
      sync: () => machine.sync(),
      accepting: () => machine.accepting(),
      snapshots: machine.snapshots,
      close: () => machine.close(),
    }
  }

  #onFailure(life: Life, error: unknown): void {
    if (!life.isAlive) return
    const message = error instanceof Error ? error.message : String(error)
    if ((error as LogError).code === 'restart') this.#isRestarting = true
    // A node exits if it needs a damaged slot in order to start, and no peer provides that slot in time.
    const isForDamage = this.disk.isDamaged && (error as StoreError).code === 'damaged'
    // The cluster raises its formats without waiting for nodes that have no vote. If such a node has not been upgraded,
    // it fails with `unknown_version` the next time it learns entries from the others.
    const isOutdated = !this.#runsNextVersion && !this.hasVote && (error as LogError).code === 'unknown_version'
    if (isOutdated) this.#isUpgraded = true
    // This error is expected if the disk was set back while the node was installing a snapshot. The next start resumes
    // the installation.
    const isContinued = (error as ReadSideError).code === 'incomplete' && this.disk.isInstalling
    const isPlanted = this.#isRestarting || isForDamage || isOutdated || isContinued || isOfSimulator(error)
    this.#tell('failed', message)
    if (!isPlanted) {
      const stack = error instanceof Error ? error.stack : ''
      this.#around.onViolation({ kind: 'node', message: `${life.name} stopped on its own: ${message}\n${stack}` })
    }
    this.#end(life)
  }

  #end(life: Life): void {
    if (this.#life !== life) return
    this.#life = undefined
    this.#serving = undefined
    life.die()
    this.disk.crash()
    this.readDisk.crash()
    if (this.#isRestarting) this.start()
    else if (this.isKeptUp) this.#around.world.after(100, () => this.start())
    else this.#around.onDown(this)
  }

  #tell(event: string, detail: string): void {
    const { trace, world } = this.#around
    trace.add(world.now, this.id, event, detail)
  }
}

function isOfSimulator(error: unknown): boolean {
  if (!(error instanceof Error)) return false
  return error.message.includes('planted by the simulator') || isOfSimulator(error.cause)
}

function drawBytes(dice: Dice): (length: number) => Uint8Array {
  return (length) => Uint8Array.from({ length }, () => dice.whole(0, 255))
}

/** Returns an id that is unique in the run and that no client uses. */
function drawnId(node: number, life: number, count: number): Uint8Array {
  const id = new Uint8Array(16)
  const view = new DataView(id.buffer)
  view.setUint32(0, 0xffff_0000 + node)
  view.setUint32(4, life)
  view.setUint32(8, 0x4000_0000)
  view.setUint32(12, count)
  return id
}
