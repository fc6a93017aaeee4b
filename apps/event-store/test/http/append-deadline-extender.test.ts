import { expect, test } from 'vitest'
import { appendDeadlineExtender } from '../../src/node/http/append-deadline-extender.ts'
import type { NodeView } from '../../src/node/node-view.ts'

test.each([
  ['keeps applying slots', (times: number) => times, 17],
  ['applies a slot in every fourth period', (times: number) => Math.ceil(times / 4), 17],
  ['applies one slot and then gets stuck', (times: number) => Math.min(times, 1), 5],
  ['applies no slot', () => 0, 1],
])('an append queued behind 32 MiB gets more time only while the node makes progress: the node %s', (_, appliedAfter, expected) => {
  let times = 0
  const node = { status: () => ({ state: 'serving', appliedSlot: appliedAfter(times) }) } as NodeView
  const extendsDeadline = appendDeadlineExtender(node, { bytes: 32 * 1024 * 1024 }, 100)
  do times++
  while (extendsDeadline())
  expect(times).toBe(expected)
})
