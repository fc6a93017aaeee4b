/** The values that the store keeps about itself in the table `meta`, in epoch 0. Users of the store do not see them. */
import type { Epoch } from '@synod/log'
import type { ClientBase } from 'pg'
import { metaChecksum } from './checksum.ts'

/** See lost-votes.ts and piece-tables.ts. */
const ownKeys = ['lost_votes', 'piece_count'] as const

type OwnKey = (typeof ownKeys)[number]

export function isOwnValue(epoch: Epoch, key: string): boolean {
  return epoch === 0 && ownKeys.some((own) => own === key)
}

export async function readOwnValue(client: ClientBase, schema: string, key: OwnKey): Promise<string | undefined> {
  const { rows } = await client.query<{ key: string; value: Buffer }>(
    `select key, value from "${schema}".meta where epoch = 0 and key = $1`,
    [key],
  )
  // The index entry of a lost row may point to another row (slot-reader.ts).
  return rows.find((row) => row.key === key)?.value.toString()
}

export async function writeOwnValue(client: ClientBase, schema: string, key: OwnKey, text: string): Promise<void> {
  const value = Buffer.from(text)
  await client.query(
    `insert into "${schema}".meta (epoch, key, value, checksum) values (0, $1, $2, $3)
      on conflict (epoch, key) do update set value = excluded.value, checksum = excluded.checksum`,
    [key, value, metaChecksum(0, key, value)],
  )
}
