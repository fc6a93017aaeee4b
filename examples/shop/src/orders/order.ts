import { productTag } from '../products/product.ts'

export interface Order {
  readonly order: string
  /** An email address. */
  readonly customer: string
  readonly product: string
  readonly quantity: number
  /** Halves the price. A voucher can be used once. */
  readonly voucher?: string
}

export interface PlacedOrder extends Order {
  /** The price of the whole order. */
  readonly cents: number
}

export function orderStream(order: string): string {
  return `order-${order}`
}

/**
 * Returns the tags for the order, its product and its voucher. A decision uses them to find all related events, in any
 * stream.
 */
export function orderTags({ order, product, voucher }: Order): readonly string[] {
  return [`order:${order}`, productTag(product), ...(voucher === undefined ? [] : [`voucher:${voucher}`])]
}
