/** The fence row says which boot owns the store, and which write was the last one (fenced-writer.ts). */
import { StoreError } from '@synod/log'
import { fencedError } from '@synod/log/store-parts'
import type { ClientBase } from 'pg'
import { lostRowsError } from './row-counts.ts'

interface Fence {
  readonly boot: number
  /** The number of the last write. */
  readonly sequence: number
  /** See `parseRowCounts`. */
  readonly rowCounts: string | null
}

type Lock = 'update' | 'key share'

/** Throws a StoreError `damaged` if the row is missing. */
export async function readFence(client: ClientBase, schema: string, lock?: Lock): Promise<Fence> {
  const { rows } = await client.query<{ boot: string; write_sequence: string; row_counts: string | null }>(
    `select boot, write_sequence, row_counts from "${schema}".fence${lock === undefined ? '' : ` for ${lock}`}`,
  )
  const [row] = rows
  if (row === undefined) throw lostRowsError(schema, 'fence')
  return { boot: Number(row.boot), sequence: Number(row.write_sequence), rowCounts: row.row_counts }
}

/**
 * Throws a StoreError unless this boot owns the store: `fenced` if a later boot does, and `damaged` if an earlier one
 * does. Returns the number of the last write.
 */
export async function requireBoot(client: ClientBase, schema: string, boot: number, lock?: Lock): Promise<number> {
  const fence = await readFence(client, schema, lock)
  if (fence.boot < boot) throw setBackError(`boot ${boot}, but now reports boot ${fence.boot}`)
  if (fence.boot !== boot) throw fencedError(boot, fence.boot)
  return fence.sequence
}

/**
 * Begins a transaction whose commit is durable, and locks the fence row. Returns and throws like `requireBoot`.
 *
 * The caller must commit the transaction, even if it is retrying and finds that an earlier attempt has already made its
 * changes. If that attempt was terminated while it waited for a synchronous standby, its changes are visible, but the
 * standby may lack them. Locking the row writes WAL, so the commit waits until the standby has caught up.
 */
export async function beginOwned(client: ClientBase, schema: string, boot: number, lock: Lock): Promise<number> {
  await client.query(`begin; select set_config('synchronous_commit', 'on', true)`)
  return requireBoot(client, schema, boot, lock)
}

export function setBackError(what: string): StoreError {
  return new StoreError(
    'damaged',
    `Postgres acknowledged ${what}: it has lost data, or was restored; restart this node if it has a journal, and otherwise replace it`,
  )
}
