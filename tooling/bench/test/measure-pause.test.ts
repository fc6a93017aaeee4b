import { setTimeout as sleep } from 'node:timers/promises'
import { measurePause, type Target } from '@synod/bench'
import { expect, it } from 'vitest'

it('measures the longest time without an acknowledgement after the kill, not before it', { timeout: 60_000 }, async () => {
  let resumes = performance.now() + 450
  const target = targetOf(async () => {
    // An append that began just before the kill must not be acknowledged during the pause.
    do await sleep(Math.max(2, resumes - performance.now()))
    while (performance.now() < resumes)
  })
  const kill = (): Promise<string> => {
    resumes = performance.now() + 30
    return Promise.resolve('leader')
  }
  const { killed, milliseconds } = await measurePause(target, kill, { milliseconds: 300, signal: new AbortController().signal })
  expect(killed).toBe('leader')
  expect(milliseconds).toBeGreaterThan(25)
  expect(milliseconds).toBeLessThan(440)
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
  return { key: 'synod', name: 'none', durable: 'nothing', client: 'none', pids: [], prepare: () => Promise.resolve(), append }
}
