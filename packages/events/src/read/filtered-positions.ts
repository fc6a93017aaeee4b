/**
 * Finds the positions of the events that match a filter's types, tags and categories, in order. In this file, a *rank*
 * is a position or, in a backward scan, the negated position. So ranks always ascend.
 *
 * Each type, tag and category has a list of postings. To *seek* a rank in a list is to find the first rank in the list
 * at or after it. Unions and intersections of lists support seeking too. The lists of an intersection skip ahead to
 * each other's ranks, so the work depends on the rarest term, and only the necessary parts of the other lists are
 * loaded.
 *
 * A seek is synchronous. If the postings that it needs are not in memory, the answer is `missing`. Then all missing
 * postings are fetched together, and the seek is repeated. The end of a scan is fixed, and the events up to it never
 * change. So concurrent flushes and appends do not affect the scan. Usually a list fetches a run of consecutive
 * postings. But if it is intersected with a list that has few ranks, it looks up only those ranks.
 *
 * The work is counted in steps: a step is one seek in one list. The number of steps is limited, and the scan regularly
 * yields to other work. The caller learns how far the scan got, whether or not it found anything.
 */
import type { EventFilter } from '@synod/event-record'
import { nextTurn, type Scheduler } from '@synod/scheduler'
import { firstWhere } from '@synod/codec'
import type { PostingsIndex } from '../read-side/postings-index.ts'
import { questionsMax, type PostingsQuestion } from '../read-side/read-side.ts'
import type { Term, TermKind } from '../read-side/terms.ts'

/** A fetch counts as this many steps for each list whose postings it loads. */
const fetchSteps = 32
/** The number of steps after which the scan yields to other work. */
const turnSteps = 2048
/** The cost of a step, relative to that of locating an event. */
const stepCost = 0.25
/** How many postings to fetch at a time: few at first, and more each time the scan has consumed the previous batch. */
const [firstFetch, lastFetch] = [64, 1024]
/** The maximum number of individual ranks to look up at once. */
const pointsMax = 64
/**
 * Decides how a list fetches missing postings. Suppose that its last run of postings covered 1,000 positions. If the
 * ranks that will be sought next are spread over more than `pointsSpreadFactor` × 1,000 positions, the list looks up
 * just those ranks. Otherwise it fetches another run of consecutive postings.
 */
const pointsSpreadFactor = 4

const missing = 'missing'

/**
 * The result of seeking a rank. The seek has moved from the requested rank to `at`, and all the ranks that it skipped
 * fail the filter. If `isHit` is true, `at` passes the filter. Otherwise, `at` is the next rank to seek.
 */
interface SeekResult {
  readonly at: number
  readonly isHit: boolean
}

const nowhere: SeekResult = { at: Infinity, isHit: false }

/** Returns the ranks that the caller will seek next, beginning with the current one. The list may be incomplete. */
type UpcomingRanks = () => readonly number[]

interface Seek {
  /** Seeks the first match at or after `rank`. `rank` must not decrease from one call to the next. */
  seek(rank: number, upcoming?: UpcomingRanks): SeekResult | typeof missing
  /** Returns this list's next ranks, as far as they are known. Some of them may turn out not to pass the filter. */
  upcoming(): readonly number[]
}

interface ScanRange {
  /** The range of positions to scan. Both `from` and `to` are inclusive. */
  readonly from: number
  readonly to: number
  readonly backward: boolean
}

interface FilteredPositionsOptions {
  readonly postings: PostingsIndex
  readonly scheduler: Scheduler
  readonly filter: EventFilter
  readonly range: ScanRange
  readonly stepsMax: number
  /** Called with the cost of the steps, and may throw to interrupt the scan (read-permits.ts). */
  readonly charge: ((cost: number) => void) | undefined
}

