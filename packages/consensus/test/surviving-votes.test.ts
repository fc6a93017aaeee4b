import { highestVote, survivingVotes } from '@synod/consensus/core-parts'
import { expect, test } from 'vitest'
import { noBallot } from '../src/core-parts/ballot.ts'
import { encodeSlotHeader } from '../src/core-parts/slot-header.ts'

test('all slots survive, even if the survivor has stored far more than it has applied', () => {
  const voters = ['a', 'b', 'c']
  const header = encodeSlotHeader({ promised: noBallot, accepted: noBallot, decided: true }, voters)
  const stored = new Map([['a', Array.from({ length: 150_000 }, (_, at) => ({ index: at + 1, header }))]])
  const chosen = survivingVotes((votes) => [highestVote(votes)]).mayBeChosen({ voters, decided: { index: 0 }, stored })
  expect([chosen.length, chosen.at(-1)]).toEqual([150_000, { node: 'a', index: 150_000 }])
})
