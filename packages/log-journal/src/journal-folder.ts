/**
 * The folder of a node's journal. It contains the segments, spare files for new segments, and a mark that identifies
 * the process that owns the folder. If two processes used the same folder, each would acknowledge writes that the other
 * never sees. So a process acknowledges a write only if its mark is still in the folder after the write. A new owner
 * replaces the mark before it reads the segments. The old owner cannot acknowledge any later write, so the new owner
 * finds every write that was ever acknowledged.
 */
import { randomBytes } from 'node:crypto'
import { closeSync, constants, fsyncSync, openSync, readdirSync, renameSync, rmSync, statSync, writeSync } from 'node:fs'
import { open } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { isMissing, readAt, readFully, syncFolder, temporaryEnding } from '@synod/durable-files'
import { journalError } from './journal-error.ts'
import { endBytes } from './journal-record.ts'
import { hasRecords, type FoundSegment } from './recover-journal.ts'
import { decodeHeader, encodeHeader, headerBytes, openSegment, saltOf, type SegmentFile, type SegmentHeader } from './segment-file.ts'

/** A segment that is open for writing. */
export interface OpenSegment {
  readonly path: string
  readonly file: SegmentFile
  /** Tells the open file apart from a copy at the same path. */
  readonly inode: number
  readonly salt: number
  readonly bytes: number
}

/** How urgently a new segment is needed: `now` if a write is waiting for it, and `never` if the journal is closing. */
export type Demand = 'later' | 'now' | 'never'

const ownerBytes = 16
/**
 * The longest pause between two chunks while a new file is being filled with zeros. If a journal write needs the
 * segment, it may have to wait out the current pause.
 */
const fillPauseMsMax = 50
const zerosAtOnce = new Uint8Array(1024 * 1024)
/** The default size of a segment. The first segment of a boot is limited to `firstBytesMax`. */
const segmentBytesDefault = 16 * 1024 * 1024
/**
 * The maximum size of the first segment of a boot. It is small, so that the node does not have to wait for a large file
 * when it starts.
 */
const firstBytesMax = 4 * 1024 * 1024
/**
 * The maximum number of spare files to keep. Each checkpoint of Postgres releases many segments at once. Reusing their
 * files saves time, because a new file must first be filled with zeros, which costs as much as writing the records.
 */
const sparesMax = 16
/** Spare files may take this share of the journal's size limit. The rest is for the segments that are still needed. */
const spareShareMax = 0.25

export class JournalFolder {
  readonly path: string
  readonly #segmentBytes: number
  readonly #open: (path: string) => SegmentFile
  readonly #mark = randomBytes(ownerBytes)
  readonly #found = Buffer.alloc(ownerBytes)
  readonly #owner: number

