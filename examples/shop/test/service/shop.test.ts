/** Runs two instances of the shop on an event store in memory and a real Postgres. */
import { connect } from '@synod/client'
import { testDatabase } from '@synod/local-servers'
import { startMemoryNode } from '@synod/testing'
import type { FastifyInstance, InjectOptions } from 'fastify'
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import type { Mail } from '../../src/send-mail.ts'
import { openShop } from '../../src/shop.ts'

const mails = new Map<string, Mail>()
const closing = new AsyncDisposableStack()
let nodes: readonly string[]
let shops: readonly FastifyInstance[]

beforeAll(async () => {
  nodes = closing.use(await startMemoryNode()).urls
  const { connectionString: database } = closing.use(await testDatabase())
  const sendMail = async (key: string, mail: Mail): Promise<void> => void mails.set(key, mail)
  shops = [1, 2].map(() => closing.use(openShop({ nodes, database, sendMail })))
})
afterAll(() => closing.disposeAsync())

it('sells the last tea once, and confirms it by mail', async () => {
  await ask('PUT', '/products/tea', { cents: 450, stock: 1 })
  const orders = ['ada', 'grace'].map((name) =>
    ask('PUT', `/orders/${name}`, { customer: `${name}@example.com`, product: 'tea', quantity: 1 }),
  )
  const answers = await Promise.all(orders)
  expect(new Set(answers.map(({ status }) => status))).toEqual(new Set([200, 409]))
  const { position } = answers.find(({ status }) => status === 200)!.body as { position: number }
  expect((await ask('GET', `/products?after=${position}`)).body).toEqual([{ product: 'tea', cents: 450, stock: 0 }])
  await vi.waitFor(() => expect([...mails.values()]).toMatchObject([{ text: '1 × tea for €4.50' }]), 30_000)
})

it('refuses a body that is not an order', async () => {
  expect(await ask('PUT', '/orders/1', { customer: 'ada@example.com', product: 'tea', quantity: 0 })).toMatchObject({ status: 400 })
})

it('refuses a position that the log has not reached', async () => {
  expect(await ask('GET', '/products?after=99999')).toMatchObject({ status: 409 })
  expect(await ask('GET', '/products?after=1e30')).toMatchObject({ status: 400 })
})

it('does not accept null as a voucher', async () => {
  const order = { customer: 'ada@example.com', product: 'rice', quantity: 1, voucher: null }
  await ask('PUT', '/products/rice', { cents: 200, stock: 1 })
  expect(await ask('PUT', '/orders/2', order)).toMatchObject({ status: 400 })
})

it('refuses a product that the product list could not store', async () => {
  expect(await ask('PUT', '/products/house', { cents: 2 ** 31, stock: 1 })).toMatchObject({ status: 400 })
  expect(await ask('PUT', '/products/a%00b', { cents: 1, stock: 1 })).toMatchObject({ status: 400 })
})

it('refuses an empty order id, and a voucher that is too long for a tag', async () => {
  const order = { customer: 'ada@example.com', product: 'tea', quantity: 1 }
  expect(await ask('PUT', '/orders/', order)).toMatchObject({ status: 400 })
  expect(await ask('PUT', '/orders/3', { ...order, voucher: 'x'.repeat(300) })).toMatchObject({ status: 400 })
})

it('refuses a voucher that is not well-formed Unicode', async () => {
  const order = { customer: 'ada@example.com', product: 'tea', quantity: 1, voucher: '\uD800' }
  expect(await ask('PUT', '/orders/3', order)).toMatchObject({ status: 400 })
})

it('does not store unknown fields of a request', async () => {
  await ask('PUT', '/products/salt', { cents: 50, stock: 1, junk: 1 })
  await ask('PUT', '/orders/4', { customer: 'ada@example.com', product: 'salt', quantity: 1, junk: 1 })
  await using client = connect({ nodes })
  for (const stream of ['product-salt', 'order-4'])
    expect(await Array.fromAsync(client.readStream(stream), ({ data }) => Object.hasOwn(data as object, 'junk'))).toEqual([false])
})

it('takes the name of a product or an order from the path, not from the body', async () => {
  await ask('PUT', '/products/milk', { cents: 90, stock: 2, product: null })
  await ask('PUT', '/orders/7', { customer: 'ada@example.com', product: 'milk', quantity: 1, order: '8' })
  const { body } = await ask('DELETE', '/orders/7')
  expect(body).toHaveProperty('position')
  const list = await ask('GET', `/products?after=${(body as { position: number }).position}`)
  expect(list.body).toContainEqual({ product: 'milk', cents: 90, stock: 2 })
})

let turn = 0

/** Asks the instances in turn, like a load balancer. */
async function ask(
  method: 'GET' | 'PUT' | 'DELETE',
  url: string,
  payload?: object,
): Promise<{ readonly status: number; readonly body: unknown }> {
  const response = await shops[turn++ % 2]!.inject({ method, url, ...(payload && { payload }) } satisfies InjectOptions)
  return { status: response.statusCode, body: response.json() }
}
