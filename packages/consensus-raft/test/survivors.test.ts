import { ByteWriter } from '@synod/codec'
import { protocol } from '@synod/consensus-raft'
import { expect, test } from 'vitest'

const { survivors } = protocol({})

/** Returns the log of a survivor, with entries of these terms, starting at index 1. */
const log = (...terms: readonly number[]) =>
  terms.map((term, at) => ({
    index: at + 1,
    header: new ByteWriter()
      .u8(1)
      .u53(term)
      .u53(terms[at - 1] ?? 0)
      .finish(),
  }))

test('a forced end continues with the log that has the highest last term, or the longest one if there is a tie', () => {
  const stored = new Map([
    ['n1', log(1, 1, 1, 1)],
    ['n2', log(1, 2)],
    ['n3', log(1, 2, 2)],
  ])
  expect(survivors?.mayBeChosen({ voters: ['n1', 'n2', 'n3', 'n4', 'n5'], decided: { index: 0 }, stored })).toEqual(
    [1, 2, 3].map((index) => ({ node: 'n3', index })),
  )
})
