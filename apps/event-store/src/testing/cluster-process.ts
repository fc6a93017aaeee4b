/**
 * The process of a cluster that a test has started with `startCluster`. It has a channel to the test's process. When
 * the channel closes, even if the test's process was killed, this process stops the cluster and deletes its data.
 */
import { homedir } from 'node:os'
import { join } from 'node:path'
import { TemporaryCluster } from '../supervisor/temporary-cluster.ts'
import { stopSignals } from '../stop-signals.ts'
import type { ClusterMessage } from './start-cluster.ts'

// Ignore send errors. If the test's process is gone, nobody needs the message, and this process is about to exit too.
const notifyParent = (message: ClusterMessage): void => void process.send?.(message, undefined, undefined, () => {})

// Copying a new database takes much less time than creating one. See `templateOf` in packages/local-servers.
process.env['SYNOD_POSTGRES_TEMPLATES'] ??= join(homedir(), '.cache', 'synod', 'postgres-templates')
const printed: string[] = []
const cluster = await TemporaryCluster.create({ nodes: Number(process.argv[2]), report: (line) => printed.push(line) })
let removing: Promise<void> | undefined
const remove = (): void => {
  removing ??= cluster.remove().finally(() => process.exit())
}
process.once('disconnect', remove)
for (const signal of stopSignals) process.on(signal, remove)
// The channel may have closed before the listener was added.
if (!process.connected) await cluster.remove().finally(() => process.exit())
try {
  await cluster.start()
  notifyParent({ urls: cluster.urls })
} catch (error) {
  notifyParent({ failure: [...printed, (error as Error).message].join('\n') })
}
