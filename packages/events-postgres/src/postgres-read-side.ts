/**
 * A ReadSide on one Postgres database, in a schema of its own. Flushes use COPY on a single connection
 * (flush-connection.ts). Reads are prepared statements on a pool of connections (read-pool.ts).
 */
import type { Bytes } from '@synod/codec'
import {
  checkSnapshotHeader,
  incomplete,
  ReadSideError,
  type Cell,
  type EventRow,
  type Flush,
  type KeyRow,
  type LastEventQuestion,
  type PostingsQuestion,
  type ReadSide,
  type ReadSideFactory,
  type ReadSideMark,
  type SlotRow,
  type StreamName,
  type StreamRow,
  type Term,
} from '@synod/events'
import type { MachineRestoration, MachineSnapshot, Slot } from '@synod/log'
import { closePool, inTransaction, migrate } from '@synod/postgres-schema'
import { endOfPrefix } from './cell-rows.ts'
import { findPostings } from './find-postings.ts'
import { form, slotsIn } from './copy-pages.ts'
import { FlushConnection } from './flush-connection.ts'
import { listTerms } from './list-terms.ts'
import { claim, markColumns, markOf, type OwnedMark } from './mark.ts'
import { migrations } from './migrations.ts'
import { readSideErrorOf } from './postgres-failure.ts'
import { ReadPool } from './read-pool.ts'
import { bytes, damaged, requireListed, requireNamed, text, wrongRow, type Row } from './row.ts'
import { RowChecker } from './row-checker.ts'
import { Restoration } from './restoration.ts'
import { eventsOfRun } from './runs.ts'
import { dropPages, takeSnapshot } from './take-snapshot.ts'
import { checkOptions, type CheckedOptions, type PostgresReadSideOptions } from './postgres-read-side-options.ts'

/**
 * Creates a read side without connecting to the database. Throws a ReadSideError `invalid_options` if an option is
 * invalid.
 */
export function postgresReadSide(options: PostgresReadSideOptions): ReadSide {
  return new PostgresReadSide(checkOptions(options))
}

export const readSide: ReadSideFactory = {
  create: ({ options, node }) => new PostgresReadSide(checkOptions(options), node),
}

class PostgresReadSide implements ReadSide {
  readonly slotsIn = slotsIn
  readonly #settings: CheckedOptions
  readonly #node: string | undefined
  readonly #reads: ReadPool
  readonly #rowChecker: RowChecker
  readonly #flusher: FlushConnection
  #closing: Promise<void> | undefined
  #running: Promise<void> = Promise.resolve()
  readonly #counters = { read_side_flushes: 0, read_side_rows: 0, read_side_flush_ms: 0 }

  constructor(settings: CheckedOptions, node?: string) {
    this.#settings = settings
    this.#node = node
    this.#reads = new ReadPool(settings)
    this.#rowChecker = new RowChecker(settings, this.#reads)
    this.#flusher = new FlushConnection(settings)
  }

  async open(settings: string, onFailure?: (error: ReadSideError) => void): Promise<ReadSideMark> {
    this.#reads.refuseClosed()
    if (this.#reads.lastMark !== undefined) throw new ReadSideError('fenced', 'this read side is already open: create another one')
    const { schema } = this.#settings
    try {
      await this.#prepare()
      await this.#refuseIncomplete()
      // The update runs in an explicit transaction, so it is only committed once this process has seen its result.
      // Otherwise, a delayed update could reach Postgres after the next process has opened the read side. The update
      // would increase `boot` again, and that process would fail as `fenced`.
      const { rows } = await inTransaction(this.#reads.pool, (client) =>
        client.query(
          `update "${schema}".mark set boot = boot + 1, settings = coalesce(settings, $1)
            where settings is null or settings = $1 returning ${markColumns}, suspect`,
          [settings],
        ),
      )
      if (rows.length === 0) throw await this.#otherSettings(settings)
      const opened = markOf(rows[0])
      await this.#rowChecker.start(opened.boot, (rows[0] as { suspect: string | null }).suspect)
      this.#reads.lastMark = opened
      this.#reads.onFailure = onFailure
      return opened.mark
    } catch (error) {
      throw readSideErrorOf(error)
    }
  }

  async takeSnapshot(onPage: (page: Bytes) => Promise<void>): Promise<MachineSnapshot> {
    return takeSnapshot(this.#settings, this.#reads, this.#lastMark(), onPage).catch((error: unknown) => {
      if (error instanceof ReadSideError && error.code === 'damaged') this.#rowChecker.checkNow()
      throw error
    })
  }

