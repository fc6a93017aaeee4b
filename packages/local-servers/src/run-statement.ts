import { Client } from 'pg'

/**
 * Runs one statement on a separate connection. Tests use this to access a database directly, bypassing the process that
 * normally uses it.
 */
export function runStatement(connectionString: string, text: string): Promise<Record<string, unknown>[]> {
  return withConnection(connectionString, async (client) => (await client.query<Record<string, unknown>>(text)).rows)
}

export async function withConnection<T>(connectionString: string, run: (client: Client) => Promise<T>): Promise<T> {
  const client = new Client({ connectionString })
  await client.connect()
  try {
    return await run(client)
  } finally {
    await client.end()
  }
}
