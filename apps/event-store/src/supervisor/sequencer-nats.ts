/**
 * Provides JetStream for clusters that `start` runs with @synod/consensus-jetstream. JetStream comes from the servers
 * in `NATS_URL`. If that variable is not set, `start` runs its own server, which stores its streams in the data folder.
 * The nodes get the address in their environment.
 */
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { randomId } from '../config/random-id.ts'
import type { ClusterFile } from './cluster-file.ts'
import { requireFreePort, sequencerPort } from './ports.ts'
import { StartError } from './start-error.ts'
import { readNatsUrl, SupervisedNats, type NatsSupervision } from './supervised-nats.ts'

export const jetstreamPackage = '@synod/consensus-jetstream'

const replicasDefault = 3
const leftoverMillisecondsMax = 5000
/**
 * Keeps other users of this machine out of the JetStream server, where they could read and append events. A token would
 * not work, because the server's monitoring port shows it to anybody.
 */
const credentials = { user: 'synod', password: randomId() }

/**
 * The options of @synod/consensus-jetstream for a new cluster. They depend on the number of NATS servers.
 * @throws StartError
 */
export function sequencerOptions({ NATS_URL }: NodeJS.ProcessEnv): { readonly replicas: number } {
  const servers = NATS_URL ? readNatsUrl(NATS_URL).servers.length : 1
  return { replicas: servers >= replicasDefault ? replicasDefault : 1 }
}

/**
 * Returns the `NATS_URL` for the nodes. If that variable is not set, returns the address at which `start` would run its
 * own NATS server. `port` is the port of the first node.
 */
export function sequencerUrl(port: number, { NATS_URL }: NodeJS.ProcessEnv): string {
  return NATS_URL || `nats://${credentials.user}:${credentials.password}@127.0.0.1:${sequencerPort(port)}`
}

/**
 * Returns `external` if `NATS_URL` is set, and otherwise `own`.
 * @throws StartError if the cluster has so far used the other kind. Its nodes would find an empty stream, and would
 * permanently treat their epoch as broken.
 */
export function sequencerKind({ jetstream }: ClusterFile, data: string, { NATS_URL }: NodeJS.ProcessEnv): 'own' | 'external' {
  const kind = NATS_URL ? 'external' : 'own'
  if (jetstream === undefined || jetstream === kind) return kind
  const advice = NATS_URL ? `in ${join(data, 'jetstream')}: unset NATS_URL` : 'on external NATS servers: set NATS_URL again'
  throw new StartError(
    `this cluster keeps its JetStream data ${advice}. If it has no such data, or no longer uses JetStream, remove "jetstream" from ${join(data, 'cluster.json')}`,
  )
}

export interface StartSequencerOptions extends NatsSupervision {
  /** The port of the first node. */
  readonly port: number
  readonly data: string
}

/**
 * Starts a NATS server that stores its streams in the data folder.
 * @throws StartError if its port is in use
 * @throws ServerError
 */
export async function startSequencer(options: StartSequencerOptions): Promise<SupervisedNats> {
  const { data, restarts, report, signal } = options
  const port = sequencerPort(options.port)
  report(`starting NATS with JetStream at 127.0.0.1:${port}; if it orders the log, nothing can be appended while it is down`)
  const nats = new SupervisedNats({ folder: join(data, 'jetstream'), port, jetstream: true, credentials, restarts, report, signal })
  // Retry for a while. If an earlier supervisor was killed, its NATS server exits on its own, but may still be holding
  // the port.
  for (const deadline = performance.now() + leftoverMillisecondsMax; ; await sleep(200)) {
    try {
      await requireFreePort('127.0.0.1', port, 'JetStream')
      await nats.start()
      return nats
    } catch (error) {
      if (signal.aborted || performance.now() > deadline) throw error
    }
  }
}
