/**
 * Tracks which lines of the input were appended, which were not and why, and how the user can resume. Formats the
 * result as text and as JSON.
 */
import { counted } from '../../counted.ts'
import { exitCodes } from '../../exit-codes.ts'
import { describeError, exitCodeOf } from '../describe-error.ts'
import { printable } from '../terminal/printable.ts'

export interface AppendReportOptions {
  /** The name of the input. The event id of each line is derived in part from this name. */
  readonly source: string
  /**
   * Whether running the same command again would use the same `source`. True if `--source` was given, or if the input
   * is a regular file.
   */
  readonly isSourceGiven: boolean
  /** How many lines were skipped at the start of the input. */
  readonly skip: number
}

/** Even with --keep-going, the command stops after this many bad lines. */
const failuresMax = 1000
const failuresShownMax = 20
const rangesShownMax = 20
const linesPerAdvice = 100_000
/**
 * The most stored lines that a rerun can safely send again. The store recognises only the ids of its newest million
 * events (`idWindow`), and we allow for half of those events to come from other writers.
 */
const repeatedLinesMax = 500_000

export class AppendReport {
  readonly #options: AppendReportOptions
  /** Lines that need no more work, because they have been appended or are blank. */
  readonly #done = new LineRanges()
  readonly #failed = new LineRanges()
  readonly #inDoubt = new LineRanges()
  readonly #failures: string[] = []
  #appended = 0
  #alreadyThere = 0
  #lastPosition = 0n
  #nextAdviceAt = linesPerAdvice
  #exitCode: number = exitCodes.ok

  constructor(options: AppendReportOptions) {
    this.#options = options
  }

  /** The number of lines that this run or an earlier one has appended. */
  get answered(): number {
    return this.#appended + this.#alreadyThere
  }

  get hasTooManyFailures(): boolean {
    return this.#failed.size >= failuresMax
  }

  onBlank(line: number): void {
    this.#done.add(line)
  }

