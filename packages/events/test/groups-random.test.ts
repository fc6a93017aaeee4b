/**
 * Runs a group with very small limits through random histories, in virtual time. Handlers fail or answer late,
 * consumers come and go, commands get no answer, and an operator replays events, hides them and changes the settings.
 * Then all faults end, and the group must handle every event. The simulator rarely reaches these limits.
 */
import type { GroupRecord } from '@synod/event-record'
import { expect, onTestFinished, test } from 'vitest'
import { seededRandom } from '@synod/codec'
import { createEventMachine, openEventStore, type EventStore, type GroupConsumer, type Verdict } from '@synod/events'
import { memoryReadSide } from '@synod/events/memory'
import type { Envelope, OrderedLog, Outcome } from '@synod/log'
import { pause } from '@synod/scheduler'
import { VirtualScheduler } from '@synod/scheduler/virtual'
import { groupFormat } from '../src/groups/group-format.ts'
import type { GroupView } from '../src/groups/group-state.ts'
import { appendEvents, event } from './node.ts'
import { SequentialLog } from './sequential-log.ts'

const ackDeadlineMs = 100

type Fault = 'unknown' | 'late' | 'retry' | 'park' | 'churn' | 'hide' | 'racingSettings'

interface Appended {
  readonly stream: string
  readonly revision: number
  readonly position: number
  /** The generations in which a handler has acknowledged the event. */
  readonly acknowledgedIn: Set<number>
  isHidden: boolean
}

class History {
  readonly scheduler = new VirtualScheduler()
  /** Every broken guarantee, in the order in which it was noticed. */
  readonly problems: string[] = []
  readonly #random: () => number
  readonly #machine = createEventMachine({ readSide: memoryReadSide(), scheduler: this.scheduler })
  readonly #events: Appended[] = []
  readonly #consumers: AbortController[] = []
  readonly #partitions: number
  readonly #streams: number
  readonly #latencyMs: number
  /** How likely each fault is. The chances differ between histories, so that no fault always masks another. */
  readonly #chances: Readonly<Record<Fault, number>>
  #store!: EventStore
  #hasFaults = true

