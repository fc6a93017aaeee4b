/** Finds the programs that `synod start`, tests and benchmarks run, except for Postgres (find-postgres.ts). */
import { join } from 'node:path'
import { downloadDebianPackage, libraryFolders, programCache } from './debian-package.ts'
import { ServerError, type ServerErrorCode } from './server-error.ts'
import { versionOf } from './version-of.ts'

export interface FoundProgram {
  readonly path: string
  /** Variables that tell the program where its libraries are. Merge them into its environment when you start it. */
  readonly environment: Readonly<Record<string, string>>
}

interface Program {
  /** The environment variable that can be set to the program's path. */
  readonly variable: string
  /** The program's names on the PATH, in the order in which they are tried. */
  readonly names: readonly string[]
  /** A string that appears in the program's output for `--version`. */
  readonly greeting: string
  /** The name of the Debian package, and the path of the program inside that package. */
  readonly package: string
  readonly packagePath: string
  /** Whether to download missing dependencies, too. */
  readonly withDependencies?: boolean
  /** Tells the user how to install the program. */
  readonly advice: string
  readonly code: ServerErrorCode
}

/** Returns the path of nats-server. @throws ServerError `nats_not_found`, which says what to install */
export async function findNats(signal?: AbortSignal): Promise<string> {
  const program: Program = {
    variable: 'NATS_SERVER',
    // Debian installs it in a folder that is only on root's PATH.
    names: ['nats-server', '/usr/sbin/nats-server'],
    greeting: 'nats-server',
    package: 'nats-server',
    packagePath: 'usr/sbin/nats-server',
    advice: 'install nats-server (apt-get install nats-server, brew install nats-server)',
    code: 'nats_not_found',
  }
  return (await findProgram(program, signal)).path
}

/** Returns the path of etcd. @throws ServerError `etcd_not_found`, which says what to install */
export async function findEtcd(): Promise<string> {
  const found = await findProgram({
    variable: 'ETCD_SERVER',
    names: ['etcd'],
    greeting: 'etcd Version',
    package: 'etcd-server',
    packagePath: 'usr/bin/etcd',
    advice: 'install etcd (apt-get install etcd-server, brew install etcd)',
    code: 'etcd_not_found',
  })
  return found.path
}

/**
 * Finds Chromium. If it has to be downloaded, that takes about 10 s (100 MB, or 300 MB once unpacked).
 * @throws ServerError `chromium_not_found`, which says what to install
 */
export function findChromium(): Promise<FoundProgram> {
  return findProgram({
    variable: 'CHROMIUM',
    names: ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome'],
    greeting: 'Chrom',
    package: 'chromium-headless-shell',
    packagePath: 'usr/lib/chromium/chromium-headless-shell',
    withDependencies: true,
    advice: 'install chromium (apt-get install chromium)',
    code: 'chromium_not_found',
  })
}

/**
 * Finds a working program, meaning one that responds to `--version`. If the program's environment variable is set, only
 * the path in that variable is tried. Otherwise, searches the PATH. If the program is not there, downloads Debian's
 * package once into the user's cache folder, which does not require root.
 */
async function findProgram(program: Program, signal?: AbortSignal): Promise<FoundProgram> {
  const { variable, code, withDependencies = false } = program
  const advice = `${program.advice} or set ${variable} to its path`
  const named = process.env[variable]
  if (named) {
    const found = { path: named, environment: {} }
    if (await answers(found, program)) return found
    throw new ServerError(code, `${variable} is ${named}, which does not respond to --version: ${advice}`)
  }
  for (const path of program.names) {
    const found = { path, environment: {} }
    if (await answers(found, program)) return found
  }
  const folder = join(programCache(), program.package)
  try {
    await downloadDebianPackage(program.package, programCache(), { withDependencies, signal })
  } catch (cause) {
    const reason = String(cause).slice(0, 500)
    throw new ServerError(code, `${program.package} is not installed, and could not be downloaded (${reason}): ${advice}`, { cause })
  }
  const downloaded: FoundProgram = {
    path: join(folder, program.packagePath),
    environment: withDependencies ? { LD_LIBRARY_PATH: libraryFolders(join(folder, 'usr', 'lib')).join(':') } : {},
  }
  if (await answers(downloaded, program)) return downloaded
  throw new ServerError(code, `${folder} was downloaded, but its program does not respond to --version: ${advice}`)
}

async function answers({ path, environment }: FoundProgram, { greeting }: Program): Promise<boolean> {
  return (await versionOf(path, environment))?.includes(greeting) === true
}
