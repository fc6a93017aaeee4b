import { KeptSizeChecker } from '@synod/log/store-parts'
import { expect, it, onTestFinished, vi } from 'vitest'

const piece = { from: 11, to: 20, keptBytes: 100 }

it('a piece that is read in small steps is measured at its beginning, and again after ten minutes', async () => {
  vi.useFakeTimers({ toFake: ['performance'] })
  onTestFinished(() => void vi.useRealTimers())
  const checker = new KeptSizeChecker()
  const measure = vi.fn<() => number>(() => 100)
  for (let index = 11; index <= 20; index++) await checker.check(1, piece, index, measure)
  expect(measure).toHaveBeenCalledTimes(1)
  vi.advanceTimersByTime(601_000)
  await expect(checker.check(1, piece, 15, () => 99)).rejects.toMatchObject({ code: 'damaged' })
})

it('a read from the start of a piece detects newly lost bytes, and later reads fail too', async () => {
  const checker = new KeptSizeChecker()
  await checker.check(1, piece, 11, () => 100)
  for (const from of [11, 15]) await expect(checker.check(1, piece, from, () => 99)).rejects.toMatchObject({ code: 'damaged' })
})
