import type { LogStore, StoreOperation } from '@synod/log'
import { runStatement } from '@synod/local-servers'

const empty = new Uint8Array(0)

export const slot = (index: number, text = `entry ${index}`, epoch = 1): StoreOperation => {
  return { op: 'slot', epoch, index, header: empty, entry: new TextEncoder().encode(text) }
}

export const decided = (index: number): StoreOperation => ({ op: 'decidedThrough', epoch: 1, index })

/** Returns the index and the text of every slot, in order. */
export async function contents(store: LogStore): Promise<string[]> {
  const found: string[] = []
  for await (const batch of store.read(1, 1, Number.MAX_SAFE_INTEGER)) {
    found.push(...batch.map(({ index, entry }) => `${index}: ${new TextDecoder().decode(entry)}`))
  }
  return found
}

export const entries = (count: number): string[] => Array.from({ length: count }, (_, at) => `${at + 1}: entry ${at + 1}`)

/** Runs a statement directly on the database, bypassing the store. */
export const run = runStatement

/** Returns the table in which Postgres stores the large entries of the first piece. */
export const toastTable = async (connectionString: string): Promise<string> => {
  const [row] = await run(
    connectionString,
    `select reltoastrelid::regclass::text as name from pg_class where oid = 'synod_log.slots_1'::regclass`,
  )
  return String(row?.['name'])
}
