/**
 * Tests what happens when a node's log asks to be reopened. The node's parts are scripted, because a real log rarely
 * asks for this.
 */
import { LogError, StoreError } from '@synod/log'
import { expect, onTestFinished, test, vi } from 'vitest'
import { Composition } from '../../src/node/composition.ts'
import type { OpenNode } from '../../src/node/open-node.ts'

const restart = new LogError('restart', 'n3 joins')

/**
 * `asks` has one entry for each time the node is composed. If the entry is true, the node's log asks to be reopened.
 */
function composition(...asks: readonly boolean[]) {
  const said: string[] = []
  let composed = 0
  const failed = Promise.withResolvers<Error>()
  const steady = Promise.withResolvers<void>()
  const node = new Composition({
    compose: async (onFailure) => {
      const number = ++composed
      if (asks[number - 1] === true) onFailure(restart)
      const close = async (): Promise<void> => void said.push(`closed ${number}`)
      return { close } as Partial<OpenNode> as OpenNode
    },
    onOpened: () => {
      said.push(`opened ${composed}`)
      if (asks[composed - 1] === false) steady.resolve()
    },
    onReopening: (why) => said.push(why),
    onFailure: failed.resolve,
  })
  return { node, said, failed: failed.promise, steady: steady.promise }
}

test('a node that asks to be reopened is closed first', async () => {
  const { node, said, steady } = composition(true, false)
  await node.open()
  await steady
  await node.close()
  expect(said).toEqual(['opened 1', 'n3 joins', 'closed 1', 'opened 2', 'closed 2'])
})

test('a node fails if it asks to be reopened too often', { timeout: 20_000 }, async () => {
  const { node, said, failed } = composition(true, true, true, true, true, true, true)
  await node.open()
  expect(await failed).toBe(restart)
  expect(said.filter((line) => line.startsWith('opened'))).toHaveLength(6)
})

test('a node that was closed is not reopened', async () => {
  const { node, said } = composition(true, true, false)
  await node.open()
  await node.close()
  expect(said.at(-1)).toMatch(/^closed/)
  expect(said).toEqual(['opened 1', 'n3 joins', 'closed 1'])
  const count = said.length
  await new Promise((resolve) => setTimeout(resolve, 400))
  expect(said).toHaveLength(count)
})

/** Opens a composition whose node uses the given `close`. `fail` makes the node's log report a failure. */
async function closingWith(close: OpenNode['close']) {
  const failures: Error[] = []
  let fail = (_error: Error): void => {}
  const node = new Composition({
    compose: async (onFailure) => {
      fail = onFailure
      return { close } as Partial<OpenNode> as OpenNode
    },
    onOpened: () => {},
    onReopening: () => {},
    onFailure: (error) => failures.push(error),
  })
  await node.open()
  return { node, failures, fail }
}

test('a store failure while the node is closing is reported, and the shutdown continues', async () => {
  const full = new StoreError('disk_full', 'the disk is full')
  const { node, failures } = await closingWith(() => Promise.reject(full))
  await node.close()
  expect(failures).toEqual([full])
})

test('a node fails as unavailable if it takes too long to close before it is reopened', async () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const { failures, fail } = await closingWith(() => new Promise(() => {}))
  fail(restart)
  await vi.advanceTimersByTimeAsync(10_000)
  expect(failures).toMatchObject([{ code: 'unavailable' }])
})
