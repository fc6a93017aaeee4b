/**
 * The table of executed entries, which is the same on every node. A protocol may decide an entry twice, and the process
 * that made an entry (its origin) offers it again if the outcome of the earlier offer is unknown. With this table,
 * every node executes an entry at most once.
 *
 * The table has one row for each node that has proposed an entry in the current epoch, and is emptied when the next
 * epoch begins. Emptying the table is safe, because an origin enters an epoch only after it has applied all earlier
 * epochs. By then, the origin knows which of its entries were executed, and does not offer those again.
 */
import type { ByteReader, ByteWriter, NodeId } from '@synod/codec'
import type { EntryId } from './entry.ts'

interface Row {
  /** The highest boot number among the executed entries of the row's node. */
  boot: number
  /** The highest sequence number among the executed entries from that boot. */
  highest: number
  /**
   * The numbers below `highest` that have not been executed, ascending. Entries can overtake each other, so these may
   * still be decided.
   */
  missing: number[]
}

/**
 * The maximum length of a node's `missing` list. Beyond this limit, the oldest numbers are dropped, and their entries
 * are never executed. An origin normally has far fewer entries in flight. Every node must use the same limit, because
 * it affects which entries are executed.
 */
const missingMax = 64

export class ExecutedEntries {
  readonly #rows = new Map<NodeId, Row>()

  /**
   * Returns whether the entry has to be executed, and adds it to the table. Once an entry from a later boot has been
   * executed, entries from earlier boots of the same node are skipped. This is safe: the processes that proposed them
   * have ended, so their callers already treat the outcome as unknown. Implements `IsNew` in LogRepair.tla.
   */
  add({ node, boot, number }: EntryId): boolean {
    let row = this.#rows.get(node)
    if (row === undefined || /* @fault later-boot-hidden-by-an-earlier-one */ boot > row.boot)
      this.#rows.set(node, (row = { boot, highest: 0, missing: [] }))
    // @fault entry-of-an-earlier-boot-executed
    if (boot < row.boot) return false
    if (number > row.highest) {
      for (let missing = Math.max(row.highest + 1, number - missingMax); missing < number; missing++) row.missing.push(missing)
      if (row.missing.length > missingMax) row.missing = row.missing.slice(-missingMax)
      row.highest = number
      return true
    }
    const at = row.missing.indexOf(number)
    if (at >= 0) row.missing.splice(at, 1)
    // @fault repetition-executed
    return at >= 0
  }

  /** Must be called when an epoch ends. */
  clear(): void {
    this.#rows.clear()
  }

  /** count u32 · (node string · boot u53 · highest u53 · count u32 · missing u53…)… */
  encode(writer: ByteWriter): void {
    writer.u32(this.#rows.size)
    for (const [node, { boot, highest, missing }] of this.#rows) {
      writer.string(node).u53(boot).u53(highest).u32(missing.length)
      for (const number of missing) writer.u53(number)
    }
  }

  /** Throws a MalformedError if the bytes are invalid. */
  decode(reader: ByteReader): void {
    for (let left = reader.count(24); left > 0; left--) {
      const [node, boot, highest] = [reader.string(), reader.u53(), reader.u53()]
      this.#rows.set(node, { boot, highest, missing: Array.from({ length: reader.count(8) }, () => reader.u53()) })
    }
  }
}
