import { describe, expect, test } from 'vitest'
import * as fc from 'fast-check'
import {
  bySize,
  checkIntersection,
  classicAndFast,
  majority,
  majorityAndFast,
  QuorumError,
  type FastQuorums,
  type Quorums,
} from '@synod/consensus/quorums'

const names = (count: number): string[] => Array.from({ length: count }, (_, at) => `n${at}`)

/** Returns all subsets. This is slow but obviously correct. */
function subsets(members: readonly string[]): Set<string>[] {
  return members.reduce<Set<string>[]>((all, member) => [...all, ...all.map((set) => new Set([...set, member]))], [new Set()])
}

/** Checks the definition: every phase-1 quorum has a common member with every phase-2 quorum. */
function meets(quorums: Quorums): boolean {
  const all = subsets(quorums.members)
  return all
    .filter((first) => quorums.phase1(first))
    .every((first) => all.filter((second) => quorums.phase2(second)).every((second) => [...first].some((node) => second.has(node))))
}

function isAccepted(quorums: Quorums): boolean {
  try {
    quorums.check()
    return true
  } catch (error) {
    if (error instanceof QuorumError) return false
    throw error
  }
}

test.each([1, 2, 3, 4, 5, 6, 7])('majorities of %i members intersect, and one node fewer is not a quorum', (count) => {
  const quorums = majority(names(count))
  quorums.check()
  expect(meets(quorums)).toBe(true)
  const size = Math.floor(count / 2) + 1
  expect(quorums.phase1(new Set(names(size)))).toBe(true)
  expect(quorums.phase2(new Set(names(size)))).toBe(true)
  expect(quorums.phase1(new Set(names(size - 1)))).toBe(false)
  expect(quorums.phase2(new Set(names(size - 1)))).toBe(false)
})

describe('by size', () => {
  const cases = [1, 2, 3, 4, 5, 6].flatMap((count) =>
    Array.from({ length: count }, (_, first) =>
      Array.from({ length: count }, (_unused, second) => [count, first + 1, second + 1] as const),
    ).flat(),
  )

  test.each(cases)('with %i members, quorums of %i and %i are accepted exactly if they must intersect', (count, first, second) => {
    const quorums = bySize(names(count), first, second)
    expect(isAccepted(quorums)).toBe(meets(quorums))
    expect(isAccepted(quorums)).toBe(first + second > count)
  })

  test('empty and unreachable quorums are refused, and so is a fractional size that is too small', () => {
    expect(() => bySize(names(3), 0, 3).check()).toThrow(QuorumError)
    expect(() => bySize(names(3), 3, 0).check()).toThrow(QuorumError)
    expect(() => bySize(names(3), 4, 2).check()).toThrow(QuorumError)
    expect(() => bySize(names(3), 2, 4).check()).toThrow(QuorumError)
    expect(() => bySize(names(4), 1.5, 2).check()).toThrow(QuorumError)
  })

  test('non-members do not count', () => {
    const quorums = majority(['a', 'b', 'c'])
    expect(quorums.phase1(new Set(['a', 'x', 'y', 'z']))).toBe(false)
    expect(quorums.phase1(new Set(['a', 'b']))).toBe(true)
  })
})

test('any upward-closed sets are accepted exactly if they intersect', async () => {
  const families = fc.integer({ min: 1, max: 5 }).chain((count) => {
    const family = fc.array(fc.subarray(names(count), { minLength: 1 }), { minLength: 1, maxLength: 4 })
    return fc.tuple(fc.constant(names(count)), family, family)
  })
  await fc.assert(
    fc.property(families, ([members, first, second]) => {
      const holds = (family: readonly (readonly string[])[]) => (nodes: ReadonlySet<string>) =>
        family.some((quorum) => quorum.every((node) => nodes.has(node)))
      const quorums: Quorums = { members, phase1: holds(first), phase2: holds(second), check: () => checkIntersection(quorums) }
      expect(isAccepted(quorums)).toBe(meets(quorums))
    }),
    { numRuns: 300 },
  )
})

test('duplicate members, no members and too many members are refused', () => {
  expect(() => majority(['a', 'b', 'a']).check()).toThrow(/twice/)
  expect(() => majority([]).check()).toThrow(QuorumError)
  expect(() => majority(names(16)).check()).toThrow(/15/)
  expect(() => majority(names(15)).check()).not.toThrow()
})

describe('fast quorums (bug 23)', () => {
  /**
   * Checks the definition: every classic quorum has a common member with every other classic quorum, and with the
   * intersection of any two fast quorums.
   */
  const fastMeets = (quorums: FastQuorums): boolean => {
    const all = subsets(quorums.members)
    const fast = all.filter((nodes) => quorums.fast(nodes))
    const shared = fast.flatMap((one) => fast.map((other) => [...one].filter((node) => other.has(node))))
    const classic = all.filter((nodes) => quorums.phase1(nodes))
    return meets(quorums) && fast.length > 0 && classic.every((nodes) => shared.every((both) => both.some((node) => nodes.has(node))))
  }

  test.each([
    [1, 1],
    [2, 2],
    [3, 3],
    [4, 3],
    [5, 4],
    [6, 5],
    [7, 6],
  ])('with %i members, %i are a fast quorum, and one less is refused', (count, size) => {
    const quorums = majorityAndFast(names(count))
    quorums.check()
    expect(quorums.fast(new Set(names(size)))).toBe(true)
    expect(quorums.fast(new Set(names(size - 1)))).toBe(false)
    expect(() => classicAndFast(names(count), Math.floor(count / 2) + 1, size - 1).check()).toThrow(QuorumError)
  })

  test.each([2, 3, 5, 6, 7, 9, 10, 11, 13])('fast quorums of three quarters of %i, rounded down, are refused', (count) => {
    expect(() => classicAndFast(names(count), Math.floor(count / 2) + 1, Math.floor((3 * count) / 4)).check()).toThrow(QuorumError)
  })

  const cases = [1, 2, 3, 4, 5].flatMap((count) =>
    Array.from({ length: count ** 2 }, (_, at) => [count, Math.floor(at / count) + 1, (at % count) + 1] as const),
  )
  test.each(cases)(
    'with %i members, classic quorums of %i and fast ones of %i are accepted exactly if they intersect',
    (count, classic, fast) => {
      const quorums = classicAndFast(names(count), classic, fast)
      expect(isAccepted(quorums)).toBe(fastMeets(quorums))
      expect(isAccepted(quorums)).toBe(2 * classic > count && classic + 2 * fast > 2 * count)
    },
  )

  test('the largest possible number of members can be checked', () => {
    expect(() => majorityAndFast(names(15)).check()).not.toThrow()
  })
})
