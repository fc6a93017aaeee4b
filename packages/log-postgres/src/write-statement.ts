/**
 * Builds one SQL statement for a whole batch of operations, so a batch takes one transaction and one round trip,
 * without BEGIN and COMMIT. The first part of the statement updates the fence row. That update matches no row if
 * another boot owns the store, if this write has already been executed (`write_sequence`), or if the settings of the
 * server have become unsafe. In that case, the other parts write nothing either. The byte strings for each table
 * (headers and entries, or meta values) are sent as one binary parameter, which the statement splits up. An array of
 * bytea is not used, because pg would send it as hexadecimal text.
 *
 * All parts of a `with` statement see the tables as they were before the statement. So the part that truncates and the
 * part that writes could both change the same row. To prevent that, a truncation skips the rows that are written again.
 * The statement writes directly to each piece's table, because writing through one partitioned table was measured to be
 * 2 % slower.
 */
import type { MergedSlot } from '@synod/log/store-parts'
import { arrayLiteral, packRows } from '@synod/postgres-schema'
import { blockChecksums, metaChecksum, slotChecksum } from './checksum.ts'
import type { Merged } from './operation-merge.ts'
import type { PieceDirectory } from './piece-directory.ts'
import { slotColumns, slotValues } from './piece-tables.ts'

/**
 * Replaces the header of an existing slot. After disk damage, the primary key can point to another slot's row (see
 * slot-reader.ts). The `case` then yields null. That violates the NOT NULL constraint on `checksum`, so the statement
 * fails instead of overwriting that row.
 */
const replaceHeader = `on conflict (epoch, index) do update
  set checksum = case when former.index = excluded.index then excluded.checksum end, header = excluded.header`
export const replaceSlot = `${replaceHeader}, entry = excluded.entry, block_checksums = excluded.block_checksums`

export interface WriteStatement {
  /**
   * The name of the prepared statement. The name depends on which parts the statement has. Absent if the statement is
   * not prepared.
   */
  readonly name?: string
  readonly text: string
  readonly values: unknown[]
}

/**
 * Returns a function that builds the write statements for one boot. Each slot passed to that function must belong to an
 * existing piece that has not been reclaimed.
 */
export function writeStatements(
  schema: string,
  boot: number,
  directory: PieceDirectory,
): (sequence: number, rowCounts: string, merged: Merged) => WriteStatement {
  // The two statements for a single slot are built once for each table.
  let lastTable = 0
  let oneSlot = { name: '', text: '' }
  let oneSlotDecided = oneSlot
  return (sequence, rowCounts, merged) => {
    const fenceValues = [boot, sequence, rowCounts]
    const { slots, decided, meta, truncations } = merged
    const [slot, another] = slots
    const isOneSlot = slot?.isEntryThere === false && another === undefined && meta.length === 0 && truncations.size === 0
    if (!isOneSlot || decided.size > 1) return batchStatement(schema, fenceValues, merged, directory)
    const table = tableOf(directory, slot)
    if (table !== lastTable) {
      lastTable = table
      oneSlot = { name: `synod_write_one_${table}`, text: oneSlotText(schema, table, false) }
      oneSlotDecided = { name: `synod_write_one_d_${table}`, text: oneSlotText(schema, table, true) }
    }
    const values = [...fenceValues, ...slotValues(slot.epoch, slot)]
    if (decided.size === 0) return { ...oneSlot, values }
    for (const [epoch, through] of decided) values.push(epoch, through)
    return { ...oneSlotDecided, values }
  }
}

function tableOf(directory: PieceDirectory, { epoch, index }: MergedSlot): number {
  const table = directory.holding(epoch, index)?.slots
  if (table === undefined) throw new RangeError(`slot ${index} of epoch ${epoch} has no table to be written to`)
  return table
}

/**
 * Returns the SQL for a write of a single slot, optionally with a decided index. Without a journal in front of the
 * store, nearly every write has this form. A statement without arrays is much faster for such a write.
 */
function oneSlotText(schema: string, table: number, isDecided: boolean): string {
  const parts = [
    fencePart(schema),
    `slot as (insert into "${schema}".slots_${table} as former (${slotColumns})
  select $4::bigint, $5::bigint, $6::integer, $7::bytea, $8::bytea, $9::bytea from fence
  ${replaceSlot})`,
  ]
  if (isDecided) parts.push(decidedText(schema, 'select $10::bigint, $11::bigint from fence'))
  return statementText(parts)
}

