/**
 * Checks linearizability in one sweep over all calls and returns. The log is the witness: it provides the order of the
 * operations. Each operation has a coordinate, which is its place in that order (`coordinates.ts`). The sweep keeps the
 * highest coordinate of all operations that have returned. An operation that is called later must not be below that
 * coordinate.
 *
 * Some operations could have any coordinate in an interval. The sweep gives each of them the lowest coordinate that is
 * possible at the time of its call, because that choice restricts later operations the least. So the sweep never
 * reports a violation in a history that has a valid order.
 *
 * An unanswered append must not be below the operations that returned before its call, but it does not restrict later
 * operations. A local read may be stale, but it must match some state of the log. It also must not show an append that
 * was called after the read returned.
 */
import { coordinateOfAppend, intervalOf, whileRevisionIs, type Interval } from './coordinates.ts'
import type { AppendOperation, HistoryOperation } from './history.ts'
import type { Violation } from './violation.ts'
import type { Witness } from './witness.ts'

/** The maximum number of violations to report. The first ones are the most useful. */
const violationsMax = 20

/**
 * How the sweep checks an operation. Below, "the bound" is the highest coordinate of all operations that have returned.
 *
 * - `answered`: must not be below the bound when it is called, and raises the bound when it returns.
 * - `unanswered`: must not be below the bound when it is called, but never raises the bound.
 * - `local`: a local read, which may be below the bound.
 */
type Rule = 'answered' | 'unanswered' | 'local'

interface Placed extends Interval {
  readonly rule: Rule
}

export function checkLinearizability(history: readonly HistoryOperation[], witness: Witness): Violation[] {
  return new Sweep(history, witness).run()
}

class Sweep {
  readonly #history: readonly HistoryOperation[]
  readonly #witness: Witness
  readonly #violations: Violation[] = []
  readonly #lows: Float64Array
  readonly #highs: Float64Array
  /** The rule for each operation. Undefined if the operation is not checked. */
  readonly #rules: (Rule | undefined)[] = []
  /** Element p is the latest call time among the appends 0 to p, where appends are numbered in log order. */
  readonly #calledBy: Float64Array

  constructor(history: readonly HistoryOperation[], witness: Witness) {
    this.#history = history
    this.#witness = witness
    this.#lows = new Float64Array(history.length)
    this.#highs = new Float64Array(history.length)
    this.#calledBy = new Float64Array(witness.appends.length).fill(-Infinity)
  }

