/**
 * Runs a solo node in its own process, so that its memory can be measured. The process reports its port at startup, and
 * its memory use on request. It takes one argument: the node's limits, as JSON.
 */
import type { HttpLimits } from '../../src/config/node-config.ts'
import { openSoloNode } from './solo-node.ts'

export interface NodeMemory {
  readonly rss: number
  readonly connections: Readonly<Record<string, number>>
}

const node = await openSoloNode({ limits: JSON.parse(process.argv[2] ?? '{}') as Partial<HttpLimits> })
process.on('message', () => process.send?.({ rss: process.memoryUsage.rss(), connections: node.http.connections() } satisfies NodeMemory))
process.once('disconnect', () => void node.close().finally(() => process.exit()))
process.send?.({ port: node.port })
