import cliProgress from 'cli-progress'

type Payload = Readonly<Record<string, string | number>>

/** A progress bar on standard error. Shows nothing if standard error is not a terminal. */
export class ProgressBar {
  readonly #bar: cliProgress.SingleBar | undefined
  #shown: [of: number, done: number, payload: Payload]

  /**
   * `format` may contain `{bar}`, `{percentage}`, and a placeholder for each key of `payload`. `payload` holds the
   * initial values of those placeholders.
   */
  constructor(format: string, payload: Payload = {}) {
    this.#shown = [1, 0, payload]
    if (!process.stderr.isTTY) return
    this.#bar = new cliProgress.SingleBar(
      { format, stream: process.stderr, hideCursor: true, clearOnComplete: true, emptyOnZero: true, gracefulExit: false },
      cliProgress.Presets.shades_classic,
    )
    this.#bar.start(...this.#shown)
  }

  update(done: number, of: number, payload: Payload = {}): void {
    this.#shown = [of, Math.min(done, of), payload]
    this.#bar?.setTotal(of)
    this.#bar?.update(Math.min(done, of), payload)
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
