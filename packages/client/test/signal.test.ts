/** Checks that a signal ends an operation that is waiting for the caller's own code. */
import { getEventListeners } from 'node:events'
import { expect, onTestFinished } from 'vitest'
import { connect, InvalidArgumentError, type Client } from '@synod/client'
import { it } from './with-client.ts'

const event = { type: 'T', data: 1 }
const fold = { initialState: () => 0, evolve: () => 0 }
const operations: Record<string, (client: Client, signal: AbortSignal, hang: () => Promise<never>) => Promise<unknown>> = {
  append: (client, signal) => client.append('a', event, { signal }),
  readStream: (client, signal) => Array.fromAsync(client.readStream('a', { signal })),
  subscribe: (client, signal) => Array.fromAsync(client.subscribe({ signal })),
  streamInfo: (client, signal) => client.streamInfo('a', { signal }),
  decide: (client, signal, hang) => client.decide('b', { ...fold, decide: hang }, { signal }),
}

it.for(Object.entries(operations))('a signal ends %s while a schema or a decider hangs', async ([, operation], { world }) => {
  const [node] = await world.nodes(1)
  await world.client([node]).append('a', event)
  node.intercept = (message, connection) => {
    if (message.kind !== 'call') return false
    const lastEvent = { ...event, stream: 'a', revision: 0, position: 1, metadata: null, recordedAt: new Date() }
    connection.send({ kind: 'result', request: message.request, result: JSON.stringify({ firstRevision: 0, lastRevision: 0, lastEvent }) })
    return true
  }
  const hanging = Promise.withResolvers<void>()
  const hang = (): Promise<never> => new Promise(() => hanging.resolve())
  const client = connect({ nodes: [node.url], events: { T: { '~standard': { version: 1, vendor: 'test', validate: hang } } } })
  onTestFinished(() => client.close())
  const ending = new AbortController()
  const running = operation(client as unknown as Client, ending.signal, hang)
  await hanging.promise
  ending.abort(new Error('enough'))
  await expect(running).rejects.toThrow('enough')
})

it('a subscription reports an abort only once, even if its schema is checking an event', async ({ world }) => {
  const [node] = await world.nodes(1)
  await world.client([node]).append('a', event)
  const ending = new AbortController()
  const validate = (): Promise<never> => new Promise(() => ending.abort(new Error('enough')))
  await using client = connect({ nodes: [node.url], events: { T: { '~standard': { version: 1, vendor: 'test', validate } } } })
  const messages = client.subscribe({ signal: ending.signal })[Symbol.asyncIterator]()
  await expect(messages.next()).rejects.toThrow('enough')
  expect(await messages.next()).toEqual({ done: true, value: undefined })
})

it.for([
  ['close', 'hangs', { status: 'rejected', reason: { code: 'client_closed' } }],
  ['close', 'finishes', { status: 'rejected', reason: { code: 'client_closed' } }],
  ['return', 'hangs', { value: { done: true } }],
  ['return', 'finishes', { value: { done: true } }],
] as const)('%s() ends a subscription while its schema %s', async ([end, schema, expected], { world }) => {
  const [node] = await world.nodes(1)
  await world.client([node]).append('a', event)
  const checking = Promise.withResolvers<() => void>()
  const validate = (value: unknown) => new Promise<{ value: unknown }>((resolve) => checking.resolve(() => resolve({ value })))
  await using client = connect({ nodes: [node.url], events: { T: { '~standard': { version: 1, vendor: 'test', validate } } } })
  const messages = client.subscribe()[Symbol.asyncIterator]()
  const next = Promise.allSettled([messages.next()])
  const finish = await checking.promise
  if (schema === 'finishes') finish()
  await (end === 'close' ? client.close() : messages.return?.())
  expect(await next).toMatchObject([expected])
})

it('a call with an invalid argument leaves no listener on its signal', async ({ world }) => {
  const client = world.client(await world.nodes(1))
  const { signal } = new AbortController()
  await expect(client.setStreamMetadata('a', { custom: { size: 1n } }, { signal })).rejects.toThrow(InvalidArgumentError)
  // On an abort, such a listener would reject a promise that nobody awaits, and that ends a Node process.
  expect(getEventListeners(signal, 'abort')).toEqual([])
})
