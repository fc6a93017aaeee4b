import { systemScheduler, timerMsMax } from '@synod/scheduler'
import { expect, onTestFinished, test, vi } from 'vitest'

test('a timer beyond the maximum delay of `setTimeout` fires on time, and can be cancelled until then', () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const ran: string[] = []
  const time = systemScheduler.now() + 2 * timerMsMax + 1000
  systemScheduler.at(time, () => void ran.push('kept'))
  const cancel = systemScheduler.at(time, () => void ran.push('cancelled'))
  vi.advanceTimersByTime(2 * timerMsMax + 999)
  expect(ran).toEqual([])
  cancel()
  vi.advanceTimersByTime(1)
  expect(ran).toEqual(['kept'])
})
