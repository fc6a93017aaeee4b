import { Type, type FastifyPluginAsyncTypebox } from '@fastify/type-provider-typebox'
import { UnknownPositionError, type Client, type Decided } from '@synod/client'
import type { Projection } from '@synod/projections'
import type { Pool } from 'pg'
import { cancelOrder } from './orders/cancel-order.ts'
import { orderStream } from './orders/order.ts'
import { eventsAround, placeOrder } from './orders/place-order.ts'
import { addProduct } from './products/add-product.ts'
import { readProducts } from './products/product-list.ts'
import { Refusal } from './refusal.ts'
import type { ShopEvent } from './shop-event.ts'

// Accept only values that Postgres can store. Otherwise, the projection of the product list would fail on the event and
// retry it forever.
const amount = Type.Integer({ minimum: 1, maximum: 2 ** 31 - 1 })
// Names become parts of tags. A tag has at most 256 bytes, and a character takes up to four.
const name = Type.String({ pattern: '^[^\\u0000\\p{Surrogate}]+$', maxLength: 60 })
// With this option, Fastify removes unknown fields from a body, so that they do not end up in an event.
const knownFields = { additionalProperties: false }

/** The shop's HTTP routes. All requests are safe to repeat. */
export function routes(client: Client<ShopEvent>, pool: Pool, products: Projection): FastifyPluginAsyncTypebox {
  return async (app) => {
    const productParams = Type.Object({ product: name })
    const productBody = Type.Object({ cents: amount, stock: amount }, knownFields)
    app.put('/products/:product', { schema: { params: productParams, body: productBody } }, async (request) => {
      const product = { ...request.body, ...request.params }
      return answer(await client.decide(`product-${product.product}`, addProduct(product)))
    })

    /**
     * If `after` is given, the list reflects all events up to that position. Use a position that one of the other
     * routes has returned.
     */
    const listQuery = Type.Object({ after: Type.Optional(Type.Integer({ maximum: Number.MAX_SAFE_INTEGER })) })
    app.get('/products', { schema: { querystring: listQuery } }, async ({ query: { after = 0 } }) => {
      await products.waitFor(BigInt(after)).catch((error: unknown) => {
        throw error instanceof UnknownPositionError ? new Refusal('after must be a position that the shop has returned') : error
      })
      return readProducts(pool, products)
    })

    const orderParams = Type.Object({ order: name })
    const orderBody = Type.Object(
      {
        customer: Type.String({ maxLength: 254 }),
        product: name,
        quantity: amount,
        voucher: Type.Optional(name),
      },
      knownFields,
    )
    app.put('/orders/:order', { schema: { params: orderParams, body: orderBody } }, async (request) => {
      const order = { ...request.body, ...request.params }
      return answer(await client.decide(eventsAround(order), placeOrder(order)))
    })

    app.delete('/orders/:order', { schema: { params: orderParams } }, async ({ params: { order } }) =>
      answer(await client.decide(orderStream(order), cancelOrder)),
    )
  }
}

function answer({ appended }: Decided<unknown, ShopEvent>): { readonly position?: number } {
  return appended === undefined ? {} : { position: Number(appended.position) }
}
