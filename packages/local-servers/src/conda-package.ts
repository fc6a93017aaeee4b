import { execFile } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { installOnce } from './install-once.ts'
import { versionOf } from './version-of.ts'

const run = promisify(execFile)
const installers = ['micromamba', 'mamba', 'conda']
const installMillisecondsMax = 600_000

/**
 * Installs a package from conda-forge once, into `<cache>/<name>-<version>`, with micromamba, mamba or conda, whichever
 * is found first. A file named `complete` marks a finished installation. Installing into a temporary folder and
 * renaming it would not work, because the package's files contain their own paths.
 * @returns the folder, which contains `bin`
 * @throws the installer's error, or an error saying that no installer was found
 */
export async function installCondaPackage(
  name: string,
  version: string,
  cache: string,
  report: (message: string) => void,
  signal?: AbortSignal,
): Promise<string> {
  const folder = join(cache, `${name}-${version}`)
  const install = async (): Promise<void> => {
    const installer = await firstInstaller()
    report(`fetching ${name} ${version} from conda-forge`)
    const what = ['--override-channels', '--channel', 'conda-forge', `${name}=${version}`]
    await run(installer, ['create', '--yes', '--quiet', '--prefix', folder, ...what], { timeout: installMillisecondsMax, signal })
    // If this process is root, Postgres runs as another user. That user must be able to read the files, regardless of
    // root's umask.
    if (process.getuid?.() === 0) await run('chmod', ['-R', 'a+rX', folder])
    writeFileSync(join(folder, 'complete'), '')
  }
  await installOnce(folder, 'complete', install, signal)
  return folder
}

async function firstInstaller(): Promise<string> {
  for (const installer of installers) if ((await versionOf(installer)) !== undefined) return installer
  throw new Error(`none of ${installers.join(', ')} is installed`)
}
