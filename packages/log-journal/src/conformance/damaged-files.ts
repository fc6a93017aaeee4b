/** Damages the files of a journal in the same ways as a failing disk, a file system repair or a bad copy. */
import { copyFileSync, readdirSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { recordAt } from '../journal-record.ts'
import { decodeHeader, headerBytes, saltOf } from '../segment-file.ts'

export interface Damage {
  readonly kind: 'none' | 'torn' | 'short' | 'doubled' | 'missing' | 'damaged'
  /**
   * `file` selects one of the files, and `offset` selects an offset in that file. Both are numbers from 0 (the
   * beginning) to 1 (the end). For `torn`, `file` is ignored, and `offset` selects an offset in the last record.
   */
  readonly file: number
  readonly offset: number
}

const part = fc.double({ min: 0, max: 0.999, noNaN: true })

export const damagedFiles: fc.Arbitrary<Damage> = fc.record({
  kind: fc.constantFrom('none', 'torn', 'short', 'doubled', 'missing', 'damaged'),
  file: part,
  offset: part,
})

interface Written {
  readonly path: string
  readonly bytes: Buffer
  /** The offset of each record, followed by the offset at which the last record ends. */
  readonly records: readonly number[]
  readonly boot: number
  readonly number: number
}

/**
 * Damages the journal. Returns true if the damage is limited to the last record. The function is synchronous, because
 * the store that wrote the files is still open, and could otherwise release one of them during the call.
 */
export function damageFiles(folder: string, { kind, file, offset }: Damage): boolean {
  const segments = segmentsOf(folder)
  const last = segments.findLast(({ records }) => records.length > 1)
  const chosen = segments[Math.floor(file * segments.length)]
  if (chosen === undefined || kind === 'none') return false
  const { path, bytes, records } = chosen
  if (kind === 'missing') rmSync(path)
  if (kind === 'doubled') copyFileSync(path, join(folder, `${chosen.boot}-${chosen.number + 7}.segment`))
  if (kind === 'short') truncateSync(path, Math.floor(offset * bytes.length))
  if (kind === 'torn' && last !== undefined) {
    const [begin, end] = last.records.slice(-2) as [number, number]
    writeFileSync(last.path, last.bytes.fill(0, begin + Math.floor(offset * (end - begin)), end))
    return true
  }
  if (kind !== 'damaged') return false
  const at = Math.floor(offset * (records.at(-1) ?? headerBytes))
  bytes[at] = bytes[at]! ^ 0x10
  writeFileSync(path, bytes)
  return chosen === last && at >= records.at(-2)!
}

function segmentsOf(folder: string): readonly Written[] {
  const names = readdirSync(folder).filter((name) => name.endsWith('.segment'))
  const found = names.map((name) => {
    const path = join(folder, name)
    const bytes = readFileSync(path)
    const header = decodeHeader(bytes)!
    const records = [headerBytes]
    for (let next = recordAt(bytes, headerBytes, saltOf(header)); next !== undefined; next = recordAt(bytes, next.end, saltOf(header)))
      records.push(next.end)
    return { path, bytes, records, boot: header.boot, number: header.number }
  })
  return found.toSorted((one, other) => one.boot - other.boot || one.number - other.number)
}