export class FilteredPositions {
  readonly #scheduler: Scheduler
  readonly #lists: TermLists
  readonly #seek: Seek | undefined
  readonly #sign: 1 | -1
  readonly #last: number
  readonly #stepsMax: number
  readonly #charge: FilteredPositionsOptions['charge']
  readonly #start: number
  /** The next rank to look at. */
  #rank: number
  #steps = 0
  #turnAt = turnSteps

  constructor({ postings, scheduler, filter, range, stepsMax, charge }: FilteredPositionsOptions) {
    const { from, to, backward } = range
    this.#scheduler = scheduler
    this.#lists = new TermLists(postings, range)
    this.#seek = seekOf(filter, this.#lists)
    this.#sign = backward ? -1 : 1
    this.#rank = backward ? -to : from
    this.#start = this.#rank
    this.#last = backward ? -from : to
    this.#stepsMax = stepsMax
    this.#charge = charge
  }

  /** True if the whole range was scanned. */
  get isEnd(): boolean {
    return this.#rank > this.#last
  }

  /**
   * True if the whole range was scanned, or if the scan has reached `stepsMax`. That limit only applies once the scan
   * has advanced by at least one position.
   */
  get isOver(): boolean {
    return this.isEnd || (this.#steps >= this.#stepsMax && this.#rank > this.#start)
  }

  /** The first position that has not been scanned yet, in the direction of the scan. */
  get next(): number {
    return this.#rank * this.#sign
  }

  /** Returns the next `count` positions that pass the filter, or fewer if the scan ends first (see `isOver`). */
  async take(count: number): Promise<number[]> {
    const found: number[] = []
    while (found.length < count && !this.isOver) {
      const stepsBefore = this.#steps
      const result = this.#seekNext()
      if (result === missing) this.#steps += fetchSteps * (await this.#lists.fetch())
      else if (result.at > this.#last) this.#rank = this.#last + 1
      else {
        this.#rank = result.at
        if (result.isHit) found.push(this.#rank++ * this.#sign)
      }
      this.#charge?.((this.#steps - stepsBefore) * stepCost)
      if (this.#steps >= this.#turnAt) await this.#turn()
    }
    return found
  }

  #seekNext(): SeekResult | typeof missing {
    if (this.#seek === undefined) {
      this.#steps++
      return { at: this.#rank, isHit: true }
    }
    const before = this.#lists.seeks
    const result = this.#seek.seek(this.#rank)
    this.#steps += Math.max(1, this.#lists.seeks - before)
    return result
  }

  #turn(): Promise<void> {
    this.#turnAt = this.#steps + turnSteps
    return nextTurn(this.#scheduler)
  }
}

/** Builds the Seek for a filter's types, tags and categories. Returns undefined if they match every event. */
function seekOf({ items = [], categories = [] }: EventFilter, lists: TermLists): Seek | undefined {
  const parts: Seek[] = []
  if (items.length > 0) {
    parts.push(
      union(
        items.map(({ types = [], tags = [] }) => {
          const all: Seek[] = tags.map((tag) => lists.of('tag', tag))
          if (types.length > 0) all.push(union(types.map((type) => lists.of('type', type))))
          return intersection(all)
        }),
      ),
    )
  }
  if (categories.length > 0) parts.push(union(categories.map((category) => lists.of('category', category))))
  return parts.length === 0 ? undefined : intersection(parts)
}

/**
 * The posting lists that one scan uses, one for each term. Postings that are not in memory yet are fetched for all
 * lists in one batch.
 */
class TermLists {
  readonly #source: PostingsIndex
  readonly #range: ScanRange
  readonly #lists = new Map<Term, TermList>()
  #lacking = new Set<TermList>()
  /** The number of seeks so far, in all lists together. */
  seeks = 0

  constructor(source: PostingsIndex, range: ScanRange) {
    this.#source = source
    this.#range = range
  }

  of(kind: TermKind, text: string): Seek {
    const term = this.#source.termOf(kind, text)
    const known = this.#lists.get(term)
    if (known !== undefined) return known
    const list: TermList = new TermList(this.#range, term, { onSeek: () => this.seeks++, onLacking: () => this.#lacking.add(list) })
    this.#lists.set(term, list)
    return list
  }

  /** Fetches the postings that the lists are waiting for. Returns the number of lists that were waiting. */
  async fetch(): Promise<number> {
    const lacking = [...this.#lacking]
    this.#lacking = new Set()
    const questions = lacking.map((list) => list.questions())
    const answers = await this.#ask(questions.flat())
    let next = 0
    for (const [at, list] of lacking.entries()) list.answered(answers.slice(next, (next += questions[at]!.length)))
    return lacking.length
  }

  async #ask(questions: readonly PostingsQuestion[]): Promise<readonly (readonly number[])[]> {
    const answers: (readonly number[])[] = []
    for (let at = 0; at < questions.length; at += questionsMax)
      answers.push(...(await this.#source.findAll(questions.slice(at, at + questionsMax))))
    return answers
  }
}

interface TermListHandlers {
  onSeek(): void
  /** Called when a seek needs postings that are not in memory. */
  onLacking(): void
}

/**
 * The postings of one term. The list caches one run of consecutive postings, and the results of its latest lookups of
 * individual ranks.
 */
class TermList implements Seek {
  readonly #range: ScanRange
  readonly #term: Term
  readonly #handlers: TermListHandlers
  /** The ranks of all events that have the term, in the range from `#first` to `#last` (inclusive). */
  #ranks: readonly number[] = []
  #at = 0
  #first = Infinity
  #last = -Infinity
  /** The results of looking up individual ranks: true if the event at that rank has the term. */
  #points: ReadonlyMap<number, boolean> = new Map()
  #wanted: readonly number[] = []
  #limit = firstFetch

  constructor(range: ScanRange, term: Term, handlers: TermListHandlers) {
    this.#range = range
    this.#term = term
    this.#handlers = handlers
  }

  seek(rank: number, upcoming?: UpcomingRanks): SeekResult | typeof missing {
    this.#handlers.onSeek()
    if (rank < this.#first || rank > this.#last) {
      const point = this.#points.get(rank)
      if (point === undefined) return this.#lack(rank, upcoming)
      return point ? { at: rank, isHit: true } : { at: rank + 1, isHit: false }
    }
    this.#at = gallop(this.#ranks, this.#at, rank)
    const at = this.#ranks[this.#at]
    // `#last` is normally the run's last rank, so a rank is found. If none is found, `#last` is Infinity: the run
    // extends to the end of the scan, and the list has no more ranks.
    return at === undefined ? nowhere : { at, isHit: true }
  }

  upcoming(): readonly number[] {
    return this.#ranks.slice(this.#at, this.#at + pointsMax)
  }

  questions(): readonly PostingsQuestion[] {
    const { from, to, backward } = this.#range
    const term = this.#term
    if (this.#wanted.length > 1)
      return this.#wanted.map((rank) => ({ term, from: Math.abs(rank), to: Math.abs(rank), backward: false, limit: 1 }))
    const [rank = 0] = this.#wanted
    return [{ term, ...(backward ? { from, to: -rank } : { from: rank, to }), backward, limit: this.#limit }]
  }

  answered(answers: readonly (readonly number[])[]): void {
    if (this.#wanted.length > 1) {
      this.#points = new Map(this.#wanted.map((rank, at) => [rank, answers[at]!.length > 0]))
      return
    }
    const [found = []] = answers
    const [rank = 0] = this.#wanted
    this.#ranks = this.#range.backward ? found.map((position) => -position) : found
    this.#at = 0
    this.#first = rank
    this.#last = found.length < this.#limit ? Infinity : this.#ranks.at(-1)!
  }

  #lack(rank: number, upcoming: UpcomingRanks | undefined): typeof missing {
    const length = this.#last - this.#first
    // If the scan continues near the end of the last run of postings, fetch a longer run. If it has jumped far ahead,
    // fetch a short one.
    this.#limit = rank - this.#last <= length ? Math.min(lastFetch, this.#limit * 4) : firstFetch
    this.#wanted = [rank]
    if (length > 0 && upcoming !== undefined) {
      const points = upcoming().filter((point) => point >= rank)
      if (points[0] === rank && points.at(-1)! - rank > pointsSpreadFactor * length) this.#wanted = points
    }
    this.#handlers.onLacking()
    return missing
  }
}

/** Seeks only in the parts that the scan has caught up with, so a part costs nothing while it is ahead. */
function union(parts: readonly Seek[]): Seek {
  if (parts.length === 1) return parts[0]!
  // Holds each part with the result of its latest seek, in descending order. So the last result is that of the union.
  const queue = parts.map((part) => ({ part, result: { at: -Infinity, isHit: false } }))
  return {
    seek(rank, upcoming) {
      let lacks = false
      for (const entry of queue.splice(firstWhere(0, queue.length, (at) => queue[at]!.result.at <= rank))) {
        const result = entry.part.seek(rank, upcoming)
        if (result === missing) lacks = true
        else entry.result = result
        const place = firstWhere(0, queue.length, (at) => !comesAfter(queue[at]!.result, entry.result))
        queue.splice(place, 0, entry)
      }
      return lacks ? missing : queue.at(-1)!.result
    },
    // The next `pointsMax` ranks can only come from that many of the nearest parts.
    upcoming: () => queue.slice(-pointsMax).reduce<readonly number[]>((ranks, { part }) => merged(ranks, part.upcoming()), []),
  }
}

function intersection(given: readonly Seek[]): Seek {
  if (given.length === 1) return given[0]!
  // The part that skipped ahead most recently is moved to the front, because it probably has the fewest matches.
  const parts = [...given]
  return {
    seek(rank, upcoming) {
      let lacks = false
      for (const [index, part] of parts.entries()) {
        const result = part.seek(rank, index === 0 || lacks ? upcoming : () => parts[0]!.upcoming())
        // If postings are missing, still seek in the remaining parts, so that all missing postings are fetched
        // together.
        if (result === missing) lacks = true
        else if (result.at > rank) {
          if (index > 0 && result.isHit) parts.unshift(...parts.splice(index, 1))
          return { at: result.at, isHit: false }
        }
      }
      return lacks ? missing : { at: rank, isHit: true }
    },
    upcoming: () => parts[0]!.upcoming(),
  }
}

/**
 * Merges two ascending lists, removes duplicates, and returns at most the first `pointsMax` ranks. It has to be fast,
 * because its work counts as no steps.
 */
function merged(one: readonly number[], other: readonly number[]): readonly number[] {
  const ranks: number[] = []
  for (let left = 0, right = 0; ranks.length < pointsMax && (left < one.length || right < other.length);) {
    const rank = Math.min(one[left] ?? Infinity, other[right] ?? Infinity)
    if (one[left] === rank) left++
    if (other[right] === rank) right++
    ranks.push(rank)
  }
  return ranks
}

/** Orders the results of seeks by rank. At the same rank, a hit comes first. */
function comesAfter(one: SeekResult, other: SeekResult): boolean {
  return one.at > other.at || (one.at === other.at && other.isHit && !one.isHit)
}

/**
 * Returns the index of the first element that is at or above `rank`, searching from index `start`. A nearby element is
 * found immediately. To reach a distant one, the search keeps doubling its step size.
 */
function gallop(ranks: readonly number[], start: number, rank: number): number {
  let [low, step] = [start, 1]
  while (low + step < ranks.length && ranks[low + step]! < rank) {
    low += step
    step *= 2
  }
  return firstWhere(low, Math.min(ranks.length, low + step), (at) => ranks[at]! >= rank)
}
