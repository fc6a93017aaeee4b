/**
 * Handles the loss of this node's votes, that is, the slots that it has accepted but that are not decided yet. If these
 * slots cannot be read when the store is opened, the store continues without them. `open` then tells the node that the
 * store was set back, and the node records a new incarnation with its first write. Until that write has happened, every
 * `open` reports the loss again.
 */
import { type Epoch, type Index, type StoredSlot, StoreError } from '@synod/log'
import type { ClientBase } from 'pg'
import { writeOwnValue } from './own-values.ts'
import type { PieceDirectory } from './piece-directory.ts'
import { deleteDamagedRows, replaceTable, salvagePiece } from './salvage-piece.ts'
import { beginOwned, readFence } from './fence-row.ts'

/** The undecided slots of an epoch: their first index, and how many there were when the store was last written. */
interface Undecided {
  readonly epoch: Epoch
  readonly from: Index
  readonly count: number
}

/**
 * Reads the slots that are not decided. If there are fewer than `count`, or if some are damaged, records the loss and
 * deletes the damaged ones.
 *
 * `client` must be in the transaction that takes over the store. If a piece has to be salvaged, that transaction is
 * committed and a new one is begun. The new table must not become visible before the new boot number does. Otherwise,
 * the previous owner could drop the new table as unused, or keep writing to the old one.
 */
export async function readUndecided(
  client: ClientBase,
  schema: string,
  boot: number,
  directory: PieceDirectory,
  { epoch, from, count }: Undecided,
  read: (epoch: Epoch, from: Index) => Promise<StoredSlot[]>,
): Promise<StoredSlot[]> {
  const found = await unlessUnreadable(() => read(epoch, from))
  if (found !== undefined && found.length >= count) return found
  for (const piece of directory.of(epoch).filter(({ slots, to }) => slots !== undefined && to >= from)) {
    const slots = await salvagePiece(client, schema, piece)
    await deleteDamagedRows(client, `"${schema}".slots_${slots}`, epoch, from)
    await rememberLoss(client, schema)
    await client.query('commit')
    await replaceTable(client, schema, directory, piece, { ...piece, slots })
    await beginOwned(client, schema, boot, 'update')
  }
  return read(epoch, from)
}

/**
 * Saves the current write sequence. If the sequence is still the same when the store is opened again, nothing has been
 * written since the votes were lost.
 */
async function rememberLoss(client: ClientBase, schema: string): Promise<void> {
  const { sequence } = await readFence(client, schema)
  await writeOwnValue(client, schema, 'lost_votes', String(sequence))
}

async function unlessUnreadable(read: () => Promise<StoredSlot[]>): Promise<StoredSlot[] | undefined> {
  try {
    return await read()
  } catch (error) {
    if (error instanceof StoreError && error.code === 'damaged') return undefined
    throw error
  }
}
