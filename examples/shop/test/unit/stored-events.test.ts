/** Tests that run against an in-memory event store. */
import { connect } from '@synod/client'
import { memoryClient, startMemoryNode } from '@synod/testing'
import { expect, it } from 'vitest'
import { orderTags, type Order } from '../../src/orders/order.ts'
import { eventsAround, placeOrder } from '../../src/orders/place-order.ts'
import { addProduct } from '../../src/products/add-product.ts'
import { upcast, type ShopEvent } from '../../src/shop-event.ts'

const order: Order = { order: '1', customer: 'ada@example.com', product: 'tea', quantity: 1, voucher: 'XMAS' }

it('accepts a voucher once, even if two customers use it at the same time for different products', async () => {
  await using client = await memoryClient<ShopEvent>()
  for (const product of ['tea', 'coffee']) await client.decide(`product-${product}`, addProduct({ product, cents: 450, stock: 9 }))
  const orders = [order, { ...order, order: '2', product: 'coffee' }]
  const answers = await Promise.allSettled(orders.map((each) => client.decide(eventsAround(each), placeOrder(each))))
  expect(answers.map(({ status }) => status).toSorted()).toEqual(['fulfilled', 'rejected'])
})

it('reads the orders of the first release', async () => {
  await using node = await startMemoryNode()
  await using old = connect({ nodes: node.urls })
  await old.append('order-1', { type: 'OrderSubmitted', data: { ...order, euros: 2.25 }, tags: orderTags(order) })
  await using client = connect<ShopEvent>({ nodes: node.urls, upcast })
  const { events } = await client.query({ items: [{ types: ['OrderPlaced'] }] })
  expect(events).toMatchObject([{ type: 'OrderPlaced', data: { ...order, cents: 225 } }])
})
