/**
 * Remembers the newest streams and their last revisions in a compact form. As a result, an append usually needs no
 * lookup in the read side, even if its stream is new or has not been used for a while.
 *
 * A stream is found by a hash of its name: 16 bytes of SHA-256. Each process uses its own random salt, so an attacker
 * cannot search for two names with the same hash.
 */
import { hash } from 'node:crypto'
import { RecentKeys } from './recent-keys.ts'

const unknown = -1

export class KnownStreams {
  readonly #names: RecentKeys
  readonly #salt = crypto.getRandomValues(new Uint32Array(2)).join()
  readonly #key = new Uint8Array(16)

  constructor(max: number) {
    this.#names = new RecentKeys(max)
  }

  get bytes(): number {
    return this.#names.bytes
  }

  /** True if all existing streams are remembered here. In that case, a stream that is not found does not exist. */
  get hasAll(): boolean {
    return this.#names.first === 1
  }

  /** Starts over. `count` is the number of streams that already exist. */
  restart(count: number): void {
    this.#names.restart(count + 1)
  }

  /** Adds a newly created stream, which gets the next stream number. */
  add(name: string): void {
    this.#names.add(this.#keyOf(name), 0, 0, unknown)
  }

  /** Adds the stream that was created just before the oldest known stream. Returns false if there is no room for it. */
  addBefore(name: string): boolean {
    return this.#names.addBefore(this.#keyOf(name), 0, 0, unknown)
  }

  /** Returns the stream's number, or 0 if the stream is not known. */
  find(name: string): number {
    return this.#names.find(this.#keyOf(name), 0, 0)
  }

  /** Returns the last revision, or undefined if the read side has to be asked. */
  revision(number: number): number | undefined {
    const revision = this.#names.revision(number)
    return revision === unknown ? undefined : revision
  }

  /**
   * Sets the stream's last revision, or clears it if `revision` is undefined. Does nothing if the stream is not known.
   */
  update(number: number, revision: number | undefined): void {
    if (number >= this.#names.first) this.#names.setRevision(number, revision ?? unknown)
  }

  #keyOf(name: string): Uint8Array {
    const hashed = hash('sha256', this.#salt + name, 'binary')
    for (let at = 0; at < 16; at++) this.#key[at] = hashed.charCodeAt(at)
    return this.#key
  }
}
