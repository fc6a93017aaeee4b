/**
 * Compares filtered subscriptions with a simple list of events. Every matching event must be delivered once and in
 * order, and a checkpoint must never pass a matching event that has not been delivered. Flushes, page sizes and each
 * reader's `room` are random. Meanwhile, the read side answers late, events become hidden, subscriptions resume, and
 * appends continue.
 */
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { EventFilter, QueryItem } from '@synod/event-record'
import type { SubscribeOptions, SubscriptionMessage } from '@synod/events'
import { memoryReadSide } from '@synod/events/memory'
import { VirtualScheduler } from '@synod/scheduler/virtual'
import { drawnEvent, drawnFilter, oddReadSide, passes, streams, type DrawnEvent, type KnownEvent } from './filter-fixtures.ts'
import { Hiding } from './hiding.ts'
import { appendEvents, event, eventsOf, openNode, take, type TestNode } from './node.ts'

type Step =
  | { readonly kind: 'append'; readonly events: readonly DrawnEvent[] }
  | { readonly kind: 'flush' }
  | { readonly kind: 'hide'; readonly stream: string; readonly belowRevision: number }
  | { readonly kind: 'resume'; readonly reader: number }
  | { readonly kind: 'turns'; readonly turns: number }

const step: fc.Arbitrary<Step> = fc.oneof(
  {
    weight: 6,
    arbitrary: fc.record({ kind: fc.constant('append' as const), events: fc.array(drawnEvent, { minLength: 1, maxLength: 6 }) }),
  },
  { weight: 2, arbitrary: fc.record({ kind: fc.constant('flush' as const) }) },
  {
    weight: 1,
    arbitrary: fc.record({ kind: fc.constant('hide' as const), stream: fc.constantFrom(...streams), belowRevision: fc.nat(6) }),
  },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('resume' as const), reader: fc.nat(2) }) },
  { weight: 4, arbitrary: fc.record({ kind: fc.constant('turns' as const), turns: fc.nat(6) }) },
)

async function wait(turns: number): Promise<void> {
  for (let left = turns; left > 0; left--) await new Promise((resolve) => setImmediate(resolve))
}

/** Subscribes again and again. Each subscription resumes where the last one ended. */
class Reader {
  readonly filter: EventFilter
  readonly seen: number[] = []
  readonly checkpoints: { readonly position: number; readonly seen: number }[] = []
  readonly #node: TestNode
  readonly #pauses: readonly number[]
  #ending = new AbortController()
  #running: Promise<void> = Promise.resolve()
  #place = 0
  #pause = 0

  constructor(node: TestNode, filter: EventFilter, pauses: readonly number[]) {
    this.#node = node
    this.filter = filter
    this.#pauses = pauses
    this.#begin()
  }

  async resume(): Promise<void> {
    await this.end()
    this.#begin()
  }

  async end(): Promise<void> {
    this.#ending.abort()
    await this.#running
  }

  /** Waits for a checkpoint at or after the position. */
  async reach(position: number): Promise<void> {
    while ((this.checkpoints.at(-1)?.position ?? -1) < position) await wait(1)
  }

  #begin(): void {
    this.#ending = new AbortController()
    const { signal } = this.#ending
    const room = (): number | Promise<number> => {
      const pause = this.#pauses[this.#pause++ % this.#pauses.length] ?? 0
      return pause === 0 ? 1 : wait(pause).then(() => pause * 60)
    }
    this.#running = this.#read(this.#node.store.subscribe({ filter: this.filter, after: { position: this.#place }, room, signal }))
  }

  async #read(messages: AsyncIterable<SubscriptionMessage>): Promise<void> {
    for await (const message of messages) {
      await wait((this.#pauses[this.#pause++ % this.#pauses.length] ?? 0) % 3)
      if (message.kind === 'events') {
        for (const { position } of message.events) this.seen.push(position)
        this.#place = this.seen.at(-1) ?? 0
      } else if (message.kind !== 'fellBehind') {
        this.checkpoints.push({ position: message.position, seen: this.seen.length })
        this.#place = message.position
      }
    }
  }
}

