import { execFile, spawn } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { chownSync, closeSync, existsSync, mkdirSync, mkdtempSync, openSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { isLink, isMissing, syncFolder, writeWhole } from '@synod/durable-files'
import type { PostgresPrograms } from './find-postgres.ts'
import { freePort } from './free-port.ts'
import { readSmallFile } from './read-small-file.ts'
import { ServerError } from './server-error.ts'
import { blockedFolder, unprivilegedUser } from './unprivileged-user.ts'

export const superuser = 'synod'

/** The server's port and password. They are kept in the data folder between starts. */
export interface ClusterRecord {
  readonly port: number
  readonly password: string
}

const recordName = 'synod-server.json'

/**
 * Makes a folder accessible to the user who runs the server. That user may be unable to enter a parent folder, for
 * example one that root owns with mode 0700. In that case, the server inherits an open descriptor for `folder` and
 * reaches it through `/proc/self/fd`, which needs no permissions on the parents.
 */
export function openForServer(folder: string): {
  readonly name: string
  readonly stdio: readonly number[]
  close(): void
} {
  const blocked = blockedFolder(dirname(folder), unprivilegedUser(folder))
  if (blocked === undefined) return { name: folder, stdio: [], close: () => {} }
  if (process.platform !== 'linux') {
    throw new ServerError(
      'data_folder_unreachable',
      `Postgres cannot run as root, and other users have no access to ${blocked}: run this as an ordinary user, or set SYNOD_DATA to a folder that every user can reach`,
    )
  }
  const descriptor = openSync(folder, 'r')
  return { name: '/proc/self/fd/3', stdio: [descriptor], close: () => closeSync(descriptor) }
}

/** Returns the environment of this process without the variables that influence libpq and Postgres. */
export function serverEnvironment({ environment }: PostgresPrograms): NodeJS.ProcessEnv {
  const inherited = Object.entries(process.env).filter(([name]) => !name.startsWith('PG') && !name.startsWith('LC_'))
  return { ...Object.fromEntries(inherited), ...environment }
}

/**
 * Creates the database cluster in `folder` if necessary, and returns how to connect to it. The cluster is created under
 * another name and then renamed, so that an interrupted start leaves nothing that looks like a complete cluster.
 * @throws ServerError `data_folder_foreign` if the folder contains something else, or `data_folder_damaged`
 */
export async function ensureCluster(folder: string, programs: PostgresPrograms, durable: boolean): Promise<ClusterRecord> {
  if (!isMissing(join(folder, recordName))) return readRecord(folder)
  if (!isMissing(join(folder, 'PG_VERSION'))) throw damagedRecord(folder, 'missing')
  if (isLink(folder)) {
    throw new ServerError(
      'data_folder_foreign',
      `${folder} is a link, but its target holds no database: mount the disk that it points to, or remove the link to create a new database`,
    )
  }
  if (!isMissing(folder) && readdirSync(folder).length > 0) {
    throw new ServerError('data_folder_foreign', `${folder} has files that Synod did not create: choose an empty folder`)
  }
  const parent = dirname(folder)
  mkdirSync(parent, { recursive: true })
  for (const name of readdirSync(parent)) {
    if (name.startsWith(`${basename(folder)}.new-`)) rmSync(join(parent, name), { recursive: true, force: true })
  }
  const unfinished = `${folder}.new-${process.pid}`
  mkdirSync(unfinished, { mode: 0o700 })
  chownToServer(unfinished, folder)
  const record = await createCluster(unfinished, programs, durable)
  rmSync(folder, { recursive: true, force: true })
  renameSync(unfinished, folder)
  if (durable) await syncFolder(parent)
  return record
}

/** Fills an empty folder with a copy of the template if there is one, and otherwise runs `initdb`. */
async function createCluster(folder: string, programs: PostgresPrograms, durable: boolean): Promise<ClusterRecord> {
  const template = templateOf(programs)
  if (template !== undefined && existsSync(template)) {
    await copyFolder(template, folder)
    return writeNewRecord(folder, readRecord(folder).password)
  }
  const password = randomBytes(18).toString('base64url')
  await initdb(folder, programs, password, durable)
  const record = await writeNewRecord(folder, password)
  if (template !== undefined) await keepAsTemplate(folder, template)
  return record
}

async function writeNewRecord(folder: string, password: string): Promise<ClusterRecord> {
  const record = { port: await freePort(), password }
  await writeRecord(folder, record)
  return record
}

/**
 * Returns the path of the template cluster, if templates are in use. The tests of this repository start about a hundred
 * servers, and initdb takes ten times as long as copying a cluster. So the tests keep a freshly created cluster in the
 * folder `SYNOD_POSTGRES_TEMPLATES`, and copy that cluster together with its password.
 */
function templateOf({ major }: PostgresPrograms): string | undefined {
  const folder = process.env['SYNOD_POSTGRES_TEMPLATES']
  return folder === undefined ? undefined : join(folder, `postgres-${major}`)
}

async function keepAsTemplate(folder: string, template: string): Promise<void> {
  mkdirSync(dirname(template), { recursive: true })
  const unfinished = mkdtempSync(`${template}.new-`)
  await copyFolder(folder, unfinished)
  try {
    renameSync(unfinished, template)
  } catch {
    // Another call, perhaps in another process, has already created the template.
    rmSync(unfinished, { recursive: true, force: true })
  }
}

/** Copies the contents of a folder and preserves file ownership, which Node's own copy function does not do. */
async function copyFolder(from: string, to: string): Promise<void> {
  await promisify(execFile)('cp', ['-a', `${from}/.`, to])
}

function readRecord(folder: string): ClusterRecord {
  const text = readSmallFile(join(folder, recordName))
  try {
    const { port, password } = JSON.parse(text) as Partial<ClusterRecord>
    if (typeof port === 'number' && typeof password === 'string') return { port, password }
  } catch {
    // The parser's error is left out, because it may quote the password.
  }
  throw damagedRecord(folder, 'damaged')
}

function damagedRecord(folder: string, state: 'damaged' | 'missing'): ServerError {
  return new ServerError(
    'data_folder_damaged',
    `${join(folder, recordName)}, which holds the password of Postgres, is ${state}: restore the file, or replace this node`,
  )
}

/** Replaces the record atomically and durably, so that neither a crash nor a power failure can lose the password. */
export function writeRecord(folder: string, record: ClusterRecord): Promise<void> {
  return writeWhole(join(folder, recordName), `${JSON.stringify(record)}\n`, { mode: 0o600, owner: unprivilegedUser(folder) })
}

function chownToServer(path: string, folder: string): void {
  const user = unprivilegedUser(folder)
  if (user !== undefined) chownSync(path, user.uid, user.gid)
}

/**
 * Runs `initdb` with password authentication. Without a password, any local user could connect to the loopback port as
 * the superuser, and a Postgres superuser can run programs. The password file is passed on standard input, because the
 * user who runs `initdb` may be unable to reach it by its path.
 */
async function initdb(folder: string, programs: PostgresPrograms, password: string, durable: boolean): Promise<void> {
  const passwordFile = `${folder}.password`
  writeFileSync(passwordFile, password, { mode: 0o600, flag: 'wx' })
  chownToServer(passwordFile, folder)
  const secret = openSync(passwordFile, 'r')
  const opened = openForServer(folder)
  try {
    const child = spawn(programs.initdb, initdbArguments(opened.name, durable), {
      ...unprivilegedUser(folder),
      cwd: '/',
      env: serverEnvironment(programs),
      stdio: [secret, 'pipe', 'pipe', ...opened.stdio],
    })
    let output = ''
    child.stdout?.on('data', (chunk) => (output += String(chunk)))
    child.stderr?.on('data', (chunk) => (output += String(chunk)))
    const code = await new Promise((settle, fail) => child.once('error', fail).once('close', settle))
    if (code !== 0) throw new ServerError('server_did_not_start', `initdb failed (${String(code)}) in ${folder}:\n${output.slice(-2000)}`)
  } finally {
    opened.close()
    closeSync(secret)
    rmSync(passwordFile, { force: true })
  }
}

function initdbArguments(folder: string, durable: boolean): string[] {
  const access = ['-U', superuser, '--auth=scram-sha-256', '--pwfile=/dev/stdin']
  const contents = ['--locale=C', '--encoding=UTF8', '--data-checksums']
  return ['-D', folder, ...access, ...contents, ...(durable ? [] : ['--no-sync'])]
}
