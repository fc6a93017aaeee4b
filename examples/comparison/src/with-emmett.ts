import { setTimeout as sleep } from 'node:timers/promises'
import { CommandHandler, projections } from '@event-driven-io/emmett'
import { getPostgreSQLEventStore, pongoSingleStreamProjection } from '@event-driven-io/emmett-postgresql'
import { pongoClient } from '@event-driven-io/pongo'
import type { OpenShop } from './shop.ts'
import { evolve, initialState, type Stock, type StockEvent } from './stock.ts'

const stock = pongoSingleStreamProjection<Stock, StockEvent>({
  collectionName: 'stock',
  canHandle: ['ProductAdded', 'PieceSold'],
  initialState,
  evolve,
})
const handle = CommandHandler<Stock, StockEvent>({ initialState, evolve, retry: { onVersionConflict: 100 } })

export const openEmmettShop: OpenShop = async ({ database, thank }) => {
  const store = getPostgreSQLEventStore(database, { projections: projections.inline([stock]) })
  const pongo = pongoClient(database)
  const documents = pongo.db().collection<Stock>('stock')
  let consumer: ReturnType<typeof store.consumer<StockEvent>>
  let isOpen = true
  const thanks = (async () => {
    // Restart the consumer in a loop, because it ends if `thank` fails or if another instance is active.
    for (; isOpen; await sleep(1000)) {
      consumer = store.consumer<StockEvent>()
      consumer.reactor<Extract<StockEvent, { type: 'PieceSold' }>>({
        processorId: 'thanks',
        canHandle: ['PieceSold'],
        eachMessage: ({ data, metadata }) => thank(metadata.messageId, data.customer),
      })
      await consumer.start().catch(console.error)
    }
  })()

  return {
    decide: (product, decide) => handle(store, `product-${product}`, decide).then(() => undefined),
    pieces: async (product) => (await documents.findOne({ _id: `product-${product}` }))?.pieces,
    async close() {
      isOpen = false
      await consumer.stop().catch(() => {}) // it may have ended with an error
      await thanks
      await Promise.all([store.close(), pongo.close()])
    },
  }
}
