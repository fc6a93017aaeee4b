import { connect, createServer, type AddressInfo, type Socket } from 'node:net'
import type { TestDatabase } from '@synod/local-servers'

/**
 * A fault for the next matching statement:
 * - `lostAnswer`: the server executes it, and the connection is cut before the answer arrives;
 * - `lostStatement`: the connection is cut before the server gets it;
 * - `lateStatement`: the connection of the client is cut, and the server gets the statement at `deliverLate`;
 * - `slowStatement`: the connection remains, and the server gets the statement at `deliverLate`;
 * - `noAnswer`: the server executes it, but the answer never arrives.
 */
type Fault = 'lostAnswer' | 'lostStatement' | 'lateStatement' | 'slowStatement' | 'noAnswer'

export interface PostgresProxy extends Disposable {
  /** Connects to the database through this proxy. */
  readonly connectionString: string
  /**
   * Prepares faults, which happen in the given order. Each fault happens once, to the next statement that contains its
   * `text`.
   */
  arm(...faults: readonly { readonly fault: Fault; readonly text: string }[]): void
  /** Returns how many faults have not happened yet. */
  armed(): number
  /** Sends the late statements, and resolves after the server has executed those whose connection was cut. */
  deliverLate(): Promise<void>
  close(): void
}

/**
 * A proxy between a client and a Postgres server on the loopback interface. While no fault is armed, `draw` may choose
 * a fault for each message of a client.
 */
export async function postgresProxy(database: TestDatabase, draw?: (message: Buffer) => Fault | undefined): Promise<PostgresProxy> {
  const armed: { readonly fault: Fault; readonly text: string }[] = []
  const sockets = new Set<Socket>()
  const late: (() => Promise<void>)[] = []
  const proxy = createServer((client) => {
    const server = connect({ port: database.port, host: '127.0.0.1' })
    let swallowing: Fault | undefined
    for (const socket of [client, server]) {
      sockets.add(socket)
      socket.on('error', () => {})
      socket.on('close', () => sockets.delete(socket))
    }
    client.on('data', (chunk: Buffer) => {
      const [next] = armed
      const fault = next === undefined ? draw?.(chunk) : chunk.includes(next.text) ? armed.shift()?.fault : undefined
      if (fault === undefined) return void server.write(chunk)
      if (fault === 'lostStatement') {
        server.destroy()
        return void client.destroy()
      }
      if (fault === 'slowStatement') return void late.push(async () => void server.write(chunk))
      swallowing = fault
      if (fault === 'lateStatement') {
        const gone = new Promise<void>((resolve) => server.once('close', () => resolve()))
        // Send a Terminate message after the chunk. To the server, the chunk and the Terminate look like the last
        // messages of a client that has since disconnected.
        late.push(() => {
          server.end(Buffer.concat([chunk, Buffer.from([0x58, 0, 0, 0, 4])]))
          return gone
        })
        return void client.destroy()
      }
      server.write(chunk)
    })
    server.on('data', (chunk: Buffer) => {
      if (swallowing === undefined) return void client.write(chunk)
      // ReadyForQuery ends the answer. By that time, the transaction is committed.
      if (swallowing === 'lostAnswer' && chunk.includes(Buffer.from([0x5a, 0, 0, 0, 5]))) {
        server.destroy()
        client.destroy()
      }
    })
    client.on('close', () => swallowing !== 'lateStatement' && server.destroy())
    server.on('close', () => client.destroy())
  })
  await new Promise<void>((resolve) => proxy.listen(0, '127.0.0.1', resolve))
  return {
    connectionString: database.connectionString.replace(`:${database.port}/`, `:${(proxy.address() as AddressInfo).port}/`),
    arm: (...faults) => void armed.push(...faults),
    armed: () => armed.length,
    deliverLate: async () => {
      await Promise.all(late.splice(0).map((deliver) => deliver()))
    },
    close: () => {
      proxy.close()
      for (const socket of sockets) socket.destroy()
    },
    [Symbol.dispose](this: PostgresProxy) {
      this.close()
    },
  }
}
