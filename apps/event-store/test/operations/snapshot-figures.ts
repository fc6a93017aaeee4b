/**
 * Measures how long a snapshot takes and how much memory it needs, on a real Postgres. The receiver has its own
 * process. Run it by hand:
 *
 *   npx -y pnpm@12 exec node apps/event-store/test/operations/snapshot-figures.ts [events]
 */
import { fork } from 'node:child_process'
import { drawUuid, encodeRecord } from '@synod/event-record'
import { temporaryPostgres } from '@synod/local-servers'
import { installSoloNode, openSoloNode, type SoloDatabase, type SoloNode } from '../fixtures/solo-node.ts'

const eventsAnAppend = 20
const appendsAtOnce = 32

/** Returns a function that reports the peak resident set size since this call, in MiB. */
function watchMemory(): () => number {
  let bytes = 0
  const timer = setInterval(() => (bytes = Math.max(bytes, process.memoryUsage.rss())), 20)
  return () => {
    clearInterval(timer)
    return Math.round(bytes / 2 ** 20)
  }
}

async function fill({ events, machine }: SoloNode, count: number): Promise<void> {
  const data = new TextEncoder().encode(JSON.stringify({ filling: 'x'.repeat(200) }))
  let next = 0
  const write = async (): Promise<void> => {
    for (let first = next; first < count; first = next) {
      next += eventsAnAppend
      const tags = [`of:${first % 10_000}`]
      const records = Array.from({ length: eventsAnAppend }, (_, at) => encodeRecord({ type: `T${at % 7}`, data, tags }, drawUuid(), 0))
      await events.append({ writes: [{ stream: `s-${(first / eventsAnAppend) % 5000}`, records }] })
    }
  }
  await Promise.all(Array.from({ length: appendsAtOnce }, write))
  await machine.flush()
}

async function send(count: number): Promise<void> {
  await using postgres = await temporaryPostgres()
  const { connectionString } = postgres
  await using node = await openSoloNode({ connectionString, name: 'a' })
  const filled = performance.now()
  await fill(node, count)
  console.log(`${count} events appended in ${seconds(filled)} s`)
  const source = node.source()
  console.log(`sender: resident ${Math.round(process.memoryUsage.rss() / 2 ** 20)} MiB before`)
  const memory = watchMemory()
  const begun = performance.now()
  while ((await source.answer(Uint8Array.of(1, 1)))?.[0] !== 1) await new Promise((resolve) => setTimeout(resolve, 20))
  console.log(`taken in ${seconds(begun)} s, resident at most ${memory()} MiB`)
  const serving = watchMemory()
  const child = fork(import.meta.filename, ['receive', connectionString], { serialization: 'advanced' })
  child.on('message', (request: Uint8Array) => void source.answer(request).then((reply) => child.send(reply ?? 'none')))
  await new Promise((resolve) => child.once('exit', resolve))
  const { snapshot_bytes_sent: sent = 0, snapshot_pages_sent: pages = 0 } = source.counters()
  console.log(`sender: ${pages} pages, ${Math.round(sent / 2 ** 20)} MiB, resident at most ${serving()} MiB`)
}

async function receive(database: SoloDatabase): Promise<void> {
  const waiting: ((reply: Uint8Array | 'none') => void)[] = []
  process.on('message', (reply: Uint8Array | 'none') => waiting.shift()?.(reply))
  const ask = async (request: Uint8Array): Promise<Uint8Array> => {
    const reply = await new Promise<Uint8Array | 'none'>((resolve) => {
      waiting.push(resolve)
      process.send?.(request)
    })
    if (reply === 'none') throw new Error('no answer')
    return reply
  }
  const memory = watchMemory()
  const begun = performance.now()
  await installSoloNode(database, ask)
  console.log(`receiver: installed in ${seconds(begun)} s, resident at most ${memory()} MiB`)
  const opened = performance.now()
  await using node = await openSoloNode(database)
  console.log(`receiver: opened at position ${node.events.position()} in ${seconds(opened)} s`)
  process.disconnect?.()
}

function seconds(since: number): string {
  return ((performance.now() - since) / 1000).toFixed(1)
}

const [what = '1000000', connectionString = ''] = process.argv.slice(2)
if (what === 'receive') await receive({ connectionString, name: 'b' })
else await send(Number(what))
