import { execFile } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync } from 'node:fs'
import { homedir, userInfo } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'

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

/**
 * Downloads a Debian package and unpacks it into `<cache>/<name>`, without running its scripts. By default,
 * dependencies are not included. apt keeps all its state in a temporary folder, so this does not require root and
 * changes nothing else on the machine. It takes about 3 s.
 * @param options.withDependencies also unpack the dependencies that are missing on this machine, into the same folder
 * @throws the error of apt-get or dpkg, or an error that they are not installed
 */
export async function downloadDebianPackage(
  name: string,
  cache: string,
  options: { readonly withDependencies?: boolean } = {},
): Promise<void> {
  mkdirSync(cache, { recursive: true })
  const work = mkdtempSync(join(cache, 'download-'))
  const kept = join(cache, name)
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
    await run('apt-get', [...settings, 'update'], { timeout: stepMillisecondsMax })
    const download = options.withDependencies ? ['--download-only', '--no-install-recommends', '-y', 'install', name] : ['download', name]
    await run('apt-get', [...settings, ...download], { timeout: stepMillisecondsMax, cwd: archives })
    const files = readdirSync(archives).filter((entry) => entry.endsWith('.deb'))
    if (files.length === 0) throw new Error('apt-get downloaded nothing')
    const unpacked = join(work, 'unpacked')
    for (const file of files) await run('dpkg', ['-x', join(archives, file), unpacked], { timeout: stepMillisecondsMax })
    // Move the folder into place only when it is complete, because several test processes may download the package at
    // the same time. The first one to finish wins.
    if (!existsSync(join(kept, 'usr'))) {
      rmSync(kept, { recursive: true, force: true })
      renameSync(unpacked, kept)
    }
  } catch (error) {
    if (!existsSync(join(kept, 'usr'))) throw error
  } finally {
    rmSync(work, { recursive: true, force: true })
  }
}
