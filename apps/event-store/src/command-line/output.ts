/**
 * The standard output of a command. Text is collected for one turn of the event loop, or up to a limit, and written as
 * fast as the reader takes it: `write` resolves when more text may follow. If the reader goes away, this class reports
 * it once and drops further text.
 */
import type { Writable } from 'node:stream'

const chunkCharactersMax = 65_536

export class Output {
  readonly #stream: Writable
  readonly #onClosed: (error: NodeJS.ErrnoException) => void
  #text = ''
  #isScheduled = false
  #isClosed = false
  /** Resolves when the operating system has taken everything that was written so far. */
  #written: Promise<void> = Promise.resolve()

  constructor(stream: Writable, onClosed: (error: NodeJS.ErrnoException) => void) {
    this.#stream = stream
    this.#onClosed = onClosed
    stream.on('error', (error) => this.#close(error))
  }

  /** True when the reader is gone or the output cannot be written. */
  get isClosed(): boolean {
    return this.#isClosed
  }

  /** Adds text, which must include its line breaks. */
  async write(text: string): Promise<void> {
    if (this.#isClosed) return
    this.#text += text
    if (this.#text.length >= chunkCharactersMax) return this.flush()
    if (this.#isScheduled) return
    this.#isScheduled = true
    setImmediate(() => {
      this.#isScheduled = false
      void this.flush()
    })
  }

  line(text: string): Promise<void> {
    return this.write(`${text}\n`)
  }

  /** Resolves when the operating system has taken all text so far. Never rejects. */
  flush(): Promise<void> {
    const text = this.#text
    this.#text = ''
    if (text === '' || this.#isClosed) return this.#written
    this.#written = new Promise((resolve) => {
      // The stream calls this after a failure too. The `error` event, which the constructor handles, reports the
      // failure.
      this.#stream.write(text, () => resolve())
    })
    return this.#written
  }

  #close(error: NodeJS.ErrnoException): void {
    if (this.#isClosed) return
    this.#isClosed = true
    this.#onClosed(error)
  }
}
