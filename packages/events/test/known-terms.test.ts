/** Tests that the Bloom filter of terms (known-terms.ts) saves queries, and never rules out a term that an event has. */
import { setImmediate } from 'node:timers/promises'
import { describe, expect, test, vi } from 'vitest'
import { ReadSideError, termOf, type Term } from '@synod/events'
import { memoryReadSide, memoryReadSideStorage } from '@synod/events/memory'
import { KnownTerms } from '../src/read-side/known-terms.ts'
import { appendEvents, event, openNode, toRequest, type TestNode } from './node.ts'

const tags = (prefix: string, count: number): Term[] => Array.from({ length: count }, (_, at) => termOf('tag', `${prefix}${at}`))
const stored = tags('stored', 1000).sort()
const unused = tags('unused', 1000)
const pageTerms = 100

/** Returns a filter of the terms in `sorted`, and the function that serves their pages. */
function filterOfStored(termsMax: number, sorted: readonly Term[] = stored) {
  const terms = vi.fn(async (after: string): Promise<readonly Term[]> => sorted.filter((term) => term > after).slice(0, pageTerms))
  const known = new KnownTerms({ terms }, termsMax)
  return { known, terms, ruledOut: (among: readonly Term[]) => among.filter((term) => !known.mayHave(term)) }
}

describe('the filter', () => {
  test('loads nothing before the first lookup', async () => {
    const { known, terms } = filterOfStored(1000)
    known.add(stored[0]!)
    await setImmediate()
    expect(terms).not.toHaveBeenCalled()
  })

  test('rules out no stored term, while it is loading or afterwards', async () => {
    const { terms, ruledOut } = filterOfStored(10_000)
    do {
      expect(ruledOut(stored)).toEqual([])
      await Promise.resolve()
    } while (terms.mock.calls.length <= stored.length / pageTerms)
    await setImmediate()
    expect(ruledOut(stored)).toEqual([])
    expect(ruledOut(unused)).toEqual(unused)
  })

  test('rules out about 97.6 % of the unused terms when it is full', async () => {
    const { ruledOut } = filterOfStored(stored.length)
    ruledOut(unused)
    await setImmediate()
    expect(ruledOut(tags('unused', 20_000)).length / 20_000).toBeCloseTo(0.976, 2)
  })

  test('keeps a term that is flushed while its page is being read', async () => {
    const { known, ruledOut } = filterOfStored(10_000)
    const first = unused.toSorted()[0]!
    expect(first < stored[pageTerms - 1]!).toBe(true)
    known.mayHave(first)
    known.add(first)
    await setImmediate()
    expect(ruledOut(unused)).toEqual(unused.filter((term) => term !== first))
  })

  test('stops loading at its limit, and then rules out terms only in the loaded range', async () => {
    const { terms, ruledOut } = filterOfStored(250)
    ruledOut(unused)
    await setImmediate()
    expect(ruledOut(stored)).toEqual([])
    expect(ruledOut(unused).length).toBeGreaterThan(200)
    expect(ruledOut(unused).filter((term) => term > stored[299]!)).toEqual([])
    expect(terms).toHaveBeenCalledTimes(3)
  })

  test('stays useful and rules out no stored term while the store grows to ten times its limit', async () => {
    const growing: Term[] = []
    const { known, ruledOut } = filterOfStored(1000, growing)
    for (let flush = 0; flush < 100; flush++) {
      const flushed = tags(`flush ${flush} `, 100)
      growing.push(...flushed)
      growing.sort()
      for (const term of flushed) known.add(term)
      expect(ruledOut(growing)).toEqual([])
      await setImmediate()
      expect(ruledOut(growing)).toEqual([])
    }
    // A filter that had taken all 10,000 terms would rule out less than 3 %.
    expect(ruledOut(unused).length / unused.length).toBeGreaterThan(0.1)
  })

  test('rules out no stored term if flushes overfill it while a page is being read', async () => {
    const { known, terms, ruledOut } = filterOfStored(250)
    const page = Promise.withResolvers<readonly Term[]>()
    terms.mockReturnValueOnce(page.promise)
    known.mayHave(unused[0]!)
    const flushed = tags('flushed', 1000)
    for (const term of flushed) known.add(term)
    known.mayHave(unused[0]!)
    page.resolve(stored.slice(0, pageTerms))
    await setImmediate()
    expect(ruledOut([...stored, ...flushed])).toEqual([])
  })

  test('counts a term only once, however often it is flushed', async () => {
    const { known, ruledOut } = filterOfStored(10_000)
    ruledOut(unused)
    await setImmediate()
    for (let flush = 0; flush < 30; flush++) for (const term of stored) known.add(term)
    expect(known.counters()).toMatchObject({ knownTerms: stored.length })
  })

  test.each(['unavailable', 'damaged'] as const)('keeps a term that is flushed after the second page has failed as %s', async (code) => {
    const { known, terms, ruledOut } = filterOfStored(10_000)
    terms.mockResolvedValueOnce(stored.slice(0, pageTerms)).mockRejectedValueOnce(new ReadSideError(code, 'planted by the test'))
    const first = unused.toSorted()[0]!
    known.mayHave(first)
    await setImmediate()
    known.add(first)
    const inFirstPage = unused.filter((term) => term < stored[pageTerms - 1]!)
    expect(ruledOut(inFirstPage)).toEqual(inFirstPage.filter((term) => term !== first))
  })

  test.each([
    ['unavailable', 'the next lookup resumes the loading', unused],
    ['damaged', 'the loading ends', []],
  ] as const)('rules out no stored term if a page fails as %s, and %s', async (code, _outcome, expected) => {
    const { known, terms, ruledOut } = filterOfStored(10_000)
    terms.mockRejectedValueOnce(new ReadSideError(code, 'planted by the test'))
    known.mayHave(unused[0]!)
    await setImmediate()
    expect(terms).toHaveBeenCalledTimes(1)
    expect(known.counters()).toMatchObject({ knownTermsLoadsFailed: 1 })
    expect(ruledOut(stored)).toEqual([])
    await setImmediate()
    expect(ruledOut(stored)).toEqual([])
    expect(ruledOut(unused)).toEqual(expected)
  })
})

