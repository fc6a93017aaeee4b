import { expect, test } from 'vitest'
import { seededRandom } from '@synod/codec'
import type { GroupDefinition, GroupRecord, GroupStatus } from '@synod/event-record'
import {
  createEventMachine,
  openEventStore,
  type EventMachine,
  type EventStoreError,
  type GroupConsumer,
  type OpenedEventStore,
  type Verdict,
} from '@synod/events'
import { memoryReadSide } from '@synod/events/memory'
import type { OrderedLog } from '@synod/log'
import { VirtualScheduler } from '@synod/scheduler/virtual'
import { appendEvents, event } from './node.ts'
import { SequentialLog } from './sequential-log.ts'

type Answer = 'acknowledge' | 'skip' | 'park' | 'retry' | 'silence'

interface Delivery {
  readonly event: GroupRecord
  readonly answer: Answer
  isAnswered: boolean
}

/**
 * Several nodes with consumers of one group, in virtual time. Each node has its own store, and all nodes share one
 * state machine. A node that is killed proposes nothing more.
 */
class World {
  readonly scheduler = new VirtualScheduler()
  /** Positions, in the order of their deliveries. */
  readonly deliveries: number[] = []
  /** The last delivery in each generation and stream. */
  readonly #last = new Map<string, Delivery>()
  /** The positions that were reported as `settled` after they were acknowledged or skipped. */
  readonly settled = new Set<number>()
  readonly acknowledged = new Set<number>()
  readonly roll: () => number
  failure: Error | undefined
  /** The error codes that consumers received when their store closed. */
  readonly told: string[] = []
  readonly #machine: EventMachine
  readonly #log: SequentialLog<Verdict>
  #nodes = 0

  private constructor(seed: number, machine: EventMachine, log: SequentialLog<Verdict>, scheduler: VirtualScheduler) {
    this.roll = seededRandom(String(seed))
    this.#machine = machine
    this.#log = log
    this.scheduler = scheduler
  }

  static async open(seed: number): Promise<World> {
    const scheduler = new VirtualScheduler()
    const machine = createEventMachine({ readSide: memoryReadSide(), scheduler })
    const log = await SequentialLog.open(machine)
    return new World(seed, machine, log, scheduler)
  }

  /**
   * Records a delivery, and checks the order within its stream and generation. A delivery must be either another
   * attempt at the previous event, or a later event. A later event is only allowed once the previous one was
   * acknowledged or skipped.
   */
  deliver(event: GroupRecord, generation: number, answer: Answer): Delivery {
    const delivery = { event, answer, isAnswered: false }
    const key = `${generation} ${event.stream}`
    const before = this.#last.get(key)
    this.#last.set(key, delivery)
    this.deliveries.push(event.position)
    if (before === undefined) return delivery
    const isAgain = before.event.revision === event.revision && before.event.attempt + 1 === event.attempt
    const isDue = before.answer === 'silence' || (before.isAnswered && before.answer === 'retry')
    const isNext = before.event.revision < event.revision
    const isDone = before.isAnswered && (before.answer === 'acknowledge' || before.answer === 'skip')
    if (!(isAgain && isDue) && !(isNext && isDone))
      this.failure = new Error(
        `${key}@${event.revision} #${event.attempt} after ${before.event.revision} #${before.event.attempt}: ${before.answer}`,
      )
    return delivery
  }

  /** Starts a node. To restart a dead node, give its name. */
  node(name = `n${++this.#nodes}`): Node {
    return new Node(this, name, this.#log, this.#machine)
  }

  async until(condition: () => boolean, forMs: number, what: string): Promise<void> {
    const held = await this.scheduler.runUntil(() => this.failure !== undefined || condition(), forMs)
    if (this.failure !== undefined) throw this.failure
    if (!held) throw new Error(`there was no ${what}`)
  }

  /** Advances virtual time until the promise settles. */
  async ask<T>(promise: Promise<T>): Promise<T> {
    let isOver = false
    void promise.catch(() => {}).finally(() => (isOver = true))
    await this.until(() => isOver, 60_000, 'answer in a minute')
    return promise
  }
}

class Node {
  readonly store: OpenedEventStore
  isDead = false
  isClosing = false
  readonly #world: World

  constructor(world: World, name: string, log: SequentialLog<Verdict>, machine: EventMachine) {
    this.#world = world
    const never = new Promise<never>(() => {})
    const own = {
      propose: (command: Parameters<typeof log.propose>[0]) => (this.isDead ? never : log.propose(command)),
      read: () => (this.isDead ? never : log.read()),
      slices: (...asked: Parameters<typeof log.slices>) => log.slices(...asked),
    }
    this.store = openEventStore({ log: own as unknown as OrderedLog<Verdict>, machine, node: name, now: () => 1_700_000_000_000 })
  }

