/**
 * One node of a cluster that `start` runs: a Postgres server and the node's process, both kept running. The database
 * starts before the process and stops after it. The node's process has a channel to the supervisor and stops when the
 * channel closes, so a supervisor that is killed leaves no node behind. In that case, the Postgres server keeps running
 * until the next `start` stops it and starts a new one.
 */
import { spawn, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, openSync } from 'node:fs'
import { constants, getPriority, setPriority } from 'node:os'
import { extname, join } from 'node:path'
import { hasExited, startPostgres, rotateLog, type PostgresServer } from '@synod/local-servers'
import { configVariables } from '../config/read-node-config.ts'
import { exitCodes } from '../exit-codes.ts'
import type { OptionsAnswer, OptionsQuestion } from '../node/complete-change.ts'
import { keepRunning } from './keep-running.ts'

export interface SupervisedNodeOptions {
  readonly id: string
  /** The folder `<data>/<node id>`, which must exist. */
  readonly folder: string
  /** Writes the node's config file, which includes the address of its database. Returns the path of the file. */
  readonly configure: (postgres: PostgresServer) => string
  /** Returns the default options for a consensus package, or undefined if the package's own defaults apply. */
  readonly optionsOf: (name: string) => Promise<Readonly<Record<string, unknown>> | undefined>
  readonly restarts: boolean
  /**
   * Whether the node's first process gets `--keep-history`. Restarted processes do not get the option, because the
   * operator has accepted the history only as it was at the first start.
   */
  readonly keepsHistory?: boolean
  readonly report: (message: string) => void
  /** Aborts a download or a slow start of Postgres. */
  readonly signal: AbortSignal
}

const restartMilliseconds = 1000
const failedSoonMilliseconds = 5000
const damageCodes = new Set<unknown>(['damaged', 'missing', 'data_folder_damaged'])
/**
 * The supervisor gives up on a node that has failed this many times in a row because of damaged data. It does not give
 * up after the first failure, because a restart repairs some damage with the help of the other nodes.
 */
const damagedRunsMax = 3
/** If a process has run for this long, the failures before it no longer count. */
const steadyMilliseconds = 60_000
const stopMillisecondsMax = 12_000
/**
 * Limits the size of V8's young generation, the part of the heap that holds new objects. A larger one would use more
 * memory, and would only save a few percent of processor time.
 */
const nodeFlags = ['--max-semi-space-size=8']
/** The entry point of the CLI: `main.ts` in a clone of the repository, and `main.js` in the installed package. */
const main = join(import.meta.dirname, '..', `main${extname(import.meta.filename)}`)

export class SupervisedNode {
  readonly id: string
  readonly #options: SupervisedNodeOptions
  readonly #stopping = new AbortController()
  #postgres: PostgresServer | undefined
  #postgresStarting: Promise<PostgresServer> | undefined
  #child: ChildProcess | undefined
  #running: Promise<void> | undefined
  /** Why the process will not be started again. Undefined while it runs or will be restarted. */
  #over: string | undefined

  constructor(options: SupervisedNodeOptions) {
    this.id = options.id
    this.#options = options
  }

  /** The reason why the process has stopped permanently. Undefined if it is running or will be restarted. */
  get over(): string | undefined {
    return this.#over
  }

  /** Returns the running database, and starts it if necessary. */
  database(): Promise<PostgresServer> {
    this.#postgresStarting ??= this.#startPostgres()
    return this.#postgresStarting
  }

  /** Starts the node's process and keeps it running. */
  run(): void {
    this.#running ??= this.#keepRunning()
  }

  /** Resolves when the process has ended and will not be started again. Call `run` first. */
  async ended(): Promise<void> {
    await this.#running
  }

  /** Stops the node's process gracefully. It may be called repeatedly. Stop the database afterwards. */
  async stopProcess(): Promise<void> {
    this.#stopping.abort()
    const child = this.#child
    if (child !== undefined && !hasExited(child)) {
      child.kill('SIGTERM')
      const timer = setTimeout(() => {
        this.#options.report(`${this.id}: it did not stop within ${stopMillisecondsMax / 1000} s; killing it`)
        child.kill('SIGKILL')
      }, stopMillisecondsMax)
      await this.#running
      clearTimeout(timer)
    }
    await this.#running
  }

  async stopDatabase(mode: 'fast' | 'immediate'): Promise<void> {
    // If the database failed to start, there is nothing to stop, and the caller of `database` has already reported the
    // error.
    await this.#postgresStarting?.catch(() => undefined)
    await this.#postgres?.stop(mode)
  }

  async #startPostgres(): Promise<PostgresServer> {
    try {
      const { folder, report, signal } = this.#options
      const postgres = await startPostgres({ dataDir: join(folder, 'postgres'), report, signal })
      this.#postgres = postgres
      lowerPriority(postgres)
      void postgres.exited.then(() => this.#onPostgresExit())
      return postgres
    } catch (error) {
      this.#postgresStarting = undefined
      throw error
    }
  }

