import type { EventQuery, QueryDecider } from '@synod/client'
import { Refusal } from '../refusal.ts'
import type { ShopEvent } from '../shop-event.ts'
import { orderStream, orderTags, type Order } from './order.ts'

interface Offer {
  readonly cents: number
  readonly stock: number
  readonly isVoucherUsed: boolean
  /** The last thing that happened to the order, if it exists already. */
  readonly last?: 'OrderPlaced' | 'OrderCancelled'
}

/** Any event of the order, its product or its voucher can change the decision. */
export function eventsAround(order: Order): EventQuery {
  return { items: orderTags(order).map((tag) => ({ tags: [tag] })) }
}

/**
 * Decides on the events of several streams: there must be enough of the product, and a voucher can be used only once,
 * whichever product it was used for. Repeating an order has no effect.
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
        ...(data.order === order.order && { last: type }),
      }
    },
    decide({ cents, stock, isVoucherUsed, last }) {
      if (last === 'OrderPlaced') return []
      if (last === 'OrderCancelled') throw new Refusal('this order was cancelled')
      if (stock < order.quantity) throw new Refusal(`only ${stock} of this product left`)
      if (order.voucher !== undefined && isVoucherUsed) throw new Refusal('this voucher has been used')
      const price = order.voucher === undefined ? cents : Math.ceil(cents / 2)
      const placed = { type: 'OrderPlaced', data: { ...order, cents: price * order.quantity }, tags: orderTags(order) } as const
      return { stream: orderStream(order.order), events: placed }
    },
  }
}
