import { expect, test, vi } from 'vitest'
import { EventFeed } from '../src/events/event-feed.ts'
import { everything } from '../src/events/event-criteria.ts'

/** The store has 300 events. The first read that reaches the position 90 fails there. */
vi.mock('../src/store.ts', () => {
  let hasFailed = false
  async function* readAll({ from = 300n }: { readonly from?: bigint }): AsyncGenerator<object> {
    for (let position = from; position > 0n; position--) {
      if (position === 90n && !hasFailed) {
        hasFailed = true
        throw new Error('no node answered')
      }
      yield { position, data: '1' }
    }
  }
  return { client: { readAll }, explain: String }
})

test('a read of older events that fails halfway leaves no gap in the list', async () => {
  const feed = new EventFeed({ ...everything, before: 300n }, () => undefined)
  feed.start()
  await expect.poll(() => feed.isLoaded).toBe(true)
  await feed.readOlder()
  expect(feed.problem).toContain('no node answered')
  await feed.readOlder()
  expect([feed.events.length, feed.events.isComplete]).toEqual([300, true])
})
