/**
 * Compares the state machine with a simple model under random changes of retention, appends, ticks with wrong clocks,
 * flushes and restarts. At a restart, the read side may lose its newest flushes, or all of them. At the end, a state
 * machine that is built from the log alone has the same state. Hidden events never come back.
 */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { Expected, StreamMetadata } from '@synod/event-record'
import { EventStoreError, type EventMachine, type EventStore } from '@synod/events'
import { memoryReadSideStorage, type MemoryReadSideStorage } from '@synod/events/memory'
import { appendEvents, event, openNode, type TestNode } from './node.ts'
import { RetentionModel } from './retention-model.ts'
import { TickProposer } from './tick-proposer.ts'

const names = ['a', 'b', 'c', 'd']
const voters = ['n1', 'n2', 'n3']

type Step =
  | { readonly kind: 'append'; readonly stream: string; readonly count: number }
  | { readonly kind: 'metadata'; readonly stream: string; readonly metadata: StreamMetadata }
  | { readonly kind: 'delete'; readonly stream: string; readonly isHard: boolean; readonly expected: Expected }
  | { readonly kind: 'tick'; readonly voter: number; readonly laterMs: number; readonly slowMs: number; readonly behindMs: number }
  | { readonly kind: 'begin'; readonly voter: number }
  | { readonly kind: 'restart'; readonly flushesLost: number }
  | { readonly kind: 'flush' | 'crowd' }

const stream = fc.constantFrom(...names)
const metadata = fc.record(
  {
    maxCount: fc.integer({ min: 1, max: 6 }),
    maxAgeSeconds: fc.integer({ min: 1, max: 6 }),
    truncateBefore: fc.nat(12),
    custom: fc.constant({ owner: 'billing' }),
  },
  { requiredKeys: [] },
)
/** How far a clock lags behind the true time. */
const slowMs = fc.oneof({ weight: 4, arbitrary: fc.constant(0) }, fc.nat(9000))
/** How far a node's retention time is behind if the node has not applied the last ticks yet. */
const behindMs = fc.oneof({ weight: 6, arbitrary: fc.constant(0) }, fc.constant(1))
const step: fc.Arbitrary<Step> = fc.oneof(
  { weight: 6, arbitrary: fc.record({ kind: fc.constant('append' as const), stream, count: fc.integer({ min: 1, max: 3 }) }) },
  { weight: 3, arbitrary: fc.record({ kind: fc.constant('metadata' as const), stream, metadata }) },
  {
    weight: 5,
    arbitrary: fc.record({
      kind: fc.constant('delete' as const),
      stream,
      isHard: fc.constantFrom(false, false, false, true),
      expected: fc.oneof(
        { weight: 3, arbitrary: fc.constant('any' as const) },
        fc.constantFrom('noStream' as const, 'streamExists' as const),
        fc.nat(5),
      ),
    }),
  },
  {
    weight: 6,
    arbitrary: fc.record({ kind: fc.constant('tick' as const), voter: fc.nat(2), laterMs: fc.nat(4000), slowMs, behindMs }),
  },
  // A voter restarts, and so has another nonce.
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('begin' as const), voter: fc.nat(2) }) },
  { weight: 2, arbitrary: fc.record({ kind: fc.constant('restart' as const), flushesLost: fc.nat(3) }) },
  { weight: 3, arbitrary: fc.record({ kind: fc.constantFrom('flush' as const, 'crowd' as const) }) },
)

test('visible events, the last revision and the metadata match the model across restarts', async () => {
  await fc.assert(
    fc.property(
      fc.array(step, { minLength: 10, maxLength: 50, size: 'max' }),
      fc.record({
        streamCacheMax: fc.constantFrom(1, 3, 100),
        knownStreamsMax: fc.constantFrom(1, 3, 100),
        tailBytesMax: fc.constantFrom(1, 500),
        flushDelayMs: fc.constant(1_000_000),
      }),
      // One clock runs a thousand times too fast, or stands still, or is correct.
      fc.constantFrom(1000, 0, 1),
      async (steps, machine, wrongRate) => {
        const run = new Run(machine, wrongRate)
        await run.open()
        for (const one of steps) {
          await run.step(one)
          await run.check()
        }
        await run.checkFromLog()
      },
    ),
    { numRuns: 150 },
  )
}, 120_000)

class Run {
  readonly #model = new RetentionModel(voters)
  readonly #machine: Parameters<typeof openNode>[0] extends infer O ? Exclude<O, undefined> : never
  readonly #wrongRate: number
  /** The states of the read side after each flush, the newest one last. */
  #storages: MemoryReadSideStorage[] = [memoryReadSideStorage()]
  #elapsedMs = 0
  readonly #processes = [1, 1, 1]
  #crowds = 0
  #node!: TestNode
  #ticks!: TickProposer

  constructor(machine: { readonly streamCacheMax: number; readonly knownStreamsMax: number }, wrongRate: number) {
    this.#machine = { machine }
    this.#wrongRate = wrongRate
  }

  async open(): Promise<void> {
    await this.#restart(0)
  }

