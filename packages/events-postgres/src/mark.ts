import { ReadSideError, type ReadSideMark } from '@synod/events'
import type { ClientBase, Pool } from 'pg'
import { damaged } from './row.ts'

/**
 * The mark records the last slot that was flushed to the read side. The mark's row also contains a boot number, which
 * identifies the process that owns the read side. Outside a restoration, only this row and the cells are ever updated.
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

export async function readMark(client: ClientBase, schema: string): Promise<OwnedMark> {
  const { rows } = await client.query<MarkColumns>(`select ${markColumns} from "${schema}".mark`)
  return markOf(rows[0])
}

/**
 * Compares the stored mark with the one that this process wrote last. Throws a ReadSideError `fenced` if another
 * process has taken over the read side, or `flushes_lost` if the stored mark is older. Flushes are not synced, so
 * Postgres may lose the most recent ones if it crashes while this process keeps running.
 */
export function checkMark(schema: string, found: OwnedMark, last: OwnedMark): void {
  if (found.boot > last.boot)
    throw new ReadSideError(
      'fenced',
      `the read side in schema ${schema} was opened by another process; start this node again, and make sure that no other node uses this database`,
    )
  if (found.boot < last.boot || found.mark.slot < last.mark.slot)
    throw new ReadSideError(
      'flushes_lost',
      `the read side in schema ${schema} is at slot ${found.mark.slot}, but was left at slot ${last.mark.slot}: Postgres has lost what it had not synced; restart this node, and it will rebuild the missing part from its log`,
    )
}

/** Records the first node that uses the read side. Throws a ReadSideError `other_node` for any other node. */
export async function claim(pool: Pool, schema: string, node: string): Promise<void> {
  await pool.query(`update "${schema}".mark set node = $1 where node is null`, [node])
  const { rows } = await pool.query<{ node: string }>(`select node from "${schema}".mark where node <> $1`, [node])
  if (rows[0] !== undefined)
    throw new ReadSideError(
      'other_node',
      `the read side in schema ${schema} belongs to ${rows[0].node}, but this is ${node}: give this node its own database in "readSide". Drop the schema only if the other node is gone for good`,
    )
}
