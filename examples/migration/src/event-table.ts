/** Reads events from a table in Postgres. */
import { types, type Client, type DatabaseError, type QueryResult } from 'pg'
import { metadataWith, type OldStore } from './copy-events.ts'

export interface EventTable {
  readonly name: string
  /**
   * Selects the columns `position`, `id`, `stream`, `revision`, `type`, `data`, `metadata` and `time`. `position` is a
   * number, 0 or more, that grows with each event. `revision` grows within a stream. `id` is a UUID, or null.
   */
  readonly query: string
}

/** Change this query to fit your table. */
export const handMade: EventTable = {
  name: 'events',
  query: 'SELECT position, id, stream, revision, type, data, metadata, created_at AS time FROM events',
}

export const emmett: EventTable = {
  name: 'emt_messages',
  query: `SELECT global_position AS position, message_id AS id, stream_id AS stream, stream_position AS revision,
    message_type AS type, message_data AS data, message_metadata AS metadata, created AS time
    FROM emt_messages WHERE NOT is_archived`,
}

interface Row {
  readonly position: string
  readonly id: string | null
  readonly stream: string
  readonly type: string
  readonly data: unknown
  readonly metadata: unknown
  readonly milliseconds: number | null
}

const pageRows = 1000

export function tableStore(database: Client, { name, query }: EventTable): OldStore {
  return async function* (after = '-1') {
    let from = after
    const end = await endOf(database, name, query)
    await requireUniquePositions(database, query, from, end)
    await requireValidPositions(database, query)
    await requireOrderedStreams(database, query, from, end)
    for (;;) {
      const page = `SELECT *, (extract(epoch FROM time) * 1000)::float8 AS milliseconds FROM (${query}) AS event
        WHERE position > $1 AND position <= $2 ORDER BY position LIMIT ${pageRows}`
      const { rows } = requireJson(await database.query<Row>(page, [from, end]))
      for (const { position, id, stream, type, data, metadata, milliseconds } of rows) {
        const time = new Date(milliseconds ?? NaN)
        const event = { type, data, metadata: metadataWith(time, metadata, position), ...(id !== null && { id }) }
        yield { place: position, stream, event }
        from = position
      }
      if (rows.length < pageRows) return
    }
  }
}

/**
 * Reads the highest position, and then waits for all open transactions that have written to the table. Such a
 * transaction may have inserted an event at a lower position, and the copy would otherwise skip that event. New inserts
 * are blocked during the wait. The time limit is set in Postgres, because Postgres keeps waiting for the lock even if
 * this process is interrupted.
 */
async function endOf(database: Client, name: string, query: string): Promise<string> {
  const { rows } = await database.query<{ end: string }>(`SELECT coalesce(max(position), 0) AS end FROM (${query}) AS event`)
  try {
    await database.query(`BEGIN; SET LOCAL lock_timeout = '3s'; LOCK TABLE ${name} IN SHARE MODE; COMMIT`)
  } catch (cause) {
    const { code, message } = cause as DatabaseError
    const advice =
      code === '55P03'
        ? 'a long transaction is using the table, so copy again when it has ended'
        : 'the lock needs the primary server, and a user who owns the table or has the UPDATE privilege on it'
    throw new Error(`cannot lock ${name} (${message}): ${advice}`, { cause })
  }
  return rows[0]?.end ?? '0'
}

/** The copy continues after a position, so it would skip an event that has the same position as the one before it. */
async function requireUniquePositions(database: Client, query: string, from: string, end: string): Promise<void> {
  const shared = `SELECT position FROM (${query}) AS event
    WHERE position > $1 AND position <= $2 GROUP BY position HAVING count(*) > 1 LIMIT 1`
  const [row] = (await database.query<Pick<Row, 'position'>>(shared, [from, end])).rows
  if (row !== undefined) throw new Error(`several events have the position ${row.position}: give each its own, in a column of the table`)
}

/** The copy would skip an event whose position is missing or negative. */
async function requireValidPositions(database: Client, query: string): Promise<void> {
  const invalid = `SELECT stream, position FROM (${query}) AS event WHERE position IS NULL OR position < 0 LIMIT 1`
  const [row] = (await database.query<Pick<Row, 'stream' | 'position'>>(invalid)).rows
  if (row !== undefined)
    throw new Error(`an event of stream ${JSON.stringify(row.stream)} has the position ${row.position}: give it a position of 0 or more`)
}

/** JSON in a text column would be copied as one long string. */
function requireJson(result: QueryResult<Row>): QueryResult<Row> {
  const textTypes: readonly number[] = [types.builtins.TEXT, types.builtins.VARCHAR]
  for (const name of ['data', 'metadata'] as const) {
    const isText = result.fields.some((field) => field.name === name && textTypes.includes(field.dataTypeID))
    if (isText && result.rows.some((row) => row[name] !== null))
      throw new Error(`the column ${name} is text: select ${name}::jsonb in the query, or to_jsonb(${name}) if the text is not JSON`)
  }
  return result
}

/**
 * Throws if a stream's revisions are not in the same order as its positions. Events are copied in order of position, so
 * such a stream would be reordered.
 */
async function requireOrderedStreams(database: Client, query: string, from: string, end: string): Promise<void> {
  const reversed = `SELECT * FROM (
      SELECT stream, revision, lag(revision) OVER (PARTITION BY stream ORDER BY position) AS previous
      FROM (${query}) AS event WHERE position > $1 AND position <= $2
    ) AS pair WHERE revision < previous LIMIT 1`
  const [row] = (await database.query<Record<'stream' | 'revision' | 'previous', string>>(reversed, [from, end])).rows
  if (row !== undefined)
    throw new Error(
      `in stream ${JSON.stringify(row.stream)}, revision ${row.revision} has a higher position than revision ${row.previous}: give the events new positions, and copy them to an empty cluster (docs/migrating-from-postgres.md)`,
    )
}
