/**
 * Three processes are killed again and again while clients write. One loses its files, and starts from a snapshot. In
 * the end, all nodes have the same rows, and every acknowledged statement has been executed exactly once.
 */
import { spawn, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { request, type IncomingMessage } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import { foundNodes, readCluster } from '@synod/example-replicated-sqlite'
import { afterAll, expect, it } from 'vitest'
import { freeNodes } from './free-nodes.ts'

const main = join(import.meta.dirname, '..', 'src', 'main.ts')
const folder = mkdtempSync(join(tmpdir(), 'synod-killed-nodes-'))
const names = ['n1', 'n2', 'n3'] as const
type Name = (typeof names)[number]

/** The running processes. A node that ends on its own is started again, as a supervisor would do. */
const processes = new Map<Name, ChildProcess>()

function start(name: Name): void {
  const child = spawn(process.execPath, [main, folder, name], { stdio: 'inherit' })
  processes.set(name, child)
  child.on('exit', () => processes.get(name) === child && start(name))
}

async function kill(name: Name): Promise<void> {
  const child = processes.get(name)!
  processes.delete(name)
  const ended = once(child, 'exit')
  child.kill('SIGKILL')
  await ended
}

afterAll(async () => {
  await Promise.all([...processes.keys()].map(kill))
  rmSync(folder, { recursive: true })
})

async function post(name: Name, path: string, body: string): Promise<{ readonly status: number; readonly text: string }> {
  const { httpPort: port } = readCluster(folder).nodes[name]!
  // Avoid `fetch`: it may throw an uncatchable error if the node is killed in the middle of a response.
  const asking = request({ host: '127.0.0.1', port, path, method: 'POST', signal: AbortSignal.timeout(20_000) })
  asking.end(body)
  const [response] = (await once(asking, 'response')) as [IncomingMessage]
  return { status: response.statusCode!, text: await text(response) }
}

interface Status {
  readonly state?: string
  readonly applied?: number
  readonly hash?: string
  readonly counters?: Readonly<Record<string, number>>
}

/** Returns an empty object if the node is down. */
async function statusOf(name: Name): Promise<Status> {
  return post(name, '/status', '').then(
    ({ text }) => JSON.parse(text) as object,
    () => ({}),
  )
}

/** Returns each row as text. */
async function rowsOf(name: Name): Promise<readonly string[]> {
  const { text } = await post(name, '/query/local', 'SELECT * FROM numbers ORDER BY id')
  return (JSON.parse(text) as object[]).map((row) => JSON.stringify(row))
}

async function untilServing(...awaited: readonly Name[]): Promise<void> {
  await expect.poll(async () => (await Promise.all(awaited.map(statusOf))).map(({ state }) => state)).toEqual(awaited.map(() => 'serving'))
}

/**
 * Writes numbers at one node until the signal aborts. Returns the acknowledged numbers, and those with an unknown
 * outcome.
 */
async function write(name: Name, until: AbortSignal): Promise<{ readonly acknowledged: string[]; readonly unknown: string[] }> {
  const [acknowledged, unknown]: [string[], string[]] = [[], []]
  for (let number = 1; !until.aborted; number++) {
    const value = `${name}/${number}`
    const sql = `INSERT INTO numbers (value, drawn) VALUES ('${value}', random())`
    const answer = await post(name, '/execute', sql).catch(() => undefined)
    if (answer?.status === 200) acknowledged.push(value)
    else if (answer === undefined || answer.text.includes('may have been')) unknown.push(value)
    if (answer?.status !== 200) await sleep(50)
  }
  return { acknowledged, unknown }
}

it('nodes that were killed, and one that lost its files, have the same rows in the end', async () => {
  await foundNodes(folder, await freeNodes())
  names.forEach(start)
  await untilServing(...names)
  // There is no PRIMARY KEY on the value, so a statement that is executed twice adds two rows.
  expect((await post('n1', '/execute', 'CREATE TABLE numbers (id INTEGER PRIMARY KEY, value, drawn)')).status).toBe(200)

  const stop = new AbortController()
  const writing = names.map((name) => write(name, stop.signal))
  for (const name of ['n1', 'n2', 'n3', 'n1'] as const) {
    await sleep(500)
    await kill(name)
    await sleep(500)
    start(name)
    await untilServing(...names)
  }

  await kill('n3')
  rmSync(join(folder, 'n3'), { recursive: true })
  start('n3')
  await expect.poll(async () => (await statusOf('n3')).state).toBe('wiped')
  expect(existsSync(join(folder, 'n3', 'data.db'))).toBe(false)
  await expect.poll(async () => (await post('n1', '/replace', 'n3')).status).toBe(200)
  await untilServing(...names)
  const sources = await Promise.all([statusOf('n1'), statusOf('n2')])
  expect(sources.some(({ counters }) => counters!['snapshot_pages_sent']! > 0)).toBe(true)
  await sleep(500)
  stop.abort()
  const written = await Promise.all(writing)

  await expect
    .poll(async () => new Set((await Promise.all(names.map(statusOf))).map(({ applied, hash }) => `${applied} ${hash}`)).size)
    .toBe(1)
  const [rows, ...others] = await Promise.all(names.map(rowsOf))
  for (const other of others) {
    expect(other.find((row, at) => row !== rows![at])).toBeUndefined()
    expect(other.length).toBe(rows!.length)
  }
  const found = rows!.map((row) => (JSON.parse(row) as { value: string }).value)
  const acknowledged = written.flatMap((each) => each.acknowledged)
  expect(acknowledged.length).toBeGreaterThan(100)
  expect(new Set(found).size).toBe(found.length)
  expect(acknowledged.filter((value) => !found.includes(value))).toEqual([])
  const known = new Set(written.flatMap((each) => [...each.acknowledged, ...each.unknown]))
  expect(found.filter((value) => !known.has(value))).toEqual([])
}, 120_000)
