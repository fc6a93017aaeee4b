/**
 * A registry on this machine, for a test that publishes the packages and installs them again. It gets all other packages
 * from the registry that npm is configured to use.
 */
import { execFile, spawn } from 'node:child_process'
import { existsSync, globSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import { freePort, processGroup } from '@synod/local-servers'
import { clone, publishedPackages } from './published-packages.ts'

const run = promisify(execFile)
/**
 * The registry server. It is downloaded when the test runs, because as a dependency it would double the number of
 * packages that everyone has to install.
 */
const program = 'verdaccio@6.10.4'
/** The time limit for the download of about 280 packages. On a busy machine, it has taken more than two minutes. */
const downloadMillisecondsMax = 480_000
const startMillisecondsMax = 90_000

export class LocalRegistry implements AsyncDisposable {
  readonly url: string
  readonly #folder: string
  readonly #end: () => Promise<void>

  private constructor(url: string, folder: string, end: () => Promise<void>) {
    this.url = url
    this.#folder = folder
    this.#end = end
  }

  /** Starts a registry that keeps its packages in `folder`. Downloads the server, unless npx has cached it. */
  static async start(folder: string): Promise<LocalRegistry> {
    await run('npx', ['--yes', program, '--version'], { timeout: downloadMillisecondsMax })
    const { stdout } = await run('npm', ['config', 'get', 'registry'])
    const everybody = { access: '$all', publish: '$all' }
    const config = {
      storage: join(folder, 'storage'),
      uplinks: { npm: { url: stdout.trim(), timeout: '60s', max_fails: 10 } },
      packages: { '@synod/*': everybody, synod: everybody, '**': { access: '$all', proxy: 'npm' } },
      auth: { htpasswd: { file: join(folder, 'htpasswd') } },
      web: { enable: false },
      log: { type: 'stdout', format: 'json', level: 'error' },
    }
    mkdirSync(folder, { recursive: true })
    const file = join(folder, 'verdaccio.yaml')
    writeFileSync(file, JSON.stringify(config)) // JSON is YAML as well
    const url = `http://127.0.0.1:${await freePort()}`
    const child = spawn('npx', ['--yes', program, '--config', file, '--listen', url], {
      stdio: ['ignore', 'pipe', 'pipe'],
      detached: true,
    })
    // npx does not pass signals on to its command, so they are sent to the whole group.
    const group = processGroup(child)
    let printed = ''
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (text: Buffer) => (printed += text.toString()))
    const ended = new Promise<void>((resolve) => child.once('close', () => resolve()))
    const end = async (): Promise<void> => {
      group.signal('SIGTERM')
      await ended
    }
    for (const deadline = performance.now() + startMillisecondsMax; !(await answers(url)); await sleep(100)) {
      const exit = child.exitCode ?? child.signalCode
      if (exit === null && performance.now() < deadline) continue
      await end()
      const reason = exit === null ? `did not answer within ${startMillisecondsMax} ms` : `exited with ${exit}`
      throw new Error(`the registry ${reason}. It printed:\n${printed}`)
    }
    return new LocalRegistry(url, folder, end)
  }

  /** Builds and publishes all packages of the clone, with the same command as a real release. */
  async publishAll(): Promise<void> {
    const settings = join(this.#folder, 'npmrc')
    // The registry lets everybody publish, but pnpm refuses to publish without a token.
    writeFileSync(settings, `registry=${this.url}/\n//${new URL(this.url).host}/:_authToken=nobody\n`)
    const environment = { ...process.env, NPM_CONFIG_USERCONFIG: settings, npm_config_registry: `${this.url}/` }
    for (const { folder } of publishedPackages()) if (folder !== 'apps/console') removeOrphans(join(clone, folder))
    const command = ['-y', 'pnpm@12', '--recursive', 'publish', '--no-git-checks', '--registry', `${this.url}/`]
    await run('npx', command, { cwd: clone, env: environment, maxBuffer: 64 * 1024 * 1024 })
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#end()
  }
}

/**
 * Deletes build output whose source file was renamed or deleted, because that output would be published too. All other
 * output stays, to avoid building it twice.
 */
function removeOrphans(folder: string): void {
  for (const file of globSync('dist/**/*.{js,ts,map}', { cwd: folder })) {
    const source = file.replace(/^dist/, 'src').replace(/(\.d\.ts|\.js)(\.map)?$/, '.ts')
    if (!existsSync(join(folder, source))) rmSync(join(folder, file))
  }
}

async function answers(url: string): Promise<boolean> {
  return fetch(`${url}/-/ping`).then(
    ({ ok }) => ok,
    () => false,
  )
}
