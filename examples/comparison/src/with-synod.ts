import { connect } from '@synod/client'
import { postgresStore, project, react } from '@synod/projections'
import { Pool } from 'pg'
import type { OpenShop } from './shop.ts'
import { evolve, initialState, type Stock, type StockEvent } from './stock.ts'

export const openSynodShop: OpenShop = async ({ store, database, thank }) => {
  const client = connect<StockEvent>({ nodes: [store] })
  const pool = new Pool({ connectionString: database })
  pool.on('error', console.error) // the pool replaces connections that are lost
  const stock = project({
    client,
    store: postgresStore(pool),
    name: 'stock',
    create: ({ db, table }) => db.query(`create table ${table} (product text primary key, pieces integer)`),
    handle: ({ type, data }, { db, table }) =>
      type === 'ProductAdded'
        ? db.query(`insert into ${table} as t values ($1, $2) on conflict (product) do update set pieces = t.pieces + $2`, [
            data.product,
            data.pieces,
          ])
        : db.query(`update ${table} set pieces = pieces - 1 where product = $1`, [data.product]),
  })
  const thanks = react({
    client,
    name: 'thanks',
    filter: { items: [{ types: ['PieceSold'] }] },
    handle: ({ data }, { key }) => thank(key, data.customer),
  })
  stock.start()
  thanks.start()
  return {
    async decide(product, decide) {
      const { appended } = await client.decide(`product-${product}`, { initialState, evolve, decide })
      if (appended !== undefined) await stock.waitFor(appended.position)
    },
    pieces: async (product) =>
      (await pool.query<Stock>(`select pieces from ${await stock.table()} where product = $1`, [product])).rows[0]?.pieces,
    async close() {
      await Promise.all([stock.stop(), thanks.stop()])
      await Promise.all([client.close(), pool.end()])
    },
  }
}
