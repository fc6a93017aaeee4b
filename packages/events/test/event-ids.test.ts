/**
 * Fills the id window with so many event ids that their hashes collide. Checks that exactly the last `idWindow` ids are
 * recognised.
 */
import { expect, test } from 'vitest'
import { appendEvents, event, openNode } from './node.ts'

test('after thousands of ids have come and gone, each id in the window is still found at its place', { timeout: 60_000 }, async () => {
  const idWindow = 1000
  const { store } = await openNode({ machine: { idWindow } })
  const ids: string[] = []
  for (let round = 0; round < 40; round++) {
    const drawn = Array.from({ length: 100 }, () => crypto.randomUUID())
    ids.push(...drawn)
    await appendEvents(store, { stream: 's', expected: 'any', events: drawn.map((id) => event('T', {}, { id })) })
    const known = ids.slice(-idWindow)
    const retries = await Promise.all(
      known.map((id) => appendEvents(store, { stream: 's', expected: 'noStream', events: [event('T', {}, { id })] })),
    )
    const first = ids.length - known.length
    expect(retries).toEqual(known.map((_, at) => ({ revision: first + at, position: first + at + 1 })))
  }
  // The id that has just left the window is not recognised, so the expected revision is checked again.
  const old = ids.at(-idWindow - 1)!
  await expect(appendEvents(store, { stream: 's', expected: 'noStream', events: [event('T', {}, { id: old })] })).rejects.toMatchObject({
    code: 'wrong_expected_revision',
  })
})

test('one id in a thousand streams creates a thousand events, and each append can be retried', async () => {
  const { store } = await openNode()
  const events = [event('T', {}, { id: crypto.randomUUID() })]
  const append = (_: unknown, at: number) => appendEvents(store, { stream: `s${at}`, events, expected: 'noStream' })
  const first = await Promise.all(Array.from({ length: 1000 }, append))
  expect(first).toEqual(first.map((_, at) => ({ revision: 0, position: at + 1 })))
  expect(await Promise.all(Array.from({ length: 1000 }, append))).toEqual(first)
})
