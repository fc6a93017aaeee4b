import { execFileSync, type ChildProcess } from 'node:child_process'
import { existsSync, readdirSync, readFileSync, readlinkSync, statSync } from 'node:fs'
import { basename } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'

export function isAlive(pid: number): boolean {
  if (!Number.isSafeInteger(pid) || pid < 1) return false
  try {
    process.kill(pid, 0)
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM'
  }
  // A killed process that its parent has not reaped yet still accepts signal 0.
  return !stateOf(pid).startsWith('Z')
}

export function hasExited({ exitCode, signalCode }: ChildProcess): boolean {
  return exitCode !== null || signalCode !== null
}

/**
 * Returns the start time of a process in the system's own format, or '' if it does not exist. The start time
 * distinguishes processes that had the same id.
 */
export function startedAt(pid: number): string {
  if (process.platform === 'linux') return statFields(pid)[19] ?? ''
  // The text must be the same whatever the caller's time zone and locale.
  return ps(pid, 'lstart=', { TZ: 'UTC', LC_ALL: 'C' })
}

/**
 * Returns the id of the machine's current boot, or '' if the system provides none. The id and start time of a process
 * are unique only within one boot, because Linux measures start times from the moment of booting.
 */
export function bootId(): string {
  try {
    return readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim()
  } catch {
    return ''
  }
}

/** Identifies the set of processes that this process can see. Returns '' on systems other than Linux. */
export function pidNamespace(): string {
  try {
    return readlinkSync('/proc/self/ns/pid')
  } catch {
    return ''
  }
}

/**
 * Returns the `cluster_name` that identifies the server in `folder`. Postgres shows this name in the command lines of
 * all its processes, and every user can read command lines. The working directory would be less reliable: in a
 * container, not even root can read the working directory of those processes.
 */
export function clusterNameOf(folder: string): string {
  const { dev, ino } = statSync(folder, { bigint: true })
  return `synod-${dev}-${ino}`
}

/**
 * Returns the running processes of the server in `folder`: a postmaster and all its children. On systems other than
 * Linux, the list is always empty.
 */
export function postgresProcessesIn(folder: string): number[] {
  if (process.platform !== 'linux' || !existsSync(folder)) return []
  const name = clusterNameOf(folder)
  return readdirSync('/proc')
    .filter((entry) => /^\d+$/.test(entry))
    .map(Number)
    .filter((pid) => {
      try {
        const command = readFileSync(`/proc/${pid}/cmdline`, 'utf8')
        if (command.includes(`\0cluster_name=${name}\0`) || command.startsWith(`postgres: ${name}: `)) return true
        // A server that was started by hand lacks this `cluster_name`, so recognise it by its working directory.
        return basename(readlinkSync(`/proc/${pid}/exe`)).startsWith('postgres') && clusterNameOf(`/proc/${pid}/cwd`) === name
      } catch {
        return false // the process has ended, or belongs to another user
      }
    })
}

/** Whether `pid` is the postmaster of `folder`, and not an unrelated process that now has the same id. */
export function isPostgresOf(pid: number, folder: string): boolean {
  if (!isAlive(pid)) return false
  return process.platform === 'linux' ? postgresProcessesIn(folder).includes(pid) : ps(pid, 'command=').includes(folder)
}

/** Sends a signal to a process that this package started. It is not an error if the process has already ended. */
export function sendSignal(pid: number, name: NodeJS.Signals): void {
  try {
    process.kill(pid, name)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error
  }
}

/** Returns true as soon as `condition` holds, or false after `timeoutMs`. */
export async function waitUntil(condition: () => boolean | Promise<boolean>, timeoutMs: number): Promise<boolean> {
  for (const deadline = performance.now() + timeoutMs; ; await sleep(10)) {
    if (await condition()) return true
    if (performance.now() > deadline) return false
  }
}

function stateOf(pid: number): string {
  return process.platform === 'linux' ? (statFields(pid)[0] ?? '') : ps(pid, 'state=')
}

/** Returns the fields of /proc/<pid>/stat that follow the command, which may itself contain spaces and parentheses. */
function statFields(pid: number): string[] {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8')
    return stat.slice(stat.lastIndexOf(')') + 2).split(' ')
  } catch (error) {
    // Only these codes mean that the process has ended, or is hidden from this user.
    if (!['ENOENT', 'ESRCH', 'EACCES', 'EPERM'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error
    return []
  }
}

function ps(pid: number, column: string, environment: NodeJS.ProcessEnv = {}): string {
  try {
    return execFileSync('ps', ['-o', column, '-p', String(pid)], {
      encoding: 'utf8',
      env: { ...process.env, ...environment },
      stdio: ['ignore', 'pipe', 'ignore'],
    }).trim()
  } catch {
    return ''
  }
}
