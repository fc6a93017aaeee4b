import { expect, test } from 'vitest'
import { chainStart } from '../src/history/chain-hash.ts'
import { readSurvivingLog } from '../src/forced-end/surviving-log.ts'

test('a forced end keeps very many slots that no survivor has applied', async () => {
  const { slots } = await readSurvivingLog({
    self: 'a',
    record: { base: 0, configuration: { voters: [{ node: 'a' }] } },
    rules: { mayBeChosen: () => Array.from({ length: 150_000 }) },
    states: new Map([['a', { applied: 0, hash: chainStart, stored: [] }]]),
  } as never)
  expect(slots.length).toBe(150_000)
})
