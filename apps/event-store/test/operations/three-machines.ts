/**
 * Simulates the three machines of docs/operating.md on a single machine: config files based on
 * `deploy/config/node.json`, passwords in the environment, `synod init` once on each (with `--new` on the first), and
 * then `synod node`. The log output of each node is read line by line.
 */
import { spawn, type ChildProcess } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { setTimeout as sleep } from 'node:timers/promises'
import { freePort, testDatabase } from '@synod/local-servers'

export type LogLine = Readonly<Record<string, unknown>> & { readonly event?: string; readonly level: string; readonly msg: string }

interface NodeFile {
  id: string
  cluster?: string
  peers: Record<string, { address: string; url: string; incarnation?: string }>
  http: { host: string; port: number; tls?: boolean }
  tls?: { mode: string } | undefined
  access?: string | undefined
}

/** Removes the TLS and access settings, which nodes on loopback do not need. */
function withoutSecurity(file: NodeFile): NodeFile {
  return { ...file, http: { ...file.http, tls: false }, tls: undefined, access: undefined }
}

export const root = join(import.meta.dirname, '../../../..')
export const main = join(import.meta.dirname, '../../src/main.ts')
const three = ['n1', 'n2', 'n3']

interface CommandResult {
  readonly printed: string
  readonly code: number | null
}

export class ThreeMachines implements AsyncDisposable {
  readonly ids: readonly string[]
  readonly #folder = mkdtempSync(join(tmpdir(), 'synod-machines-'))
  readonly #environments = new Map<string, NodeJS.ProcessEnv>()
  readonly #processes = new Map<string, ChildProcess>()
  /** The earlier processes of nodes that were started again. They may still be running if a test has failed. */
  readonly #replaced: ChildProcess[] = []
  readonly #logs = new Map<string, LogLine[]>()
  #copyUrl = ''
  readonly #operatingPorts = new Map<string, number>()
  /** The command line of each node's build. Default: this build. */
  readonly #programs = new Map<string, readonly string[]>()
  #template = withoutSecurity(JSON.parse(readFileSync(join(root, 'deploy/config/node.json'), 'utf8')) as NodeFile)

  private constructor(ids: readonly string[]) {
    this.ids = ids
    this.#template.peers = Object.fromEntries(ids.map((id) => [id, this.#peer(id)]))
  }

  /**
   * Creates the databases and the config files. Nothing is founded yet. A cluster with fewer machines starts faster.
   */
  static async prepare(
    database: () => Promise<{ readonly connectionString: string }> = testDatabase,
    ids: readonly string[] = three,
  ): Promise<ThreeMachines> {
    const machines = new ThreeMachines(ids)
    for (const id of ids) {
      const { connectionString } = await database()
      machines.#useDatabase(id, connectionString)
      machines.#template.peers[id] = { ...machines.#peer(id), url: `http://127.0.0.1:${await freePort()}` }
      machines.#operatingPorts.set(id, await freePort())
      await machines.move(id)
    }
    return machines
  }