  /** Starts a slow consumer that answers as `choose` decides. Returns a function that ends it. */
  consume(group: string, choose: (event: GroupRecord) => Answer, delayMs: number): () => void {
    const ending = new AbortController()
    const consumer = this.store.groups.consume(group, { signal: ending.signal, room: () => 4096 })
    this.#run(consumer, choose, delayMs).catch((error: unknown) => {
      if (this.isClosing) this.#world.told.push((error as EventStoreError).code)
      else if (!this.isDead) this.#world.failure = error as Error
    })
    return () => ending.abort()
  }

  async #run(consumer: GroupConsumer, choose: (event: GroupRecord) => Answer, delayMs: number): Promise<void> {
    const { scheduler, settled, acknowledged, roll } = this.#world
    const answered = new Set<string>()
    for await (const message of consumer.messages()) {
      if (this.isDead) return
      if (message.kind === 'settled')
        for (const position of message.positions) if (answered.has(`${message.generation} ${position}`)) settled.add(position)
      if (message.kind !== 'events') continue
      for (const told of message.events) {
        const answer = choose(told)
        const { generation } = message
        const delivery = this.#world.deliver(told, generation, answer)
        consumer.begin(generation, [told.position])
        const act = (): void => {
          if (this.isDead || answer === 'silence') return
          delivery.isAnswered = true
          if (answer === 'acknowledge' || answer === 'skip') {
            answered.add(`${generation} ${told.position}`)
            acknowledged.add(told.position)
          }
          if (answer === 'acknowledge') consumer.acknowledge(generation, [told.position])
          else consumer.reject(generation, told.position, answer, 'as chosen')
        }
        const after = Math.floor(roll() * delayMs)
        if (after === 0) act()
        else scheduler.at(scheduler.now() + after, act)
      }
    }
  }
}

async function append(world: World, node: Node, events: number, streams: number, from = 0): Promise<void> {
  const appends: Promise<unknown>[] = []
  for (let at = from; at < from + events; at++) {
    const stream = `s-${Math.floor(world.roll() * streams)}`
    appends.push(appendEvents(node.store, { stream, events: [event('x', at)], expected: 'any' }))
  }
  await world.ask(Promise.all(appends))
}

function statusOf(node: Node, group: string): Promise<GroupStatus> {
  return node.store.groups.get(group)
}

const definition: GroupDefinition = { partitions: 32, ackDeadlineMs: 2000, attemptsMax: 4, parkedMax: 1000 }

