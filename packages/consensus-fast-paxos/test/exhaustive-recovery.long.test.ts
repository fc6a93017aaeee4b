import { expect, test } from 'vitest'
import { classicAndFast } from '@synod/consensus/quorums'
import { searchRecovery } from './exhaustive-recovery.ts'

const names = (count: number): string[] => Array.from({ length: count }, (_, at) => `m${at}`)

test.each([1, 2, 3, 4])('bug 24: with %i members, one fast and two classic rounds never choose two values', (count) => {
  const { states, violation } = searchRecovery(count)
  expect(violation).toBeUndefined()
  expect(states).toBeGreaterThan([0, 50, 500, 20_000, 100_000][count]!)
})

/** Set SYNOD_FAST_PAXOS_LONG=1 to add a second classic round. This has 4,251,780 states and takes minutes. */
test('bug 24: with five members, one fast and one classic round never choose two values', () => {
  const isLong = process.env['SYNOD_FAST_PAXOS_LONG'] !== undefined
  const { states, violation } = searchRecovery(5, isLong ? {} : { classicRounds: [2] })
  expect(violation).toBeUndefined()
  expect(states).toBeGreaterThan(5_000)
}, 1_200_000)

test('bug 24: the search finds a violation if recovery ignores earlier votes', () => {
  const isFreeTooSoon = { recover: () => undefined }
  expect(searchRecovery(3, isFreeTooSoon).violation).toBeDefined()
  expect(searchRecovery(4, isFreeTooSoon).violation).toBeDefined()
})

test.each([
  [3, 2],
  [4, 2],
])('bug 23: with %i members, fast quorums of %i allow two values to be chosen', (count, size) => {
  const quorums = classicAndFast(names(count), Math.floor(count / 2) + 1, size)
  expect(searchRecovery(count, { quorums }).violation).toBeDefined()
})
