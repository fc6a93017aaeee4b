import { afterEach, expect, it, vi } from 'vitest'
import { CheckpointKeeper } from '../../src/command-line/read/checkpoint-file.ts'

afterEach(() => vi.useRealTimers())

const output = { isClosed: false, flush: () => Promise.resolve() }

it('on a slow disk, saves one checkpoint at a time, and the latest one at the end', async () => {
  vi.useFakeTimers()
  const saved: string[] = []
  let underWay = 0
  const save = async (position: string): Promise<void> => {
    expect(++underWay).toBe(1)
    await new Promise((resolve) => setTimeout(resolve, 2500))
    underWay--
    saved.push(position)
  }
  const keeper = new CheckpointKeeper({ save }, output)
  for (let position = 1; position <= 100; position++) {
    keeper.reached(`${position}@0c`)
    await vi.advanceTimersByTimeAsync(100)
  }
  expect(saved).toEqual(['10@0c', '40@0c', '70@0c'])
  const ended = keeper.end()
  await vi.advanceTimersByTimeAsync(10_000)
  await ended
  expect(saved.at(-1)).toBe('100@0c')
})

it('reports a failed save with the next event', async () => {
  vi.useFakeTimers()
  const keeper = new CheckpointKeeper({ save: () => Promise.reject(new Error('disk full')) }, output)
  keeper.reached('1@0c')
  await vi.advanceTimersByTimeAsync(1500)
  expect(() => keeper.reached('2@0c')).toThrow('disk full')
  await expect(keeper.end()).rejects.toThrow('disk full')
})
