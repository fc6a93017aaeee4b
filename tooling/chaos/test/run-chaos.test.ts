/** Tests the course of a chaos run in virtual time, with stand-ins for the cluster and the load. */
import { mkdtempSync, rmSync } from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import timers from 'node:timers/promises'
import { Cluster, History, Load, runChaos, type ChaosOptions, type ChaosResult } from '@synod/chaos'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'

let folder: string
let history: History

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'synod-chaos-test-'))
  history = new History()
  const done = (): Promise<void> => Promise.resolve()
  vi.spyOn(Cluster, 'found').mockResolvedValue({ machines: [], healthy: done, stop: done } as unknown as Cluster)
  vi.spyOn(Load, 'start').mockResolvedValue({ history, endAppends: done, stop: done } as unknown as Load)
  // The fake timers of vitest do not replace node:timers/promises.
  let now = 0
  vi.spyOn(performance, 'now').mockImplementation(() => now)
  vi.spyOn(timers, 'setTimeout').mockImplementation((milliseconds = 0) => {
    now += milliseconds
    return now < 600_000 ? Promise.resolve(undefined) : Promise.reject(new Error('the run does not end'))
  })
  syncBuiltinESMExports()
})

afterEach(() => {
  vi.restoreAllMocks()
  syncBuiltinESMExports()
  rmSync(folder, { recursive: true })
})

/** Runs for a virtual minute. */
function run(faults: ChaosOptions['faults']): Promise<ChaosResult> {
  const options = { folder, faults, milliseconds: 60_000, seed: '1', report: () => {}, signal: new AbortController().signal }
  return runChaos(options as unknown as ChaosOptions)
}

test('a run in which no fault is possible does not pass', async () => {
  await expect(run([])).rejects.toThrow('no fault')
})

test('a run fails if the nodes serve but acknowledge no append after a fault', async () => {
  const { violations } = await run([{ name: 'calm', does: '', run: () => Promise.resolve() }])
  expect(violations).toEqual([{ kind: 'liveness', message: 'calm: still not healthy after 120 s: no append was acknowledged' }])
})

test('the seed decides the order of the faults, however many random numbers a fault draws', async () => {
  history.acknowledged.push({ called: Infinity, at: 0 })
  const orderWith = async (draws: number): Promise<string[]> => {
    const faults: ChaosOptions['faults'] = ['a', 'b', 'c'].map((name) => ({
      name,
      does: '',
      run: ({ dice }) => Promise.resolve(void Array.from({ length: draws }, () => dice.unit())),
    }))
    return (await run(faults)).struck.slice(0, 15).map(({ fault }) => fault)
  }
  expect(await orderWith(1)).toEqual(await orderWith(2))
})
