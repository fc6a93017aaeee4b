/**
 * Encodes the cells in which the parts of the state machine store their state, and reads the cells back when the node
 * starts. Each value begins with a version byte, which is currently 1.
 */
import { ByteReader, ByteWriter, MalformedError, type Bytes } from '@synod/codec'
import { rebuildHint, ReadSideError, type ReadSide } from './read-side.ts'

const version = 1
/** How many cells are requested from the read side at a time. */
const pageCells = 4096

export function encodeCell(write: (writer: ByteWriter) => void): Bytes {
  const writer = new ByteWriter(128).u8(version)
  write(writer)
  return writer.finish().slice()
}

/**
 * Decodes a cell's value with `read`, which must consume everything after the version byte. If decoding fails, throws a
 * ReadSideError that names the cell.
 */
export function decodeCell<T>(key: string, value: Bytes, read: (reader: ByteReader) => T): T {
  const reader = new ByteReader(value)
  try {
    const found = reader.u8()
    if (found !== version)
      throw new ReadSideError(
        'unknown_version',
        `the read side's cell ${key} has version ${found}, but this build only knows version ${version}`,
      )
    const decoded = read(reader)
    reader.end()
    return decoded
  } catch (error) {
    if (!(error instanceof MalformedError)) throw error
    throw new ReadSideError('damaged', `the read side's cell ${key} is damaged (${error.message}): ${rebuildHint}`)
  }
}

/** Returns undefined if there is no such cell. */
export async function readCell<T>(
  readSide: Pick<ReadSide, 'cellsNamed'>,
  key: string,
  read: (reader: ByteReader) => T,
): Promise<T | undefined> {
  const value = (await readSide.cellsNamed([key]))[0]?.value ?? undefined
  return value === undefined ? undefined : decodeCell(key, value, read)
}

/** Returns the cells whose keys begin with the prefix, in the order of their keys. */
export async function* cellsWith(
  readSide: Pick<ReadSide, 'cells'>,
  prefix: string,
): AsyncGenerator<{ readonly key: string; readonly value: Bytes }, void, undefined> {
  for (let after = ''; ;) {
    const cells = await readSide.cells(prefix, after, pageCells)
    for (const { key, value } of cells) if (value !== null) yield { key, value }
    if (cells.length < pageCells) return
    after = cells.at(-1)?.key ?? after
  }
}
