/**
 * The state machine: a SQLite database. Besides the data, it stores the number of the last slot whose commands were
 * executed.
 */
import { open, rm } from 'node:fs/promises'
import { backup, DatabaseSync, type SQLOutputValue } from 'node:sqlite'
import { fileSnapshots, type Envelope, type MachineSnapshots, type Slot, type StateMachine } from '@synod/log'
import { decodeCommand, type Command, type Value } from './command.ts'
import { authorize, authorizeQuery, refuseText, replaceFunctions, valueBytesMax } from './same-everywhere.ts'

export type Row = Readonly<Record<string, SQLOutputValue>>

/**
 * The result of a statement. An error caused by the statement is a normal result: it is the same on every node, and all
 * nodes keep running.
 */
export type Answer = { readonly rows: readonly Row[] } | { readonly error: string }

const rowsMax = 1000
const create = `PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL;
  CREATE TABLE IF NOT EXISTS synod_applied (id PRIMARY KEY, slot, hash); INSERT OR IGNORE INTO synod_applied VALUES (1, 0, x'')`

export class SqliteMachine implements StateMachine<Answer> {
  readonly snapshots: MachineSnapshots
  readonly #file: string
  #writer!: DatabaseSync
  #reader!: DatabaseSync
  #command!: Command
  #slot: Slot = 0

  constructor(file: string) {
    this.#file = file
    this.snapshots = fileSnapshots({
      file,
      copy: async (to) => {
        await backup(this.#writer, to)
        const copy = new DatabaseSync(to)
        const slot = lastSlot(copy)
        copy.close()
        return slot
      },
      // Delete the old database's write-ahead log. Otherwise SQLite would apply it to the new file.
      discard: async () => {
        for (const suffix of ['-wal', '-shm']) await rm(file + suffix, { force: true })
      },
    })
  }

  async open(): Promise<Slot> {
    this.#writer = new DatabaseSync(this.#file, { limits: { length: valueBytesMax } })
    this.#writer.exec(create)
    replaceFunctions(this.#writer, () => this.#command)
    this.#reader = new DatabaseSync(this.#file, { readOnly: true })
    this.#reader.setAuthorizer(authorizeQuery)
    return (this.#slot = lastSlot(this.#writer))
  }

  /** Runs a query against the state that this node has applied so far. */
  query(sql: string, parameters: readonly Value[]): readonly Row[] {
    return this.#reader.prepare(sql).all(...parameters)
  }

  apply(envelope: Envelope): Answer {
    this.#command = decodeCommand(envelope)
    this.#writer.exec(this.#writer.isTransaction ? 'SAVEPOINT command' : 'BEGIN; SAVEPOINT command')
    const answer = this.#execute(this.#command)
    this.#writer.exec('error' in answer ? 'ROLLBACK TO command; RELEASE command' : 'RELEASE command')
    return answer
  }

  slotApplied(slot: Slot, hash: Uint8Array): void {
    // Use `exec`, because `run` throws if the last inserted rowid is too large for a JavaScript number.
    this.#writer.exec(`UPDATE synod_applied SET slot = ${slot}, hash = x'${Buffer.from(hash).toString('hex')}'`)
    if (this.#writer.isTransaction) this.#writer.exec('COMMIT')
    this.#slot = slot
  }

  flushed(): Slot {
    return this.#slot
  }

  flushedHash(): Uint8Array {
    return this.#writer.prepare('SELECT hash FROM synod_applied').get()!['hash'] as Uint8Array
  }

  /** Makes the commits durable. With `synchronous = NORMAL`, SQLite does not sync its write-ahead log on commit. */
  async sync(): Promise<void> {
    await using writeAheadLog = await open(`${this.#file}-wal`, 'r+')
    await writeAheadLog.datasync()
  }

  async close(): Promise<void> {
    await this.sync()
    this.#reader.close()
    this.#writer.close()
  }

  #execute({ sql, parameters }: Command): Answer {
    this.#writer.setAuthorizer(authorize)
    try {
      refuseText(sql)
      const statement = this.#writer.prepare(sql)
      if (sql.slice(statement.sourceSQL.length).trim() !== '') throw new Error('send one statement at a time')
      // `using` resets the statement even if a row cannot be read. An unfinished statement would make the commit fail.
      using iterator = statement.iterate(...parameters)
      const rows = [...iterator.take(rowsMax + 1)]
      if (rows.length > rowsMax) throw new Error(`a statement that is executed everywhere returns at most ${rowsMax} rows: use a query`)
      return { rows }
    } catch (error) {
      if (isFaultOfNode(error as object)) throw error
      return { error: (error as Error).message }
    } finally {
      this.#writer.setAuthorizer(null)
    }
  }
}

function lastSlot(database: DatabaseSync): Slot {
  return database.prepare('SELECT slot FROM synod_applied').get()!['slot'] as Slot
}

/** Whether the error is specific to this node, such as a full disk. The statement may succeed on the other nodes. */
function isFaultOfNode({ code, errcode = 0 }: { code?: string; errcode?: number }): boolean {
  // The listed codes are caused by the statement: ERROR, TOOBIG, CONSTRAINT, MISMATCH, AUTH and RANGE.
  return code === 'ERR_SQLITE_ERROR' && ![1, 18, 19, 20, 23, 25].includes(errcode & 0xff)
}