function batchStatement(schema: string, fenceValues: readonly unknown[], merged: Merged, directory: PieceDirectory): WriteStatement {
  const values = [...fenceValues]
  const parameter = (value: unknown, type: string): string => `$${values.push(value)}::${type}`
  const parts = [fencePart(schema)]
  const kinds: string[] = []
  const slotKeys = new Map<number, string>()
  const headers = merged.slots.filter(({ isEntryThere }) => isEntryThere)
  const whole = merged.slots.filter(({ isEntryThere }) => !isEntryThere)
  for (const slot of headers) parts.push(`header${parts.length} as (${headerSql(schema, tableOf(directory, slot), slot, parameter)})`)
  for (const [table, slots] of Map.groupBy(whole, (slot) => tableOf(directory, slot))) {
    const { sql, keys } = slotsSql(schema, table, slots, parameter)
    parts.push(`slot${table} as (${sql})`)
    slotKeys.set(table, keys)
    kinds.push(`s${table}`)
  }
  for (const [epoch, index] of merged.truncations) {
    for (const { slots: table } of directory.of(epoch).filter(({ to }) => to >= index)) {
      if (table === undefined) continue // its slots are reclaimed, so they are decided and are never truncated
      parts.push(`cut${parts.length} as (${truncationSql(schema, table, { epoch, index }, slotKeys.get(table), parameter)})`)
      kinds.push(`t${table}`)
    }
  }
  if (merged.meta.length > 0) parts.push(metaPart(schema, merged, parameter))
  if (merged.decided.size > 0) parts.push(decidedPart(schema, merged, parameter))
  // Rare batches get no prepared statement. A batch is rare if it needs more than two inserts or deletes on tables of
  // slots, or if it changes the header of a slot without writing the entry.
  const name = `synod_write_${kinds.join('')}${merged.meta.length > 0 ? 'm' : ''}${merged.decided.size > 0 ? 'd' : ''}`
  return { ...(kinds.length <= 2 && headers.length === 0 && { name }), text: statementText(parts), values }
}

function statementText(parts: readonly string[]): string {
  return `with ${parts.join(',\n')}\nselect boot from fence`
}

/** Adds a value to the parameters of the statement, and returns the SQL expression that stands for it. */
type Parameter = (value: unknown, type: string) => string

/**
 * Updates the fence row. Also sets `synchronous_commit` to on for this transaction, in case the session has changed it.
 */
function fencePart(schema: string): string {
  // @fault fence-ignored
  const isOwnBoot = 'boot = $1::bigint'
  // @fault synchronous-commit-off
  const commitSynchronously = "set_config('synchronous_commit', 'on', true) = 'on'"
  return `fence as materialized (update "${schema}".fence set write_sequence = $2::bigint, row_counts = $3::text
  where id and ${isOwnBoot} and write_sequence = $2::bigint - 1
    and ${commitSynchronously}
    and current_setting('fsync') = 'on' and current_setting('full_page_writes') = 'on'
  returning boot)`
}

/** Returns the SQL that writes whole slots, and an SQL expression that lists their keys. */
function slotsSql(
  schema: string,
  table: number,
  slots: readonly MergedSlot[],
  parameter: Parameter,
): { readonly sql: string; readonly keys: string } {
  const epochs = parameter(arrayLiteral(slots.map(({ epoch }) => epoch)), 'bigint[]')
  const indexes = parameter(arrayLiteral(slots.map(({ index }) => index)), 'bigint[]')
  const checksums = parameter(
    arrayLiteral(slots.map(({ epoch, index, header, entry }) => slotChecksum(epoch, index, header, entry))),
    'integer[]',
  )
  const blocks = slots.map(({ epoch, index, entry }) => blockChecksums(epoch, index, 0, entry))
  const packed = packRows(slots.map(({ header, entry }, at) => [header, entry, blocks[at]!]))
  const starts = parameter(arrayLiteral(packed.starts), 'integer[]')
  const headers = parameter(arrayLiteral(slots.map(({ header }) => header.length)), 'integer[]')
  const entries = parameter(arrayLiteral(slots.map(({ entry }) => entry.length)), 'integer[]')
  const sums = parameter(arrayLiteral(blocks.map(({ length }) => length)), 'integer[]')
  const blob = parameter(packed.bytes, 'bytea')
  const sql = `insert into "${schema}".slots_${table} as former (${slotColumns})
  select t.epoch, t.index, t.checksum, substring(${blob} from t.start for t.header), substring(${blob} from t.start + t.header for t.entry),
    substring(${blob} from t.start + t.header + t.entry for t.sums)
  from fence, unnest(${epochs}, ${indexes}, ${checksums}, ${starts}, ${headers}, ${entries}, ${sums}) as t (epoch, index, checksum, start, header, entry, sums)
  ${replaceSlot}`
  return { sql, keys: `unnest(${epochs}, ${indexes})` }
}

