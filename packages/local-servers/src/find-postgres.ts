import { chmodSync, existsSync, mkdirSync, readdirSync, realpathSync } from 'node:fs'
import { delimiter, dirname, join, resolve } from 'node:path'
import { installCondaPackage } from './conda-package.ts'
import { downloadDebianPackage, libraryFolders, programCache } from './debian-package.ts'
import { readSmallFile } from './read-small-file.ts'
import { ServerError } from './server-error.ts'
import { blockedFolder, unprivilegedUser } from './unprivileged-user.ts'
import { versionOf } from './version-of.ts'

export interface PostgresPrograms {
  readonly initdb: string
  readonly postgres: string
  readonly major: number
  /** Variables that the programs need. Merge these variables into the environment when you start a program. */
  readonly environment: Readonly<Record<string, string>>
}

const oldestMajor = 15
/** The version that is downloaded for a new data folder. */
const fetchedMajor = 18
/** Where installers put each version: `<folder>/<name><version>/bin`. */
const installLocations = [
  ['/usr/lib/postgresql', ''],
  ['/usr', 'pgsql-'],
  ['/opt/homebrew/opt', 'postgresql@'],
  ['/usr/local/opt', 'postgresql@'],
] as const

/**
 * Finds the Postgres programs for a data folder: those in `SYNOD_POSTGRES_BIN` if it is set, and otherwise the newest
 * installed ones. If the variable is not set and no suitable version is installed, downloads the package from
 * conda-forge or Debian once, which takes a few seconds and does not require root. A folder that already has data needs
 * the major version that wrote it.
 * @param report called if something has to be downloaded
 * @param signal aborts a download
 * @throws ServerError `postgres_not_found`, which says what to install, or `data_folder_damaged`
 */
export async function findPostgres(
  dataFolder: string,
  report: (message: string) => void = () => {},
  signal?: AbortSignal,
): Promise<PostgresPrograms> {
  const writtenBy = writerOf(dataFolder)
  const user = unprivilegedUser(dataFolder)
  const isReachable = (folder: string): boolean => blockedFolder(folder, user) === undefined
  const isRight = (found: PostgresPrograms | undefined): found is PostgresPrograms =>
    found !== undefined &&
    isReachable(dirname(found.postgres)) &&
    (writtenBy === undefined ? found.major >= oldestMajor : found.major === writtenBy)

  const named = process.env.SYNOD_POSTGRES_BIN
  if (named) {
    const found = await programsIn(named)
    if (isRight(found)) return found
    throw notFound(
      `SYNOD_POSTGRES_BIN is ${named}, which has no suitable Postgres that ${user === undefined ? 'this user' : 'an ordinary user'} can run`,
      writtenBy,
    )
  }
  const installed = await Promise.all(installedFolders().map((folder) => programsIn(folder)))
  const [newest] = installed.filter(isRight).toSorted((one, other) => other.major - one.major)
  if (newest !== undefined) return newest

  const cache = isReachable(programCache()) ? programCache() : sharedCache()
  const failures: string[] = []
  for (const fetch of [fromCondaForge, fromDebian]) {
    try {
      const found = await fetch({ major: writtenBy ?? fetchedMajor, cache, report, signal })
      if (isRight(found)) return found
      failures.push(`a download has the wrong version, or cannot be run: to download again, delete ${join(cache, 'postgresql')}*`)
    } catch (error) {
      signal?.throwIfAborted()
      failures.push(String(error).slice(0, 500))
    }
  }
  throw notFound(`no suitable Postgres is installed here, and none could be downloaded (${failures.join('; ')})`, writtenBy)
}

/**
 * Returns the fallback cache folder. It is used when this process runs as root and Postgres runs as a user who cannot
 * access root's cache.
 */
function sharedCache(): string {
  const folder = '/var/lib/synod'
  mkdirSync(folder, { recursive: true })
  chmodSync(folder, 0o755)
  return folder
}

function notFound(what: string, writtenBy: number | undefined): ServerError {
  const wanted = writtenBy === undefined ? `PostgreSQL ${oldestMajor} or newer` : `PostgreSQL ${writtenBy}, which wrote this data folder`
  return new ServerError(
    'postgres_not_found',
    `${what}: install ${wanted} (apt-get install postgresql, brew install postgresql@${writtenBy ?? fetchedMajor}), or set SYNOD_POSTGRES_BIN to the folder of its initdb and postgres`,
  )
}

/** Returns the major version that wrote the data folder, or undefined if it has no data yet. @throws ServerError */
function writerOf(dataFolder: string): number | undefined {
  const file = join(dataFolder, 'PG_VERSION')
  if (!existsSync(file)) return undefined
  const major = Number.parseInt(readSmallFile(file), 10)
  // Every supported major version has two digits, so a single digit means that the file was truncated.
  if (major >= 10) return major
  throw new ServerError(
    'data_folder_damaged',
    `${file} does not say which PostgreSQL wrote this folder, so the disk has lost data: replace this node, or restore the folder from a backup`,
  )
}

function installedFolders(): string[] {
  const onPath = (process.env.PATH ?? '').split(delimiter).map((folder) => join(folder, 'postgres'))
  // If `postgres` on the PATH is a link, the folder of its target also contains initdb.
  const linked = onPath.filter((path) => existsSync(path)).map((path) => dirname(realpathSync(path)))
  return [...new Set([...linked, ...installLocations.flatMap(([folder, name]) => versionsIn(folder, name))])]
}

function versionsIn(folder: string, name: string): string[] {
  if (!existsSync(folder)) return []
  const versions = readdirSync(folder).filter((entry) => entry.startsWith(name))
  return versions.map((entry) => join(folder, entry, 'bin'))
}

/** Returns the Postgres programs in the folder, or undefined if they are missing or do not work. */
async function programsIn(folder: string, environment: Readonly<Record<string, string>> = {}): Promise<PostgresPrograms | undefined> {
  const [initdb, postgres] = [resolve(folder, 'initdb'), resolve(folder, 'postgres')]
  if (!existsSync(initdb)) return undefined
  const version = await versionOf(postgres, environment)
  if (version === undefined) return undefined
  return { initdb, postgres, major: Number(/PostgreSQL\) (\d+)/.exec(version)?.[1]), environment }
}

interface Download {
  readonly major: number
  readonly cache: string
  readonly report: (message: string) => void
  readonly signal: AbortSignal | undefined
}

async function fromCondaForge({ major, cache, report, signal }: Download): Promise<PostgresPrograms | undefined> {
  return programsIn(join(await installCondaPackage('postgresql', String(major), cache, report, signal), 'bin'))
}

/**
 * Fetches Postgres from the distribution's packages. Debian and Ubuntu offer only one version, so `major` is ignored.
 */
async function fromDebian({ cache, report, signal }: Download): Promise<PostgresPrograms | undefined> {
  const folder = join(cache, 'postgresql')
  await downloadDebianPackage('postgresql', cache, { withDependencies: true, report, signal })
  const [programs] = versionsIn(join(folder, 'usr', 'lib', 'postgresql'), '')
  return programs === undefined ? undefined : programsIn(programs, { LD_LIBRARY_PATH: libraryFolders(folder).join(':') })
}