  /** Takes over the folder, which must exist. */
  constructor(path: string, segmentBytes = segmentBytesDefault, open: (path: string) => SegmentFile = openSegment) {
    this.path = path
    this.#segmentBytes = segmentBytes
    this.#open = open
    this.#owner = openSync(join(path, 'owner'), constants.O_RDWR | constants.O_CREAT, 0o600)
    try {
      writeSync(this.#owner, this.#mark, 0, ownerBytes, 0)
      fsyncSync(this.#owner)
      // The previous owner may have left incomplete files.
      for (const unready of filesIn(this.path, temporaryEnding)) rmSync(unready, { force: true })
    } catch (error) {
      this.close()
      throw error
    }
  }

  /** True as long as no other process has taken over the folder. */
  get isOurs(): boolean {
    readFully(this.#owner, this.#found, 0)
    return this.#found.equals(this.#mark)
  }

  /** The size of all files in the folder. */
  get bytes(): number {
    return filesIn(this.path, '').reduce((sum, path) => sum + (statSync(path, { throwIfNoEntry: false })?.size ?? 0), 0)
  }

  /**
   * Creates a segment with room for at least `recordBytes` bytes of records. Rejects if `demand` returns `never` while
   * a new file is being filled with zeros.
   */
  async begin(header: Omit<SegmentHeader, 'bytes'>, demand: () => Demand, recordBytes = 0): Promise<OpenSegment> {
    const ordinary = header.number === 1 ? Math.min(firstBytesMax, this.#segmentBytes) : this.#segmentBytes
    const bytes = Math.max(ordinary, headerBytes + recordBytes + endBytes)
    // The previous owner of the folder may still be running, and preparing segments too. A random temporary name keeps
    // the two processes from using the same file.
    const ready = join(this.path, randomBytes(6).toString('hex') + temporaryEnding)
    const path = join(this.path, `${header.boot}-${header.number}.segment`)
    let file: SegmentFile | undefined
    try {
      if (!this.#takeSpare(ready, bytes)) await fill(ready, bytes, demand)
      file = this.#open(ready)
      await file.write(encodeHeader({ ...header, bytes }), 0)
      renameSync(ready, path)
      const inode = statSync(path).ino
      await syncFolder(this.path)
      return { path, file, inode, salt: saltOf(header), bytes }
    } catch (error) {
      file?.close()
      rmSync(ready, { force: true })
      throw error
    }
  }

  /**
   * Deletes a segment that is no longer needed, or keeps its file as a spare. The file may already be gone. `bytesMax`
   * is the limit for the whole folder.
   */
  release(path: string, bytesMax: number): void {
    const isOrdinary = statSync(path, { throwIfNoEntry: false })?.size === this.#segmentBytes
    const sparesAllowed = Math.min(sparesMax, Math.floor((bytesMax * spareShareMax) / this.#segmentBytes))
    if (isOrdinary && filesIn(this.path, '.spare').length < sparesAllowed) renameSync(path, path.replace(/segment$/, 'spare'))
    else rmSync(path, { force: true })
  }

  close(): void {
    closeSync(this.#owner)
  }

  /** Renames a spare file of this size to `own`. Returns false if there is none. */
  #takeSpare(own: string, bytes: number): boolean {
    for (const spare of filesIn(this.path, '.spare')) {
      try {
        if (statSync(spare).size !== bytes) continue
        renameSync(spare, own)
        return true
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error
      }
    }
    return false
  }
}

/** Whether the folder contains a journal with records. Changes nothing. @throws StoreError */
export function hasJournalRecords(folder: string): boolean {
  try {
    return segmentsIn(folder).some(hasRecords)
  } catch (error) {
    const { code, path } = error as NodeJS.ErrnoException
    if (code === 'ENOENT' && path === folder && isMissing(folder)) return false
    throw journalError(error, folder)
  }
}

/** Returns the segments in the order in which they were begun. Leaves out files whose header is damaged. */
export function segmentsIn(folder: string): readonly FoundSegment[] {
  const segments = filesIn(folder, '.segment').flatMap((path) => {
    const header = decodeHeader(readAt(path, 0, headerBytes))
    return header === undefined ? [] : [{ path, header }]
  })
  return segments.toSorted((one, other) => one.header.boot - other.header.boot || one.header.number - other.header.number)
}

function filesIn(folder: string, ending: string): string[] {
  return readdirSync(folder)
    .filter((name) => name.endsWith(ending))
    .map((name) => join(folder, name))
}

/**
 * Fills a new file with zeros. It takes long pauses between chunks, to leave the disk free for the journal's own
 * writes. It does not pause if a write is waiting for the file.
 */
async function fill(path: string, bytes: number, demand: () => Demand): Promise<void> {
  const file = await open(path, 'w', 0o600)
  try {
    for (let done = 0; done < bytes;) {
      const begun = performance.now()
      // Count only the bytes that were actually written. On a nearly full disk, a write may be partial, and a file that
      // is too short would later count as damaged.
      const { bytesWritten } = await file.write(zerosAtOnce, 0, Math.min(zerosAtOnce.length, bytes - done), done)
      done += bytesWritten
      if (demand() === 'now') continue
      await file.datasync()
      await sleep(Math.min((performance.now() - begun) * 9, fillPauseMsMax))
      if (demand() === 'never') throw new Error('the new segment is no longer needed')
    }
    await file.sync()
  } finally {
    await file.close()
  }
}
