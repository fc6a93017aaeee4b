import { testDatabase } from '@synod/local-servers'
import { given } from '@synod/testing'
import { Pool } from 'pg'
import { expect, it } from 'vitest'
import { productList } from '../../src/products/product-list.ts'
import type { ShopEvent } from '../../src/shop-event.ts'

const tea = { product: 'tea', cents: 450, stock: 9 }
const order = { order: '1', customer: 'ada@example.com', product: 'tea', quantity: 2, cents: 900 }

it('shows how many items are left', async () => {
  await using database = await testDatabase()
  const pool = new Pool(database)
  const events: readonly ShopEvent[] = [
    { type: 'ProductAdded', data: tea },
    { type: 'OrderPlaced', data: order },
    { type: 'OrderPlaced', data: { ...order, order: '2' } },
    { type: 'OrderCancelled', data: order },
  ]
  const { db, table } = await given(...events).project(productList, await pool.connect())
  expect((await db.query(`select * from ${table}`)).rows).toEqual([{ ...tea, stock: 7 }])
  db.release()
  await pool.end()
})
