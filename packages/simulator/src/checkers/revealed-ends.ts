/**
 * Checks the pages that reads returned, for runs where retention may hide events. A page may omit an event if some node
 * had hidden it by the time the read returned. The page must show all other events. For example, if a forward read from
 * position 7 returned an empty page and event 7 was not hidden, the log had not yet reached position 7.
 * `stays-hidden.ts` and `retention.ts` contain the other checks of hidden events.
 */
import type { AllRead, HistoryOperation, PageArguments, StreamRead } from './history.ts'
import type { Violation } from './violation.ts'
import type { Witness } from './witness.ts'

/** Returns the same operations, together with what their pages reveal about the end of the log or stream. */
export function withRevealedEnds(
  operations: readonly HistoryOperation[],
  witness: Witness,
): { readonly operations: readonly HistoryOperation[]; readonly violations: readonly Violation[] } {
  const violations: Violation[] = []
  const revealed = operations.map((operation) => {
    if (operation.kind === 'append' || operation.page === undefined) return operation
    const end = endOf(operation, operation.page, witness)
    if (typeof end !== 'string') return operation.kind === 'readAll' ? { ...operation, head: end } : { ...operation, revision: end }
    const { client, call, returned, kind, page } = operation
    violations.push({ kind: 'query', message: `${kind} of ${client}, ${call} to ${returned}, ${JSON.stringify(page)}: ${end}` })
    return { ...operation, ...(kind === 'readAll' ? { head: { atLeast: 0 } } : { revision: { atLeast: -1 } }) } as AllRead | StreamRead
  })
  return { operations: revealed, violations }
}

type End = { readonly atLeast: number; readonly below: number }

function endOf(read: AllRead | StreamRead, page: PageArguments, witness: Witness): End | string {
  const { events = [], returned } = read
  if (read.kind === 'readAll') {
    const positions = events.map(({ position }) => position)
    return endOfPage(positions, page, 1, (from) => witness.nextKept(from, returned))
  }
  if (events.some(({ stream }) => stream !== read.stream)) return 'an event of another stream'
  const revisions = events.map(({ revision }) => revision)
  return endOfPage(revisions, page, 0, (from) => witness.nextKeptRevision(read.stream, from, returned))
}

/**
 * Infers from a page where the log or stream ended, and returns a lower and an upper bound. Returns an error message if
 * the page is wrong. `numbers` are the positions or revisions in the page. `first` is the lowest possible number: 1 for
 * positions, 0 for revisions.
 */
function endOfPage(
  numbers: readonly number[],
  { direction, from, limit }: PageArguments,
  first: number,
  nextKept: (from: number) => number,
): End | string {
  if (numbers.length > limit) return `${numbers.length} events, but the limit was ${limit}`
  const isForward = direction === 'forward'
  const ascending = isForward ? numbers : numbers.toReversed()
  const start = Math.max(first, isForward ? (from ?? first) : first)
  const top = isForward ? Infinity : (from ?? Infinity)
  for (const [at, number] of ascending.entries()) {
    // A backward page may have stopped at its limit, so events older than its oldest event do not count as omitted.
    const before = at > 0 ? ascending[at - 1]! + 1 : isForward ? start : number
    if (number < before || number > top) return `${number} is out of order in its page`
    if (nextKept(before) < number) return `it left out ${nextKept(before)}, which is not hidden`
  }
  const last = ascending.at(-1)
  if (isForward) return { atLeast: last ?? first - 1, below: last === undefined ? nextKept(start) : Infinity }
  const next = nextKept(last === undefined ? first : last + 1)
  return { atLeast: last ?? first - 1, below: next <= top ? next : Infinity }
}
