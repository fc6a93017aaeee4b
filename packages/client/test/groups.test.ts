import { describe, expect } from 'vitest'
import { z } from 'zod'
import {
  connect,
  GroupExistsError,
  GroupNotFoundError,
  InvalidArgumentError,
  ProtocolViolationError,
  SchemaError,
  TooLargeError,
  UnavailableError,
  type GroupDelivery,
} from '@synod/client'
import type { ClientMessage } from '@synod/client-protocol'
import { drawUuid, encodeRecord } from '@synod/event-record'
import type { ScriptedConnection, ScriptedNode } from './scripted/scripted-node.ts'
import { all, it, rejection, until } from './with-client.ts'

const status = {
  group: 'g',
  definition: { filter: {}, from: 1, partitionBy: 'stream', partitions: 64, ackDeadlineMs: 30_000, attemptsMax: 10, parkedMax: 1000 },
  generation: 3,
  consumers: [{ consumer: 'c', node: 'n1', partitions: 64 }],
  settled: 7,
  lag: 5,
  parked: 1,
  partitions: [{ partition: 0, settled: 7, inFlight: 1, parked: 1, oldest: { position: 8, attempts: 2 }, why: 'it waits' }],
}

/** Makes the node answer each call with the result of `answer`. */
function answering(node: ScriptedNode, answer: (method: string, argument: unknown) => string): void {
  node.intercept = (message, connection) => {
    if (message.kind !== 'call') return false
    connection.send({ kind: 'result', request: message.request, result: answer(message.method, JSON.parse(message.argument)) })
    return true
  }
}

