import type { Upcasters } from '@synod/client'
import type { Order, PlacedOrder } from './orders/order.ts'
import type { Product } from './products/product.ts'

/** Everything that happens in the shop. */
export type ShopEvent =
  | { readonly type: 'ProductAdded'; readonly data: Product }
  | { readonly type: 'OrderPlaced' | 'OrderCancelled'; readonly data: PlacedOrder }

/**
 * Converts the events of the first release, which used `OrderSubmitted` for placed orders and stored the price in
 * euros.
 */
export const upcast: Upcasters<ShopEvent> = {
  OrderSubmitted: {
    OrderPlaced: ({ euros, ...order }: Order & { readonly euros: number }) => ({ ...order, cents: Math.round(euros * 100) }),
  },
}
