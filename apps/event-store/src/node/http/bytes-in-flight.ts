/** A client gets this message if its request does not fit within the limit. */
export const tooMuchInFlight = 'this node has too much request data in flight: try again'

/**
 * Counts the bytes of requests that have arrived at this node and are not answered yet, over HTTP and on client
 * connections. Both kinds of request share one limit.
 */
export class BytesInFlight {
  readonly #max: number
  #bytes = 0

  constructor(max: number) {
    this.#max = max
  }

  get bytes(): number {
    return this.#bytes
  }

  fits(bytes: number): boolean {
    return this.#bytes + bytes <= this.#max
  }

  /** Adds `bytes` to the count and returns true. If that would exceed the limit, adds nothing and returns false. */
  take(bytes: number): boolean {
    if (!this.fits(bytes)) return false
    this.#bytes += bytes
    return true
  }

  release(bytes: number): void {
    this.#bytes -= bytes
  }
}
