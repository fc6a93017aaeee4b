import { setTimeout as sleep } from 'node:timers/promises'
import { Worker } from 'node:worker_threads'
import { expect, test, vi } from 'vitest'
import { SeedThread } from '../src/command/seed-thread.ts'

test('a seed that never ends is a violation, and the thread continues with the next one', async () => {
  const thread = new SeedThread(['seed-without-end'], 4_000)
  const task = { mode: 'basic', runsTwice: false, isShort: true } as const
  try {
    expect(await thread.run({ ...task, seed: 2 })).toMatchObject({ seed: 2, violations: [{ kind: 'endless' }] })
    expect(await thread.run({ ...task, seed: 1 })).toMatchObject({ seed: 1, violations: [] })
  } finally {
    await thread.close()
  }
}, 240_000)

test('the processor time of earlier seeds does not count, even if a busy machine reports it late', async () => {
  const earlier = 1e9
  using _ = vi
    .spyOn(Worker.prototype, 'cpuUsage')
    .mockImplementation((since) => sleep(50, { user: earlier - (since?.user ?? 0), system: 0 }))
  const thread = new SeedThread([], 120)
  try {
    expect(await thread.run({ mode: 'basic', runsTwice: false, isShort: true, seed: 1 })).toMatchObject({ violations: [] })
  } finally {
    await thread.close()
  }
})
