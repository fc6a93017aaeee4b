/**
 * One machine: a node and its Postgres, on their own disk or on the host's. If either process exits, it is restarted
 * after a second, as under systemd. A fault can prevent the restart with `holdDown`.
 */
import { spawn, type ChildProcess } from 'node:child_process'
import { appendFileSync, chmodSync, closeSync, existsSync, mkdirSync, openSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { pathToFileURL } from 'node:url'
import { runStatement, startPostgres, type PostgresServer } from '@synod/local-servers'
import { ownRoot, programOf } from '@synod/other-build'
import type { Disk } from './disk.ts'
import { damageVariable, type Damage } from './planted-damage.ts'
import { run } from './run-program.ts'
import { clockVariable } from './shifted-clock.ts'

export interface MachineOptions {
  readonly id: string
  readonly url: string
  /** The folder for Postgres' socket, the config file and the log files. */
  readonly folder: string
  /** The folder for all data of the node and of its Postgres server. */
  readonly data: string
  /** The disk that is mounted at `data`. Undefined if the machine uses the disk of the host. */
  readonly disk: Disk | undefined
  /** The command-line prefix that runs a program on this machine. */
  readonly on: readonly string[]
  /** The config of the node, without the databases and the journal. */
  readonly config: object
  /** Makes the node deliberately corrupt the events that it returns. The chaos run must detect this damage. */
  readonly damage?: Damage | undefined
}

const restartMilliseconds = 1_000
/**
 * Postgres settings. The values are low for two reasons: three servers share the host, and we want Postgres checkpoints
 * to happen during the test.
 */
const settings = { shared_buffers: '32MB', max_wal_size: '256MB', checkpoint_timeout: '1min' }
const clockModule = join(import.meta.dirname, 'shifted-clock.ts')
const damageModule = join(import.meta.dirname, 'planted-damage.ts')
export const ownProgram = programOf(ownRoot)

export class Machine {
  readonly id: string
  readonly url: string
  readonly data: string
  /** The path of `main.ts` in the build that the node runs when it starts again. */
  program = ownProgram
  /** How each of the node's processes has ended: its exit code, or the signal that killed it. */
  readonly exits: { readonly code: number | string; readonly at: number; readonly wasKilled: boolean }[] = []
  /** True if Postgres has exited or may have crashed, and so may have lost data that it had not synced. */
  mayHaveLostFlushes = false
  readonly #options: MachineOptions
  #connectionString = ''
  #isHeldDown = false
  #isStopped = false
  #postgres: PostgresServer | undefined
  #starting: Promise<void> | undefined
  #node: ChildProcess | undefined
  /** True if `killNode` was called for the current process of the node. */
  #wasKilled = false
  #keeping: Promise<unknown> | undefined

  constructor(options: MachineOptions) {
    this.#options = options
    this.id = options.id
    this.url = options.url
    this.data = options.data
    mkdirSync(this.data, { recursive: true })
    mkdirSync(this.#sockets, { recursive: true })
    chmodSync(this.#sockets, 0o777) // Postgres runs as another user if this process is root
    this.setClock(0)
  }

  get logFile(): string {
    return join(this.#options.folder, `${this.id}.log`)
  }

  get configFile(): string {
    return join(this.#options.folder, `${this.id}.json`)
  }

  /** @throws Error if the machine uses the disk of the host */
  get disk(): Disk {
    const { disk } = this.#options
    if (disk === undefined) throw new Error(`${this.id} has no disk of its own`)
    return disk
  }

  get isPostgresRunning(): boolean {
    return this.#postgres !== undefined
  }

  /** The process ids of the node and of Postgres. */
  get processes(): readonly number[] {
    return [this.#node?.pid, this.#postgres?.pid].filter((pid) => pid !== undefined)
  }

  /** Starts Postgres, if it is not running, and writes the config file, so that `synod init` can be run. */
  prepare(): Promise<void> {
    this.#starting ??= this.#startPostgres().finally(() => (this.#starting = undefined))
    return this.#starting
  }

  async #startPostgres(): Promise<void> {
    if (this.#postgres !== undefined) return
    // A node in its own network namespace reaches its Postgres through a Unix socket.
    const isReachable = this.#options.disk === undefined
    const dataDir = join(this.data, 'postgres')
    const isNew = !existsSync(dataDir)
    const postgres = await startPostgres({
      dataDir,
      settings: { ...settings, ...(!isReachable && { listen_addresses: '', unix_socket_directories: this.#sockets }) },
    })
    // A new database may have been copied from a template without being synced. Sync it now, so that the next simulated
    // power cut does not damage it.
    if (isNew && !isReachable) await run('sync', '--file-system', this.data)
    this.#postgres = postgres
    void postgres.exited.then(() => {
      this.mayHaveLostFlushes = true
      if (this.#postgres === postgres) this.#postgres = undefined
    })
    const { user, password, port } = postgres
    const through = `postgres://${user}:${password}@/postgres?host=${encodeURIComponent(this.#sockets)}&port=${port}`
    this.#connectionString = isReachable ? postgres.connectionString : through
    const options = { connectionString: this.#connectionString }
    const config = {
      ...this.#options.config,
      store: { package: '@synod/log-postgres', options },
      readSide: { package: '@synod/events-postgres', options },
      journal: { folder: join(this.data, 'journal') },
    }
    writeFileSync(this.configFile, `${JSON.stringify(config, undefined, 2)}\n`, { mode: 0o600 })
  }

  /** Runs a statement in the node's database without the node's knowledge. */
  query(text: string): Promise<Record<string, unknown>[]> {
    return runStatement(this.#connectionString, text)
  }

  /** Keeps Postgres and the node running until `holdDown` or `stop` is called. */
  keep(): void {
    this.#isHeldDown = false
    this.#keeping ??= Promise.all([this.#keepPostgres(), this.#keepNode()])
  }

  signal(name: NodeJS.Signals): void {
    this.#node?.kill(name)
  }

  /** Kills the node, which starts again after a second unless it is held down. Resolves when its process has ended. */
  async killNode(signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    const node = this.#node
    if (node === undefined) return
    const ended = new Promise((resolve) => node.once('exit', resolve))
    this.#wasKilled = true
    node.kill(signal)
    await ended
  }

  async killPostgres(): Promise<void> {
    await this.#starting?.catch(() => undefined) // Postgres may be starting again after another fault
    await this.#postgres?.kill()
    this.#postgres = undefined
  }

  /** Kills the node and Postgres, and does not start them again until `keep` is called. */
  async holdDown(): Promise<void> {
    this.#isHeldDown = true
    await Promise.all([this.killNode(), this.killPostgres()])
  }

  /** Shuts the node and Postgres down cleanly, and does not start them again. */
  async stop(): Promise<void> {
    this.#isHeldDown = true
    this.#isStopped = true
    await this.killNode('SIGTERM')
    await this.#postgres?.stop()
    await this.#keeping
  }

  /** Sets how far the node's wall clock is ahead, in milliseconds. The node notices within a fraction of a second. */
  setClock(ahead: number): void {
    writeFileSync(this.#clock, String(ahead))
  }

  async #keepPostgres(): Promise<void> {
    while (!this.#isStopped) {
      if (this.#isHeldDown) await sleep(50)
      else {
        // If the disk is full or damaged, Postgres does not start. Its log says why.
        await this.prepare().catch((error: unknown) => this.#note(String(error)))
        await this.#postgres?.exited
        await sleep(restartMilliseconds)
      }
    }
  }

  async #keepNode(): Promise<void> {
    while (!this.#isStopped) {
      if (this.#isHeldDown || this.#postgres === undefined) await sleep(50)
      else {
        const code = await this.#runNode()
        this.exits.push({ code, at: performance.now(), wasKilled: this.#wasKilled })
        await sleep(restartMilliseconds)
      }
    }
  }

  async #runNode(): Promise<number | string> {
    const log = openSync(this.logFile, 'a')
    const { damage } = this.#options
    const damaging = damage === undefined ? [] : ['--import', damageModule]
    const own = [...damaging, this.program, 'node', '--config', this.configFile]
    const [command = '', ...given] = [...this.#options.on, process.execPath, ...own]
    const env = {
      ...process.env,
      // `SYNOD_INSECURE` is safe here, because no other host can reach the node. The node either has its own network
      // namespace, or listens only on loopback.
      SYNOD_INSECURE: 'true',
      // The clock module is imported through `NODE_OPTIONS`, because in tests a node starts slowly if it has `--import`
      // on its command line (see vitest.processes.ts).
      NODE_OPTIONS: `${process.env.NODE_OPTIONS ?? ''} --import=${pathToFileURL(clockModule).href}`,
      [clockVariable]: this.#clock,
      ...(damage !== undefined && { [damageVariable]: damage }),
    }
    const node = spawn(command, given, { env, stdio: ['ignore', log, log] })
    closeSync(log)
    this.#node = node
    this.#wasKilled = false
    const code = await new Promise<number | string>((resolve) => node.once('exit', (status, signal) => resolve(status ?? signal!)))
    this.#node = undefined
    return code
  }

  #note(text: string): void {
    appendFileSync(this.logFile, `${JSON.stringify({ level: 'chaos', time: new Date().toISOString(), msg: text })}\n`)
  }

  get #sockets(): string {
    return join(this.#options.folder, `${this.id}-sockets`)
  }

  get #clock(): string {
    return join(this.#options.folder, `${this.id}.clock`)
  }
}
