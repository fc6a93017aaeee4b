/**
 * The transport part of the nodes' configuration: the address of each node in the transport's own form, and the
 * transport's options. For TCP and third-party packages, the address is `host:port`. For NATS, it lists the servers and
 * names a subject. The subject contains the cluster's id, so that clusters on one server never receive each other's
 * messages.
 */
import { join } from 'node:path'
import { freePort } from '@synod/local-servers'
import { isLoopback } from '../config/is-loopback.ts'
import type { ClusterFile } from './cluster-file.ts'
import { transportPort } from './ports.ts'
import { readNatsUrl, requireNats, SupervisedNats, type NatsSupervision } from './supervised-nats.ts'

export interface TransportSetup {
  readonly options: Readonly<Record<string, unknown>>
  /** Whether other machines may be able to reach the transport. If so, the nodes should authenticate each other. */
  readonly isReachable: boolean
  /** Whether the transport can use certificates. False for third-party transports, which may not support them. */
  readonly usesCertificates: boolean
  addressOf(id: string, httpPort: number): string
  /** Stops the server that was started for the transport, if any. Call it after the nodes have ended. */
  stop(): Promise<void>
}

export interface TransportSetupOptions extends NatsSupervision {
  readonly transport: string
  readonly file: ClusterFile
  readonly data: string
  /** The host on which the nodes listen, in the form used in URLs. */
  readonly host: string
  readonly environment: NodeJS.ProcessEnv
}

const natsPackage = '@synod/transport-nats'

/**
 * Prepares the transport. For NATS, starts a server or checks the one in `NATS_URL`.
 * @throws StartError, ServerError
 */
export async function setUpTransport(options: TransportSetupOptions): Promise<TransportSetup> {
  const { transport, file, data, host, restarts, report, signal, environment } = options
  if (transport !== natsPackage) {
    const usesCertificates = transport === '@synod/transport-tcp'
    return {
      options: {},
      isReachable: !isLoopback(host),
      usesCertificates,
      addressOf: (_, httpPort) => `${host}:${transportPort(httpPort)}`,
      stop: () => Promise.resolve(),
    }
  }
  const address = (servers: readonly string[], id: string): string => `nats://${servers.join(',')}/synod.${file.cluster}.${id}`
  if (environment.NATS_URL) {
    const given = readNatsUrl(environment.NATS_URL)
    await requireNats(given)
    report(`NATS at ${given.servers.join(', ')} (NATS_URL)`)
    return {
      options: given.login,
      isReachable: true,
      usesCertificates: true,
      addressOf: (id) => address(given.servers, id),
      stop: () => Promise.resolve(),
    }
  }
  report('starting NATS')
  const port = await freePort()
  const nats = new SupervisedNats({ folder: join(data, 'nats'), port, restarts, report, signal })
  await nats.start()
  return {
    options: {},
    isReachable: false,
    usesCertificates: true,
    addressOf: (id) => address([`127.0.0.1:${port}`], id),
    stop: () => nats.stop(),
  }
}
