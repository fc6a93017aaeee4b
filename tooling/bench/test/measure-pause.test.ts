import { setTimeout as sleep } from 'node:timers/promises'
import { measurePause, type Target } from '@synod/bench'
import { expect, it, vi } from 'vitest'

it('measures the longest time without an acknowledgement after the kill, not before it', { timeout: 60_000 }, async () => {
  // The clock advances only during the two pauses, so a stall of this process does not count as a pause.
  let now = 0
  let pause = 450
  using _clock = vi.spyOn(performance, 'now').mockImplementation(() => now)
  const target = targetOf(async () => {
    await sleep(2)
    now += pause
    pause = 0
  })
  const kill = async (): Promise<string> => {
    await expect.poll(() => now).toBe(450)
    pause = 30
    return 'leader'
  }
  const measured = await measurePause(target, kill, { milliseconds: 300, signal: new AbortController().signal })
  expect(measured).toEqual({ killed: 'leader', milliseconds: 30 })
})

it('counts the time until the end if appends are never answered again', { timeout: 60_000 }, async () => {
  let isUp = true
  const target = targetOf(() => (isUp ? sleep(2) : Promise.reject(new Error('no quorum'))))
  const kill = (): Promise<string> => {
    isUp = false
    return Promise.resolve('node')
  }
  const { milliseconds } = await measurePause(target, kill, { milliseconds: 200, signal: new AbortController().signal })
  expect(milliseconds).toBeGreaterThan(190)
})

it('keeps appending after a kill that takes longer than the measurement period', { timeout: 60_000 }, async () => {
  let isKilled = false
  let appendsAfterKill = 0
  const target = targetOf(async () => {
    if (isKilled) appendsAfterKill++
    await sleep(2)
  })
  const kill = async (): Promise<string> => {
    await sleep(100)
    isKilled = true
    return 'leader'
  }
  await measurePause(target, kill, { milliseconds: 50, signal: new AbortController().signal })
  expect(appendsAfterKill).toBeGreaterThan(0)
})

function targetOf(append: () => Promise<void>): Target {
  return { key: 'synod', name: 'none', durable: 'nothing', client: 'none', pids: [], append }
}
