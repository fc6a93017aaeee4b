/**
 * Logs what happens to a node. Checks the status after each change that the replicated log announces. Also polls
 * several times a second, because there is no announcement when a node falls behind, catches up or loses its quorum.
 */
import type { NodeLog } from './node-log.ts'
import type { NodeStatus } from './node-view.ts'

const pollMilliseconds = 250
/** How long the node must be without a leader before this is logged. An orderly hand-over takes less time. */
const leaderlessMilliseconds = 500
/**
 * How long a node has to find its peers before it is reported as unavailable. Applies when the node has just started,
 * or has just become a voter.
 */
const startMilliseconds = 3_000
/**
 * How long a node may wait to found a cluster before this is logged as an error. Some waiting is normal, because the
 * members start at different times. A longer wait suggests that a member is missing, that the configs differ, or that
 * this node has lost its store.
 */
const foundingMilliseconds = 120_000

export interface StatusWatchOptions {
  readonly id: string
  readonly status: () => NodeStatus
  readonly log: Pick<NodeLog, 'event'>
  readonly onLeaderChange: () => void
  /** Returns the milliseconds of a monotonic clock. */
  readonly now?: () => number
}

export class StatusWatch {
  readonly #options: StatusWatchOptions
  readonly #now: () => number
  #state: NodeStatus['state'] = 'starting'
  /** When the node entered the current epoch. If it has no epoch yet, this is when it started. */
  #freshAt = Infinity
  /** When the node last stopped accepting appends. If it has never accepted any, this is when it started. */
  #since: number
  /** The last applied slot at the time when the node reported that it was catching up. */
  #behindAt = 0
  /** The last known leader. */
  #leader: string | null = null
  /** When the current period without a known leader began. Undefined while a leader is known. */
  #leaderlessSince: number | undefined
  #hasLoggedLoss = false
  #hasLoggedFounding = false
  /** 0 until the epoch is known. */
  #epoch = 0
  #split: string | undefined

  constructor(options: StatusWatchOptions) {
    this.#options = options
    this.#now = options.now ?? (() => performance.now())
    this.#since = this.#now()
    this.#leaderlessSince = this.#since
  }

  /** Starts polling. The timer does not keep the process alive. */
  start(): void {
    this.#freshAt = this.#now()
    setInterval(() => this.check(), pollMilliseconds).unref()
    this.check()
  }

  check(): void {
    const status = this.#options.status()
    this.#onEpoch(status)
    if (status.role !== 'replica') this.#onLeader(status.leader)
    this.#onSplit(status)
    const isFounding = status.state === 'wiped' && status.isFounding
    if (isFounding && this.#elapsed(this.#freshAt) < foundingMilliseconds) return this.#onFounding(status)
    const wasStarting = this.#state === 'starting' || this.#state === 'learning'
    const isFresh = wasStarting && status.state === 'unavailable' && this.#elapsed(this.#freshAt) < startMilliseconds
    if (status.state !== this.#state && !isFresh) this.#onState(status)
  }

  #onFounding({ state, why = state }: NodeStatus): void {
    if (!this.#hasLoggedFounding) this.#options.log.event('founding', { why }, why)
    this.#hasLoggedFounding = true
  }

  #onSplit({ split }: NodeStatus): void {
    if (split !== undefined && split !== this.#split) this.#options.log.event('split', { why: split }, split)
    this.#split = split
  }

  #onEpoch({ epoch, protocol, mode, formats }: NodeStatus): void {
    if (epoch === this.#epoch || epoch === 0) return
    const isFirst = this.#epoch === 0
    this.#epoch = epoch
    this.#freshAt = this.#now()
    if (isFirst) return
    // Each epoch elects its own leader, so start measuring the time without a leader again.
    this.#leaderlessSince = undefined
    const how = mode === '' ? protocol : `${protocol} (${mode})`
    this.#options.log.event('epochBegan', { epoch, protocol, mode, formats }, `epoch ${epoch} has begun, with ${how}`)
  }

  #onLeader(leader: string | null): void {
    const { id, log, onLeaderChange } = this.#options
    const was = this.#leader
    if (leader === null) {
      this.#leaderlessSince ??= this.#now()
      if (was === null || this.#hasLoggedLoss || this.#elapsed(this.#leaderlessSince) < leaderlessMilliseconds) return
      this.#hasLoggedLoss = true
      log.event('leaderLost', { was }, `there is no known leader; the last one was ${was}`)
      return
    }
    const milliseconds = this.#leaderlessSince === undefined ? 0 : this.#elapsed(this.#leaderlessSince)
    if (leader !== was) onLeaderChange()
    if (leader !== was || this.#hasLoggedLoss)
      log.event('leaderChanged', { leader, was, milliseconds }, leader === id ? 'this node is the leader' : `${leader} is the leader`)
    this.#leader = leader
    this.#leaderlessSince = undefined
    this.#hasLoggedLoss = false
  }

  #onState(status: NodeStatus): void {
    const { state, leader, appliedSlot, decidedSlot, position } = status
    const { log } = this.#options
    const before = this.#state
    if (before === 'serving') this.#since = this.#now()
    this.#state = state
    const why = status.why ?? state
    switch (state) {
      case 'serving': {
        const milliseconds = this.#elapsed(this.#since)
        if (before === 'catchingUp')
          log.event('caughtUp', { appliedSlot, slots: appliedSlot - this.#behindAt, milliseconds }, `caught up at slot ${appliedSlot}`)
        log.event('ready', { leader, appliedSlot, position, milliseconds }, 'ready for appends and linearizable reads')
        return
      }
      case 'catchingUp':
        this.#behindAt = appliedSlot
        return log.event('catchingUp', { appliedSlot, decidedSlot }, `catching up from slot ${appliedSlot} to slot ${decidedSlot}`)
      case 'unavailable':
        return log.event('unavailable', { why }, `not ready for appends: ${why}`)
      case 'learning':
        return log.event('learning', { why }, why)
      case 'recovering':
        return log.event('recovering', { why }, why)
      case 'diverged':
        return log.event('diverged', { why }, why)
      case 'wiped':
      case 'foreign':
        return log.event('takesNoPart', { state, why }, why)
      default:
        return // the code that starts and stops the node logs these states
    }
  }

  #elapsed(since: number): number {
    return Math.round(this.#now() - since)
  }
}
