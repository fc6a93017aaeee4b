import { expect, test, vi } from 'vitest'
import { EventFeed } from '../src/events/event-feed.ts'

/**
 * The store has 300 events. The first read that reaches the position 90 fails there. Only the search for the last
 * position goes to a node that has all events. Later reads go to a node that has 250, unless they wait for more.
 */
vi.mock('../src/store.ts', () => {
  let hasFailed = false
  async function* readAll({ from, atLeast = 0n }: { readonly from?: bigint; readonly atLeast?: bigint }): AsyncGenerator<object> {
    const applied = from === undefined || atLeast === 300n ? 300n : 250n
    for (let position = from === undefined || from > applied ? applied : from; position > 0n; position--) {
      if (position === 90n && !hasFailed) {
        hasFailed = true
        throw new Error('no node answered')
      }
      yield { position, stream: 'a', type: 'A', tags: [], data: '1' }
    }
  }
  return { client: { readAll } }
})

test('neither a lagging node nor a read that fails halfway leaves a gap in the list', async () => {
  const feed = new EventFeed({ types: [], tags: [], prefixes: [], categories: [], text: '', before: 300n }, () => undefined)
  feed.start()
  await expect.poll(() => feed.isLoaded).toBe(true)
  await feed.readOlder()
  expect(feed.problem).toContain('no node answered')
  await feed.readOlder()
  expect([feed.events.length, feed.events.isComplete]).toEqual([300, true])
})

test('a list that is paused before its first page has arrived shows that page', async () => {
  const feed = new EventFeed({ types: [], tags: [], prefixes: [], categories: [], text: '', before: 20n }, () => undefined)
  feed.start()
  feed.hold()
  await expect.poll(() => feed.isLoaded).toBe(true)
  expect([feed.events.length, feed.isStill]).toEqual([20, true])
})