  async step(one: Step): Promise<void> {
    const { store } = this.#node
    switch (one.kind) {
      case 'append': {
        const events = Array.from({ length: one.count }, () => event('E'))
        const told = this.#model.append(one.stream, one.count)
        expect(await answer(appendEvents(store, { stream: one.stream, events, expected: 'any' }))).toMatchObject(told)
        return
      }
      case 'metadata':
        expect(await answer(store.retention.setMetadata(one.stream, one.metadata))).toMatchObject(
          this.#model.setMetadata(one.stream, one.metadata),
        )
        return
      case 'delete':
        expect(await answer(store.retention.delete(one.stream, one))).toMatchObject(
          this.#model.delete(one.stream, one.isHard, one.expected),
        )
        return
      case 'tick': {
        this.#elapsedMs += one.laterMs
        const clock = Math.max(0, this.#elapsedMs - one.slowMs) * (one.voter === 2 ? this.#wrongRate : 1)
        const time = Math.max(0, this.#model.time - one.behindMs)
        const tick = { node: voters[one.voter]!, nonce: this.#processes[one.voter]!, clock, time, voters }
        this.#model.tick(tick)
        return this.#ticks.tick(tick)
      }
      case 'begin':
        this.#processes[one.voter]!++
        return
      case 'restart':
        return this.#restart(one.flushesLost)
      case 'flush':
        await this.#node.machine.flush()
        this.#storages.push(structuredClone(this.#node.storage))
        return
      case 'crowd': {
        // Use a new stream each time, to push the streams under test out of the cache.
        const stream = `other-${this.#crowds++}`
        this.#model.append(stream, 1)
        await appendEvents(store, { stream, events: [event('E')], expected: 'any' })
      }
    }
  }

  async check(): Promise<void> {
    await this.#compare(this.#node)
  }

  /**
   * Checks that two new nodes reach the same state as this one. The first starts from the log alone, and the second
   * from the log and a copy of the read side.
   */
  async checkFromLog(): Promise<void> {
    const { log } = this.#node
    const ticksOf = async ({ machine, storage }: TestNode): Promise<unknown> => {
      await machine.flush()
      // The cell has everything that the voters have reported.
      const reports = storage.cells.get('retention/clock')
      return [machine.ticks.time, machine.ticks.reclaimable(), reports, machine.counters()['retentionTicks']]
    }
    const told = await ticksOf(this.#node)
    for (const storage of [memoryReadSideStorage(), structuredClone(this.#node.storage)]) {
      const other = await openNode({ ...this.#machine, storage, slots: [...log.slots] })
      expect(await ticksOf(other)).toEqual(told)
      await this.#compare(other)
    }
  }

  async #compare({ machine, store }: TestNode): Promise<void> {
    await this.#compareReads(store)
    expect(machine.ticks.time).toBe(this.#model.time)
    const { streams, visibility } = machine.index
    const byName = await visibility.hiddenInNamed(new Set(names))
    for (const name of names) {
      const state = await streams.find(name)
      const told = this.#model.stream(name)
      expect(state.revision).toBe(told.revision)
      expect(state.actualRevision).toBe(this.#model.lastRevision(name))
      expect(state.isTombstoned).toBe(told.state === 'tombstoned')
      expect(byName.get(name) ?? { belowRevision: 0, throughPosition: 0 }).toEqual(visibility.hiddenIn(state))
      expect(this.#visible(machine, name, visibility.hiddenIn(state))).toEqual(this.#model.visible(name))
      const { metadata: kept, version, state: condition } = await store.retention.metadata(name, { consistency: 'local' })
      expect({ metadata: kept, version, state: condition }).toEqual({
        metadata: told.metadata,
        version: told.version,
        state: told.state,
      })
    }
  }

  /** Compares what readers get with the model. */
  async #compareReads(store: EventStore): Promise<void> {
    const all = await store.readAll({ limit: 4096, consistency: 'local' })
    expect(all.map(({ position }) => position)).toEqual(
      this.#model.events.filter(({ isHidden }) => !isHidden).map(({ position }) => position),
    )
    const last = new Map(this.#model.events.flatMap(({ stream: of, position, isHidden }) => (isHidden ? [] : [[of, position]])))
    const { streams: listed, cursor } = await store.listStreams({ limit: 1024, consistency: 'local' })
    expect(cursor).toBeUndefined()
    expect(listed.map(({ stream: of, position }) => [of, position])).toEqual([...last].toSorted((a, b) => b[1] - a[1]))
    const { streams: named } = await store.listStreams({ order: 'name', limit: 1024, consistency: 'local' })
    expect(named).toEqual(listed.toSorted((a, b) => (a.stream < b.stream ? -1 : 1)))
    for (const name of names) {
      const page = await answer(store.readStream(name, { limit: 4096, consistency: 'local' }))
      const { state } = this.#model.stream(name)
      if ('code' in page) expect(page.code).toBe(state === 'tombstoned' ? 'stream_tombstoned' : 'stream_not_found')
      else expect(page.map(({ position }) => position)).toEqual(this.#model.visible(name))
      expect('code' in page).toBe(state !== 'open')
    }
  }

  #visible(machine: EventMachine, name: string, hidden: { readonly belowRevision: number; readonly throughPosition: number }): number[] {
    expect(machine.position()).toBe(this.#model.events.length)
    return this.#model.events
      .filter(({ stream: of, revision, position }) => of === name && revision >= hidden.belowRevision && position > hidden.throughPosition)
      .map(({ position }) => position)
  }

  /** The process crashes, and the read side loses this many flushes. */
  async #restart(flushesLost: number): Promise<void> {
    const slots = (await this.#node?.log.crash()) ?? []
    const from = Math.max(0, this.#storages.length - 1 - flushesLost)
    this.#storages = this.#storages.slice(0, from + 1)
    this.#node = await openNode({ ...this.#machine, storage: structuredClone(this.#storages[from]!), slots })
    this.#ticks = new TickProposer(this.#node)
  }
}

async function answer<T>(promise: Promise<T>): Promise<T | { readonly code: string }> {
  try {
    return await promise
  } catch (error) {
    if (error instanceof EventStoreError) return { code: error.code }
    throw error
  }
}
