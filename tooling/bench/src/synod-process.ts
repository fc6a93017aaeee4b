import { spawn, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { getCACertificates, setDefaultCACertificates } from 'node:tls'
import { reservePortBlock } from '@synod/local-servers'
import { programOf } from '@synod/other-build'
import { BenchError } from './bench-error.ts'

export type SynodTransport = 'tcp' | 'nats'

export interface SynodStart {
  /** The repository clone whose build is started. */
  readonly root: string
  readonly transport: SynodTransport
  /** Arguments for `start`, in addition to the port and the transport. */
  readonly arguments: readonly string[]
  readonly environment: NodeJS.ProcessEnv
}

export interface SynodProcess {
  /** The process of the supervisor. The nodes, the databases and any NATS server are its descendants. */
  readonly pid: number
  /** The data folder. It has a folder for each node, which contains the node's `postgres` folder. */
  readonly data: string
  /** The URLs of the nodes, in order. */
  readonly urls: readonly string[]
  /** The token that the nodes ask for. Undefined if they ask for none. */
  readonly token: string | undefined
  /** Stops the nodes and databases and deletes the data. May be called repeatedly. */
  stop(): Promise<void>
}

const readyMillisecondsMax = 120_000
const stopMillisecondsMax = 45_000
const messageCharactersMax = 4_000

/**
 * Runs `start` in the same way as a first-time user, on free ports and with data in a temporary folder.
 * @throws BenchError with the output of `start`, if the command exits or is not ready within two minutes
 */
export async function startSynod(
  { root, transport, arguments: more, environment }: SynodStart,
  signal: AbortSignal,
): Promise<SynodProcess> {
  const ports = await reservePortBlock()
  const folder = mkdtempSync(join(tmpdir(), 'synod-bench-'))
  // If this process runs as root, Postgres runs as another user. That user must be able to enter the folder.
  chmodSync(folder, 0o711)
  const options = ['--port', String(ports.port), '--transport', transport, ...more]
  const child = spawn(process.execPath, [programOf(root), 'start', ...options], {
    env: { ...process.env, ...environment, SYNOD_DATA: folder },
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  let stderr = ''
  child.stderr.setEncoding('utf8').on('data', (text: string) => (stderr = (stderr + text).slice(-messageCharactersMax)))
  const ended = once(child, 'close')
  let stopping: Promise<void> | undefined
  const stop = (): Promise<void> => (stopping ??= stopChild(child, ended, folder).finally(() => ports.release()))
  const interrupt = (): void => void stop()
  signal.addEventListener('abort', interrupt, { once: true })
  const late = setTimeout(interrupt, readyMillisecondsMax)
  const urls = await Promise.race([readyLine(child), ended.then(() => undefined)])
  clearTimeout(late)
  signal.removeEventListener('abort', interrupt)
  if (urls !== undefined && child.pid !== undefined && stopping === undefined && !signal.aborted)
    return { pid: child.pid, data: folder, urls, token: trustAndReadToken(folder), stop }
  await stop()
  signal.throwIfAborted()
  throw new BenchError(`Synod over ${transport} did not become ready: ${stderr}`)
}

/**
 * If `start` has secured the cluster with TLS and tokens, makes this process trust the nodes' certificates, and returns
 * the token that `start` created.
 */
function trustAndReadToken(data: string): string | undefined {
  const tokenFile = join(data, 'admin-token')
  if (!existsSync(tokenFile)) return undefined
  setDefaultCACertificates([...getCACertificates('default'), readFileSync(join(data, 'certificates', 'authority.pem'), 'utf8')])
  return readFileSync(tokenFile, 'utf8')
}

function readyLine(child: ChildProcess): Promise<readonly string[]> {
  return new Promise((resolve) => {
    let text = ''
    child.stdout?.setEncoding('utf8').on('data', (chunk: string) => {
      text += chunk
      const line = /^ready (.*)\n/m.exec(text)
      if (line !== null) resolve(line[1]?.trim().split(/\s+/) ?? [])
    })
  })
}

async function stopChild(child: ChildProcess, ended: Promise<unknown>, folder: string): Promise<void> {
  if (child.exitCode === null && child.signalCode === null) child.kill('SIGTERM')
  const timer = setTimeout(() => child.kill('SIGKILL'), stopMillisecondsMax)
  await ended
  clearTimeout(timer)
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 })
}
