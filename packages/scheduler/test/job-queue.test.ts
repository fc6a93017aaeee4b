import { JobQueue, pause } from '@synod/scheduler'
import { VirtualScheduler } from '@synod/scheduler/virtual'
import { expect, test } from 'vitest'

test('jobs run one at a time and in order, and `settled` waits only for the earlier ones', async () => {
  const scheduler = new VirtualScheduler()
  const queue = new JobQueue()
  const now = (): number => scheduler.now()
  const add = (ms: number): Promise<number> => queue.run(() => pause(scheduler, ms).then(now))
  const endedAt = Promise.all([add(30), add(10), queue.settled().then(now), add(20)])
  await scheduler.run(1000)
  expect(await endedAt).toEqual([30, 40, 40, 60])
})

test('only the caller of a failed job gets its error', async () => {
  const queue = new JobQueue()
  const failed = queue.run(() => Promise.reject(new Error('the disk is full')))
  const settled = queue.settled()
  const next = queue.run(() => Promise.resolve('done'))
  await expect(failed).rejects.toThrow('the disk is full')
  await expect(settled).resolves.toBeUndefined()
  await expect(next).resolves.toBe('done')
})
