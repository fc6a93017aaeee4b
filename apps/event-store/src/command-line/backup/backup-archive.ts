/** A backup as a single byte stream: a tar archive of the files that a backup folder would contain. */
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { rm, stat } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import type { Writable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import * as zlib from 'node:zlib'
import type { Bytes } from '@synod/codec'
import { backupOf, BackupFolder, pagePath, type Backup, type BackupTarget, type PageDigest } from '@synod/log/backup'
import { extract, Header, Pack, Parser, WriteEntry, zlibCodecs, type Codec } from 'tar'
import { exitCodeOfSignal, stopSignals } from '../../stop-signals.ts'
import { InputError } from '../command-errors.ts'
import { openInput } from '../terminal/input.ts'

/** The path argument that means standard input or standard output. */
export const standardStream = '-'

/** Writes a backup into an archive. The output remains open. */
export class BackupArchive implements BackupTarget {
  readonly #entries = new TransformStream<WriteEntry, WriteEntry>()
  readonly #writer = this.#entries.writable.getWriter()
  readonly #pages = new Set<string>()
  readonly #written: Promise<void>

  constructor(output: Writable) {
    this.#written = pipeline(new Pack().add(this.#entries.readable).end(), output, { end: false })
    this.#written.catch(() => {}) // `addPage`, `add` and `close` report the error
  }

  async hasPage(digest: PageDigest): Promise<boolean> {
    return this.#pages.has(pagePath(digest))
  }

  async addPage(digest: PageDigest, page: Bytes): Promise<void> {
    await this.#add(pagePath(digest), page)
    this.#pages.add(pagePath(digest))
  }

  /** Writes the manifest. It is the last file in the archive, so a truncated archive is not mistaken for a backup. */
  async add(manifest: Bytes, node: string, takenAt: Date): Promise<Backup> {
    const backup = backupOf(manifest, node, takenAt)
    await this.#add(backup.file, manifest)
    return backup
  }

  /** Resolves when everything has been written. */
  async close(): Promise<void> {
    await this.#writer.close().catch((error: unknown) => this.#fail(error))
    await this.#written
  }

  async #add(path: string, content: Bytes): Promise<void> {
    await this.#writer.write(new WriteEntry({ path, mode: 0o644, mtime: new Date() }, content)).catch((error: unknown) => this.#fail(error))
  }

  /**
   * Throws the output's own error (from `#written`) if there is one, and otherwise `error`. After the output fails,
   * `#writer` only reports that it is closed.
   */
  async #fail(error: unknown): Promise<never> {
    await this.#written
    throw error
  }
}

/**
 * Calls `use` with the backups at a path. An archive, from a file, a pipe or standard input, is first unpacked into a
 * temporary folder. The archive may be compressed.
 */
export async function withBackups<T>(path: string, use: (folder: BackupFolder) => Promise<T>): Promise<T> {
  // A path that does not exist is treated as a folder without backups.
  if (path !== standardStream && (await stat(path).catch(() => undefined))?.isDirectory() !== false) return use(new BackupFolder(path))
  if (path.endsWith('.backup') && existsSync(join(dirname(path), 'pages')))
    throw new InputError(
      `a .backup file only lists the pages of a backup: name its folder, ${dirname(path)}. To restore this backup, add --backup with the name of the file`,
    )
  // If a signal interrupts the command, delete the temporary folder, because it contains a copy of all events. Then
  // send the same signal again. The handler has been removed by then (`once`), so the second signal ends the process.
  const onSignal = (name: NodeJS.Signals): void => {
    try {
      rmSync(cwd, { recursive: true, force: true, maxRetries: 5 })
    } finally {
      process.kill(process.pid, name)
      // Exit explicitly, because PID 1 in a container ignores a signal that has no handler.
      process.exit(exitCodeOfSignal(name))
    }
  }
  for (const name of stopSignals) process.once(name, onSignal)
  const cwd = mkdtempSync(join(tmpdir(), 'synod-backup-'))
  try {
    await unpack(path, cwd)
    const folder = new BackupFolder(cwd)
    if ((await folder.backups()).length === 0)
      throw new InputError(
        'there is no complete backup in the file: was it cut off? To pack a backup folder, run `tar cf <file> -C <folder> .`',
      )
    return await use(folder)
  } finally {
    await rm(cwd, { recursive: true, force: true })
    for (const name of stopSignals) process.off(name, onSignal)
  }
}