test('a filtered subscription delivers the same events as the model under random operations', async () => {
  await fc.assert(
    fc.property(
      fc.array(step, { minLength: 5, maxLength: 40, size: 'max' }),
      fc.tuple(drawnFilter, drawnFilter, fc.constant<EventFilter>({ items: [{ tags: ['rare'] }] })),
      fc.record({
        tailBytesMax: fc.constantFrom(1, 600, 100_000),
        flushEventsMax: fc.constantFrom(1, 4, 1000),
        flushDelayMs: fc.constantFrom(0, 1_000_000),
      }),
      fc.record({
        subscriptionPageEventsMax: fc.constantFrom(1, 3, 512),
        scanEventsMax: fc.constantFrom(1, 40, 16_384),
        checkpointEventsMax: fc.constantFrom(1, 7, 10_000),
        fellBehindEvents: fc.constantFrom(1, 5, 1000),
        subscriptionBytesMax: fc.constantFrom(1, 1500, 3000, 1_000_000),
      }),
      fc.array(fc.nat(4), { minLength: 1, maxLength: 9 }),
      async (steps, filters, machine, limits, pauses) => {
        const readSide = oddReadSide(memoryReadSide(), pauses)
        const node = await openNode({ machine, limits: { ...limits, checkpointIntervalMs: 1 }, readSide })
        const hiding = new Hiding(node.machine)
        const events: KnownEvent[] = []
        const readers = filters.map((filter) => new Reader(node, filter, pauses))
        for (const one of steps) {
          if (one.kind === 'append') {
            const appended = one.events.map(({ stream, type, tags }) => {
              const revision = events.filter((known) => known.stream === stream).length
              events.push({ stream, type, tags, revision, position: events.length + 1 })
              return appendEvents(node.store, { stream, events: [event(type, {}, { tags })], expected: 'any' })
            })
            await Promise.all(appended)
          } else if (one.kind === 'flush') await node.machine.flush()
          else if (one.kind === 'hide') hiding.hide(one.stream, one)
          else if (one.kind === 'resume') await readers[one.reader]?.resume()
          else await wait(one.turns)
        }
        // Checkpoints reach the end even if no further event matches.
        for (const reader of readers) await reader.reach(events.length)
        for (const reader of readers) {
          await reader.end()
          const matching = events.filter((known) => passes(reader.filter, known))
          const visible = matching.filter((known) => hiding.shows(known)).map(({ position }) => position)
          const { seen } = reader
          // A subscription resumes exactly where the last one ended, so each event is delivered once and in order.
          expect(seen).toEqual([...new Set(seen)].toSorted((a, b) => a - b))
          const all = matching.map(({ position }) => position)
          expect(seen.filter((position) => !all.includes(position))).toEqual([])
          expect(visible.filter((position) => !seen.includes(position))).toEqual([])
          for (const checkpoint of reader.checkpoints) {
            const before = new Set(seen.slice(0, checkpoint.seen))
            expect(visible.filter((position) => position <= checkpoint.position && !before.has(position))).toEqual([])
          }
          // An event that is delivered after a checkpoint has a higher position than that checkpoint.
          for (const checkpoint of reader.checkpoints) expect(seen[checkpoint.seen] ?? Infinity).toBeGreaterThan(checkpoint.position)
        }
        await node.store.close()
      },
    ),
    { numRuns: 250 },
  )
}, 120_000)

const quiet = { items: [{ tags: ['mine'] }] }

async function append(node: TestNode, count: number, tags: readonly string[] = ['other']): Promise<void> {
  for (let at = 0; at < count; at++) await appendEvents(node.store, { stream: 's-1', events: [event('x', at, { tags })], expected: 'any' })
}

