import cliProgress from 'cli-progress'

type Payload = Readonly<Record<string, string | number>>

/** A progress bar on standard error. Shows nothing if standard error is not a terminal. */
export class ProgressBar {
  readonly #bar: cliProgress.SingleBar | undefined
  #shown: [total: number, done: number, payload: Payload]

  /**
   * `format` may contain `{bar}`, `{percentage}`, and a placeholder for each key of `payload`. `payload` holds the
   * initial values of those placeholders.
   */
  constructor(format: string, payload: Payload = {}) {
    this.#shown = [1, 0, payload]
    if (!process.stderr.isTTY) return
    // Leave the cursor and line wrapping alone, because a command that a signal ends cannot restore them.
    this.#bar = new cliProgress.SingleBar(
      { format, stream: process.stderr, linewrap: true, clearOnComplete: true, emptyOnZero: true, gracefulExit: false },
      cliProgress.Presets.shades_classic,
    )
    this.#bar.start(...this.#shown)
  }

  update(done: number, total: number, payload: Payload = {}): void {
    this.#shown = [total, Math.min(done, total), payload]
    this.#bar?.setTotal(total)
    this.#bar?.update(Math.min(done, total), payload)
  }

  /** Prints a line above the bar. The line is printed even if standard error is not a terminal. */
  print(line: string): void {
    this.#bar?.stop()
    process.stderr.write(`${line}\n`)
    this.#bar?.start(...this.#shown)
  }

  stop(): void {
    this.#bar?.stop()
  }
}