describe('calls', { concurrent: true }, () => {
  it('are sent as JSON, and return bigints', async ({ world }) => {
    const nodes = await world.nodes(1)
    const client = world.client(nodes)
    const asked: [string, unknown][] = []
    const event = {
      stream: 's',
      revision: 4,
      position: 9,
      id: 'i',
      type: 'T',
      data: { n: 1 },
      metadata: null,
      tags: ['x'],
      recordedAt: '2026-11-23T09:00:00.000Z',
    }
    let answeredEvent: object = event
    const state = { stream: 's', metadata: { truncateBefore: 3, custom: { a: 1 } }, version: 2, state: 'open' }
    answering(nodes[0], (method, argument) => {
      asked.push([method, argument])
      if (method === 'streamInfo')
        return JSON.stringify({ stream: 's', firstRevision: 3, lastRevision: 4, length: 2, lastEvent: answeredEvent })
      if (method === 'listGroups') return JSON.stringify([{ ...status, partitions: undefined }])
      if (method === 'parkedEvents')
        return JSON.stringify((argument as { after: number }).after === 3 ? [{ event, partition: 5, attempts: 10, reason: 'why' }] : [])
      if (method === 'replayParked') return '{"replayed":2}'
      return JSON.stringify(method.endsWith('Group') ? status : state)
    })
    const recorded = { ...event, revision: 4n, position: 9n, metadata: undefined, recordedAt: new Date(event.recordedAt) }
    expect(await client.streamInfo('s', { atLeast: 9n })).toEqual({
      stream: 's',
      firstRevision: 3n,
      lastRevision: 4n,
      length: 2,
      lastEvent: recorded,
    })
    answeredEvent = {
      ...event,
      data: undefined,
      contentType: 'image/png',
      dataBase64: 'AP8=',
      metadata: undefined,
      metadataContentType: 'a/b',
      metadataBase64: '',
    }
    expect((await client.streamInfo('s')).lastEvent).toMatchObject({
      data: Uint8Array.of(0, 255),
      contentType: 'image/png',
      metadata: new Uint8Array(0),
      metadataContentType: 'a/b',
    })
    asked.pop()
    const told = { ...state, metadata: { truncateBefore: 3n, custom: { a: 1 } } }
    expect(await client.streamMetadata('s', { consistency: 'local' })).toEqual(told)
    expect(await client.setStreamMetadata('s', { maxCount: 5, truncateBefore: 3n })).toEqual(told)
    await client.deleteStream('s', { isHard: true, expected: 4n })
    const { partitions, ...summary } = status
    const group = { ...summary, definition: { ...status.definition, from: 1n }, settled: 7n, lag: 5n }
    const whole = { ...group, partitions: [{ ...partitions[0], settled: 7n, oldest: { position: 8n, attempts: 2 } }] }
    expect(await client.groups.put('g', { filter: { categories: ['order'] }, from: 'end', partitionBy: { tagPrefix: 'c:' } })).toEqual(
      whole,
    )
    expect(await client.groups.get('g')).toEqual(whole)
    expect(await client.groups.list()).toEqual([group])
    expect(await all(client.groups.parked('g', { after: 3n }))).toEqual([{ event: recorded, partition: 5, attempts: 10, reason: 'why' }])
    expect(await client.groups.replay('g', { positions: [9n] })).toEqual({ replayed: 2 })
    await client.groups.delete('g')
    expect(asked).toEqual([
      ['streamInfo', { stream: 's', consistency: 'linearizable', atLeast: 9 }],
      ['streamMetadata', { stream: 's', consistency: 'local' }],
      ['setStreamMetadata', { stream: 's', metadata: { maxCount: 5, truncateBefore: 3 } }],
      ['deleteStream', { stream: 's', hard: true, expected: 4 }],
      ['putGroup', { group: 'g', definition: { filter: { categories: ['order'] }, from: 'end', partitionBy: { tagPrefix: 'c:' } } }],
      ['getGroup', { group: 'g' }],
      ['listGroups', {}],
      ['parkedEvents', { group: 'g', after: 3, limit: 256 }],
      ['parkedEvents', { group: 'g', after: 9, limit: 256 }],
      ['replayParked', { group: 'g', positions: [9] }],
      ['deleteGroup', { group: 'g' }],
    ])
  })

  it('list streams', async ({ world }) => {
    const nodes = await world.nodes(1)
    const client = world.client(nodes)
    const asked: unknown[] = []
    const stream = { stream: 's', revision: 4, position: 9, recordedAt: '2026-11-23T09:00:00.000Z' }
    answering(nodes[0], (method, argument) => {
      asked.push([method, argument])
      return JSON.stringify(asked.length === 1 ? { streams: [stream], cursor: '9.8.1' } : { streams: [] })
    })
    expect(await client.listStreams()).toEqual({
      streams: [{ stream: 's', revision: 4n, position: 9n, recordedAt: new Date(stream.recordedAt) }],
      cursor: '9.8.1',
    })
    const options = { prefix: '', order: 'name', cursor: '9.8.1', limit: 7, consistency: 'local', atLeast: 9n } as const
    expect(await client.listStreams(options)).toEqual({ streams: [] })
    expect(asked).toEqual([
      ['listStreams', { limit: 256, consistency: 'linearizable' }],
      ['listStreams', { ...options, atLeast: 9 }],
    ])
  })

  it('keep all digits of an event’s data', async ({ world }) => {
    const nodes = await world.nodes(1)
    const client = world.client(nodes, { parseJson: (text) => text })
    answering(
      nodes[0],
      () =>
        '{"stream":"s","firstRevision":0,"lastRevision":0,"length":1,"lastEvent":{"stream":"s","revision":0,"position":1,"id":"i","type":"T","data":{"n":12345678901234567890.10,"m":1},"metadata":null,"tags":[],"recordedAt":"2026-11-23T09:00:00.000Z"}}',
    )
    expect((await client.streamInfo('s')).lastEvent?.data).toBe('{"n":12345678901234567890.10,"m":1}')
  })

  it('are checked before anything is sent', async ({ world }) => {
    const nodes = await world.nodes(1)
    const client = world.client(nodes)
    const refused = [
      client.groups.get(''),
      client.groups.put('g', { from: 7 as never }),
      client.groups.put('g', { partitions: 7n as never }),
      client.setStreamMetadata('s', { custom: { age: Number.NaN } }),
      client.setStreamMetadata('s', { maxcount: 7 } as never),
      client.streamInfo('s', { consistency: 'strong' as never }),
      client.deleteStream('', {}),
      client.listStreams({ order: 'size' as never }),
      client.listStreams({ limit: 0 }),
      client.listStreams({ prefix: 7 as never }),
    ]
    for (const { reason } of (await Promise.allSettled(refused)) as PromiseRejectedResult[])
      expect(reason).toBeInstanceOf(InvalidArgumentError)
    await expect(client.listStreams({ limit: Infinity })).rejects.toThrow(/^limit must be an integer/)
    expect(() => client.groups.consume('g', { consumer: '' })).toThrow(/the name of a consumer/)
    expect(nodes[0].received).toEqual([])
  })

  it('are refused like reads if they do not fit into a message, which would close the shared connection', async ({ world }) => {
    const nodes = await world.nodes(1)
    const client = world.client(nodes, { readTimeout: 1000 })
    const huge = 'x'.repeat(16 * 1024 * 1024)
    expect(await rejection(client.setStreamMetadata('s', { custom: { huge } }))).toBeInstanceOf(TooLargeError)
    expect(() => client.readStream(huge)).toThrow(TooLargeError)
    expect(() => client.subscribe({ filter: { items: [{ tags: [huge] }] } })).toThrow(TooLargeError)
    expect(() => client.groups.consume(huge)).toThrow(TooLargeError)
    expect(client.status().connections).toEqual([])
    expect(nodes[0].handshakes).toBe(0)
  })

  it('throw the matching error for each refusal', async ({ world }) => {
    const nodes = await world.nodes(1)
    const client = world.client(nodes)
    let code = ''
    nodes[0].intercept = (message, connection) => {
      if (message.kind === 'call') connection.refuse(message.request, code)
      return message.kind === 'call'
    }
    code = 'group_not_found'
    expect(await rejection(client.groups.get('g'))).toBeInstanceOf(GroupNotFoundError)
    code = 'group_exists'
    expect(await rejection(client.groups.put('g'))).toBeInstanceOf(GroupExistsError)
    nodes[0].intercept = (message, connection) => {
      if (message.kind === 'call') connection.send({ kind: 'result', request: message.request, result: '{' })
      return message.kind === 'call'
    }
    expect(await rejection(client.groups.list())).toBeInstanceOf(ProtocolViolationError)
  })

  it('are retried at another node if they change nothing, and otherwise only if nothing was sent', async ({ world }) => {
    const nodes = await world.nodes(2)
    const client = world.client(nodes)
    await client.append('warm', { type: 'T', data: 1 })
    await until(() => expect(client.status().connections.some(({ isLeader }) => isLeader)).toBe(true))
    let calls = 0
    nodes[0].intercept = (message) => message.kind === 'call' && ++calls > 0
    answering(nodes[1]!, () => JSON.stringify(status))
    const got = client.groups.get('g')
    const deleted = rejection(client.groups.delete('g'))
    await until(() => expect(calls).toBe(2))
    nodes[0].kill()
    expect(await got).toMatchObject({ group: 'g' })
    expect(await deleted).toBeInstanceOf(UnavailableError)
    expect(await deleted).toMatchObject({ outcomeUnknown: true })
    expect(nodes[1]!.messages('call').map(({ method }) => method)).toEqual(['getGroup'])
    let tries = 0
    nodes[1]!.intercept = (message, connection) => {
      if (message.kind !== 'call') return false
      if (++tries === 1) connection.refuse(message.request, 'busy')
      else connection.send({ kind: 'result', request: message.request, result: 'null' })
      return true
    }
    await client.groups.delete('g')
    expect(tries).toBe(2)
  })

  it.for(['in flight', 'lost'])(
    'time out with an unknown outcome if they change something and an attempt is %s',
    async (how, { world }) => {
      const [node] = await world.nodes(1)
      const client = world.client([node], { readTimeout: 200 })
      await client.append('warm', { type: 'T', data: 1 })
      node.intercept = (message) => message.kind === 'call'
      const errors = Promise.all([client.groups.put('g'), client.forgetSubject('s'), client.groups.get('g')].map(rejection))
      await until(() => expect(node.messages('call')).toHaveLength(3))
      if (how === 'lost') node.kill()
      expect(await errors).toMatchObject([{ outcomeUnknown: true }, { outcomeUnknown: true }, { outcomeUnknown: false }])
    },
  )

  it('have an unknown outcome if they change something and their retry is refused', async ({ world }) => {
    const [node] = await world.nodes(1)
    const client = world.client([node])
    let codes: string[] = []
    node.intercept = (message, connection) => {
      if (message.kind === 'call') connection.refuse(message.request, codes.shift()!)
      return message.kind === 'call'
    }
    const refused = (call: () => Promise<unknown>, ...refusals: string[]): Promise<unknown> => ((codes = refusals), rejection(call()))
    const unknown = { code: 'unavailable', outcomeUnknown: true }
    expect(await refused(() => client.forgetSubject('s'), 'unavailable', 'forbidden')).toMatchObject(unknown)
    expect(await refused(() => client.forgetSubject('s'), 'forbidden')).toMatchObject({ code: 'forbidden' })
    expect(await refused(() => client.groups.put('g'), 'unavailable', 'group_exists')).toMatchObject({ code: 'group_exists' })
    expect(await refused(() => client.groups.get('g'), 'unavailable', 'forbidden')).toMatchObject({ code: 'forbidden' })
  })
})

