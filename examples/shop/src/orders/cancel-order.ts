import type { StreamDecider } from '@synod/client'
import type { ShopEvent } from '../shop-event.ts'
import { orderTags, type PlacedOrder } from './order.ts'

/**
 * The decider for cancelling an order. It runs on the order's stream. Cancelling makes the product and the voucher
 * available again.
 */
export const cancelOrder: StreamDecider<PlacedOrder | undefined, ShopEvent> = {
  initialState: () => undefined,
  evolve: (_, { type, data }) => (type === 'OrderPlaced' ? data : undefined),
  decide: (order) => order && { type: 'OrderCancelled', data: order, tags: orderTags(order) },
}
