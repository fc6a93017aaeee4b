/** A complete node in this process. Only its disk and the network between nodes are simulated, in memory. */
import { join } from 'node:path'
import type { Credentials } from '@synod/transport'
import { pino } from 'pino'
import { nodeConfigSchema, type HttpLimits } from '../../src/config/node-config.ts'
import { composeNode } from '../../src/node/compose-node.ts'
import { initStore } from '../../src/node/found-store.ts'
import { openHttpServer, type HttpServer } from '../../src/node/http/http-server.ts'
import { NodeFacade } from '../../src/node/node-facade.ts'
import { openAccess } from '../../src/node/access/access.ts'
import { AccessFile } from '../../src/node/access/access-file.ts'
import type { NodePasses } from '../../src/node/access/node-passes.ts'
import { soloCluster, soloConfig } from '../fixtures/solo-config.ts'
import { waitUntilServing } from './wait-until-serving.ts'

const solo = join(import.meta.dirname, '../fixtures/solo-loglet.ts')
let nodes = 0

export interface SoloNode extends AsyncDisposable {
  readonly url: string
  readonly port: number
  readonly life: NodeFacade
  readonly http: HttpServer
  close(): Promise<void>
}

interface SoloOptions {
  /** The id of the cluster. Nodes with different ids have logs with different identities. */
  readonly cluster?: string
  readonly limits?: Partial<HttpLimits>
  /** With certificates, the node uses HTTPS. */
  readonly certificates?: Credentials
  readonly clientCertificates?: boolean
  /** The path of a file that says who may do what. */
  readonly accessFile?: string
  /** Recognises other nodes. By default, there are none. */
  readonly passes?: Pick<NodePasses, 'holderOf'>
}

/** The cluster id for which `TestCertificates` issues certificates. */
const accessCluster = '5e'.repeat(16)
const noPasses = { holderOf: () => Promise.resolve(undefined) }

export async function openSoloNode({
  cluster = soloCluster,
  limits = {},
  certificates,
  clientCertificates,
  accessFile,
  passes = noPasses,
}: SoloOptions = {}): Promise<SoloNode> {
  const disk = `connection ${process.pid} ${++nodes}`
  const config = nodeConfigSchema.parse(soloConfig(disk, { cluster, consensus: { package: solo }, limits }))
  await initStore(config, import.meta.filename)
  const life = new NodeFacade(config)
  const access =
    accessFile === undefined ? openAccess : new AccessFile({ path: accessFile, cluster: accessCluster, passes, warn: () => undefined })
  const http = await openHttpServer({
    host: '127.0.0.1',
    port: 0,
    certificates,
    clientCertificates,
    access,
    node: life,
    limits: config.limits,
    logger: pino({ level: 'silent' }),
  })
  let failure: Error | undefined
  const node = await composeNode(config, import.meta.filename, { onFailure: (error) => (failure = error), warn: () => undefined })
  life.started(node)
  const close = async (): Promise<void> => {
    await http.close()
    access.close()
    await node.close()
    if (failure !== undefined) throw failure
  }
  await waitUntilServing(life)
  return {
    url: `http${certificates === undefined ? '' : 's'}://127.0.0.1:${http.port}`,
    port: http.port,
    life,
    http,
    close,
    [Symbol.asyncDispose]: close,
  }
}
