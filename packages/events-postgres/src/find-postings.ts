/**
 * Answers a batch of questions, each of which asks for the positions of one term within a range. It is not known in
 * advance how many rows an answer needs, so the rows are fetched in steps. Each step is one statement for all
 * unanswered questions, and asks for about as many rows as are still missing. So a reader that wants ten positions of a
 * common term does not read all rows of that term.
 */
import { termBytes, type PostingsQuestion } from '@synod/events'
import { arrayLiteral } from '@synod/postgres-schema'
import { doesNotDecode, positionsOf, type PostingRow } from './posting-rows.ts'
import type { ReadPool } from './read-pool.ts'
import { bytes, wrongRow } from './row.ts'

/**
 * The maximum number of rows that one step (one SQL query) reads for all questions together. These rows take a few
 * megabytes. Each question gets at least one row, even if this exceeds the limit.
 */
const stepRowsMax = 4096
/** The maximum number of rows that a step reads for one question. These rows contain up to half a million positions. */
const questionRowsMax = 1024
/** How many rows the first step reads for one question, when it is not known yet how many positions a row has. */
const firstRows = 16

/**
 * Looks up the positions that each question asks for, and returns them in the order of the questions. Rejects with a
 * ReadSideError `damaged` if a row is damaged.
 */
export async function findPostings(
  questions: readonly PostingsQuestion[],
  schema: string,
  reads: ReadPool,
): Promise<readonly (readonly number[])[]> {
  const searches = questions.map((question) => new Search(question))
  for (;;) {
    const open = searches.filter((search) => search.open)
    if (open.length === 0) return searches.map(({ found }) => found)
    const rowsMax = Math.max(1, Math.floor(stepRowsMax / open.length))
    for (const search of open) search.ask(rowsMax)
    const rows = await reads.query('synod_postings', statement(schema), [
      Buffer.from(open.map(({ term }) => term).join(''), 'latin1'),
      arrayLiteral(open.map(({ low }) => low)),
      arrayLiteral(open.map(({ high }) => high)),
      arrayLiteral(open.map(({ asked }) => asked)),
      arrayLiteral(open.map(({ backward }) => backward)),
    ])
    for (const [question, first, last, count, positions, isOfTerm] of rows) {
      if (Number(isOfTerm) !== 1) throw wrongRow('postings')
      open[Number(question) - 1]?.take({ first: Number(first), last: Number(last), count: Number(count), positions: bytes(positions) })
    }
    for (const search of open) search.stepEnded()
  }
}

/**
 * Returns the SQL for one step. The index finds rows by their last position, so it would miss a row that begins inside
 * the range and ends after `high`. The statement therefore also looks at the first row that ends at or after `high`,
 * and includes it if it overlaps the range. The union has one branch for each direction of reading, so that Postgres
 * stops reading the index at the row limit.
 *
 * Most backward questions come from the conditions of appends, and find nothing. `exists` answers these with one search
 * of the index instead of two. `offset 0` stops Postgres from merging a subquery into the rest of the statement.
 */
function statement(schema: string): string {
  const questions = `select substring($1::bytea from (question::integer - 1) * ${termBytes} + 1 for ${termBytes}) as term, *
    from unnest($2::bigint[], $3::bigint[], $4::integer[], $5::boolean[]) with ordinality as q (low, high, asked, backward, question) offset 0`
  const overlapping = `select first, last, count, positions, term from "${schema}".postings where term = q.term and last between q.low and
    coalesce((select case when first <= q.high then last end from "${schema}".postings where term = q.term and last >= q.high order by last limit 1), q.high)`
  return `select q.question, p.first, p.last, p.count, p.positions, (p.term = q.term)::integer
    from (${questions}) q
    cross join lateral (
      (${overlapping} and not q.backward order by last limit q.asked)
      union all
      (${overlapping} and q.backward order by last desc limit q.asked)
    ) p
    where not q.backward or exists (select from "${schema}".postings where term = q.term and last >= q.low offset 0)`
}

class Search {
  readonly term: string
  readonly backward: boolean
  readonly #limit: number
  readonly found: number[] = []
  /** The range that is still to be searched. */
  low: number
  high: number
  /** The maximum number of rows that the current step may read. */
  asked = 0
  #taken = 0
  #rows = 0
  #ended = false

  constructor({ term, from, to, backward, limit }: PostingsQuestion) {
    this.term = term
    this.backward = backward
    this.#limit = limit
    this.low = from
    this.high = to
  }

  get open(): boolean {
    return !this.#ended && this.found.length < this.#limit && this.low <= this.high
  }

  ask(rowsMax: number): void {
    const missing = this.#limit - this.found.length
    const wanted = this.#rows === 0 ? firstRows : Math.ceil((missing * this.#rows) / Math.max(1, this.found.length)) + 1
    this.asked = Math.min(missing, wanted, questionRowsMax, rowsMax)
    this.#taken = 0
  }

  /**
   * Takes the next row in the direction of reading. The row must overlap the range from `low` to `high`. Ignores rows
   * once enough positions have been found.
   */
  take(row: PostingRow): void {
    const { term, backward, low, high, found } = this
    if (found.length >= this.#limit) return
    if (backward ? row.first > high : row.last < low) throw doesNotDecode(term, row)
    const positions = positionsOf(term, row).filter((position) => position >= low && position <= high)
    if (backward) positions.reverse()
    for (const position of positions) found.push(position)
    if (backward) this.high = row.first - 1
    else this.low = row.last + 1
    this.#taken++
  }

  stepEnded(): void {
    this.#rows += this.#taken
    this.#ended = this.#taken < this.asked
  }
}
