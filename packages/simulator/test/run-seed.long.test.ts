import { setImmediate } from 'node:timers/promises'
import { queryObjects } from 'node:v8'
import { runSeed } from '@synod/simulator'
import { expect, test } from 'vitest'
import { World } from '../src/world/world.ts'

test('a finished seed leaves nothing in memory, although requests to dead nodes never end', async () => {
  for (const mode of ['multi', 'raft'] as const) await runSeed({ mode, seed: 1, isShort: true })
  await setImmediate()
  expect(queryObjects(World, { format: 'count' })).toBe(0)
})
