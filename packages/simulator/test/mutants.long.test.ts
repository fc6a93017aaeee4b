/**
 * Tests that every planted fault still applies to the current code, that some of the faults are detected, and that an
 * undetected fault is reported.
 */
import { readFileSync } from 'node:fs'
import { stripTypeScriptTypes } from 'node:module'
import { availableParallelism } from 'node:os'
import {
  canaries,
  faults,
  faultsNotYet,
  isSound,
  patchedText,
  PatchError,
  resultText,
  runMutants,
  type Tried,
} from '@synod/simulator/mutants'
import { describe, expect, test } from 'vitest'

const root = new URL('../../../', import.meta.url)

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

describe('the list', () => {
  test('has not shrunk, has no name twice, and has patches and killers for each fault that can be planted', () => {
    expect(faults.length).toBeGreaterThanOrEqual(22)
    expect(faults.length + faultsNotYet.length).toBeGreaterThanOrEqual(30)
    const names = [...faults, ...canaries, ...faultsNotYet].map(({ name }) => name)
    expect(new Set(names).size).toBe(names.length)
    for (const { patches, killers } of [...faults, ...canaries]) expect(Math.min(patches.length, killers.length)).toBeGreaterThan(0)
  })

  test('each patch fits the current source, and the result can be parsed', () => {
    const misfits: string[] = []
    for (const { name, patches } of [...faults, ...canaries]) {
      for (const file of new Set(patches.map((patch) => patch.file))) {
        try {
          stripTypeScriptTypes(patchedText(file, readFileSync(new URL(file, root), 'utf8'), patches))
        } catch (error) {
          misfits.push(`${name}: ${String(error)}`)
        }
      }
    }
    expect(misfits).toEqual([])
  })

  test('stands in docs/planted-faults.md, which lists nothing else', () => {
    const page = readFileSync(new URL('docs/planted-faults.md', root), 'utf8')
    const named = [...page.matchAll(/^\| `([a-z0-9-]+)` \|/gm)].map(([, name]) => name)
    expect(new Set(named)).toEqual(new Set([...faults, ...faultsNotYet].map(({ name }) => name)))
    expect(named).toHaveLength(faults.length + faultsNotYet.length)
  })
})

describe('a patch', () => {
  const patch = { file: 'a.ts', find: 'x > y', replace: 'x >= y' }

  test('replaces its text in its file', () => {
    expect(patchedText('a.ts', 'if (x > y) z()', [patch])).toBe('if (x >= y) z()')
    expect(patchedText('b.ts', 'if (x > y) z()', [patch])).toBe('if (x > y) z()')
  })

  test('fits its code regardless of formatting', () => {
    const call = { file: 'a.ts', find: 'emit({ kind, entry })', replace: 'emit({ kind })' }
    expect(patchedText('a.ts', 'this.emit({\n  kind,\n  entry,\n})', [call])).toBe('this.emit({ kind })')
    expect(() => patchedText('a.ts', 'emit({ kind, entryOf })', [call])).toThrow(PatchError)
  })

  test('that changes nothing is an error', () => {
    expect(() => patchedText('a.ts', 'x > y', [{ ...patch, replace: patch.find }])).toThrow(/with itself/)
  })

  test.each(['if (x < y) z()', 'x > y; x > y'])('that does not fit %j is an error that names the file', (text) => {
    expect(() => patchedText('a.ts', text, [patch])).toThrow(PatchError)
    expect(() => patchedText('a.ts', text, [patch])).toThrow(/must occur in a\.ts exactly once, but occurs [02] times/)
  })
})

describe('the harness', () => {
  test('notices the quickest faults and the canary with each of their killers, and reports nothing in the unchanged product', async () => {
    const result = await runMutants({ names: quickest, lanes: Math.min(2, availableParallelism()) })
    console.log(resultText(result, faultsNotYet))
    const missed = [
      ...result.tried.filter(({ trial }) => trial?.isKilled !== true),
      ...result.unpatched.filter(({ trial }) => trial?.isKilled !== false),
    ]
    expect(missed).toEqual([])
    expect(isSound(result)).toBe(true)
  }, 480_000)

  test.each([
    ['endless: the seed did not end', true],
    ['a title: Test timed out in 60000ms.', true],
    ['lost: c1.1', false],
  ])('says whether %j is only a time-out', (what, isLate) => {
    const tried: Tried = { fault: 'some-fault', killer: 'some', seconds: 1, trial: { isKilled: true, count: 1, unit: 'tests', what } }
    expect(resultText({ tried: [tried], unpatched: [], seconds: 1 }, []).includes('ONLY BY A TIME-OUT  some-fault')).toBe(isLate)
  })

  test('reports a fault that survives, one that cannot be tried, and a violation in the unchanged product', () => {
    const tried = (isKilled: boolean): Tried => ({
      fault: 'some-fault',
      killer: 'simulator, basic',
      seconds: 1,
      trial: { isKilled, count: 3, unit: 'seeds', what: '' },
    })
    const { fault: _, ...unpatched } = tried(false)
    const good = { tried: [tried(true)], unpatched: [unpatched], seconds: 1 }
    expect(isSound(good)).toBe(true)
    const survived = { ...good, tried: [tried(true), tried(false)] }
    expect(isSound(survived)).toBe(false)
    expect(resultText(survived, [])).toMatch(/^SURVIVOR {2}some-fault/m)
    const { trial: __, ...untried } = tried(true)
    expect(isSound({ ...good, tried: [{ ...untried, error: 'the patch itself is broken' }] })).toBe(false)
    const accused = {
      ...good,
      unpatched: [{ ...unpatched, trial: { isKilled: true, count: 3, unit: 'seeds' as const, what: 'lost: c1.1' } }],
    }
    expect(isSound(accused)).toBe(false)
    expect(resultText(accused, [])).toMatch(/^FALSE ALARM {2}the unchanged product/m)
  })
})
