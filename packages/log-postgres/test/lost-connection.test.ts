import { once } from 'node:events'
import { connect, createServer, Socket, type AddressInfo } from 'node:net'
import { Readable } from 'node:stream'
import { testDatabase } from '@synod/local-servers'
import { postgresLogStore } from '@synod/log-postgres'
import { copyOut, openPool, readRows } from '@synod/postgres-schema'
import { expect, test } from 'vitest'
import { decided, slot } from './store-fixture.ts'

test('a connection that is lost during a read fails the read, and not the process', async () => {
  await using database = await testDatabase()
  const sockets: Socket[] = []
  const pool = openPool({
    connectionString: database.connectionString,
    stream: () => {
      const socket = new Socket()
      sockets.push(socket)
      return socket
    },
  })
  const uncaught: unknown[] = []
  const onUncaught = (error: unknown): void => void uncaught.push(error)
  process.prependListener('uncaughtException', onUncaught)
  const read = readRows(pool, 'select pg_sleep(20)')
  read.catch(() => {}) // it is awaited below
  const isRunning = `select 1 from pg_stat_activity where query like 'copy (select pg_sleep%'`
  await expect.poll(async () => (await pool.query(isRunning)).rowCount).toBe(1)
  sockets[0]!.destroy()
  await expect(read).rejects.toThrow()
  expect((await pool.query('select 1')).rowCount).toBe(1)
  process.off('uncaughtException', onUncaught)
  expect(uncaught).toEqual([])
  await pool.end()
})

test('a pooler that refuses a connection with XX000 does not make the store give up its votes', async () => {
  await using database = await testDatabase()
  const { connectionString, port } = database
  const open = async (through: string) => {
    const store = postgresLogStore({ connectionString: through })
    await using _closing = { [Symbol.asyncDispose]: () => store.close() }
    return await store.open('n1')
  }
  const first = postgresLogStore({ connectionString })
  await first.open('n1')
  await first.write([slot(1), slot(2), decided(1)])
  await first.close()
  const refusal = Buffer.from('SFATAL\0CXX000\0Mmax clients reached\0\0')
  let connections = 0
  await using pooler = createServer((client) => {
    client.on('error', () => {})
    // The store reads its undecided slots on its third connection.
    if (++connections === 3) client.once('data', () => client.end(Buffer.concat([Buffer.of(0x45, 0, 0, 0, refusal.length + 4), refusal])))
    else client.pipe(connect(port, '127.0.0.1').on('error', () => {})).pipe(client)
  })
  await once(pooler.listen(0, '127.0.0.1'), 'listening')
  const pooled = connectionString.replace(`:${port}/`, `:${(pooler.address() as AddressInfo).port}/`)
  await expect(open(pooled)).rejects.toMatchObject({ code: 'unavailable' })
  expect((await open(connectionString)).setBack).toBeUndefined()
})

test('a COPY ends without an error if the next packet is already waiting', async () => {
  const packets = [Buffer.from('c\0\0\0\u{4}'), Buffer.from('the next message')]
  const stream = new Readable({ read() {} }).on('data', () => {})
  const copy = copyOut('copy')
  copy.submit({ stream, query() {} } as never)
  stream.read = () => packets.shift() ?? null
  stream.resume = () => stream
  expect(await copy.toArray()).toEqual([])
})
