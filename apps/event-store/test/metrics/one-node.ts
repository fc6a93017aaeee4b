/**
 * A node that is assembled as in `synod node`, but runs in this process. It has metrics, HTTP and the packages that its
 * config names.
 */
import { pino } from 'pino'
import { nodeConfigSchema } from '../../src/config/node-config.ts'
import { composeNode } from '../../src/node/compose-node.ts'
import { initStore } from '../../src/node/found-store.ts'
import { openHttpServer, openOperatingServer } from '../../src/node/http/http-server.ts'
import { measuredStore } from '../../src/node/metrics/measured-store.ts'
import { NodeMetrics } from '../../src/node/metrics/node-metrics.ts'
import { NodeFacade } from '../../src/node/node-facade.ts'
import { soloConfig } from '../fixtures/solo-config.ts'
import { parseMetrics, type Family } from './prometheus-text.ts'

export interface OneNode extends AsyncDisposable {
  readonly url: string
  readonly operatingUrl: string
  readonly text: () => Promise<string>
  readonly scrape: () => Promise<ReadonlyMap<string, Family>>
}

/** `name` and `more` are passed to `soloConfig`. */
export async function openNode(name: string, more: object = {}): Promise<OneNode> {
  const config = nodeConfigSchema.parse(soloConfig(name, more))
  await initStore(config, import.meta.filename)
  const life = new NodeFacade(config)
  const metrics = new NodeMetrics(life, { process: true })
  const logger = pino({ level: 'silent' })
  const listener = { host: '127.0.0.1', port: 0, node: life, limits: config.limits, logger, metrics }
  const http = await openHttpServer(listener)
  const operating = await openOperatingServer(listener)
  const failed: Error[] = []
  const node = await composeNode(config, import.meta.filename, {
    onFailure: (error) => failed.push(error),
    warn: () => undefined,
    onBatch: (batch) => metrics.batch(batch),
    onCommit: (commit) => metrics.committed(commit),
  })
  life.started(node.events === undefined ? node : { ...node, events: measuredStore(node.events, metrics) })
  const operatingUrl = `http://127.0.0.1:${operating.port}`
  const text = async (): Promise<string> => (await fetch(`${operatingUrl}/metrics`)).text()
  return {
    url: `http://127.0.0.1:${http.port}`,
    operatingUrl,
    text,
    scrape: async () => parseMetrics(await text()),
    async [Symbol.asyncDispose]() {
      await Promise.all([http.close(), operating.close()])
      await node.close()
      if (failed[0] !== undefined) throw failed[0]
    },
  }
}
