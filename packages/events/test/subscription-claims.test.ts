// Tests events that are appended while a subscription looks up the end of its stream. The subscription must not report
// a position that covers these events before it has delivered them.
import { expect, test } from 'vitest'
import { appendEvents, event, openNode, type TestNode } from './node.ts'

async function append({ store }: TestNode, stream: string): Promise<void> {
  await appendEvents(store, { stream, events: [event('E')], expected: 'any' })
}

/** Subscribes to the stream, and returns its messages as text, up to the event at position `last`. */
async function until({ store }: TestNode, stream: string, last: number): Promise<string[]> {
  const told: string[] = []
  for await (const message of store.subscribe({ stream })) {
    if (message.kind === 'events') told.push(...message.events.map(({ position }) => `event ${position}`))
    else told.push(`${message.kind} ${message.position}`)
    if (told.at(-1) === `event ${last}`) break
  }
  return told
}

test('an event that comes while the end of its stream is looked up is not claimed before it is delivered', async () => {
  const node = await openNode({ machine: { streamCacheMax: 1, tailBytesMax: 1, flushDelayMs: 0 } })
  await append(node, 's')
  // Uses other streams until `s` has dropped out of the cache and has to be read from the read side.
  for (const other of ['a', 'b', 'c', 'd']) {
    await append(node, other)
    await node.machine.flush()
  }
  const { streams } = node.machine.index
  const find = streams.find.bind(streams)
  // At the third call, event 1 has been delivered, and the subscription chooses the end that it will report.
  let looks = 0
  streams.find = async (name) => {
    const state = await find(name)
    if (++looks === 3) await append(node, 's')
    return state
  }
  expect(await until(node, 's', 6)).toEqual(['event 1', 'caughtUp 5', 'checkpoint 5', 'event 6'])
})
