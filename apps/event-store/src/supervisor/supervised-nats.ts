/**
 * A NATS server that `start` runs. It is restarted on the same port, so that the nodes can reconnect. The server exits
 * when this process does, no matter how this process ends.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { parseNatsUrl, type NatsServers } from '@synod/nats-dial/nats-url'
import { natsNameAt, startNats, type NatsServer } from '@synod/local-servers'
import { makeFolder } from '@synod/durable-files'
import { keepRunning } from './keep-running.ts'
import { StartError } from './start-error.ts'

/** The settings that the supervisor gives to each of its NATS servers. */
export interface NatsSupervision {
  readonly restarts: boolean
  readonly report: (message: string) => void
  /** Aborts a download or a slow start of NATS. */
  readonly signal: AbortSignal
}

export interface SupervisedNatsOptions extends NatsSupervision {
  /** The server's folder, inside the data folder. */
  readonly folder: string
  readonly port: number
  /** Whether to run JetStream, which stores its streams in `folder`. Defaults to false. */
  readonly jetstream?: boolean
  /** The credentials that clients need. By default, there is no authentication. */
  readonly credentials?: { readonly user: string; readonly password: string }
}

const restartMilliseconds = 200
const endedSoonMilliseconds = 5_000

export class SupervisedNats {
  readonly #options: SupervisedNatsOptions
  readonly #stopping = new AbortController()
  #server: NatsServer | undefined
  #keeping: Promise<void> | undefined

  constructor(options: SupervisedNatsOptions) {
    this.#options = options
  }

  /** Resolves when the server accepts clients. @throws ServerError `nats_not_found`, `server_did_not_start` */
  async start(): Promise<void> {
    await makeFolder(this.#options.folder)
    this.#server = await this.#startServer()
    this.#keeping = this.#keepRunning()
  }

  /** Stops the server. May be called repeatedly, but not while a call to the method `start` is in progress. */
  async stop(): Promise<void> {
    this.#stopping.abort()
    await this.#server?.stop()
    await this.#keeping
  }

  #keepRunning(): Promise<void> {
    const { jetstream, restarts, report } = this.#options
    const loss = jetstream === true ? 'a cluster that uses JetStream cannot append events' : 'the nodes cannot reach each other'
    return keepRunning(restartMilliseconds, this.#stopping.signal, async (isFirst) => {
      const server = isFirst ? this.#server : await this.#startAgain()
      const startedAt = performance.now()
      await server?.exited
      await server?.stop() // cleans up what the server left behind
      if (this.#stopping.signal.aborted) return
      if (!restarts) return report(`NATS has exited and will not be restarted; without it, ${loss}`)
      const hasFailedSoon = performance.now() - startedAt < endedSoonMilliseconds
      return { hasFailedSoon, announce: (seconds) => report(`NATS has exited; restarting it in ${seconds} s`) }
    })
  }

  async #startAgain(): Promise<NatsServer | undefined> {
    const server = await this.#startServer().catch((error: Error) => {
      if (!this.#options.signal.aborted) this.#options.report(`NATS did not start: ${error.message}`)
      return undefined
    })
    if (this.#stopping.signal.aborted) {
      await server?.stop()
      return undefined
    }
    this.#server = server
    return server
  }

  #startServer(): Promise<NatsServer> {
    const { folder, port, jetstream = false, credentials, report, signal } = this.#options
    return startNats({ dataDir: folder, port, jetstream, ...(credentials && { credentials }), report, signal })
  }
}

const answerMillisecondsMax = 3_000

/** @throws StartError */
export function readNatsUrl(text: string): NatsServers {
  try {
    return parseNatsUrl(text)
  } catch (error) {
    throw new StartError((error as Error).message, { cause: error })
  }
}

/** Resolves as soon as one of the servers answers. @throws StartError if none does within three seconds */
export async function requireNats({ servers }: NatsServers): Promise<void> {
  for (const deadline = performance.now() + answerMillisecondsMax; performance.now() < deadline; await sleep(100)) {
    const names = await Promise.all(servers.map((server) => nameAt(server)))
    if (names.some((name) => name !== undefined)) return
  }
  throw new StartError(
    `NATS_URL: no NATS server answers at ${servers.join(' or ')}: start one there, or unset NATS_URL to have one started for you`,
  )
}

function nameAt(server: string): Promise<string | undefined> {
  const colon = server.lastIndexOf(':')
  return natsNameAt(server.slice(0, colon).replace(/^\[(.*)\]$/, '$1'), Number(server.slice(colon + 1)))
}
