import { MemoryDisk, memoryLogStore } from '@synod/log/memory'
import type { Genesis, LogStore, StoreOperation } from '@synod/log'

/** A memory store that can forget its last writes, like a database that has lost the end of its write-ahead log. */
export class StoreWithHistory {
  #disk = new MemoryDisk()
  #genesis: Genesis | undefined
  readonly #writes: (readonly StoreOperation[])[] = []
  #boots = 0

  /** The number of writes that the database's own checkpoint covers. These writes cannot be lost. */
  checkpoint = 0

  constructor(genesis?: Genesis) {
    this.#genesis = genesis
    if (genesis !== undefined) this.#disk.writeGenesis(genesis)
  }

  get writes(): number {
    return this.#writes.length
  }

  store(): LogStore {
    const store = memoryLogStore(this.#disk)
    const open = store.open.bind(store)
    const write = store.write.bind(store)
    store.open = async (...owner) => {
      const recovered = await open(...owner)
      this.#boots = recovered.boot
      return recovered
    }
    store.write = async (operations) => {
      await write(operations)
      this.#writes.push(structuredClone(operations))
    }
    store.writeAheadLog = () => Promise.resolve({ writtenTo: this.#writes.length, neededFrom: this.checkpoint })
    return store
  }

  /**
   * Forgets everything after the first `writes` writes. To simulate an older copy of the database, pass the number of
   * boots recorded in that copy.
   */
  setBack(writes: number, boots = this.#boots): void {
    const disk = new MemoryDisk()
    this.#boots = boots
    if (this.#genesis !== undefined) disk.writeGenesis(this.#genesis)
    for (let boot = 0; boot < this.#boots; boot++) disk.takeOver('n1', undefined)
    for (const operations of this.#writes.splice(0).slice(0, writes)) {
      disk.apply(this.#boots, operations)
      this.#writes.push(operations)
    }
    this.#disk = disk
  }
}
