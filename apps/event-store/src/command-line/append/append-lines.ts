/**
 * The command `append` when no stream is given: appends JSON lines from a file or from standard input. It stops at the
 * first bad line, unless --keep-going is given. At the end, it reports which lines were appended.
 *
 * Each run has a *source*, a name for its input that `--source` sets. The default is the path of the file, or a random
 * name for standard input or a pipe. If a line has no event id, one is derived from the source, the line number and the
 * text. So running the command again with the same input and source appends nothing twice, as long as the store still
 * remembers those ids (`idWindow`).
 */
import { randomUUID } from 'node:crypto'
import { ForbiddenError, type Appended } from '@synod/client'
import { counted } from '../../counted.ts'
import { exitCodes } from '../../exit-codes.ts'
import { AppendReport } from './append-report.ts'
import { InputError } from '../command-errors.ts'
import { exitCodeOf } from '../describe-error.ts'
import { LineError, parseEventLine, type EventLine } from './event-line.ts'
import { inputLines, openInput, type Input, type InputLine } from '../terminal/input.ts'
import { toJsonText } from '../terminal/json-text.ts'
import { LineAppender } from './line-appender.ts'
import { runCommand, type ClusterOptions, type CommandRun } from '../run-command.ts'
import { ProgressBar } from '../terminal/progress-bar.ts'

export interface AppendLinesOptions extends ClusterOptions {
  /** The path of the input file. If it is `-` or absent, the command reads standard input. */
  readonly fromFile?: string
  readonly source?: string
  readonly skip: number
  readonly inFlight: number
  readonly keepGoing?: boolean
}

/** How long appends in progress may take to finish after Ctrl-C. */
const graceMilliseconds = 3000

export function appendLines(options: AppendLinesOptions): Promise<number> {
  return runCommand(options, async (run) => {
    const input = openInput(options.fromFile ?? '-')
    return new LinesRun(options, run, input, await lastPosition(run)).run()
  })
}

/**
 * Returns the last position in the store, even if the event at that position is hidden. To find the position, it
 * queries for a reserved type that no event has. With no events to return, the query reaches the end of the log at
 * once, and reports the position there.
 */
async function lastPosition({ client, signal }: CommandRun): Promise<bigint> {
  try {
    return (await client.query({ items: [{ types: ['$'] }] }, { signal })).position
  } catch (error) {
    // The position is only needed to count the lines that were already in the store, so the run can continue without
    // it.
    if (error instanceof ForbiddenError) return 0n
    throw error
  }
}

class LinesRun {
  readonly #options: AppendLinesOptions
  readonly #run: CommandRun
  readonly #input: Input
  readonly #source: string
  readonly #abortAppends = new AbortController()
  readonly #startedAt = performance.now()
  readonly #appender: LineAppender
  readonly #report: AppendReport
  readonly #progress: ProgressBar | undefined
  #bytesRead = 0
  /** Resolves when the results so far have been written out. */
  #reported: Promise<void> = Promise.resolve()
  /** Ends the wait for the next line. Without this, the command could wait forever on an idle pipe. */
  #stopWaiting = (): void => {}

