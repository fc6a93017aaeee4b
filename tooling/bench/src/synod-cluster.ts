import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { request } from 'undici'
import { BenchError } from './bench-error.ts'
import type { SynodProcess } from './synod-process.ts'
import type { NodeProcess } from './target.ts'

export interface ClusterView {
  /** Undefined if the protocol has no leader. */
  readonly leaderUrl: string | undefined
  readonly nodes: readonly Omit<NodeProcess, 'postgresPid'>[]
}

const leaderMillisecondsMax = 20_000

/**
 * Returns the first node's view of the cluster, as soon as there is a leader (if the protocol has one) and every node
 * serves.
 * @throws BenchError
 */
export async function synodCluster({ urls, token }: Pick<SynodProcess, 'urls' | 'token'>, signal?: AbortSignal): Promise<ClusterView> {
  const headers = token === undefined ? {} : { authorization: `Bearer ${token}` }
  const deadline = performance.now() + leaderMillisecondsMax
  for (; performance.now() < deadline; await sleep(100)) {
    signal?.throwIfAborted()
    // If the request fails, try again: the node may have been killed a moment ago.
    const answer = await request(new URL('/cluster', urls[0]), { headers }).catch(() => undefined)
    if (answer?.statusCode !== 200) continue
    const { role, leader, nodes } = (await answer.body.json()) as ClusterBody
    const leaderUrl = nodes.find(({ id }) => id === leader)?.url
    const found = nodes.flatMap(({ id, url, pid, state }) =>
      pid === null || state !== 'serving' ? [] : [{ id, url, pid, isLeader: id === leader }],
    )
    if ((leaderUrl !== undefined || role === 'replica') && found.length === nodes.length) return { leaderUrl, nodes: found }
  }
  throw new BenchError(`after ${leaderMillisecondsMax / 1000} s, there is no leader, or not all nodes are serving`)
}

/** Returns the processes of the nodes and of their databases. */
export async function nodesOf(cluster: SynodProcess): Promise<NodeProcess[]> {
  const { nodes } = await synodCluster(cluster)
  return nodes.map((node) => {
    const [postgresPid] = readFileSync(join(cluster.data, node.id, 'postgres', 'postmaster.pid'), 'utf8').split('\n')
    return { ...node, postgresPid: Number(postgresPid) }
  })
}

interface ClusterBody {
  readonly role: string
  readonly leader: string | null
  readonly nodes: readonly { readonly id: string; readonly url: string; readonly pid: number | null; readonly state: string }[]
}
