import { getEventListeners } from 'node:events'
import { atMost, pause, untilAborted, within } from '@synod/scheduler'
import { VirtualScheduler } from '@synod/scheduler/virtual'
import { expect, test } from 'vitest'

test.each([
  [undefined, 100],
  [30, 30],
])('a pause of 100 ms whose signal aborts after %s ms ends after %i ms, and leaves no listener', async (abortAt, expected) => {
  const scheduler = new VirtualScheduler()
  const ending = new AbortController()
  if (abortAt !== undefined) scheduler.at(abortAt, () => ending.abort())
  const endedAt = pause(scheduler, 100, ending.signal).then(() => scheduler.now())
  await scheduler.run(1000)
  expect(await endedAt).toBe(expected)
  expect(getEventListeners(ending.signal, 'abort')).toEqual([])
})

test('a pause whose signal has already aborted does not wait for the clock', async () => {
  await expect(pause(new VirtualScheduler(), 100, AbortSignal.abort())).resolves.toBeUndefined()
})

test.each([
  [10, false],
  [100, true],
])('with a limit of 50 ms, work that takes %i ms has its signal aborted: %s', async (workMs, expected) => {
  const scheduler = new VirtualScheduler()
  const given = within(scheduler, 50, (signal) => pause(scheduler, workMs).then(() => signal))
  await scheduler.run(1000)
  expect((await given).aborted).toBe(expected)
})

test.each([
  [10, 'done'],
  [100, undefined],
])('waiting at most 50 ms for work that takes %i ms gives %s', async (workMs, expected) => {
  const scheduler = new VirtualScheduler()
  const work = pause(scheduler, workMs).then(() => 'done')
  const result = atMost(scheduler, 50, work)
  await scheduler.run(1000)
  expect(await result).toBe(expected)
})

test('untilAborted waits for the work or the signal, whichever comes first, and leaves no listener', async () => {
  const ending = new AbortController()
  const endless = new Promise<string>(() => {})
  expect(await untilAborted(ending.signal, Promise.resolve('done'), 'aborted')).toBe('done')
  const waiting = untilAborted(ending.signal, endless, 'aborted')
  ending.abort()
  expect(await waiting).toBe('aborted')
  expect(await untilAborted(ending.signal, endless, 'aborted')).toBe('aborted')
  expect(getEventListeners(ending.signal, 'abort')).toEqual([])
})
