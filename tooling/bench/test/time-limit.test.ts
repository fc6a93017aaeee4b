import { expect, test } from 'vitest'
import { timeLimit } from '../src/time-limit.ts'

test('the time limit leaves room for all rounds that --rounds asks for', () => {
  const compared = { rounds: 1000, roundMilliseconds: 750, loads: [1, 256] }
  // Two clusters take turns at two loads, so there are 4,000 rounds.
  expect(timeLimit({ isQuick: true, comparesProtocols: false, memoryMilliseconds: 0, compared })).toBeGreaterThan(4000 * 750)
})