  /**
   * Restarts the database. The node's process may survive the brief outage. If the process ends instead, it is
   * restarted too.
   */
  async #onPostgresExit(): Promise<void> {
    this.#postgresStarting = undefined
    const { signal } = this.#stopping
    if (signal.aborted || !this.#options.restarts || this.#running === undefined) return
    this.#options.report(`${this.id}: its Postgres has exited; restarting it`)
    await keepRunning(restartMilliseconds, signal, async (isFirst) => {
      try {
        if (isFirst || this.#over === undefined) await this.database()
        return undefined
      } catch (error) {
        const announce = (seconds: number): void =>
          this.#options.report(`${this.id}: trying to start its Postgres again in ${seconds} s: ${(error as Error).message}`)
        return { hasFailedSoon: true, announce }
      }
    })
  }

  #keepRunning(): Promise<void> {
    let damagedRuns = 0
    return keepRunning(restartMilliseconds, this.#stopping.signal, async () => {
      const startedAt = performance.now()
      const ended = await this.#runOnce()
      if (this.#stopping.signal.aborted) return
      const milliseconds = performance.now() - startedAt
      if (!ended.isDamaged || milliseconds > steadyMilliseconds) damagedRuns = 0
      if (ended.isDamaged) damagedRuns++
      if (!this.#options.restarts || ended.code === exitCodes.nodeRefused || damagedRuns === damagedRunsMax) {
        this.#over = ended.why
        this.#options.report(`${this.id}: ${ended.why}; it will not be restarted`)
        if (damagedRuns === damagedRunsMax)
          this.#options.report(
            `${this.id} has damaged data. If the advice above does not help and a majority of the nodes is ready, replace it: ` +
              `stop this command, move ${this.#options.folder} away, start again, and run "synod members replace ${this.id}". ` +
              'Without a majority, restore a backup (docs/backups.md)',
          )
        return
      }
      const hasFailedSoon = ended.code !== undefined && milliseconds < failedSoonMilliseconds
      return { hasFailedSoon, announce: (seconds) => this.#options.report(`${this.id}: ${ended.why}; restarting it in ${seconds} s`) }
    })
  }

  /** Runs the process until it ends. `code` is absent if the process was killed by a signal. */
  async #runOnce(): Promise<{ readonly code?: number; readonly why: string; readonly isDamaged: boolean }> {
    try {
      const config = this.#options.configure(await this.database())
      if (this.#stopping.signal.aborted) return { why: 'stopped', isDamaged: false }
      let failure: { readonly failed?: string; readonly code?: unknown } = {}
      const child = this.#spawn(config)
      this.#child = child
      child.on('message', (message) => {
        if ('optionsOf' in (message as object)) void this.#answer(child, message as OptionsQuestion)
        else failure = message as typeof failure
      })
      const [code, signal] = (await once(child, 'exit')) as [number | null, NodeJS.Signals | null]
      const how = code === null ? `was killed by ${signal}` : `exited with code ${code}`
      const why = failure.failed === undefined ? `${how} (its log: ${this.#logFile})` : `${how}: ${failure.failed}`
      return { ...(code !== null && { code }), why, isDamaged: damageCodes.has(failure.code) }
    } catch (error) {
      const { message, code } = error as NodeJS.ErrnoException
      return { code: exitCodes.failure, why: `cannot be started: ${message}`, isDamaged: damageCodes.has(code) }
    }
  }

  async #answer(child: ChildProcess, { optionsOf }: OptionsQuestion): Promise<void> {
    const options = await this.#options.optionsOf(optionsOf).catch((error: Error) => this.#options.report(`${optionsOf}: ${error.message}`))
    // If the process has exited in the meantime, there is no need to answer.
    if (child.connected) child.send({ optionsOf, ...(options && { options }) } satisfies OptionsAnswer, () => {})
  }

  get #logFile(): string {
    return join(this.#options.folder, 'node.log')
  }

  #spawn(config: string): ChildProcess {
    const logFile = this.#logFile
    rotateLog(logFile)
    const log = openSync(logFile, 'a', 0o600)
    // Environment variables that configure a single node must not be passed on to all nodes.
    const isForAll = (name: string): boolean => sharedVariables.has(name) || configVariables[name] === undefined
    const environment = Object.fromEntries(Object.entries(process.env).filter(([name]) => isForAll(name)))
    const kept = this.#options.keepsHistory === true && this.#child === undefined ? ['--keep-history'] : []
    const child = spawn(
      process.execPath,
      [...nodeFlags, main, 'node', '--config', config, '--lock', join(this.#options.folder, 'node.lock'), ...kept],
      {
        env: { ...environment, SYNOD_SUPERVISED: 'true' },
        stdio: ['ignore', log, log, 'ipc'],
      },
    )
    closeSync(log)
    return child
  }
}

/**
 * Environment variables that are the same for every node, and are therefore passed on to all of them. The transport's
 * options come from the environment because they may hold a secret.
 */
const sharedVariables = new Set(['SYNOD_TRANSPORT_OPTIONS', 'SYNOD_TRACING_URL'])

/**
 * Gives Postgres a lower CPU priority than the nodes. Appends do not wait for Postgres: they are answered once they are
 * durable in the journal.
 */
function lowerPriority({ pid }: PostgresServer): void {
  const { PRIORITY_BELOW_NORMAL, PRIORITY_LOW } = constants.priority
  try {
    // The nodes inherit the priority of this process, which may run under `nice`. So set Postgres' priority relative to
    // it.
    setPriority(pid, Math.min(getPriority() + PRIORITY_BELOW_NORMAL, PRIORITY_LOW))
  } catch {
    // Ignore the error, because the cluster also works at normal priority. The call fails if this process runs as root
    // in a container, where Postgres runs as another user.
  }
}
