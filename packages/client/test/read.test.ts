import { describe, expect, vi } from 'vitest'
import { BusyError, InvalidArgumentError, ProtocolViolationError, UnavailableError, type ReadOptions } from '@synod/client'
import { encodeRecord, drawUuid } from '@synod/event-record'
import { all, it, rejection, takeEvents } from './with-client.ts'
import type { ScriptedNode } from './scripted/scripted-node.ts'

function fill(node: ScriptedNode, stream: string, count: number): void {
  const records = Array.from({ length: count }, (_, n) => encodeRecord({ type: 'T', data: Buffer.from(String(n)) }, drawUuid(), 0))
  node.store.append({ kind: 'append', request: 1, writes: [{ stream, expected: 'any', records }] })
}

describe('reading', { concurrent: true }, () => {
  it('raises atLeast for later pages to cover the events received, because a lagging node may answer', async ({ world }) => {
    const nodes = await world.nodes(1)
    fill(nodes[0], 'a', 300)
    await all(world.client(nodes).readStream('a', { direction: 'backward', consistency: 'local', atLeast: 7n }))
    expect(nodes[0].messages('read').map(({ atLeast }) => atLeast)).toEqual([7, 300])
  })

  it('requests nothing before it is iterated, little at first, and never more than is needed', async ({ world }) => {
    const nodes = await world.nodes(1)
    fill(nodes[0], 'a', 5000)
    const client = world.client(nodes)
    const events = client.readStream('a')
    expect(client.status().connections).toEqual([])
    expect(nodes[0].handshakes).toBe(0)
    for await (const { revision } of events) if (revision === 100n) break
    expect(nodes[0].messages('read').map(({ from, limit }) => [from, limit])).toEqual([[undefined, 256]])
    for await (const { revision } of events) if (revision === 200n) break
    // The client had already requested the second page when the reader left.
    await vi.waitFor(() => expect(nodes[0].messages('read')).toHaveLength(3), 30_000)
    await all(events)
    expect(
      nodes[0]
        .messages('read')
        .slice(3)
        .map(({ from, limit }) => [from, limit]),
    ).toEqual([
      [undefined, 256],
      [256, 1024],
      [1280, 1024],
      [2304, 1024],
      [3328, 1024],
      [4352, 1024],
      [5000, 1024],
    ])
  })

  it('continues at another node without a gap if its node goes away, stops or is busy', async ({ world }) => {
    const nodes = await world.nodes(3)
    fill(nodes[0], 'a', 4000)
    const client = world.client(nodes)
    let refusals = 0
    for (const node of nodes) {
      node.intercept = (message, connection) => {
        if (message.kind !== 'read' || message.from !== 1280 || refusals === 4) return false
        const code = ['unavailable', 'busy', 'killed', 'busy'][refusals++] ?? ''
        if (code === 'killed') node.kill()
        else connection.refuse(message.request, code)
        return true
      }
    }
    const events = await all(client.readStream('a'))
    expect(events.map(({ revision }) => Number(revision))).toEqual(Array.from({ length: 4000 }, (_, n) => n))
    expect(client.status().counters).toMatchObject({ retries: 4 })
  })

  it('requests a smaller page if the connection was lost during a large one', async ({ world }) => {
    const nodes = await world.nodes(1)
    fill(nodes[0], 'a', 1000)
    const client = world.client(nodes)
    nodes[0].intercept = (message, connection) => {
      if (message.kind !== 'read' || message.limit <= 64) return false
      connection.socket.terminate()
      return true
    }
    expect(await all(client.readStream('a', { limit: 300 }))).toHaveLength(300)
    expect(nodes[0].messages('read').map(({ limit }) => limit)).toEqual(expect.arrayContaining([256, 128, 64]))
  })

  it.for([
    { direction: 'forward', considered: 7, positions: [8n, 9n, 10n] },
    { direction: 'backward', considered: 4, positions: [3n, 2n, 1n] },
  ] as const)('continues $direction where a search past the events of others ran out of time', async (asked, { world }) => {
    const nodes = await world.nodes(1)
    fill(nodes[0], 'a', 10)
    const { direction, considered, positions } = asked
    nodes[0].intercept = (message, connection) => {
      if (message.kind !== 'read' || message.from !== undefined) return false
      connection.send({ kind: 'page', request: message.request, events: [], considered, isEnd: false })
      return true
    }
    const events = await all(world.client(nodes).readAll({ direction }))
    expect(events.map(({ position }) => position)).toEqual(positions)
  })

  it.for([
    { options: {}, isEnd: false },
    { options: { filter: {} }, isEnd: true },
  ])('discards a page that does not say which position was last considered: %j', async ({ options, isEnd }, { world }) => {
    const nodes = await world.nodes(1)
    nodes[0].intercept = (message, connection) => {
      if (message.kind === 'read') connection.send({ kind: 'page', request: message.request, events: [], isEnd })
      return message.kind === 'read'
    }
    expect(await rejection(all(world.client(nodes, { readTimeout: 500 }).readAll(options)))).toBeInstanceOf(UnavailableError)
  })

  it('reads locally from a node that does not serve', async ({ world }) => {
    const nodes = await world.nodes(1)
    fill(nodes[0], 'a', 1)
    nodes[0].isServing = false
    const client = world.client(nodes, { readTimeout: 500 })
    expect(await all(client.readAll({ consistency: 'local' }))).toHaveLength(1)
    const error = await rejection(all(client.readAll()))
    expect(error).toBeInstanceOf(UnavailableError)
    expect(error).toMatchObject({ outcomeUnknown: false, eventIds: [] })
    nodes[0].isServing = true
    nodes[0].announce()
    nodes[0].intercept = (message, connection) => {
      if (message.kind === 'read') connection.refuse(message.request, 'busy')
      return message.kind === 'read'
    }
    expect(await rejection(all(client.readAll()))).toBeInstanceOf(BusyError)
  })

  it('rejects with the signal’s reason, while it waits and in the middle of a page', async ({ world }) => {
    const nodes = await world.nodes(1)
    fill(nodes[0], 'a', 10)
    const client = world.client(nodes)
    const reason = new Error('enough')
    expect(await rejection(all(client.readAll({ signal: AbortSignal.abort(reason) })))).toBe(reason)
    const middle = new AbortController()
    const taken: bigint[] = []
    const reading = (async () => {
      for await (const { revision } of client.readStream('a', { signal: middle.signal })) {
        taken.push(revision)
        if (revision === 3n) middle.abort(reason)
      }
    })()
    expect(await rejection(reading)).toBe(reason)
    expect(taken).toEqual([0n, 1n, 2n, 3n])
    nodes[0].intercept = (message) => message.kind === 'read'
    const waiting = new AbortController()
    const asked = rejection(all(client.readAll({ signal: waiting.signal })))
    const before = nodes[0].messages('read').length
    await vi.waitFor(() => expect(nodes[0].messages('read').length).toBeGreaterThan(before), 30_000)
    waiting.abort(reason)
    expect(await asked).toBe(reason)
    await vi.waitFor(() => expect(nodes[0].messages('cancel').length).toBeGreaterThan(0), 10_000)
  })

  it('ends with an error if the client is closed', async ({ world }) => {
    const nodes = await world.nodes(1)
    nodes[0].intercept = (message) => message.kind === 'read'
    const client = world.client(nodes)
    const asked = rejection(all(client.readAll()))
    await vi.waitFor(() => expect(nodes[0].messages('read')).toHaveLength(1), 30_000)
    await client.close()
    expect(await asked).toMatchObject({ code: 'client_closed' })
  })

  it('ends without an error if the reader stops while it waits for a page', async ({ world }) => {
    const reading = world
      .client(await world.nodes(1))
      .readAll()
      [Symbol.asyncIterator]()
    const waiting = reading.next()
    await reading.return?.()
    expect(await waiting).toEqual({ done: true, value: undefined })
  })

  it('reports a node that returns earlier events or invalid bytes', async ({ world }) => {
    const nodes = await world.nodes(1)
    fill(nodes[0], 'a', 2000)
    const client = world.client(nodes)
    nodes[0].intercept = (message, connection) => {
      if (message.kind === 'read' && message.from !== undefined)
        connection.send(nodes[0].store.read({ ...message, from: message.from - 1 }))
      return message.kind === 'read' && message.from !== undefined
    }
    const error = await rejection(all(client.readStream('a')))
    expect(error).toBeInstanceOf(ProtocolViolationError)
    expect(error).toMatchObject({ code: 'protocol_violation' })
    for (const record of [new Uint8Array(7), encodeRecord({ type: 'T', data: Buffer.from('{') }, drawUuid(), 0)]) {
      nodes[0].intercept = (message, connection) => {
        if (message.kind !== 'read') return false
        connection.send({
          kind: 'page',
          request: message.request,
          events: [{ stream: 'a', revision: 0, position: 1, record }],
          isEnd: false,
        })
        return true
      }
      const iterator = client.readStream('a')[Symbol.asyncIterator]()
      expect(await rejection(iterator.next())).toMatchObject({
        code: 'protocol_violation',
        message: expect.stringMatching(/revision 0 of stream "a"/) as string,
      })
      expect(await iterator.next()).toEqual({ done: true, value: undefined })
    }
  })

  it('passes the stored text of data and metadata to the function that parses it', async ({ world }) => {
    const nodes = await world.nodes(1)
    const data = '{ "b": 12345678901234567890.10, "1": "\\ud800" }'
    const records = [encodeRecord({ type: 'T', data: Buffer.from(data), metadata: Buffer.from('1e400') }, drawUuid(), 0)]
    nodes[0].store.append({ kind: 'append', request: 1, writes: [{ stream: 'a', expected: 'any', records }] })
    const texts = world.client(nodes, { parseJson: (text) => text })
    expect(await all(texts.readStream('a'))).toMatchObject([{ data, metadata: '1e400' }])
    expect(await takeEvents(texts.subscribe(), 1)).toMatchObject([{ data, metadata: '1e400' }])
    expect(await all(world.client(nodes).readStream('a'))).toMatchObject([{ data: JSON.parse(data) as unknown, metadata: Infinity }])
  })

  it.for([
    { from: -1n },
    { from: 1 },
    { from: 2n ** 53n },
    { limit: 0 },
    { limit: 1.5 },
    { direction: 'sideways' },
    { consistency: 'eventual' },
  ])('refuses %o', async (options, { world }) => {
    const client = world.client(await world.nodes(1))
    expect(() => client.readAll(options as ReadOptions)).toThrow(InvalidArgumentError)
    expect(() => client.readStream('', {})).toThrow(InvalidArgumentError)
    expect(() => client.readStream(undefined as never)).toThrow(InvalidArgumentError)
  })
})