/** Subscribes, and returns the messages as `kind:position`. Stops after the first checkpoint at or above `position`. */
async function words(node: TestNode, options: SubscribeOptions, position: number): Promise<string[]> {
  const messages = await take(node.store.subscribe(options), (message) => message.kind === 'checkpoint' && message.position >= position)
  return messages.map((message) => `${message.kind}:${message.kind === 'events' ? message.events.at(-1)?.position : message.position}`)
}

describe('a filtered subscription moves its checkpoint', () => {
  test('at the interval, even if no event matches', async () => {
    const node = await openNode({ limits: { checkpointIntervalMs: 20 } })
    const reads: string[] = []
    const { postings } = node.machine.index
    const findAll = postings.findAll.bind(postings)
    const moved = words(node, { filter: quiet }, 30)
    await new Promise((resolve) => setImmediate(resolve))
    postings.findAll = async (questions) => {
      reads.push('find')
      return findAll(questions)
    }
    await append(node, 30)
    expect((await moved).at(-1)).toBe('checkpoint:30')
    expect(reads).toEqual([])
  })

  test('after a number of events, long before the interval ends', async () => {
    const scheduler = new VirtualScheduler()
    const node = await openNode({ scheduler, limits: { checkpointIntervalMs: 800, checkpointEventsMax: 10 } })
    let said: string[] = []
    void words(node, { filter: quiet }, 30).then((all) => (said = all))
    // The first checkpoint comes early anyway, so let it pass. The next one is then due at 825 ms, one interval later.
    await scheduler.run(50)
    await append(node, 30)
    await scheduler.runUntil(() => said.length > 0, 200)
    expect(said.at(-1)).toBe('checkpoint:30')
  })

  test('after a number of events in a replay without matches, and then catches up', async () => {
    const node = await openNode({ limits: { scanEventsMax: 1, checkpointEventsMax: 10, subscriptionPageEventsMax: 4 } })
    await append(node, 45)
    const said = await words(node, { filter: { prefixes: ['none'] } }, 45)
    expect(said.at(-2)).toBe('caughtUp:45')
    expect(said.filter((word) => word.startsWith('checkpoint')).length).toBeGreaterThanOrEqual(4)
  })

  test('to the end at caughtUp, even in an empty store or without matches', async () => {
    const node = await openNode()
    expect(await words(node, { filter: quiet }, 0)).toEqual(['caughtUp:0', 'checkpoint:0'])
    await append(node, 5)
    expect(await words(node, { filter: quiet }, 5)).toEqual(['caughtUp:5', 'checkpoint:5'])
    expect(await words(node, { filter: quiet, after: { position: 3 } }, 5)).toEqual(['caughtUp:5', 'checkpoint:5'])
  })
})

