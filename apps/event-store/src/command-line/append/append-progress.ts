import { ProgressBar } from '../terminal/progress-bar.ts'

/** Shows the progress of `append`: a bar if the size of the input is known, otherwise a count. */
export class AppendProgress {
  readonly #bar: ProgressBar
  readonly #bytes: number | undefined

  /** @param bytes the size of the whole input, or undefined if it is unknown */
  constructor(bytes: number | undefined) {
    this.#bytes = bytes
    const count = '{lines} lines appended, {perSecond}/s'
    this.#bar = new ProgressBar(bytes === undefined ? count : `{bar} {percentage} %  ${count}`, { lines: 0, perSecond: 0 })
  }

  update(linesAppended: number, bytesRead: number, seconds: number): void {
    const perSecond = seconds > 0 ? Math.round(linesAppended / seconds) : 0
    this.#bar.update(this.#bytes === undefined ? 0 : bytesRead, this.#bytes ?? 1, { lines: linesAppended, perSecond })
  }

  stop(): void {
    this.#bar.stop()
  }
}
