import { bytesEqual, type Bytes } from '@synod/codec'
import type { KeyRow } from '../read-side/read-side.ts'

/**
 * Remembers the answers for the newest `keysMax` idempotency keys. An answer is looked up by principal and key. Each
 * key gets a sequence number when the log first uses it, and keeps that number if it is used again. So the remembered
 * keys are always those with the highest numbers, even after a restart.
 */
export class IdempotencyKeys {
  readonly #max: number
  readonly #rows = new Map<string, KeyRow>()
  /**
   * Yields the next key to drop. This one iterator is reused, because a new iterator would first have to skip all the
   * Map's deleted entries, which is slow.
   */
  readonly #oldest = this.#rows.keys()
  #sequence = 0

  constructor(max: number) {
    this.#max = max
  }

  get size(): number {
    return this.#rows.size
  }

  /** The number of keys that should be remembered, but have not been loaded. */
  get missing(): number {
    return Math.min(this.#sequence, this.#max) - this.#rows.size
  }

  /** Keys up to this sequence number are dropped. */
  get dropped(): number {
    return this.#sequence - this.#rows.size
  }

  /**
   * Returns the answer stored for the key, or undefined if there is none. Returns `'other'` if the key was used for a
   * different request.
   */
  answer(principal: string, key: string, digest: Bytes): Bytes | 'other' | undefined {
    const row = this.#rows.get(name(principal, key))
    if (row === undefined) return undefined
    // @fault key-stands-for-any-request
    return bytesEqual(row.digest, digest) ? row.answer : 'other'
  }

  remember(principal: string, key: string, digest: Bytes, answer: Bytes): KeyRow {
    // Copy `digest` and `answer`, because they are views that would keep a whole log entry in memory. `slice` is not
    // enough, because it does not copy a Buffer.
    const row = { sequence: this.#sequence + 1, principal, key, digest: new Uint8Array(digest), answer: new Uint8Array(answer) }
    this.load(row)
    return row
  }

  /** Rows must be loaded in the order of their sequence numbers. */
  load(row: KeyRow): void {
    this.#rows.set(name(row.principal, row.key), row)
    this.#sequence = row.sequence
    if (this.#rows.size > this.#max) this.#rows.delete(this.#oldest.next().value!)
  }
}

function name(principal: string, key: string): string {
  return `${principal.length}:${principal}${key}`
}