  run(): Violation[] {
    this.#assignCoordinates()
    let bound = 0
    let boundBy = -1
    for (const moment of this.#moments()) {
      const at = moment >> 1
      if ((moment & 1) === 0) this.#onCall(at, bound, boundBy)
      else {
        const rule = this.#rules[at]
        if (rule === 'answered' || rule === 'local') this.#onReturn(at)
        const low = this.#lows[at] ?? 0
        if (rule === 'answered' && low > bound) [bound, boundBy] = [low, at]
      }
      if (this.#violations.length >= violationsMax) break
    }
    return this.#violations
  }

  #assignCoordinates(): void {
    this.#history.forEach((operation, at) => {
      const placed = this.#placed(operation)
      this.#rules.push(placed?.rule)
      if (placed === undefined) return
      this.#lows[at] = placed.low
      this.#highs[at] = placed.high
    })
    let latest = -Infinity
    this.#calledBy.forEach((called, appendIndex) => {
      latest = Math.max(latest, called)
      this.#calledBy[appendIndex] = latest
    })
  }

  #placed(operation: HistoryOperation): Placed | undefined {
    if (operation.kind !== 'append') {
      return { ...intervalOf(operation, this.#witness), rule: operation.consistency === 'local' ? 'local' : 'answered' }
    }
    const appendIndex = this.#witness.appendIndexOf(operation.identity)
    if (appendIndex >= 0) this.#calledBy[appendIndex] = operation.call
    const { outcome } = operation
    if (outcome.kind === 'rejected') {
      // A refused append is normally checked like a read. But if the append is in the log, another of its attempts took
      // effect, so treat it as an append that got no answer.
      if (appendIndex >= 0) return { low: coordinateOfAppend(appendIndex), high: coordinateOfAppend(appendIndex) + 1, rule: 'unanswered' }
      return { ...whileRevisionIs(operation.stream, outcome.actual, this.#witness), rule: 'answered' }
    }
    // Skip an append that is not in the log. If it was lost, `exactly-once.ts` reports that.
    if (appendIndex < 0) return undefined
    return {
      low: coordinateOfAppend(appendIndex),
      high: coordinateOfAppend(appendIndex) + 1,
      rule: outcome.kind === 'unknown' ? 'unanswered' : 'answered',
    }
  }

  /**
   * Returns all calls and returns, sorted by time. At equal times, calls come first. The call of operation i is encoded
   * as 2i, and its return as 2i + 1.
   */
  #moments(): Uint32Array {
    const count = this.#history.length
    const times = new Float64Array(count * 2)
    this.#history.forEach(({ call, returned }, at) => {
      times[at * 2] = call
      times[at * 2 + 1] = returned
    })
    const moments = Uint32Array.from({ length: count * 2 }, (_, at) => at)
    return moments.sort((left, right) => {
      const [a, b] = [times[left] ?? 0, times[right] ?? 0]
      return a === b ? (left & 1) - (right & 1) || left - right : a - b
    })
  }

  #onCall(at: number, bound: number, boundBy: number): void {
    const rule = this.#rules[at]
    if (rule === undefined) return
    const operation = this.#history[at]
    const [low = 0, high = 0] = [this.#lows[at], this.#highs[at]]
    if (rule === 'local') {
      if (low >= high) this.#addViolation(at, 'matches no moment of the log')
      return
    }
    const isAppend = operation?.kind === 'append' && high === low + 1 && (low & 1) === 1
    const fits = isAppend ? low > bound : Math.max(low, bound) < high
    if (!fits)
      this.#addViolation(
        at,
        `is at coordinate ${text({ low, high })}, but coordinate ${bound} had been seen before by ${this.#named(boundBy)}`,
      )
    this.#lows[at] = Math.max(low, isAppend ? low : bound)
  }

  /** Checks that every append ordered before the operation was called before the operation returned. */
  #onReturn(at: number): void {
    const low = this.#lows[at] ?? 0
    const appendIndex = Math.min(Math.ceil(low / 2), this.#calledBy.length) - 1
    const returned = this.#history[at]?.returned ?? 0
    if (appendIndex < 0 || (this.#calledBy[appendIndex] ?? 0) <= returned) return
    this.#addViolation(
      at,
      `returned at ${returned}, but saw append ${this.#witness.appends[appendIndex]?.identity}, or one before it, which was called later`,
    )
  }

  #addViolation(at: number, what: string): void {
    this.#violations.push({ kind: 'linearizability', message: `${this.#named(at)} ${what}` })
  }

  #named(at: number): string {
    const operation = this.#history[at]
    if (operation === undefined) return 'nothing'
    const { client, call, returned } = operation
    return `${describe(operation)} of ${client}, ${call} to ${returned},`
  }
}

function describe(operation: HistoryOperation): string {
  if (operation.kind === 'append') return `append ${operation.identity} (${describeOutcome(operation)})`
  const what = operation.kind === 'readAll' ? operation.head : operation.revision
  return `${operation.kind}${operation.kind === 'readStream' ? ` of ${operation.stream}` : ''} ${JSON.stringify(what)}`
}

function describeOutcome({ outcome }: AppendOperation): string {
  if (outcome.kind === 'appended') return `position ${outcome.position}`
  return outcome.kind === 'rejected' ? `refused at revision ${outcome.actual}` : 'unknown'
}

function text({ low, high }: Interval): string {
  return high === low + 1 ? String(low) : `[${low}, ${high})`
}
