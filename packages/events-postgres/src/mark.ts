import { ReadSideError, type ReadSideMark } from '@synod/events'
import type { ClientBase } from 'pg'
import { damaged } from './row.ts'

/**
 * The mark records the last slot that was flushed to the read side. The mark's row also contains a boot number, which
 * identifies the process that owns the read side. Only this row and the cells are ever updated.
 */
export interface OwnedMark {
  readonly boot: number
  readonly mark: ReadSideMark
}

interface MarkColumns {
  readonly boot: string
  readonly slot: string
  readonly position: string
  readonly streams: string
}

export const markColumns = 'boot, slot, position, streams'

export function markOf(row: MarkColumns | undefined): OwnedMark {
  if (row === undefined) throw damaged('its mark is missing')
  const { boot, slot, position, streams } = row
  return { boot: Number(boot), mark: { slot: Number(slot), position: Number(position), streams: Number(streams) } }
}

export function isSameMark(left: ReadSideMark, right: ReadSideMark): boolean {
  return left.slot === right.slot && left.position === right.position && left.streams === right.streams
}

/**
 * Throws a ReadSideError `fenced` if the stored mark is behind this process's last flush, or if another process has
 * taken over the read side. Every new connection runs this check first. Flushes are not synced, so Postgres may lose
 * the most recent ones if it crashes while this process keeps running.
 */
export async function checkMark(client: ClientBase, schema: string, expected: OwnedMark): Promise<void> {
  const { rows } = await client.query<MarkColumns>(`select ${markColumns} from "${schema}".mark`)
  const { boot, mark } = markOf(rows[0])
  if (boot === expected.boot && mark.slot >= expected.mark.slot) return
  throw fenced(schema, { boot, mark }, expected)
}

export function fenced(schema: string, found: OwnedMark, expected: OwnedMark): ReadSideError {
  const why =
    found.boot === expected.boot
      ? `is at slot ${found.mark.slot}, but was left at slot ${expected.mark.slot}: Postgres has lost what it had not synced`
      : `was opened by another process`
  return new ReadSideError(
    'fenced',
    `the read side in schema ${schema} ${why}; start this node again, and make sure that no other node uses this database`,
  )
}
