/**
 * Simulates three machines on which an operator follows docs/operating.md. The test runs the commands from that page,
 * using the files of the installed package, and starts the nodes with the command from the systemd unit. Only the
 * folders and ports differ from the page, because all three nodes run on this machine. They share one installation.
 */
import { spawn, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, cpSync, mkdirSync, openSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { getCACertificates, setDefaultCACertificates } from 'node:tls'
import { setTimeout as sleep } from 'node:timers/promises'
import { freePort, testDatabase } from '@synod/local-servers'
import { clone } from './published-packages.ts'
import type { UserMachine } from './user-machine.ts'

const readyMillisecondsMax = 120_000
/** The settings in the systemd unit file that decide when a node is restarted. */
const restartMilliseconds = 1_000
const codeWithoutRestart = 78

/** The commands of each step in docs/operating.md, by the name of the step. */
const steps = new Map(
  [
    ...readFileSync(join(clone, 'docs/operating.md'), 'utf8').matchAll(
      /^\d\. \*\*([^*]+)\*\*(?:(?!^\d\. ).)*?^ {3}```sh\n(.*?)^ {3}```/gms,
    ),
  ].map(([, name = '', commands = '']) => [name, commands]),
)

export class ProductionMachines implements AsyncDisposable {
  readonly ids = ['n1', 'n2', 'n3'] as const
  readonly #root: string
  readonly #user: UserMachine
  readonly #urls = new Map<string, string>()
  readonly #nodes = new Map<string, ChildProcess>()
  #isStopping = false
  #token = ''

  constructor(root: string, user: UserMachine) {
    this.#root = root
    this.#user = user
  }

  url(id: string): string {
    return this.#urls.get(id) ?? ''
  }

  /** Installs Synod, copies its service and config files to each machine, and edits those files. */
  async install(): Promise<void> {
    mkdirSync(join(this.#root, 'bin'), { recursive: true })
    await this.step('n1', 'Install Synod')
    const peers: Record<string, object> = {}
    for (const id of this.ids) {
      const [http, operating, transport] = [await freePort(), await freePort(), await freePort()]
      this.#urls.set(id, `https://127.0.0.1:${http}`)
      peers[id] = { address: `127.0.0.1:${transport}`, url: this.url(id) }
      await this.step(id, 'Install the systemd unit and the configuration files')
      mkdirSync(this.#place(id, '/var/lib/synod')) // systemd creates it, because the unit names it as StateDirectory
      await this.#configure(id, { SYNOD_HTTP_PORT: http, SYNOD_OPERATING_PORT: operating })
    }
    const file = this.#place('n1', '/etc/synod/node.json')
    writeFileSync(file, this.#place('n1', JSON.stringify({ ...(JSON.parse(readFileSync(file, 'utf8')) as object), peers })))
  }

  /** Copies the config file from n1 to the other machines. */
  copyConfig(): void {
    const text = readFileSync(this.#place('n1', '/etc/synod/node.json'), 'utf8')
    for (const id of this.ids)
      writeFileSync(
        this.#place(id, '/etc/synod/node.json'),
        text.replace(this.#place('n1', '/var/lib/synod'), this.#place(id, '/var/lib/synod')),
      )
  }

  /**
   * Creates certificates and a token, and copies the files that the other machines need. Also makes this process trust
   * the nodes' certificates.
   */
  async createLocks(): Promise<void> {
    const printed = await this.step('n1', 'Create certificates and a token')
    this.#token = /^[\w-]{43}$/m.exec(printed)?.[0] ?? ''
    const from = this.#place('n1', '/etc/synod')
    for (const id of this.ids.slice(1))
      for (const name of ['access.json', 'certificates/authority.pem', `certificates/node-${id}.pem`])
        cpSync(join(from, name), join(this.#place(id, '/etc/synod'), name))
    setDefaultCACertificates([...getCACertificates('default'), readFileSync(join(from, 'certificates/authority.pem'), 'utf8')])
  }

  /** Runs the commands of a step in docs/operating.md. `change` makes the adjustments that the step's text asks for. */
  async step(id: string, name: string, change = (commands: string): string => commands): Promise<string> {
    const commands = steps.get(name)
    if (commands === undefined) throw new Error(`docs/operating.md has no step "${name}", only ${[...steps.keys()].join(', ')}`)
    return this.run(id, change(commands))
  }

  /** Runs shell commands as the operator of a machine. If one of them fails, rejects with their output. */
  async run(id: string, commands: string): Promise<string> {
    const { stdout } = await this.#user.run(
      'sh',
      '-ec',
      this.#place(id, `export PATH=/usr/local/bin:$PATH SYNOD_TOKEN=${this.#token}\n${commands}`),
    )
    return stdout
  }

  /** Starts the node with the command of the installed systemd unit, and restarts it after a failure, as systemd does. */
  start(id: string): void {
    const unit = readFileSync(this.#place(id, '/etc/systemd/system/synod.service'), 'utf8')
    const [, command = ''] = /^ExecStart=(.+)$/m.exec(unit) ?? []
    const script = this.#place(id, `set -a; . /etc/synod/synod.env; set +a; exec ${command}`)
    const output = openSync(this.#output(id), 'a')
    const node = spawn('sh', ['-ec', script], { env: this.#user.environment, stdio: ['ignore', output, output] })
    closeSync(output)
    this.#nodes.set(id, node)
    node.once('exit', (code) => {
      if (this.#isStopping || code === 0 || code === codeWithoutRestart) return
      setTimeout(() => this.#isStopping || this.start(id), restartMilliseconds)
    })
  }

  /** Waits until all nodes accept appends. */
  async ready(): Promise<void> {
    const isReady = (id: string): Promise<boolean> =>
      fetch(`${this.url(id)}/health/ready`).then(
        ({ ok }) => ok,
        () => false,
      )
    for (const deadline = performance.now() + readyMillisecondsMax; ; await sleep(100)) {
      const states = await Promise.all(this.ids.map(isReady))
      if (states.every(Boolean)) return
      if (performance.now() < deadline) continue
      const late = this.ids.filter((_, at) => !states[at])
      throw new Error(
        late.map((id) => `${id} is not ready. It printed:\n${readFileSync(this.#output(id), 'utf8').slice(-4_000)}`).join('\n'),
      )
    }
  }

  /** Stops all nodes as systemd does, and returns their exit codes. */
  async stop(): Promise<(number | null)[]> {
    this.#isStopping = true
    return Promise.all(
      [...this.#nodes.values()].map(async (node) => {
        if (node.exitCode !== null || node.signalCode !== null) return node.exitCode
        const ended = once(node, 'exit')
        node.kill('SIGTERM')
        await ended
        return node.exitCode
      }),
    )
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop()
  }

  #output(id: string): string {
    return join(this.#root, `${id}.log`)
  }

  /** Edits the file with the settings of one machine. */
  async #configure(id: string, ports: object): Promise<void> {
    const { password, connectionString } = await testDatabase()
    const options = JSON.stringify({ connectionString: connectionString.replace(`:${password}@`, '@') })
    const settings = { ...ports, SYNOD_STORE_OPTIONS: options, SYNOD_READ_SIDE_OPTIONS: options }
    const file = this.#place(id, '/etc/synod/synod.env')
    const edited = readFileSync(file, 'utf8').replace('=n1', `=${id}`).replace('=10.0.0.1', '=127.0.0.1').replace('CHANGE-ME', password)
    writeFileSync(
      file,
      Object.entries(settings).reduce((text, [name, value]) => `${text}${name}='${value}'\n`, edited),
    )
  }

  /**
   * Replaces the system paths in `text`, such as `/etc`, with the test folders that stand in for them on machine `id`.
   */
  #place(id: string, text: string): string {
    const folders = { '/opt': 'opt', '/usr/local/bin': 'bin', '/etc': `${id}/etc`, '/var/lib/synod': `${id}/state` }
    return Object.entries(folders).reduce((placed, [from, to]) => placed.replaceAll(`${from}`, join(this.#root, to)), text)
  }
}
