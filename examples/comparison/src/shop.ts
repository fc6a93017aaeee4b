import type { Decide } from './stock.ts'

/**
 * The interface of the service, which is implemented with each store. Any number of instances may run at the same time.
 */
export interface Shop {
  /**
   * Makes a decision about a product, even if others do so at the same time. Resolves when `pieces` shows the result.
   */
  decide(product: string, decide: Decide): Promise<void>
  /** Reads how many pieces of the product are in stock, without reading the events. */
  pieces(product: string): Promise<number | undefined>
  close(): Promise<void>
}

export interface ShopOptions {
  /** The address of the event store. */
  readonly store: string
  /** The connection string of the Postgres database for the read model. */
  readonly database: string
  /** Thanks a customer. If it fails, it is called again later, with the same key. */
  readonly thank: (key: string, customer: string) => Promise<void>
}

export type OpenShop = (options: ShopOptions) => Promise<Shop>
