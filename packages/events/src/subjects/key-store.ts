/** Where a node keeps the keys of subjects on disk: small files, separate from the log and its database. */
import { hash } from 'node:crypto'
import { open, readdir, readFile, rename, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { crc32 } from 'node:zlib'
import type { Bytes } from '@synod/codec'
import { makeFolder, readAt, syncFolder, temporaryEnding } from '@synod/durable-files'
import { StoreError } from '@synod/log'

/**
 * A sequence of bytes that is either in memory or on disk. If it is on disk, `subarray` reads only the requested range.
 * A Uint8Array satisfies this interface.
 */
export interface SavedKeys {
  readonly length: number
  /** @throws StoreError `damaged` if the bytes on disk are no longer those that were saved */
  subarray(from?: number, to?: number): Bytes
}

export interface KeyStore {
  /** Returns the content of every intact file, by name. Calls `onDamaged` with the path of each damaged file. */
  load(onDamaged?: (path: string) => void): Promise<ReadonlyMap<string, SavedKeys>>
  /**
   * Saves the content durably and atomically, and destroys the previous content. Names consist of letters, digits and
   * `-`. The returned object can be read until the next call for the same name.
   */
  save(name: string, content: Bytes): Promise<SavedKeys>
  /** Removes the name and destroys its content. */
  remove(name: string): Promise<void>
}

const hashBytes = 32
const blockBytes = 4096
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
    async load(onDamaged) {
      await makeOnce()
      const contents = new Map<string, SavedKeys>()
      for (const file of await readdir(folder)) {
        // A crash may have left an incomplete file.
        if (file.endsWith(temporaryEnding)) await destroy(join(folder, file))
        else if (file.endsWith(ending)) {
          const bytes = await readFile(join(folder, file)).catch((error: unknown) => {
            if (isUnreadable(error)) return Buffer.alloc(0)
            throw error
          })
          const content = bytes.subarray(hashBytes)
          if (hash('sha256', content, 'buffer').equals(bytes.subarray(0, hashBytes)))
            contents.set(file.slice(0, -ending.length), contentOf(join(folder, file), content))
          else onDamaged?.(join(folder, file))
        } else if (file.includes(ending)) throw strayKeyFile(file)
      }
      return contents
    },
    async save(name, content) {
      await makeOnce()
      const [path, next] = [pathOf(name), join(folder, name + temporaryEnding)]
      await using file = await open(next, 'w', 0o600)
      await file.writeFile(Buffer.concat([hash('sha256', content, 'buffer'), content]))
      await file.datasync()
      await replace(path, () => rename(next, path), folder)
      return contentOf(path, content)
    },
    remove: (name) => destroy(pathOf(name)),
  }
  const fail = (cause: NodeJS.ErrnoException): never => {
    if (cause instanceof StoreError) throw cause
    const isFull = cause.code === 'ENOSPC' || cause.code === 'EDQUOT'
    const advice = isFull ? 'free some space' : 'check the folder and its disk'
    const message = `the keys for personal data in ${folder} cannot be used: ${advice} (${cause.message})`
    throw new StoreError(isFull ? 'disk_full' : 'unavailable', message, { cause })
  }
  return {
    load: (onDamaged) => files.load(onDamaged).catch(fail),
    save: (name, content) => files.save(name, content).catch(fail),
    remove: (name) => files.remove(name).catch(fail),
  }
}

/**
 * The error for a copy of a key file, such as `…-0 copy.keys` or `…-0.keys.bak`. The copy would still contain a
 * subject's key after the subject is forgotten.
 */
export function strayKeyFile(file: string): StoreError {
  return new StoreError(
    'unsafe_settings',
    `the folder with the keys for personal data has the file "${file}", which this node did not create: move it out of the folder, and delete it once the node can read personal data, because it would keep the keys of forgotten subjects`,
  )
}

/**
 * Gives access to a file's content, skipping the hash at its start. Reading is synchronous, because keys are needed
 * while commands are applied. Each block that is read is compared with a checksum in memory. Without that check, a
 * damaged key could look forgotten. The next append for its subject would then renew the key, which destroys the intact
 * copies on all other nodes.
 */
function contentOf(path: string, content: Bytes): SavedKeys {
  const { length } = content
  const checksums = checksumsOf(content)
  return {
    length,
    subarray(from = 0, to = length) {
      const firstBlock = Math.floor(from / blockBytes)
      const start = firstBlock * blockBytes
      const blocks = readRange(path, hashBytes + start, Math.min(length, Math.ceil(to / blockBytes) * blockBytes) - start)
      if (checksumsOf(blocks).some((checksum, at) => checksum !== checksums[firstBlock + at])) throw damaged(path, 'a checksum is wrong')
      return blocks.subarray(from - start, to - start)
    },
  }
}

function checksumsOf(bytes: Bytes): readonly number[] {
  return Array.from({ length: Math.ceil(bytes.length / blockBytes) }, (_, at) =>
    crc32(bytes.subarray(at * blockBytes, (at + 1) * blockBytes)),
  )
}

/** If the file is too short, the result ends with zeros. */
function readRange(path: string, offset: number, length: number): Bytes {
  try {
    return readAt(path, offset, length)
  } catch (error) {
    throw isUnreadable(error) ? damaged(path, error.message) : error
  }
}

/** True if the file is gone, or if the disk or the file system has found damage in it. */
function isUnreadable(error: unknown): error is Error {
  const { code } = error as NodeJS.ErrnoException
  return code === 'ENOENT' || code === 'EISDIR' || code === 'EIO'
}

function damaged(path: string, why: string): StoreError {
  const advice = 'check the disk. If another node has intact keys, restart this node to fetch them (docs/personal-data.md)'
  return new StoreError('damaged', `the keys for personal data in ${path} are damaged (${why}): ${advice}`)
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
