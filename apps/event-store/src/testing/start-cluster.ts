import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { extname, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { inspect } from 'node:util'
import { votersMax } from '@synod/log'
import type { ClusterAnswer } from '../node/http/json/cluster-json.ts'

export interface StartClusterOptions {
  /** The number of nodes, up to 15. Defaults to three. */
  readonly nodes?: number
}

export interface RunningCluster extends AsyncDisposable {
  /** The addresses of the nodes, for the option `nodes` of `connect`. */
  readonly urls: readonly string[]
  /** Kills the process of the leader with SIGKILL. It is started again after a second. */
  killLeader(): Promise<void>
  /** Stops the nodes and their databases, and deletes their data. */
  stop(): Promise<void>
}

/** The cluster's process sends this when it is ready, or when it has failed to start. */
export type ClusterMessage = { readonly urls: readonly string[] } | { readonly failure: string }

/**
 * The script that runs the cluster: `cluster-process.ts` in a clone of the repository, and `cluster-process.js` in the
 * installed package.
 */
const program = join(import.meta.dirname, `cluster-process${extname(import.meta.filename)}`)

/**
 * Starts a cluster of real nodes, each with a Postgres server, on free ports of this machine and with temporary data.
 * Resolves when it is ready. If this process ends without calling `stop`, even by `kill -9`, the cluster stops and its
 * data is deleted all the same.
 */
export async function startCluster({ nodes = 3 }: StartClusterOptions = {}): Promise<RunningCluster> {
  if (!Number.isInteger(nodes) || nodes < 1 || nodes > votersMax)
    throw new RangeError(`nodes must be a whole number from 1 to ${votersMax}, not ${inspect(nodes)}`)
  // `node --watch` sets this variable. It would make the child report every module that it loads through our channel.
  const env = { ...process.env, WATCH_REPORT_DEPENDENCIES: undefined }
  // The cluster runs only in Node, even if the test runs in Bun or Deno.
  const node = 'bun' in process.versions || 'deno' in process.versions ? 'node' : process.execPath
  // The child gets its own process group, so that it can still clean up if the test's whole group is killed.
  const child = spawn(node, [program, String(nodes)], { stdio: ['ignore', 'ignore', 'inherit', 'ipc'], env, detached: true })
  const ended = once(child, 'exit')
  const stop = async (): Promise<void> => {
    child.ref()
    if (child.connected) child.disconnect()
    await ended
  }
  const first = (once(child, 'message') as Promise<[ClusterMessage]>).then(([message]) => message)
  const message = await Promise.race([first, ended.then(() => ({ failure: 'its process has exited' }))])
  if ('failure' in message) {
    await stop()
    throw new Error(`the cluster did not start:\n${message.failure}`)
  }
  // Let this process exit even if a test forgets to stop the cluster. Bun's channel has no `unref`.
  child.unref()
  child.channel?.unref?.()
  const { urls } = message
  return { urls, killLeader: () => killLeader(urls, () => child.connected), stop, [Symbol.asyncDispose]: stop }
}

async function killLeader(urls: readonly string[], isRunning: () => boolean): Promise<void> {
  for (let attempt = 0; ; attempt++) {
    // If a node does not answer, it may be a former leader that an earlier call has killed. Ask the next node.
    const response = await fetch(`${urls[attempt % urls.length]}/cluster`).catch(() => undefined)
    const { leader, nodes } = ((await response?.json()) ?? { nodes: [] }) as Partial<ClusterAnswer> & Pick<ClusterAnswer, 'nodes'>
    // Once this cluster has stopped, the answer may come from another cluster that has taken over its ports.
    if (!isRunning()) throw new Error('the cluster has stopped, so it has no leader to kill')
    const pid = nodes.find(({ id }) => id === leader)?.pid
    if (typeof pid === 'number') return void process.kill(pid, 'SIGKILL')
    await sleep(50) // there is no leader yet
  }
}
