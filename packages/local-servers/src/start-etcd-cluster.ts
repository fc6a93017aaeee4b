import { mkdirSync, mkdtempSync, readFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { startInBackground, type BackgroundServer } from './background-server.ts'
import { findEtcd } from './find-program.ts'
import { freePort } from './free-port.ts'
import { waitUntil } from './process-table.ts'
import { ServerError } from './server-error.ts'

export interface EtcdCluster extends AsyncDisposable {
  /** The version that etcd reports, such as `3.4.23`. */
  readonly version: string
  /** The client URLs of the servers. They accept gRPC, and HTTP for `/health` and `/v3`. */
  readonly urls: readonly string[]
  /** The URL of the server that was the leader when all servers had become healthy. */
  readonly leaderUrl: string
  readonly pids: readonly number[]
  /** Stops the servers and deletes their data. May be called repeatedly. */
  stop(): Promise<void>
}

interface Server {
  readonly url: string
  readonly logFile: string
  readonly process: BackgroundServer
}

const size = 3
const startMillisecondsMax = 30_000

/**
 * Starts three real etcd servers on loopback, with temporary data and etcd's defaults (fsync before responding). The
 * servers exit soon after this process does, even if this process is killed. Resolves when all servers are healthy and
 * there is a leader.
 * @throws ServerError `etcd_not_found`, `server_did_not_start`
 */
export async function startEtcdCluster(): Promise<EtcdCluster> {
  const path = await findEtcd()
  const ports = await Promise.all(Array.from({ length: size * 2 }, freePort))
  const [clientPorts, peerPorts] = [ports.slice(0, size), ports.slice(size)]
  const members = peerPorts.map((port, index) => `etcd-${index + 1}=http://127.0.0.1:${port}`).join(',')
  const servers = clientPorts.map((port, index) => startServer(path, `etcd-${index + 1}`, port, peerPorts[index]!, members))
  const urls = servers.map(({ url }) => url)
  // Kill the servers, because a graceful stop would wait several seconds for connections, and the data is deleted
  // anyway.
  const stop = async (): Promise<void> => {
    await Promise.all(servers.map(({ process }) => process.end('SIGKILL')))
  }
  let leader: Leader | undefined
  await waitUntil(async () => {
    if (servers.some(({ process }) => process.isOver())) return true
    leader = await leaderOf(urls)
    return leader !== undefined
  }, startMillisecondsMax)
  if (leader === undefined) {
    const tails = servers.map(({ logFile }) => readFileSync(logFile, 'utf8').slice(-1000))
    await stop()
    throw new ServerError(
      'server_did_not_start',
      `the etcd servers did not form a cluster within ${startMillisecondsMax / 1000} s:\n${tails.join('\n')}`,
    )
  }
  const pids = servers.map(({ process }) => process.pid)
  return { version: leader.version, urls, leaderUrl: leader.url, pids, stop, [Symbol.asyncDispose]: stop }
}

/** @param members all members of the cluster, in the format of `--initial-cluster` */
function startServer(path: string, name: string, port: number, peerPort: number, members: string): Server {
  const folder = mkdtempSync(join(tmpdir(), 'synod-etcd-'))
  const logFile = join(folder, 'etcd.log')
  mkdirSync(join(folder, 'data'), { mode: 0o700 })
  const url = `http://127.0.0.1:${port}`
  const peerUrl = `http://127.0.0.1:${peerPort}`
  const settings = {
    name,
    'data-dir': join(folder, 'data'),
    'listen-client-urls': url,
    'advertise-client-urls': url,
    'listen-peer-urls': peerUrl,
    'initial-advertise-peer-urls': peerUrl,
    'initial-cluster': members,
    'initial-cluster-token': members,
    'initial-cluster-state': 'new',
    'log-level': 'warn',
    logger: 'zap',
  }
  const parameters = Object.entries(settings).map(([key, value]) => `--${key}=${value}`)
  return { url, logFile, process: startInBackground(path, parameters, folder, logFile) }
}

interface Leader {
  readonly url: string
  readonly version: string
}

/** Returns the leader if every server is healthy. */
async function leaderOf(urls: readonly string[]): Promise<Leader | undefined> {
  try {
    const states = await Promise.all(urls.map(stateOf))
    return states.every(({ isHealthy }) => isHealthy) ? states.find(({ isLeader }) => isLeader) : undefined
  } catch {
    return undefined // some servers do not answer yet
  }
}

async function stateOf(url: string): Promise<Leader & { readonly isHealthy: boolean; readonly isLeader: boolean }> {
  const signal = AbortSignal.timeout(2_000)
  const health = (await (await fetch(`${url}/health`, { signal })).json()) as { health?: string }
  const status = (await (await fetch(`${url}/v3/maintenance/status`, { method: 'POST', body: '{}', signal })).json()) as {
    header?: { member_id?: string }
    version?: string
    leader?: string
  }
  const isLeader = status.leader !== undefined && status.leader === status.header?.member_id
  return { url, version: status.version ?? '', isHealthy: health.health === 'true', isLeader }
}