/** Returns the SQL that deletes the slots from `index` onwards, except for those whose keys `written` lists. */
function truncationSql(
  schema: string,
  table: number,
  { epoch, index }: Pick<MergedSlot, 'epoch' | 'index'>,
  written: string | undefined,
  parameter: Parameter,
): string {
  const from = parameter(index, 'bigint')
  const unlessWritten =
    written === undefined
      ? ''
      : ` and not exists (select from ${written} as kept (epoch, index) where kept.epoch = s.epoch and kept.index = s.index)`
  // The condition is repeated with `+ 0`, because a damaged index may point to the wrong row (slot-reader.ts).
  // Postgres cannot use the table's index for `s.index + 0`, so it has to check the row itself.
  return `delete from "${schema}".slots_${table} s using fence
    where s.epoch = ${parameter(epoch, 'bigint')} and s.index >= ${from} and s.index + 0 >= ${from}${unlessWritten}`
}

/**
 * Writes a new header for a slot whose entry is already stored. The entry is neither sent nor written again. Uses an
 * upsert, because a plain `update` would silently ignore a missing row. If the row is missing, the upsert tries to
 * insert a row without an entry, which makes the statement fail.
 */
function headerSql(schema: string, table: number, { epoch, index, header, entry }: MergedSlot, parameter: Parameter): string {
  const [ofEpoch, at] = [parameter(epoch, 'bigint'), parameter(index, 'bigint')]
  const checksum = parameter(slotChecksum(epoch, index, header, entry), 'integer')
  return `insert into "${schema}".slots_${table} as former (epoch, index, checksum, header, entry)
  select ${ofEpoch}, ${at}, ${checksum}, ${parameter(header, 'bytea')},
    (select s.entry from "${schema}".slots_${table} s where s.epoch = ${ofEpoch} and s.index = ${at}) from fence
  ${replaceHeader}`
}

function metaPart(schema: string, { meta }: Merged, parameter: Parameter): string {
  const packed = packRows(meta.map(({ value }) => [value]))
  const columns = [
    parameter(arrayLiteral(meta.map(({ epoch }) => epoch)), 'bigint[]'),
    parameter(
      meta.map(({ key }) => key),
      'text[]',
    ),
    parameter(arrayLiteral(meta.map(({ epoch, key, value }) => metaChecksum(epoch, key, value))), 'integer[]'),
    parameter(arrayLiteral(packed.starts), 'integer[]'),
    parameter(arrayLiteral(meta.map(({ value }) => value.length)), 'integer[]'),
  ]
  const blob = parameter(packed.bytes, 'bytea')
  return `meta as (insert into "${schema}".meta (epoch, key, checksum, value)
  select t.epoch, t.key, t.checksum, substring(${blob} from t.start for t.length)
  from fence, unnest(${columns.join(', ')}) as t (epoch, key, checksum, start, length)
  on conflict (epoch, key) do update set checksum = excluded.checksum, value = excluded.value)`
}

function decidedPart(schema: string, { decided }: Merged, parameter: Parameter): string {
  const epochs = parameter(arrayLiteral([...decided.keys()]), 'bigint[]')
  const indexes = parameter(arrayLiteral([...decided.values()]), 'bigint[]')
  return decidedText(schema, `select t.epoch, t.index from fence, unnest(${epochs}, ${indexes}) as t (epoch, index)`)
}

function decidedText(schema: string, rows: string): string {
  return `decided as (insert into "${schema}".epochs as e (epoch, decided_through)
  ${rows}
  on conflict (epoch) do update set decided_through = excluded.decided_through where e.decided_through < excluded.decided_through)`
}
