import { describe, expect, test } from 'vitest'
import type { SubscribeOptions, SubscriptionMessage } from '@synod/events'
import { appendEvents, event, type NodeOptions, openNode, type TestNode } from './node.ts'
import { append, turns } from './subscribing.ts'

/**
 * Subscribes, and returns the messages as `kind:position`. Stops after the first message of the given `kind` that is at
 * or above `position`.
 */
function said(node: TestNode, options: SubscribeOptions, kind: SubscriptionMessage['kind'], position: number): Promise<string[]> {
  return (async () => {
    const words: string[] = []
    for await (const message of node.store.subscribe(options)) {
      const at = message.kind === 'events' ? (message.events.at(-1)?.position ?? 0) : message.position
      words.push(`${message.kind}:${at}`)
      if (message.kind === kind && at >= position) break
    }
    return words
  })()
}

/** Opens a node that cannot ask the others for the head of the log, like one without a quorum. */
async function openLagging(options: NodeOptions = {}): Promise<TestNode> {
  const node = await openNode(options)
  node.log.isolated = true
  return node
}

/** Opens a node whose linearizable reads wait until it has reached the position at which the other nodes are. */
async function openBehind(position: number, options: NodeOptions = {}): Promise<TestNode> {
  const node = await openNode(options)
  const read = node.log.read.bind(node.log)
  node.log.read = async () => {
    while (node.machine.position() < position) await new Promise((resolve) => setImmediate(resolve))
    return read()
  }
  return node
}

describe('a subscription that resumes at a node that lags behind', () => {
  test.each([{}, { stream: 's' }])('%o continues after its position, and sends nothing below it', async (which) => {
    const node = await openBehind(6, { limits: { checkpointIntervalMs: 1 } })
    await append(node, 's', 4)
    const words = said(node, { ...which, after: { position: 6 } }, 'events', 8)
    for (let at = 0; at < 4; at++) {
      await turns()
      await append(node, 's', 1)
    }
    expect((await words).filter((word) => !word.startsWith('checkpoint'))).toEqual(['caughtUp:6', 'events:7', 'events:8'])
    expect((await words).map((word) => Number(word.split(':')[1])).every((position) => position >= 6)).toBe(true)
  })

  test('catches up as soon as the node does, even if its stream has no new events', async () => {
    const node = await openBehind(3)
    await append(node, 's', 1)
    const words = said(node, { stream: 's', after: { position: 3 } }, 'caughtUp', 0)
    await turns()
    await append(node, 'other', 2)
    expect(await words).toEqual(['caughtUp:3'])
  })

  test('skips the events that it had seen, if the node applies them together with later ones', async () => {
    const node = await openLagging({ limits: { subscriptionPageEventsMax: 2 } })
    const words = said(node, { stream: 's', after: { position: 5 } }, 'events', 7)
    await turns()
    await appendEvents(node.store, { stream: 's', events: Array.from({ length: 7 }, () => event('x')), expected: 'any' })
    expect((await words).filter((word) => word.startsWith('events'))).toEqual(['events:6', 'events:7'])
  })

  test.each([
    { after: { position: Number.MAX_SAFE_INTEGER } },
    { from: Number.MAX_SAFE_INTEGER },
    { stream: 's', after: { position: Number.MAX_SAFE_INTEGER } },
    { stream: 's', from: Number.MAX_SAFE_INTEGER },
    { stream: 's', from: 6 },
    { stream: 'none', from: 1 },
  ])('%o waits without messages, and ends when it is aborted', async (options) => {
    const node = await openLagging({ limits: { checkpointIntervalMs: 1 } })
    await append(node, 's', 3)
    const aborting = new AbortController()
    const words = said(node, { ...options, signal: aborting.signal }, 'events', 0)
    await turns()
    await append(node, 's', 2)
    await new Promise((resolve) => setTimeout(resolve, 20))
    aborting.abort()
    expect(await words).toEqual([])
  })

  test('catches up when the stream reaches a future revision', async () => {
    const node = await openBehind(3)
    await append(node, 's', 2)
    const words = said(node, { stream: 's', from: 3 }, 'events', 0)
    await turns()
    for (let at = 0; at < 2; at++) {
      await append(node, 's', 1)
      await turns()
    }
    expect(await words).toEqual(['caughtUp:3', 'checkpoint:3', 'events:4'])
  })
})