/** The node's side of a membership, which the test controls. */
class Dispatcher {
  /** The ids of the events that were delivered, by position. */
  ids: Record<number, ReturnType<typeof drawUuid>> = {}
  readonly joined: { readonly message: Extract<ClientMessage, { kind: 'consume' }>; readonly connection: ScriptedConnection }[] = []
  readonly begun: number[] = []
  readonly acknowledged: number[] = []
  readonly rejected: { position: number; rejection: string; reason: string }[] = []
  settles = true

  constructor(node: ScriptedNode) {
    node.intercept = (message, connection) => {
      if (message.kind === 'consume') this.joined.push({ message, connection })
      else if (message.kind === 'begin') this.begun.push(...message.positions)
      else if (message.kind === 'acknowledge') {
        this.acknowledged.push(...message.positions)
        const { request, generation, positions } = message
        if (this.settles) connection.send({ kind: 'settled', request, generation, positions })
      } else if (message.kind === 'reject') {
        const { position, rejection: how, reason } = message
        this.rejected.push({ position, rejection: how, reason })
      } else return false
      return true
    }
  }

  async assign(generation: number): Promise<void> {
    await until(() => expect(this.joined.length).toBeGreaterThan(0))
    const { message, connection } = this.joined.at(-1)!
    connection.send({ kind: 'assigned', request: message.request, generation, partitions: [0, 1] })
  }

  /** The data of each event is its position, unless other data is given. */
  deliver(
    generation: number,
    positions: readonly number[],
    partitionOf: (position: number) => number = () => 0,
    attempt = 1,
    data: Readonly<Record<number, unknown>> = {},
  ): void {
    const { message, connection } = this.joined.at(-1)!
    const events = positions.map((position) => ({
      stream: `s${partitionOf(position)}`,
      revision: position - 1,
      position,
      record: encodeRecord(
        { type: 'T', data: Buffer.from(JSON.stringify(data[position] ?? position)) },
        (this.ids[position] ??= drawUuid()),
        0,
      ),
      partition: partitionOf(position),
      attempt,
    }))
    connection.send({ kind: 'groupEvents', request: message.request, generation, events })
  }
}

