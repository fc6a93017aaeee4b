import { randomBytes } from 'node:crypto'
import { postgresLogStore } from '@synod/log-postgres'
import { testDatabase } from '@synod/local-servers'
import { expect, it } from 'vitest'
import { run } from './store-fixture.ts'

const slot = { op: 'slot', epoch: 1, index: 1 } as const

/** The timeout is long because the first test starts the server. */
it('a large entry is written once, however often its header changes', { timeout: 180_000 }, async () => {
  const { connectionString } = await testDatabase()
  const store = postgresLogStore({ connectionString })
  await store.open('n1')
  const walBytes = async (): Promise<number> =>
    Number((await run(connectionString, `select pg_current_wal_lsn() - '0/0' as bytes`))[0]?.['bytes'])
  const entry = randomBytes(8 * 1024 * 1024)
  const before = await walBytes()
  await store.write([{ ...slot, header: Uint8Array.of(1), entry }])
  const first = await walBytes()
  expect(first - before).toBeGreaterThan(entry.length)
  await store.write([{ ...slot, header: Uint8Array.of(2), entry, isEntryThere: true }])
  expect((await walBytes()) - first).toBeLessThan(entry.length / 4)
  // `toEqual` would take seconds to compare this many bytes.
  const slots = (await Array.fromAsync(store.read(1, 1, 1))).flat()
  expect(slots.map((found) => ({ ...found, entry: entry.equals(found.entry) }))).toEqual([
    { index: 1, header: Uint8Array.of(2), entry: true },
  ])
  await store.close()
})

it('writing a new header fails if its entry does not exist', async () => {
  const { connectionString } = await testDatabase()
  const store = postgresLogStore({ connectionString })
  await store.open('n1')
  const header = Uint8Array.of(1)
  await expect(store.write([{ ...slot, header, entry: header, isEntryThere: true }])).rejects.toMatchObject({ name: 'StoreError' })
  await store.close()
})

it('an entry is written in full if its next header is in the same transaction', async () => {
  const { connectionString } = await testDatabase()
  const store = postgresLogStore({ connectionString })
  await store.open('n1')
  const entry = randomBytes(100)
  const [first, second] = [Uint8Array.of(1), Uint8Array.of(2)]
  await store.write([
    { ...slot, header: first, entry },
    { ...slot, header: second, entry, isEntryThere: true },
  ])
  expect(await Array.fromAsync(store.read(1, 1, 1))).toEqual([[{ index: 1, header: second, entry: new Uint8Array(entry) }]])
  await store.close()
})
