import { plainBytes, type Bytes } from '@synod/codec'
import { StoreError, type Epoch, type Genesis, type Index, type Recovered, type RecoveredEpoch, type StoredSlot } from '@synod/log'
import { requireOwner, requireSameGenesis } from '@synod/log/store-parts'
import { inTransaction } from '@synod/postgres-schema'
import type { ClientBase, Pool } from 'pg'
import { genesisChecksum, metaChecksum } from './checksum.ts'
import { readUndecided } from './lost-votes.ts'
import { isOwnValue, readOwnValue } from './own-values.ts'
import type { PieceDirectory } from './piece-directory.ts'
import { readCheckedPieces, savePieceCount } from './piece-tables.ts'
import { checkDecided, lostRowsError, parseRowCounts } from './row-counts.ts'
import { readFence } from './fence-row.ts'

/**
 * Ensures that the commit is durable. Also limits how long the transaction waits for the fence row, which a hanging
 * process may have locked.
 */
const durableCommit = `select set_config('synchronous_commit', 'on', true), set_config('lock_timeout', '20s', true)`

type Queryable = Pick<ClientBase, 'query'>

/** Writes the genesis record into an empty store. */
export async function writeGenesis(pool: Pool, schema: string, genesis: Genesis): Promise<void> {
  await inTransaction(pool, async (client) => {
    await client.query(durableCommit)
    const fence = await readFence(client, schema, 'update')
    const former = await readGenesis(client, schema)
    if (former !== undefined) return requireSameGenesis(former, genesis)
    if (fence.sequence > 0)
      throw new StoreError('already_founded', `this store contains ${fence.sequence} writes but no genesis record: use an empty database`)
    const record = JSON.stringify(genesis)
    await client.query(`insert into "${schema}".genesis (record, checksum) values ($1, $2)`, [record, genesisChecksum(record)])
  })
}

/**
 * Takes over the store and reads its contents, in one transaction. The transaction locks the fence row, so nobody else
 * can write until it ends. It also increases the boot number in that row, so previous owners cannot write afterwards
 * either. `readSlots` may therefore use another connection: no other process can change the slots. If votes are lost,
 * more than one transaction is needed (see `readUndecided`).
 */
export async function takeOver(
  pool: Pool,
  schema: string,
  self: Genesis['node'],
  cluster: string | undefined,
  usedBoot: number,
  directory: PieceDirectory,
  readSlots: (epoch: Epoch, from: Index) => Promise<StoredSlot[]>,
): Promise<{ readonly recovered: Recovered; readonly sequence: number }> {
  return inTransaction(pool, async (client) => {
    await client.query(durableCommit)
    const fence = await readFence(client, schema, 'update')
    const genesis = await readGenesis(client, schema)
    requireOwner(genesis, self, cluster)
    const counts = parseRowCounts(fence.rowCounts)
    const boot = Math.max(fence.boot, usedBoot) + 1
    await client.query(`update "${schema}".fence set boot = $1`, [boot])
    if (fence.boot === 0) await savePieceCount(client, schema, 0)
    directory.load(await readCheckedPieces(client, schema))
    const epochs: RecoveredEpoch[] = []
    const decided = await readDecided(client, schema)
    checkDecided(schema, decided, counts)
    const metaByEpoch = new Map<Epoch, ReadonlyMap<string, Bytes>>()
    for (const epoch of await readEpochs(client, schema, directory, decided)) metaByEpoch.set(epoch, await readMeta(client, schema, epoch))
    if (metaByEpoch.values().reduce((sum, { size }) => sum + size, 0) < counts.meta) throw lostRowsError(schema, 'meta')
    for (const [epoch, meta] of metaByEpoch) {
      const decidedThrough = decided.get(epoch) ?? 0
      const undecided = { epoch, from: decidedThrough + 1, count: counts.undecided[epoch] ?? 0 }
      const window = await readUndecided(client, schema, boot, directory, undecided, readSlots)
      const reclaimedThrough = directory.reclaimedThrough(epoch)
      if (meta.size === 0 && decidedThrough === 0 && window.length === 0) continue
      epochs.push({ epoch, meta, decidedThrough, window, ...(reclaimedThrough > 0 && { reclaimedThrough }) })
    }
    const lostAt = await readOwnValue(client, schema, 'lost_votes')
    const setBack =
      /* @fault damaged-vote-forgotten */ lostAt === String(fence.sequence)
        ? 'slots that were not decided yet are damaged in its database'
        : undefined
    return {
      recovered: { boot, ...(genesis && { genesis }), ...(setBack !== undefined && { setBack }), epochs },
      sequence: fence.sequence,
    }
  })
}

/** Reads the genesis record. Returns undefined if there is none, or if the tables do not exist yet. */
export async function readGenesisIfMigrated(client: Queryable, schema: string): Promise<Genesis | undefined> {
  const { rows } = await client.query<{ is_there: boolean }>('select to_regclass($1) is not null as is_there', [`"${schema}".genesis`])
  return rows[0]?.is_there === true ? readGenesis(client, schema) : undefined
}

async function readGenesis(client: Queryable, schema: string): Promise<Genesis | undefined> {
  const { rows } = await client.query<{ record: string; checksum: number }>(`select record, checksum from "${schema}".genesis`)
  const [row] = rows
  if (row === undefined) return undefined
  if (genesisChecksum(row.record) !== row.checksum)
    throw new StoreError('damaged', 'the genesis record has a wrong checksum: replace this node')
  return JSON.parse(row.record) as Genesis
}

/** Throws a StoreError `damaged` if a value has a wrong checksum. */
export async function readMeta(client: Queryable, schema: string, epoch: Epoch): Promise<ReadonlyMap<string, Bytes>> {
  const { rows } = await client.query<{ key: string; value: Buffer; checksum: number }>(
    `select key, value, checksum from "${schema}".meta where epoch = $1 order by key`,
    [epoch],
  )
  for (const { key, value, checksum } of rows) {
    if (metaChecksum(epoch, key, value) !== checksum) {
      throw new StoreError('damaged', `the value ${key} of epoch ${epoch} has a wrong checksum: replace this node`)
    }
  }
  return new Map(rows.filter(({ key }) => !isOwnValue(epoch, key)).map(({ key, value }) => [key, plainBytes(value)]))
}

/** Returns the last decided index of each epoch that has one. */
async function readDecided(client: Queryable, schema: string): Promise<ReadonlyMap<Epoch, Index>> {
  const { rows } = await client.query<{ epoch: string; through: string }>(
    `select epoch, decided_through as through from "${schema}".epochs`,
  )
  return new Map(rows.map(({ epoch, through }) => [Number(epoch), Number(through)]))
}

/** Returns every epoch that may have data in the store. */
async function readEpochs(
  client: Queryable,
  schema: string,
  directory: PieceDirectory,
  decided: ReadonlyMap<Epoch, Index>,
): Promise<Epoch[]> {
  const { rows } = await client.query<{ epoch: string }>(`select distinct epoch from "${schema}".meta`)
  const found = new Set<Epoch>([...directory.epochs, ...rows.map(({ epoch }) => Number(epoch)), ...decided.keys()])
  return [...found].toSorted((left, right) => left - right)
}
