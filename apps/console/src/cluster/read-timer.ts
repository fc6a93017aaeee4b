import { pause } from '../parts/pause.ts'
import { client } from '../store.ts'
import type { Caller } from './cluster-answer.ts'

/**
 * To measure latency, the page reads the metadata of a stream. The stream's name starts with a prefix for which the
 * user has the `read` right, and ends with this text. The stream is not expected to exist, so the read takes a round
 * trip to a quorum but transfers no data.
 */
const probedName = '$console'

/** Measures how long linearizable reads take, one at a time. */
export class ReadTimer {
  #reading: Promise<void> | undefined
  #begun = 0
  #milliseconds: number | undefined

  /**
   * Returns the duration of a read in milliseconds. If the read is still unanswered after `patience` milliseconds,
   * returns the time that has passed so far, and the next call keeps waiting for the same read. Undefined means that
   * the read failed. `caller` says which streams the user may read.
   */
  async measure(caller: Pick<Caller, 'read'> | undefined, patience: number): Promise<number | undefined> {
    const [prefix] = caller?.read ?? ['']
    if (prefix === undefined) return undefined // this user may not read anything
    this.#reading ??= this.#read(prefix + probedName)
    await Promise.race([this.#reading, pause(patience)])
    return this.#reading === undefined ? this.#milliseconds : performance.now() - this.#begun
  }

  async #read(stream: string): Promise<void> {
    this.#begun = performance.now()
    try {
      await client.streamMetadata(stream)
      this.#milliseconds = performance.now() - this.#begun
    } catch {
      this.#milliseconds = undefined // the curve has a gap there
    }
    this.#reading = undefined
  }
}
