import type { RequestNumber } from '@synod/client-protocol'
import { busy } from '../http/http-error.ts'

/** A request that a client has open. */
export interface OpenRequest {
  /** Called when the client no longer wants an answer. The request's number may already be in use again. */
  cancel(): void
}

/** The open requests of one connection, by number. */
export class OpenRequests {
  readonly #max: number
  readonly #open = new Map<RequestNumber, OpenRequest>()
  #onEmpty: (() => void) | undefined

  constructor(max: number) {
    this.#max = max
  }

  get size(): number {
    return this.#open.size
  }

  /** @throws HttpError 503 `busy` if no further request may be opened */
  requireRoom(): void {
    if (this.#open.size >= this.#max) throw busy(`${this.#max} requests are open on this connection: await some of them first`)
  }

  has(request: RequestNumber): boolean {
    return this.#open.has(request)
  }

  get(request: RequestNumber): OpenRequest | undefined {
    return this.#open.get(request)
  }

  open(request: RequestNumber, open: OpenRequest): void {
    this.#open.set(request, open)
  }

  isOpen(request: RequestNumber, open: OpenRequest): boolean {
    return this.#open.get(request) === open
  }

  /**
   * Closes a request that is about to be answered. Returns false if the request is no longer open, or if its number now
   * belongs to another request. In both cases, the caller must not send the answer.
   */
  close(request: RequestNumber, open: OpenRequest): boolean {
    if (!this.isOpen(request, open)) return false
    this.#open.delete(request)
    if (this.#open.size === 0) this.#onEmpty?.()
    return true
  }

  /**
   * Closes and cancels a request. Does nothing if the request is not open, because the cancellation and the answer may
   * have crossed in transit.
   */
  cancel(request: RequestNumber): void {
    const open = this.#open.get(request)
    if (open === undefined) return
    this.close(request, open)
    open.cancel()
  }

  cancelAll(): void {
    for (const request of this.#open.keys()) this.cancel(request)
  }

  /** Resolves when no request is open. */
  async empty(): Promise<void> {
    if (this.#open.size > 0) await new Promise<void>((resolve) => (this.#onEmpty = resolve))
  }
}
