/** The file `cluster.json`, which tells every node about the others. The folder of each node is next to it. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { foundCluster } from '@synod/log'
import { makeFolder, writeWhole } from '@synod/durable-files'
import { sqliteLogStore } from '@synod/log-sqlite'

export interface Cluster {
  readonly id: string
  readonly nodes: Readonly<Record<string, { readonly address: string; readonly httpPort: number }>>
}

/**
 * Creates a new replicated database. Only the stores that are created here can vote from the start. If a node loses its
 * files later, it has to be made a voter again.
 */
export async function foundNodes(folder: string, nodes: Cluster['nodes']): Promise<void> {
  const records = foundCluster(Object.keys(nodes), '@synod/consensus-paxos')
  for (const [node, record] of records) {
    await makeFolder(join(folder, node))
    const store = sqliteLogStore({ file: join(folder, node, 'log.db') })
    await store.writeGenesis(record)
    await store.close()
  }
  const [first] = records.values()
  await writeWhole(join(folder, 'cluster.json'), JSON.stringify({ id: first!.configuration.cluster, nodes }, undefined, 2))
}

export function readCluster(folder: string): Cluster {
  return JSON.parse(readFileSync(join(folder, 'cluster.json'), 'utf8')) as Cluster
}
