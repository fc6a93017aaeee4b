import { setImmediate } from 'node:timers/promises'
import { queryObjects } from 'node:v8'
import { runSeed } from '@synod/simulator'
import { afterEach, expect, test, vi } from 'vitest'
import { Disk } from '../src/world/disk.ts'
import { World } from '../src/world/world.ts'

afterEach(() => vi.restoreAllMocks())

test('a finished seed leaves nothing in memory, although requests to dead nodes never end', async () => {
  for (const mode of ['multi', 'raft'] as const) await runSeed({ mode, seed: 1, isShort: true })
  await setImmediate()
  expect(queryObjects(World, { format: 'count' })).toBe(0)
})

test('a fault is counted only if it happened', async () => {
  const setBack = vi.spyOn(Disk.prototype, 'setBack')
  for (let seed = 1; seed <= 10; seed++) {
    setBack.mockClear()
    const { counts, trace } = await runSeed({ mode: 'raft', seed, isShort: true, isTraced: true })
    const crashes = (why: string): number => trace.filter(({ event, detail }) => event === 'crash' && detail === why).length
    expect(counts['crash'] ?? 0).toBe(crashes('crash'))
    expect(counts['crashInTurn'] ?? 0).toBe(crashes('in the middle of a turn'))
    expect(counts['strike'] ?? 0).toBe(crashes('struck'))
    expect((counts['setBack'] ?? 0) + (counts['copies restored'] ?? 0)).toBe(setBack.mock.calls.length)
  }
}, 240_000)

test('a seed fails if nodes give up their votes although the simulator has not harmed their disks', async () => {
  // Every store wrongly reports that it has lost writes.
  // oxlint-disable-next-line typescript/unbound-method -- It is called with a disk below.
  const { writeGenesis } = Disk.prototype
  vi.spyOn(Disk.prototype, 'writeGenesis').mockImplementation(function (this: Disk, genesis) {
    writeGenesis.call(this, genesis)
    this.content.setBack(this.content.copy(), 'a false alarm')
  })
  const { violations } = await runSeed({ mode: 'raft', seed: 1, isShort: true })
  expect(violations.map(({ kind }) => kind)).toEqual(['liveness'])
}, 240_000)
