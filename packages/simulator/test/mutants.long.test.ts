/**
 * Tests that some of the planted faults are detected, and that an undetected fault is reported.
 */
import { availableParallelism } from 'node:os'
import { pendingFaults, isSound, resultText, runMutants, type KillerResult } from '@synod/simulator/mutants'
import { describe, expect, test } from 'vitest'

/**
 * These faults are detected quickly. They cover all layers, and all kinds of `killers` (the checks that must detect a
 * fault).
 */
const quickest = [
  'vote-not-persisted',
  'own-value-over-an-accepted-one',
  'no-op-over-an-accepted-value',
  'acknowledge-on-the-own-copy',
  'acknowledge-before-sync',
  'send-before-sync',
  'acknowledge-at-a-minority',
  'reads-what-is-not-decided',
  'stale-read',
  'applied-out-of-order',
  'repetition-executed',
  'cluster-unchecked',
  'hand-over-skips-one',
  'sealed-epoch-goes-on',
  'writes-split',
  'undecided-event-shown',
  'stale-acknowledgement-accepted',
  'reclaim-resurrects',
]

describe('the harness', () => {
  test('notices the quickest faults and the canary with each of their killers, and reports nothing in the unchanged product', async () => {
    const result = await runMutants({ names: quickest, lanes: Math.min(2, availableParallelism()) })
    console.log(resultText(result, pendingFaults))
    const missed = [
      ...result.tried.filter(({ trial }) => trial?.isKilled !== true),
      ...result.unchanged.filter(({ trial }) => trial?.isKilled !== false),
    ]
    expect(missed).toEqual([])
    expect(isSound(result)).toBe(true)
  }, 480_000)

  test.each([
    ['endless: the seed did not end', true],
    ['a title: Test timed out in 60000ms.', true],
    ['lost: c1.1', false],
  ])('says whether %j is only a time-out', (what, isLate) => {
    const tried: KillerResult = {
      fault: 'some-fault',
      killer: 'some',
      seconds: 1,
      trial: { isKilled: true, count: 1, unit: 'tests', what },
    }
    expect(resultText({ tried: [tried], unchanged: [], seconds: 1 }, []).includes('ONLY BY A TIME-OUT  some-fault')).toBe(isLate)
  })

  test('reports a fault that survives, one that cannot be tried, and a violation in the unchanged product', () => {
    const tried = (isKilled: boolean): KillerResult => ({
      fault: 'some-fault',
      killer: 'simulator, basic',
      seconds: 1,
      trial: { isKilled, count: 3, unit: 'seeds', what: '' },
    })
    const { fault: _, ...unchanged } = tried(false)
    const good = { tried: [tried(true)], unchanged: [unchanged], seconds: 1 }
    expect(isSound(good)).toBe(true)
    const survived = { ...good, tried: [tried(true), tried(false)] }
    expect(isSound(survived)).toBe(false)
    expect(resultText(survived, [])).toMatch(/^SURVIVOR {2}some-fault/m)
    const { trial: __, ...untried } = tried(true)
    expect(isSound({ ...good, tried: [{ ...untried, error: 'the fault itself is broken' }] })).toBe(false)
    const accused = {
      ...good,
      unchanged: [{ ...unchanged, trial: { isKilled: true, count: 3, unit: 'seeds' as const, what: 'lost: c1.1' } }],
    }
    expect(isSound(accused)).toBe(false)
    expect(resultText(accused, [])).toMatch(/^FALSE ALARM {2}the unchanged product/m)
  })
})
