/**
 * Several nodes that propose ticks to one log, in virtual time. Their processes start and stop. Their monotonic clocks
 * are correct, and a test decides how wrong their wall clocks are.
 */
import { startTicking, type Ticking, type Verdict } from '@synod/events'
import type { OrderedLog } from '@synod/log'
import type { Scheduler } from '@synod/scheduler'
import { VirtualScheduler } from '@synod/scheduler/virtual'
import { appendEvents, event, type TestNode } from './node.ts'

export const minute = 60_000
export const hour = 60 * minute
export const day = 24 * hour
/** The initial time of correct wall clocks. */
export const begin = Date.UTC(2026, 11, 18)

/** Timers only fire at multiples of this, so that simulating a week is quick. */
export const timerStepMs = 2 * minute

export class TickingCluster {
  readonly #time = new VirtualScheduler()
  readonly #scheduler: Scheduler = {
    now: () => this.#time.now(),
    at: (time, run) => this.#time.at(Math.ceil(time / timerStepMs) * timerStepMs, run),
    defer: (run) => this.#time.defer(run),
  }
  readonly #node: TestNode
  /** The error of each node's wall clock. */
  readonly #wrongMs: number[]
  readonly #tickings = new Map<number, Ticking>()
  voters: readonly number[]
  #processes = 0

  constructor(node: TestNode, wrongMs: readonly number[]) {
    this.#node = node
    this.#wrongMs = [...wrongMs]
    this.voters = this.#named([])
  }

  /** Starts these nodes, or all of them if none is given. */
  start(...nodes: readonly number[]): void {
    for (const at of this.#named(nodes)) {
      const ticking = startTicking({
        log: Object.assign(this.#node.log, { status: () => ({ state: 'serving' }) }) as unknown as OrderedLog<Verdict>,
        machine: this.#node.machine,
        self: `n${at}`,
        nonce: ++this.#processes,
        voters: () => this.voters.map((voter) => `n${voter}`),
        now: () => begin + this.#time.now() + this.#wrongMs[at]!,
        scheduler: this.#scheduler,
      })
      this.#tickings.set(at, ticking)
    }
  }

  stop(...nodes: readonly number[]): void {
    for (const at of this.#named(nodes)) this.#tickings.get(at)?.stop()
  }

  /** Sets whether the cluster has a quorum. Without one, no command is decided. */
  setQuorum(isThere: boolean): void {
    this.#node.log.refusal = isThere ? undefined : { kind: 'never', why: 'notServing' }
  }

  setWrong(ms: number, ...nodes: readonly number[]): void {
    for (const at of this.#named(nodes)) this.#wrongMs[at] = ms
  }

  async keep(stream: string, ms: number): Promise<void> {
    await this.#node.store.retention.setMetadata(stream, { maxAgeSeconds: ms / 1000 })
  }

  async keepAll(stream: string): Promise<void> {
    await this.#node.store.retention.setMetadata(stream, {})
  }

  /** Appends an event and flushes it. If no stream has a `maxAge`, nodes only tick after a flush. */
  async append(stream: string): Promise<void> {
    await appendEvents(this.#node.store, { stream, events: [event('E')], expected: 'any' })
    await this.#node.machine.flush()
  }

  run(ms: number): Promise<void> {
    // This empty timer makes virtual time advance by the full `ms`, even if no other timer is due.
    this.#time.at(this.#time.now() + ms, () => {})
    return this.#time.run(ms)
  }

  /** Lets `afterMs` pass, and then returns the revisions that a read shows. */
  async shows(stream: string, afterMs: number): Promise<readonly number[]> {
    await this.run(afterMs)
    const events = await this.#node.store.readStream(stream, { limit: 100, consistency: 'local' })
    return events.map(({ revision }) => revision)
  }

  #named(nodes: readonly number[]): readonly number[] {
    return nodes.length > 0 ? nodes : [...this.#wrongMs.keys()]
  }
}
