// Simulates weeks of random clock errors, restarts and outages. An event may only be hidden once it has reached its
// maximum age in true time. It must be hidden once the cluster has been running for that long since the append.
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { openNode } from './node.ts'
import { day, hour, minute, TickingCluster, timerStepMs } from './ticking-cluster.ts'

const nodes = [0, 1, 2]
const keptMs = 3 * day

const some = fc.subarray(nodes, { minLength: 1 })
const wrongMs = fc.oneof(fc.integer({ min: -100 * day, max: 100 * day }), fc.integer({ min: -2 * hour, max: 2 * hour }))
const lasting = (max: number): fc.Arbitrary<number> => fc.integer({ min: minute, max })
const outageMs = fc.oneof(lasting(10 * day), lasting(hour))
const step = fc.oneof(
  fc.record({ kind: fc.constant('run' as const), ms: lasting(40 * hour) }),
  fc.record({ kind: fc.constant('jump' as const), who: some, wrongMs, ms: lasting(40 * hour) }),
  fc.record({ kind: fc.constant('restart' as const), who: fc.constantFrom(...nodes), ms: lasting(2 * hour) }),
  // After the outage, clocks may be wrong for some hours.
  fc.record({ kind: fc.constant('outage' as const), who: some, ms: outageMs, wrongMs, wrongForMs: lasting(20 * hour) }),
)
type Step = typeof step extends fc.Arbitrary<infer S> ? S : never

class Weeks {
  readonly #cluster: TickingCluster
  /** `#now` is the true time. `#served` is how much of that time the cluster had a quorum. */
  #now = 0
  #served = 0
  #restarts = 0
  /** When each event was appended, by revision. */
  readonly #appended: { readonly now: number; readonly served: number; readonly restarts: number }[] = []

  constructor(cluster: TickingCluster) {
    this.#cluster = cluster
  }

  async go(one: Step): Promise<void> {
    const cluster = this.#cluster
    await this.#append()
    switch (one.kind) {
      case 'run':
        return this.#run(one.ms)
      case 'jump':
        cluster.setWrong(one.wrongMs, ...one.who)
        await this.#run(one.ms)
        return this.#correctClocks()
      case 'restart':
        cluster.stop(one.who)
        await this.#run(one.ms)
        cluster.start(one.who)
        this.#restarts++
        return
      case 'outage':
        cluster.stop()
        await this.#run(one.ms, false)
        cluster.setWrong(one.wrongMs, ...one.who)
        cluster.start()
        this.#restarts++
        await this.#run(one.wrongForMs)
        return this.#correctClocks()
    }
  }

  /**
   * Corrects all clocks, and then gives every node time to tick. Without that wait, the next step could stop a node
   * first, and a clock correction while a node is down looks like an outage (docs/retention.md).
   */
  async #correctClocks(): Promise<void> {
    this.#cluster.setWrong(0)
    await this.#run(2 * timerStepMs)
  }

  async #append(): Promise<void> {
    await this.#cluster.append('days')
    this.#appended.push({ now: this.#now, served: this.#served, restarts: this.#restarts })
  }

  async #run(ms: number, isServing = true): Promise<void> {
    for (let left = ms; left > 0; left -= 6 * hour) {
      const passed = Math.min(left, 6 * hour)
      this.#now += passed
      if (isServing) this.#served += passed
      this.#check(await this.#cluster.shows('days', passed))
    }
  }

  #check(shown: readonly number[]): void {
    for (const [revision, { now, served, restarts }] of this.#appended.entries()) {
      const isVisible = shown.includes(revision)
      // Allow an error of a thousandth of the maximum age, because the list of ticks is only that accurate.
      if (this.#now - now < keptMs * 0.999) expect(isVisible, `event ${revision} is hidden, ${(this.#now - now) / day} days old`).toBe(true)
      const slackMs = 3 * timerStepMs * (1 + this.#restarts - restarts)
      if (this.#served - served > keptMs + slackMs)
        expect(isVisible, `event ${revision} is there after ${(this.#served - served) / day} days of service`).toBe(false)
    }
  }
}

test('no event is hidden too early or too late, whatever clocks and outages do', async () => {
  await fc.assert(
    fc.property(fc.array(step, { minLength: 4, maxLength: 10, size: 'max' }), async (steps) => {
      const cluster = new TickingCluster(await openNode(), [0, 0, 0])
      await cluster.keep('days', keptMs)
      cluster.start()
      const weeks = new Weeks(cluster)
      for (const one of steps) await weeks.go(one)
      cluster.stop()
    }),
    // Shrinking would take longer than the time limit, and the failing case would never be printed.
    { numRuns: 8, endOnFailure: true },
  )
}, 300_000)
