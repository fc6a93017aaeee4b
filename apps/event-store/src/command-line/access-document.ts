import { chmodSync, chownSync, readFileSync, renameSync, rmSync, statSync } from 'node:fs'
import { open } from 'node:fs/promises'
import { dirname, resolve } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { lockFolder, ServerError } from '@synod/local-servers'
import { syncFolder } from '@synod/log/durable-files'
import type { z } from 'zod'
import { ConfigError } from '../config/config-error.ts'
import { readClusterConfig } from '../config/read-node-config.ts'
import { checkAccessFile } from '../node/access/access-file.ts'
import type { rightsShape } from '../node/access/rights.ts'
import { InputError } from './command-errors.ts'

/** The access file's entry for one name. Keys that the commands do not know are preserved. */
export type Entry = { tokens?: readonly string[] } & {
  -readonly [right in keyof z.input<typeof rightsShape>]: z.input<typeof rightsShape>[right]
}

const usualName = 'access.json'
const lockWaitMillisecondsMax = 10_000

/** The access file, which says who may do what, in the form in which the commands edit it. */
export class AccessDocument {
  readonly path: string
  readonly usualName = usualName
  /** Whether the node's config refers to this access file. */
  readonly isUsed: boolean
  /** Whether the file did not exist before. */
  readonly isNew: boolean
  /** The other members of the cluster, which need the same file. */
  readonly others: readonly string[]
  readonly names: Record<string, Entry>
  readonly #content: Readonly<Record<string, unknown>>

  private constructor(path: string, isUsed: boolean, others: readonly string[]) {
    this.path = path
    this.isUsed = isUsed
    this.others = others
    const content = read(path)
    this.isNew = content === undefined
    this.#content = content ?? {}
    // The object has no prototype, because a name in the file may clash with a built-in method such as `toString`.
    this.names = Object.assign(Object.create(null) as Record<string, Entry>, this.#content.names)
  }

  /** Opens the access file for a config, or begins a new one if there is none. @throws ConfigError */
  static of(configFile: string): AccessDocument {
    const { access, id, peers } = readClusterConfig(configFile, { environment: process.env })
    const path = resolve(dirname(configFile), access ?? usualName)
    return new AccessDocument(
      path,
      access !== undefined,
      Object.keys(peers).filter((peer) => peer !== id),
    )
  }

  /**
   * Replaces the file durably, and atomically because nodes may be reading it. The file keeps its owner, its group and
   * the group's read permission, so that the nodes can still read it.
   * @throws ConfigError if a node could not use the new content. The file is then left unchanged.
   */
  async save(): Promise<void> {
    const next = `${this.path}.new`
    // Remove any leftover file with this name, because its permissions could be too broad.
    rmSync(next, { force: true })
    try {
      const text = JSON.stringify({ ...this.#content, names: this.names }, undefined, 2)
      await using file = await open(next, 'wx', 0o600)
      await file.writeFile(`${text}\n`)
      checkAccessFile(next)
      const former = statSync(this.path, { throwIfNoEntry: false })
      if (former !== undefined) {
        const { uid, gid } = statSync(next)
        if (former.uid !== uid || former.gid !== gid) chownSync(next, former.uid, former.gid)
        chmodSync(next, 0o600 | (former.mode & 0o040))
      }
      await file.sync()
      renameSync(next, this.path)
    } catch (error) {
      rmSync(next, { force: true })
      throw error
    }
    await syncFolder(dirname(this.path))
  }
}

/**
 * Waits until no other command is changing the access file at `path`, and locks the file. Without the lock, one command
 * could overwrite the change of another one, and bring back a revoked token.
 */
export async function lockAccessFile(path: string): Promise<Disposable> {
  for (const deadline = performance.now() + lockWaitMillisecondsMax; performance.now() < deadline; await sleep(20)) {
    try {
      const lock = lockFolder(`${path}.lock`)
      return { [Symbol.dispose]: () => lock.release() }
    } catch (error) {
      if (!(error instanceof ServerError)) throw error
    }
  }
  throw new InputError(`another command is changing ${path}: try again when it has ended. Its process id is in ${path}.lock`)
}

function read(path: string): Readonly<Record<string, unknown>> | undefined {
  let text: string
  try {
    text = readFileSync(path, 'utf8')
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException
    if (code === 'ENOENT') return undefined
    throw new ConfigError('config_unreadable', `${path} cannot be read (${code}): run this command as the owner of the file`, { cause })
  }
  // Report an invalid file with the same error that a node would give.
  checkAccessFile(path)
  return JSON.parse(text) as Readonly<Record<string, unknown>>
}
