/**
 * Reports this node's clocks and progress to all nodes, but only as often as needed. If some stream has a `maxAge`, the
 * interval between ticks is a tenth of the shortest `maxAge`, but at least a second and at most a minute. If no stream
 * has one but retention has been used, the node ticks only when it has news (`#hasNews`), so an idle store becomes
 * quiet. If retention was never used, no node ticks.
 *
 * A tick that fails is not tried again, because the next one contains newer values.
 */
import type { OrderedLog } from '@synod/log'
import { type Scheduler, systemScheduler } from '@synod/scheduler'
import type { NodeId } from '@synod/codec'
import { commandVersion } from '../machine/command-kinds.ts'
import type { EventMachine } from '../machine/event-machine.ts'
import type { Verdict } from '../machine/verdict.ts'
import { encodeTick } from './tick-command.ts'

const secondMs = 1000
/** If some stream has a `maxAge`, ticks are at most this far apart. Otherwise, they are at least this far apart. */
const minuteMs = 60_000
/** How long to wait for the answer to a tick. */
const timeoutMs = 10_000

interface TickingOptions {
  readonly log: OrderedLog<Verdict>
  readonly machine: Pick<EventMachine, 'index' | 'retention' | 'ticks' | 'position' | 'flushed'>
  readonly self: NodeId
  /** A number that is different for each process of the node. */
  readonly nonce: number
  /** Returns the voters that this node currently knows of, in any order, including itself if it is a voter. */
  readonly voters: () => readonly NodeId[]
  /** Returns the wall-clock time, in milliseconds since 1970. */
  readonly now?: () => number
  readonly scheduler?: Scheduler
}

export interface Ticking {
  counters(): Readonly<Record<string, number>>
  /** Stops proposing ticks. Must be called before the log closes. Idempotent. */
  stop(): void
}

export function startTicking(options: TickingOptions): Ticking {
  return new Ticker(options)
}

class Ticker implements Ticking {
  readonly #options: Required<TickingOptions>
  #cancelTimer = (): void => {}
  /** Aborts the tick that was proposed last. */
  #proposing = new AbortController()
  #isStopped = false
  /** The scheduler's time when the last tick was proposed. */
  #lastAt = -Infinity
  /** The position up to which this node had flushed when it proposed its last decided tick. */
  #reportedPosition = 0
  /**
   * The voters listed in this node's last decided tick. Reclaiming waits for all of them until a tick changes the list.
   */
  #reportedVoters: readonly NodeId[] = []
  /** How far the wall clock was ahead of the monotonic clock in this node's last decided tick. */
  #reportedAheadMs = Infinity
  #ticks = 0
  #failures = 0

  constructor(options: TickingOptions) {
    this.#options = { now: Date.now, scheduler: systemScheduler, ...options }
    this.#next()
  }

  counters(): Readonly<Record<string, number>> {
    return { ticks: this.#ticks, ticksFailed: this.#failures }
  }

  stop(): void {
    this.#isStopped = true
    this.#cancelTimer()
    this.#proposing.abort()
  }

  /**
   * Checks once a second whether a tick is due, and proposes one if so. Ticks are proposed one after another, so at
   * most one is in flight.
   */
  #next(): void {
    if (this.#isStopped) return
    const { scheduler } = this.#options
    this.#cancelTimer = scheduler.at(scheduler.now() + secondMs, () => {
      if (!this.#isDue()) return this.#next()
      void this.#tick().finally(() => this.#next())
    })
  }

  #isDue(): boolean {
    const { log, machine, scheduler, self, voters } = this.#options
    // A node that is not a voter must not tick.
    if (!voters().includes(self)) return false
    const { hidesNothing, shortestAgeSeconds } = machine.retention
    if (hidesNothing || log.status().state !== 'serving') return false
    const pauseMs = shortestAgeSeconds > 0 ? Math.min(minuteMs, Math.max(secondMs, (shortestAgeSeconds * secondMs) / 10)) : minuteMs
    return scheduler.now() - this.#lastAt >= pauseMs && (shortestAgeSeconds > 0 || this.#hasNews())
  }

  #hasNews(): boolean {
    const { machine, now, scheduler, voters } = this.#options
    const { flushedPosition } = machine.index.postings
    // Reclaiming cannot advance until this node reports that it has flushed more, or that a voter has left.
    if (flushedPosition > this.#reportedPosition) return true
    if (this.#reportedVoters.some((voter) => !voters().includes(voter))) return true
    // Events begin to age only after a majority of the voters has reported them, which can take several ticks.
    if (machine.ticks.horizon(0) < flushedPosition) return true
    // If the wall clock was set forward, report the jump now. After a restart, it would look like an outage
    // (missed-time.ts). Also tick while claims of missed time are pending, because a node that kept running can refute
    // them.
    return now() - scheduler.now() - this.#reportedAheadMs >= minuteMs || machine.ticks.hasClaims
  }

  /** Proposes one tick and waits for the outcome. Never rejects. */
  async #tick(): Promise<void> {
    const { log, machine, self, nonce, voters, now, scheduler } = this.#options
    const { flushedPosition } = machine.index.postings
    this.#lastAt = scheduler.now()
    // @fault wall-clocks-move-retention-time
    const clock = Math.floor(this.#lastAt)
    const wall = Math.max(0, Math.floor(now()))
    const [time, position, flushed] = [machine.ticks.time, machine.position(), machine.flushed()]
    const tick = { node: self, nonce, clock, time, position, wall, flushed, voters: voters().toSorted() }
    const proposing = (this.#proposing = new AbortController())
    const cancel = scheduler.at(this.#lastAt + timeoutMs, () => proposing.abort())
    const { signal } = proposing
    const outcome = await log.propose({ version: commandVersion, principal: '', body: encodeTick(tick), blobs: [] }, { signal })
    cancel()
    if (outcome.kind === 'answered' && outcome.output.kind === 'retention') {
      this.#ticks++
      this.#reportedPosition = flushedPosition
      this.#reportedVoters = tick.voters
      this.#reportedAheadMs = wall - clock
    } else this.#failures++
  }
}
