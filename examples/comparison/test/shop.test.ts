/**
 * Runs two instances of the service on each real store. KurrentDB is not available here, so the KurrentDB version of
 * the service is only compiled.
 */
import { testDatabase } from '@synod/local-servers'
import { startMemoryNode } from '@synod/testing'
import { Client } from 'pg'
import { expect, it, vi } from 'vitest'
import type { OpenShop } from '../src/shop.ts'
import { add, sell, SoldOut } from '../src/stock.ts'
import { openEmmettShop } from '../src/with-emmett.ts'
import { openSynodShop } from '../src/with-synod.ts'

it.each<[string, OpenShop]>([
  ['Synod', openSynodShop],
  ['Emmett', openEmmettShop],
])('sells each item once, and thanks each customer, with %s', async (_, open) => {
  await using node = await startMemoryNode()
  await using database = await testDatabase()
  vi.spyOn(console, 'error').mockReturnValue() // the first mail fails
  const thanked = new Map<string, string>()
  let attempts = 0
  const thank = async (key: string, customer: string): Promise<void> => {
    if (++attempts === 1) throw new Error('the mail service is down')
    thanked.set(key, customer)
  }
  const options = { store: node.urls[0]!, database: database.connectionString, thank }
  const shops = [await open(options), await open(options)]
  for (const pieces of [1, 2]) await shops[0]!.decide('tea', add('tea', pieces))
  const customers = ['ada', 'grace', 'barbara', 'mary']
  const answers = await Promise.allSettled(customers.map((customer, index) => shops[index % 2]!.decide('tea', sell('tea', customer))))
  expect(answers.filter(({ status }) => status === 'rejected')).toEqual([{ status: 'rejected', reason: expect.any(SoldOut) as unknown }])
  expect(await shops[1]!.pieces('tea')).toBe(0)
  await vi.waitFor(() => expect(thanked.size).toBe(3), { timeout: 20_000, interval: 20 })
  await Promise.all(shops.map((shop) => shop.close()))
})

it('the service with Synod survives the loss of its connections to Postgres', async () => {
  await using node = await startMemoryNode()
  await using database = await testDatabase()
  const logged = vi.spyOn(console, 'error').mockReset().mockReturnValue()
  const shop = await openSynodShop({ store: node.urls[0]!, database: database.connectionString, thank: async () => {} })
  await shop.decide('tea', add('tea', 2))
  await shop.pieces('tea')
  const admin = new Client(database.connectionString)
  await admin.connect()
  await admin.query(
    'select pg_terminate_backend(pid, 5000) from pg_stat_activity where datname = current_database() and pid <> pg_backend_pid()',
  )
  await admin.end()
  await expect.poll(() => logged).toHaveBeenCalled()
  // A query fails if it gets a connection whose loss the pool has not noticed yet.
  await expect.poll(() => shop.pieces('tea')).toBe(2)
  await shop.close()
})
