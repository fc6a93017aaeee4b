/** Copies the events of an old store to Synod: `node src/main.ts <table|emmett|kurrentdb> <connection string>`. */
import { connect } from '@synod/client'
import { Client } from 'pg'
import { copyEvents, type OldStore } from './copy-events.ts'
import { emmett, handMade, tableStore } from './event-table.ts'
import { kurrentStore, type KurrentClient } from './kurrentdb.ts'

const { SYNOD_NODES = 'http://127.0.0.1:2113,http://127.0.0.1:2114,http://127.0.0.1:2115', SYNOD_TOKEN } = process.env
const [kind, connectionString] = process.argv.slice(2)
if (connectionString === undefined || !['table', 'emmett', 'kurrentdb'].includes(kind ?? '')) {
  console.error('usage: node src/main.ts <table|emmett|kurrentdb> <connection string>')
  process.exit(2)
}

const { store, source } = kind === 'kurrentdb' ? await kurrentAt(connectionString) : await tableAt(connectionString)
const client = connect({ nodes: SYNOD_NODES.split(','), token: SYNOD_TOKEN?.trim() || undefined })
console.log(`copied ${await copyEvents(client, store, source)} events`)
await client.close()
process.exit() // the old store's connections may still be open

interface Opened {
  readonly store: OldStore
  readonly source: string
}

async function tableAt(address: string): Promise<Opened> {
  const database = new Client({ connectionString: address })
  await database.connect()
  // With this setting, a query fails if a policy would hide rows from it.
  await database.query('SET row_security = off')
  const table = kind === 'emmett' ? emmett : handMade
  const withSchema = `SELECT identity FROM pg_identify_object('pg_class'::regclass, to_regclass($1), 0)`
  const name = (await database.query<{ identity: string | null }>(withSchema, [table.name])).rows[0]?.identity ?? table.name
  return { store: tableStore(database, table), source: `${database.host}:${database.port}/${database.database}/${name}` }
}

/** Needs @kurrent/kurrentdb-client, which is not a dependency of this example. Install it first. */
async function kurrentAt(address: string): Promise<Opened> {
  const name = '@kurrent/kurrentdb-client'
  // @boundaries-ignore the user installs this package
  const { KurrentDBClient } = (await import(name)) as { KurrentDBClient: { connectionString(text: string): KurrentClient } }
  const hosts = address.replace(/^.*(@|:\/\/)/, '').replace(/[/?].*/, '')
  return { store: kurrentStore(KurrentDBClient.connectionString(address)), source: hosts }
}