describe('a filtered subscription', () => {
  test('is only woken by matching events', async () => {
    const node = await openNode()
    const filters: EventFilter[] = [
      { items: [{ tags: ['common', 'mine'] }] },
      { items: [{ types: ['a', 'b'], tags: [] }] },
      { categories: ['c'] },
      { prefixes: ['p-', 'p-1'] },
      { items: [{ tags: ['common'] }], prefixes: ['p-1'] },
    ]
    const fired: number[][] = filters.map(() => [])
    const watches = filters.map((filter, at) => node.machine.index.wakeups.ticket({ filter }, () => fired[at]?.push(node.store.position())))
    const rounds: DrawnEvent[] = [
      { stream: 'x', type: 'y', tags: ['common'] },
      { stream: 'c-1', type: 'y', tags: ['other'] },
      { stream: 'x', type: 'b', tags: [] },
      { stream: 'p-2', type: 'y', tags: ['mine', 'common'] },
      { stream: 'p-1', type: 'y', tags: ['common'] },
      { stream: 'p-1', type: 'a', tags: ['common', 'mine'] },
    ]
    for (const { stream, type, tags } of rounds) {
      await appendEvents(node.store, { stream, events: [event(type, {}, { tags })], expected: 'any' })
      await wait(2)
    }
    expect(fired).toEqual([[4], [3], [2], [4], [5]])
    expect(watches.map(({ position }) => position)).toEqual([4, 3, 2, 4, 5])
    for (const watch of watches) watch.cancel()
  })

  test('is not compared with each of many events that match only a part of its filter', async () => {
    const node = await openNode()
    let looks = 0
    const counted = (item: QueryItem): QueryItem => new Proxy(item, { get: (own, field) => (looks++, own[field as keyof QueryItem]) })
    const filters = [{ items: [counted({ tags: ['common', 'mine'] })] }, { items: [counted({ tags: ['common'] })], prefixes: ['none'] }]
    const tickets = filters.map((filter) => node.machine.index.wakeups.ticket({ filter }, () => {}))
    await append(node, 1000, ['common'])
    expect(looks).toBeLessThan(100)
    await append(node, 1, ['common', 'mine'])
    expect(tickets.map(({ position }) => position)).toEqual([1001, undefined])
  })

  test('is woken early if events keep matching different parts of its filter, and still gets exactly its events', async () => {
    const node = await openNode()
    const filter = { items: [{ tags: ['one', 'other'] }] }
    const reading = take(node.store.subscribe({ filter }), ({ kind }) => kind === 'events')
    const ticket = node.machine.index.wakeups.ticket({ filter }, () => {})
    await wait(2)
    const events = Array.from({ length: 1000 }, (_, at) => event('x', {}, { tags: [at % 2 === 0 ? 'one' : 'other'] }))
    await appendEvents(node.store, { stream: 's', events })
    expect(ticket.position).toBeLessThan(1000)
    await append(node, 1, ['one', 'other'])
    expect(eventsOf(await reading).map(({ position }) => position)).toEqual([1001])
  })

  test('is woken early if one slot moves too many filters, but not again and again', async () => {
    const node = await openNode()
    const ticket = () => node.machine.index.wakeups.ticket({ filter: { items: [{ tags: ['one', 'other'] }] } }, () => {})
    const tickets = Array.from({ length: 3000 }, ticket)
    const events = Array.from({ length: 40 }, (_, at) => event('x', {}, { tags: [at % 2 === 0 ? 'one' : 'other'] }))
    await appendEvents(node.store, { stream: 's', events })
    expect(tickets.filter(({ position = Infinity }) => position > 10)).toHaveLength(0)
    const later = ticket()
    await appendEvents(node.store, { stream: 's', events })
    expect(later.position).toBeUndefined()
  })

  test('falls behind and catches up like any other', async () => {
    const node = await openNode({ machine: { tailBytesMax: 1, flushDelayMs: 0 }, limits: { fellBehindEvents: 10 } })
    const messages = node.store.subscribe({ filter: quiet })[Symbol.asyncIterator]()
    await messages.next()
    await append(node, 1, ['mine'])
    for (let at = 0; at < 4; at++) await append(node, 10, at % 2 === 0 ? ['mine'] : ['other'])
    await node.machine.flush()
    const seen: SubscriptionMessage[] = []
    while (seen.at(-1)?.kind !== 'caughtUp') seen.push(((await messages.next()) as IteratorYieldResult<SubscriptionMessage>).value)
    expect(seen.filter(({ kind }) => kind === 'fellBehind')).toEqual([{ kind: 'fellBehind', position: 0, lag: 41 }])
    expect(eventsOf(seen).map(({ position }) => position)).toEqual([
      1,
      ...Array.from({ length: 10 }, (_, at) => at + 2),
      ...Array.from({ length: 10 }, (_, at) => at + 22),
    ])
    await messages.return?.()
  })

  test('behaves like an unfiltered one if its filter excludes nothing', async () => {
    const node = await openNode()
    await append(node, 3)
    const plain = await words(node, {}, 3)
    for (const filter of [{}, { items: [] }, { items: [{}, { types: ['none'] }], prefixes: [] }])
      expect(await words(node, { filter }, 3)).toEqual(plain)
  })
})
