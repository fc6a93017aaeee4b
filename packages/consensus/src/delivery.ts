/**
 * Delivers each decided entry once and in order, as soon as its slot is durable here. The core may report decisions in
 * any order.
 */
import type { DecidedEntry, Index, StoreOperation } from '@synod/log'
import type { DurableEntries } from '@synod/log/loglet-parts'
import type { Token } from './protocol.ts'

export class Delivery {
  /** For each slot that has not been delivered yet, the `Token` that identifies the last write to that slot. */
  readonly #tokens = new Map<Index, Token>()
  /**
   * Decided entries that are waiting for an earlier entry, or for their own write to become durable. The size of this
   * map is bounded, because the core limits how many decisions it holds out of order, and the store limits the bytes
   * that are waiting to be written.
   */
  readonly #waiting = new Map<Index, DecidedEntry>()
  readonly #entries: DurableEntries

  /** Readers get the delivered entries from `entries`. */
  constructor(entries: DurableEntries) {
    this.#entries = entries
  }

  onPersist(token: Token, operations: readonly StoreOperation[]): void {
    for (const operation of operations)
      if (operation.op === 'slot' && operation.index > this.#entries.released) this.#tokens.set(operation.index, token)
  }

  onDecide(decided: DecidedEntry): void {
    if (decided.index > this.#entries.released) this.#waiting.set(decided.index, decided)
  }

  release(durable: Token): void {
    const ready: DecidedEntry[] = []
    for (let index = this.#entries.released + 1; ; index++) {
      const next = this.#waiting.get(index)
      if (next === undefined || /* @fault delivered-before-durable-here */ (this.#tokens.get(index) ?? 0) > durable) break
      this.#waiting.delete(index)
      this.#tokens.delete(index)
      ready.push(next)
    }
    if (ready.length === 0) return
    this.#entries.add(ready)
    this.#entries.release(this.#entries.durable)
  }
}