  constructor(seed: number) {
    this.#random = seededRandom(String(seed))
    this.#partitions = this.#pick(1, 1, 2, 3)
    this.#streams = this.#pick(1, 2, 5, 12)
    this.#latencyMs = this.#pick(0, 5, 40)
    this.#chances = {
      unknown: this.#pick(0, 0.2, 0.5),
      late: this.#pick(0, 0.1, 0.3),
      retry: this.#pick(0.25, 0.5),
      park: this.#pick(0.03, 0.3, 0.6),
      churn: this.#pick(0, 0.3, 1),
      hide: this.#pick(0, 1),
      racingSettings: this.#pick(0, 0.5),
    }
  }

  async run(): Promise<void> {
    Object.assign(groupFormat, { settledAboveMax: this.#pick(2, 3, 4, 6, 10) })
    const log = await SequentialLog.open(this.#machine)
    const unreliable = {
      propose: (command: Envelope) => this.#propose(log, command),
      read: log.read.bind(log),
      slices: log.slices.bind(log),
    }
    const limits = { groupProgressMs: 500, groupWindowMax: this.#pick(1, 2, 8), subscriptionPageEventsMax: this.#pick(2, 100) }
    this.#store = openEventStore({ log: unreliable as unknown as OrderedLog<Verdict>, machine: this.#machine, limits, now: () => 1 })
    await this.#changeSettings()
    void this.#consume()
    for (let steps = this.#pick(15, 40); steps > 0; steps--) {
      await this.#step()
      await this.#sleep(60)
    }
    this.#hasFaults = false
    await pause(this.scheduler, 1500)
    await this.#finish()
    for (const consumer of this.#consumers) consumer.abort()
    await this.#store.close()
  }

  async #step(): Promise<void> {
    const roll = this.#random()
    if (roll < 0.55) for (let count = this.#pick(1, 2, 3); count > 0; count--) await this.#append()
    else if (roll < 0.7) this.#changeConsumers()
    else if (roll < 0.8) await this.#store.groups.replay('g', {})
    else if (roll < 0.9) await this.#hide()
    else await this.#changeSettings()
  }

  async #append(): Promise<void> {
    const stream = `s${this.#below(this.#streams)}`
    const revision = this.#events.filter((other) => other.stream === stream).length
    this.#events.push({ stream, revision, position: this.#events.length + 1, acknowledgedIn: new Set(), isHidden: false })
    await appendEvents(this.#store, { stream, events: [event('x')], expected: 'any' })
  }

  #changeConsumers(): void {
    if (!this.#happens('churn')) return
    // This ends a consumer, unless the index is beyond the last one.
    const [ended] = this.#consumers.splice(this.#below(3), 1)
    ended?.abort()
    if (ended === undefined || this.#consumers.length === 0) void this.#consume()
  }

  async #hide(): Promise<void> {
    const last = this.#events[this.#below(this.#events.length)]
    if (last === undefined || last.isHidden || !this.#happens('hide')) return
    for (const other of this.#events) if (other.stream === last.stream && other.position <= last.position) other.isHidden = true
    await this.#store.retention.setMetadata(last.stream, { truncateBefore: last.revision + 1 }, {})
  }

  async #changeSettings(): Promise<void> {
    const settings = { attemptsMax: this.#pick(1, 2, 3), parkedMax: this.#pick(1, 2, 4) }
    await this.#store.groups.put('g', { partitions: this.#partitions, ackDeadlineMs, ...settings })
  }

  /**
   * Delays the command and its answer. After a settlement has been applied, the settings may change before the answer
   * arrives, or the answer may be lost.
   */
  async #propose(log: SequentialLog<Verdict>, command: Envelope): Promise<Outcome<Verdict>> {
    await this.#sleep(this.#latencyMs)
    const outcome = await log.propose(command)
    await this.#sleep(this.#latencyMs)
    const isSettlement = outcome.kind === 'answered' && outcome.output.kind === 'group' && outcome.output.group.result === 'settled'
    if (isSettlement && this.#happens('racingSettings')) await this.#changeSettings()
    return isSettlement && this.#happens('unknown') ? { kind: 'unknown', why: 'timeout' } : outcome
  }

  /**
   * Like the client, this never runs two handlers for the same event at once, and ignores events it has finished with.
   */
  async #consume(): Promise<void> {
    const ending = new AbortController()
    this.#consumers.push(ending)
    const consumer = this.#store.groups.consume('g', { signal: ending.signal, room: () => 1000 })
    /** The latest attempt at each event. It resolves to true if the event needs no further attempt. */
    const attempts = new Map<string, Promise<boolean>>()
    try {
      for await (const message of consumer.messages()) {
        if (message.kind !== 'events') continue
        for (const given of message.events) {
          if (message.generation === this.#group.generation) this.#checkOrder(given)
          const key = `${message.generation} ${given.position}`
          const before = attempts.get(key) ?? Promise.resolve(false)
          const attempt = before.then((isDone) => isDone || this.#handle(consumer, message.generation, given.position, ending.signal))
          attempts.set(key, attempt)
        }
      }
    } catch (error) {
      this.problems.push(`A consumer ended with ${String(error)}.`)
    }
  }

  /** Returns false if the handler asks for another attempt. */
  async #handle(consumer: GroupConsumer, generation: number, position: number, signal: AbortSignal): Promise<boolean> {
    consumer.begin(generation, [position])
    await pause(this.scheduler, this.#below(30) + (this.#happens('late') ? 2 * ackDeadlineMs : 0))
    if (signal.aborted) return true
    if (this.#happens('retry')) {
      consumer.reject(generation, position, 'retry')
      return false
    }
    if (this.#happens('park')) consumer.reject(generation, position, 'park')
    else {
      this.#events[position - 1]!.acknowledgedIn.add(generation)
      consumer.acknowledge(generation, [position])
    }
    return true
  }

  #checkOrder(given: GroupRecord): void {
    const state = this.#group.partition(given.partition)
    for (const { stream, position, isHidden, acknowledgedIn } of this.#events.slice(0, given.position - 1)) {
      if (stream !== given.stream || isHidden || acknowledgedIn.has(this.#group.generation)) continue
      if (state.isOpen(position) || state.parked.has(position)) this.problems.push(`Position ${given.position} overtook ${position}.`)
    }
  }

  /** Replays the parked events whenever the group has come to rest, until no event is left. */
  async #finish(): Promise<void> {
    for (;;) {
      for (let waitedMs = 0; !this.#isAtRest(); waitedMs += 100) {
        if (waitedMs > 20_000) return void this.problems.push(`The group has stalled: ${(await this.#store.groups.get('g')).why}.`)
        await pause(this.scheduler, 100)
      }
      if (this.#group.parkedOrReplayed === 0) break
      await this.#store.groups.replay('g', {})
    }
    for (const { position, isHidden, acknowledgedIn } of this.#events)
      if (!isHidden && acknowledgedIn.size === 0) this.problems.push(`Position ${position} was never handled.`)
  }

  /**
   * Returns true if no replayed event is open, and each partition is either done or stopped at the `parkedMax` limit.
   */
  #isAtRest(): boolean {
    const { owners, parkedOrReplayed, definition } = this.#group
    return owners.every((_owner, partition) => {
      const { replayed, settled, stoppedAt } = this.#group.partition(partition)
      return replayed.size === 0 && (settled >= this.#events.length || (stoppedAt > 0 && parkedOrReplayed >= definition.parkedMax))
    })
  }

  get #group(): GroupView {
    return this.#machine.index.groups.get('g')!
  }

  #happens(fault: Fault): boolean {
    return this.#hasFaults && this.#random() < this.#chances[fault]
  }

  #below(limit: number): number {
    return Math.floor(this.#random() * limit)
  }

  #pick(...choices: readonly number[]): number {
    return choices[this.#below(choices.length)]!
  }

  #sleep(msMax: number): Promise<void> {
    return pause(this.scheduler, this.#below(msMax))
  }
}

const seeds = Array.from({ length: 100 }, (_, at) => at + 1)

test.each(seeds)('a group keeps the order of each key, and handles every event once the faults end (seed %i)', async (seed) => {
  const { settledAboveMax } = groupFormat
  onTestFinished(() => void Object.assign(groupFormat, { settledAboveMax }))
  const history = new History(seed)
  let isOver = false
  const running = history.run().finally(() => (isOver = true))
  expect(await history.scheduler.runUntil(() => isOver, 400_000), 'The history did not end.').toBe(true)
  await running
  expect(history.problems).toEqual([])
})
