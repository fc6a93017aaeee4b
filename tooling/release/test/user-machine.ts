/**
 * Simulates a machine on which Synod has never been used. Programs see an empty home directory, an empty working
 * folder, and the oldest Node that the packages support.
 */
import { execFile, spawn } from 'node:child_process'
import { chmodSync, mkdirSync } from 'node:fs'
import { arch, platform } from 'node:os'
import { delimiter, join } from 'node:path'
import { promisify } from 'node:util'
import { processGroup, reservePortBlock } from '@synod/local-servers'

const run = promisify(execFile)
/** The time limit for a command. On a busy machine, `npm install synod` has taken more than two minutes. */
const runMillisecondsMax = 300_000
/**
 * The time limit for a cluster to become ready. It only guards against a hang. Tests that expect a faster start measure
 * the time themselves.
 */
const readyMillisecondsMax = 150_000
const stopMillisecondsMax = 60_000

/** The oldest Node that the server supports, and the other runtimes in which the client is tried. */
const runtimes = {
  node: { package: `node-${platform()}-${arch()}`, version: '26.0.0' },
  bun: { package: `@oven/bun-${platform()}-${arch() === 'arm64' ? 'aarch64' : arch()}`, version: '1.5.0' },
  deno: { package: `@deno/${platform()}-${arch()}${platform() === 'linux' ? '-glibc' : ''}`, version: '2.9.10' },
} as const

export interface RunningCluster {
  readonly port: number
  readonly readyMilliseconds: number
  /** Everything that the command has printed to stderr so far. This is its human-readable output. */
  printed(): string
  /** Presses Ctrl-C, and waits until all processes of the command have ended. */
  interrupt(): Promise<void>
}

export class UserMachine {
  /** The folder in which the user works. */
  readonly folder: string
  readonly environment: NodeJS.ProcessEnv

  private constructor(folder: string, environment: NodeJS.ProcessEnv) {
    this.folder = folder
    this.environment = environment
  }

  static async create(root: string, registry: string): Promise<UserMachine> {
    const [home, folder, tools] = ['home', 'service', 'tools'].map((name) => join(root, name)) as [string, string, string]
    for (const each of [home, folder, tools]) mkdirSync(each, { recursive: true })
    // If the test runs as root, Postgres runs as another user, who needs access to the data.
    for (const each of [root, folder]) chmodSync(each, 0o755)
    const wanted = Object.values(runtimes).map((runtime) => `${runtime.package}@${runtime.version}`)
    const own = { npm_config_registry: `${registry}/`, HOME: home }
    // The runtimes are not under test, so they may come from the usual registry and its cache.
    await run('npm', ['install', '--prefix', tools, '--ignore-scripts', '--no-audit', ...wanted])
    const programs = Object.values(runtimes).flatMap((runtime) => {
      const installed = join(tools, 'node_modules', runtime.package)
      return [join(installed, 'bin'), installed]
    })
    // The user must not get any programs from this repository, so remove the `node_modules` folders that are on a
    // test's PATH.
    const path = (process.env.PATH ?? '').split(delimiter).filter((entry) => !entry.includes('node_modules'))
    return new UserMachine(folder, { ...own, PATH: [...programs, ...path].join(delimiter), TMPDIR: process.env.TMPDIR })
  }

  /** Runs a command in the user's folder. Rejects with what it printed if it fails. */
  async run(command: string, ...parameters: readonly string[]): Promise<{ readonly stdout: string; readonly stderr: string }> {
    return run(command, parameters, { cwd: this.folder, env: this.environment, timeout: runMillisecondsMax })
  }

  /** Runs `npx synod start`, and resolves when the cluster is ready. */
  async startCluster(): Promise<RunningCluster> {
    const ports = await reservePortBlock()
    const { port } = ports
    const startedAt = performance.now()
    // `--yes` answers npx's question whether it may install the package.
    const child = spawn('npx', ['--yes', 'synod', 'start', '--port', String(port)], {
      cwd: this.folder,
      env: this.environment,
      stdio: ['ignore', 'pipe', 'pipe'],
      detached: true, // a process group of its own, as for a command at a terminal
    })
    const group = processGroup(child)
    let printed = ''
    child.stderr.on('data', (text: Buffer) => (printed += text.toString()))
    const closed = new Promise<void>((resolve) => child.once('close', () => resolve()))
    const interrupt = async (): Promise<void> => {
      const timer = setTimeout(() => group.signal('SIGKILL'), stopMillisecondsMax)
      group.signal('SIGINT')
      await closed
      clearTimeout(timer)
      ports.release()
    }
    const ready = new Promise<void>((resolve) => {
      let out = ''
      child.stdout.on('data', (text: Buffer) => {
        out += text.toString()
        if (/^ready .*\n/m.test(out)) resolve()
      })
    })
    const late = AbortSignal.timeout(readyMillisecondsMax)
    const isReady = await Promise.race([
      ready.then(() => true),
      closed.then(() => false),
      new Promise<boolean>((resolve) => late.addEventListener('abort', () => resolve(false))),
    ])
    if (!isReady) {
      await interrupt()
      throw new Error(`npx synod start did not become ready:\n${printed}`)
    }
    return { port, readyMilliseconds: performance.now() - startedAt, printed: () => printed, interrupt }
  }
}
