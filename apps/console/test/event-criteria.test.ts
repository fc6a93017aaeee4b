import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { formatList, linkToEvents, parseEventCriteria, parseList } from '../src/events/event-criteria.ts'
import { parseRoute } from '../src/route.ts'

const everything = { types: [], tags: [], prefixes: [], categories: [], text: '' }
const names = fc.uniqueArray(fc.string({ minLength: 1, unit: 'grapheme' }))

test('a link preserves the criteria that select the events', async () => {
  const anyCriteria = fc.record({
    types: names,
    tags: names,
    prefixes: names,
    categories: names,
    text: fc.string(),
    before: fc.bigInt({ min: 0n, max: 10n ** 15n - 1n }),
  })
  await fc.assert(
    fc.property(anyCriteria, (criteria) => {
      expect(parseEventCriteria(parseRoute(linkToEvents(criteria)))).toEqual(criteria)
    }),
  )
  const stream = 'a/b?c#d %41'
  expect(parseEventCriteria(parseRoute(linkToEvents({ stream })))).toEqual({ ...everything, stream })
})

test('a list of values can be edited as text', async () => {
  const values = fc.oneof(names, fc.uniqueArray(fc.string({ minLength: 1, unit: fc.constantFrom('a', '"', ',', ' ') })))
  await fc.assert(
    fc.property(values, (all) => {
      expect(parseList(formatList(all))).toEqual(all)
    }),
  )
  expect(parseList(' OrderPlaced , OrderPaid,, "a, b" ,OrderPaid')).toEqual(['OrderPlaced', 'OrderPaid', 'a, b'])
  expect(parseList('size:27", title:"Emma", "a, ""b"""')).toEqual(['size:27"', 'title:"Emma"', 'a, "b"'])
})

test('a mistyped address shows all events', () => {
  expect(parseEventCriteria(parseRoute('#/events?before=soon&position=1'))).toEqual(everything)
  expect(parseRoute('#/streams/100%')).toMatchObject({ path: ['streams', '100%'] })
})
