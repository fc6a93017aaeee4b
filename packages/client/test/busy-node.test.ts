/** Tests how the client shares a busy node among its requests. */
import { setImmediate } from 'node:timers/promises'
import { afterEach, expect, vi } from 'vitest'
import { BusyError, UnavailableError, type ConnectOptions } from '@synod/client'
import { all, it, rejection, type World } from './with-client.ts'

afterEach(() => void vi.useRealTimers())

/** Connects a client to a node that answers only when the test says so. The client's timers are fake. */
async function setUp(world: World, options: Partial<ConnectOptions> = {}) {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'] })
  const [node] = await world.nodes(1)
  const client = world.client([node], options)
  const event = { type: 'T', data: 'x'.repeat(1000) }
  await client.append('warm', event)
  const held = new Map<string, (refusal?: string) => void>()
  node.intercept = (message, connection) => {
    if (message.kind !== 'append') return false
    held.set(message.writes[0]!.stream, (refusal) =>
      refusal === undefined ? connection.send(node.store.append(message)) : connection.refuse(message.request, refusal),
    )
    return true
  }
  /** Returns the streams of the appends that the node has yet to answer, once no message is on its way. */
  const unanswered = async (): Promise<string[]> => {
    while (held.size !== client.status().appendsInFlight) await setImmediate()
    return [...held.keys()]
  }
  return {
    node,
    client,
    unanswered,
    /** Starts one append for each stream. Each promise resolves to the result or the error. */
    append: (...streams: string[]) => streams.map((stream) => client.append(stream, event).catch((error: unknown) => error)),
    answer: async (streams: string[], refusal?: string): Promise<void> => {
      await unanswered()
      for (const stream of streams) {
        held.get(stream)!(refusal)
        held.delete(stream)
      }
      await unanswered()
    },
  }
}

it('sends the oldest refused append as soon as another append has made room', async ({ world }) => {
  const { append, answer, unanswered } = await setUp(world)
  const [first] = append('first', 'old', 'young')
  void first!.then(() => append('new'))
  await answer(['young', 'old'], 'busy')
  await answer(['first'])
  expect(await unanswered()).toEqual(['old', 'new'])

  // An append keeps its place if it is refused again.
  await answer(['new', 'old'], 'busy')
  vi.advanceTimersByTime(26)
  expect(await unanswered()).toEqual(['old', 'young', 'new'])
})

it('resends a refused append early only once per pause, and lets other appends pass it', async ({ world }) => {
  const { append, answer, unanswered } = await setUp(world)
  void append('refused', 'a', 'b')
  await answer(['refused'], 'busy')
  await answer(['a'])
  await answer(['refused'], 'busy')
  await answer(['b'])
  void append('c')
  expect(await unanswered()).toEqual(['c'])

  vi.advanceTimersByTime(26)
  await answer(['refused'], 'busy')
  await answer(['c'])
  expect(await unanswered()).toEqual(['refused'])
})

it('retries a refused call before a younger refused read', async ({ world }) => {
  const { node, client } = await setUp(world)
  const kinds: string[] = []
  node.intercept = (message, connection) => {
    if (message.kind !== 'call' && message.kind !== 'read') return false
    kinds.push(message.kind)
    connection.refuse(message.request, 'busy')
    return true
  }
  void rejection(client.streamInfo('warm'))
  void rejection(all(client.readStream('warm')))
  while (client.status().counters.retries < 2) await setImmediate()
  vi.advanceTimersByTime(26)
  while (kinds.length < 4) await setImmediate()
  expect(kinds).toEqual(['call', 'read', 'call', 'read'])
})

it('keeps reading while many new groups are refused', async ({ world }) => {
  const { node, client } = await setUp(world)
  node.intercept = (message, connection) => {
    if (message.kind === 'call') connection.refuse(message.request, 'busy')
    return message.kind === 'call'
  }
  for (let group = 0; group < 64; group++) void rejection(client.groups.put(`g${group}`, {}))
  while (client.status().counters.retries < 64) await setImmediate()
  expect(await all(client.readStream('warm'))).toHaveLength(1)
})

it.for([{ appendsInFlightMax: 2 }, { appendBytesInFlightMax: 2500 }])(
  'does not send waiting appends in place of refused ones, with %o',
  async (options, { world }) => {
    const { append, answer, unanswered } = await setUp(world, options)
    void append('a', 'b', 'c')
    await answer(['a', 'b'], 'busy')
    void append('d')
    expect(await unanswered()).toEqual([])
    vi.advanceTimersByTime(26)
    await answer(['a'])
    expect(await unanswered()).toEqual(['b', 'c'])
  },
)

it.for([
  ['busy', { appendsWaitingMax: 2 }],
  ['unavailable', { appendsWaitingMax: 2 }],
  ['unavailable', { appendBytesWaitingMax: 2500 }],
] as const)('counts appends that were refused as %s towards %o', async ([refusal, options], { world }) => {
  const { client, append, answer } = await setUp(world, options)
  void append('a', 'b')
  await answer(['a', 'b'], refusal)
  const [third] = append('c')
  expect(client.status()).toMatchObject({ appendsInFlight: 0, appendsWaiting: 2 })
  expect(await third).toBeInstanceOf(BusyError)
})

it('pauses longer if many appends are refused', async ({ world }) => {
  const { append, answer, unanswered } = await setUp(world)
  const streams = Array.from({ length: 1000 }, (_, at) => `s${at}`)
  void append(...streams)
  await answer(streams, 'busy')
  vi.advanceTimersByTime(100)
  expect(await unanswered()).toEqual([])
  vi.advanceTimersByTime(25)
  expect(await unanswered()).toEqual(streams)
})

it('fails as busy if an append has waited behind refused ones until the time was up', async ({ world }) => {
  const { append, answer } = await setUp(world, { appendsInFlightMax: 1, appendTimeout: 500 })
  const [, waiting] = append('refused', 'waiting')
  await answer(['refused'], 'busy')
  vi.advanceTimersByTime(750)
  expect(await waiting).toBeInstanceOf(BusyError)
})

it('fails as unavailable if the busy node has died in the meantime', async ({ world }) => {
  const { node, client, append, answer } = await setUp(world, { appendsInFlightMax: 1, appendTimeout: 500 })
  const [, waiting] = append('refused', 'waiting')
  await answer(['refused'], 'busy')
  node.kill()
  while (client.status().lastProblem === undefined) await setImmediate()
  vi.advanceTimersByTime(750)
  expect(await waiting).toBeInstanceOf(UnavailableError)
})

it.for([true, false])(
  'gives up on a waiting append shortly before its deadline only if the node is busy (%s)',
  async (isBusy, { world }) => {
    const { client, append, answer } = await setUp(world, { appendsInFlightMax: 1, appendTimeout: 2000 })
    const [sent, waiting] = append('sent', 'waiting')
    await answer(['sent'], 'busy')
    vi.advanceTimersByTime(1750)
    if (isBusy) await answer(['sent'], 'busy')
    vi.advanceTimersByTime(250)
    expect(client.status()).toMatchObject({ appendsInFlight: 1, appendsWaiting: isBusy ? 0 : 1 })
    await answer(['sent'])
    expect(await sent).toMatchObject({ revision: 0n })
    if (isBusy) expect(await waiting).toBeInstanceOf(BusyError)
  },
)
