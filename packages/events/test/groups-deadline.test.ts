/**
 * An attempt begins when its handler starts, and its deadline is counted from then. In these tests, consumers handle
 * events one at a time in virtual time, while further events wait in the consumer's process.
 */
import { expect, test } from 'vitest'
import type { GroupDefinition, GroupRecord } from '@synod/event-record'
import {
  createEventMachine,
  openEventStore,
  type ConsumerGroups,
  type GroupConsumer,
  type OpenedEventStore,
  type Verdict,
} from '@synod/events'
import { memoryReadSide } from '@synod/events/memory'
import { LogError, type OrderedLog } from '@synod/log'
import { VirtualScheduler } from '@synod/scheduler/virtual'
import { appendEvents, event } from './node.ts'
import { SequentialLog } from './sequential-log.ts'

class World {
  readonly scheduler = new VirtualScheduler()
  store!: OpenedEventStore
  log!: SequentialLog<Verdict>
  /** Opens another store on the same log. It plays the part of another node. */
  openStore!: () => OpenedEventStore

  static async open(definition: GroupDefinition, streams: readonly string[]): Promise<World> {
    const world = new World()
    const { scheduler } = world
    const machine = createEventMachine({ readSide: memoryReadSide(), scheduler })
    const log = await SequentialLog.open<Verdict>(machine)
    world.log = log
    world.openStore = () => openEventStore({ log: log as unknown as OrderedLog<Verdict>, machine, now: () => 1_700_000_000_000 })
    world.store = world.openStore()
    await world.ask(world.groups.put('g', { partitions: 1, ...definition }))
    await world.append(...streams)
    return world
  }

  get groups(): ConsumerGroups {
    return this.store.groups
  }

  async append(...streams: readonly string[]): Promise<void> {
    await this.ask(Promise.all(streams.map((stream) => appendEvents(this.store, { stream, events: [event('x')], expected: 'any' }))))
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.scheduler.at(this.scheduler.now() + ms, resolve))
  }

  async ask<T>(promise: Promise<T>): Promise<T> {
    let isOver = false
    void promise.catch(() => {}).finally(() => (isOver = true))
    if (!(await this.scheduler.runUntil(() => isOver, 600_000))) throw new Error('there was no answer in ten minutes')
    return promise
  }

  /** Returns the parked positions with their reasons. */
  async parked(): Promise<readonly (readonly [number, string])[]> {
    const parked = await this.ask(this.groups.parked('g', { limit: 4096 }))
    return parked.map(({ event: { position }, reason }) => [position, reason])
  }

  async settles(position: number): Promise<void> {
    const isSettled = async (): Promise<void> => {
      while ((await this.groups.get('g')).settled < position) await this.sleep(100)
    }
    await this.ask(isSettled())
  }
}

/** A consumer that handles events one at a time. It waits for `handle` to finish, and then acknowledges the event. */
class SlowConsumer {
  readonly consumer: GroupConsumer
  readonly handled: string[] = []
  /** All events that this consumer has received, whether it has handled them or not. */
  readonly told: string[] = []
  readonly #queue: { readonly event: GroupRecord; readonly generation: number }[] = []
  readonly #answeredIn = new Map<number, number>()
  readonly #ending = new AbortController()
  #isHandling = false

