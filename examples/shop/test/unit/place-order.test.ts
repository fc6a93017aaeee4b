import { given } from '@synod/testing'
import { it } from 'vitest'
import { cancelOrder } from '../../src/orders/cancel-order.ts'
import { orderTags, type Order } from '../../src/orders/order.ts'
import { placeOrder } from '../../src/orders/place-order.ts'
import { Refusal } from '../../src/refusal.ts'
import type { ShopEvent } from '../../src/shop-event.ts'

const tea: ShopEvent = { type: 'ProductAdded', data: { product: 'tea', cents: 450, stock: 2 } }
const first: Order = { order: '1', customer: 'ada@example.com', product: 'tea', quantity: 2 }
const second: Order = { order: '2', customer: 'grace@example.com', product: 'tea', quantity: 1 }

it('sells only what is in stock', () => {
  given<ShopEvent>(tea)
    .when(placeOrder(first))
    .thenAppends({ stream: 'order-1', events: { ...placed(first, 900), tags: orderTags(first) } })
  given<ShopEvent>(tea, placed(first, 900)).when(placeOrder(second)).thenThrows(Refusal)
  given<ShopEvent>(tea, placed(first, 900), cancelled(first, 900))
    .when(placeOrder(second))
    .thenAppends({ stream: 'order-2', events: { ...placed(second, 450), tags: orderTags(second) } })
})

it('accepts a voucher once, whatever it is used for', () => {
  const bought: Order = { ...first, product: 'coffee', voucher: 'XMAS' }
  const wanted: Order = { ...second, voucher: 'XMAS' }
  given<ShopEvent>(tea, placed(bought, 300))
    .when(placeOrder(wanted))
    .thenThrows(/voucher/)
  given<ShopEvent>(tea, placed(bought, 300), cancelled(bought, 300))
    .when(placeOrder(wanted))
    .thenAppends({ stream: 'order-2', events: { ...placed(wanted, 225), tags: orderTags(wanted) } })
})

it('places and cancels an order only once, even if the request is repeated', () => {
  given<ShopEvent>(tea, placed(first, 900)).when(placeOrder(first)).thenNothing()
  given<ShopEvent>(tea, placed(first, 900), cancelled(first, 900))
    .when(placeOrder(first))
    .thenThrows(/was cancelled/)
  given<ShopEvent>(placed(first, 900))
    .when(cancelOrder)
    .thenAppends({ ...cancelled(first, 900), tags: orderTags(first) })
  given<ShopEvent>(placed(first, 900), cancelled(first, 900)).when(cancelOrder).thenNothing()
})

it('refuses another order with the same name, instead of answering as if it had been placed', () => {
  for (const change of [{ customer: 'grace@example.com' }, { product: 'coffee' }, { quantity: 1 }, { voucher: 'XMAS' }])
    given<ShopEvent>(tea, placed(first, 900))
      .when(placeOrder({ ...first, ...change }))
      .thenThrows(/already exists/)
})

function placed(order: Order, cents: number): ShopEvent {
  return { type: 'OrderPlaced', data: { ...order, cents } }
}

function cancelled(order: Order, cents: number): ShopEvent {
  return { type: 'OrderCancelled', data: { ...order, cents } }
}
