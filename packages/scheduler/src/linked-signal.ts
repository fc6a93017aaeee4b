import { whenAborted } from './when-aborted.ts'

/**
 * A signal that is aborted as soon as one of its sources is aborted. Use it instead of `AbortSignal.any` if a source
 * lives long: in Node 26.0, each call of that function leaks memory until the source is garbage collected.
 *
 * The sources keep a reference to this object until it is aborted or disposed of.
 */
export class LinkedSignal implements Disposable {
  readonly #controller = new AbortController()
  readonly #sources: AbortSignal[] = []
  readonly #cancels: (() => void)[] = []
  readonly signal: AbortSignal = this.#controller.signal

  constructor(...sources: readonly (AbortSignal | undefined)[]) {
    this.follow(...sources)
  }

  /**
   * Adds sources. If several of them are aborted at once, the signal gets the reason of the one that was added first.
   */
  follow(...sources: readonly (AbortSignal | undefined)[]): this {
    const added = sources.filter((source) => source !== undefined)
    this.#sources.push(...added)
    for (const source of added) this.#cancels.push(whenAborted(source, () => this.#check()))
    this.#check()
    return this
  }

  abort(reason: unknown): void {
    this[Symbol.dispose]()
    this.#controller.abort(reason)
  }

  /** Stops following the sources, without aborting the signal. */
  [Symbol.dispose](): void {
    for (const cancel of this.#cancels) cancel()
  }

  #check(): void {
    const aborted = this.#sources.find((source) => source.aborted)
    if (aborted !== undefined) this.abort(aborted.reason)
  }
}
