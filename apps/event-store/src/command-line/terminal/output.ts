/**
 * The standard output of a command. Text is buffered for one turn of the event loop, or up to a size limit, and is then
 * written as fast as the reader consumes it. `write` resolves when the caller may write more. If the reader goes away,
 * this class reports that once and discards any further text.
 */
import { fstatSync, writeFileSync } from 'node:fs'
import type { Writable } from 'node:stream'

const chunkCharactersMax = 65_536

export class Output {
  readonly #stream: Writable
  readonly #onClosed: (error: NodeJS.ErrnoException) => void
  readonly #escape: (text: string) => string
  #text = ''
  #isScheduled = false
  #isClosed = false
  /** Resolves when the operating system has accepted everything that was written so far. */
  #written: Promise<void> = Promise.resolve()

  /** All text passes through `escape` before it is written. */
  constructor(stream: Writable, onClosed: (error: NodeJS.ErrnoException) => void, escape = (text: string) => text) {
    this.#escape = escape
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
    this.#text += this.#escape(text)
    if (this.#text.length >= chunkCharactersMax) return this.flush()
    if (!this.#isScheduled) {
      this.#isScheduled = true
      setImmediate(() => {
        this.#isScheduled = false
        void this.flush()
      })
    }
    // If the reader is slow, make the caller wait. The size check above is not enough: text that arrives in small
    // pieces is flushed before it reaches that size, and would pile up in the stream.
    if (this.#stream.writableNeedDrain) return this.#written
  }

  line(text: string): Promise<void> {
    return this.write(`${text}\n`)
  }

  /** Resolves when the operating system has accepted all the text written so far. Never rejects. */
  flush(): Promise<void> {
    const text = this.#text
    this.#text = ''
    if (text === '' || this.#isClosed) return this.#written
    this.#written = new Promise((resolve) => {
      // The stream calls this callback even if the write fails. The failure is reported through the `error` event,
      // which the constructor handles.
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

/**
 * Makes sure that a standard stream that is redirected to a file either writes each chunk completely or fails. If the
 * disk becomes full in the middle of a chunk, Node itself drops the rest of that chunk and reports success.
 */
export function completePartialWrites(stream: Writable & { readonly fd?: number }): void {
  const { fd } = stream
  if (fd === undefined || !fstatSync(fd).isFile()) return
  stream._write = (chunk: Buffer, _encoding, done) => {
    try {
      writeFileSync(fd, chunk)
    } catch (error) {
      return done(error as Error)
    }
    done()
  }
}
