import { closeSync, linkSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { readFile, utimes } from 'node:fs/promises'
import { dirname } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { tryKernelLock } from './kernel-lock.ts'
import { bootId, isAlive, pidNamespace, startedAt, waitUntil } from './process-table.ts'
import { readSmallFile } from './read-small-file.ts'
import { ServerError } from './server-error.ts'

interface FolderLock {
  release(): void
  readonly check: () => Promise<void>
}

/** The process that a lock file names. A field is empty if the owner's system does not provide it. */
interface Owner {
  readonly pid: number
  readonly started: string
  readonly boot: string
  readonly namespace: string
}

/** How often the owner of a shared folder updates the modification time of the lock file. */
const touchMilliseconds = 500
/** An owner in another container or on another machine counts as dead after this long without an update. */
const untouchedMillisecondsMax = 5000

/**
 * Makes sure that only one running process uses a data folder. The lock file contains its owner's process id and start
 * time, and the machine's boot id. Together, these identify the owner even if its process id has been reused. So a lock
 * file that a killed process left behind is recognised as stale.
 *
 * A process on another machine, or in another container, cannot see the owner, and so takes the lock away. If the
 * folder may be shared in this way, use `lockSharedFolder`, or call `check` before each change. `check` rejects with
 * `data_folder_in_use` if the lock is lost.
 * @throws ServerError `data_folder_in_use`, `data_folder_damaged`
 */
export function lockFolder(file: string): FolderLock {
  return takeLock(file, () => {})
}

/** `beforeTakeover` is called with the contents of a lock file that looks stale. It may throw to keep that lock. */
function takeLock(file: string, beforeTakeover: (held: string) => void): FolderLock {
  const mine = `${process.pid} ${startedAt(process.pid)}\t${bootId()}\t${pidNamespace()}\n`
  const aside = `${file}.${process.pid}`
  for (let attempt = 0; attempt < 10; attempt++) {
    try {
      writeFileSync(aside, mine)
      linkSync(aside, file) // a hard link makes the file appear atomically, with its owner already in it
      return { release: () => release(file, mine), check: () => check(file, mine) }
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error
    } finally {
      rmSync(aside, { force: true })
    }
    const held = readOwner(file)
    if (held === undefined) continue
    refuseRunningOwner(file, parseOwner(held))
    beforeTakeover(held)
    removeStaleLock(file, held)
  }
  throw new ServerError(
    'data_folder_in_use',
    `several processes are trying to lock ${file} at the same time: try again. If it is a broken link, remove it`,
  )
}

/**
 * Like `lockFolder`, but also respects an owner in another container or on another machine, unless both sides run
 * macOS. The owner holds a kernel lock on the file's folder. Other machines cannot see that lock, and neither can
 * containers in a virtual machine, so the owner also keeps updating the modification time of the lock file. A process
 * that cannot see the kernel lock takes over if that time stays the same for five seconds, even if the owner is only
 * suspended.
 * @throws ServerError `data_folder_in_use`, `data_folder_damaged`
 */
export async function lockSharedFolder(file: string, signal?: AbortSignal): Promise<Pick<FolderLock, 'release'>> {
  const descriptor = tryKernelLock(dirname(file))
  if (descriptor === undefined) {
    const owner = parseOwner(readOwner(file) ?? '')
    refuseRunningOwner(file, owner)
    if (isElsewhere(owner)) throw inUseElsewhere(file)
    // The holder of the kernel lock has not written its lock file yet.
    throw new ServerError(
      'data_folder_in_use',
      `another process is starting to use the data folder (${file}): stop it first, or use another folder`,
    )
  }
  const lock = await takeUntouchedLock(file, signal).catch((error: unknown) => {
    closeSync(descriptor)
    throw error
  })
  const touch = (): Promise<void> => lock.check().then(() => utimes(file, new Date(), new Date()))
  // Ignore errors. If the lock was lost, there is nothing to update. After any other error, the next tick tries again.
  const touching = setInterval(() => void touch().catch(() => {}), touchMilliseconds).unref()
  let isReleased = false
  return {
    release() {
      // By the time of a second call, the descriptor's number may belong to another file.
      if (isReleased) return
      isReleased = true
      clearInterval(touching)
      lock.release()
      closeSync(descriptor)
    },
  }
}

/** Takes the lock file, unless its owner is running here, or is elsewhere and still updates the file. */
async function takeUntouchedLock(file: string, signal?: AbortSignal): Promise<FolderLock> {
  const modifiedAt = (): number | undefined => statSync(file, { throwIfNoEntry: false })?.mtimeMs
  const [found, foundAt] = [readOwner(file), modifiedAt()]
  if (found !== undefined && isElsewhere(parseOwner(found)))
    await waitUntil(() => modifiedAt() !== foundAt || signal?.aborted === true, untouchedMillisecondsMax)
  signal?.throwIfAborted()
  return takeLock(file, (held) => {
    if (isElsewhere(parseOwner(held)) && (held !== found || modifiedAt() !== foundAt)) throw inUseElsewhere(file)
  })
}

function inUseElsewhere(file: string): ServerError {
  return new ServerError(
    'data_folder_in_use',
    `the data folder is in use by a process in another container or on another machine (${file}): stop it first, or use another folder`,
  )
}

/** A lock file that does not say where it was written counts as written here. */
function parseOwner(held: string): Owner {
  const [identity = '', boot = bootId(), namespace = pidNamespace()] = held.replace('\n', '').split('\t')
  const [pid, ...started] = identity.split(' ')
  return { pid: Number(pid), started: started.join(' '), boot, namespace }
}

/** @throws ServerError `data_folder_in_use` if this process can see that the owner is running */
function refuseRunningOwner(file: string, { pid, started, boot }: Owner): void {
  const isOtherBoot = boot !== '' && bootId() !== '' && boot !== bootId()
  if (isOtherBoot || !isAlive(pid) || startedAt(pid) !== started) return
  throw new ServerError('data_folder_in_use', `the data folder is in use by process ${pid} (${file}): stop it first, or use another folder`)
}

/** Whether a lock file was written in another container, on another machine, or before a reboot. */
function isElsewhere({ boot, namespace }: Owner): boolean {
  return boot !== bootId() || namespace !== pidNamespace()
}

/**
 * Like `lockFolder`, but waits while another process holds the lock. If the lock is still held after `millisecondsMax`,
 * rejects with `data_folder_in_use`.
 */
export async function waitForLock(file: string, millisecondsMax: number, signal?: AbortSignal): Promise<FolderLock> {
  for (const deadline = performance.now() + millisecondsMax; ; await sleep(20)) {
    signal?.throwIfAborted()
    try {
      return lockFolder(file)
    } catch (error) {
      if (!isInUse(error) || performance.now() >= deadline) throw error
    }
  }
}

export function isInUse(error: unknown): error is ServerError {
  return error instanceof ServerError && error.code === 'data_folder_in_use'
}

/**
 * Removes the lock file if it still names the dead owner. Checking and removing are two steps, so they need a lock of
 * their own. Otherwise, another process could take the lock between the two steps, and this call would remove that
 * valid lock.
 */
function removeStaleLock(file: string, held: string): void {
  const takeover = lockFolder(`${file}.takeover`)
  try {
    if (readOwner(file) === held) rmSync(file, { force: true })
  } finally {
    takeover.release()
  }
}

async function check(file: string, mine: string): Promise<void> {
  const held = await readFile(file, 'utf8').catch((error: NodeJS.ErrnoException) => (error.code === 'ENOENT' ? '' : Promise.reject(error)))
  if (held !== mine)
    throw new ServerError('data_folder_in_use', `another process has taken over ${file}: give each machine or container its own folder`)
}

function release(file: string, mine: string): void {
  try {
    if (readOwner(file) !== mine) return
  } catch {
    // Remove the file even if it cannot be read. If it stayed, the lock would count as held for as long as this process
    // runs, and even this process could not lock the folder again.
  }
  rmSync(file, { force: true })
}

/**
 * Returns undefined if the file does not exist. Any other error is thrown, because an unreadable file may belong to a
 * running process.
 */
function readOwner(file: string): string | undefined {
  try {
    return readSmallFile(file, 'remove it')
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error
    return undefined
  }
}