  constructor(world: World, handle: (event: GroupRecord) => Promise<void>) {
    this.consumer = world.groups.consume('g', { room: () => 1_000_000, signal: this.#ending.signal })
    void this.#run(handle)
  }

  end(): void {
    this.#ending.abort()
  }

  async #run(handle: (event: GroupRecord) => Promise<void>): Promise<void> {
    for await (const message of this.consumer.messages()) {
      if (message.kind !== 'events') continue
      for (const told of message.events) {
        this.told.push(`${told.position} #${told.attempt}`)
        this.#queue.push({ event: told, generation: message.generation })
      }
      if (!this.#isHandling) void this.#handleAll(handle)
    }
  }

  async #handleAll(handle: (event: GroupRecord) => Promise<void>): Promise<void> {
    this.#isHandling = true
    for (let next = this.#queue.shift(); next !== undefined && !this.#ending.signal.aborted; next = this.#queue.shift()) {
      const { event: told, generation } = next
      // Like the client, this consumer skips an event that was delivered again while its handler was running.
      if (this.#answeredIn.get(told.position) === generation) continue
      this.consumer.begin(generation, [told.position])
      await handle(told)
      this.handled.push(`${told.position}`)
      this.#answeredIn.set(told.position, generation)
      this.consumer.acknowledge(generation, [told.position])
    }
    this.#isHandling = false
  }
}

const streams = (count: number): string[] => Array.from({ length: count }, (_, at) => `s-${at}`)
const range = (from: number, to: number): string[] => Array.from({ length: to - from + 1 }, (_, at) => `${from + at}`)

test('events that wait behind a slow handler have no deadline: each is delivered once, and none is parked', async () => {
  const world = await World.open({ ackDeadlineMs: 1000, attemptsMax: 1 }, streams(300))
  const consumer = new SlowConsumer(world, () => world.sleep(900))
  await world.scheduler.run(20_000)
  expect(await world.ask(world.groups.get('g'))).toMatchObject({ settled: 22, lag: 278 })
  await world.settles(300)
  expect(consumer.handled).toEqual(range(1, 300))
  expect(consumer.told).toHaveLength(300)
  expect(await world.parked()).toEqual([])
})

test('a consumer gets few events at first, and more as it answers', async () => {
  const world = await World.open({ partitions: 1 }, streams(600))
  const consumer = new SlowConsumer(world, () => world.sleep(100))
  await world.scheduler.run(50)
  expect(consumer.told).toHaveLength(8)
  await world.scheduler.run(1000)
  expect(consumer.told.length - consumer.handled.length).toBe(8 + consumer.handled.length)
  await world.scheduler.run(29_000)
  expect(consumer.told.length - consumer.handled.length).toBe(256)
})

test('an acknowledgement after the deadline counts, even if the event is being retried or was parked', async () => {
  const world = await World.open({ ackDeadlineMs: 1000, attemptsMax: 3 }, ['a', 'b', 'c', 'd'])
  // Event 2 is redelivered once, but not handled again. The deadline of event 3 expires just as its handler ends.
  const times = new Map([
    [2, 1500],
    [3, 1000],
  ])
  const consumer = new SlowConsumer(world, ({ position }) => world.sleep(times.get(position) ?? 10))
  await world.settles(4)
  expect(consumer.handled).toEqual(range(1, 4))
  expect(await world.parked()).toEqual([])
  consumer.end()

  await world.append('e', 'e')
  const messages = world.groups.consume('g', {})
  const late: GroupRecord[] = []
  let generation = 0
  const read = async (): Promise<void> => {
    for await (const message of messages.messages()) {
      generation = message.generation
      if (message.kind === 'events') {
        late.push(...message.events)
        messages.begin(
          generation,
          message.events.map(({ position }) => position),
        )
      }
    }
  }
  void read()
  await world.scheduler.run(10_000)
  expect(late.map(({ position, attempt }) => `${position} #${attempt}`)).toEqual(['5 #1', '5 #2', '5 #3'])
  expect(await world.parked()).toEqual([
    [5, 'not answered within 1000 ms'],
    [6, 'follows'],
  ])
  messages.acknowledge(generation, [5])
  await world.scheduler.run(100)
  expect(await world.parked()).toEqual([[6, 'follows']])
  expect(await world.ask(world.groups.get('g'))).toMatchObject({ lag: 0, parked: 1 })
})

test('a consumer that goes away causes a failed attempt for the event it had begun, but not for waiting events', async () => {
  const world = await World.open({ attemptsMax: 3 }, ['a', 'b', 'b'])
  const seen: string[] = []
  for (let life = 0; life < 4; life++) {
    const consumer = new SlowConsumer(world, async ({ position, attempt }) => {
      seen.push(`${position} #${attempt}`)
      if (position === 1) await new Promise(() => {})
    })
    await world.scheduler.run(100)
    consumer.end()
    await world.scheduler.run(100)
  }
  expect(seen).toEqual(['1 #1', '1 #2', '1 #3', '2 #1', '3 #1'])
  expect(await world.parked()).toEqual([[1, 'its consumer went away before it answered']])
})

test('a consumer joins and leaves while another one on its node always has something to settle', async () => {
  const world = await World.open({ partitions: 2 }, streams(1000))
  const propose = world.log.propose.bind(world.log)
  world.log.propose = (command) => world.sleep(10).then(() => propose(command))
  const busy = new SlowConsumer(world, () => world.sleep(1))
  await world.scheduler.run(50)
  const other = new SlowConsumer(world, () => world.sleep(1))
  await world.scheduler.run(50)
  expect((await world.ask(world.groups.get('g'))).consumers).toHaveLength(2)
  other.end()
  const acknowledged = [...other.handled]
  const toldBefore = busy.told.length
  await world.scheduler.run(50)
  expect((await world.ask(world.groups.get('g'))).consumers).toHaveLength(1)
  // `other` left the group only after the events that it had acknowledged were settled.
  await world.settles(1000)
  expect(acknowledged).not.toEqual([])
  expect(busy.told.slice(toldBefore).filter((told) => acknowledged.includes(told.split(' ')[0]!))).toEqual([])
})

test('every consumer that cannot join gives up, even while an earlier one is still trying to leave', async () => {
  const world = await World.open({}, [])
  world.log.refusal = { kind: 'unknown', why: 'timeout' }
  for (let at = 0; at < 2; at++) {
    const first = world.groups.consume('g', {}).messages()[Symbol.asyncIterator]().next()
    await expect(world.ask(first)).rejects.toMatchObject({ code: 'unavailable' })
  }
  expect(world.scheduler.now()).toBeLessThan(15_000)
})

test('lists of groups are built one after the other, and one that has waited too long is refused', async () => {
  const world = await World.open({}, [])
  const lists = [1, 2, 3].map(() => world.groups.list({ consistency: 'local' }))
  // Pretend that the caller takes four seconds to encode the first list.
  const now = world.scheduler.now()
  void lists[0]!.then(() => (world.scheduler.now = () => now + 4000))
  expect(await world.ask(Promise.allSettled(lists))).toMatchObject([
    { value: [{ group: 'g' }] },
    { reason: { code: 'busy' } },
    { reason: { code: 'busy' } },
  ])
})

test('a read of a group that no quorum answers in time is unavailable', async () => {
  const world = await World.open({}, [])
  world.log.read = ({ signal }: { readonly signal?: AbortSignal } = {}) =>
    new Promise((_, reject) => signal?.addEventListener('abort', () => reject(new LogError('aborted', 'no quorum has answered'))))
  const { groups } = world
  const reads = [() => groups.get('g'), () => groups.list(), () => groups.parked('g', { limit: 1 }), () => groups.put('h', { from: 9 })]
  for (const read of reads) await expect(world.ask<unknown>(read())).rejects.toMatchObject({ code: 'unavailable' })
})

test.each([2, 64])('a handler that hangs blocks only its own partition, one of %i', async (partitions) => {
  const world = await World.open({ partitions, ackDeadlineMs: 1000 }, streams(700))
  const consumer = world.groups.consume('g', { room: () => 1_000_000 })
  let hanging: number | undefined
  const read = async (): Promise<void> => {
    for await (const message of consumer.messages()) {
      if (message.kind !== 'events') continue
      for (const { position, partition } of message.events) {
        // Like the client, this consumer handles the events of a partition one after another.
        if (partition === hanging) continue
        hanging ??= partition
        consumer.begin(message.generation, [position])
        if (partition !== hanging) consumer.acknowledge(message.generation, [position])
      }
    }
  }
  void read()
  await world.scheduler.run(3000)
  const status = await world.ask(world.groups.get('g'))
  expect(status.partitions.filter(({ oldest }) => oldest !== undefined).map(({ partition }) => partition)).toEqual([hanging])
})

test('a handler that has hung since an earlier generation blocks only its own partition', async () => {
  const world = await World.open({ partitions: 4, ackDeadlineMs: 1000, attemptsMax: 1 }, ['hangs'])
  let hanging: number | undefined
  consume(world, ({ position, partition }, generation, consumer) => {
    if (partition === hanging) return
    hanging ??= partition
    consumer.begin(generation, [position])
    if (partition !== hanging) consumer.acknowledge(generation, [position])
  })
  await world.scheduler.run(2000)
  // The event is parked, so the next generation does not deliver it again, and no deadline reveals the hung handler.
  expect(await world.parked()).toEqual([[1, 'not answered within 1000 ms']])
  const other = consume(world, () => {})
  await world.scheduler.run(100)
  other.abort()
  await world.scheduler.run(100)
  await world.append(...streams(700))
  await world.scheduler.run(6000)
  const status = await world.ask(world.groups.get('g'))
  expect(status.partitions.filter(({ oldest }) => oldest !== undefined).map(({ partition }) => partition)).toEqual([hanging])
})

test('retries that wait behind a hung handler block only their own partition, even if they fill the whole window', async () => {
  const world = await World.open({ partitions: 2, ackDeadlineMs: 1000 }, streams(700))
  const waiting: number[] = []
  consume(world, ({ position, partition, attempt }, generation, consumer) => {
    if (attempt > 1) return void waiting.push(position)
    consumer.begin(generation, [position])
    if (partition === 0) consumer.reject(generation, position, 'retry', 'failed')
    else consumer.acknowledge(generation, [position])
  })
  await world.scheduler.run(500)
  expect(waiting).toHaveLength(256)
  await world.append(...streams(20))
  await world.scheduler.run(6000)
  const status = await world.ask(world.groups.get('g'))
  expect(status.partitions.filter(({ oldest }) => oldest !== undefined).map(({ partition }) => partition)).toEqual([0])
})

test('the window applies again when an overdue handler has failed', async () => {
  const world = await World.open({ partitions: 64, ackDeadlineMs: 1000, attemptsMax: 1 }, ['late'])
  const { consumer, told } = new SlowConsumer(world, () => new Promise(() => {}))
  await world.scheduler.run(1500)
  consumer.reject((await world.ask(world.groups.get('g'))).generation, 1, 'retry', 'failed')
  await world.append(...streams(100))
  await world.scheduler.run(500)
  // The missed deadline has halved the window of 8.
  expect(told.length).toBe(1 + 4)
})

test('a handler that has failed after its deadline is no longer reported as running', async () => {
  const world = await World.open({ ackDeadlineMs: 100 }, ['a'])
  const { consumer, told } = new SlowConsumer(world, () => new Promise(() => {}))
  await world.ask(world.sleep(200))
  const { generation, why } = await world.ask(world.groups.get('g'))
  expect(why).toContain('still running')
  for (let repeat = 0; repeat < 2; repeat++) {
    consumer.reject(generation, 1, 'retry', 'failed')
    await world.ask(world.sleep(200))
    expect((await world.ask(world.groups.get('g'))).why).toContain("is waiting in its consumer's process")
  }
  expect(told).toEqual(['1 #1', '1 #2'])
})

/** Starts a consumer that passes each event to `handle`. Returns a controller that ends the consumer. */
function consume(world: World, handle: (event: GroupRecord, generation: number, consumer: GroupConsumer) => void): AbortController {
  const ending = new AbortController()
  const consumer = world.groups.consume('g', { room: () => 1_000_000, signal: ending.signal })
  void (async () => {
    for await (const message of consumer.messages())
      if (message.kind === 'events') for (const told of message.events) handle(told, message.generation, consumer)
  })()
  return ending
}

test.each(['a', 'b', 'c', 'd'])('an event of stream %s that crashes a process with two consumers is parked', async (stream) => {
  const world = await World.open({ partitions: 2, attemptsMax: 3 }, [stream])
  const attempts: number[] = []
  for (let crash = 0; crash < 10 && (await world.parked()).length === 0; crash++) {
    const both = [0, 1].map(() =>
      consume(world, ({ position, attempt }, generation, consumer) => {
        attempts[crash] = attempt
        consumer.begin(generation, [position])
      }),
    )
    await world.scheduler.run(100)
    for (const ending of both) ending.abort()
    await world.scheduler.run(1000)
  }
  expect(attempts).toEqual([1, 2, 3])
})

test.each([1, 2])('raising attemptsMax resumes a partition that has no room to park (consumers started in turn: %i)', async (consumers) => {
  const world = await World.open({ attemptsMax: 1, parkedMax: 1 }, ['a', 'b'])
  for (let started = 1; started <= consumers; started++) {
    const ending = consume(world, ({ position, attempt }, generation, consumer) => {
      if (attempt === 1) consumer.reject(generation, position, 'retry')
      else consumer.acknowledge(generation, [position])
    })
    await world.scheduler.run(1000)
    if (started < consumers) ending.abort()
    await world.scheduler.run(1000)
  }
  expect((await world.ask(world.groups.get('g'))).why).toContain('parkedMax is reached')
  await world.ask(world.groups.put('g', { partitions: 1, attemptsMax: 100, parkedMax: 1 }))
  await world.scheduler.run(10_000)
  expect(await world.ask(world.groups.get('g'))).toMatchObject({ settled: 2, parked: 1 })
})

test('another node does not report a lack of progress while a replay is progressing', async () => {
  const world = await World.open(
    {},
    Array.from({ length: 60 }, () => 'a'),
  )
  let isBroken = true
  consume(world, ({ position }, generation, consumer) => {
    if (isBroken) consumer.reject(generation, position, 'park')
    else void world.sleep(500).then(() => consumer.acknowledge(generation, [position]))
  })
  await world.scheduler.run(5000)
  isBroken = false
  await world.ask(world.groups.replay('g', {}))
  const other = world.openStore()
  await world.scheduler.run(20_000)
  const { settled, why } = await world.ask(other.groups.get('g'))
  expect({ isReplaying: settled < 60, why }).toEqual({ isReplaying: true, why: undefined })
})

test.for([
  { steps: [], attempts: 1 },
  { steps: ['begin'], attempts: 2 },
  { steps: ['retry'], attempts: 2 },
])('an event that misses its deadline and is parked after $steps has had $attempts attempts', async ({ steps, attempts }) => {
  const world = await World.open({ ackDeadlineMs: 1000 }, ['a'])
  consume(world, ({ position, attempt }, generation, consumer) => {
    if (attempt === 1 || steps.includes('begin')) consumer.begin(generation, [position])
    if (attempt === 1) return
    if (steps.includes('retry')) consumer.reject(generation, position, 'retry')
    consumer.reject(generation, position, 'park')
  })
  await world.scheduler.run(5000)
  expect(await world.ask(world.groups.parked('g', { limit: 1 }))).toMatchObject([{ attempts }])
})