  /**
   * Copies a stopped node and gives the copy other addresses, as someone who tries out a backup would. The copy is
   * called `copy`.
   */
  async copy(id: string): Promise<void> {
    const { connectionString } = JSON.parse(this.#environments.get(id)?.SYNOD_STORE_OPTIONS ?? '') as { connectionString: string }
    const copy = await testDatabase(new URL(connectionString).pathname.slice(1))
    this.#useDatabase('copy', copy.connectionString)
    const peers: NodeFile['peers'] = {}
    for (const peer of this.ids)
      peers[peer] = { ...this.#peer(peer), address: `127.0.0.1:${await freePort()}`, url: `http://127.0.0.1:${await freePort()}` }
    this.#copyUrl = peers[id]?.url ?? ''
    const http = { host: '127.0.0.1', port: Number(new URL(this.#copyUrl).port) }
    // The copy gets its own journal folder, as it would on another machine.
    const journal = { folder: 'journal-copy' }
    writeFileSync(
      this.#file('copy'),
      JSON.stringify({ ...this.#template, id, peers, http, operating: { port: await freePort() }, journal }),
    )
  }

  /** Adds these members again, which writes their addresses into the log. */
  async addAgain(...members: readonly string[]): Promise<void> {
    for (const id of members) {
      const { address, url } = this.#peer(id)
      const request = {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify({ add: { id, address, url } }),
      }
      await this.until(`${id} to be added`, () => fetch(`${this.operatingUrl('n1')}/cluster/members`, request).then(({ ok }) => ok))
    }
  }

  url(id: string): string {
    return id === 'copy' ? this.#copyUrl : this.#peer(id).url
  }

  /** Where the other nodes reach this one. */
  address(id: string): string {
    return this.#peer(id).address
  }

  operatingUrl(id: string): string {
    return `http://127.0.0.1:${this.#operatingPorts.get(id)}`
  }

  /** All lines that the node has logged, including those before restarts. */
  log(id: string): readonly LogLine[] {
    return this.#logs.get(id) ?? []
  }

  /**
   * Moves nodes to other addresses and corrects the config files of all machines. A running node uses the new addresses
   * after its next start.
   */
  async move(...moved: readonly string[]): Promise<void> {
    for (const id of moved) this.#peer(id).address = `127.0.0.1:${await freePort()}`
    this.#write()
  }

  /** Sets `tls.mode` in the config files of all machines. Each node uses it after its next start. */
  setTls(mode: 'off' | 'permit' | 'require'): void {
    this.#template.tls = { mode }
    this.#write()
  }

  /** Makes all machines use certificates, including for clients. */
  useHttps(): void {
    this.#template.http = { ...this.#template.http, tls: true }
    for (const peer of Object.values(this.#template.peers)) peer.url = peer.url.replace('http:', 'https:')
    this.setTls('require')
  }

  /** Lets all machines use the access file that `synod access` creates. */
  useAccess(): void {
    this.#template.access = 'access.json'
    this.#write()
  }

  #write(): void {
    for (const machine of this.ids) {
      const http = { ...this.#template.http, host: '127.0.0.1', port: Number(new URL(this.url(machine)).port) }
      const operating = { port: this.#operatingPorts.get(machine) }
      const journal = { folder: `journal-${machine}` }
      writeFileSync(this.#file(machine), JSON.stringify({ ...this.#template, id: machine, http, operating, journal }))
    }
  }

  /** Writes new ids into all files, as `init --new` does. */
  drawIds(): void {
    const draw = (): string => randomBytes(16).toString('hex')
    this.#template.cluster = draw()
    for (const id of this.ids) this.#peer(id).incarnation = draw()
    this.#write()
  }

  /** Copies the ids that `init --new` created on one machine to the others. */
  copyIds(from: string): void {
    this.#template = JSON.parse(readFileSync(this.#file(from), 'utf8')) as NodeFile
    this.#write()
  }

  /**
   * Makes the node run a different build from its next start on. `program` contains the arguments that are passed to
   * the Node.js executable before the Synod command.
   */
  install(id: string, ...program: readonly string[]): void {
    this.#programs.set(id, program)
  }

  /** Returns the output and the exit code of `synod init`. */
  init(id: string, ...given: readonly string[]): Promise<{ readonly printed: string; readonly code: number | null }> {
    return this.run(id, 'init', ...given)
  }

  /** Returns the output and the exit code of a command that takes the config file of a node. */
  run(id: string, ...given: readonly string[]): Promise<CommandResult> {
    return this.runUntil(() => false, id, ...given)
  }

  /** Like `run`, but presses Ctrl-C as soon as `isEnough` accepts the output so far. */
  async runUntil(isEnough: (printed: string) => boolean, id: string, ...given: readonly string[]): Promise<CommandResult> {
    const child = this.#run(id, [...given, '--config', this.#file(id)])
    let printed = ''
    const onOutput = (text: string): void => {
      printed += text
      if (!child.killed && isEnough(printed)) child.kill('SIGINT')
    }
    for (const stream of [child.stdout, child.stderr]) stream?.setEncoding('utf8').on('data', onOutput)
    const [code] = (await once(child, 'close')) as [number | null]
    return { printed, code }
  }

  start(id: string, ...given: readonly string[]): void {
    const child = this.#run(id, ['node', '--config', this.#file(id), '--lock', join(this.#folder, `${id}.lock`), ...given])
    const previous = this.#processes.get(id)
    if (previous !== undefined) this.#replaced.push(previous)
    this.#processes.set(id, child)
    const log = this.#logs.get(id) ?? []
    this.#logs.set(id, log)
    if (child.stderr === null) throw new Error('a node without a standard error')
    createInterface(child.stderr).on('line', (line) => log.push(JSON.parse(line) as LogLine))
  }

  /** Returns the exit code, or null if the process was killed. */
  async stop(id: string, signal: NodeJS.Signals = 'SIGTERM'): Promise<number | null> {
    const child = this.#processes.get(id)
    if (child === undefined || child.exitCode !== null || child.signalCode !== null) return child?.exitCode ?? null
    const closed = once(child, 'close') as Promise<[number | null]>
    child.kill(signal)
    return (await closed)[0]
  }

  /** Waits for a node to exit on its own, and returns its exit code. */
  async ended(id: string): Promise<number | null> {
    const child = this.#processes.get(id)
    if (child === undefined) throw new RangeError(`${id} was not started`)
    if (child.exitCode === null && child.signalCode === null) await once(child, 'close')
    return child.exitCode
  }

  async ready(...wanted: readonly string[]): Promise<void> {
    for (const id of wanted) await this.until(`${id} to be ready`, () => fetch(`${this.url(id)}/health/ready`).then(({ ok }) => ok))
  }

  async leader(): Promise<string> {
    for (const deadline = performance.now() + 20_000; performance.now() < deadline; await sleep(20)) {
      for (const id of this.ids) {
        const answer = await fetch(`${this.url(id)}/cluster`).catch(() => undefined)
        const { leader } = ((await answer?.json()) ?? {}) as { leader?: string | null }
        if (typeof leader === 'string') return leader
      }
    }
    throw new Error('no leader in 20 s')
  }

  /** Returns what one node reports about another in `GET /cluster`. */
  async seen(id: string, by: string): Promise<{ readonly state: string; readonly appliedSlot: number; readonly decidedSlot: number }> {
    const { nodes } = (await (await fetch(`${this.url(by)}/cluster`)).json()) as {
      nodes: { id: string; state: string; appliedSlot: number; decidedSlot: number }[]
    }
    const line = nodes.find((node) => node.id === id)
    if (line === undefined) throw new Error(`${by} does not know ${id}`)
    return line
  }

  async until(what: string, is: () => boolean | Promise<boolean>, milliseconds = 90_000): Promise<void> {
    for (const deadline = performance.now() + milliseconds; ; await sleep(20)) {
      if (await Promise.resolve(is()).catch(() => false)) return
      if (performance.now() > deadline) throw new Error(`waited ${milliseconds} ms for ${what}`)
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const child of this.#replaced) child.kill('SIGKILL')
    await Promise.all([...this.#processes.keys()].map((id) => this.stop(id)))
    rmSync(this.#folder, { recursive: true, force: true })
  }

  /** Gives a stopped node another database, which is empty. Its journal stays. */
  async loseDatabase(id: string): Promise<void> {
    this.#useDatabase(id, (await testDatabase()).connectionString)
  }

  /** Gives a node the read side of its namesake on other machines, as a carelessly copied config file would. */
  shareReadSide(id: string, other: ThreeMachines): Disposable {
    const own = this.#environments.get(id)!
    this.#environments.set(id, { ...own, SYNOD_READ_SIDE_OPTIONS: other.#environments.get(id)?.SYNOD_READ_SIDE_OPTIONS })
    return { [Symbol.dispose]: () => void this.#environments.set(id, own) }
  }

  #useDatabase(id: string, connectionString: string): void {
    const options = JSON.stringify({ connectionString })
    this.#environments.set(id, { ...process.env, SYNOD_STORE_OPTIONS: options, SYNOD_READ_SIDE_OPTIONS: options })
  }

  #peer(id: string): NodeFile['peers'][string] {
    const peer = this.#template.peers[id]
    if (peer === undefined) throw new RangeError(`there is no node ${id}`)
    return peer
  }

  #file(id: string): string {
    return join(this.#folder, `${id}.json`)
  }

  #run(id: string, given: readonly string[]): ChildProcess {
    const program = this.#programs.get(id) ?? [main]
    return spawn(process.execPath, [...program, ...given], { env: this.#environments.get(id), stdio: ['ignore', 'pipe', 'pipe'] })
  }
}