describe('consuming', { concurrent: true }, () => {
  it('keeps its options if the caller reuses them before it iterates', async ({ world }) => {
    const nodes = await world.nodes(1)
    const dispatcher = new Dispatcher(nodes[0])
    const options = { consumer: 'first' }
    const consumption = world.client(nodes).groups.consume('g', options)
    options.consumer = 'second'
    const iterator = consumption[Symbol.asyncIterator]()
    const next = iterator.next()
    await dispatcher.assign(1)
    expect(dispatcher.joined[0]?.message).toMatchObject({ consumer: 'first' })
    await Promise.all([iterator.return?.(), next])
  })

  it('delivers events, reports the outcome of acknowledgements, and returns credit', async ({ world }) => {
    const nodes = await world.nodes(1)
    const dispatcher = new Dispatcher(nodes[0])
    const client = world.client(nodes, { subscriptionBytesMax: 200 })
    const iterator = client.groups.consume('g', { consumer: 'me' })[Symbol.asyncIterator]()
    const first = iterator.next()
    await dispatcher.assign(3)
    dispatcher.deliver(3, [1, 2, 3])
    const delivery = (await first).value!
    expect(delivery).toMatchObject({ event: { position: 1n, data: 1 }, partition: 0, attempt: 1, generation: 3, isCurrent: true })
    expect(dispatcher.joined[0]?.message).toMatchObject({ group: 'g', consumer: 'me', creditBytes: 200 })
    const second = (await iterator.next()).value!
    expect(await Promise.all([delivery.ack(), second.ack()])).toEqual([true, true])
    // Acknowledgements made in the same turn of the event loop are sent in one message.
    expect(nodes[0].messages('acknowledge')).toHaveLength(1)
    ;(await iterator.next()).value?.nack('park', 'broken')
    await until(() => expect(dispatcher.rejected).toEqual([{ position: 3, rejection: 'park', reason: 'broken' }]))
    expect(nodes[0].messages('credit').length).toBeGreaterThan(0)
    expect(() => second.nack('drop' as never)).toThrow(/one of retry, park, skip/)
    await iterator.return?.()
    await until(() => expect(nodes[0].messages('cancel')).toHaveLength(1))
    expect(await second.ack()).toBe(false)
  })

  it('shortens the reason of a rejection, so that it always fits into a message', async ({ world }) => {
    const nodes = await world.nodes(1)
    const dispatcher = new Dispatcher(nodes[0])
    const first = world.client(nodes).groups.consume('g')[Symbol.asyncIterator]().next()
    await dispatcher.assign(1)
    dispatcher.deliver(1, [1])
    ;(await first).value!.nack('park', 'x'.repeat(16 * 1024 * 1024))
    await until(() => expect(dispatcher.rejected).toHaveLength(1))
    expect(dispatcher.rejected[0]!.reason.length).toBe(1024)
  })

  it('returns the credit for a waiting event that is delivered again', async ({ world }) => {
    const nodes = await world.nodes(1)
    const dispatcher = new Dispatcher(nodes[0])
    const client = world.client(nodes, { subscriptionBytesMax: 2 })
    const iterator = client.groups.consume('g')[Symbol.asyncIterator]()
    const first = iterator.next()
    await dispatcher.assign(1)
    dispatcher.deliver(1, [1])
    await first
    // A node delivers an event again after each rejection, even if the last delivery is still waiting in the client.
    for (const attempt of [2, 3]) dispatcher.deliver(1, [1], () => 0, attempt)
    await until(() => expect(client.status().counters.eventsReceived).toBe(3))
    const last = (await iterator.next()).value!
    expect(last.attempt).toBe(3)
    await last.ack()
    expect(nodes[0].messages('credit')).toHaveLength(3)
  })

  it('drops everything that belongs to an older generation', async ({ world }) => {
    const nodes = await world.nodes(1)
    const dispatcher = new Dispatcher(nodes[0])
    const client = world.client(nodes)
    const iterator = client.groups.consume('g')[Symbol.asyncIterator]()
    const first = iterator.next()
    await dispatcher.assign(1)
    dispatcher.deliver(1, [1, 2, 3])
    const old = (await first).value!
    await dispatcher.assign(2)
    dispatcher.deliver(2, [1, 7], () => 0, 2)
    await until(() => expect(old.isCurrent).toBe(false))
    expect(await old.ack()).toBe(false)
    const again = (await iterator.next()).value!
    expect(again).toMatchObject({ event: { position: 1n }, attempt: 2, generation: 2 })
    expect((await iterator.next()).value).toMatchObject({ event: { position: 7n } })
    expect(await again.ack()).toBe(true)
    expect(dispatcher.acknowledged).toEqual([1])
  })

  it('joins again at another node if its node goes away, and does not report unsettled events as acknowledged', async ({ world }) => {
    const nodes = await world.nodes(2)
    const dispatchers = nodes.map((node) => new Dispatcher(node))
    for (const dispatcher of dispatchers) dispatcher.settles = false
    const client = world.client(nodes)
    const iterator = client.groups.consume('g')[Symbol.asyncIterator]()
    const first = iterator.next()
    await until(() => expect(dispatchers.flatMap(({ joined }) => joined)).toHaveLength(1))
    const at = dispatchers.findIndex(({ joined }) => joined.length === 1)
    const [here, there] = [dispatchers[at]!, dispatchers[1 - at]!]
    await here.assign(1)
    here.deliver(1, [1, 2])
    const delivery = (await first).value!
    const acknowledged = delivery.ack()
    await until(() => expect(here.acknowledged).toEqual([1]))
    nodes[at]!.kill()
    expect(await acknowledged).toBe(false)
    expect(delivery.isCurrent).toBe(false)
    const next = iterator.next()
    await there.assign(2)
    there.deliver(2, [1, 2], () => 0, 2)
    expect((await next).value).toMatchObject({ event: { position: 1n }, generation: 2, attempt: 2 })
    expect(client.status().counters.resumptions).toBe(1)
  })

  it('sends its acknowledgements before it leaves', async ({ world }) => {
    const nodes = await world.nodes(1)
    const dispatcher = new Dispatcher(nodes[0])
    const client = world.client(nodes)
    let acknowledged: Promise<boolean> | undefined
    void dispatcher.assign(1).then(() => dispatcher.deliver(1, [1, 2]))
    for await (const delivery of client.groups.consume('g')) {
      acknowledged = delivery.ack()
      break
    }
    expect(await acknowledged).toBe(true)
    await until(() => expect(nodes[0].messages('cancel')).toHaveLength(1))
    const kinds = nodes[0].received.map(({ message }) => message.kind)
    expect(kinds.indexOf('cancel')).toBeGreaterThan(kinds.indexOf('acknowledge'))
  })

  it('sends an acknowledgement once, even if ack() is called again before its outcome is known', async ({ world }) => {
    const nodes = await world.nodes(1)
    const dispatcher = new Dispatcher(nodes[0])
    const first = world.client(nodes).groups.consume('g')[Symbol.asyncIterator]().next()
    await dispatcher.assign(1)
    dispatcher.deliver(1, [1])
    const delivery = (await first).value as GroupDelivery
    expect(await Promise.all([delivery.ack(), Promise.resolve().then(() => delivery.ack())])).toEqual([true, true])
    expect(dispatcher.acknowledged).toEqual([1])
  })

  it('does not join again if it is refused while it is leaving', async ({ world }) => {
    const nodes = await world.nodes(1)
    const dispatcher = new Dispatcher(nodes[0])
    dispatcher.settles = false
    const client = world.client(nodes)
    const deliveries = client.groups.consume('g')[Symbol.asyncIterator]()
    const first = deliveries.next()
    await dispatcher.assign(1)
    dispatcher.deliver(1, [1])
    void ((await first).value as GroupDelivery).ack()
    const leaving = deliveries.return?.()
    const { message, connection } = dispatcher.joined[0]!
    connection.refuse(message.request, 'unavailable')
    await leaving
    expect(client.status().counters.resumptions).toBe(0)
  })

  it('leaves even if return() is called twice while an acknowledgement is pending', async ({ world }) => {
    const nodes = await world.nodes(1)
    const dispatcher = new Dispatcher(nodes[0])
    dispatcher.settles = false
    const deliveries = world.client(nodes).groups.consume('g')[Symbol.asyncIterator]()
    const first = deliveries.next()
    await dispatcher.assign(1)
    dispatcher.deliver(1, [1])
    void ((await first).value as GroupDelivery).ack()
    const leaving = Promise.all([deliveries.return?.(), deliveries.return?.()])
    nodes[0].kill()
    expect(await leaving).toMatchObject([{ done: true }, { done: true }])
  })

  it('returns every part of an upcast event if two workers share the iterator', async ({ world }) => {
    const nodes = await world.nodes(1)
    const dispatcher = new Dispatcher(nodes[0])
    const split = { A: () => 1, B: () => 2 }
    await using client = connect({ nodes: [nodes[0].url], upcast: { T: split } })
    const deliveries = client.groups.consume('g')[Symbol.asyncIterator]()
    const takeTwo = () => Promise.all([deliveries.next(), deliveries.next()])
    const first = takeTwo()
    await dispatcher.assign(1)
    dispatcher.deliver(1, [1])
    const taken = [...(await first)]
    dispatcher.deliver(1, [2, 3])
    taken.push(...(await takeTwo()))
    expect(taken.map(({ value }) => `${value?.event.position}${value?.event.type}`)).toEqual(['1A', '1B', '2A', '2B'])

    // The remaining parts are not returned once a worker has ended the iteration.
    dispatcher.settles = false
    for (const { value } of taken) void value?.ack()
    await deliveries.next()
    const leaving = deliveries.return?.()
    expect(await deliveries.next()).toMatchObject({ done: true })
    await leaving
  })

  it('reports an event as begun before returning it, and does not report waiting events', async ({ world }) => {
    const nodes = await world.nodes(1)
    const dispatcher = new Dispatcher(nodes[0])
    const client = world.client(nodes)
    const iterator = client.groups.consume('g')[Symbol.asyncIterator]()
    const first = iterator.next()
    await dispatcher.assign(1)
    dispatcher.deliver(1, [1, 2, 3])
    const delivery = (await first).value!
    await until(() => expect(dispatcher.begun).toEqual([1]))
    // After its deadline, the event is delivered again, but it is acknowledged before the reader takes the new
    // delivery.
    dispatcher.deliver(1, [1], () => 0, 2)
    dispatcher.settles = false
    void delivery.ack()
    expect((await iterator.next()).value).toMatchObject({ event: { position: 2n } })
    dispatcher.deliver(1, [1], () => 0, 3)
    dispatcher.deliver(1, [4])
    expect((await iterator.next()).value).toMatchObject({ event: { position: 3n } })
    expect((await iterator.next()).value).toMatchObject({ event: { position: 4n } })
    await until(() => expect(dispatcher.begun).toEqual([1, 2, 3, 4]))
  })

  it('sends its acknowledgements before the client closes', async ({ world }) => {
    const nodes = await world.nodes(1)
    const dispatcher = new Dispatcher(nodes[0])
    const client = world.client(nodes)
    const first = client.groups.consume('g')[Symbol.asyncIterator]().next()
    await dispatcher.assign(1)
    dispatcher.deliver(1, [1])
    void (await first).value!.ack()
    await client.close()
    await until(() => expect(dispatcher.acknowledged).toEqual([1]))
  })

  it('rejects an event that does not match its schema, and continues with the others', async ({ world }) => {
    const nodes = await world.nodes(1)
    const dispatcher = new Dispatcher(nodes[0])
    await using client = connect({ nodes: [nodes[0].url], events: { T: z.number() } })
    const seen: unknown[] = []
    const iterator = client.groups.consume('g')[Symbol.asyncIterator]()
    const next = iterator.next()
    await dispatcher.assign(1)
    dispatcher.deliver(1, [1, 2], () => 0, 1, { 1: 'one' })
    seen.push((await next).value?.event.data)
    expect(seen).toEqual([2])
    await until(() => expect(dispatcher.begun).toEqual([1, 2]))
    expect(dispatcher.rejected).toEqual([
      { position: 1, rejection: 'retry', reason: expect.stringContaining('does not match the schema of T') as string },
    ])
    await iterator.return?.()
  })

  it('drops a second delivery if the first is acknowledged while the second is being validated', async ({ world }) => {
    const nodes = await world.nodes(1)
    const dispatcher = new Dispatcher(nodes[0])
    let validation = Promise.resolve(true)
    await using client = connect({ nodes: [nodes[0].url], events: { T: z.number().refine(() => validation) } })
    const iterator = client.groups.consume('g')[Symbol.asyncIterator]()
    const first = iterator.next()
    await dispatcher.assign(1)
    dispatcher.deliver(1, [1])
    const delivery = (await first).value!
    const slow = Promise.withResolvers<boolean>()
    validation = slow.promise
    const next = iterator.next()
    dispatcher.deliver(1, [1, 2], () => 0, 2)
    await until(() => expect(client.status().counters.eventsReceived).toBe(3))
    expect(await delivery.ack()).toBe(true)
    slow.resolve(true)
    expect((await next).value?.event.position).toBe(2n)
  })

  it('ends if the group does not exist, and reports a node that breaks the protocol', async ({ world }) => {
    const nodes = await world.nodes(1)
    const client = world.client(nodes)
    const next = (): Promise<unknown> => rejection(client.groups.consume('g')[Symbol.asyncIterator]().next())
    nodes[0].intercept = (message, connection) => {
      if (message.kind === 'consume') connection.refuse(message.request, 'group_not_found')
      return message.kind === 'consume'
    }
    expect(await next()).toMatchObject({ code: 'group_not_found', group: 'g' })
    nodes[0].intercept = (message, connection) => {
      if (message.kind === 'consume') connection.send({ kind: 'groupEvents', request: message.request, generation: 1, events: [] })
      return message.kind === 'consume'
    }
    expect(await next()).toMatchObject({
      code: 'protocol_violation',
      message: expect.stringMatching(/generation 1, but had assigned undefined/) as string,
    })
  })
})

