import { randomUUID } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Client, connect as connectClient } from '@synod/client'
import { BenchError } from './bench-error.ts'
import { eventBody, type EventBody } from './event-body.ts'
import { nodesOf } from './synod-cluster.ts'
import type { SynodProcess, SynodTransport } from './synod-process.ts'
import { synodProtocolDriver } from './synod-protocol-driver.ts'
import type { SynodProtocol } from './synod-protocols.ts'
import { streamsCount, type ConditionalDriver, type LiveDriver, type ReplayDriver, type Target } from './target.ts'

type Measured = { readonly type: 'Measured'; readonly data: EventBody }

const fillInFlight = 512
const replayPrefix = 'replay-'

/** Uses Synod as a service does: @synod/client gets the addresses of all nodes and finds the leader. */
export function synodClientTarget(
  transport: SynodTransport,
  { target, protocol, leads }: SynodProtocol,
  cluster: SynodProcess,
  leaderUrl: string | undefined,
  connect: typeof connectClient,
): Target & { close(): Promise<void> } {
  const { urls, token, pid } = cluster
  const client = connect<Measured>({ nodes: urls, token })
  // A client that only subscribes stays connected to the first node it reaches. To make that node the leader, the
  // subscriber is given only the leader's URL. JetStream's subscriber also reads from the leader.
  const subscriber = connect<Measured>({ nodes: leaderUrl === undefined ? urls : [leaderUrl], token })
  const event = measured()
  const postgresVersion = readFileSync(join(cluster.data, 'n1', 'postgres', 'PG_VERSION'), 'utf8').trim()
  const streams = Array.from({ length: streamsCount }, (_, index) => `bench-${index}`)
  return {
    ...target,
    client: `three nodes with a Postgres ${postgresVersion} each, ${transport === 'tcp' ? 'TCP' : 'NATS'} between them; @synod/client, one WebSocket to ${leads ? 'the leader' : 'a node'}`,
    pids: [pid],
    async append(turn) {
      await client.append(streams[turn % streamsCount] ?? '', event)
    },
    async appendTo(stream, count) {
      await client.append(
        stream,
        Array.from({ length: count }, () => event),
      )
    },
    conditional: conditionalDriver(client),
    replay: replayDriver(client),
    live: liveDriver(client, subscriber, leaderUrl === undefined ? 'a node' : 'the leader'),
    protocol: synodProtocolDriver(protocol, cluster, client),
    nodes: () => nodesOf(cluster),
    async close() {
      await Promise.all([client.close(), subscriber.close()])
    },
  }
}

function measured(number = 0): Measured {
  return { type: 'Measured', data: eventBody(number) }
}

/**
 * Simulates reserving a unique name. Each conditional append requires that no event has its tag yet. Every tag is new,
 * so the condition always holds.
 */
function conditionalDriver(client: Client<Measured>): ConditionalDriver {
  const run = randomUUID()
  let turn = 0
  return {
    condition: 'no event has the tag of the appended event yet',
    async append(kind) {
      const tags = [`name:${run}:${turn}`]
      const stream = `conditional-${turn++ % streamsCount}`
      await client.append({
        writes: [{ stream, events: { ...measured(), tags } }],
        ...(kind === 'conditional' && { condition: { failIfEventsMatch: { items: [{ tags }] } } }),
      })
    },
  }
}

function replayDriver(client: Client<Measured>): ReplayDriver {
  let before = 0n
  return {
    reader: 'catch-up subscription to all events, each parsed',
    async fill(count) {
      const { position } = await client.append(`${replayPrefix}begin`, measured())
      before = position
      for (let from = 0; from < count; from += fillInFlight) {
        const numbers = Array.from({ length: Math.min(fillInFlight, count - from) }, (_, index) => from + index)
        await Promise.all(numbers.map((number) => client.append(`${replayPrefix}${number % streamsCount}`, measured(number))))
      }
    },
    async read(count, signal) {
      let left = count
      for await (const message of client.subscribe({ after: before, signal })) {
        if (message.kind !== 'event' || !message.event.stream.startsWith(replayPrefix)) continue
        if (--left === 0) return
      }
      throw new BenchError(`a subscription ended ${left} events too early`)
    },
  }
}

function liveDriver(publisher: Client<Measured>, subscriber: Client<Measured>, node: string): LiveDriver {
  return {
    subscriber: `subscription to all events at ${node}, on a connection of its own`,
    async subscribe(onEvent, signal) {
      const ending = new AbortController()
      const { position } = await publisher.append('live-begin', measured())
      const messages = subscriber.subscribe({ after: position, signal: AbortSignal.any([signal, ending.signal]) })[Symbol.asyncIterator]()
      const first = await messages.next()
      if (first.done !== true && first.value.kind !== 'caughtUp')
        throw new BenchError(`a subscription from the end began with ${first.value.kind} instead of caughtUp`)
      const following = (async () => {
        for (let next = await messages.next(); next.done !== true; next = await messages.next()) {
          if (next.value.kind === 'event') onEvent(next.value.event.data.number)
        }
      })()
      const ended = following.catch((error: unknown) => {
        if (!ending.signal.aborted) throw error
      })
      // `close` reports the error. An unhandled rejection would end the process before it has stopped the stores.
      ended.catch(() => {})
      return {
        async close() {
          ending.abort()
          await ended
        },
      }
    },
    async publish(number) {
      await publisher.append(`live-${number % streamsCount}`, measured(number))
    },
  }
}
