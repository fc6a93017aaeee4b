import { firstWhere } from '@synod/codec'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'

test('finds what a linear search finds', async () => {
  const ascending = fc.array(fc.nat(20), { maxLength: 20 }).map((numbers) => numbers.toSorted((a, b) => a - b))
  await fc.assert(
    fc.property(ascending, fc.nat(22), fc.nat(20), (numbers, wanted, low) => {
      const from = Math.min(low, numbers.length)
      const at = numbers.findIndex((number, index) => index >= from && number >= wanted)
      expect(firstWhere(from, numbers.length, (index) => numbers[index]! >= wanted)).toBe(at < 0 ? numbers.length : at)
    }),
  )
})
