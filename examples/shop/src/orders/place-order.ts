import type { EventQuery, QueryDecider } from '@synod/client'
import { Refusal } from '../refusal.ts'
import type { ShopEvent } from '../shop-event.ts'
import { orderStream, orderTags, type Order } from './order.ts'

interface Offer {
  readonly cents: number
  readonly stock: number
  readonly isVoucherUsed: boolean
  /** The order's latest event, if the order already exists. */
  readonly last?: { readonly type: 'OrderPlaced' | 'OrderCancelled'; readonly data: Order }
}

/** Returns a query for all events of the order, its product and its voucher. Any of them can change the decision. */
export function eventsAround(order: Order): EventQuery {
  return { items: orderTags(order).map((tag) => ({ tags: [tag] })) }
}

/**
 * The decider for placing an order. It runs on the events of several streams. There must be enough stock, and a voucher
 * can be used only once across all products. Repeating an order has no effect.
 */
export function placeOrder(order: Order): QueryDecider<Offer, ShopEvent> {
  return {
    initialState: () => ({ cents: 0, stock: 0, isVoucherUsed: false }),
    evolve(offer, { type, data }) {
      if (type === 'ProductAdded') return { ...offer, cents: data.cents, stock: data.stock }
      const isPlaced = type === 'OrderPlaced'
      return {
        ...offer,
        stock: data.product === order.product ? offer.stock + (isPlaced ? -data.quantity : data.quantity) : offer.stock,
        isVoucherUsed: data.voucher === order.voucher ? isPlaced : offer.isVoucherUsed,
        ...(data.order === order.order && { last: { type, data } }),
      }
    },
    decide({ cents, stock, isVoucherUsed, last }) {
      if (last?.type === 'OrderCancelled') throw new Refusal('this order was cancelled')
      if (last !== undefined) {
        if (!isSame(last.data, order)) throw new Refusal('this order already exists')
        return []
      }
      if (stock < order.quantity) throw new Refusal(`only ${stock} of this product left`)
      if (order.voucher !== undefined && isVoucherUsed) throw new Refusal('this voucher has been used')
      const price = order.voucher === undefined ? cents : Math.ceil(cents / 2)
      const placed = { type: 'OrderPlaced', data: { ...order, cents: price * order.quantity }, tags: orderTags(order) } as const
      return { stream: orderStream(order.order), events: placed }
    },
  }
}

function isSame(one: Order, other: Order): boolean {
  return (['customer', 'product', 'quantity', 'voucher'] as const).every((field) => one[field] === other[field])
}
