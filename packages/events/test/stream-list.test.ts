import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { EventStore, ListStreamsOptions, StreamPage } from '@synod/events'
import { memoryReadSide, memoryReadSideStorage } from '@synod/events/memory'
import { compareNames } from '../src/read/stream-list.ts'
import { oddReadSide } from './filter-fixtures.ts'
import { appendEvents, event, openNode, type TestNode } from './node.ts'

type Asked = Partial<ListStreamsOptions>

const append = (store: EventStore, stream: string, count = 1) =>
  appendEvents(store, { stream, events: Array.from({ length: count }, () => event('E')) })

const list = (store: EventStore, asked: Asked = {}): Promise<StreamPage> =>
  store.listStreams({ limit: 100, consistency: 'local', ...asked })

async function names(store: EventStore, asked: Asked = {}): Promise<readonly string[]> {
  return (await list(store, asked)).streams.map(({ stream }) => stream)
}

describe('the list of streams', () => {
  test('begins with the stream that changed last, with the place and the time of its last event', async () => {
    const { store } = await openNode()
    expect(await list(store)).toEqual({ streams: [] })
    for (const stream of ['a', 'b', 'c', 'a']) await append(store, stream, 2)
    const recordedAt = 1_700_000_000_000
    expect(await list(store, { consistency: 'linearizable' })).toEqual({
      streams: [
        { stream: 'a', revision: 3, position: 8, recordedAt },
        { stream: 'c', revision: 1, position: 6, recordedAt },
        { stream: 'b', revision: 1, position: 4, recordedAt },
      ],
    })
  })

  test('has the streams of a prefix by name, in the order of UTF-8 bytes', async () => {
    const { store, machine } = await openNode()
    for (const stream of ['order-😀', 'orders', 'order-2']) await append(store, stream)
    await machine.flush()
    // These are not flushed yet.
    for (const stream of ['order-\uffee', 'order-10', 'Order-1', 'order-2']) await append(store, stream)
    expect(await names(store, { prefixes: ['order-'] })).toEqual(['order-10', 'order-2', 'order-\uffee', 'order-😀'])
    expect(await names(store, { prefixes: ['order-'], order: 'lastChange' })).toEqual(['order-2', 'order-10', 'order-\uffee', 'order-😀'])
    expect(await names(store, { order: 'name', limit: 2 })).toEqual(['Order-1', 'order-10'])
    expect(await names(store, { prefixes: ['x'] })).toEqual([])
  })

  test('leaves out streams whose events are all hidden', async () => {
    const { store } = await openNode()
    for (const stream of ['deleted', 'gone', 'truncated', 'shortened', 'again']) await append(store, stream, 3)
    await store.retention.delete('deleted', {})
    await store.retention.delete('gone', { isHard: true })
    await store.retention.delete('again', {})
    await store.retention.setMetadata('truncated', { truncateBefore: 3 })
    await store.retention.setMetadata('shortened', { maxCount: 1 })
    await append(store, 'again')
    expect(await names(store)).toEqual(['again', 'shortened'])
    expect(await names(store, { order: 'name' })).toEqual(['again', 'shortened'])
  })

  test('a page by name ends after a limited number of hidden streams', async () => {
    const { store } = await openNode()
    for (let from = 0; from < 4500; from += 250) {
      const writes = Array.from({ length: 250 }, (_, at) => `s${10_000 + from + at}`)
      await Promise.all(writes.map((stream) => append(store, stream)))
      await Promise.all(writes.map((stream) => store.retention.delete(stream, {})))
    }
    await append(store, 'z')
    const first = await list(store, { order: 'name', limit: 1 })
    expect(first).toEqual({ streams: [], cursor: 's14095' })
    expect(await names(store, { order: 'name', limit: 1, cursor: first.cursor! })).toEqual(['z'])
  })

  test('a rarely used stream is found on a later page if another stream has many newer events', async () => {
    const { store, machine } = await openNode({ machine: { tailBytesMax: 1 } })
    await append(store, 'rare')
    await append(store, 'busy')
    for (let events = 0; events < 70_000; events += 3500) await append(store, 'busy', 3500)
    await machine.flush()
    const first = await list(store)
    expect(first.streams).toMatchObject([{ stream: 'busy', revision: 70_000 }])
    expect(await list(store, { cursor: first.cursor! })).toMatchObject({ streams: [{ stream: 'rare', position: 1 }] })
    // Once all streams have been listed, the rest of the log need not be searched.
    await append(store, 'rare')
    expect(await list(store)).toEqual({
      streams: [expect.objectContaining({ stream: 'rare' }), expect.objectContaining({ stream: 'busy' })],
    })
  })

  test('a cursor from another order or log is refused', async () => {
    const { store } = await openNode()
    await append(store, 'a')
    for (const cursor of ['order-1', '', '1', '1.2.1', '1.1.1.1', '1.99999999999999999.1', '-1.-1.1'])
      await expect(list(store, { cursor })).rejects.toMatchObject({ code: 'invalid_argument' })
    await expect(list(store, { cursor: '7.5.1' })).rejects.toMatchObject({ code: 'unknown_position' })
    await expect(list(store, { order: 'size' as 'name' })).rejects.toMatchObject({ code: 'invalid_argument' })
    for (const limit of [0, 1025]) await expect(list(store, { limit })).rejects.toMatchObject({ code: 'invalid_argument' })
    await expect(list(store, { prefixes: ['x'.repeat(600)] })).rejects.toMatchObject({ code: 'too_large' })
  })
})

test('names are compared as their UTF-8 bytes', async () => {
  const text = fc.string({ unit: fc.constantFrom('a', 'b', 'é', '\ud7ff', '\ue000', '\uffff', '😀', '\u{10ffff}'), maxLength: 5 })
  await fc.assert(
    fc.property(text, text, (a, b) => {
      expect(Math.sign(compareNames(a, b))).toBe(Buffer.compare(Buffer.from(a), Buffer.from(b)))
    }),
  )
})

