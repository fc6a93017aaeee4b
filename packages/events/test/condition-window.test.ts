/** Compares `ConditionWindow` with a linear search of a list. */
import * as fc from 'fast-check'
import { expect, onTestFinished, test, vi } from 'vitest'
import { ConditionWindow } from '../src/append/condition-window.ts'

const shortHash = fc.integer({ min: 0xffff_fff0, max: 0xffff_ffff })
const shortHashes = fc.uniqueArray(shortHash, { minLength: 1, maxLength: 5 })
const item = fc.record({ types: fc.uniqueArray(shortHash, { maxLength: 2 }), tags: fc.uniqueArray(shortHash, { maxLength: 2 }) })

test('finds the same matches as a list, also after it grew or was restarted', async () => {
  await fc.assert(
    fc.property(
      fc.constantFrom(1, 3, 700),
      fc.nat(1000),
      fc.constantFrom(0, 2 ** 31 - 1000, 2 ** 32 - 1000, 2 ** 52 - 1000),
      fc.array(shortHashes, { minLength: 1, maxLength: 900, size: 'max' }),
      fc.array(fc.record({ items: fc.array(item, { minLength: 1, maxLength: 3 }), after: fc.nat(2000) }), { minLength: 20, maxLength: 20 }),
      (positionsMax, offset, base, events, conditions) => {
        const before = base + offset
        const window = new ConditionWindow(positionsMax)
        window.restart(7)
        window.add(1)
        window.endEvent()
        window.restart(before + 1)
        for (const event of events) {
          for (const one of event) window.add(one)
          window.endEvent()
          expect(Array.from({ length: window.newestShortHashes }, (_, at) => window.newestShortHash(at))).toEqual(event)
        }
        const head = before + events.length
        for (const { items, after: drawn } of conditions) {
          const after = Math.min(head, base + drawn)
          const isHeld = after >= Math.max(before, head - positionsMax)
          const isMatched = events
            .slice(Math.max(0, after - before))
            .some((event) =>
              items.some(
                ({ types, tags }) =>
                  tags.every((tag) => event.includes(tag)) && (types.length === 0 || types.some((type) => event.includes(type))),
              ),
            )
          expect(window.mayMatch(items, after)).toBe(!isHeld || isMatched)
        }
      },
    ),
    { numRuns: 100 },
  )
})

test('does not compare a large condition with very many events', () => {
  const window = new ConditionWindow(65_536)
  for (let event = 0; event < 65_536; event++) {
    window.add(1)
    window.add(2)
    window.endEvent()
  }
  const itemsOf = (count: number) => Array.from({ length: count }, (_, at) => ({ types: [3], tags: [4 + at] }))
  expect(window.mayMatch(itemsOf(1), 0)).toBe(false)
  expect(window.mayMatch(itemsOf(64), 0)).toBe(true)
  expect(window.mayMatch(itemsOf(64), 60_000)).toBe(false)
})

test.each([
  ['that no event has', { types: [], tags: [4, 5] }],
  ['that many events have, but never together', { types: [], tags: [2, 3] }],
  ['that many events have, but never with the type', { types: [1], tags: [3] }],
])('does not visit each event to check tags %s', (_, wanted) => {
  // The window keeps its short hashes in Uint32Arrays, so the number of reads from such arrays is a measure of its
  // work.
  let reads = 0
  onTestFinished(() => void vi.unstubAllGlobals())
  vi.stubGlobal(
    'Uint32Array',
    new Proxy(Uint32Array, {
      construct: (Original, [length]: [number]) =>
        new Proxy(new Original(length), {
          get(array, key): unknown {
            if (key !== 'length') reads++
            return Reflect.get(array, key)
          },
        }),
    }),
  )
  const events = 512 // With more events, the arrays would grow, which a proxy does not support.
  const window = new ConditionWindow(65_536)
  for (let event = 0; event < events; event++) {
    window.add(event % 2 === 0 ? 1 : 6)
    window.add(event % 2 === 0 ? 2 : 3)
    window.endEvent()
  }
  reads = 0
  expect(window.mayMatch([wanted], 0)).toBe(false)
  expect(reads).toBeLessThan(events / 2)
})
