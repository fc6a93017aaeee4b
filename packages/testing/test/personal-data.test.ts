import { DatabaseSync } from 'node:sqlite'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { connect, type Client } from '@synod/client'
import { project, react, sqliteStore } from '@synod/projections'
import { startMemoryNode, type MemoryNode } from '@synod/testing'

type CustomerEvent =
  | { type: 'CustomerRegistered'; data: { name: string; email: string } }
  | { type: 'OrderPlaced'; data: { article: string; cents: number } }
  | { type: 'CustomerForgotten'; data: Record<string, never> }

let node: MemoryNode
let client: Client<CustomerEvent>
beforeAll(async () => {
  node = await startMemoryNode()
  client = connect<CustomerEvent>({ nodes: node.urls })
})
afterAll(async () => {
  await client.close()
  await node.stop()
})

async function register(customer: string, name: string, email: string): Promise<void> {
  await client.append(customer, {
    type: 'CustomerRegistered',
    data: { name, email },
    subject: customer, // the data is stored encrypted, with the key of this customer
  })
}

async function order(customer: string, article: string, cents: number): Promise<void> {
  // The only personal detail in this event is who placed the order. So the event has a tag, but no subject.
  await client.append(`order-${article}`, { type: 'OrderPlaced', data: { article, cents }, tags: [customer] })
}

async function forget(customer: string): Promise<void> {
  await client.append(customer, { type: 'CustomerForgotten', data: {} }) // projections delete their rows
  await client.forgetSubject(customer)
}

test("a customer is forgotten, and a projection deletes the customer's data", async () => {
  await register('customer-7', 'Ada', 'ada@example.com')
  await register('customer-8', 'Bob', 'bob@example.com')
  await order('customer-7', 'engine', 100)
  const database = new DatabaseSync(':memory:')
  const failures: Error[] = []
  const customers = (version: number) =>
    project({
      client,
      store: sqliteStore(database),
      name: 'customers',
      version,
      filter: { categories: ['customer'] },
      create: ({ db, table }) => db.exec(`create table ${table} (id text primary key, email text not null)`),
      handle({ type, stream, data }, { db, table }) {
        if (type === 'CustomerRegistered') db.prepare(`insert into ${table} values (?, ?)`).run(stream, data.email)
        if (type === 'CustomerForgotten') db.prepare(`delete from ${table} where id = ?`).run(stream)
      },
      onError: (error) => failures.push(error),
    })
  const emails = (version: number): unknown[] =>
    database
      .prepare(`select email from customers_v${version}`)
      .all()
      .map(({ email }) => email)
  await using first = customers(1)
  first.start()
  await first.waitFor(3n)
  expect(emails(1)).toEqual(['ada@example.com', 'bob@example.com'])

  await forget('customer-7')
  await first.waitFor(4n)
  expect(emails(1)).toEqual(['bob@example.com'])

  for await (const event of client.readStream('customer-7')) {
    if (event.forgotten) console.log(event.position, event.type, 'is forgotten') // event.data is undefined
  }

  await using second = customers(2)
  second.start()
  await expect.poll(() => second.progress()).toMatchObject({ live: 1 })
  expect(emails(2)).toEqual(['bob@example.com'])
  expect(failures).toEqual([])
})

test('a follow-up with personal data is forgotten with its subject', async () => {
  const scheduled = Promise.withResolvers<void>()
  await using reminders = react({
    client,
    name: 'reminders',
    filter: { categories: ['lead'] },
    async handle({ stream }, { followUp }) {
      const event = { type: 'CustomerRegistered', data: { name: 'Eve', email: 'eve@example.com' } } as const
      await followUp('customer-9', { ...event, subject: 'eve' }, { after: 600_000 })
      if (stream === 'lead-1') scheduled.resolve()
    },
  })
  reminders.start()
  await client.append('lead-1', { type: 'CustomerForgotten', data: {} })
  await scheduled.promise
  await client.forgetSubject('eve')
  await using any = connect({ nodes: node.urls })
  const followUps = []
  for await (const { type, forgotten } of any.readStream('follow-ups-reminders')) followUps.push([type, forgotten])
  expect(followUps).toEqual([['FollowUpScheduled', true]])
})

