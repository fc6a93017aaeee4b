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

const store = kind === 'kurrentdb' ? await kurrentAt(connectionString) : await tableAt(connectionString)
const client = connect({ nodes: SYNOD_NODES.split(','), token: SYNOD_TOKEN?.trim() || undefined })
console.log(`copied ${await copyEvents(client, store)} events`)
await client.close()
process.exit() // the old store's connections may still be open

async function tableAt(address: string): Promise<OldStore> {
  const database = new Client({ connectionString: address })
  await database.connect()
  return tableStore(database, kind === 'emmett' ? emmett : handMade)
}

/** Needs @kurrent/kurrentdb-client, which is not a dependency of this example. Install it first. */
async function kurrentAt(address: string): Promise<OldStore> {
  const name = '@kurrent/kurrentdb-client'
  const { KurrentDBClient } = (await import(name)) as { KurrentDBClient: { connectionString(text: string): KurrentClient } }
  return kurrentStore(KurrentDBClient.connectionString(address))
}
