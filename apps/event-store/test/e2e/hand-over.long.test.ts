/**
 * Repeatedly tests how subscriptions move from reading old events to receiving new ones. Subscriptions of every kind
 * begin anywhere in the log while it grows, stop reading for a while, end, and resume at another node. Meanwhile, nodes
 * are killed (kill -9). The events of each connection are compared with the final log: none may be missing, repeated or
 * out of order, and no checkpoint may be ahead of an event that was not delivered. To run the full-length test:
 *
 *   SYNOD_HAND_OVER_EVENTS=200000 npx -y pnpm@12 test:long apps/event-store/test/e2e/hand-over.long.test.ts
 */
import { randomInt, randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, test } from 'vitest'
import type { EventFilter } from '@synod/event-record'
import { checkSubscription, Witness, type SeenEvent, type SeenMessage } from '@synod/simulator/checkers'
import { startCluster, type LocalCluster } from '../fixtures/local-cluster.ts'
import { readEverywhere, subscription, type Message } from './client.ts'

const target = Number(process.env.SYNOD_HAND_OVER_EVENTS ?? 15_000)
const followers = 12
const writers = 12
const batchEvents = 8
const killEveryMs = 4_000

const types = ['Arrived', 'Left', 'Moored']
const filters: readonly { readonly query: string; readonly filter: EventFilter }[] = [
  { query: '', filter: {} },
  { query: 'types=Left', filter: { items: [{ types: ['Left'] }] } },
  { query: 'types=Left,Moored&tags=berth%3A3', filter: { items: [{ types: ['Left', 'Moored'], tags: ['berth:3'] }] } },
  { query: 'prefix=dock-1', filter: { prefixes: ['dock-1'] } },
  { query: 'category=ship', filter: { categories: ['ship'] } },
  { query: 'category=dock&tags=flag%3A1', filter: { categories: ['dock'], items: [{ tags: ['flag:1'] }] } },
]

interface Connection {
  readonly subscriber: string
  readonly filter: EventFilter
  readonly from: number
  readonly afterPosition?: number
  readonly messages: SeenMessage[]
}

test(`${target} events are delivered without gaps`, { timeout: 120_000 + target * 3 }, async () => {
  await using cluster = await startCluster()
  const connections: Connection[] = []
  const state = { isOver: false, delivered: 0, head: 0 }
  const writing = Promise.all(Array.from({ length: writers }, (_, writer) => write(cluster, writer, state)))
  const following = Promise.all(Array.from({ length: followers }, (_, at) => followOn(cluster, at, state, connections)))
  let kills = 0
  for (let next = performance.now() + killEveryMs; state.delivered < target || kills === 0;) {
    await Promise.race([sleep(100), following, writing])
    if (performance.now() < next) continue
    const victim = `n${(kills++ % 3) + 1}`
    await cluster.kill(victim)
    await cluster.waitReady([victim])
    next = performance.now() + killEveryMs
  }
  state.isOver = true
  await Promise.all([writing, following])

  const events = await readEverywhere(cluster)
  const witness = new Witness(events.map((event) => ({ ...seenOf(event), ordinal: 0 })))
  for (const connection of connections) expect(checkSubscription(connection, witness)).toEqual([])
  const seen = connections.map(({ messages }) => messages)
  const caughtUp = seen.filter((messages) => messages.some(({ kind }) => kind === 'caughtUp')).length
  expect(caughtUp).toBeGreaterThan(0)
  // `followOn` treats every error as a dead node, so check that no filter was refused every time.
  const served = connections.filter(({ messages }) => messages.length > 0).map(({ filter }) => filter)
  expect(filters.filter(({ filter }) => !served.includes(filter))).toEqual([])

  // No event matches this filter, but the checkpoint must still reach the end.
  const quiet = await open(cluster.url('n1'), 'tags=nobody', undefined, (messages) =>
    messages.some((message) => message.kind === 'checkpoint' && message.position >= events.length),
  )
  expect(quiet.filter(({ kind }) => kind === 'event')).toEqual([])
  if (process.env.SYNOD_HAND_OVER_EVENTS !== undefined)
    console.log(JSON.stringify({ delivered: state.delivered, connections: connections.length, caughtUp, kills, events: events.length }))
})

/**
 * Appends batches until the test is over. Each batch has its own ids, and is retried at the next node until it is
 * acknowledged.
 */
