import { VirtualScheduler } from '@synod/scheduler/virtual'
import { expect, test } from 'vitest'

test('timers run in time order, with ties in the order they were set, and the clock jumps to each timer', async () => {
  const scheduler = new VirtualScheduler()
  const ran: string[] = []
  const at = (time: number, name: string): (() => void) => scheduler.at(time, () => void ran.push(`${name} at ${scheduler.now()}`))
  at(200_000, 'late')
  at(10, 'first')
  const cancel = at(10, 'cancelled')
  at(10, 'second')
  cancel()
  await scheduler.run(200_000)
  expect(ran).toEqual(['first at 10', 'second at 10', 'late at 200000'])
})

test('deferred callbacks run before the next timer, and promises settle in between', async () => {
  const scheduler = new VirtualScheduler()
  const ran: string[] = []
  scheduler.at(0, () => void ran.push('timer'))
  scheduler.defer(() => void Promise.resolve().then(() => ran.push('promise')))
  scheduler.defer(() => scheduler.defer(() => void ran.push('next turn')))
  await scheduler.run(1)
  expect(ran).toEqual(['promise', 'next turn', 'timer'])
})

test('runUntil returns false at its deadline, and leaves later timers for the next call', async () => {
  const scheduler = new VirtualScheduler()
  let isDone = false
  scheduler.at(100, () => (isDone = true))
  expect(await scheduler.runUntil(() => isDone, 99)).toBe(false)
  expect(scheduler.now()).toBe(99)
  expect(await scheduler.runUntil(() => isDone, 1)).toBe(true)
})
