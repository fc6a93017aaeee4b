/**
 * Orders the entries of all nodes in a test, without a protocol. The index of an entry is its place in the list
 * `entries`. The loglet of each node writes an entry into the node's own store before it delivers the entry. A test can
 * make the sequencer refuse offers, abandon them, and decide abandoned entries later.
 */
import { longestStore, type Capabilities, type DecidedEntry, type Loglet, type LogletFactory, type LogletOptions } from '@synod/log'
import type { Bytes } from '@synod/codec'

export class Sequencer {
  readonly entries: Bytes[] = []
  readonly #loglets = new Set<SequencerLoglet>()
  /** The outcomes of the next offers, in order. If the list is empty, the outcome is `offered`. */
  readonly outcomes: ('offered' | 'refused' | 'abandoned' | 'abandonedButDecided' | 'abandonedAndDecidedLate')[] = []
  /** Abandoned entries that will be decided late, just before the next entry that is offered. */
  readonly late: Bytes[] = []
  available = true
  /** The counters that every loglet reports. */
  counters: Readonly<Record<string, number>> = {}
  /** A barrier waits for this promise. It then returns the last index as of the time when the barrier was called. */
  barriersAnswered: Promise<void> = Promise.resolve()

  factory(): LogletFactory {
    return {
      name: 'sequencer',
      mode: 'test',
      capabilities,
      survivors: longestStore,
      open: (options) => {
        const loglet = new SequencerLoglet(this, options)
        this.#loglets.add(loglet)
        return loglet
      },
    }
  }

  decide(entry: Bytes): void {
    this.entries.push(...this.late.splice(0), entry)
    for (const loglet of this.#loglets) loglet.wake()
  }

  changed(): void {
    for (const loglet of this.#loglets) loglet.changed()
  }

  leave(loglet: SequencerLoglet): void {
    this.#loglets.delete(loglet)
  }
}

const capabilities: Capabilities = { leader: false, durability: 'external' }

class SequencerLoglet implements Loglet {
  readonly #sequencer: Sequencer
  readonly #options: LogletOptions
  #listener: () => void = () => {}
  #wake: () => void = () => {}
  #closed = false

  constructor(sequencer: Sequencer, options: LogletOptions) {
    this.#sequencer = sequencer
    this.#options = options
  }

  async offer(entry: Bytes): Promise<'offered' | 'refused' | 'abandoned'> {
    const outcome = this.#sequencer.outcomes.shift() ?? 'offered'
    if (outcome === 'refused') return 'refused'
    if (outcome === 'abandonedAndDecidedLate') this.#sequencer.late.push(entry)
    else if (outcome !== 'abandoned') this.#sequencer.decide(entry)
    return outcome === 'offered' ? 'offered' : 'abandoned'
  }

  async barrier(): Promise<number> {
    const { length } = this.#sequencer.entries
    await this.#sequencer.barriersAnswered
    return length
  }

  async *decided(from: number): AsyncIterable<readonly DecidedEntry[]> {
    for (let index = from; ; index++) {
      while (!this.#closed && this.#sequencer.entries.length < index) await new Promise<void>((resolve) => (this.#wake = resolve))
      const entry = this.#sequencer.entries[index - 1]
      if (this.#closed || entry === undefined) return
      const header = new Uint8Array([1])
      await this.#options.store.write([
        { op: 'slot', epoch: 1, index, header, entry },
        { op: 'decidedThrough', epoch: 1, index },
      ])
      yield [{ index, header, entry }]
    }
  }

  status(): { role: string; available: boolean; decidedHigh: number } {
    return { role: 'replica', available: this.#sequencer.available, decidedHigh: this.#sequencer.entries.length }
  }

  onStatus(listener: () => void): void {
    this.#listener = listener
    listener()
  }

  changed(): void {
    this.#listener()
  }

  wake(): void {
    this.#wake()
  }

  stepDown(): Promise<void> {
    return Promise.resolve()
  }

  counters(): Record<string, number> {
    return this.#sequencer.counters
  }

  async close(): Promise<void> {
    this.#closed = true
    this.#sequencer.leave(this)
    this.#wake()
  }
}