describe('handling', { concurrent: true }, () => {
  it('handles another partition while a whole window of events waits behind a handler that hangs', async ({ world }) => {
    const nodes = await world.nodes(1)
    const dispatcher = new Dispatcher(nodes[0])
    const hang = new Promise<void>(() => {})
    const handled = world
      .client(nodes)
      .groups.handle('g', (_, { partition }) => (partition === 0 ? hang : undefined), { concurrencyMax: 2 })
    void handled.catch(() => undefined)
    await dispatcher.assign(1)
    const positions = Array.from({ length: 257 }, (_, at) => at + 1)
    dispatcher.deliver(1, positions, (position) => Number(position === 257))
    await until(() => expect(dispatcher.acknowledged).toEqual([257]))
  })

  it('handles another partition, however many events from earlier generations wait behind hung handlers', async ({ world }) => {
    const nodes = await world.nodes(1)
    const dispatcher = new Dispatcher(nodes[0])
    const hang = new Promise<void>(() => {})
    const handled = world.client(nodes).groups.handle('g', (_, { partition }) => (partition > 0 ? hang : undefined), { concurrencyMax: 4 })
    void handled.catch(() => undefined)
    // Generations 1 and 2 both deliver the events of partition 1. Generations 3 and 4 each take the previous partition
    // away, and deliver a new one. In every generation, an event of partition 0 must still be handled.
    for (const [at, partition] of [1, 1, 2, 3].entries()) {
      const generation = at + 1
      await dispatcher.assign(generation)
      const positions = Array.from({ length: 256 }, (_, index) => partition * 1000 + index)
      dispatcher.deliver(generation, positions, () => partition)
      dispatcher.deliver(generation, [generation])
      await until(() => expect(dispatcher.acknowledged).toContain(generation))
    }
  })

  it('handles one event of a partition at a time, and several partitions concurrently', async ({ world }) => {
    const nodes = await world.nodes(1)
    const dispatcher = new Dispatcher(nodes[0])
    const client = world.client(nodes)
    const running = new Map<number, () => void>()
    const ending = new AbortController()
    const handled = client.groups.handle('g', ({ position }) => new Promise<void>((resolve) => running.set(Number(position), resolve)), {
      concurrencyMax: 2,
      signal: ending.signal,
    })
    await dispatcher.assign(1)
    // The events fall into three partitions: (1, 4, 7), (2, 5, 8) and (3, 6, 9).
    dispatcher.deliver(1, [1, 2, 3, 4, 5, 6, 7, 8, 9], (position) => position % 3)
    const order: number[] = []
    while (order.length < 6) {
      await until(() => expect(running.size).toBeGreaterThan(0))
      expect(running.size).toBeLessThanOrEqual(2)
      const [position, end] = [...running][0]!
      running.delete(position)
      order.push(position)
      end()
      await until(() => expect(dispatcher.acknowledged).toEqual(order))
    }
    for (const partition of [0, 1, 2]) {
      const own = order.filter((position) => position % 3 === partition)
      expect(own).toEqual(own.toSorted((a, b) => a - b))
    }
    ending.abort(new Error('enough'))
    await until(() => expect(running.size).toBe(2))
    // The running handlers finish and their acknowledgements are sent. No further handler begins.
    const last = [...running.keys()]
    for (const end of running.values()) end()
    await expect(handled).rejects.toThrow('enough')
    expect(dispatcher.acknowledged).toEqual([...order, ...last])
  })

  it('handles an event only once if it is delivered again while its handler is running', async ({ world }) => {
    const nodes = await world.nodes(1)
    const dispatcher = new Dispatcher(nodes[0])
    const client = world.client(nodes)
    const begun: number[] = []
    const ends: (() => void)[] = []
    const ending = new AbortController()
    const handle = ({ position }: { readonly position: bigint }): Promise<void> => {
      begun.push(Number(position))
      return new Promise((resolve) => ends.push(resolve))
    }
    const handled = client.groups.handle('g', handle, { signal: ending.signal })
    await dispatcher.assign(1)
    dispatcher.deliver(1, [1, 2])
    await until(() => expect(dispatcher.begun).toEqual([1]))
    dispatcher.deliver(1, [1], () => 0, 2)
    dispatcher.deliver(1, [3])
    for (let count = 1; count <= 3; count++) {
      await until(() => expect(ends).toHaveLength(1))
      ends.pop()?.()
      await until(() => expect(dispatcher.acknowledged).toHaveLength(count))
    }
    expect(begun).toEqual([1, 2, 3])
    expect(dispatcher.begun).toEqual([1, 2, 3])
    ending.abort(new Error('enough'))
    await expect(handled).rejects.toThrow('enough')
  })

  it('begins the next attempt when a handler fails after its deadline', async ({ world }) => {
    const nodes = await world.nodes(1)
    const dispatcher = new Dispatcher(nodes[0])
    const client = world.client(nodes)
    const attempts: string[] = []
    const { promise: late, reject: fail } = Promise.withResolvers<void>()
    const ending = new AbortController()
    const handle = ({ position }: { readonly position: bigint }, { attempt }: GroupDelivery): Promise<void> | undefined => {
      attempts.push(`${position} #${attempt}`)
      return position === 1n && attempt === 1 ? late : undefined
    }
    const handled = client.groups.handle('g', handle, { signal: ending.signal })
    await dispatcher.assign(1)
    dispatcher.deliver(1, [1, 2])
    await until(() => expect(dispatcher.begun).toEqual([1]))
    dispatcher.deliver(1, [1], () => 0, 2)
    dispatcher.deliver(1, [3])
    await until(() => expect(client.status().counters.eventsReceived).toBe(4))
    fail(new Error('too late'))
    await until(() => expect(dispatcher.acknowledged).toEqual([1, 2, 3]))
    expect(attempts).toEqual(['1 #1', '1 #2', '2 #1', '3 #1'])
    ending.abort(new Error('enough'))
    await expect(handled).rejects.toThrow('enough')
  })

  it('waits before the next attempt at an event, and handles others in the meantime', async ({ world }) => {
    const nodes = await world.nodes(1)
    const dispatcher = new Dispatcher(nodes[0])
    const client = world.client(nodes)
    const ending = new AbortController()
    const retryDelay = (failedAttempts: number): number => (failedAttempts === 2 ? 50 : 60_000)
    const handled = client.groups.handle('g', () => undefined, { retryDelay, signal: ending.signal })
    await dispatcher.assign(1)
    dispatcher.deliver(1, [1], () => 0, 3)
    dispatcher.deliver(1, [2], () => 0, 9)
    dispatcher.deliver(1, [3])
    await until(() => expect(dispatcher.acknowledged).toEqual([3, 1]))
    expect(dispatcher.begun).toEqual([3, 1])
    ending.abort(new Error('enough'))
    await expect(handled).rejects.toThrow('enough')
  })

  it('also waits before the next attempt if the failed handler has missed its deadline', async ({ world }) => {
    const nodes = await world.nodes(1)
    const dispatcher = new Dispatcher(nodes[0])
    const handler = async ({ position }: { readonly position: bigint }, { attempt }: GroupDelivery): Promise<void> => {
      if (position !== 1n || attempt > 1) return
      dispatcher.deliver(1, [1], () => 0, 2)
      dispatcher.deliver(1, [2])
      // Once this event of another partition is acknowledged, the other two have arrived.
      dispatcher.deliver(1, [3], () => 1)
      await until(() => expect(dispatcher.acknowledged).toEqual([3]))
      throw new Error('failed')
    }
    const handled = world.client(nodes).groups.handle('g', handler, { retryDelay: () => 50, concurrencyMax: 2 })
    void handled.catch(() => undefined)
    await dispatcher.assign(1)
    dispatcher.deliver(1, [1])
    await until(() => expect(dispatcher.acknowledged).toHaveLength(3))
    expect(dispatcher.acknowledged).toEqual([3, 2, 1])
  })

  it.for(['return', 'skip', 'throw'])('sends only the rejection that a handler passes to nack, followed by %s', async (end, { world }) => {
    const nodes = await world.nodes(1)
    const dispatcher = new Dispatcher(nodes[0])
    const handled = world.client(nodes).groups.handle('g', ({ position }, delivery) => {
      if (position !== 1n) return undefined
      delivery.nack('retry', 'later')
      if (end === 'throw') throw new Error('failed')
      return end === 'skip' ? end : undefined
    })
    void handled.catch(() => undefined)
    await dispatcher.assign(1)
    dispatcher.deliver(1, [1, 2])
    await until(() => expect(dispatcher.acknowledged).toContain(2))
    expect(dispatcher.acknowledged).toEqual([2])
    expect(dispatcher.rejected).toEqual([{ position: 1, rejection: 'retry', reason: 'later' }])
  })

  it('rejects the newest delivery of an event if its handler calls nack after a new generation has begun', async ({ world }) => {
    const nodes = await world.nodes(1)
    const dispatcher = new Dispatcher(nodes[0])
    const handled = world.client(nodes).groups.handle('g', async (_, delivery) => {
      await dispatcher.assign(2)
      dispatcher.deliver(2, [1])
      await until(() => expect(dispatcher.begun).toEqual([1, 1]))
      delivery.nack('park', 'broken')
    })
    void handled.catch(() => undefined)
    await dispatcher.assign(1)
    dispatcher.deliver(1, [1])
    await until(() => expect(dispatcher.rejected).toEqual([{ position: 1, rejection: 'park', reason: 'broken' }]))
  })

  it('goes on handling events, however many delayed retries earlier generations have left behind', async ({ world }) => {
    const nodes = await world.nodes(1)
    const dispatcher = new Dispatcher(nodes[0])
    const client = world.client(nodes)
    const ending = new AbortController()
    const handled = client.groups.handle('g', () => undefined, { retryDelay: () => 600_000, signal: ending.signal })
    const failed = Array.from({ length: 100 }, (_, at) => at + 1)
    for (const generation of [1, 2, 3]) {
      await dispatcher.assign(generation)
      dispatcher.deliver(generation, failed, () => 0, 2)
      dispatcher.deliver(generation, [100 + generation])
      await until(() => expect(dispatcher.acknowledged).toContain(100 + generation))
    }
    expect(dispatcher.begun).toEqual([101, 102, 103])
    ending.abort(new Error('enough'))
    await expect(handled).rejects.toThrow('enough')
  })

  it('handles an event only once if it is delivered again in a new generation while its handler is running', async ({ world }) => {
    const nodes = await world.nodes(1)
    const dispatcher = new Dispatcher(nodes[0])
    const client = world.client(nodes)
    const begun: string[] = []
    const ends: (() => void)[] = []
    const ending = new AbortController()
    const handle = ({ position }: { readonly position: bigint }, { generation }: GroupDelivery): Promise<void> => {
      begun.push(`${position} in ${generation}`)
      return new Promise((resolve) => ends.push(resolve))
    }
    const handled = client.groups.handle('g', handle, { signal: ending.signal })
    await dispatcher.assign(1)
    dispatcher.deliver(1, [1, 2])
    await until(() => expect(ends).toHaveLength(1))
    await dispatcher.assign(2)
    dispatcher.deliver(2, [1, 2])
    await until(() => expect(dispatcher.begun).toEqual([1, 1]))
    for (const position of [1, 2]) {
      await until(() => expect(ends).toHaveLength(1))
      ends.pop()?.()
      await until(() => expect(dispatcher.acknowledged).toHaveLength(position))
    }
    expect(begun).toEqual(['1 in 1', '2 in 2'])
    expect(nodes[0].messages('acknowledge')).toMatchObject([
      { generation: 2, positions: [1] },
      { generation: 2, positions: [2] },
    ])
    ending.abort(new Error('enough'))
    await expect(handled).rejects.toThrow('enough')
  })

  it('acknowledges a new delivery that arrives just as the handler of the old one finishes', async ({ world }) => {
    const nodes = await world.nodes(1)
    const dispatcher = new Dispatcher(nodes[0])
    let finish = Promise.withResolvers<void>()
    let hasStarted = false
    // The events of partition 1 come first in the message. The first of them lets the handler in partition 0 finish.
    const handle = async ({ position }: { readonly position: bigint }): Promise<void> => {
      if (position % 100n !== 0n) return finish.resolve()
      hasStarted = true
      await finish.promise
    }
    const handled = world.client(nodes).groups.handle('g', handle, { concurrencyMax: 2 })
    void handled.catch(() => undefined)
    // Each additional event delays the new delivery a little, so the rounds try every timing.
    for (let round = 1; round <= 20; round++) {
      const [position, generation] = [100 * round, 2 * round]
      finish = Promise.withResolvers()
      hasStarted = false
      await dispatcher.assign(generation - 1)
      dispatcher.deliver(generation - 1, [position])
      await until(() => expect(hasStarted).toBe(true))
      await dispatcher.assign(generation)
      const others = Array.from({ length: round }, (_, at) => position - round + at)
      dispatcher.deliver(generation, [...others, position], (one) => (one === position ? 0 : 1))
      const acknowledged = () => nodes[0].messages('acknowledge').flatMap((one) => (one.generation === generation ? one.positions : []))
      await until(() => expect(acknowledged()).toContain(position))
    }
  })

  it('handles an event only once if its acknowledgement came too late for its generation', async ({ world }) => {
    const nodes = await world.nodes(1)
    const dispatcher = new Dispatcher(nodes[0])
    dispatcher.settles = false
    const client = world.client(nodes)
    const handled: bigint[] = []
    const ending = new AbortController()
    const handling = client.groups.handle('g', ({ position }) => void handled.push(position), { signal: ending.signal })
    await dispatcher.assign(1)
    dispatcher.deliver(1, [1])
    await until(() => expect(dispatcher.acknowledged).toEqual([1]))
    const { message, connection } = dispatcher.joined[0]!
    connection.send({ kind: 'stale', request: message.request, generation: 1, positions: [1] })
    dispatcher.settles = true
    await dispatcher.assign(2)
    dispatcher.deliver(2, [1, 2])
    await until(() => expect(dispatcher.acknowledged).toEqual([1, 1, 2]))
    expect(handled).toEqual([1n, 2n])
    ending.abort(new Error('enough'))
    await expect(handling).rejects.toThrow('enough')
  })

  it('handles a new event at the position of a lost event whose acknowledgement came too late', async ({ world }) => {
    const nodes = await world.nodes(1)
    const dispatcher = new Dispatcher(nodes[0])
    dispatcher.settles = false
    const handled: unknown[] = []
    const ending = new AbortController()
    const handling = world.client(nodes).groups.handle('g', ({ data }) => void handled.push(data), { signal: ending.signal })
    await dispatcher.assign(1)
    dispatcher.deliver(1, [1])
    await until(() => expect(dispatcher.acknowledged).toEqual([1]))
    const { message, connection } = dispatcher.joined[0]!
    connection.send({ kind: 'stale', request: message.request, generation: 1, positions: [1] })
    dispatcher.settles = true
    dispatcher.ids = {}
    await dispatcher.assign(2)
    dispatcher.deliver(2, [1], () => 0, 1, { 1: 'new' })
    await until(() => expect(dispatcher.acknowledged).toEqual([1, 1]))
    expect(handled).toEqual([1, 'new'])
    ending.abort(new Error('enough'))
    await expect(handling).rejects.toThrow('enough')
  })

  it('treats an event that does not match its schema like one whose handler throws', async ({ world }) => {
    const nodes = await world.nodes(1)
    const dispatcher = new Dispatcher(nodes[0])
    await using client = connect({ nodes: [nodes[0].url], events: { T: z.number().refine(async (n) => Promise.resolve(n !== 3)) } })
    const handled: number[] = []
    const failures: unknown[] = []
    const ending = new AbortController()
    const handling = client.groups.handle('g', ({ data }) => void handled.push(data), {
      signal: ending.signal,
      onFailure: (error, { event, attempt }) => {
        failures.push([error instanceof SchemaError, event.position, event.data, attempt])
        return 'park'
      },
    })
    await dispatcher.assign(1)
    dispatcher.deliver(1, [1, 2, 3, 4], () => 0, 1, { 2: 'two' })
    await until(() => expect(handled).toEqual([1, 4]))
    expect(failures).toEqual([
      [true, 2n, 'two', 1],
      [true, 3n, 3, 1],
    ])
    await until(() => expect(dispatcher.rejected).toMatchObject([{ position: 2, rejection: 'park' }, { position: 3 }]))
    ending.abort()
    await handling.catch(() => {})
  })

  it('rejects an event if the handler throws or returns a rejection', async ({ world }) => {
    const nodes = await world.nodes(1)
    const dispatcher = new Dispatcher(nodes[0])
    const client = world.client(nodes)
    const failures: [unknown, GroupDelivery][] = []
    const handled = client.groups.handle(
      'g',
      (event) => {
        if (event.position === 1n) throw new Error('not now')
        if (event.position === 2n) return 'skip'
        if (event.position === 4n) throw new Error('broken')
        return undefined
      },
      {
        onFailure(error, delivery) {
          failures.push([error, delivery])
          if (delivery.event.position === 4n) throw new Error('of onFailure')
          return 'park'
        },
      },
    )
    await dispatcher.assign(1)
    dispatcher.deliver(1, [1, 2, 3, 4])
    await expect(handled).rejects.toThrow('of onFailure')
    expect(dispatcher.rejected).toEqual([
      { position: 1, rejection: 'park', reason: 'not now' },
      { position: 2, rejection: 'skip', reason: '' },
    ])
    expect(dispatcher.acknowledged).toEqual([3])
    expect(failures).toHaveLength(2)
    await expect(client.groups.handle('g', () => undefined, { concurrencyMax: 0 })).rejects.toThrow(/1 to 1024/)
  })
})
