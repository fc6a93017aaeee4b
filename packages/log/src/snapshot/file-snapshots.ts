/**
 * Snapshots of a state machine whose state is one file, such as a database. A copy of the file is split into pages of
 * equal size, which the restoring node joins again.
 */
import { open, readdir, rename, rm, type FileHandle } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import type { Bytes } from '@synod/codec'
import { makeFolder, syncFolder } from '@synod/durable-files'
import type { Slot } from '../slot.ts'
import type { MachineRestoration, MachineSnapshots } from './machine-snapshots.ts'
import { hasHash, type PageDigest } from './manifest.ts'
import { SnapshotError } from './snapshot-error.ts'

export interface FileSnapshotsOptions {
  /**
   * The file with the state. Copies and incomplete restorations are kept next to it. If a crash leaves a copy behind,
   * the next copy removes it. An incomplete restoration is continued if the next restoration is of the same snapshot.
   * Otherwise, it is removed.
   */
  readonly file: string
  /**
   * Copies the flushed state into a new file at this path, and resolves with the last slot that the copy includes.
   * Meanwhile, the machine may continue to apply commands.
   */
  readonly copy: (to: string) => Promise<Slot>
  /**
   * Called before a restored file replaces the current one, while the machine is closed. Must remove everything else
   * that belongs to the current file, such as the write-ahead log of a database.
   */
  readonly discard?: () => Promise<void>
  /** The size of a page. Default 1 MiB. */
  readonly pageBytes?: number
}

const headerBytes = 5
const version = 1

export function fileSnapshots(options: FileSnapshotsOptions): MachineSnapshots {
  const { file, copy, pageBytes = 1024 * 1024 } = options
  const copied = `${file}.copy`
  return {
    async take(onPage) {
      await rm(copied, { force: true })
      let handle: FileHandle | undefined
      const release = async (): Promise<void> => {
        await handle?.close()
        await rm(copied, { force: true })
      }
      const page = (pageNumber: number): Promise<Bytes> => readPage(handle!, pageNumber, pageBytes)
      try {
        const slot = await copy(copied)
        handle = await open(copied)
        const { size } = await handle.stat()
        for (let pageNumber = 0; pageNumber * pageBytes < size; pageNumber++) await onPage(await page(pageNumber))
        return { slot, header: encodeHeader(pageBytes), page, release }
      } catch (error) {
        await release().catch(() => {}) // the first error is more useful
        throw error
      }
    },
    checkHeader: decodeHeader,
    restore: async (name, header, digests = []) => restoreFile(options, name, decodeHeader(header), digests),
  }
}

async function restoreFile(
  { file, discard }: FileSnapshotsOptions,
  name: string,
  pageBytes: number,
  digests: readonly PageDigest[],
): Promise<MachineRestoration> {
  const folder = `${file}.restoring`
  await makeFolder(folder)
  for (const other of await readdir(folder)) if (other !== name) await rm(join(folder, other))
  const path = join(folder, name)
  const handle = await open(path, 'a+')
  let pages = 0
  try {
    const { size } = await handle.stat()
    // Keep the pages up to the first one that is incomplete, damaged or unreadable. The rest are fetched again.
    for (const digest of digests) {
      const page = await readPage(handle, pages, pageBytes).catch(() => undefined)
      if (page === undefined || !hasHash(page, digest)) break
      pages++
    }
    await handle.truncate(Math.min(size, pages * pageBytes))
    // A killed process may have written the last page without syncing it.
    await handle.datasync()
  } catch (error) {
    // Node throws an uncaught exception if a handle is still open when it is garbage collected.
    await handle.close()
    throw error
  }
  const finish = async (): Promise<void> => {
    await handle.close()
    await discard?.()
    await rename(path, file)
    await rm(folder, { recursive: true })
    await syncFolder(dirname(file))
  }
  let finished: Promise<void> | undefined
  return {
    pages,
    async add(page) {
      await handle.appendFile(page)
      await handle.datasync()
    },
    finish: () => (finished ??= finish()),
    close: () => handle.close(),
  }
}

async function readPage(handle: FileHandle, pageNumber: number, pageBytes: number): Promise<Bytes> {
  const page = new Uint8Array(pageBytes)
  let length = 0
  // A read may return fewer bytes than the file has, for example if it runs into a bad sector. Only a read that returns
  // nothing marks the end of the file.
  while (length < pageBytes) {
    const { bytesRead } = await handle.read(page, length, pageBytes - length, pageNumber * pageBytes + length)
    if (bytesRead === 0) break
    length += bytesRead
  }
  if (length === 0) throw new RangeError(`the snapshot file has no page ${pageNumber}`)
  return page.subarray(0, length)
}

/** Encodes the snapshot header: version u8 · page size u32. */
function encodeHeader(pageBytes: number): Bytes {
  const header = Buffer.alloc(headerBytes)
  header.writeUInt8(version)
  header.writeUInt32BE(pageBytes, 1)
  return header
}

function decodeHeader(header: Bytes): number {
  const bytes = Buffer.from(header)
  if (bytes.length !== headerBytes || bytes[0] !== version)
    throw new SnapshotError('unknown_version', 'this build cannot read the pages of the snapshot: run the same build on all nodes')
  return bytes.readUInt32BE(1)
}
