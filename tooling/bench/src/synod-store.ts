import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { connect } from '@synod/client'
import { ownRoot } from '@synod/other-build'
import { synodClientTarget } from './synod-client-target.ts'
import { synodCluster } from './synod-cluster.ts'
import { synodHttpTarget } from './synod-http-target.ts'
import { startSynod, type SynodTransport } from './synod-process.ts'
import { multiPaxos, type SynodProtocol } from './synod-protocols.ts'
import type { RunningStore } from './target.ts'

export interface SynodStoreOptions {
  /** Default: TCP. */
  readonly transport?: SynodTransport
  /** Default: Multi-Paxos. */
  readonly protocol?: SynodProtocol
  /**
   * The repository clone to measure. The benchmark uses both the nodes and the client library of that clone's build.
   * Default: this clone.
   */
  readonly root?: string
  /** Environment variables for `start`, in addition to those of this process. */
  readonly environment?: NodeJS.ProcessEnv
}

/**
 * Starts three nodes with `synod start`, each with its own Postgres. Appends over HTTP are measured only for the
 * default configuration.
 * @throws BenchError with the output of `start`
 */
export async function startSynodStore(signal: AbortSignal, options: SynodStoreOptions = {}): Promise<RunningStore> {
  const { transport = 'tcp', protocol = multiPaxos, root = ownRoot, environment = {} } = options
  await using starting = new AsyncDisposableStack()
  const cluster = await startSynod({ root, transport, arguments: protocol.arguments, environment }, signal)
  starting.defer(() => cluster.stop())
  const { leaderUrl } = await synodCluster(cluster, signal)
  const client = synodClientTarget(transport, protocol, cluster, leaderUrl, await connectOf(root))
  const hasHttp = client.key === 'synod' && leaderUrl !== undefined && cluster.token === undefined
  const targets = hasHttp ? [client, synodHttpTarget(leaderUrl, cluster)] : [client]
  for (const target of targets) starting.defer(() => target.close())
  const started = starting.move()
  return { targets, close: () => started.disposeAsync() }
}

/**
 * Returns the `connect` function from the client library of the build being measured. Each build needs its own client,
 * because the client protocol may differ between builds.
 */
async function connectOf(root: string): Promise<typeof connect> {
  const client = root === ownRoot ? '@synod/client' : pathToFileURL(join(root, 'packages', 'client', 'src', 'index.ts')).href
  return ((await import(client)) as { readonly connect: typeof connect }).connect
}
