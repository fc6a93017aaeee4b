// Tests random ticks. Clocks may be read long before their ticks are decided, and nodes lag behind, restart, join and
// leave. No event may be hidden before it has reached its maximum age, and events must expire once a majority ticks
// again.
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { appendEvents, event, openNode, type TestNode } from './node.ts'
import { TickProposer, type TestTick } from './tick-proposer.ts'

const nodes = [0, 1, 2, 3]
const keptMs = 5000

const who = fc.constantFrom(...nodes)
const ms = fc.oneof({ weight: 3, arbitrary: fc.nat(1500) }, fc.nat(20_000))
const step = fc.oneof(
  { weight: 8, arbitrary: fc.record({ kind: fc.constant('tick' as const), who, ms }) },
  // A node reads its clock, and the tick is decided at some later time. The node may not have applied the last ticks.
  { weight: 5, arbitrary: fc.record({ kind: fc.constant('read' as const), who, isBehind: fc.boolean() }) },
  { weight: 5, arbitrary: fc.record({ kind: fc.constant('decide' as const), who, ms }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('restart' as const), who }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('voters' as const), voters: fc.subarray(nodes, { minLength: 3 }) }) },
)
type Step = typeof step extends fc.Arbitrary<infer S> ? S : never

const steps: fc.Arbitrary<readonly Step[]> = fc.array(step, { minLength: 20, maxLength: 100, size: 'max' })

/**
 * Node 3 reads its clock, but its tick is only decided after the ticks of other nodes have counted ten more seconds.
 */
const lateTick: readonly Step[] = [
  { kind: 'voters', voters: [0, 2, 3] },
  { kind: 'tick', who: 0, ms: 0 },
  { kind: 'tick', who: 2, ms: 0 },
  { kind: 'read', who: 3, isBehind: false },
  { kind: 'tick', who: 0, ms: 10_000 },
  { kind: 'tick', who: 2, ms: 0 },
  { kind: 'decide', who: 3, ms: 0 },
  { kind: 'tick', who: 3, ms: 0 },
  { kind: 'tick', who: 0, ms: 100 },
]

class Clocks {
  readonly #node: TestNode
  readonly #ticks: TickProposer
  #now = 0
  #voters: readonly number[] = nodes
  readonly #processes = nodes.map((node) => ({ nonce: node, zero: node * 1e6 }))
  readonly #read = new Map<number, Omit<TestTick, 'voters'>>()
  #before = { time: 0, position: 0 }
  readonly #appended: number[] = []

  constructor(node: TestNode) {
    this.#node = node
    this.#ticks = new TickProposer(node)
  }

  async go(one: Step): Promise<void> {
    switch (one.kind) {
      case 'tick':
        await this.#pass(one.ms)
        this.#readClock(one.who, false)
        return this.#decide(one.who)
      case 'read':
        this.#readClock(one.who, one.isBehind)
        return
      case 'decide':
        await this.#pass(one.ms)
        return this.#decide(one.who)
      case 'restart':
        this.#processes[one.who] = { nonce: this.#processes[one.who]!.nonce + nodes.length, zero: this.#now }
        return
      case 'voters':
        this.#voters = one.voters
    }
  }

  /** A majority ticks each second. */
  async recover(): Promise<void> {
    const majority = this.#voters.slice(-(Math.floor(this.#voters.length / 2) + 1))
    for (let second = 0; second < 12; second++) {
      for (const node of majority) {
        this.#now += 10
        this.#readClock(node, false)
        await this.#decide(node)
      }
      this.#now += 1000
    }
    expect(await this.#hidden()).toBe(this.#appended.length)
  }

  async #pass(ms: number): Promise<void> {
    this.#now += ms
    await appendEvents(this.#node.store, { stream: 's', events: [event('E')], expected: 'any' })
    this.#appended.push(this.#now)
  }

  #readClock(node: number, isBehind: boolean): void {
    const { nonce, zero } = this.#processes[node]!
    // One clock runs too fast.
    const clock = (this.#now + 1e7 - zero) * (node === 0 ? 100 : 1)
    const applied = { time: this.#node.machine.ticks.time, position: this.#node.machine.position() }
    this.#read.set(node, { node: `n${node}`, nonce, clock, ...(isBehind ? this.#before : applied) })
  }

  async #decide(node: number): Promise<void> {
    const read = this.#read.get(node)
    this.#read.delete(node)
    if (read === undefined || !this.#voters.includes(node)) return
    const before = { time: this.#node.machine.ticks.time, position: this.#node.machine.position() }
    await this.#ticks.tick({ ...read, voters: this.#voters.map((voter) => `n${voter}`) })
    if (this.#node.machine.ticks.time > before.time) this.#before = before
    for (const [at, appended] of this.#appended.slice(0, await this.#hidden()).entries())
      expect(this.#now - appended, `event ${at + 1} is hidden`).toBeGreaterThanOrEqual(keptMs)
  }

  async #hidden(): Promise<number> {
    const { streams, visibility } = this.#node.machine.index
    return visibility.hiddenIn(await streams.find('s')).throughPosition
  }
}

test('no event is hidden before its age has passed, in any order of ticks, and a majority is enough to expire it', async () => {
  await fc.assert(
    fc.property(steps, async (drawn) => {
      const node = await openNode()
      await node.store.retention.setMetadata('s', { maxAgeSeconds: keptMs / 1000 })
      const clocks = new Clocks(node)
      for (const one of drawn) await clocks.go(one)
      await clocks.recover()
    }),
    { numRuns: 300, examples: [[lateTick]] },
  )
}, 120_000)
