/**
 * The part of a node's disk that holds the keys for personal data. A save takes a while. If the node crashes before the
 * save has finished, the disk keeps its previous contents.
 */
import type { Bytes } from '@synod/codec'
import type { KeyStore } from '@synod/events'
import type { Random } from './random.ts'
import type { SimProcess } from './sim-process.ts'

const saveMsMean = 5

export class KeyDisk {
  readonly #random: Random
  #contents = new Map<string, Bytes>()
  #wasEmptied = false

  constructor(random: Random) {
    this.#random = random
  }

  get contents(): ReadonlyMap<string, Bytes> {
    return this.#contents
  }

  /** True if the simulator has ever erased all keys from this disk. */
  get wasEmptied(): boolean {
    return this.#wasEmptied
  }

  open(simProcess: SimProcess): KeyStore {
    const sleep = (): Promise<void> => simProcess.sleep(this.#random.exponential(saveMsMean))
    return {
      load: () => Promise.resolve(new Map(this.#contents)),
      save: async (name, content) => {
        await sleep()
        const saved = Uint8Array.from(content)
        this.#contents.set(name, saved)
        return saved
      },
      remove: async (name) => {
        await sleep()
        this.#contents.delete(name)
      },
    }
  }

  /** Sets the disk back to an older copy of its contents, or to an empty one. */
  setBack(contents: ReadonlyMap<string, Bytes> = new Map()): void {
    this.#wasEmptied ||= this.#contents.size > 0 && contents.size === 0
    this.#contents = new Map(contents)
  }
}
