import { execFile } from 'node:child_process'
import { existsSync, mkdirSync, readdirSync, renameSync, rmSync } from 'node:fs'
import { homedir, userInfo } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { installOnce } from './install-once.ts'

const run = promisify(execFile)
const stepMillisecondsMax = 120_000

/**
 * Returns the folders that contain libraries, for `LD_LIBRARY_PATH`. The linker does not find the libraries without
 * that variable, because the package was only unpacked, not installed.
 */
export function libraryFolders(folder: string): string[] {
  if (!existsSync(folder)) return []
  const entries = readdirSync(folder, { withFileTypes: true })
  const below = entries.filter((entry) => entry.isDirectory()).flatMap((entry) => libraryFolders(join(folder, entry.name)))
  return entries.some(({ name }) => name.includes('.so')) ? [folder, ...below] : below
}

/** The folder for programs that were downloaded for this user. */
export function programCache(): string {
  return join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'synod')
}

interface DownloadOptions {
  /** Whether to also unpack the dependencies that are missing on this machine, into the same folder. */
  readonly withDependencies?: boolean
  /** Called if the package is not in the cache yet. */
  readonly report?: (message: string) => void
  readonly signal?: AbortSignal | undefined
}

/**
 * Downloads a Debian package once and unpacks it into `<cache>/<name>`, without running its scripts. By default,
 * dependencies are not included. apt keeps all its state in a temporary folder, so this does not require root and
 * changes nothing else on the machine. It takes about 3 s.
 * @throws the error of apt-get or dpkg, or an error saying that they are not installed
 */
export function downloadDebianPackage(name: string, cache: string, options: DownloadOptions = {}): Promise<void> {
  const kept = join(cache, name)
  return installOnce(kept, 'usr', () => downloadInto(kept, name, options), options.signal)
}

async function downloadInto(kept: string, name: string, options: DownloadOptions): Promise<void> {
  options.report?.(`fetching ${name} from Debian’s packages`)
  const limits = { timeout: stepMillisecondsMax, signal: options.signal }
  const work = `${kept}.download`
  rmSync(work, { recursive: true, force: true }) // an interrupted download may have left it behind
  try {
    const apt = join(work, 'apt')
    const archives = join(apt, 'archives')
    mkdirSync(join(apt, 'lists', 'partial'), { recursive: true })
    mkdirSync(join(archives, 'partial'), { recursive: true })
    const settings = [
      `Dir::State=${apt}`,
      `Dir::State::lists=${join(apt, 'lists')}`,
      'Dir::State::status=/var/lib/dpkg/status',
      `Dir::Cache=${apt}`,
      `Dir::Cache::archives=${archives}`,
      'Debug::NoLocking=1',
      `APT::Sandbox::User=${userInfo().username}`,
    ].flatMap((setting) => ['-o', setting])
    await run('apt-get', [...settings, 'update'], limits)
    const download = options.withDependencies ? ['--download-only', '--no-install-recommends', '-y', 'install', name] : ['download', name]
    await run('apt-get', [...settings, ...download], { ...limits, cwd: archives })
    const files = readdirSync(archives).filter((entry) => entry.endsWith('.deb'))
    if (files.length === 0) throw new Error('apt-get downloaded nothing')
    const unpacked = join(work, 'unpacked')
    for (const file of files) await run('dpkg', ['-x', join(archives, file), unpacked], limits)
    renameSync(unpacked, kept)
  } finally {
    rmSync(work, { recursive: true, force: true })
  }
}
