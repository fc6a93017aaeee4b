/** Checks that the client refuses options that it does not know. A caller who uses plain JavaScript has no compiler to do so. */
import { describe, expect } from 'vitest'
import { connect, InvalidArgumentError, type Client } from '@synod/client'
import { it } from './with-client.ts'

const event = { type: 'T', data: 1 }
const decider = { initialState: () => 0, evolve: () => 0, decide: () => event }
const methods: Record<string, (client: Client, options: never) => unknown> = {
  'append to a stream': (client, options) => client.append('a', event, options),
  'append with writes': (client, options) => client.append({ writes: [{ stream: 'a', events: event }] }, options),
  decide: (client, options) => client.decide('a', decider, options),
  readStream: (client, options) => client.readStream('a', options),
  readAll: (client, options) => client.readAll(options),
  query: (client, options) => client.query({}, options),
  subscribe: (client, options) => client.subscribe(options),
  streamInfo: (client, options) => client.streamInfo('a', options),
  listStreams: (client, options) => client.listStreams(options),
  streamMetadata: (client, options) => client.streamMetadata('a', options),
  setStreamMetadata: (client, options) => client.setStreamMetadata('a', {}, options),
  deleteStream: (client, options) => client.deleteStream('a', options),
  forgetSubject: (client, options) => client.forgetSubject('a', options),
  'groups.put': ({ groups }, options) => groups.put('g', {}, options),
  'groups.get': ({ groups }, options) => groups.get('g', options),
  'groups.list': ({ groups }, options) => groups.list(options),
  'groups.delete': ({ groups }, options) => groups.delete('g', options),
  'groups.parked': ({ groups }, options) => groups.parked('g', options),
  'groups.replay': ({ groups }, options) => groups.replay('g', options),
  'groups.consume': ({ groups }, options) => groups.consume('g', options),
  'groups.handle': ({ groups }, options) => groups.handle('g', () => {}, options),
}
/** These methods return an iterable, so they throw at once. All others return a promise that rejects. */
const throwing = ['readStream', 'readAll', 'subscribe', 'groups.parked', 'groups.consume']

async function expectRefusal(method: string, options: unknown, message: string): Promise<void> {
  await using client = connect({ nodes: ['http://127.0.0.1:1'], appendTimeout: 1, readTimeout: 1 })
  const call = (): unknown => methods[method]!(client, options as never)
  const result = throwing.includes(method) ? Promise.resolve().then(call) : call()
  await expect(result).rejects.toThrow(InvalidArgumentError)
  await expect(result).rejects.toThrow(message)
}

describe('the client refuses', () => {
  it.for(Object.keys(methods))('malformed options of %s', async (method) => {
    await expectRefusal(method, { unknown: 1 }, 'options has an unknown key "unknown"')
    for (const options of [null, 3n, 'noStream', [1n], AbortSignal.abort(), Promise.resolve({})])
      await expectRefusal(method, options, 'options must be an object')
    await expectRefusal(method, { signal: new AbortController() }, 'signal must be an AbortSignal')
  })

  it.for([
    ['append to a stream', { expectedRevision: 3n }, 'unknown key "expectedRevision" (allowed: expected, signal)'],
    ['append with writes', { expected: 3n }, 'unknown key "expected"'],
    ['deleteStream', { hard: true }, 'unknown key "hard" (allowed: isHard, expected, signal)'],
    ['deleteStream', { isHard: 'true' }, 'isHard must be false or true, not "true"'],
    ['query', { direction: 'backward' }, 'unknown key "direction"'],
    ['groups.replay', { position: 7n }, 'unknown key "position"'],
    ['groups.replay', { positions: 0n }, 'positions must be a list'],
  ] as const)('%s with %o, which would silently do something else', ([method, options, message]) => expectRefusal(method, options, message))

  // For example, an event with a misspelt `subject` would be stored unencrypted, and could never be forgotten.
  it.for(['subjectId', 'tag', 'eventId', 'expected'])('an event with the key %s', async (key, { world }) => {
    const client = world.client(await world.nodes(1))
    await expect(client.append('a', [event, { ...event, [key]: 'x' }])).rejects.toThrow(`event 1 has an unknown key "${key}"`)
  })

  it('an unknown option of connect', () => {
    expect(() => connect({ nodes: ['http://127.0.0.1:1'], schemas: {} } as never)).toThrow('unknown key "schemas"')
    expect(() => connect(undefined as never)).toThrow(InvalidArgumentError)
  })
})

it('connect does not quote a connection string in its error, because it may contain a password', () => {
  expect(() => connect('esdb://admin:secret@host' as never)).toThrow(/^(?!.*secret).*nodes/)
  for (const node of [
    'esdb://admin:secret@host',
    'esdb://admin:secret@a:2113,b:2113',
    'admin:secret@host',
    'postgres://db?password=secret@secret',
    'postgres://u:secret&token=secret@db',
    'password = secret host=db',
  ])
    expect(() => connect({ nodes: [node] })).toThrow(/^(?!.*secret).*http or https URL/)
})

it('an event that was read can be appended again', async ({ world }) => {
  const client = world.client(await world.nodes(1))
  await client.append('a', event)
  const [read] = await Array.fromAsync(client.readStream('a'))
  expect(await client.append('a', { ...read!, id: crypto.randomUUID() })).toMatchObject({ revision: 1n })
})

it('an event may have the `kind` that Emmett adds', async ({ world }) => {
  const ofEmmett = { ...event, kind: 'Event' }
  expect(await world.client(await world.nodes(1)).append('a', ofEmmett)).toMatchObject({ revision: 0n })
})

it('a key whose value is undefined counts as absent', async ({ world }) => {
  const client = world.client(await world.nodes(1))
  expect(await client.append('a', event, { unknown: undefined, signal: undefined } as never)).toMatchObject({ revision: 0n })
})

it('a call refuses raw JSON with a lone surrogate before it is queued', async () => {
  const { rawJSON } = JSON as unknown as { readonly rawJSON: (text: string) => unknown }
  await using client = connect({ nodes: ['http://127.0.0.1:1'], readTimeout: 1 })
  await expect(client.setStreamMetadata('a', { custom: { text: rawJSON('"\ud800"') } })).rejects.toThrow(InvalidArgumentError)
})