async function unpack(path: string, cwd: string): Promise<void> {
  const noRoom = `there is no room to unpack the archive in ${tmpdir()}: free some space, or set TMPDIR to another folder`
  await extract({
    input: checkEndIfUncompressed(openInput(path).chunks),
    // `file` is left out, so that tar does not recognise Brotli by the file name. Brotli's decompressor ignores
    // anything after the first archive, so `checkEnd` would not see it.
    codecs: zlibCodecs({ ...zlib, createZstdDecompress }).map(withEndChecked),
    // By default, tar refuses a compression ratio above 1000 to 1. Large, similar events can reach that.
    maxDecompressionRatio: Infinity,
    cwd,
    strict: true,
    preserveOwner: false,
    noMtime: true,
    // GNU tar stores a file that is listed twice as a link to itself. Unpacking that link would delete the file.
    filter: (name, { type, linkpath = '' }) => type !== 'Link' || join(cwd, name) !== join(cwd, linkpath),
  }).catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'TAR_ENTRY_UNSUPPORTED')
      throw new InputError('the archive has a sparse or special file, which Synod cannot unpack: unpack it with tar, and use the folder')
    if (error.code === 'ERR_TRAILING_JUNK_AFTER_STREAM_END')
      throw new InputError(
        'there is more data after the end of the compressed archive: it is damaged or padded, or another file was appended to it. To use the backups in the first archive, unpack it with tar, and use the folder',
      )
    throw error.code === 'ENOSPC' || error.code === 'EDQUOT' ? new InputError(noRoom) : error
  })
}

/** By default, the decompressor silently ignores data in another format that follows the last frame. */
function createZstdDecompress(options?: zlib.ZstdOptions): zlib.ZstdDecompress {
  return zlib.createZstdDecompress({ ...options, rejectGarbageAfterEnd: true })
}

const blockBytes = 512
/** An archive ends with two blocks of zeros. By default, tar then pads it to a multiple of 20 blocks. */
const endBytesMax = (2 + 19) * blockBytes

/** Applies `checkEnd` to an uncompressed archive. A compressed one is checked by its codec (`withEndChecked`). */
async function* checkEndIfUncompressed(chunks: AsyncIterable<Bytes>): AsyncIterable<Bytes> {
  await using rest = chunks[Symbol.asyncIterator]() as AsyncGenerator<Bytes>
  let head = Buffer.alloc(0)
  for (let next; head.length < blockBytes && (next = await rest.next()).done !== true;) head = Buffer.concat([head, next.value])
  const all = (async function* () {
    yield head
    yield* rest
  })()
  yield* head.length >= blockBytes && new Header(head).cksumValid ? checkEnd(all) : all
}

function withEndChecked(codec: Codec): Codec {
  return {
    ...codec,
    decompress() {
      const { readable, writable } = codec.decompress()
      return { readable: ReadableStream.from(checkEnd(readable)), writable }
    },
  }
}

/**
 * Passes an archive on, and throws unless its last file is followed only by the usual zeros. Without this check, tar
 * would silently stop at the first block of zeros, or where the archive was cut off between two files. An older backup
 * from the part that tar did read would then be mistaken for the newest one.
 */
async function* checkEnd(chunks: AsyncIterable<Bytes>): AsyncIterable<Bytes> {
  const parser = new Parser({ strict: true })
  // The chunk with the end of the archive is held back until the check is done, because tar reads nothing after it.
  let last: Bytes | undefined
  let length = 0
  for await (const chunk of chunks) {
    parser.push(chunk)
    for (let event; (event = parser.next()) !== undefined;) if (event.type === 'end') last = chunk
    if (last === undefined) yield chunk
    else if (chunk.subarray(Math.max(0, parser.offset - length)).some((byte) => byte !== 0))
      throw new InputError(
        'there is more data after the end of the archive: it is damaged, or several archives were written into one file. Unpack it with "tar --ignore-zeros", and use the folder',
      )
    length += chunk.length
  }
  if (last === undefined) throw new InputError('the archive is incomplete: was it cut off?')
  if (length - parser.offset > endBytesMax)
    throw new InputError(
      'the archive ends with more zeros than usual, so its newest backups may have been overwritten. To use the backups that it still has, unpack it with tar, and use the folder',
    )
  yield last
}
