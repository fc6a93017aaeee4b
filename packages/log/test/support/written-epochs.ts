/**
 * Epochs whose entries are supplied by the test. Each epoch delivers all its entries as one batch, including those
 * after its seal.
 */
import type { Bytes } from '@synod/codec'
import { longestStore, type Capabilities, type LogletFactory } from '@synod/log'

const capabilities: Capabilities = { leader: false, durability: 'external' }

export class WrittenEpochs {
  readonly #epochs: readonly (readonly Bytes[])[]
  /** Nothing is delivered before this promise has settled. */
  delivery: Promise<void> = Promise.resolve()
  /** The epoch of each barrier that was requested. */
  readonly barriers: number[] = []

  /** `epochs` contains the entries of each epoch, starting with epoch 1. */
  constructor(epochs: readonly (readonly Bytes[])[]) {
    this.#epochs = epochs
  }

  factory(): LogletFactory {
    return {
      name: 'written',
      mode: 'test',
      capabilities,
      survivors: longestStore,
      open: ({ store, configuration: { epoch } }) => {
        const { delivery } = this
        const entries = this.#epochs[epoch - 1] ?? []
        const { promise: closed, resolve: close } = Promise.withResolvers<void>()
        return {
          offer: () => Promise.resolve('refused'),
          barrier: () => {
            this.barriers.push(epoch)
            return Promise.resolve(entries.length)
          },
          async *decided(from) {
            await delivery
            const header = new Uint8Array(0)
            const batch = entries.map((entry, at) => ({ index: at + 1, header, entry })).slice(from - 1)
            await store.write(batch.map((slot) => ({ op: 'slot', epoch, ...slot })))
            if (batch.length > 0) yield batch
            await closed
          },
          status: () => ({ role: 'replica', available: true, decidedHigh: entries.length }),
          onStatus: () => {},
          stepDown: () => Promise.resolve(),
          counters: () => ({}),
          close: () => Promise.resolve(close()),
        }
      },
    }
  }
}
