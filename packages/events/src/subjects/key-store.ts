/** Where a node keeps the keys of subjects on disk: small files, separate from the log and its database. */
import { hash } from 'node:crypto'
import { closeSync, openSync, readSync } from 'node:fs'
import { open, readdir, readFile, rename, rm } from 'node:fs/promises'
import { join } from 'node:path'
import type { Bytes } from '@synod/codec'
import { makeFolder, syncFolder } from '@synod/durable-files'
import { StoreError } from '@synod/log'

/**
 * A sequence of bytes that is either in memory or on disk. If it is on disk, `subarray` reads only the requested range.
 * A Uint8Array satisfies this interface.
 */
export interface SavedKeys {
  readonly length: number
  subarray(from?: number, to?: number): Bytes
}

export interface KeyStore {
  /** Returns all saved contents by name, skipping any that are damaged. */
  load(): Promise<ReadonlyMap<string, SavedKeys>>
  /**
   * Saves the content durably and atomically, and destroys the previous content. Names consist of letters, digits and
   * `-`. The returned object can be read until the next call for the same name.
   */
  save(name: string, content: Bytes): Promise<SavedKeys>
  /** Removes the name and destroys its content. */
  remove(name: string): Promise<void>
}

const hashBytes = 32
const ending = '.keys'

/**
 * Returns a key store that keeps its files in `folder`. The caller must ensure that only one process uses the folder.
 * If the disk fails, the methods reject with a StoreError.
 */
export function keyFolder(folder: string): KeyStore {
  const pathOf = (name: string): string => join(folder, name + ending)
  let isMade = false
  async function makeOnce(): Promise<void> {
    if (!isMade) await makeFolder(folder, 0o700)
    isMade = true
  }
  const destroy = (path: string): Promise<void> => replace(path, () => rm(path, { force: true }), folder)
  const files: KeyStore = {
    async load() {
      await makeOnce()
      const contents = new Map<string, SavedKeys>()
      for (const file of await readdir(folder)) {
        // A crash may have left an incomplete file.
        if (!file.endsWith(ending)) await destroy(join(folder, file))
        else {
          const bytes = await readFile(join(folder, file))
          const content = bytes.subarray(hashBytes)
          if (hash('sha256', content, 'buffer').equals(bytes.subarray(0, hashBytes)))
            contents.set(file.slice(0, -ending.length), contentOf(join(folder, file), content.length))
        }
      }
      return contents
    },
    async save(name, content) {
      await makeOnce()
      const [path, next] = [pathOf(name), join(folder, `${name}.new`)]
      await using file = await open(next, 'w', 0o600)
      await file.writeFile(Buffer.concat([hash('sha256', content, 'buffer'), content]))
      await file.datasync()
      await replace(path, () => rename(next, path), folder)
      return contentOf(path, content.length)
    },
    remove: (name) => destroy(pathOf(name)),
  }
  const fail = (cause: NodeJS.ErrnoException): never => {
    const isFull = cause.code === 'ENOSPC' || cause.code === 'EDQUOT'
    const advice = isFull ? 'free some space' : 'check the folder and its disk'
    const message = `the keys for personal data in ${folder} cannot be used: ${advice} (${cause.message})`
    throw new StoreError(isFull ? 'disk_full' : 'unavailable', message, { cause })
  }
  return {
    load: () => files.load().catch(fail),
    save: (name, content) => files.save(name, content).catch(fail),
    remove: (name) => files.remove(name).catch(fail),
  }
}

/**
 * Gives access to a file's content, skipping the hash at its start. Reading is synchronous, because keys are needed
 * while commands are applied.
 */
function contentOf(path: string, length: number): SavedKeys {
  return {
    length,
    subarray(from = 0, to = length) {
      const bytes = Buffer.alloc(to - from)
      const file = openSync(path, 'r')
      try {
        if (readSync(file, bytes, 0, bytes.length, hashBytes + from) < bytes.length) throw new Error(`${path} is too short`)
      } finally {
        closeSync(file)
      }
      return bytes
    },
  }
}

/**
 * Calls `change`, which replaces or deletes the file at `path`. Then overwrites the old, unlinked file with zeros, so
 * that its content does not stay on the disk.
 */
async function replace(path: string, change: () => Promise<void>, folder: string): Promise<void> {
  await using previous = await open(path, 'r+').catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return undefined
    throw error
  })
  await change()
  await syncFolder(folder)
  if (previous === undefined) return
  await previous.writeFile(Buffer.alloc((await previous.stat()).size))
  await previous.datasync()
}

/** Keeps keys in memory, for tests. */
export function memoryKeyStore(contents = new Map<string, Bytes>()): KeyStore {
  return {
    load: () => Promise.resolve(new Map(contents)),
    async save(name, content) {
      const saved = Uint8Array.from(content)
      contents.set(name, saved)
      return saved
    },
    remove: async (name) => void contents.delete(name),
  }
}
