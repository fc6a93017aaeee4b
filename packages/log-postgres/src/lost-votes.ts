/**
 * Handles the loss of this node's votes, that is, the slots that it has accepted but that are not decided yet. If these
 * slots cannot be read when the store is opened, the store continues without them. `open` then tells the node that the
 * store was set back, and the node records a new incarnation with its first write. Until that write has happened, every
 * `open` reports the loss again.
 */
import { type Epoch, type Index, type StoredSlot, StoreError } from '@synod/log'
import type { ClientBase } from 'pg'
import { metaChecksum } from './checksum.ts'
import type { PieceDirectory } from './piece-directory.ts'
import { replaceTable, salvagePiece } from './salvage-piece.ts'

/**
 * When votes are lost, the current write sequence number is saved under this metadata key, in epoch 0. Users of the
 * store do not see this key.
 */
export const lostKey = 'lost_votes'

/**
 * Reads the slots that are not decided. If some are damaged, deletes those and records the loss. No write can run
 * concurrently, because the caller has locked the fence row in another transaction.
 */
export async function readUndecided(
  client: ClientBase,
  schema: string,
  directory: PieceDirectory,
  epoch: Epoch,
  from: Index,
  read: (from: Index, to: Index) => Promise<StoredSlot[]>,
): Promise<StoredSlot[]> {
  const found = await unlessUnreadable(() => read(from, Number.MAX_SAFE_INTEGER))
  if (found !== undefined) return found
  for (const piece of directory.of(epoch).filter(({ slots, to }) => slots !== undefined && to >= from)) {
    await client.query('begin')
    const slots = await salvagePiece(client, schema, piece)
    await rememberLoss(client, schema)
    await client.query('commit')
    await replaceTable(client, schema, directory, piece, { ...piece, slots })
    await deleteUnreadable(client, `"${schema}".slots_${slots}`, from, read)
  }
  return read(from, Number.MAX_SAFE_INTEGER)
}

/**
 * Saves the current write sequence. If the sequence is still the same when the store is opened again, nothing has been
 * written since the votes were lost.
 */
async function rememberLoss(client: ClientBase, schema: string): Promise<void> {
  const { rows } = await client.query<{ sequence: string }>(`select write_sequence as sequence from "${schema}".fence`)
  const value = Buffer.from(rows[0]?.sequence ?? '')
  await client.query(
    `insert into "${schema}".meta (epoch, key, value, checksum) values (0, $1, $2, $3)
      on conflict (epoch, key) do update set value = excluded.value, checksum = excluded.checksum`,
    [lostKey, value, metaChecksum(0, lostKey, value)],
  )
}

/** Deletes rows that Postgres can read, but whose contents have a wrong checksum. */
async function deleteUnreadable(
  client: ClientBase,
  table: string,
  from: Index,
  read: (from: Index, to: Index) => Promise<StoredSlot[]>,
): Promise<void> {
  const { rows } = await client.query<{ index: string }>(`select index from ${table} where index >= $1::bigint order by index`, [from])
  for (const { index } of rows)
    if ((await unlessUnreadable(() => read(Number(index), Number(index)))) === undefined)
      await client.query(`delete from ${table} where index = $1::bigint`, [index])
}

async function unlessUnreadable(read: () => Promise<StoredSlot[]>): Promise<StoredSlot[] | undefined> {
  try {
    return await read()
  } catch (error) {
    if (error instanceof StoreError && error.code === 'damaged') return undefined
    throw error
  }
}
