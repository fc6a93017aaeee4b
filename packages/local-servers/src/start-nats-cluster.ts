import { freePort } from './free-port.ts'
import { waitUntil } from './process-table.ts'
import { ServerError } from './server-error.ts'
import { startNats, type NatsServer } from './start-nats.ts'

export interface NatsCluster extends AsyncDisposable {
  readonly servers: readonly NatsServer[]
  readonly urls: readonly string[]
  stop(): Promise<void>
}

const size = 3

/**
 * Starts a cluster of three servers with JetStream, enough for streams with three replicas. Resolves when all servers
 * report that they are healthy.
 * @throws ServerError `nats_not_found`, `server_did_not_start`
 */
export async function startNatsCluster(): Promise<NatsCluster> {
  const ports = await Promise.all(Array.from({ length: size }, freePort))
  const routes = ports.map((port) => `nats://127.0.0.1:${port}`)
  const outcomes = await Promise.allSettled(
    ports.map((port, index) => startNats({ name: `nats-${index + 1}`, jetstream: true, cluster: { name: 'synod', port, routes } })),
  )
  const servers = outcomes.flatMap((outcome) => (outcome.status === 'fulfilled' ? [outcome.value] : []))
  const stop = async (): Promise<void> => {
    await Promise.all(servers.map((server) => server.stop()))
  }
  const failed = outcomes.find((outcome) => outcome.status === 'rejected')
  if (failed !== undefined) {
    await stop()
    throw failed.reason
  }
  const areHealthy = await waitUntil(async () => (await Promise.all(servers.map(isHealthy))).every(Boolean), 30_000)
  if (!areHealthy) {
    await stop()
    throw new ServerError('server_did_not_start', `${size} nats-servers started, but JetStream was not healthy on all of them within 30 s`)
  }
  return { servers, urls: servers.map((server) => server.url), stop, [Symbol.asyncDispose]: stop }
}

async function isHealthy(server: NatsServer): Promise<boolean> {
  try {
    const [health, jetstream] = await Promise.all(
      ['healthz', 'jsz'].map((page) =>
        fetch(`http://${server.host}:${server.monitorPort}/${page}`, { signal: AbortSignal.timeout(1_000) }),
      ),
    )
    // A server reports that it is healthy even before it has connected to the others. So also check that JetStream's
    // meta group has a leader, which shows that a majority is connected.
    const { meta_cluster: meta } = (await jetstream!.json()) as { meta_cluster?: { leader?: string } }
    return health!.status === 200 && Boolean(meta?.leader)
  } catch {
    return false
  }
}
