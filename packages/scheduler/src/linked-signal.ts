/**
 * The signals that depend on each source. Each source gets only one listener, because the time to add a listener grows
 * with the number that the source already has.
 */
const dependants = new WeakMap<AbortSignal, Set<LinkedSignal>>()

/**
 * A signal that is aborted as soon as one of its sources is aborted. Use it instead of `AbortSignal.any` if a source
 * lives long: in Node 22, each call of that function leaks memory until the source is garbage collected.
 *
 * The sources keep a reference to this object until it is aborted or disposed of.
 */
export class LinkedSignal implements Disposable {
  readonly #controller = new AbortController()
  readonly #sources: AbortSignal[] = []
  readonly signal: AbortSignal = this.#controller.signal

  constructor(...sources: readonly (AbortSignal | undefined)[]) {
    this.follow(...sources)
  }

  /**
   * Adds sources. If several of them are aborted at once, the signal gets the reason of the one that was added first.
   */
  follow(...sources: readonly (AbortSignal | undefined)[]): this {
    this.#sources.push(...sources.filter((source) => source !== undefined))
    const aborted = this.#sources.find((source) => source.aborted)
    if (aborted !== undefined) this.abort(aborted.reason)
    else for (const source of this.#sources) dependantsOf(source).add(this)
    return this
  }

  abort(reason: unknown): void {
    this[Symbol.dispose]()
    this.#controller.abort(reason)
  }

  /** Stops following the sources, without aborting the signal. */
  [Symbol.dispose](): void {
    for (const source of this.#sources) dependants.get(source)?.delete(this)
  }
}

function dependantsOf(source: AbortSignal): Set<LinkedSignal> {
  const known = dependants.get(source)
  if (known !== undefined) return known
  const linked = new Set<LinkedSignal>()
  dependants.set(source, linked)
  // Without arguments, `follow` checks the existing sources, and aborts with the reason of the first aborted one.
  source.addEventListener('abort', () => linked.forEach((dependant) => dependant.follow()), { once: true })
  return linked
}
