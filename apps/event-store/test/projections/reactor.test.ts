/** Runs reactors against a real node in this process. */
import { randomUUID } from 'node:crypto'
import { mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { connect, type Client } from '@synod/client'
import { followUpEvents, project, react, sqliteStore, type ReactorOptions } from '@synod/projections'
import { z } from 'zod'
import { hashOfToken } from '../../src/node/access/token.ts'
import { openSoloNode, type SoloNode } from '../connection/solo-node.ts'

type OrderEvent =
  | { readonly type: 'OrderPlaced'; readonly data: { readonly amount: number } }
  | { readonly type: 'PaymentOverdue'; readonly data: { readonly amount: number } }
type Options = ReactorOptions<OrderEvent, OrderEvent>

let node: SoloNode
let client: Client<OrderEvent>
beforeAll(async () => {
  node = await openSoloNode()
  client = connect({ nodes: [node.url] })
})
afterAll(async () => {
  await client.close()
  await node.close()
})

let reactors = 0

/** Returns the options of a new reactor, which handles the orders in a category of its own. */
function orders(handle: Options['handle'], more: Partial<Options> = {}): Options {
  const name = `orders${++reactors}`
  const filter = { categories: [name], items: [{ types: ['OrderPlaced'] }] }
  return { client, name, filter, handle, onError: () => undefined, ...more }
}

const placed = (amount: number): OrderEvent => ({ type: 'OrderPlaced', data: { amount } })

test('each event has one idempotency key, which is the same for every attempt', async () => {
  const reactions: [number, string, number][] = []
  const errors: string[] = []
  const options = orders(
    ({ data }, { key, attempt }) => {
      reactions.push([data.amount, key, attempt])
      if (data.amount === 2 && attempt < 3) throw new Error('the mail server is down')
    },
    { onError: ({ message }) => void errors.push(message) },
  )
  await using reactor = react(options)
  reactor.start()
  const begun = performance.now()
  await client.append(`${options.name}-1`, [placed(1), placed(2), placed(3)])
  await expect.poll(() => reactions.map(([amount, , attempt]) => `${amount} #${attempt}`)).toEqual(['1 #1', '2 #1', '2 #2', '2 #3', '3 #1'])
  // The first pause takes at least 500 ms, and the second at least 1,000 ms.
  expect(performance.now() - begun).toBeGreaterThan(1500)
  const keys = reactions.map(([, key]) => key)
  expect(new Set(keys).size).toBe(3)
  expect(new Set(keys.slice(1, 4)).size).toBe(1)
  for (const key of keys) expect(key).toMatch(/^[0-9a-f]{8}-[0-9a-f]{4}-5[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$/)
  expect(errors.length).toBe(2)
  expect(errors[0]).toMatch(new RegExp(`^the reactor ${options.name} failed at position \\d+ \\(OrderPlaced in .*\\), attempt 1: the mail`))
  await expect.poll(() => reactor.progress()).toEqual({ lag: 0, parked: 0 })
})

test('events with the same id get different idempotency keys in different streams and reactors', async () => {
  const keys: string[] = []
  const collect: Options['handle'] = (_, { key }) => void keys.push(key)
  const options = orders(collect)
  await using first = react(options)
  await using second = react({ ...options, name: `${options.name}-again` })
  const event = { ...placed(1), id: randomUUID() }
  await client.append(`${options.name}-1`, event)
  await client.append(`${options.name}-2`, event)
  first.start()
  second.start()
  await expect.poll(() => keys.length).toBe(4)
  expect(new Set(keys).size).toBe(4)
})

test('an event that fails too often is parked, and others continue', async () => {
  const handled: number[] = []
  const options = orders(
    ({ data: { amount } }) => {
      if (amount === 1) throw new Error('no address')
      handled.push(amount)
    },
    { attemptsMax: 1 },
  )
  await client.append(`${options.name}-1`, placed(1))
  await client.append(`${options.name}-2`, placed(2))
  await using reactor = react(options)
  reactor.start()
  await expect.poll(() => handled).toEqual([2])
  await expect.poll(() => reactor.progress()).toEqual({ lag: 0, parked: 1 })
})

test('an attemptsMax of undefined means the default of reactors, not the lower default of groups', async () => {
  const options = orders(() => undefined, { attemptsMax: undefined as never })
  await using reactor = react(options)
  reactor.start()
  await expect.poll(() => client.groups.get(options.name)).toMatchObject({ definition: { attemptsMax: 20 } })
})

test('named follow-ups are each scheduled once, even if a retry schedules them in another order', async () => {
  const options = orders(async ({ stream }, { followUp, attempt }) => {
    const remind = (amount: number) => followUp(stream, { type: 'PaymentOverdue', data: { amount } }, { after: 0, name: String(amount) })
    if (attempt > 1) await remind(2)
    await followUp(stream, { type: 'PaymentOverdue', data: { amount: 0 } }, { after: 0 })
    await remind(1)
    if (attempt === 1) throw new Error('it fails after scheduling')
  })
  await using reactor = react(options)
  reactor.start()
  await client.append(`${options.name}-1`, placed(1))
  const overdue = () => client.query({ categories: [options.name], items: [{ types: ['PaymentOverdue'] }] })
  await expect.poll(async () => (await overdue()).events.map(({ data }) => data.amount).toSorted((a, b) => a - b)).toEqual([0, 1, 2])
  const { events } = await client.query({ prefixes: [`follow-ups-${options.name}`] })
  expect(events.filter(({ type }) => String(type) === 'FollowUpScheduled')).toHaveLength(3)
})

test('a follow-up is appended once, when it is due, even if the handler is called again', async () => {
  const day = 24 * 60 * 60 * 1000
  const options = orders(async ({ stream, data }, { followUp, attempt }) => {
    await followUp(stream, { type: 'PaymentOverdue', data }, { after: 700 })
    await followUp(stream, { type: 'PaymentOverdue', data: { amount: 0 } }, { at: new Date(Date.now() + day) })
    if (attempt === 1) throw new Error('it fails after scheduling')
  })
  const ofType = async (type: string) => (await client.query({ categories: [options.name], items: [{ types: [type] }] })).events
  // This instance stops after it has scheduled the follow-ups of the first event.
  const first = react(options)
  first.start()
  await client.append(`${options.name}-1`, [placed(1), placed(2)])
  await expect.poll(async () => (await client.query({ prefixes: [`follow-ups-${options.name}`] })).events.length).toBeGreaterThanOrEqual(2)
  await first.stop()

  await using second = react(options)
  await using third = react(options)
  second.start()
  third.start()
  await expect.poll(async () => (await ofType('PaymentOverdue')).map(({ data }) => data.amount)).toEqual([1, 2])
  await expect.poll(async () => (await second.progress()).lag).toBe(0)
  const all = await client.query({ prefixes: [`follow-ups-${options.name}`] })
  expect(all.events.map(({ type }) => String(type)).toSorted()).toEqual([
    ...Array.from({ length: 2 }, () => 'FollowUpAppended'),
    ...Array.from({ length: 4 }, () => 'FollowUpScheduled'),
  ])
  const [[order], overdue] = await Promise.all([ofType('OrderPlaced'), ofType('PaymentOverdue')])
  expect(overdue.length).toBe(2)
  expect(overdue[0]!.metadata).toEqual({ correlationId: order!.id, causationId: order!.id })
  expect(overdue[0]!.recordedAt.getTime() - order!.recordedAt.getTime()).toBeGreaterThanOrEqual(700)
})

test('a follow-up whose id is already in its stream is recorded as appended', async () => {
  const overdue = { type: 'PaymentOverdue', data: { amount: 1 }, id: randomUUID() } as const
  const options = orders(({ stream }, { followUp }) => followUp(stream, overdue, { after: 0 }))
  await client.append(`${options.name}-1`, [overdue, placed(2)])
  await using reactor = react(options)
  reactor.start()
  const types = async () => (await client.query({ prefixes: [`follow-ups-${options.name}`] })).events.map(({ type }) => String(type))
  await expect.poll(types).toEqual(['FollowUpScheduled', 'FollowUpAppended'])
  expect(await overdueAmounts(client, options.name)).toEqual([1, 2])
})

test('a reactor does not handle the events that keep track of follow-ups', async () => {
  const types: string[] = []
  const options = orders(async ({ stream, type, data }, { followUp }) => {
    types.push(type)
    if (type === 'OrderPlaced') await followUp(stream, { type: 'PaymentOverdue', data }, { after: 0 })
  })
  await using reactor = react({ ...options, filter: { prefixes: [`${options.name}-`, 'follow-ups-'] } })
  reactor.start()
  await client.append(`${options.name}-1`, placed(1))
  await expect.poll(() => types).toContain('PaymentOverdue')
  await expect.poll(() => reactor.progress()).toEqual({ lag: 0, parked: 0 })
  expect(types).toEqual(['OrderPlaced', 'PaymentOverdue'])
})

test('reactors and projections keep their options if the caller reuses them for another definition', async () => {
  const handled: string[] = []
  const { name } = orders(() => undefined)
  const categories = [name]
  const options = { client, name, filter: { categories }, handle: () => void handled.push('reactor') }
  await using reactor = react(options)
  const store = sqliteStore(new DatabaseSync(':memory:'))
  await using projection = project({ ...options, store, handle: () => void handled.push('projection') })
  categories[0] = options.name = 'other'
  reactor.start()
  projection.start()
  await client.append(`${name}-1`, placed(1))
  await expect.poll(() => handled.toSorted()).toEqual(['projection', 'reactor'])
  expect(await client.groups.get(name)).toBeDefined()
})

test('a client with schemas can schedule follow-ups', async () => {
  const amount = z.object({ amount: z.number() })
  await using checked = connect({ nodes: [node.url], events: { ...followUpEvents, OrderPlaced: amount, PaymentOverdue: amount } })
  const name = `orders${++reactors}`
  const filter = { categories: [name], items: [{ types: ['OrderPlaced'] }] } as const
  await using reactor = react({
    client: checked,
    name,
    filter,
    handle: ({ stream, data }, { followUp }) => followUp(stream, { type: 'PaymentOverdue', data }, { after: 1 }),
  })
  reactor.start()
  await checked.append(`${name}-1`, placed(3))
  const overdue = { categories: [name], items: [{ types: ['PaymentOverdue'] }] } as const
  await expect.poll(async () => (await checked.query(overdue)).events).toMatchObject([{ data: { amount: 3 } }])
})

test.for<[string, (text: string) => unknown]>([
  ['rounds large numbers', (text) => JSON.parse(text)],
  ['returns bigints', (text) => JSON.parse(text, (_, value: unknown) => (typeof value === 'number' ? BigInt(value) : value))],
  ['returns the text', (text) => text],
])('a follow-up is appended as it was given, even if parseJson %s', async ([, parseJson]) => {
  await using own = connect<OrderEvent>({ nodes: [node.url], parseJson })
  await using exact = connect({ nodes: [node.url], parseJson: (text) => text })
  const amount = (JSON as unknown as { rawJSON(text: string): number }).rawJSON('12345678901234567891')
  const options = orders(({ stream }, { followUp }) => followUp(stream, { type: 'PaymentOverdue', data: { amount } }, { after: 0 }), {
    client: own,
  })
  await using reactor = react(options)
  reactor.start()
  await client.append(`${options.name}-1`, placed(1))
  const texts = async () => (await exact.query({ categories: [options.name] })).events.map(({ data }) => data)
  await expect.poll(texts).toEqual(['{"amount":1}', '{"amount":12345678901234567891}'])
})

test.for(['throws', 'rejects'])('a reactor carries on if onError %s', async (how) => {
  using logged = vi.spyOn(console, 'error').mockImplementation(() => undefined)
  const throwing = (): never => {
    throw new Error('the logger is broken')
  }
  const onError: () => unknown = how === 'throws' ? throwing : async () => throwing()
  await using own = connect<OrderEvent>({ nodes: [node.url] })
  vi.spyOn(own.groups, 'put').mockRejectedValueOnce(new Error('no node answered'))
  const attempts: number[] = []
  const options = orders((_, { attempt }) => attempts.push(attempt) === 1 && throwing(), { client: own, onError })
  await client.append(`${options.name}-1`, placed(1))
  await using reactor = react(options)
  reactor.start()
  await expect.poll(() => attempts).toEqual([1, 2])
  expect(logged.mock.calls.map(String)).toEqual([expect.stringContaining('no node answered'), expect.stringContaining('attempt 1')])
})

test('a follow-up that keeps failing leaves no subscriptions open', async () => {
  await using own = connect<OrderEvent>({ nodes: [node.url] })
  const subscriptions: number[] = []
  const options = orders(({ data }, { followUp }) => followUp('too-long'.repeat(100), { type: 'PaymentOverdue', data }, { after: 0 }), {
    client: own,
    onError: () => void subscriptions.push(own.status().subscriptions),
  })
  await using reactor = react(options)
  reactor.start()
  await client.append(`${options.name}-1`, placed(1))
  await expect.poll(() => subscriptions.length).toBeGreaterThanOrEqual(3)
  // Two subscriptions are open: one to the consumer group, and one to the follow-ups.
  expect(subscriptions.slice(0, 3)).toEqual([2, 2, 2])
})

test('repeated restarts of the follow-up reader leave no subscriptions open', async () => {
  await using own = connect<OrderEvent>({ nodes: [node.url] })
  const subscriptions: number[] = []
  const options = orders(() => undefined, { client: own, onError: () => void subscriptions.push(own.status().subscriptions) })
  await using reactor = react(options)
  reactor.start()
  await expect.poll(() => own.status().subscriptions).toBe(2)
  await (client as unknown as Client).append(`follow-ups-${options.name}`, { type: 'FollowUpScheduled', data: null })
  await expect.poll(() => subscriptions.length).toBeGreaterThanOrEqual(3)
  // Only the subscription to the consumer group is still open when the failure is reported.
  expect(subscriptions.slice(0, 3)).toEqual([1, 1, 1])
})

test('a follow-up with bytes is refused, because a Buffer would be appended as a JSON object', async () => {
  const errors: unknown[] = []
  const bytes = Buffer.from('hi') as never
  const events = [
    { type: 'PaymentOverdue', data: bytes },
    { type: 'PaymentOverdue', data: { amount: 1 }, metadata: bytes },
  ] as const
  const options = orders(async ({ stream }, { followUp }) => {
    errors.push(...(await Promise.all(events.map((event) => followUp(stream, event, { after: 0 }).catch((error: unknown) => error)))))
  })
  await using reactor = react(options)
  reactor.start()
  await client.append(`${options.name}-1`, placed(1))
  await expect.poll(() => errors.length).toBe(2)
  expect(errors).toMatchObject([{ code: 'invalid_argument' }, { code: 'invalid_argument' }])
})

/** Schedules follow-ups, as if an earlier process had left them behind. Each one's `amount` is its due time. */
async function leaveFollowUps(writer: Client, name: string, dueTimes: readonly number[]): Promise<void> {
  const events = dueTimes.map((amount) => ({
    type: 'FollowUpScheduled',
    data: { due: new Date(amount).toISOString(), stream: `${name}-1`, event: { type: 'PaymentOverdue', data: { amount } } },
  }))
  await writer.append(`follow-ups-${name}`, events)
}

async function overdueAmounts(reader: Client<OrderEvent>, name: string): Promise<readonly number[]> {
  return (await reader.query({ categories: [name] })).events.map(({ data }) => data.amount)
}

test('a reactor that is stopped does not first append all follow-ups that are due', async () => {
  await using own = connect<OrderEvent>({ nodes: [node.url] })
  const options = orders(() => undefined, { client: own })
  await leaveFollowUps(client as unknown as Client, options.name, [1, 2, 3])
  const reactor = react(options)
  const stopped = Promise.withResolvers<void>()
  vi.spyOn(own, 'append').mockImplementation(async (...request) => {
    const appended = await client.append(...request)
    stopped.resolve(reactor.stop())
    return appended
  })
  reactor.start()
  await stopped.promise
  expect(await overdueAmounts(client, options.name)).toEqual([1])
})

test('a reactor stops at once, even if no node answers the append of a follow-up', async () => {
  await using own = connect<OrderEvent>({ nodes: [node.url] })
  await using cutOff = connect<OrderEvent>({ nodes: ['http://127.0.0.1:1'], appendTimeout: 20_000, warn: () => undefined })
  const errors: Error[] = []
  const options = orders(() => undefined, { client: own, onError: (error) => void errors.push(error) })
  await leaveFollowUps(client as unknown as Client, options.name, [1])
  const append = vi.spyOn(own, 'append').mockImplementation((...request) => cutOff.append(...request))
  const reactor = react(options)
  reactor.start()
  await expect.poll(() => append.mock.calls.length).toBe(1)
  await reactor.stop()
  expect(append.mock.settledResults).toMatchObject([{ type: 'rejected', value: { name: 'AbortError' } }])
  expect(errors).toEqual([])
})

test('a follow-up that keeps failing does not make the others wait for its next attempt', async () => {
  await using own = connect<OrderEvent>({ nodes: [node.url] })
  const errors: string[] = []
  const options = orders(() => undefined, { client: own, onError: ({ message }) => void errors.push(message) })
  const writer = client as unknown as Client
  const data = { due: new Date(0).toISOString(), stream: '', event: placed(0) }
  await writer.append(`follow-ups-${options.name}`, { type: 'FollowUpScheduled', data })
  await using reactor = react(options)
  // The clock stands still unless the test advances it, so the failing follow-up gets no further attempts in between.
  vi.useFakeTimers({ toFake: ['Date'] })
  try {
    reactor.start()
    await until(() => errors.length === 1)
    await leaveFollowUps(writer, options.name, [1])
    await until(async () => (await overdueAmounts(client, options.name)).length === 1)
    expect(errors).toEqual([expect.stringMatching(/could not append 1 of its follow-ups and will try again: .*stream/)])
    vi.setSystemTime(Date.now() + 100)
    await until(() => errors.length === 2)
  } finally {
    vi.useRealTimers()
  }
})

/** Waits for a condition. Unlike `expect.poll`, it does not advance a fake clock. */
async function until(isMet: () => boolean | Promise<boolean>): Promise<void> {
  while (!(await isMet())) await sleep(5)
}

test('follow-ups that became due while no instance was running are appended in the order of their times', async () => {
  const options = orders(() => undefined)
  await leaveFollowUps(client as unknown as Client, options.name, [3, 1, 2])
  await using reactor = react(options)
  reactor.start()
  await expect.poll(() => overdueAmounts(client, options.name)).toHaveLength(3)
  expect(await overdueAmounts(client, options.name)).toEqual([1, 2, 3])
})

test('follow-ups are still appended if the client may not hide the old ones', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-reactor-'))
  const accessFile = join(folder.path, 'access.json')
  const rights = { tokens: [hashOfToken('of-orders')], read: [''], append: [''], groups: [''] }
  writeFileSync(accessFile, JSON.stringify({ names: { orders: rights } }))
  await using guarded = await openSoloNode({ accessFile })
  await using own = connect<OrderEvent>({ nodes: [guarded.url], token: 'of-orders' })
  const writer = own as unknown as Client
  const errors: string[] = []
  const options = orders(() => undefined, { client: own, onError: ({ message }) => void errors.push(message) })
  const notes = Array.from({ length: 1000 }, () => ({ type: 'FollowUpAppended', data: { followUp: randomUUID() } }))
  await writer.append(`follow-ups-${options.name}`, notes)
  await leaveFollowUps(writer, options.name, [1])
  await using reactor = react(options)
  const hide = vi.spyOn(own, 'setStreamMetadata')
  vi.useFakeTimers({ toFake: ['Date'], now: Date.now() + 31 * 24 * 60 * 60 * 1000 })
  try {
    reactor.start()
    await expect.poll(async () => [...errors, ...(await overdueAmounts(own, options.name))]).not.toEqual([])
  } finally {
    vi.useRealTimers()
  }
  expect(errors).toEqual([])
  expect(await overdueAmounts(own, options.name)).toEqual([1])
  expect(hide.mock.settledResults).toMatchObject([{ type: 'rejected', value: { code: 'forbidden' } }])
})
