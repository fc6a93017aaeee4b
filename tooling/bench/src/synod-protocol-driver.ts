import type { Client } from '@synod/client'
import { request } from 'undici'
import { BenchError } from './bench-error.ts'
import { signalNode } from './signal-node.ts'
import { synodCluster } from './synod-cluster.ts'
import type { SynodProcess } from './synod-process.ts'
import type { ClusterCounts, ProtocolDriver } from './target.ts'

/**
 * Lets the benchmark read the cluster's counters and kill the leader. `client` is the client that sends the appends. If
 * there is no leader, the node that this client uses is killed instead.
 */
export function synodProtocolDriver(name: string, cluster: SynodProcess, client: Pick<Client, 'status'>): ProtocolDriver {
  return {
    name,
    counts: () => countsOf(cluster.urls),
    kills: [() => killServingNode(cluster, client)],
  }
}

async function countsOf(urls: readonly string[]): Promise<ClusterCounts> {
  const pages = await Promise.all(
    urls.map(async (url) => {
      const { operating } = (await (await request(new URL('/node', url))).body.json()) as { readonly operating: string }
      return (await request(new URL('/metrics', operating))).body.text()
    }),
  )
  return {
    messages: sumOf(pages, 'synod_transport_frames_sent_total'),
    commits: sumOf(pages, 'synod_store_commit_seconds_count'),
  }
}

/** Adds up all series of a metric across the given pages, which are in the Prometheus text format. */
function sumOf(pages: readonly string[], metric: string): number {
  const series = pages.flatMap((page) => [...page.matchAll(new RegExp(`^${metric}(?:\\{.*\\})? (\\S+)$`, 'gm'))])
  return series.reduce((sum, [, value]) => sum + Number(value), 0)
}

/**
 * Kills the leader or, if there is no leader, the node that the client uses. First waits until all nodes are serving,
 * so that a majority survives the kill.
 */
async function killServingNode(cluster: SynodProcess, client: Pick<Client, 'status'>): Promise<string> {
  const { nodes } = await synodCluster(cluster)
  const [talkedTo] = client.status().connections.toSorted((one, other) => other.openRequests - one.openRequests)
  const leader = nodes.find(({ isLeader }) => isLeader)
  const victim = leader ?? nodes.find(({ id }) => id === talkedTo?.node)
  if (victim === undefined) throw new BenchError('no node accepts appends, so there is none to kill')
  signalNode(victim, [cluster.pid], 'SIGKILL')
  return leader === undefined ? 'node' : 'leader'
}
