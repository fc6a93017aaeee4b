/** A node that spends too long on its subscribers in one turn of the event loop misses its heartbeats. */
import { setImmediate } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { appendEvents, event, openNode } from './node.ts'
import { turns } from './subscribing.ts'

test.for([
  { kind: 'plain', fields: {}, subscribers: 300, count: 500, perTurnMax: 40_000 },
  { kind: 'personal', fields: { subject: 'ada' }, subscribers: 30, count: 100, perTurnMax: 800 },
])('an append of $kind events reaches many subscribers over several turns', async ({ fields, subscribers, count, perTurnMax }) => {
  const { store } = await openNode()
  let delivered = 0
  const reading = Array.from({ length: subscribers }, async () => {
    for await (const message of store.subscribe({ room: () => 65_536 })) if (message.kind === 'events') delivered += message.events.length
  })
  await turns()
  const appending = appendEvents(store, { stream: 's', events: Array.from({ length: count }, (_, at) => event('A', at, fields)) })
  for (let before = 0; delivered < subscribers * count; before = delivered) {
    await setImmediate()
    expect(delivered - before).toBeLessThanOrEqual(perTurnMax)
  }
  await appending
  await store.close()
  await Promise.all(reading)
  expect(delivered).toBe(subscribers * count)
})