  constructor(options: AppendLinesOptions, run: CommandRun, input: Input, head: bigint) {
    this.#options = options
    this.#run = run
    this.#input = input
    const given = options.source ?? input.path
    this.#source = given ?? randomUUID()
    this.#report = new AppendReport({ source: this.#source, isSourceGiven: given !== undefined, skip: options.skip })
    // Show a bar only if the size of the input is known.
    const format = `${input.bytes === undefined ? '' : '{bar} {percentage} %  '}{lines} lines appended, {perSecond}/s`
    this.#progress = options.json ? undefined : new ProgressBar(format, { lines: 0, perSecond: 0 })
    this.#appender = new LineAppender({
      client: run.client,
      appendsMax: options.inFlight,
      head,
      signal: this.#abortAppends.signal,
      onAppended: (lines, answer, alreadyThere) => this.#onAppended(lines, answer, alreadyThere),
      onFailed: (lines, error, isInDoubt) => this.#onFailed(lines, error, isInDoubt),
    })
  }

  async run(): Promise<number> {
    const { signal } = this.#run
    const report = this.#report
    signal.addEventListener('abort', () => {
      if (this.#interruption === undefined) return
      this.#stop()
      setTimeout(() => this.#abortAppends.abort(signal.reason), graceMilliseconds).unref()
    })
    const progressTimer = setInterval(() => this.#showProgress(), 100)
    try {
      await this.#takeAll()
      await this.#appender.drain()
    } finally {
      clearInterval(progressTimer)
      this.#showProgress()
      this.#progress?.stop()
    }
    await this.#reported
    const interrupted = this.#interruption
    const seconds = (performance.now() - this.#startedAt) / 1000
    if (this.#options.json) await this.#run.output.line(report.json(interrupted))
    else {
      await this.#run.output.line(report.summary(seconds))
      const problems = report.problems(interrupted)
      if (problems !== '') process.stderr.write(`${problems}\n`)
    }
    return report.exitCode(interrupted)
  }

  /**
   * The reason why the run has to end early, if there is one. A reason with exit code 0 does not count. It only means
   * that the reader of the --json output has gone away, so the appends continue.
   */
  get #interruption(): unknown {
    const { signal } = this.#run
    return signal.aborted && exitCodeOf(signal.reason) !== exitCodes.ok ? signal.reason : undefined
  }

  /** Whether the run continues after a bad line. */
  get #keepsGoing(): boolean {
    return this.#options.keepGoing === true && !this.#report.hasTooManyFailures
  }

  /** Stops reading lines and sending appends. */
  #stop(): void {
    this.#appender.stop()
    this.#stopWaiting()
  }

  /** Appends lines until the input ends, a failure stops the run, or the command is interrupted. */
  async #takeAll(): Promise<void> {
    const lines = inputLines(this.#input.chunks)
    for (let count = 0; !this.#appender.isStopped; count++) {
      // Create a new promise for each line. Racing every line against one long-lived promise would leak memory.
      const next = await new Promise<IteratorResult<InputLine, void> | 'stopped'>((resolve) => {
        this.#stopWaiting = () => resolve('stopped')
        lines.next().then(resolve, (error: Error) => resolve(this.#onInputBroken(error)))
      })
      if (next === 'stopped' || this.#appender.isStopped) return
      if (next.done) return this.#checkSkip(count)
      this.#bytesRead = next.value.bytesUpTo
      if (!(await this.#take(next.value))) return
    }
  }

  /**
   * Reports a failure if the input has fewer lines than `--skip`. A resumed import would otherwise seem to be complete.
   */
  #checkSkip(lineCount: number): void {
    const { skip } = this.#options
    if (lineCount < skip)
      this.#reportFailure(
        [],
        new InputError(`it has only ${counted(lineCount, 'line')}, but --skip is ${skip}: correct one of them`),
        false,
      )
  }

  /** Handles one line of input. Returns false if the command should stop reading lines. */
  async #take(line: InputLine): Promise<boolean> {
    if (line.number <= this.#options.skip) return true
    try {
      if (line.problem !== undefined) throw new LineError(line.problem)
      if (line.text === '') this.#report.onBlank(line.number)
      else await this.#appender.add(parseEventLine(line.text, line.number, this.#source))
      await this.#reported
      return true
    } catch (error) {
      if (!(error instanceof LineError)) throw error
      this.#reportFailure([line.number], error, false)
      return this.#keepsGoing
    }
  }

  /**
   * Reports that the input cannot be read any further. Lines that were read before the failure are still appended and
   * reported.
   */
  #onInputBroken(error: Error): 'stopped' {
    this.#reportFailure([], new InputError(`the input cannot be read any further: ${error.message}`), false)
    return 'stopped'
  }

  #onAppended(lines: readonly EventLine[], { revision, position }: Appended, alreadyThere: boolean): void {
    const numbers = lines.map(({ number }) => number)
    this.#report.onAppended(numbers, position, alreadyThere)
    const advice = this.#report.periodicAdvice()
    if (advice !== undefined) this.#progress?.print(advice)
    if (!this.#options.json) return
    const stream = lines[0]?.stream
    this.#print({ kind: 'appended', lines: numbers, stream, revision, position, alreadyThere })
  }

  #onFailed(lines: readonly EventLine[], error: unknown, isInDoubt: boolean): void {
    const numbers = lines.map(({ number }) => number)
    this.#reportFailure(numbers, error, isInDoubt)
    const isLineError = exitCodeOf(error) !== exitCodes.unavailable && !isInDoubt
    if (!isLineError || !this.#keepsGoing) this.#stop()
  }

  #reportFailure(numbers: readonly number[], error: unknown, isInDoubt: boolean): void {
    const described = this.#report.onFailed(numbers, error, isInDoubt)
    if (this.#options.json) this.#print({ kind: 'failed', lines: numbers, ...described })
  }

  #print(line: unknown): void {
    this.#reported = this.#run.output.line(toJsonText(line))
  }

  #showProgress(): void {
    const lines = this.#report.answered
    const perSecond = Math.round((lines * 1000) / (performance.now() - this.#startedAt))
    this.#progress?.update(this.#bytesRead, this.#input.bytes ?? 1, { lines, perSecond })
  }
}
