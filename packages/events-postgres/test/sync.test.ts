import type { Flush } from '@synod/events'
import { postgresReadSide } from '@synod/events-postgres'
import { temporaryPostgres, testDatabase } from '@synod/local-servers'
import { expect, test } from 'vitest'

/** Returns the n-th flush, which has one slot without events. */
function flush(n: number): Flush {
  const at = (slot: number) => ({ slot, position: 0, streams: 0 })
  return { from: at(n - 1), to: at(n), streams: [], slots: [], keys: [], keysDropped: 0, postings: [], cells: [] }
}

test('flushes before a sync survive if the server is killed, so the log may reclaim their slots', async () => {
  // With this setting, only a sync writes the WAL to the disk before the server is killed.
  const server = await temporaryPostgres({ settings: { wal_writer_delay: '10s' } })
  const side = postgresReadSide({ connectionString: server.connectionString, reconnectTimeoutMs: 500 })
  await side.open('')
  for (let n = 1; n <= 5; n++) await side.flush(flush(n))
  await side.sync?.()
  await side.flush(flush(6))
  await server.kill()
  await side.close()
  const again = await server.restart()
  const next = postgresReadSide({ connectionString: again.connectionString })
  expect((await next.open('')).slot).toBeGreaterThanOrEqual(5)
  await next.close()
  await again.remove()
}, 60_000)

test('a read side that another process has taken over is not synced', async () => {
  await using database = await testDatabase()
  const { connectionString } = database
  const [first, second] = [postgresReadSide({ connectionString }), postgresReadSide({ connectionString })]
  await first.open('')
  await first.flush(flush(1))
  await second.open('')
  await expect(first.sync?.()).rejects.toMatchObject({ name: 'ReadSideError', code: 'fenced' })
  await first.close()
  await second.close()
})