describe('a store', () => {
  /** Appends an event with the tag, on the condition that no event has that tag yet. */
  const reserve = ({ store }: TestNode, tag: string): Promise<unknown> =>
    store.append(
      toRequest({
        writes: [{ stream: 'names', events: [event('Reserved', 0, { tags: [tag] })] }],
        condition: { failIfEventsMatch: { items: [{ tags: [tag] }] } },
      }),
    )

  /** Opens a node whose read side already has an event with the tag `old`. No lookup has run on this node yet. */
  async function restarted() {
    const storage = memoryReadSideStorage()
    const before = await openNode({ storage })
    await appendEvents(before.store, { stream: 'names', events: [event('Reserved', 0, { tags: ['old'] })] })
    await before.machine.flush()
    const readSide = memoryReadSide({ storage })
    const postingsOf = vi.spyOn(readSide, 'postingsOf')
    return { node: await openNode({ readSide, storage, machine: { flushDelayMs: 1_000_000 } }), postingsOf }
  }

  test('does not ask the read side about an unused tag, for a condition or for a read', async () => {
    const { node, postingsOf } = await restarted()
    await reserve(node, 'first')
    await setImmediate() // the terms are loaded in the background
    postingsOf.mockClear()
    await reserve(node, 'second')
    expect(await node.store.query({ filter: { items: [{ tags: ['third'] }] }, limit: 1, consistency: 'local' })).toMatchObject({
      events: [],
    })
    expect(postingsOf).not.toHaveBeenCalled()
  })

  test('finds a tag that was used before the node started, whether or not the terms have been loaded', async () => {
    const { node } = await restarted()
    await expect(reserve(node, 'old')).rejects.toMatchObject({ code: 'condition_failed', position: 1 })
    await setImmediate()
    await expect(reserve(node, 'old')).rejects.toMatchObject({ code: 'condition_failed', position: 1 })
  })

  test('finds a tag that was first used after the terms were loaded, before and after its flush', async () => {
    const { node } = await restarted()
    await reserve(node, 'new')
    await setImmediate()
    await expect(reserve(node, 'new')).rejects.toMatchObject({ code: 'condition_failed', position: 2 })
    await node.machine.flush()
    await expect(reserve(node, 'new')).rejects.toMatchObject({ code: 'condition_failed', position: 2 })
  })

  test('still searches for a condition if only some of its items name an unused tag', async () => {
    const { node } = await restarted()
    await reserve(node, 'first')
    await setImmediate()
    for (const item of [{ tags: ['old'] }, { types: ['Reserved'] }, {}]) {
      const condition = { failIfEventsMatch: { items: [{ tags: ['unused'] }, item] } }
      const append = node.store.append(toRequest({ writes: [{ stream: 's', events: [event('A')] }], condition }))
      await expect(append).rejects.toMatchObject({ code: 'condition_failed' })
    }
  })
})
