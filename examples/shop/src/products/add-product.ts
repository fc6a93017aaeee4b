import type { StreamDecider } from '@synod/client'
import { Refusal } from '../refusal.ts'
import type { ShopEvent } from '../shop-event.ts'
import { productTag, type Product } from './product.ts'

/** The decider for adding a product. It runs on the product's stream. Repeating a request has no effect. */
export function addProduct(product: Product): StreamDecider<Product | undefined, ShopEvent> {
  return {
    initialState: () => undefined,
    evolve: (before, event) => (event.type === 'ProductAdded' ? event.data : before),
    decide(before) {
      if (before === undefined) return { type: 'ProductAdded', data: product, tags: [productTag(product.product)] }
      if (before.cents !== product.cents || before.stock !== product.stock) throw new Refusal('this product already exists')
      return []
    },
  }
}
