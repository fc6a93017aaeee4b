import { readFileSync } from 'node:fs'
import { ServerError } from './server-error.ts'

/** Returns the text of a file. @throws ServerError `data_folder_damaged` if the path is a folder */
export function readSmallFile(file: string, advice = 'restore the file, or replace this node'): string {
  try {
    return readFileSync(file, 'utf8')
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code !== 'EISDIR') throw cause
    throw new ServerError('data_folder_damaged', `${file} is a folder, but should be a file: ${advice}`, { cause })
  }
}
