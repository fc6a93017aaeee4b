import { renameSync, statSync } from 'node:fs'

const logBytesMax = 16 * 1024 * 1024

/** Renames a log file to `<file>.1` if it is larger than 16 MiB. Call it before starting the process that writes it. */
export function rotateLog(file: string): void {
  if ((statSync(file, { throwIfNoEntry: false })?.size ?? 0) > logBytesMax) renameSync(file, `${file}.1`)
}
