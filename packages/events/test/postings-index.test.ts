/**
 * Compares the postings index with a linear search of lists. Also checks that a term is the same whether it is computed
 * from bytes or from text.
 */
import { setImmediate } from 'node:timers/promises'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { categoryOf, drawUuid, encodeRecord, recordTagsAt } from '@synod/event-record'
import { termOf, type ReadSide, type Term } from '@synod/events'
import { memoryReadSide } from '@synod/events/memory'
import { ConditionWindow } from '../src/append/condition-window.ts'
import { PostingsIndex } from '../src/read-side/postings-index.ts'
import { StreamState } from '../src/machine/stream-state.ts'
import { termOfBytes } from '../src/read-side/terms.ts'

const long = 'x'.repeat(70)
const step = fc.oneof(
  {
    weight: 5,
    arbitrary: fc.record({
      stream: fc.nat(5),
      type: fc.constantFrom('A', 'B', long),
      tags: fc.array(fc.constantFrom('A', 't', 'ü', long), { maxLength: 4 }),
    }),
  },
  /** Flushes this many events, while others are added. */
  { weight: 1, arbitrary: fc.record({ flush: fc.nat(20), during: fc.nat(3) }) },
)

test('every added posting is either flushed or in memory, exactly once', async () => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 80, size: 'max' }), async (steps) => {
      const index = new PostingsIndex(memoryReadSide(), new ConditionWindow(5), 100)
      // Each stream remembers where the postings of its category are. To test this, several streams share a category.
      const streams = Array.from({ length: 6 }, (_, at) => new StreamState(`s${at % 2}-${at}`))
      const added: { readonly position: number; readonly terms: ReadonlySet<Term> }[] = []
      const flushed = new Map<Term, number[]>()
      let done = 0
      const add = (stream: StreamState, type: string, tags: readonly string[]): void => {
        const record = encodeRecord({ type, data: Uint8Array.of(1), tags }, drawUuid(), 0)
        const position = added.length + 1
        index.addEvent(position, stream, record, recordTagsAt(record))
        added.push({
          position,
          terms: new Set([termOf('type', type), termOf('category', categoryOf(stream.name)), ...tags.map((tag) => termOf('tag', tag))]),
        })
      }
      for (const one of steps) {
        if (!('flush' in one)) {
          add(streams[one.stream]!, one.type, one.tags)
          continue
        }
        const to = Math.min(added.length, done + one.flush)
        const batch = index.between(done + 1, to)
        expect(new Set(batch.map(({ term }) => term)).size).toBe(batch.length)
        for (let left = one.during; left > 0; left--) add(streams[left]!, 'B', ['t'])
        for (const { term, positions } of batch) flushed.set(term, [...(flushed.get(term) ?? []), ...positions])
        index.flushed(to)
        done = to
      }
      for (const term of new Set(added.flatMap(({ terms }) => [...terms]))) {
        const positions = added.filter(({ terms }) => terms.has(term)).map(({ position }) => position)
        expect(flushed.get(term) ?? []).toEqual(positions.filter((position) => position <= done))
        const above = { term, from: done + 1, to: added.length, backward: false, limit: added.length + 1 }
        expect(await index.findAll([above])).toEqual([positions.filter((position) => position > done)])
      }
    }),
    { numRuns: 300 },
  )
})

test('bytes and text have the same term', async () => {
  await fc.assert(
    fc.property(
      fc.string({ unit: 'binary', maxLength: 40 }),
      fc.constantFrom('type' as const, 'category' as const, 'tag' as const),
      fc.nat(5),
      (text, kind, offset) => {
        const bytes = Buffer.from(text)
        const within = Buffer.concat([Buffer.alloc(offset), bytes, Buffer.alloc(3)])
        expect(termOfBytes(kind, within, offset, bytes.length)).toBe(termOf(kind, text))
      },
    ),
  )
  const large = 'y'.repeat(10_000)
  expect(termOfBytes('tag', Buffer.from(large), 0, large.length)).toBe(termOf('tag', large))
  // The first 16 bytes of the SHA-256 of the bytes 01 41. Terms are stored in read sides, so this value must never
  // change.
  expect(Buffer.from(termOf('type', 'A'), 'latin1').toString('hex')).toBe('acfa6b0e008d0208f16026b4d17a4c07')
})

test('lookups that arrive while two calls to the read side are running share the next call', async () => {
  const gate = Promise.withResolvers<void>()
  const calls: number[] = []
  const postingsOf: ReadSide['postingsOf'] = async (questions) => {
    calls.push(questions.length)
    await gate.promise
    return questions.map(() => [])
  }
  const terms: ReadSide['terms'] = async (after) => [termOf('tag', 't')].filter((term) => term > after)
  const index = new PostingsIndex({ postingsOf, terms } as ReadSide, new ConditionWindow(5), 100)
  index.restart(10)
  const answers: Promise<unknown>[] = []
  for (let turn = 0; turn < 6; turn++) {
    answers.push(index.findAll([{ term: termOf('tag', 't'), from: 1, to: 10, backward: false, limit: 1 }]))
    await setImmediate()
  }
  gate.resolve()
  expect(await Promise.all(answers)).toEqual(answers.map(() => [[]]))
  expect(calls).toEqual([1, 1, 4])
})

test('a lookup copies no more positions from memory than it needs', async () => {
  const index = new PostingsIndex(memoryReadSide(), new ConditionWindow(5), 100)
  const record = encodeRecord({ type: 'A', data: Uint8Array.of(1) }, drawUuid(), 0)
  for (let position = 1; position <= 9; position++) index.addEvent(position, new StreamState('s'), record, recordTagsAt(record))
  const questions = [false, true].map((backward) => ({ term: termOf('type', 'A'), from: 2, to: 8, backward, limit: 2 }))
  expect(await index.findAll(questions)).toEqual([
    [2, 3],
    [8, 7],
  ])
})
