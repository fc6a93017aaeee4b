import cliProgress from 'cli-progress'

type Payload = Readonly<Record<string, string | number>>

/** A progress bar on standard error. Shows nothing if standard error is not a terminal. */
export class ProgressBar {
  readonly #bar: cliProgress.SingleBar | undefined

  /**
   * `format` may contain `{bar}`, `{percentage}`, and a placeholder for each key of `payload`. `payload` holds the
   * initial values of those placeholders.
   */
  constructor(format: string, payload: Payload = {}) {
    if (!process.stderr.isTTY) return
    this.#bar = new cliProgress.SingleBar(
      { format, stream: process.stderr, hideCursor: true, clearOnComplete: true, emptyOnZero: true, gracefulExit: false },
      cliProgress.Presets.shades_classic,
    )
    this.#bar.start(1, 0, payload)
  }

  update(done: number, of: number, payload: Payload = {}): void {
    this.#bar?.setTotal(of)
    this.#bar?.update(Math.min(done, of), payload)
  }

  stop(): void {
    this.#bar?.stop()
  }
}
