/** Compares `ConditionWindow` with a linear search of a list. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { ConditionWindow } from '../src/append/condition-window.ts'

const mark = fc.integer({ min: 0xffff_fff0, max: 0xffff_ffff })
const marks = fc.uniqueArray(mark, { minLength: 1, maxLength: 5 })
const item = fc.record({ types: fc.uniqueArray(mark, { maxLength: 2 }), tags: fc.uniqueArray(mark, { maxLength: 2 }) })

test('finds the same matches as a list, also after it grew or was restarted', () => {
  fc.assert(
    fc.property(
      fc.constantFrom(1, 3, 700),
      fc.nat(1000),
      fc.array(marks, { minLength: 1, maxLength: 900, size: 'max' }),
      fc.array(fc.record({ items: fc.array(item, { minLength: 1, maxLength: 3 }), after: fc.nat(2000) }), { minLength: 20, maxLength: 20 }),
      (positionsMax, before, events, conditions) => {
        const window = new ConditionWindow(positionsMax)
        window.restart(7)
        window.add(1)
        window.endEvent()
        window.restart(before + 1)
        for (const event of events) {
          for (const one of event) window.add(one)
          window.endEvent()
          expect(Array.from({ length: window.newestMarks }, (_, at) => window.newestMark(at))).toEqual(event)
        }
        const head = before + events.length
        for (const { items, after: drawn } of conditions) {
          const after = Math.min(head, drawn)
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
