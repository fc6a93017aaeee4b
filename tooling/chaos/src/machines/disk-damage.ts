/** Damages the files of a machine. Its node and its Postgres must both be stopped. */
import { closeSync, existsSync, openSync, readdirSync, readFileSync, rmSync, statSync, writeSync } from 'node:fs'
import { join } from 'node:path'
import { run } from './run-program.ts'

const data = ['postgres', 'journal']

/** The end of the write-ahead log of Postgres, where the next record will be written. */
export interface WalEnd {
  readonly file: string
  readonly offset: number
}

/**
 * Overwrites 64 bytes shortly before the end of the write-ahead log. Postgres then loses its last transactions, but
 * starts without reporting an error.
 */
export function damageWal(folder: string, { file, offset }: WalEnd): void {
  overwrite(join(folder, 'postgres', 'pg_wal', file), Math.max(0, offset - 512), 64)
}

/**
 * Overwrites 16 bytes of the newest journal file. `at` is the relative offset in the written data, from 0 (the
 * beginning) to 1 (the end).
 */
export function damageJournal(folder: string, at: number): void {
  const segments = readdirSync(join(folder, 'journal')).filter((name) => name.endsWith('.segment'))
  const paths = segments.map((name) => join(folder, 'journal', name))
  const [newest] = paths.toSorted((one, other) => statSync(other).mtimeMs - statSync(one).mtimeMs)
  if (newest === undefined) return
  const written = readFileSync(newest).findLastIndex((byte) => byte !== 0)
  overwrite(newest, Math.floor(at * Math.max(0, written - 16)), 16)
}

/** Copies everything that the node has stored. */
export async function copyData(folder: string): Promise<void> {
  await run('rm', '-rf', join(folder, 'copy'))
  await run('mkdir', join(folder, 'copy'))
  await run('cp', '-a', ...data.map((name) => join(folder, name)), join(folder, 'copy'))
}

/**
 * Replaces all of the node's data with the copy made by `copyData`, as if an old backup of the machine had been
 * restored.
 */
export async function setBack(folder: string): Promise<void> {
  wipe(folder)
  for (const name of data) if (existsSync(join(folder, 'copy', name))) await run('mv', join(folder, 'copy', name), folder)
}

/** Deletes everything that the node has stored. */
export function wipe(folder: string): void {
  for (const name of data) rmSync(join(folder, name), { recursive: true, force: true })
}

function overwrite(path: string, offset: number, bytes: number): void {
  const file = openSync(path, 'r+')
  writeSync(file, Buffer.alloc(bytes, 0xa5), 0, bytes, offset)
  closeSync(file)
}
