/**
 * Synod with JetStream as its sequencer: three nodes, and three nats-servers that record the order of the entries in a
 * JetStream stream with three replicas.
 */
import { jetstreamManager } from '@nats-io/jetstream'
import { connect } from '@nats-io/transport-node'
import { startNatsCluster, type NatsCluster } from '@synod/local-servers'
import { request } from 'undici'
import { BenchError } from './bench-error.ts'
import { sequenced } from './synod-protocols.ts'
import { startSynodStore } from './synod-store.ts'
import type { ProtocolDriver, RunningStore } from './target.ts'

/** @throws ServerError `nats_not_found`, or BenchError with the output of `start` */
export async function startSequencedStore(signal: AbortSignal): Promise<RunningStore> {
  await using starting = new AsyncDisposableStack()
  const nats = starting.use(await startNatsCluster())
  const store = await startSynodStore(signal, { protocol: sequenced, environment: { NATS_URL: nats.urls.join(',') } })
  starting.defer(() => store.close())
  const started = starting.move()
  const pids = nats.servers.map(({ pid }) => pid)
  return {
    targets: store.targets.map((target) => ({
      ...target,
      pids: [...target.pids, ...pids],
      ...(target.protocol !== undefined && { protocol: withNats(target.protocol, nats) }),
    })),
    close: () => started.disposeAsync(),
  }
}

function withNats(driver: ProtocolDriver, nats: NatsCluster): ProtocolDriver {
  return {
    ...driver,
    async counts() {
      const [{ messages, commits }, ofNats] = await Promise.all([driver.counts(), natsMessages(nats)])
      return { messages: messages + ofNats, commits }
    },
    kills: [...driver.kills, () => killStreamLeader(nats)],
  }
}

/** Counts the NATS messages: those between servers and clients, in both directions, and those between servers. */
async function natsMessages({ servers }: NatsCluster): Promise<number> {
  const counts = await Promise.all(
    servers.map(async ({ host, monitorPort }) => {
      const page = async (name: string): Promise<unknown> => (await request(`http://${host}:${monitorPort}/${name}`)).body.json()
      const { connections } = (await page('connz')) as { readonly connections: readonly Traffic[] }
      const { routes } = (await page('routez')) as { readonly routes: readonly Traffic[] }
      // For messages between servers, count only the received ones. Adding the sent ones would count each message
      // twice.
      return [...connections.map((one) => one.in_msgs + one.out_msgs), ...routes.map((one) => one.in_msgs)]
    }),
  )
  return counts.flat().reduce((sum, count) => sum + count, 0)
}

interface Traffic {
  readonly in_msgs: number
  readonly out_msgs: number
}

async function killStreamLeader({ servers, urls }: NatsCluster): Promise<string> {
  const connection = await connect({ servers: [...urls] })
  const manager = await jetstreamManager(connection)
  const [stream] = await manager.streams.list().next()
  await connection.close()
  // The servers are named nats-1, nats-2, …
  const leader = servers[Number(stream?.cluster?.leader?.replace('nats-', '')) - 1]
  if (leader === undefined) throw new BenchError('the stream has no leader, so there is no nats-server to kill')
  await leader.kill()
  return 'NATS server'
}
