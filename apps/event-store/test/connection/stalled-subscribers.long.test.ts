import { expect, test } from 'vitest'
import { measureStalledSubscribers } from './stalled-subscribers.ts'

test('if ten of fifty clients never read, memory is limited and the others are not slowed down', async () => {
  const { without, withStalled } = await measureStalledSubscribers({
    readingSockets: 40,
    stalledSockets: 10,
    subscriptionsPerSocket: 20,
    eventsPerSecond: 10,
    eventBytes: 1000,
    history: 5000,
    secondsPerPhase: 2,
    rounds: 1,
  })
  const [[before], [after]] = [without, withStalled]
  if (before === undefined || after === undefined) throw new Error('nothing was measured')
  expect([before.deliveries, after.deliveries]).toEqual([16_000, 16_000])
  // The stalled subscribers asked for a gigabyte. The node may buffer 1 MiB per socket, plus one batch and the unused
  // parts of frame buffers.
  expect(after.sendBytesMax).toBeGreaterThan(5_000_000)
  expect(after.sendBytesMax).toBeLessThan(15_000_000)
  expect(after.rssMax - before.rssMax).toBeLessThan(250_000_000)
  // The margin is wide because other tests use the same cores. When stalled-subscribers.ts is run by hand, it measures
  // a much lower latency.
  expect(after.p99).toBeLessThan(before.p99 * 4 + 200)
})
