/** Connections that go silent without being closed, as when a proxy has dropped them. New connections still work. */
import { once } from 'node:events'
import { connect, createServer, Socket, type AddressInfo } from 'node:net'
import { postgresReadSide } from '@synod/events-postgres'
import { testDatabase } from '@synod/local-servers'
import pg from 'pg'
import { expect, onTestFinished, test, vi } from 'vitest'

const name = 'a'.repeat(64)
const mark = { slot: 0, position: 0, streams: 0 }
const cells = [{ key: 'key', value: Uint8Array.of(1) }]
const flush = { from: mark, to: mark, streams: [], slots: [], keys: [], keysDropped: 0, postings: [], cells }

async function setUp(statementTimeoutMs = 30_000) {
  const { connectionString, port, database } = await testDatabase()
  const links = new Map<Socket, Socket>()
  const silent = new Set<Socket>()
  let awaited: string | undefined
  /**
   * Makes a connection go silent. Postgres sees it close, but the read side gets nothing, not even an answer to its own
   * attempt to close it.
   */
  const silence = (client: Socket): void => {
    silent.add(client)
    links.get(client)?.destroy()
  }
  const proxy = createServer({ allowHalfOpen: true, noDelay: true }, (client) => {
    const server = connect({ port, host: '127.0.0.1', noDelay: true })
    links.set(client, server)
    client.on('data', (data) => {
      if (awaited !== undefined && data.includes(awaited)) {
        awaited = undefined
        silence(client)
      }
      if (!silent.has(client)) server.write(data)
    })
    client.on('end', () => server.end())
    server.on('data', (data) => client.write(data))
    server.on('close', () => silent.has(client) || client.end())
    for (const socket of [client, server]) socket.on('error', () => {})
  })
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  const proxyPort = (proxy.address() as AddressInfo).port
  const options = { connectionString: connectionString.replace(`:${port}/`, `:${proxyPort}/`), statementTimeoutMs }
  const [side, source] = [postgresReadSide(options), postgresReadSide({ connectionString, schema: 'source' })]
  onTestFinished(async () => {
    proxy.close()
    for (const socket of [...links].flat()) socket.destroy()
    await Promise.all([side.close(), source.close()])
  })
  return {
    side,
    connectionString,
    database,
    proxyPort,
    silenceAll: () => links.keys().forEach(silence),
    /** Silences the next connection that sends this text. */
    silenceAt: (text: string) => void (awaited = text),
    /** Returns the header of an empty snapshot. */
    header: async () => {
      await source.open('s')
      return (await source.takeSnapshot(async () => {})).header
    },
  }
}

test.each(['reads', 'flushes'])('a read side that %s can close over silent connections, and leaves no socket open', async (kind) => {
  const { side, silenceAll, proxyPort } = await setUp()
  const connecting = vi.spyOn(Socket.prototype, 'connect')
  onTestFinished(() => connecting.mockRestore())
  await side.open('s')
  if (kind === 'flushes') await side.flush(flush)
  const sockets = (connecting.mock.contexts as Socket[]).filter(({ remotePort }) => remotePort === proxyPort)
  expect(sockets).not.toEqual([])
  silenceAll()
  await side.close()
  await expect.poll(() => sockets.every(({ destroyed }) => destroyed), { timeout: 20_000 }).toBe(true)
})

test('a snapshot that fails reports its error, although its connection is silent', async () => {
  const { side, silenceAt } = await setUp()
  await side.open('s')
  await side.flush(flush)
  const taking = side.takeSnapshot(async () => {
    silenceAt('X\0\0\0\u{4}') // the message that ends a session
    throw new Error('given up')
  })
  await expect(taking).rejects.toThrow('given up')
})

test('a restoration can be closed while its connection is silent', async () => {
  const { side, header, silenceAll } = await setUp()
  const restoration = await side.restore(name, await header(), 's')
  silenceAll()
  await expect(restoration.close()).resolves.toBeUndefined()
})

test.each(['analyze', 'delete from'])('a restoration fails if "%s" gets no answer, and the next one succeeds', async (statement) => {
  const { side, header, silenceAt, connectionString, database } = await setUp(2000)
  const snapshot = await header()
  const restore = async (name: string): Promise<void> => {
    const restoration = await side.restore(name, snapshot, 's')
    await restoration.finish()
    await restoration.close()
  }
  await restore('b'.repeat(64))
  // A restoration uses DELETE only while a dump holds locks on the tables. The setting shortens the wait for the lock.
  const dump = new pg.Client({ connectionString })
  await dump.connect()
  await using _ = { [Symbol.asyncDispose]: () => dump.end() }
  await dump.query(`alter database ${database} set deadlock_timeout = 10`)
  await dump.query('begin; lock table synod_events.slots in access share mode')
  silenceAt(statement)
  await expect(restore(name)).rejects.toMatchObject({ code: 'unavailable', message: expect.stringContaining('no longer running') })
  await restore(name)
  expect(await side.open('s')).toEqual(mark)
})
