/**
 * Generates random requests for every route and every kind of client message. If a new route, parameter or kind of
 * message is not added here, a test fails or the build breaks, so it cannot be forgotten.
 */
import type { ClientMessage } from '@synod/client-protocol'
import { call, record } from '../connection/records.ts'

/** Returns a whole number that is at least 0 and less than `below`. */
export type Dice = (below: number) => number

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

function one<T>(dice: Dice, values: readonly T[]): T {
  return values[dice(values.length)]!
}

function some<T>(dice: Dice, values: readonly T[]): T[] {
  return values.filter(() => dice(3) === 0)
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

const filter = (dice: Dice, ofTypes = types): object => ({
  ...(dice(2) === 0 && { items: [{ types: some(dice, ofTypes), tags: some(dice, tags) }] }),
  ...(dice(3) > 0 && { prefixes: some(dice, prefixes) }),
  ...(dice(3) === 0 && { categories: some(dice, categories) }),
})
const expectedIn = (dice: Dice): unknown => one(dice, ['any', 'noStream', 'streamExists', 0, 2])
const events = (dice: Dice): object[] => [{ type: 'Added', data: 1, tags: some(dice, tags) }]
const append = (dice: Dice): object => ({
  writes: [{ stream: one(dice, ['order-1', 'order-2', 'order-none', theirStream]), expected: expectedIn(dice), events: events(dice) }],
  ...(dice(3) === 0 && { checks: [{ stream: one(dice, ['order-2', theirStream]), expected: expectedIn(dice) }] }),
  ...(dice(3) === 0 && { visible: [{ stream: one(dice, ['order-1', theirStream]), revision: 0, position: one(dice, [1, 2, 3]) }] }),
  ...(dice(4) === 0 && { condition: { failIfEventsMatch: { items: [{ types: [one(dice, types)], tags: [one(dice, tags)] }] } } }),
})

/** Draws a request body for each operation. The keys are the `operationId`s of the OpenAPI document. */
const bodies: Readonly<Record<string, (dice: Dice) => unknown>> = {
  append,
  appendToStream: events,
  setStreamMetadata: (dice) => ({ maxCount: 1000 + dice(3) }),
  putGroup: (dice) => ({ filter: dice(2) === 0 ? { prefixes: ['order-'] } : filter(dice, ['Added']) }),
  replayParked: (dice) => (dice(2) === 0 ? {} : { positions: [one(dice, [1, 2, 3])] }),
  switchConsensus: () => ({ consensus: '@synod/consensus-raft' }),
  changeMembers: () => ({ remove: 'n1' }),
  setLimits: () => ({}),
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
export function drawRequest(dice: Dice, path: string, { operationId, parameters: taken, requestBody }: Operation): DrawnRequest {
  const drawn = taken.flatMap(({ name, in: place, required }) => {
    const values = parameters[name]
    if (values === undefined) throw new Error(`say which values ${name} of ${operationId} can have`)
    return required || dice(3) === 0 ? [{ name, place, value: String(one(dice, values)) }] : []
  })
  const inPath = drawn.filter(({ place }) => place === 'path')
  const query = drawn.filter(({ place }) => place === 'query').map(({ name, value }) => `${name}=${encodeURIComponent(value)}`)
  if (requestBody !== undefined && bodies[operationId] === undefined) throw new Error(`say which bodies ${operationId} can have`)
  return {
    path: `${inPath.reduce((text, { name, value }) => text.replace(`{${name}}`, encodeURIComponent(value)), path)}?${query.join('&')}`,
    headers: Object.fromEntries(drawn.filter(({ place }) => place === 'header').map(({ name, value }) => [name, value])),
    body: requestBody === undefined ? undefined : JSON.stringify(bodies[operationId]!(dice)),
  }
}

/** The arguments of all methods that can be called on a client connection. */
export const calls: Readonly<Record<string, (dice: Dice) => object>> = {
  streamInfo: (dice) => ({ stream: one(dice, streams), consistency: 'linearizable' }),
  listStreams: (dice) => ({
    ...(dice(2) === 0 && { prefix: one(dice, prefixes) }),
    ...(dice(2) === 0 && { order: one(dice, parameters.order!) }),
    ...(dice(3) === 0 && { cursor: one(dice, parameters.cursor!) }),
    limit: one(dice, [1, 100]),
    consistency: 'linearizable',
  }),
  streamMetadata: (dice) => ({ stream: one(dice, streams), consistency: 'linearizable' }),
  setStreamMetadata: (dice) => ({ stream: one(dice, streams), metadata: { maxCount: 1000 } }),
  deleteStream: (dice) => ({ stream: one(dice, streams), expected: expectedIn(dice) }),
  forgetSubject: () => ({ subject: 'customer-7' }),
  putGroup: (dice) => ({ group: one(dice, groups), definition: { filter: filter(dice) } }),
  getGroup: (dice) => ({ group: one(dice, groups) }),
  listGroups: () => ({}),
  deleteGroup: (dice) => ({ group: one(dice, ['orders-new', theirGroup]) }),
  parkedEvents: (dice) => ({ group: one(dice, groups), limit: 100 }),
  replayParked: (dice) => ({ group: one(dice, groups) }),
}

const reading = (dice: Dice) => ({
  ...(dice(2) === 0 && { from: one(dice, positions) }),
  direction: one(dice, ['forward', 'backward'] as const),
  limit: one(dice, [1, 100]),
  consistency: one(dice, ['linearizable', 'local'] as const),
})
const selection = (dice: Dice) => ({
  ...(dice(2) === 0 && { stream: one(dice, streams) }),
  ...(dice(2) === 0 && { filter: filter(dice) }),
})
const following = (dice: Dice) => ({
  start: one(dice, [{ kind: 'beginning' }, { kind: 'from', from: 0 }, { kind: 'afterPosition', position: 1 }] as const),
  creditBytes: 1_000_000,
})

/** Draws a random message of each kind. `request` is the request number to put in the message. */
export const messages: { readonly [K in ClientMessage['kind']]: (dice: Dice, request: number) => Extract<ClientMessage, { kind: K }> } = {
  append(dice, request) {
    const { writes, ...rest } = append(dice) as Omit<Extract<ClientMessage, { kind: 'append' }>, 'kind' | 'request'>
    return { kind: 'append', request, ...rest, writes: writes.map(({ stream }) => ({ stream, expected: 'any', records: [record()] })) }
  },
  read: (dice, request) => ({ kind: 'read', request, ...selection(dice), ...reading(dice) }),
  call(dice, request) {
    const method = one(dice, Object.keys(calls))
    return call(request, method, calls[method]!(dice)) as Extract<ClientMessage, { kind: 'call' }>
  },
  subscribe: (dice, request) => ({ kind: 'subscribe', request, ...selection(dice), ...following(dice) }),
  consume: (dice, request) => ({
    kind: 'consume',
    request,
    group: one(dice, ['orders-own', 'orders-all', theirGroup, 'none']),
    creditBytes: 100_000,
  }),
  credit: (_dice, request) => ({ kind: 'credit', request, bytes: 100 }),
  begin: (dice, request) => ({ kind: 'begin', request, generation: dice(9), positions: [1, 2, 3] }),
  acknowledge: (dice, request) => ({ kind: 'acknowledge', request, generation: dice(9), positions: [1, 2, 3] }),
  reject: (dice, request) => ({ kind: 'reject', request, generation: dice(9), position: 1 + dice(3), rejection: 'park', reason: '' }),
  // The messages are sent in this order, so the consumer stays open until this `cancel`.
  cancel: (_dice, request) => ({ kind: 'cancel', request }),
  ping: () => ({ kind: 'ping' }),
}
