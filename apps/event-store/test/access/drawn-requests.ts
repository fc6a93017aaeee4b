/**
 * Generates random requests for every route and every kind of client message. If a new route, parameter or kind of
 * message is not added here, a test fails or the build breaks, so it cannot be forgotten.
 */
import type { ClientMessage } from '@synod/client-protocol'
import { call, record } from '../connection/records.ts'

/** Returns a whole number that is at least 0 and less than `below`. */
export type Random = (below: number) => number

/** A stream that exists, but that the caller has no right to use. */
export const theirStream = 'invoice-1'
export const theirGroup = 'billing'
/** Only events that the caller may not read have this type. */
export const theirType = 'Paid'
/**
 * Names of streams and groups to draw from: some that the caller may use, some that it may not use, and prefixes of
 * those names.
 */
const streams = ['order-1', 'order-2', 'order-none', theirStream, theirStream, 'order', 'invoice-', 'a']
const groups = ['orders-own', 'orders-all', 'orders-new', theirGroup, theirGroup, 'orders', 'none']
const prefixes = ['order-', 'order-1', 'order', 'o', theirStream, 'invoice-', 'i', 'z']
const categories = ['order', 'invoice', 'o']
const types = ['Added', theirType]
const tags = ['customer:1', 'common']
const positions = [0, 1, 2, 3, 7, 30, 9_999]
const expected = ['any', 'noStream', 'streamExists', '0', '2']

function one<T>(random: Random, values: readonly T[]): T {
  return values[random(values.length)]!
}

function some<T>(random: Random, values: readonly T[]): T[] {
  return values.filter(() => random(3) === 0)
}

const parameters: Readonly<Record<string, readonly unknown[]>> = {
  stream: streams,
  group: groups,
  subject: ['customer-7'],
  request: ['00', '0a0b0c'],
  from: positions,
  after: positions,
  before: [2, 9],
  atLeast: [0, 1, 5],
  direction: ['forward', 'backward'],
  limit: [1, 2, 200],
  consistency: ['linearizable', 'local'],
  types,
  tags,
  prefix: prefixes,
  category: categories,
  /** Never draw a hard delete, because it would leave nothing to read. */
  hard: ['false'],
  expected,
  order: ['name', 'lastChange'],
  cursor: ['invoice-', 'i', 'order-1', 'a', '8.8.8', '8.1.3'],
  'Idempotency-Key': ['k1', 'k2', 'of-billing'],
  'Last-Event-ID': ['0', '1', '5'],
}

const filter = (random: Random, ofTypes = types): object => ({
  ...(random(2) === 0 && { items: [{ types: some(random, ofTypes), tags: some(random, tags) }] }),
  ...(random(3) > 0 && { prefixes: some(random, prefixes) }),
  ...(random(3) === 0 && { categories: some(random, categories) }),
})
/** Half of the draws expect nothing, because otherwise hardly any append would succeed. */
const expectedIn = (random: Random): unknown => (random(2) === 0 ? 'any' : one(random, ['noStream', 'streamExists', 0, 2]))
const events = (random: Random): object[] => [{ type: 'Added', data: 1, tags: some(random, tags) }]
const append = (random: Random): object => ({
  writes: [
    { stream: one(random, ['order-1', 'order-2', 'order-none', theirStream]), expected: expectedIn(random), events: events(random) },
  ],
  ...(random(3) === 0 && { checks: [{ stream: one(random, ['order-2', theirStream]), expected: expectedIn(random) }] }),
  ...(random(3) === 0 && { visible: [{ stream: one(random, ['order-1', theirStream]), revision: 0, position: one(random, [1, 2, 3]) }] }),
  ...(random(4) === 0 && { condition: { failIfEventsMatch: { items: [{ types: [one(random, types)], tags: [one(random, tags)] }] } } }),
})

/** Draws a request body for each operation. The keys are the `operationId`s of the OpenAPI document. */
const bodies: Readonly<Record<string, (random: Random) => unknown>> = {
  append,
  appendToStream: events,
  setStreamMetadata: (random) => ({ maxCount: 1000 + random(3) }),
  putGroup: (random) => ({ filter: random(2) === 0 ? { prefixes: ['order-'] } : filter(random, ['Added']) }),
  replayParked: (random) => (random(2) === 0 ? {} : { positions: [one(random, [1, 2, 3])] }),
  switchConsensus: () => ({ consensus: '@synod/consensus-raft' }),
  changeMembers: () => ({ remove: 'n1' }),
  setLimits: () => ({}),
  updateLimits: () => ({}),
}

export interface Operation {
  readonly operationId: string
  readonly parameters: readonly { readonly name: string; readonly in: 'path' | 'query' | 'header'; readonly required: boolean }[]
  readonly requestBody?: object
}

export interface DrawnRequest {
  readonly path: string
  readonly headers: Readonly<Record<string, string>>
  readonly body: string | undefined
}

