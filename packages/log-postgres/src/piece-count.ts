/**
 * Keeps count of the rows in the table `pieces`. Postgres treats a page of zeros as an empty page, so rows can vanish
 * without an error. The remaining rows do not reveal the loss: a lost piece seems to have been merged into the previous
 * one, and its table would be dropped as unused.
 *
 * The count is saved with the number of the boot that wrote it, and is valid only for that boot. This allows an operator
 * to go back to an older build, which changes the pieces without counting them. Callers must lock the fence row first.
 */
import type { ClientBase } from 'pg'
import { readOwnValue, writeOwnValue } from './own-values.ts'

/** Returns the number of pieces that this boot has saved, or 0 if it has saved none. */
export async function readPieceCount(client: ClientBase, schema: string, boot: number): Promise<number> {
  const [savedBy, count] = (await readOwnValue(client, schema, 'piece_count'))?.split(' ') ?? []
  return Number(savedBy) === boot ? Number(count) : 0
}

export async function savePieceCount(client: ClientBase, schema: string, boot: number, count: number): Promise<void> {
  // An empty store gets no value, so that an older build still sees it as empty.
  if (count > 0) await writeOwnValue(client, schema, 'piece_count', `${boot} ${count}`)
}
