import { randomUUID } from 'node:crypto'
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { rotateLog } from './rotate-log.ts'
import { startInBackground } from './background-server.ts'
import { findNats } from './find-program.ts'
import { freePort } from './free-port.ts'
import { natsNameAt } from './nats-greeting.ts'
import { ServerError } from './server-error.ts'
import { waitForStart } from './wait-for-start.ts'

export interface NatsOptions {
  /** Defaults to a temporary folder, which is deleted with the server. */
  readonly dataDir?: string
  /** Defaults to a free port. */
  readonly port?: number
  /** The value for `--name`, which distinguishes the servers of a cluster. Defaults to a unique name. */
  readonly name?: string
  /** The largest message that the server accepts, in bytes. Defaults to the server's own default, 1 MiB. */
  readonly payloadBytesMax?: number
  /**
   * The credentials that clients need. If `subjects` is given, clients may use only these subjects. By default, there
   * is no authentication and no restriction.
   */
  readonly credentials?:
    | { readonly user: string; readonly password: string; readonly subjects?: readonly string[] }
    | { readonly token: string }
  /** Whether to run JetStream, with its data in the data folder. */
  readonly jetstream?: boolean
  /**
   * Connects the server to the other servers of a cluster, which reach it at `port`. `routes` contains the addresses of
   * the others, in the form `nats://host:port`.
   */
  readonly cluster?: { readonly name: string; readonly port: number; readonly routes: readonly string[] }
  /** Called if the server is slow to start. */
  readonly report?: (message: string) => void
  /** Aborts a download of the program, or a slow start. */
  readonly signal?: AbortSignal | undefined
}

export interface NatsServer extends AsyncDisposable {
  readonly url: string
  readonly host: string
  readonly port: number
  /** The port of the server's HTTP monitoring. */
  readonly monitorPort: number
  readonly pid: number
  readonly dataDir: string
  /** A file that contains `pid` while the server runs. */
  readonly pidFile: string
  readonly exited: Promise<void>
  stop(): Promise<void>
  /** Kills the server with SIGKILL. If the option `dataDir` was given, the data remains for another start. */
  kill(): Promise<void>
}

/**
 * Starts a real nats-server on loopback. The server exits soon after this process does, even if this process is killed.
 * Resolves when the server accepts clients. In a cluster, JetStream becomes ready later, when a majority of the servers
 * is running.
 * @throws ServerError `nats_not_found`, `server_did_not_start`
 */
export async function startNats(options: NatsOptions = {}): Promise<NatsServer> {
  const path = await findNats(options.signal)
  const host = '127.0.0.1'
  const port = options.port ?? (await freePort())
  const monitorPort = await freePort()
  const name = options.name ?? `synod-${randomUUID()}`
  const folder = mkdtempSync(join(tmpdir(), 'synod-nats-'))
  const dataDir = resolve(options.dataDir ?? join(folder, 'data'))
  mkdirSync(dataDir, { recursive: true })
  const logFile = join(dataDir, 'nats.log')
  const pidFile = join(dataDir, 'nats.pid')
  const configFile = join(dataDir, 'nats.conf')
  rotateLog(logFile)
  writeFileSync(configFile, natsConfig(options), { mode: 0o600 })
  const { jetstream, cluster } = options
  const parameters = ['--addr', host, '--port', String(port), '--http_port', String(monitorPort), '--name', name]
  parameters.push('--pid', pidFile, '--config', configFile)
  if (jetstream) parameters.push('--jetstream', '--store_dir', dataDir)
  if (cluster)
    parameters.push('--cluster_name', cluster.name, '--cluster', `nats://${host}:${cluster.port}`, '--routes', cluster.routes.join(','))
  const server = startInBackground(path, parameters, folder, logFile)
  const { pid, isOver, exited } = server
  // Check the server's name, because another server may already be using the port. In that case, the answer comes from
  // that server, and the one just started is about to exit.
  const isSettled = await waitForStart(async () => isOver() || (await natsNameAt(host, port)) === name, {
    onSlow: () => options.report?.(`NATS is still starting, and may be recovering its streams (log: ${logFile})`),
    signal: options.signal,
  })
  if (!isSettled || isOver()) {
    const tail = readFileSync(logFile, 'utf8').slice(-2000)
    await server.end('SIGKILL')
    options.signal?.throwIfAborted()
    throw new ServerError('server_did_not_start', `nats-server did not start on port ${port}:\n${tail}`)
  }
  const stop = (): Promise<void> => server.end('SIGTERM')
  const kill = (): Promise<void> => server.end('SIGKILL')
  return { url: `nats://${host}:${port}`, host, port, monitorPort, pid, dataDir, pidFile, exited, stop, kill, [Symbol.asyncDispose]: stop }
}

/**
 * Returns the text of a config file. The file contains the settings that have no command-line option. It also contains
 * the credentials, because other users can read a command line.
 */
function natsConfig({ payloadBytesMax, credentials }: NatsOptions): string {
  const lines: string[] = []
  if (payloadBytesMax !== undefined) lines.push(`max_payload: ${payloadBytesMax}`)
  if (credentials !== undefined) lines.push(`authorization: ${JSON.stringify(authorization(credentials))}`)
  return lines.map((line) => `${line}\n`).join('')
}

function authorization(credentials: NonNullable<NatsOptions['credentials']>): object {
  if ('token' in credentials) return credentials
  const { user, password, subjects } = credentials
  const permissions = subjects === undefined ? {} : { permissions: { publish: subjects, subscribe: subjects } }
  return { users: [{ user, password, ...permissions }] }
}