  /** Records that these lines are in the store. */
  onAppended(lines: readonly number[], position: bigint, alreadyThere: boolean): void {
    for (const line of lines) this.#done.add(line)
    if (position > this.#lastPosition) this.#lastPosition = position
    if (alreadyThere) this.#alreadyThere += lines.length
    else this.#appended += lines.length
  }

  /** Records a failure and returns it as JSON. If `lines` is empty, the input itself could not be read. */
  onFailed(lines: readonly number[], error: unknown, isInDoubt: boolean): Readonly<Record<string, unknown>> {
    const ranges = new LineRanges()
    for (const line of lines) {
      ranges.add(line)
      if (isInDoubt) this.#inDoubt.add(line)
      else this.#failed.add(line)
    }
    const described = describeError(error)
    const what = lines.length === 0 ? 'the input' : `${lines.length === 1 ? 'line' : 'lines'} ${ranges.text(rangesShownMax)}`
    if (this.#failures.length < failuresShownMax) this.#failures.push(`${what}: ${printable(String(described.message))}`)
    const exitCode = exitCodeOf(error)
    // Report a usage error as a plain failure, because the mistake is in the input, not in the command line.
    if (this.#exitCode === exitCodes.ok) this.#exitCode = exitCode === exitCodes.usage ? exitCodes.failure : exitCode
    return { inDoubt: isInDoubt, ...described }
  }

  exitCode(interrupted: unknown): number {
    return interrupted === undefined ? this.#exitCode : exitCodeOf(interrupted)
  }

  summary(seconds: number): string {
    const events = counted(this.#appended, 'event')
    const upTo = this.#appended > 0 ? `, up to position ${this.#lastPosition}` : ''
    const before = this.#alreadyThere > 0 ? `; ${this.#alreadyThere} ${this.#alreadyThere === 1 ? 'was' : 'were'} already there` : ''
    return `appended ${events} in ${seconds.toFixed(1)} s${upTo}${before}`
  }

  /** Describes the problems that occurred. Returns an empty string if there were none. */
  problems(interrupted: unknown): string {
    if (this.exitCode(interrupted) === exitCodes.ok) return ''
    const lines = [...this.#failures]
    const hidden = this.#failed.size + this.#inDoubt.size - failuresShownMax
    if (this.#failures.length === failuresShownMax && hidden > 0)
      lines.push(`more errors are not shown: ${this.#failed.size} lines failed in total`)
    if (interrupted !== undefined) lines.push((interrupted as Error).message)
    lines.push(`lines that were appended: ${this.#done.text(rangesShownMax)}`)
    if (this.#inDoubt.size > 0) lines.push(`lines that may or may not have been appended: ${this.#inDoubt.text(rangesShownMax)}`)
    lines.push('no other lines were appended', `to continue, ${this.#retryAdvice()}`)
    return lines.join('\n')
  }

  json(interrupted: unknown): string {
    return JSON.stringify({
      kind: 'summary',
      appended: this.#appended,
      alreadyThere: this.#alreadyThere,
      failed: this.#failed.size,
      inDoubt: this.#inDoubt.size,
      doneLines: this.#done.ranges,
      failedLines: this.#failed.ranges,
      inDoubtLines: this.#inDoubt.ranges,
      lastPosition: this.answered > 0 ? Number(this.#lastPosition) : null,
      source: this.#options.source,
      exitCode: this.exitCode(interrupted),
    })
  }

  /** After every `linesPerAdvice` stored lines, returns advice on how to resume, in case the run is killed later. */
  periodicAdvice(): string | undefined {
    if (this.answered < this.#nextAdviceAt) return undefined
    this.#nextAdviceAt = this.answered + linesPerAdvice
    return `if this run is killed, ${this.#adviceWithoutFailed()}`
  }

  #retryAdvice(): string {
    const through = this.#done.endOfRunAfter(this.#options.skip)
    if (this.#done.size - (through - this.#options.skip) > repeatedLinesMax) return this.#adviceWithoutFailed()
    const correction = this.#failed.size > 0 ? 'correct the input without adding or removing lines, and ' : ''
    return correction + this.#adviceToSkip(through)
  }

  /**
   * Returns advice to resume after the failed lines, so that a rerun does not resend the stored lines that follow them.
   */
  #adviceWithoutFailed(): string {
    let through = this.#done.endOfRunAfter(this.#options.skip)
    const skipped = new LineRanges()
    while (this.#failed.endOfRunAfter(through) > through) {
      skipped.add(through + 1)
      through = this.#done.endOfRunAfter(through + 1)
    }
    const rest = skipped.size === 0 ? '' : `. This skips the lines that failed (${skipped.text(failuresMax)}): append them from a new file`
    return this.#adviceToSkip(through) + rest
  }

  #adviceToSkip(through: number): string {
    const { source, isSourceGiven, skip } = this.#options
    const skipping = through === skip ? '' : ` --skip ${through}${skip === 0 ? '' : ` instead of --skip ${skip}`}`
    const options = `${isSourceGiven ? '' : ` --source ${source}`}${skipping}`
    return `run the same command again${options && ` with${options}`} (nothing will be appended twice)`
  }
}

/**
 * A set of line numbers. Each run of consecutive numbers is one entry, so the set stays small if most lines are
 * consecutive.
 */
class LineRanges {
  readonly #ranges: [from: number, to: number][] = []
  #size = 0

  get size(): number {
    return this.#size
  }

  /** The first and the last number of each range, in ascending order. */
  get ranges(): readonly (readonly [from: number, to: number])[] {
    return this.#ranges
  }

  /**
   * Adds a number, which must not be in the set yet. Numbers arrive almost in order, so the search starts at the end.
   */
  add(number: number): void {
    let at = this.#ranges.length
    while (at > 0 && (this.#ranges[at - 1]?.[0] ?? 0) > number) at--
    const before = this.#ranges[at - 1]
    const behind = this.#ranges[at]
    this.#size++
    const extendsPrevious = before !== undefined && before[1] === number - 1
    const extendsNext = behind !== undefined && behind[0] === number + 1
    if (extendsPrevious && extendsNext) {
      before[1] = behind[1]
      this.#ranges.splice(at, 1)
    } else if (extendsPrevious) before[1] = number
    else if (extendsNext) behind[0] = number
    else this.#ranges.splice(at, 0, [number, number])
  }

  /** Returns the end of the range that contains `number + 1`, or `number` if there is no such range. */
  endOfRunAfter(number: number): number {
    return this.#ranges.find(([from, to]) => from <= number + 1 && number < to)?.[1] ?? number
  }

  /** Formats the first `rangesMax` ranges like `1-56, 58`, and says how many more there are. */
  text(rangesMax: number): string {
    const shown = this.#ranges.slice(0, rangesMax).map(([from, to]) => (from === to ? `${from}` : `${from}-${to}`))
    const hidden = this.#ranges.length - shown.length
    return shown.length === 0 ? 'none' : shown.join(', ') + (hidden > 0 ? ` and ${hidden} more ranges` : '')
  }
}
