/** Counts the bytes that wait to be sent on all client connections of a node. */
export class SendBudget {
  readonly #bytesMax: number
  readonly #makeRoom: () => boolean
  #bytes = 0

  /**
   * `makeRoom` is called repeatedly for as long as the total exceeds `bytesMax`. It closes one connection, or returns
   * false if there is none to close.
   */
  constructor(bytesMax: number, makeRoom: () => boolean) {
    this.#bytesMax = bytesMax
    this.#makeRoom = makeRoom
  }

  get bytes(): number {
    return this.#bytes
  }

  add(bytes: number): void {
    this.#bytes += bytes
  }

  check(): void {
    while (this.#bytes > this.#bytesMax && this.#makeRoom());
  }
}
