import { drawRandom, seededIntegers, seededRandom } from '@synod/codec'
import { expect, test } from 'vitest'

test('a seed always gives the same numbers, because simulator seeds and transcripts depend on them', () => {
  const random = seededRandom('a seed')
  expect([random(), random(), random()]).toMatchInlineSnapshot(`
    [
      0.11113453889265656,
      0.926036563469097,
      0.26913130935281515,
    ]
  `)
  const state = { state: 7 }
  expect([drawRandom(state), drawRandom(state)]).toMatchInlineSnapshot(`
    [
      0.011704753153026104,
      0.06195825757458806,
    ]
  `)
  const copy = { ...state }
  expect(drawRandom(copy)).toBe(drawRandom(state))
})

test('seeded integers cover their whole range, and stay inside it', () => {
  const random = seededIntegers(1)
  expect(new Set(Array.from({ length: 200 }, () => random(6)))).toEqual(new Set([0, 1, 2, 3, 4, 5]))
})
