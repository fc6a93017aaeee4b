import { expect, test } from 'vitest'
import { encodeHeader } from '../src/entry-header.ts'
import { survivors } from '../src/survivors.ts'

test('a forced end keeps the entries of a smaller group only if they may have been acknowledged', () => {
  const log = (...chains: number[]) =>
    chains.map((fill, at) => {
      const chain = new Uint8Array(16).fill(fill)
      return { index: at + 1, header: encodeHeader({ sequence: at + 1, readFrom: at + 1, digest: chain, chain }) }
    })
  const stored = new Map(Object.entries({ a: log(1, 2, 3), b: log(1, 4), c: log(1, 4) }))
  const kept = (...voters: string[]) =>
    survivors.mayBeChosen({ voters, decided: { index: 0 }, stored }).map((held) => `${held?.node}${held?.index}`)
  expect(kept('a', 'b', 'c')).toEqual(['a1', 'b2'])
  expect(kept('a', 'b', 'c', 'd', 'e')).toEqual(['a1', 'b2', 'a2', 'a3'])
})