/** Draws a request for a path of the OpenAPI document. @throws if a parameter or a body is not known here */
export function drawRequest(random: Random, path: string, { operationId, parameters: taken, requestBody }: Operation): DrawnRequest {
  const drawn = taken.flatMap(({ name, in: place, required }) => {
    const values = parameters[name]
    if (values === undefined) throw new Error(`say which values ${name} of ${operationId} can have`)
    return required || random(3) === 0 ? [{ name, place, value: String(one(random, values)) }] : []
  })
  const inPath = drawn.filter(({ place }) => place === 'path')
  const query = drawn.filter(({ place }) => place === 'query').map(({ name, value }) => `${name}=${encodeURIComponent(value)}`)
  if (requestBody !== undefined && bodies[operationId] === undefined) throw new Error(`say which bodies ${operationId} can have`)
  return {
    path: `${inPath.reduce((text, { name, value }) => text.replace(`{${name}}`, encodeURIComponent(value)), path)}?${query.join('&')}`,
    headers: Object.fromEntries(drawn.filter(({ place }) => place === 'header').map(({ name, value }) => [name, value])),
    body: requestBody === undefined ? undefined : JSON.stringify(bodies[operationId]!(random)),
  }
}

/** The arguments of all methods that can be called on a client connection. */
export const calls: Readonly<Record<string, (random: Random) => object>> = {
  streamInfo: (random) => ({ stream: one(random, streams), consistency: 'linearizable' }),
  listStreams: (random) => ({
    ...(random(2) === 0 && { prefix: one(random, prefixes) }),
    ...(random(2) === 0 && { order: one(random, parameters.order!) }),
    ...(random(3) === 0 && { cursor: one(random, parameters.cursor!) }),
    limit: one(random, [1, 100]),
    consistency: 'linearizable',
  }),
  streamMetadata: (random) => ({ stream: one(random, streams), consistency: 'linearizable' }),
  setStreamMetadata: (random) => ({ stream: one(random, streams), metadata: { maxCount: 1000 } }),
  deleteStream: (random) => ({ stream: one(random, streams), expected: expectedIn(random) }),
  forgetSubject: () => ({ subject: 'customer-7' }),
  putGroup: (random) => ({ group: one(random, groups), definition: { filter: filter(random) } }),
  getGroup: (random) => ({ group: one(random, groups) }),
  listGroups: () => ({}),
  deleteGroup: (random) => ({ group: one(random, ['orders-new', theirGroup]) }),
  parkedEvents: (random) => ({ group: one(random, groups), limit: 100 }),
  replayParked: (random) => ({ group: one(random, groups) }),
}

const reading = (random: Random) => ({
  ...(random(2) === 0 && { from: one(random, positions) }),
  direction: one(random, ['forward', 'backward'] as const),
  limit: one(random, [1, 100]),
  consistency: one(random, ['linearizable', 'local'] as const),
})
const selection = (random: Random) => ({
  ...(random(2) === 0 && { stream: one(random, streams) }),
  ...(random(2) === 0 && { filter: filter(random) }),
})
const following = (random: Random) => ({
  start: one(random, [{ kind: 'beginning' }, { kind: 'from', from: 0 }, { kind: 'afterPosition', position: 1 }] as const),
  creditBytes: 1_000_000,
})

type DrawMessage<K> = (random: Random, request: number) => Extract<ClientMessage, { kind: K }>

/** Draws a random message of each kind. `request` is the request number to put in the message. */
export const messages: { readonly [K in ClientMessage['kind']]: DrawMessage<K> } = {
  append(random, request) {
    const { writes, ...rest } = append(random) as Omit<Extract<ClientMessage, { kind: 'append' }>, 'kind' | 'request'>
    return { kind: 'append', request, ...rest, writes: writes.map(({ stream }) => ({ stream, expected: 'any', records: [record()] })) }
  },
  read: (random, request) => ({ kind: 'read', request, ...selection(random), ...reading(random) }),
  call(random, request) {
    const method = one(random, Object.keys(calls))
    return call(request, method, calls[method]!(random)) as Extract<ClientMessage, { kind: 'call' }>
  },
  subscribe: (random, request) => ({ kind: 'subscribe', request, ...selection(random), ...following(random) }),
  consume: (random, request) => ({
    kind: 'consume',
    request,
    group: one(random, ['orders-own', 'orders-all', theirGroup, 'none']),
    creditBytes: 100_000,
  }),
  credit: (_random, request) => ({ kind: 'credit', request, bytes: 100 }),
  begin: (random, request) => ({ kind: 'begin', request, generation: random(9), positions: [1, 2, 3] }),
  acknowledge: (random, request) => ({ kind: 'acknowledge', request, generation: random(9), positions: [1, 2, 3] }),
  reject: (random, request) => ({
    kind: 'reject',
    request,
    generation: random(9),
    position: 1 + random(3),
    rejection: 'park',
    reason: '',
  }),
  // The messages are sent in this order, so the consumer stays open until this `cancel`.
  cancel: (_random, request) => ({ kind: 'cancel', request }),
  ping: () => ({ kind: 'ping' }),
}
