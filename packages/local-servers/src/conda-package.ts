import { execFile } from 'node:child_process'
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import { lockFolder } from './folder-lock.ts'
import { ServerError } from './server-error.ts'

const run = promisify(execFile)
const installers = ['micromamba', 'mamba', 'conda']
const installMillisecondsMax = 600_000

/**
 * Installs a package from conda-forge once, into `<cache>/<name>-<version>`, with micromamba, mamba or conda, whichever
 * is found first. If another process is already installing the same package, waits until that is done. The package
 * cannot be installed elsewhere and then moved, because its files contain the folder's path.
 * @returns the folder, which contains `bin`
 * @throws the installer's error, or an error saying that no installer was found
 */
export async function installCondaPackage(
  name: string,
  version: string,
  cache: string,
  report: (message: string) => void,
): Promise<string> {
  const folder = join(cache, `${name}-${version}`)
  const complete = join(folder, 'complete')
  mkdirSync(cache, { recursive: true })
  while (!existsSync(complete)) {
    const lock = lockOrUndefined(`${folder}.lock`)
    if (lock === undefined) {
      await sleep(100)
      continue
    }
    try {
      if (existsSync(complete)) break
      rmSync(folder, { recursive: true, force: true })
      const installer = await firstInstaller()
      report(`fetching ${name} ${version} from conda-forge`)
      const what = ['--override-channels', '--channel', 'conda-forge', `${name}=${version}`]
      await run(installer, ['create', '--yes', '--quiet', '--prefix', folder, ...what], { timeout: installMillisecondsMax })
      // If this process is root, Postgres runs as another user. That user must be able to read the files, regardless of
      // root's umask.
      if (process.getuid?.() === 0) await run('chmod', ['-R', 'a+rX', folder])
      writeFileSync(complete, '')
    } finally {
      lock.release()
    }
  }
  return folder
}

async function firstInstaller(): Promise<string> {
  for (const installer of installers) {
    try {
      await run(installer, ['--version'], { timeout: 30_000 })
      return installer
    } catch {
      // This installer does not exist here, so try the next one.
    }
  }
  throw new Error(`none of ${installers.join(', ')} is installed`)
}

function lockOrUndefined(file: string): { release(): void } | undefined {
  try {
    return lockFolder(file)
  } catch (error) {
    if (error instanceof ServerError && error.code === 'data_folder_in_use') return undefined
    throw error
  }
}
