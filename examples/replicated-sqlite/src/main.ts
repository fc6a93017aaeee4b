/**
 * Starts three nodes that accept SQL over HTTP. Each node runs in its own process. If a node stops, it is started
 * again.
 *
 *   node src/main.ts [folder]       all nodes
 *   node src/main.ts folder n1      one node
 */
import { fork } from 'node:child_process'
import { existsSync, mkdirSync } from 'node:fs'
import { createServer, type IncomingMessage } from 'node:http'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { foundNodes, readCluster } from './cluster-file.ts'
import { openDatabase, StatementError, type ReplicatedDatabase } from './replicated-database.ts'

const restartMs = 1000
const bodyBytesMax = 1024 * 1024

async function startAll(folder: string): Promise<void> {
  if (!existsSync(join(folder, 'cluster.json'))) {
    const nodes = [1, 2, 3].map((at) => [`n${at}`, { address: `127.0.0.1:${7100 + at}`, httpPort: 8100 + at }] as const)
    await foundNodes(folder, Object.fromEntries(nodes))
  }
  const start = (node: string): void => {
    fork(import.meta.filename, [folder, node]).on('exit', () => setTimeout(start, restartMs, node))
  }
  for (const node of Object.keys(readCluster(folder).nodes)) start(node)
}

async function startOne(folder: string, self: string): Promise<void> {
  const { id, nodes } = readCluster(folder)
  mkdirSync(join(folder, self), { recursive: true })
  const database = await openDatabase({
    self,
    cluster: id,
    addresses: new Map(Object.entries(nodes).map(([node, { address }]) => [node, address])),
    folder: join(folder, self),
    onFailure: (error) => {
      console.error(`${self} ends: ${error.message}`)
      process.exit(1)
    },
  })
  const { httpPort } = nodes[self]!
  const server = createServer((request, response) => {
    answer(database, request).then(
      (body) => response.end(`${JSON.stringify(body)}\n`),
      (error: Error) => {
        const isWrong = error instanceof StatementError || 'errcode' in error // SQLite errors have an `errcode`
        response.writeHead(isWrong ? 400 : 503).end(`${error.message}\n`)
      },
    )
  })
  server.listen(httpPort, '127.0.0.1', () => console.log(`${self} answers at http://127.0.0.1:${httpPort}`))
}

async function answer(database: ReplicatedDatabase, request: IncomingMessage): Promise<unknown> {
  // Web pages are not allowed to use this database. Browsers add the `Origin` header to requests from web pages.
  if (request.headers.origin !== undefined) throw new StatementError('web pages must not send requests')
  const { 'content-length': length = 0, 'transfer-encoding': encoding } = request.headers
  // Also refuse a body of unknown length, because its size cannot be checked before it is read.
  if (Number(length) > bodyBytesMax || encoding !== undefined) throw new StatementError(`a statement has at most ${bodyBytesMax} bytes`)
  const body = await text(request)
  if (request.url === '/execute') return database.execute(body)
  if (request.url === '/query') return database.query(body)
  if (request.url === '/query/local') return database.queryLocal(body)
  if (request.url === '/replace') return database.log.reconfigure({ kind: 'replace', node: body }, { signal: AbortSignal.timeout(30_000) })
  if (request.url === '/status') return { pid: process.pid, ...database.log.status(), counters: database.log.counters() }
  throw new StatementError('use /execute, /query, /query/local, /replace or /status')
}

const [folder = 'data', self] = process.argv.slice(2)
// A node's process exits when its parent process has exited.
process.on('disconnect', () => process.exit())
await (self === undefined ? startAll(folder) : startOne(folder, self))