  checkSnapshot(header: Bytes, settings: string): void {
    checkSnapshotHeader(header, form, settings)
  }

  async restore(name: string, header: Bytes, settings: string): Promise<MachineRestoration> {
    this.#reads.refuseClosed()
    if (this.#reads.lastMark !== undefined) throw new ReadSideError('fenced', 'this read side is already open: create another one')
    const mark = checkSnapshotHeader(header, form, settings)
    try {
      await this.#prepare()
    } catch (error) {
      throw readSideErrorOf(error)
    }
    return Restoration.begin(this.#settings, name, mark, settings)
  }

  async flush(batch: Flush): Promise<void> {
    const lastMark = this.#lastMark()
    const begun = performance.now()
    const running = this.#flusher.flush(batch, lastMark)
    this.#running = running.catch(() => {}) // `close` waits for the flush, even if it fails
    try {
      await running
    } catch (error) {
      throw this.#reads.failed(error)
    }
    this.#reads.lastMark = { boot: lastMark.boot, mark: batch.to }
    this.#counters.read_side_flushes++
    this.#counters.read_side_rows += batch.to.position - batch.from.position
    this.#counters.read_side_flush_ms += Math.round(performance.now() - begun)
  }

  /**
   * Makes all earlier flushes durable. To do so, commits an update and waits until its WAL is on disk, which implies
   * that all earlier WAL is on disk too.
   */
  async sync(): Promise<void> {
    if (this.#reads.lastMark === undefined) return // nothing was flushed
    const { schema } = this.#settings
    const rows = await this.#reads.query(
      'synod_sync',
      `update "${schema}".mark set boot = boot where boot = $1::bigint and set_config('synchronous_commit', 'on', true) = 'on' returning boot`,
      [this.#reads.lastMark.boot],
    )
    if (rows.length === 0) throw new ReadSideError('fenced', `another process has taken over the read side ${schema}: stop this one`)
  }

  async streamsNamed(names: readonly string[]): Promise<readonly StreamRow[]> {
    const { schema } = this.#settings
    const rows = await this.#reads.query(
      'synod_streams_named',
      `select s.name, s.number, r.revision + r.count - 1, r.stream from "${schema}".streams s
        left join lateral (select revision, count, stream from "${schema}".runs where stream = s.number order by revision desc limit 1) r on true
        where s.name = any($1::bytea[])`,
      [names.map((name) => Buffer.from(name))],
    )
    return requireNamed('streams', rows, names).map(([name, number, revision, stream]) => {
      if (revision === null) throw damaged(`stream ${Number(number)} has a row but no events`)
      if (stream !== number) throw wrongRow('runs')
      return { number: Number(number), name: text(name), revision: Number(revision) }
    })
  }

  async streamsNumbered(numbers: readonly number[]): Promise<readonly StreamName[]> {
    const rows = await this.#reads.query(
      'synod_streams_numbered',
      `select number, name from "${this.#settings.schema}".streams where number = any($1::integer[])`,
      [numbers],
    )
    const there = new Set(rows.map(([number]) => Number(number)))
    const missing = numbers.find((number) => !there.has(number))
    if (missing !== undefined) throw damaged(`stream ${missing} has no row`)
    return rows.map(([number, name]) => ({ number: Number(number), name: text(name) }))
  }

  async streamsWith(prefix: string, after: string, limit: number): Promise<readonly StreamName[]> {
    const rows = await this.#reads.query(
      'synod_streams_with',
      `select name, number from "${this.#settings.schema}".streams
        where name >= $1::bytea and name < $2::bytea and name > $3::bytea order by name limit $4::bigint`,
      [Buffer.from(prefix), endOfPrefix(prefix), Buffer.from(after), limit],
    )
    return requireListed('streams', rows, prefix, after).map(([name, number]) => ({ number: Number(number), name: text(name) }))
  }