test('a running reactor does not append a follow-up whose subject was forgotten', async () => {
  const at = new Date(Date.now() + 600_000)
  await using reminders = react({
    client,
    name: 'greetings',
    filter: { categories: ['visit'] },
    async handle({ stream }, { followUp }) {
      for (const name of stream === 'visit-1' ? ['fay', 'gus'] : []) {
        await followUp('greeted', { type: 'CustomerRegistered', data: { name, email: `${name}@example.com` }, subject: name }, { at })
      }
      await followUp(`after-${stream}`, { type: 'CustomerForgotten', data: {} }, { at: new Date() })
    },
  })
  /** Waits until the reactor has read all follow-ups that were scheduled so far, and appended those that are due. */
  const visit = async (stream: string): Promise<void> => {
    await client.append(stream, { type: 'CustomerForgotten', data: {} })
    await expect.poll(() => client.streamMetadata(`after-${stream}`)).toMatchObject({ state: 'open' })
  }
  vi.useFakeTimers({ toFake: ['Date'] })
  try {
    reminders.start()
    await visit('visit-1')
    await client.forgetSubject('fay')
    vi.setSystemTime(at)
    await visit('visit-2')
  } finally {
    vi.useRealTimers()
  }
  expect((await client.query({ prefixes: ['greeted'] })).events.map(({ data }) => data)).toEqual([
    { name: 'gus', email: 'gus@example.com' },
  ])
})

test('a follow-up with a subject is dropped if the stream of follow-ups is deleted', async () => {
  const errors: Error[] = []
  await using reminders = react({
    client,
    name: 'calls',
    filter: { categories: ['call'] },
    handle: ({ stream }, { followUp }) =>
      followUp(`after-${stream}`, { type: 'CustomerForgotten', data: {}, subject: 'hal' }, { after: 0 }),
    onError: (error) => void errors.push(error),
  })
  // Delete the stream just before the reactor checks whether the subject has been forgotten.
  const readStream = client.readStream.bind(client)
  const wasRead = Promise.withResolvers<void>()
  using _ = vi.spyOn(client, 'readStream').mockImplementationOnce(async function* (stream, range) {
    await client.deleteStream(stream)
    try {
      yield* readStream(stream, range)
    } finally {
      wasRead.resolve()
    }
  })
  reminders.start()
  await client.append('call-1', { type: 'CustomerForgotten', data: {} })
  await wasRead.promise
  await client.append('call-2', { type: 'CustomerForgotten', data: {} })
  await expect.poll(() => client.streamMetadata('after-call-2')).toMatchObject({ state: 'open' })
  expect(await client.streamMetadata('after-call-1')).toMatchObject({ state: 'absent' })
  expect(errors).toEqual([])
})

const toNumber = (phone: unknown): string => String(BigInt(phone as string))
test.for<[string, object]>([
  ['an upcaster', { upcast: { Called: { Dialled: toNumber } } }],
  ['a schema', { events: { Called: { '~standard': { version: 1, vendor: 'test', validate: toNumber } } } }],
])('if %s throws for an event about a person, the reason for parking the event does not quote its data', async ([, options]) => {
  await using own = await startMemoryNode()
  await using writer = connect({ nodes: own.urls })
  await using consumer = connect({ nodes: own.urls, ...options })
  await writer.append('customer-1', { type: 'Called', data: '555-0100', subject: 'customer-1' })
  await writer.append('office', { type: 'Called', data: '555-0199' })
  await consumer.groups.put('calls')
  const ending = new AbortController()
  const onFailure = vi.fn((_error: unknown) => 'park' as const)
  const handling = consumer.groups.handle('calls', () => {}, { signal: ending.signal, onFailure })
  await expect
    .poll(() => Array.fromAsync(consumer.groups.parked('calls'), ({ reason }) => reason))
    .toEqual(['SchemaError', expect.stringContaining('555-0199')])
  expect(onFailure.mock.calls.map(([error]) => String(error))).toContainEqual(expect.stringContaining('555-0100'))
  ending.abort()
  await expect(handling).rejects.toBe(ending.signal.reason)
})
