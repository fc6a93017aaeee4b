import { termBytes, type Term } from '@synod/events'
import type { ReadPool } from './read-pool.ts'
import { bytes, wrongRow } from './row.ts'

/**
 * The number of rows that are read for one page. The limit counts rows rather than distinct terms, so that a term with
 * millions of rows cannot make a page slow.
 */
const termRowsMax = 2048

/** Implements `terms` of ReadSide. Rejects with a ReadSideError `damaged` if the rows are out of order. */
export async function listTerms(after: string, schema: string, reads: ReadPool): Promise<readonly Term[]> {
  // The terms are joined into one value, because parsing a row for each term would take most of the time.
  const [row] = await reads.query(
    'synod_terms',
    `select coalesce(string_agg(term, ''), '') from
      (select term from "${schema}".postings where term > $1::bytea order by term limit ${termRowsMax}) page`,
    [Buffer.from(after, 'latin1')],
  )
  const joined = Buffer.from(bytes(row?.[0])).toString('latin1')
  const terms: Term[] = []
  for (let at = 0; at < joined.length; at += termBytes) {
    const term = joined.slice(at, at + termBytes)
    if (term === terms.at(-1)) continue
    if (term.length < termBytes || term <= (terms.at(-1) ?? after)) throw wrongRow('postings')
    terms.push(term)
  }
  return terms
}