async function write(cluster: LocalCluster, writer: number, state: { isOver: boolean; head: number }): Promise<void> {
  for (let n = 0; !state.isOver; n++) {
    const stream = `${n % 2 === 0 ? 'ship' : 'dock'}-${randomInt(20)}`
    const body = JSON.stringify(
      Array.from({ length: batchEvents }, () => ({
        id: randomUUID(),
        type: types[randomInt(types.length)],
        data: { writer, n },
        tags: [`berth:${randomInt(5)}`, `flag:${randomInt(3)}`],
      })),
    )
    for (let attempt = writer; ; attempt++) {
      try {
        const response = await fetch(`${cluster.urls[attempt % cluster.urls.length]}/streams/${stream}`, {
          method: 'POST',
          body,
          signal: AbortSignal.timeout(10_000),
        })
        const answer = (await response.json()) as { position?: number }
        if (response.status === 201) {
          state.head = Math.max(state.head, answer.position ?? 0)
          break
        }
        if (response.status !== 503) throw new TypeError(`an append was answered ${response.status} ${JSON.stringify(answer)}`)
      } catch (error) {
        if (error instanceof TypeError && error.message.startsWith('an append')) throw error
        // otherwise, the node is down or died during the request
      }
      await sleep(20)
    }
    await sleep(5)
    await cluster.ease()
  }
}

/** Opens one subscription after another. Each starts either at a random position or where the previous one ended. */
async function followOn(
  cluster: LocalCluster,
  at: number,
  state: { isOver: boolean; delivered: number; readonly head: number },
  connections: Connection[],
): Promise<void> {
  const { query, filter } = filters[at % filters.length] ?? { query: '', filter: {} }
  let resume: number | undefined
  for (let n = 0; !state.isOver; n++) {
    const afterPosition = resume
    const from = afterPosition === undefined ? 1 + randomInt(state.head + 1) : 1
    const messages: SeenMessage[] = []
    connections.push({
      subscriber: `${at}.${n} ${query}`,
      filter,
      from,
      ...(afterPosition === undefined ? {} : { afterPosition }),
      messages,
    })
    const most = 100 + randomInt(3_000)
    try {
      await open(cluster.urls[randomInt(cluster.urls.length)] ?? '', `${query}&from=${from}`, afterPosition, async (all) => {
        state.delivered += all.slice(messages.length).filter(({ kind }) => kind === 'event').length
        messages.push(...all.slice(messages.length))
        // Sometimes the reader pauses, so that the node no longer has the next events in memory when the reader
        // continues.
        if (randomInt(200) === 0) await sleep(randomInt(500))
        return state.isOver || messages.length >= most
      })
    } catch {
      // the node is down, or has died
      await sleep(50)
    }
    const last = messages.findLast(({ kind }) => kind === 'event' || kind === 'checkpoint')
    const position = last === undefined ? afterPosition : last.kind === 'event' ? last.event.position : last.position
    resume = randomInt(3) === 0 ? undefined : position
  }
}

/** Reads server-sent events until `enough` returns true. Rejects if the connection ends before that. */
async function open(
  url: string,
  query: string,
  lastEventId: number | undefined,
  enough: (messages: readonly SeenMessage[]) => boolean | Promise<boolean>,
): Promise<SeenMessage[]> {
  const headers: Record<string, string> = lastEventId === undefined ? {} : { 'last-event-id': String(lastEventId) }
  const messages: SeenMessage[] = []
  for await (const arrived of subscription(`${url}/events/subscription?${query}`, headers)) {
    messages.push(...arrived.map(toSeen))
    if (await enough(messages)) return messages
  }
  throw new Error(`${url} ended after ${messages.length} messages`)
}

function toSeen({ id: position, event: kind, data }: Message): SeenMessage {
  if (kind === 'event') return { kind, event: seenOf(data) }
  if (kind === 'caughtUp' || kind === 'checkpoint') return { kind, position }
  const { lag } = data as unknown as { lag: number }
  return { kind: 'fellBehind', position, lag }
}

function seenOf(event: unknown): SeenEvent {
  const { id, stream, revision, position, type, tags } = event as Omit<SeenEvent, 'identity' | 'ordinal'> & { readonly id: string }
  return {
    identity: id,
    ordinal: 0,
    stream,
    revision,
    position,
    ...(type === undefined ? {} : { type }),
    ...(tags === undefined ? {} : { tags }),
  }
}