interface Machine {
  readonly tailBytesMax: number
  readonly streamCacheMax: number
  readonly knownStreamsMax: number
}

type Step =
  | { readonly kind: 'append'; readonly stream: string }
  | { readonly kind: 'delete'; readonly stream: string }
  | { readonly kind: 'flush' }
  | { readonly kind: 'restart' }

const step: fc.Arbitrary<Step> = fc.oneof(
  {
    weight: 8,
    arbitrary: fc.record({ kind: fc.constant('append' as const), stream: fc.constantFrom('a', 'a1', 'a2', 'ab', 'b', 'b1', 'c', 'd') }),
  },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('delete' as const), stream: fc.constantFrom('a', 'a1', 'ab', 'b', 'd') }) },
  { weight: 2, arbitrary: fc.record({ kind: fc.constantFrom('flush' as const, 'restart' as const) }) },
)

/** The last event of each stream with visible events, in the order of positions. */
type Model = ReadonlyMap<string, { readonly revision: number; readonly position: number }>

test('all pages together list each stream once, whatever is appended, deleted or flushed meanwhile', async () => {
  await fc.assert(
    fc.property(
      fc.array(step, { minLength: 5, maxLength: 40, size: 'max' }),
      fc.array(fc.array(step, { maxLength: 4 }), { minLength: 10, maxLength: 10 }),
      fc.record({
        limit: fc.integer({ min: 1, max: 4 }),
        prefixes: fc.subarray(['a', 'ab', 'b', 'c', '']),
        order: fc.constantFrom('lastChange', 'name'),
      }),
      fc.record({
        tailBytesMax: fc.constantFrom(1, 600, 100_000),
        streamCacheMax: fc.constantFrom(1, 100),
        knownStreamsMax: fc.constantFrom(1, 100),
      }),
      fc.array(fc.nat(3), { minLength: 1, maxLength: 5 }),
      async (before, meanwhile, asked, machine, turns) => {
        const run = new Run(machine, turns)
        await run.open()
        for (const one of before) await run.step(one)
        const begun = run.model
        const touched = new Set<string>()
        const listed: StreamPage['streams'][number][] = []
        let cursor: string | undefined
        for (let page = 0; page === 0 || cursor !== undefined; page++) {
          const [during, ...after] = meanwhile[page] ?? []
          const reading = list(run.store, { ...asked, ...(cursor !== undefined && { cursor }) })
          if (during !== undefined && during.kind !== 'restart') await run.step(during)
          const { streams, cursor: next } = await reading
          for (const one of after) await run.step(one)
          // A stream that was deleted during the listing may or may not be in the list.
          for (const one of meanwhile[page] ?? []) if (one.kind === 'delete') touched.add(one.stream)
          // This concurrent append may have been applied before the listing began.
          if (page === 0 && during?.kind === 'append') touched.add(during.stream)
          listed.push(...streams)
          cursor = next
          expect(streams.length).toBeLessThanOrEqual(asked.limit)
        }
        const isAsked = ({ stream }: { readonly stream: string }): boolean =>
          asked.prefixes.length === 0 || asked.prefixes.some((prefix) => stream.startsWith(prefix))
        const isSure = ({ stream }: { readonly stream: string }): boolean => !touched.has(stream) && begun.has(stream)
        const expected = Array.from(begun, ([stream, place]) => ({ stream, ...place })).filter(isAsked)
        expect(new Set(listed.map(({ stream }) => stream)).size).toBe(listed.length)
        expect(listed.every(isAsked)).toBe(true)
        if (asked.order === 'lastChange') {
          const places = listed.map(({ stream, revision, position }) => ({ stream, revision, position }))
          expect(places.filter(isSure)).toEqual(expected.toReversed().filter(isSure))
          expect(listed.map(({ position }) => position)).toEqual(listed.map(({ position }) => position).toSorted((a, b) => b - a))
        } else {
          const found = listed.map(({ stream }) => stream)
          expect(found).toEqual(found.toSorted())
          expect(listed.filter(isSure).map(({ stream }) => stream)).toEqual(
            expected
              .filter(isSure)
              .map(({ stream }) => stream)
              .toSorted(),
          )
          for (const { stream, position } of listed) expect(position).toBeGreaterThanOrEqual(begun.get(stream)?.position ?? 1)
        }
      },
    ),
    { numRuns: 400 },
  )
}, 120_000)

class Run {
  readonly #machine: Machine
  readonly #turns: readonly number[]
  readonly #storage = memoryReadSideStorage()
  #node!: TestNode
  #last = new Map<string, { readonly revision: number; readonly position: number }>()

  constructor(machine: Machine, turns: readonly number[]) {
    this.#machine = machine
    this.#turns = turns
  }

  get store(): EventStore {
    return this.#node.store
  }

  get model(): Model {
    return new Map(this.#last)
  }

  async open(): Promise<void> {
    const slots = (await this.#node?.log.crash()) ?? []
    const readSide = oddReadSide(memoryReadSide({ storage: this.#storage }), this.#turns)
    this.#node = await openNode({ machine: { ...this.#machine, flushDelayMs: 1_000_000 }, readSide, slots })
  }

  async step(one: Step): Promise<void> {
    if (one.kind === 'restart') return this.open()
    if (one.kind === 'flush') return this.#node.machine.flush()
    const { stream } = one
    if (one.kind === 'delete') {
      if (this.#last.delete(stream)) await this.store.retention.delete(stream, {})
      return
    }
    const place = await append(this.store, stream)
    this.#last.delete(stream)
    this.#last.set(stream, place)
  }
}
