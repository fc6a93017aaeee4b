/**
 * A node in this process, for the tests of applications. It runs the same code as a production node, as a cluster of
 * one, but its disk and its network to other nodes are in memory. It accepts the connections of clients, but has no
 * HTTP API, because loading the HTTP code would take longer than a typical test.
 */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { hostProtocol } from '@synod/consensus'
import { protocol } from '@synod/consensus-paxos'
import { memoryKeyStore } from '@synod/events'
import { memoryReadSide } from '@synod/events/memory'
import { memoryLogStore } from '@synod/log/memory'
import { memoryNetwork } from '@synod/transport/memory'
import { randomId } from '../config/random-id.ts'
import { nodeConfigSchema } from '../config/node-config.ts'
import { ConnectionServer } from '../node/connection/connection-server.ts'
import { appendAdmission } from '../node/http/append-admission.ts'
import { BytesInFlight } from '../node/http/bytes-in-flight.ts'
import { OpenSubscriptions } from '../node/http/open-subscriptions.ts'
import { NodeFacade } from '../node/node-facade.ts'
import { openNode } from '../node/open-node.ts'

export interface MemoryNode extends AsyncDisposable {
  /** The address of the node, for the option `nodes` of `connect`. */
  readonly urls: readonly string[]
  /** Stops the node, and forgets its events. Close its clients first. */
  stop(): Promise<void>
}

const host = '127.0.0.1'
const id = 'n1'

/** Starts a node, and resolves once it is serving. */
export async function startMemoryNode(): Promise<MemoryNode> {
  const server = createServer((_, response) => response.writeHead(404).end('This node is in memory, and has no HTTP API.\n'))
  await once(server.listen(0, host), 'listening')
  const { port } = server.address() as AddressInfo
  const url = `http://${host}:${port}`
  const incarnation = randomId()
  const config = nodeConfigSchema.parse({
    id,
    cluster: randomId(),
    peers: { [id]: { address: id, url, incarnation } },
    http: { port },
    transport: { package: '@synod/transport/memory' },
    store: { package: '@synod/log/memory' },
    readSide: { package: '@synod/events/memory' },
  })
  const { cluster, consensus, limits } = config
  const facade = new NodeFacade(config)
  const connections = new ConnectionServer({
    node: facade,
    limits,
    bytes: new BytesInFlight(limits.bodyBytesInFlightMax),
    admitAppend: appendAdmission(facade),
    subscriptions: new OpenSubscriptions(limits.subscriptionsMax),
    logger: { warn: (details: object, message?: string) => console.warn(message, details) },
    onRefused: () => {},
  })
  server.on('upgrade', (request, socket, head) => {
    if (connections.accepts(request)) connections.upgrade(request, socket, head)
    else socket.destroy()
  })

  const store = memoryLogStore()
  const founding = { protocol: consensus.package, protocolOptions: JSON.stringify(consensus.options) }
  await store.writeGenesis({
    node: id,
    incarnation,
    configuration: { cluster, epoch: 1, ...founding, voters: [{ node: id, incarnation }] },
  })
  let failure: Error | undefined
  const node = await openNode({
    self: id,
    cluster,
    store,
    transport: memoryNetwork().transport(id, [id]),
    readSide: memoryReadSide(),
    keys: memoryKeyStore(),
    loadLoglet: async (_, options) => hostProtocol(protocol(JSON.parse(options))),
    onFailure: (error) => (failure = error),
  })
  facade.started(node)
  // Poll, because the log does not announce every change of its state.
  while (facade.status().state !== 'serving') await sleep(1)

  const stop = async (): Promise<void> => {
    facade.stopping()
    await connections.close()
    await new Promise((resolve) => server.close(resolve))
    await node.close()
    if (failure !== undefined) throw failure
  }
  return { urls: [url], stop, [Symbol.asyncDispose]: stop }
}
