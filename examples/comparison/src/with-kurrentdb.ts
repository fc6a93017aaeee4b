import { setTimeout as sleep } from 'node:timers/promises'
import {
  eventTypeFilter,
  jsonEvent,
  KurrentDBClient,
  NO_STREAM,
  persistentSubscriptionToAllSettingsFromDefaults,
  RETRY,
  START,
  StreamNotFoundError,
  WrongExpectedVersionError,
  type AppendStreamState,
  type JSONRecordedEvent,
} from '@kurrent/kurrentdb-client'
import type { OpenShop } from './shop.ts'
import { evolve, initialState, type StockEvent } from './stock.ts'

/** A KurrentDB projection. It runs on the server, and keeps a separate state for each stream. */
const stockProjection = `fromCategory('product').foreachStream().when({
  $init: () => ({ pieces: 0, revision: -1 }),
  ProductAdded: (stock, event) => ({ pieces: stock.pieces + event.data.pieces, revision: event.sequenceNumber }),
  PieceSold: (stock, event) => ({ pieces: stock.pieces - 1, revision: event.sequenceNumber }),
})`

/** Creates the projection and the persistent subscription. Call it once, before the first instance starts. */
export async function setUpKurrentShop(address: string): Promise<void> {
  const client = KurrentDBClient.connectionString(address)
  await client.createProjection('stock', stockProjection)
  const settings = persistentSubscriptionToAllSettingsFromDefaults({ startFrom: START })
  await client.createPersistentSubscriptionToAll('thanks', settings, { filter: eventTypeFilter({ prefixes: ['PieceSold'] }) })
  await client.dispose()
}

export const openKurrentShop: OpenShop = async ({ store, thank }) => {
  const client = KurrentDBClient.connectionString(store)
  const readStock = (partition: string) => client.getProjectionState<{ pieces: number; revision: number } | null>('stock', { partition })
  let isOpen = true

  async function thankCustomers(): Promise<void> {
    const subscription = client.subscribeToPersistentSubscriptionToAll('thanks')
    for await (const resolved of subscription) {
      const { id, data } = resolved.event as JSONRecordedEvent<Extract<StockEvent, { type: 'PieceSold' }>>
      await thank(id, data.customer).then(
        () => subscription.ack(resolved),
        (error: unknown) => subscription.nack(RETRY, String(error), resolved),
      )
    }
  }
  const thanks = (async () => {
    // Subscribe in a loop, because the subscription ends if the node that serves it dies.
    for (; isOpen; await sleep(1000)) await thankCustomers().catch(console.error)
  })()

  return {
    async decide(product, decide) {
      const stream = `product-${product}`
      for (;;) {
        let stock = initialState()
        let streamState: AppendStreamState = NO_STREAM
        try {
          for await (const { event } of client.readStream<StockEvent>(stream)) {
            stock = evolve(stock, event!)
            streamState = event!.revision
          }
        } catch (error) {
          if (!(error instanceof StreamNotFoundError)) throw error
        }
        const events = decide(stock).map((event) => jsonEvent(event))
        try {
          const { nextExpectedRevision } = await client.appendToStream(stream, events, { streamState })
          while (((await readStock(stream))?.revision ?? -1) < nextExpectedRevision) await sleep(10)
          return
        } catch (error) {
          if (!(error instanceof WrongExpectedVersionError)) throw error
        }
      }
    },
    pieces: async (product) => (await readStock(`product-${product}`))?.pieces,
    async close() {
      isOpen = false
      await client.dispose()
      await thanks
    },
  }
}
