import { spawn, type ChildProcess } from 'node:child_process'
import { closeSync, fstatSync, mkdirSync, openSync, readFileSync, rmSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { rotateLog } from './rotate-log.ts'
import { lockFolder } from './folder-lock.ts'
import { findPostgres, type PostgresPrograms } from './find-postgres.ts'
import { freePort } from './free-port.ts'
import { ensureCluster, openForServer, serverEnvironment, superuser, writeRecord } from './postgres-cluster.ts'
import { postgresSettings } from './postgres-settings.ts'
import { claimForServer, readPostmasterFile } from './postmaster-file.ts'
import { clusterNameOf, hasExited, postgresProcessesIn, sendSignal, waitUntil } from './process-table.ts'
import { ServerError } from './server-error.ts'
import { unprivilegedUser } from './unprivileged-user.ts'
import { waitForStart } from './wait-for-start.ts'

export interface PostgresOptions {
  /**
   * The folder of the database cluster, which is created if necessary. The server's log is `<dataDir>.log`, and the
   * lock file is `<dataDir>.lock`.
   */
  readonly dataDir: string
  /** Overrides `postgresSettings`. */
  readonly settings?: Readonly<Record<string, string>>
  /** Called if Postgres has to be downloaded first, or is slow to start. */
  readonly report?: (message: string) => void
  /** Aborts a download of the program, or a slow start. */
  readonly signal?: AbortSignal | undefined
}

export interface PostgresServer {
  readonly connectionString: string
  readonly host: string
  readonly port: number
  readonly user: string
  readonly password: string
  readonly database: string
  readonly pid: number
  readonly dataDir: string
  /** Resolves when the postmaster has ended, for whatever reason. */
  readonly exited: Promise<void>
  /**
   * Stops the server. The mode `fast` closes connections and writes a checkpoint. After `immediate`, the next start has
   * to run recovery. May be called repeatedly.
   */
  stop(mode?: 'fast' | 'immediate'): Promise<void>
  /** Kills the postmaster and its children with SIGKILL, to test recovery from a crash. */
  kill(): Promise<void>
}

/**
 * Starts Postgres on loopback. It runs in its own session, so that Ctrl-C at the terminal does not stop it before this
 * process has shut down. If this process is killed, Postgres keeps running, and the next start in the same folder stops
 * it first. A start in another container cannot stop it, and is refused.
 * @throws ServerError `postgres_not_found`, `data_folder_in_use`, `data_folder_foreign`, `data_folder_unreachable`,
 * `data_folder_damaged`, `no_free_port`, `server_did_not_start`, `server_did_not_stop`
 */
export async function startPostgres(options: PostgresOptions): Promise<PostgresServer> {
  const folder = resolve(options.dataDir)
  try {
    return await startIn(folder, options)
  } catch (cause) {
    if (!['EACCES', 'EPERM', 'EROFS'].includes(String((cause as NodeJS.ErrnoException).code))) throw cause
    throw new ServerError(
      'data_folder_unreachable',
      `this user cannot write to ${folder} (${String(cause)}): change its owner, or set SYNOD_DATA to another folder`,
      { cause },
    )
  }
}

async function startIn(folder: string, options: PostgresOptions): Promise<PostgresServer> {
  const programs = await findPostgres(folder, options.report, options.signal)
  mkdirSync(dirname(folder), { recursive: true })
  const lock = lockFolder(`${folder}.lock`)
  let claim: number | undefined
  try {
    const settings = { ...postgresSettings, ...options.settings }
    let record = await ensureCluster(folder, programs, settings.fsync !== 'off')
    claim = await claimForServer(folder)
    // Remove the file, now that no Postgres process is running in this folder. If the file stayed and an unrelated
    // process had reused the id in it, Postgres would refuse to start.
    rmSync(join(folder, 'postmaster.pid'), { force: true })
    for (let attempt = 1; ; attempt++) {
      const port = await freePort(record.port)
      if (port !== record.port) await writeRecord(folder, (record = { ...record, port }))
      const started = await spawnPostgres(
        folder,
        claim,
        programs,
        { ...settings, port: String(port), cluster_name: clusterNameOf(folder) },
        options,
      )
      if ('child' in started) return runningServer(folder, started.child, record.password, port, lock)
      options.signal?.throwIfAborted()
      // Another process may have taken the port since it was found to be free. If so, try another port.
      if (attempt === 3 || !started.log.includes('could not bind')) {
        throw new ServerError(
          'server_did_not_start',
          `Postgres did not start in ${folder} (log: ${folder}.log):\n${started.log.slice(-2000)}`,
        )
      }
      await sleep(20)
    }
  } catch (error) {
    lock.release()
    throw error
  } finally {
    if (claim !== undefined) closeSync(claim)
  }
}

/** Returns the postmaster once it is ready. If it does not get that far, returns what it has logged. */
async function spawnPostgres(
  folder: string,
  claim: number,
  programs: PostgresPrograms,
  settings: Readonly<Record<string, string>>,
  options: PostgresOptions,
): Promise<{ readonly child: ChildProcess } | { readonly log: string }> {
  const logFile = `${folder}.log`
  rotateLog(logFile)
  const log = openSync(logFile, 'a', 0o600)
  const logFrom = fstatSync(log).size
  const opened = openForServer(folder)
  const child = spawn(
    programs.postgres,
    ['-D', opened.name, ...Object.entries(settings).flatMap(([name, value]) => ['-c', `${name}=${value}`])],
    {
      ...unprivilegedUser(folder),
      cwd: '/',
      env: serverEnvironment(programs),
      detached: true,
      stdio: ['ignore', log, log, ...opened.stdio, claim],
    },
  )
  let spawnError: Error | undefined
  child.once('error', (error) => (spawnError = error))
  opened.close()
  closeSync(log)
  const isReady = (): boolean => {
    const file = readPostmasterFile(folder)
    return file !== undefined && file.pid === child.pid && file.ready
  }
  const isOver = (): boolean => spawnError !== undefined || hasExited(child)
  await waitForStart(() => isReady() || isOver(), {
    onSlow: () => options.report?.(`Postgres is still starting, and may be recovering from a crash (log: ${logFile})`),
    signal: options.signal,
  })
  if (!isOver() && isReady()) {
    child.unref()
    return { child }
  }
  if (!isOver()) {
    child.kill('SIGQUIT')
    await waitUntil(isOver, 5_000)
  }
  // A server that is killed, for example because memory has run out, cannot write the reason to its log.
  const killed = child.signalCode === null ? '' : `the server was ended by ${child.signalCode}`
  return { log: `${readFileSync(logFile).subarray(logFrom).toString('utf8')}${spawnError?.message ?? killed}` }
}

function runningServer(folder: string, child: ChildProcess, password: string, port: number, lock: { release(): void }): PostgresServer {
  const host = '127.0.0.1'
  const isGone = (): boolean => hasExited(child)
  const exited = new Promise<void>((settle) => {
    const finish = (): void => {
      lock.release()
      settle()
    }
    if (isGone()) finish()
    else child.once('exit', finish)
  })
  return {
    connectionString: `postgres://${superuser}:${password}@${host}:${port}/postgres`,
    host,
    port,
    user: superuser,
    password,
    database: 'postgres',
    pid: child.pid!,
    dataDir: folder,
    exited,
    async stop(mode = 'fast') {
      if (isGone()) return
      child.ref() // keeps this process alive until the database has ended
      child.kill(mode === 'fast' ? 'SIGINT' : 'SIGQUIT')
      if (!(await waitUntil(isGone, 30_000))) {
        child.kill('SIGKILL')
        if (!(await waitUntil(isGone, 5_000)))
          throw new ServerError(
            'server_did_not_stop',
            `Postgres ${child.pid} in ${folder} is still running after SIGKILL: check whether the disk has stopped responding`,
          )
      }
      await exited
    },
    async kill() {
      const children = postgresProcessesIn(folder)
      child.kill('SIGKILL')
      for (const pid of children) if (pid !== child.pid) sendSignal(pid, 'SIGKILL')
      await waitUntil(() => isGone() && postgresProcessesIn(folder).length === 0, 5_000)
      lock.release()
    },
  }
}