  async lastEvents(questions: readonly LastEventQuestion[]): Promise<readonly EventRow[]> {
    const { schema } = this.#settings
    const rows = await this.#reads.query(
      'synod_last_events',
      `select r.revision, r.count, r.places, r.stream
        from unnest($1::integer[], $2::bigint[]) with ordinality as q (stream, revision_max, question)
        left join lateral (select revision, count, places, stream from "${schema}".runs
          where stream = q.stream and revision <= q.revision_max order by revision desc limit 1) r on true
        order by q.question`,
      [questions.map(({ streamNumber }) => streamNumber), questions.map(({ revisionMax }) => revisionMax)],
    )
    return rows.map(([revision, count, places, stream], at) => {
      const { streamNumber, revisionMax } = questions[at]!
      if (revision === null) throw damaged(`stream ${streamNumber} has no events`)
      if (stream !== streamNumber || Number(revision) > revisionMax) throw wrongRow('runs')
      const events = eventsOfRun(streamNumber, Number(revision), Number(count), bytes(places))
      return events[Math.min(revisionMax - Number(revision), events.length - 1)]!
    })
  }

  async streamEvents(streamNumber: number, from: number, to: number): Promise<readonly EventRow[]> {
    const { schema } = this.#settings
    const rows = await this.#reads.query(
      'synod_stream_events',
      `select revision, count, places, stream from "${schema}".runs where stream = $1::integer and revision <= $3::bigint
        and revision >= coalesce((select max(revision) from "${schema}".runs where stream = $1::integer and revision <= $2::bigint), 0)
        order by revision`,
      [streamNumber, from, to],
    )
    if (rows.some(([, , , stream]) => stream !== streamNumber)) throw wrongRow('runs')
    const events = rows
      .flatMap(([revision, count, places]) => eventsOfRun(streamNumber, Number(revision), Number(count), bytes(places)))
      .filter(({ revision }) => revision >= from && revision <= to)
    const gap = events.findIndex(({ revision }, at) => revision !== from + at)
    if (gap >= 0 || events.length !== to - from + 1)
      throw damaged(`stream ${streamNumber} is missing revision ${from + (gap >= 0 ? gap : events.length)}`)
    return events
  }

  async slotsHolding(from: number, to: number): Promise<readonly SlotRow[]> {
    const { schema } = this.#settings
    const rows = await this.#reads.query(
      'synod_slots_holding',
      `select slot, first_position, count, index from "${schema}".slots
        where first_position between (select max(first_position) from "${schema}".slots where first_position <= $1::bigint) and $2::bigint
        order by first_position`,
      [from, to],
    )
    const slots = rows.map(slotOf)
    let next = slots[0]?.firstPosition ?? Infinity
    if (next > from) throw damaged(`no slot row contains position ${from}`)
    for (const { slot, firstPosition, count } of slots) {
      if (firstPosition !== next)
        throw damaged(`the row of slot ${slot} begins at position ${firstPosition}, but the previous row ends at ${next - 1}`)
      next += count
    }
    if (next <= to) throw damaged(`no slot row contains position ${next}`)
    return slots
  }

  async slotsAt(positions: readonly number[]): Promise<readonly SlotRow[]> {
    const { schema } = this.#settings
    // `= any(array(…))` makes Postgres look up each row in the index. With `in`, a plan that was made for an empty
    // table would scan all slots on every call.
    const rows = await this.#reads.query(
      'synod_slots_at',
      `select slot, first_position, count, index from "${schema}".slots
        where first_position = any(array(select (select max(first_position) from "${schema}".slots where first_position <= p) from unnest($1::bigint[]) p))
        order by first_position`,
      [positions],
    )
    const slots = rows.map(slotOf)
    let at = 0
    for (const position of positions) {
      while (at < slots.length && slots[at]!.firstPosition + slots[at]!.count <= position) at++
      if ((slots[at]?.firstPosition ?? Infinity) > position) throw damaged(`no slot row contains position ${position}`)
    }
    return slots
  }

  async slots(from: Slot, to: Slot, limit: number): Promise<readonly SlotRow[]> {
    const rows = await this.#reads.query(
      'synod_slots',
      `select slot, first_position, count, index from "${this.#settings.schema}".slots
        where slot between $1::bigint and $2::bigint order by slot limit $3::bigint`,
      [from, to, limit],
    )
    const slots = rows.map(slotOf)
    if (slots.some(({ slot }, at) => slot > to || slot <= (slots[at - 1]?.slot ?? from - 1))) throw wrongRow('slots')
    return slots
  }

  async keys(above: number, limit: number): Promise<readonly KeyRow[]> {
    const rows = await this.#reads.query(
      'synod_keys',
      `select sequence, principal, key, digest, answer from "${this.#settings.schema}".keys where sequence > $1::bigint order by sequence limit $2::bigint`,
      [above, limit],
    )
    if (rows.some(([sequence], at) => Number(sequence) <= Number(rows[at - 1]?.[0] ?? above))) throw wrongRow('keys')
    return rows.map(([sequence, principal, key, digest, answer]) => ({
      sequence: Number(sequence),
      principal: text(principal),
      key: text(key),
      digest: bytes(digest),
      answer: bytes(answer),
    }))
  }

  postingsOf(questions: readonly PostingsQuestion[]): Promise<readonly (readonly number[])[]> {
    return findPostings(questions, this.#settings.schema, this.#reads)
  }

  terms(after: string): Promise<readonly Term[]> {
    return listTerms(after, this.#settings.schema, this.#reads)
  }

  async cellsNamed(keys: readonly string[]): Promise<readonly Cell[]> {
    const rows = await this.#reads.query(
      'synod_cells_named',
      `select key, value from "${this.#settings.schema}".cells where key = any($1::bytea[])`,
      [keys.map((key) => Buffer.from(key))],
    )
    return requireNamed('cells', rows, keys).map(cellOf)
  }

  async cells(prefix: string, after: string, limit: number): Promise<readonly Cell[]> {
    const rows = await this.#reads.query(
      'synod_cells',
      `select key, value from "${this.#settings.schema}".cells where key >= $1::bytea and key < $2::bytea and key > $3::bytea order by key limit $4::bigint`,
      [Buffer.from(prefix), endOfPrefix(prefix), Buffer.from(after), limit],
    )
    return requireListed('cells', rows, prefix, after).map(cellOf)
  }

  counters(): Readonly<Record<string, number>> {
    return {
      ...this.#counters,
      ...this.#reads.counters(),
      ...this.#rowChecker.counters,
      read_side_flush_retries: this.#flusher.retries,
    }
  }

  close(): Promise<void> {
    this.#reads.beginClosing()
    this.#rowChecker.close()
    this.#closing ??= this.#close()
    return this.#closing
  }

  async #close(): Promise<void> {
    await this.#running
    await this.#flusher.close()
    await closePool(this.#reads.pool)
  }

  /** Returns the mark that this process wrote last. Throws if the read side is not open. */
  #lastMark(): OwnedMark {
    this.#reads.refuseClosed()
    if (this.#reads.lastMark === undefined) throw new ReadSideError('closed', 'the read side is not open')
    return this.#reads.lastMark
  }

  /** Brings the schema up to date, and checks that it does not belong to another node. */
  async #prepare(): Promise<void> {
    const { pool } = this.#reads
    const { schema } = this.#settings
    await migrate(pool, schema, migrations, (code, message) => new ReadSideError(code, `the Postgres read side cannot start: ${message}`))
    if (this.#node !== undefined) await claim(pool, schema, this.#node)
  }

  /**
   * Throws if a restoration was begun but not finished. After a finished restoration, resets the row counts
   * (row-counts.ts). Also deletes the pages that earlier snapshots have left behind.
   */
  async #refuseIncomplete(): Promise<void> {
    const { pool } = this.#reads
    const { schema } = this.#settings
    await dropPages(pool, schema)
    await pool.query(`with finished as (delete from "${schema}".restoration where is_finished returning name)
      update "${schema}".mark set keys_base = null, postings_base = null, cells_base = null from finished`)
    const { rows } = await pool.query<{ name: string }>(`select name from "${schema}".restoration`)
    if (rows[0] !== undefined) throw incomplete(rows[0].name)
  }

  async #otherSettings(settings: string): Promise<ReadSideError> {
    const { rows } = await this.#reads.pool.query<{ settings: string }>(`select settings from "${this.#settings.schema}".mark`)
    if (rows.length === 0) return damaged('its mark is missing')
    return new ReadSideError(
      'other_settings',
      `the read side was created with ${rows[0]?.settings} and cannot be opened with ${settings}: these settings are the same on every node and never change`,
    )
  }
}

function slotOf([slot, firstPosition, count, index]: Row): SlotRow {
  return { slot: Number(slot), firstPosition: Number(firstPosition), count: Number(count), index: bytes(index) }
}

function cellOf([key, value]: Row): Cell {
  return { key: text(key), value: bytes(value) }
}
