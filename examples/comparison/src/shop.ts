import type { Decide } from './stock.ts'

/**
 * The interface of the service. There is one implementation for each store. Any number of instances may run at the same
 * time.
 */
interface Shop {
  /** Makes a decision about a product, and resolves once the stock count shows it. Concurrent calls are safe. */
  decide(product: string, decide: Decide): Promise<void>
  /** Returns how many units of the product are in stock, without reading the events. */
  pieces(product: string): Promise<number | undefined>
  close(): Promise<void>
}

interface ShopOptions {
  /** The address of the event store. */
  readonly store: string
  /** The connection string of the Postgres database for the read model. */
  readonly database: string
  /** Thanks a customer. A call that fails is retried later with the same key. */
  readonly thank: (key: string, customer: string) => Promise<void>
}

export type OpenShop = (options: ShopOptions) => Promise<Shop>
