import { runInNewContext } from 'node:vm'
import { describe, expect, vi } from 'vitest'
import {
  BusyError,
  ClientClosedError,
  connect,
  EventIdConflictError,
  InvalidArgumentError,
  ProtocolViolationError,
  TooLargeError,
  withMetadata,
  WrongExpectedRevisionError,
  type Expected,
  type NewEvent,
} from '@synod/client'
import { all, it, rejection } from './with-client.ts'

describe('append', () => {
  it('sends the expected revision', async ({ world }) => {
    const nodes = await world.nodes(1)
    const client = world.client(nodes)
    const kinds: (Expected | undefined)[] = [undefined, 'any', 'noStream', 'streamExists', 0n, 9_007_199_254_740_991n]
    await Promise.allSettled(
      kinds.map((expected) => client.append('a', { type: 'T', data: 1 }, expected === undefined ? {} : { expected })),
    )
    expect(nodes[0].messages('append').map(({ writes: [write] }) => write?.expected)).toEqual([
      'any',
      'any',
      'noStream',
      'streamExists',
      0,
      9_007_199_254_740_991,
    ])
  })

  it('sends the appends of one event loop turn in one frame, and the appends that follow their answers in another', async ({ world }) => {
    const nodes = await world.nodes(1)
    const client = world.client(nodes)
    await client.append('first', { type: 'T', data: 0 })
    const before = nodes[0].frames
    const wrapped = async (lane: number, n: number): Promise<void> => {
      await client.append(`s${lane}`, { type: 'T', data: n })
    }
    await Promise.all(
      Array.from({ length: 256 }, async (_, lane) => {
        for (let n = 0; n < 4; n++) await wrapped(lane, n)
      }),
    )
    expect(nodes[0].frames - before).toBe(4)
    expect(nodes[0].store.events).toHaveLength(1025)
  })

  it('throws an error of its own class for each refusal of the node', async ({ world }) => {
    const nodes = await world.nodes(1)
    const client = world.client(nodes)
    await client.append('a', { type: 'T', data: 1 })
    const refused = await rejection(client.append('a', { type: 'T', data: 1 }, { expected: 5n }))
    expect(refused).toBeInstanceOf(WrongExpectedRevisionError)
    expect(refused).toMatchObject({ code: 'wrong_expected_revision', stream: 'a', expected: 5n, actual: 0n })
    expect(await rejection(client.append('b', { type: 'T', data: 1 }, { expected: 'streamExists' }))).toMatchObject({ actual: 'noStream' })

    for (const [code, type] of [
      ['event_id_conflict', EventIdConflictError],
      ['invalid_argument', InvalidArgumentError],
      ['too_large', TooLargeError],
    ] as const) {
      nodes[0].intercept = (message, connection) => {
        if (message.kind === 'append') connection.refuse(message.request, code)
        return message.kind === 'append'
      }
      const error = await rejection(client.append('a', { type: 'T', data: 1 }))
      expect(error).toBeInstanceOf(type)
      expect(error).toMatchObject({ code, message: `refused as ${code}` })
    }
    nodes[0].intercept = (message, connection) => {
      if (message.kind === 'append') connection.refuse(message.request, 'wrong_expected_revision', 'no JSON')
      return true
    }
    expect(await rejection(client.append('a', { type: 'T', data: 1 }))).toBeInstanceOf(ProtocolViolationError)
    expect(client.status().counters).toMatchObject({ appended: 1, appendsFailed: 6 })
  })

  it('refuses an invalid event before anything is sent', async ({ world }) => {
    const nodes = await world.nodes(1)
    const client = world.client(nodes)
    const cyclic: Record<string, unknown> = {}
    cyclic.self = cyclic
    const wrong: [unknown, RegExp][] = [
      [{ type: 'T', data: undefined }, /event 0: data cannot be represented as JSON \(undefined/],
      [{ type: 'T', data: 1n }, /event 0: data cannot be represented as JSON/],
      [{ type: 'T', data: cyclic }, /event 0: data cannot be represented as JSON .*circular/],
      [{ type: 'T', data: () => 1 }, /event 0: data/],
      [{ type: 'T', data: { deep: [1, Number.NaN] } }, /event 0: data .*NaN/],
      [{ type: 'T', data: [undefined] }, /event 0: data .*undefined at index 0/],
      [{ type: 'T', data: Object.assign([], { 1: 1 }) }, /event 0: data .*undefined at index 0/],
      [{ type: 'T', data: { deep: [{ at: new Date('no date') }] } }, /event 0: data .*invalid Date at "at"/],
      [{ type: 'T', data: { a: 1, run() {} } }, /event 0: data .*function at "run"/],
      [{ type: 'T', data: { a: 1, of: Symbol('s') } }, /event 0: data .*symbol at "of"/],
      [{ type: 'T', data: new Map([['a', 1]]) }, /event 0: data .*Map is not/],
      [{ type: 'T', data: { of: new Set([1]) } }, /event 0: data .*Set at "of"/],
      [{ type: 'T', data: { of: new ArrayBuffer(4) } }, /event 0: data .*ArrayBuffer at "of"/],
      [{ type: 'T', data: { of: Uint8Array.of(1) } }, /event 0: data .*Uint8Array at "of"/],
      [{ type: 'T', data: 1, metadata: { why: new Error('gone') } }, /event 0: metadata .*Error at "why"/],
      [{ type: 'T', data: 1, metadata: { at: Infinity } }, /event 0: metadata .*Infinity/],
      [
        [
          { type: 'T', data: 1 },
          { type: '', data: 1 },
        ],
        /event 1: type/,
      ],
      [{ data: 1 }, /event 0: type/],
      [{ type: 'T', data: 'text', contentType: 'text/plain' }, /event 0: contentType is only allowed if data is a Uint8Array/],
      [{ type: 'T', data: 1, metadata: {}, metadataContentType: 'a/b' }, /event 0: metadataContentType is only allowed if metadata/],
      [{ type: 'T', data: Uint8Array.of(1), contentType: 7 }, /event 0: contentType must be a well-formed string, not 7/],
      [{ type: '\ud800', data: 1 }, /event 0: type must be a well-formed string/],
      [{ type: 'T', data: 1, tags: ['\udc00'] }, /event 0: tags\[0\] must be a well-formed string/],
      [{ type: 'T', data: 1, tags: 'x' }, /event 0: tags/],
      [{ type: 'T', data: 1, id: '17' }, /event 0: id must be a UUID/],
      [{ type: 'T', data: 1, id: 17n }, /event 0: id must be a UUID.*, not 17n/],
      // A node would replace an all-zero id with a random one, so a retry would store the event a second time.
      [{ type: 'T', data: 1, id: '00000000-0000-0000-0000-000000000000' }, /event 0: id must be a UUID that is not all zeros/],
      [[], /at least one event/],
      [null, /event 0 must be an object/],
      // JavaScript allows a list with a hole, which `map` would skip.
      [Object.assign([], { 1: { type: 'T', data: 1 } }), /event 0 must be an object/],
    ]
    for (const [event, message] of wrong) {
      const error = await rejection(client.append('a', event as NewEvent))
      expect(error).toBeInstanceOf(InvalidArgumentError)
      expect((error as Error).message).toMatch(message)
    }
    for (const stream of ['', '\ud800', 7]) {
      expect(await rejection(client.append(stream as string, { type: 'T', data: 1 }))).toBeInstanceOf(InvalidArgumentError)
    }
    for (const expected of ['none', 1, -1n, 2n ** 53n]) {
      expect(await rejection(client.append('a', { type: 'T', data: 1 }, { expected: expected as Expected }))).toMatchObject({
        code: 'invalid_argument',
      })
    }
    expect(await rejection(client.append('a', { type: 'T', data: 'x'.repeat(16 * 1024 * 1024) }))).toBeInstanceOf(TooLargeError)
    expect(client.status().connections).toEqual([])
    expect(nodes[0].handshakes).toBe(0)
  })

  it('never exceeds the limits on appends in flight, and answers all appends', async ({ world }) => {
    const nodes = await world.nodes(1)
    let [open, most] = [0, 0]
    nodes[0].intercept = (message, connection) => {
      if (message.kind !== 'append') return false
      most = Math.max(most, ++open)
      setTimeout(() => {
        open--
        connection.send(nodes[0].store.append(message))
      }, 1)
      return true
    }
    const client = world.client(nodes, { appendsInFlightMax: 8 })
    const answers = await Promise.all(Array.from({ length: 100 }, (_, n) => client.append('a', { type: 'T', data: n })))
    expect(most).toBe(8)
    expect(answers.map(({ revision }) => Number(revision))).toEqual(Array.from({ length: 100 }, (_, n) => n))

    most = 0
    const narrow = world.client(nodes, { appendBytesInFlightMax: 2500 })
    await Promise.all(Array.from({ length: 20 }, () => narrow.append('b', { type: 'T', data: 'x'.repeat(1000) })))
    expect(most).toBe(2)
    // An append that is larger than the limit is sent alone.
    await narrow.append('b', { type: 'T', data: 'x'.repeat(10_000) })
  })

  it('fails as busy if too many appends are waiting', async ({ world }) => {
    const nodes = await world.nodes(1)
    nodes[0].intercept = (message) => message.kind === 'append'
    const client = world.client(nodes, { appendsInFlightMax: 2, appendsWaitingMax: 3 })
    const first = client.append('a', { type: 'T', data: 0 })
    await vi.waitFor(() => expect(nodes[0].messages('append')).toHaveLength(1), 30_000)
    const more = Array.from({ length: 4 }, () => client.append('a', { type: 'T', data: 0 }))
    expect(client.status()).toMatchObject({ appendsInFlight: 2, appendsWaiting: 3 })
    const error = await rejection(client.append('a', { type: 'T', data: 0 }))
    expect(error).toBeInstanceOf(BusyError)
    expect(error).toMatchObject({ code: 'busy' })
    // The waiting appends are sent when there is room.
    nodes[0].intercept = undefined
    for (const message of nodes[0].messages('append')) {
      for (const connection of nodes[0].connections) connection.send(nodes[0].store.append(message))
    }
    await Promise.all([first, ...more])

    const small = world.client(nodes, { appendsInFlightMax: 1, appendBytesWaitingMax: 5000 })
    const data = 'x'.repeat(2000)
    const settled = await Promise.allSettled(Array.from({ length: 6 }, () => small.append('b', { type: 'T', data })))
    expect(settled.map(({ status }) => status)).toEqual(['fulfilled', 'fulfilled', 'rejected', 'rejected', 'rejected', 'rejected'])
  })

  it('rejects with the signal’s reason, whether the append waits or is in flight', async ({ world }) => {
    const nodes = await world.nodes(1)
    nodes[0].intercept = (message) => message.kind === 'append'
    const client = world.client(nodes, { appendsInFlightMax: 1 })
    const reasons = [new Error('before'), new Error('in flight'), new Error('waiting')]
    expect(await rejection(client.append('a', { type: 'T', data: 1 }, { signal: AbortSignal.abort(reasons[0]) }))).toBe(reasons[0])
    const [inFlight, waiting] = [new AbortController(), new AbortController()]
    const ends = [inFlight, waiting].map(({ signal }) => rejection(client.append('a', { type: 'T', data: 1 }, { signal })))
    await vi.waitFor(() => expect(nodes[0].messages('append')).toHaveLength(1), 30_000)
    waiting.abort(reasons[2])
    expect(await ends[1]).toBe(reasons[2])
    inFlight.abort(reasons[1])
    expect(await ends[0]).toBe(reasons[1])
    const [sent] = nodes[0].messages('append')
    await vi.waitFor(() => expect(nodes[0].messages('cancel')).toEqual([{ kind: 'cancel', request: sent?.request }]), 10_000)
    expect(client.status()).toMatchObject({ appendsInFlight: 0, appendsWaiting: 0 })
    nodes[0].intercept = undefined
    await client.append('a', { type: 'T', data: 2 })
    expect(nodes[0].store.events).toHaveLength(1)
  })

  it('sends none of the waiting appends when their shared signal aborts', async ({ world }) => {
    const nodes = await world.nodes(1)
    const client = world.client(nodes, { appendsInFlightMax: 1 })
    await client.append('first', { type: 'T', data: 0 })
    const shared = new AbortController()
    const ends = [1, 2, 3].map((data) => rejection(client.append('a', { type: 'T', data }, { signal: shared.signal })))
    const other = client.append('other', { type: 'T', data: 4 })
    shared.abort()
    await Promise.all([...ends, other])
    expect(nodes[0].messages('append').map(({ writes }) => writes[0]?.stream)).toEqual(['first', 'a', 'other'])
  })

  it('finishes the appends in flight when the client closes, and accepts no more', async ({ world }) => {
    const nodes = await world.nodes(1)
    const client = world.client(nodes)
    const under = client.append('a', { type: 'T', data: 1 })
    const closing = client.close()
    expect(await rejection(client.append('a', { type: 'T', data: 2 }))).toBeInstanceOf(ClientClosedError)
    expect(await under).toEqual({ position: 1n, revision: 0n, revisions: [0n] })
    await closing
    await client.close()
    expect(await rejection(all(client.readAll()))).toMatchObject({ code: 'client_closed' })
    expect(await rejection(all(client.subscribe()))).toMatchObject({ code: 'client_closed' })
    await vi.waitFor(() => expect(nodes[0].connections.size).toBe(0), 10_000)
    expect(client.status()).toMatchObject({ isClosed: true, connections: [], counters: { appended: 1 } })
    {
      await using scoped = connect({ nodes: [nodes[0].url] })
      await scoped.append('a', { type: 'T', data: 3 })
    }
    await vi.waitFor(() => expect(nodes[0].connections.size).toBe(0), 10_000)
  })
})

describe('connect', () => {
  it('refuses a limit that is a bigint', () => {
    expect(() => connect({ nodes: ['http://127.0.0.1:1'], appendTimeout: 5n as never })).toThrow(InvalidArgumentError)
  })

  it.each([
    [{ nodes: [] }, /nodes/],
    [{ nodes: ['127.0.0.1:2113'] }, /http or https URL/],
    [{ nodes: [7] }, /http or https URL/],
    [{ nodes: ['http://127.0.0.1:1'], appendTimeout: 0 }, /appendTimeout/],
    [{ nodes: ['http://127.0.0.1:1'], appendsInFlightMax: 1.5 }, /appendsInFlightMax/],
    [{ nodes: ['http://127.0.0.1:1'], events: { T: 7 } }, /Standard Schemas/],
    [{ nodes: ['http://127.0.0.1:1'], parseJson: 'text' }, /parseJson must be a function/],
    [{ nodes: ['http://127.0.0.1:1'], events: null }, /events must be/],
    [{ nodes: ['http://127.0.0.1:1'], events: 1 }, /events must be/],
  ])('refuses %j', (options, message) => {
    expect(() => connect(options as unknown as { nodes: string[] })).toThrow(message)
    expect(() => connect(options as unknown as { nodes: string[] })).toThrow(InvalidArgumentError)
  })
})

it("an undefined value in an event's metadata does not erase the value from withMetadata", async ({ world }) => {
  const client = world.client(await world.nodes(1))
  await withMetadata({ a: 1, b: 2 }, () => client.append('a', { type: 'T', data: 1, metadata: { a: undefined, b: null } }))
  expect(await all(client.readStream('a'))).toMatchObject([{ metadata: { a: 1, b: null } }])
})

it('refuses a list item whose toJSON returns undefined, which JSON would turn into null', async ({ world }) => {
  const client = world.client(await world.nodes(1))
  const nothing = { toJSON: () => undefined }
  await expect(client.append('a', { type: 'T', data: [1, nothing] })).rejects.toThrow('undefined at index 1 of a list')
  await client.append('a', { type: 'T', data: { nothing } })
  expect((await all(client.readStream('a'))).map(({ data }) => data)).toEqual([{}])
})

it('does not merge added metadata into a JSON.rawJSON value', async ({ world }) => {
  const client = world.client(await world.nodes(1))
  const metadata = (JSON as unknown as { rawJSON(text: string): unknown }).rawJSON('7')
  await withMetadata({ a: 1 }, () => client.append('a', { type: 'T', data: 1, metadata }))
  expect(await all(client.readStream('a'))).toMatchObject([{ metadata: 7 }])
})

it('decides without crypto.randomUUID, which browsers offer only on secure pages', async ({ world }) => {
  const client = world.client(await world.nodes(1))
  const event = { type: 'T', data: 1 }
  await client.append('a', event)
  using randomUUID = vi.spyOn(crypto, 'randomUUID')
  await client.decide('a', { initialState: () => 0, evolve: (state) => state, decide: () => event })
  expect(randomUUID).not.toHaveBeenCalled()
})

// Jest and jsdom give the code under test its own built-in classes, which differ from Node's.
describe('a value from another realm', () => {
  it('gets the added metadata if it is a plain object', async ({ world }) => {
    const client = world.client(await world.nodes(1))
    const metadata: unknown = runInNewContext('({ by: "ada" })')
    await withMetadata({ correlationId: 'r-1' }, () => client.append('a', { type: 'T', data: 1, metadata }))
    expect(await all(client.readStream('a'))).toMatchObject([{ metadata: { by: 'ada', correlationId: 'r-1' } }])
  })

  it('is stored as bytes if it is a Uint8Array', async ({ world }) => {
    const client = world.client(await world.nodes(1))
    await client.append('a', { type: 'T', data: runInNewContext('Uint8Array.of(1, 2)') as unknown })
    expect(await all(client.readStream('a'))).toMatchObject([{ data: Uint8Array.of(1, 2), contentType: 'application/octet-stream' }])
  })
})
