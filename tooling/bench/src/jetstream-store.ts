import { DeliverPolicy, jetstream, jetstreamManager, StorageType, type JetStreamClient } from '@nats-io/jetstream'
import { connect, createInbox, type NatsConnection } from '@nats-io/transport-node'
import { startNatsCluster } from '@synod/local-servers'
import { setTimeout as sleep } from 'node:timers/promises'
import { BenchError } from './bench-error.ts'
import { eventBody, type EventBody } from './event-body.ts'
import { streamsCount, type LiveDriver, type ReplayDriver, type RunningStore } from './target.ts'

/**
 * The names of the JetStream streams. Each workload has its own stream, so that it never reads messages from another
 * workload. The subjects of a stream are `<name>.<n>`.
 */
const streams = { append: 'append', replay: 'replay', live: 'live' } as const
const leaderMillisecondsMax = 20_000
const fillInFlight = 512
/** The maximum number of messages that the client asks for at once. Of 100, 1,000 and 10,000, this was the fastest. */
const pullMessagesMax = 10_000

/**
 * Starts three nats-servers. Each stream is file-based, has three replicas, and uses JetStream's defaults: an
 * acknowledgement waits until a quorum has written to the page cache, and the servers sync every two minutes.
 * @throws ServerError `nats_not_found` if nats-server is neither installed nor available for download
 */
export async function startJetstream(signal: AbortSignal): Promise<RunningStore> {
  await using starting = new AsyncDisposableStack()
  const cluster = starting.use(await startNatsCluster())
  const open = async (servers: string | undefined): Promise<NatsConnection> => {
    const connection = await connect({ servers: servers ?? [], ignoreClusterUpdates: true })
    starting.defer(() => connection.close())
    // Send a warm-up request to JetStream's API, because the answer to the first request can get lost. A server
    // subscribes to the API's answers only when it forwards its first request. If another server answers before it has
    // heard of that subscription, the answer is lost. Without the warm-up, this could happen to a request to create a
    // consumer, which any server may answer.
    await jetstreamManager(connection)
    return connection
  }
  const first = await open(cluster.urls[0])
  // The servers are named nats-1, nats-2, … The client of a stream connects to the stream's leader.
  const toLeader = async (stream: string): Promise<NatsConnection> => {
    const leader = await createStream(first, stream, signal)
    return open(cluster.servers[Number(leader.replace('nats-', '')) - 1]?.url)
  }
  const appends = await toLeader(streams.append)
  const client = jetstream(appends)
  const payload = Buffer.from(JSON.stringify(eventBody()))
  const target = {
    key: 'jetstream',
    name: 'JetStream R3',
    durable: 'page cache at 2 of 3, fsync every 2 min',
    client: `three nats-servers ${appends.info?.version ?? ''}; nats.js to the stream's leader, one connection, each publish awaits its acknowledgement`,
    pids: cluster.servers.map(({ pid }) => pid),
    append: (turn: number) => publish(client, streams.append, turn, payload),
    replay: replayDriver(await toLeader(streams.replay)),
    live: liveDriver(await toLeader(streams.live), await toLeader(streams.live)),
  } as const
  const started = starting.move()
  return { targets: [target], close: () => started.disposeAsync() }
}

async function publish(client: JetStreamClient, stream: string, turn: number, payload: Uint8Array): Promise<void> {
  await client.publish(`${stream}.${turn % streamsCount}`, payload)
}

function replayDriver(connection: NatsConnection): ReplayDriver {
  const client = jetstream(connection)
  return {
    reader: `ordered consumer at the stream's leader, pulls of ${pullMessagesMax}, each parsed`,
    async fill(count) {
      for (let from = 0; from < count; from += fillInFlight) {
        const numbers = Array.from({ length: Math.min(fillInFlight, count - from) }, (_, index) => from + index)
        await Promise.all(numbers.map((number) => publish(client, streams.replay, number, Buffer.from(JSON.stringify(eventBody(number))))))
      }
    },
    async read(count, signal) {
      const consumer = await client.consumers.get(streams.replay, { deliver_policy: DeliverPolicy.All })
      const messages = await consumer.consume({ max_messages: pullMessagesMax })
      const stop = (): void => messages.stop()
      signal.addEventListener('abort', stop, { once: true })
      let left = count
      for await (const message of messages) {
        message.json<EventBody>()
        if (--left === 0) break
      }
      signal.removeEventListener('abort', stop)
      signal.throwIfAborted()
      await consumer.delete()
    },
  }
}

function liveDriver(publisher: NatsConnection, subscriber: NatsConnection): LiveDriver {
  const client = jetstream(publisher)
  return {
    subscriber: "ordered push consumer at the stream's leader",
    async subscribe(onEvent) {
      const consumer = await jetstream(subscriber).consumers.getPushConsumer(streams.live, {
        deliver_prefix: createInbox(),
        deliver_policy: DeliverPolicy.New,
      })
      const messages = await consumer.consume({ callback: (message) => onEvent(message.json<EventBody>().number) })
      return {
        async close() {
          messages.stop()
          await consumer.delete()
        },
      }
    },
    publish: (number) => publish(client, streams.live, number, Buffer.from(JSON.stringify(eventBody(number)))),
  }
}

/** Creates the stream if necessary, and returns the name of the server that leads it. */
async function createStream(connection: NatsConnection, stream: string, signal: AbortSignal): Promise<string> {
  const manager = await jetstreamManager(connection)
  await manager.streams.add({ name: stream, subjects: [`${stream}.*`], storage: StorageType.File, num_replicas: 3 })
  const deadline = performance.now() + leaderMillisecondsMax
  for (; performance.now() < deadline; await sleep(100)) {
    signal.throwIfAborted()
    const { cluster } = await manager.streams.info(stream)
    const areCurrent = cluster?.replicas?.length === 2 && cluster.replicas.every(({ current }) => current)
    if (cluster?.leader && areCurrent) return cluster.leader
  }
  throw new BenchError(`the replicas of the stream ${stream} are not current after ${leaderMillisecondsMax / 1000} s`)
}
