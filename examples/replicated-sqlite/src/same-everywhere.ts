/**
 * Makes a statement have the same effect on every node. The time and random values that it uses come from its command.
 * Anything else that could differ between nodes is refused.
 */
import { createHash } from 'node:crypto'
import { constants, DatabaseSync } from 'node:sqlite'
import type { Command } from './command.ts'

/** The maximum size of a string or blob, in bytes. */
export const valueBytesMax = 2 ** 24

/** Functions that are refused, because their results depend on the clock, the connection or the build of SQLite. */
const refusedFunctions = [
  'changes',
  'total_changes',
  'last_insert_rowid',
  'load_extension',
  'timediff',
  'sqlite_version',
  'sqlite_source_id',
  'sqlite_compileoption_get',
  'sqlite_compileoption_used',
  'fts5_source_id',
  'fts3_tokenizer',
]

/** Replaces the functions whose results could differ. `command` returns the command that is being applied. */
export function replaceFunctions(database: DatabaseSync, command: () => Command): void {
  // Replace the refused functions with ones that throw. `authorize` is not enough, because SQLite does not call it for
  // the functions in a column's DEFAULT.
  for (const name of refusedFunctions) {
    const refuse = (): never => {
      throw new Error(`${name}() is not supported, because its result may differ between nodes`)
    }
    // An extension's function is replaced only by one with the same number of parameters.
    for (const replacement of [refuse, (_one: unknown) => refuse(), (_one: unknown, _two: unknown) => refuse()])
      database.function(name, replacement)
  }

  const original = new DatabaseSync(':memory:', { readBigInts: true })
  const now = (): string => new Date(command().time).toISOString()
  for (const name of ['date', 'time', 'datetime', 'julianday', 'unixepoch', 'strftime'])
    database.function(name, { varargs: true }, (...values) => {
      const at = name === 'strftime' ? 1 : 0 // the index of the time argument, which may be omitted
      if (values.length === at || /^subsec(ond)?$/i.test(String(values[at]))) values.splice(at, 0, now())
      else if (/^now$/i.test(String(values[at]))) values[at] = now()
      if (values.some((value) => value instanceof Uint8Array || /^(localtime|utc)$|\0/i.test(String(value))))
        throw new Error(`${name}() takes no blobs, and neither localtime nor utc, because nodes may be in different time zones`)
      return original.prepare(`SELECT ${name}(${values.map(() => '?').join()}) AS value`).get(...values)!['value']!
    })
  database.function('current_timestamp', () => now().slice(0, 19).replace('T', ' '))
  database.function('current_date', () => now().slice(0, 10))
  database.function('current_time', () => now().slice(11, 19))

  let [seed, drawn] = ['', 0]
  const draw = (bytes: number): Buffer => {
    if (seed !== command().seed) [seed, drawn] = [command().seed, 0]
    return createHash('shake256', { outputLength: bytes }).update(`${seed} ${++drawn}`).digest()
  }
  // Return 53 bits instead of the usual 64, so that the result fits in a JavaScript number.
  database.function('random', () => draw(8).readBigInt64BE() >> 11n)
  // SQLite refuses values longer than `valueBytesMax`. For a larger request, skip generating random bytes. Return a
  // zero-filled blob that is one byte too long, so that SQLite reports the error.
  database.function('randomblob', (bytes) =>
    Number(bytes) > valueBytesMax ? new Uint8Array(valueBytesMax + 1) : draw(Math.max(1, Number(bytes))),
  )
}

/**
 * Actions that change the transaction or the connection are refused, because transactions and connections differ from
 * node to node. Recursive queries are also refused, because they might never end.
 */
const refused = /ATTACH|DETACH|PRAGMA|RECURSIVE|SAVEPOINT|TEMP|TRANSACTION/
const refusedActions = Object.entries(constants).flatMap(([name, action]) => (refused.test(name) ? [action] : []))

/**
 * SQLite's authorizer callback. It is called for each action of a statement, with the names of the objects that the
 * action uses.
 */
export function authorize(action: number, one: string | null, two: string | null, schema: string | null): number {
  // A statement can also create a temporary object by giving it a name such as `temp.mine`. SQLite reports that as an
  // insert into the schema `temp`.
  if (action === constants.SQLITE_INSERT && schema === 'temp') return constants.SQLITE_DENY
  const names = /^(synod_applied|dbstat)$/i
  const isRefused = refusedActions.includes(action) || names.test(one ?? '') || names.test(two ?? '')
  return isRefused ? constants.SQLITE_DENY : constants.SQLITE_OK
}

/**
 * The authorizer for queries. All queries share a connection, so a query must not begin a transaction or create a
 * temporary table. That would change what later queries see.
 */
export function authorizeQuery(action: number, _one: unknown, _two: unknown, schema: string | null): number {
  const isRefused = schema === 'temp' || (refusedActions.includes(action) && action !== constants.SQLITE_RECURSIVE)
  return isRefused ? constants.SQLITE_DENY : constants.SQLITE_OK
}

/**
 * Checks the text of a statement for problems that `authorize` cannot see. This check may also refuse harmless
 * statements, but it refuses the same ones on every node.
 */
export function refuseText(sql: string): void {
  // The statement shares its transaction with other statements. So it must not end the transaction, or make its commit
  // fail.
  if (/\b(rollback|deferred)\b/i.test(sql)) throw new Error('ROLLBACK and DEFERRED are not supported')
  // Such a foreign key would make the machine's own updates of that table fail.
  if (/\breferences\b/i.test(sql) && /synod_applied/i.test(sql)) throw new Error('a foreign key must not refer to synod_applied')
  if (/\b(limit|(insert|replace\s+into|create\s+table)\b.*\bselect)\b/is.test(sql) && !/\border\s+by\b/i.test(sql))
    throw new Error('add ORDER BY: without it, the order of the rows may differ between nodes')
}