test.each([1, 2, 3])(
  '8 consumers on nodes that crash and restart handle 1,000 streams in order, and no acknowledged event is parked (seed %i)',
  async (seed) => {
    const world = await World.open(seed)
    const { roll } = world
    const choose = (): Answer => {
      const random = roll()
      if (random < 0.86) return 'acknowledge'
      if (random < 0.94) return 'retry'
      if (random < 0.96) return 'silence'
      return random < 0.98 ? 'skip' : 'park'
    }
    const home = world.node()
    await world.ask(home.store.groups.put('g', definition))
    let nodes = [world.node(), world.node(), world.node()]
    let consumers: { readonly node: Node; readonly end: () => void }[] = []
    const start = (node: Node): void => void consumers.push({ node, end: node.consume('g', choose, 50) })
    for (let at = 0; at < 8; at++) start(nodes[at % 3]!)
    const rounds = 12
    for (let round = 0; round < rounds; round++) {
      await append(world, home, 300, 1000, round * 300)
      await world.scheduler.runUntil(() => false, Math.floor(roll() * 400))
      if (round % 4 === 1) {
        // A node dies with its consumers, and another one starts.
        const dead = nodes[Math.floor(roll() * 3)]!
        dead.isDead = true
        const lost = consumers.filter(({ node }) => node === dead).length
        nodes = nodes.map((node) => (node === dead ? world.node() : node))
        consumers = consumers.filter(({ node }) => node !== dead)
        for (let at = 0; at < lost; at++) start(nodes[at % 3]!)
      } else if (round % 4 === 3) {
        // One consumer leaves, and another one joins.
        consumers.splice(Math.floor(roll() * consumers.length), 1)[0]?.end()
        start(nodes[round % 3]!)
      }
    }
    let status: GroupStatus | undefined
    for (let turn = 0; turn < 60 && (status === undefined || status.lag > 0); turn++) {
      await world.scheduler.runUntil(() => world.failure !== undefined, 2000)
      if (world.failure !== undefined) throw world.failure
      status = await world.ask(statusOf(home, 'g'))
    }
    expect({ lag: status?.lag, why: status?.why, consumers: status?.consumers.length }).toEqual({ lag: 0, why: undefined, consumers: 8 })
    const parked = await world.ask(home.store.groups.parked('g', { limit: 4096 }))
    expect(parked.length).toBe(status?.parked)
    const aside = new Set(parked.map(({ event: { position } }) => position))
    expect(parked.filter(({ reason }) => reason === 'follows').length).toBeGreaterThan(0)
    // No event was lost: each one is parked, or has received a final answer from a consumer.
    const missing: number[] = []
    for (let position = 1; position <= rounds * 300; position++)
      if (!aside.has(position) && !world.acknowledged.has(position)) missing.push(position)
    expect(missing).toEqual([])
    expect(world.settled.size).toBeGreaterThan(0)
    expect([...aside].filter((position) => world.settled.has(position))).toEqual([])

    // Parked events are replayed in order within each stream. This time, the consumer acknowledges everything.
    for (const { end } of consumers) end()
    const before = world.deliveries.length
    nodes[0]!.consume('g', () => 'acknowledge', 20)
    const { replayed } = await world.ask(home.store.groups.replay('g', {}))
    expect(replayed).toBe(parked.length)
    for (let turn = 0; turn < 30 && (status!.lag > 0 || status!.parked > 0 || turn === 0); turn++) {
      await world.scheduler.runUntil(() => world.failure !== undefined, 2000)
      status = await world.ask(statusOf(home, 'g'))
    }
    expect({ lag: status?.lag, parked: status?.parked }).toEqual({ lag: 0, parked: 0 })
    const again = world.deliveries.slice(before)
    expect(new Set(again)).toEqual(aside)

    // When a store closes, its consumers leave their groups and end with an error.
    for (const node of nodes) node.isClosing = true
    await world.ask(Promise.all(nodes.map((node) => node.store.close())))
    expect(await world.ask(statusOf(home, 'g'))).toMatchObject({ consumers: [], lag: 0 })
    expect(world.told).toEqual(['unavailable'])
  },
  60_000,
)

test('every node reports a stuck partition, and the node of its consumer says why', async () => {
  const world = await World.open(9)
  const [home, node] = [world.node(), world.node()]
  await world.ask(home.store.groups.put('g', { partitions: 1 }))
  await append(world, home, 3, 1)
  const end = node.consume('g', () => 'silence', 0)
  await world.scheduler.run(1000)
  expect((await world.ask(statusOf(home, 'g'))).why).toBeUndefined()
  expect((await world.ask(statusOf(home, 'g'))).partitions[0]).not.toHaveProperty('inFlight')
  await world.scheduler.run(19_000)
  expect((await world.ask(statusOf(home, 'g'))).why).toMatch(
    /^no progress for 1[0-9] s: its consumer is on node n2, so ask that node for the reason$/,
  )
  expect((await world.ask(statusOf(node, 'g'))).why).toMatch(
    /^waiting for the answer to position 1, whose handler started (19|20)[0-9]{3} ms ago$/,
  )
  end()
})

test('the time in which a partition had nothing to do does not make it look stuck', async () => {
  const world = await World.open(9)
  const [home, node] = [world.node(), world.node()]
  await world.ask(home.store.groups.put('g', { partitions: 1 }))
  const end = node.consume('g', () => 'silence', 0)
  await world.scheduler.run(60_000)
  await append(world, home, 1, 1)
  expect((await world.ask(statusOf(home, 'g'))).why).toBeUndefined()
  await world.scheduler.run(15_000)
  expect((await world.ask(statusOf(home, 'g'))).why).toMatch(/^no progress for 1[0-9] s/)
  end()
})

test('a restarted node removes its former consumers at once', async () => {
  const world = await World.open(11)
  const [home, node] = [world.node(), world.node()]
  await world.ask(home.store.groups.put('g', { partitions: 2 }))
  node.consume('g', () => 'silence', 0)
  await world.scheduler.run(1000)
  expect((await world.ask(statusOf(home, 'g'))).consumers).toMatchObject([{ node: 'n2', partitions: 2 }])
  node.isDead = true
  world.node('n2')
  await world.scheduler.run(10)
  expect((await world.ask(statusOf(home, 'g'))).consumers).toEqual([])
})
