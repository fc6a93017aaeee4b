/**
 * A minimal log in memory. It decides commands in the order in which they are proposed, encodes entries like every log,
 * and applies them in order. It can be crashed and opened again on the same slots with another state machine. Commands
 * that are proposed in one turn may share a slot, and there are some no-ops between them.
 */
import type { Bytes } from '@synod/codec'
import {
  decodeEntry,
  encodeEntry,
  LogError,
  noopEntry,
  type Envelope,
  type OrderedLog,
  type Outcome,
  type Slot,
  type StateMachine,
} from '@synod/log'

type State = ReturnType<OrderedLog<unknown>['status']>['state']

interface Waiting<O> {
  readonly command: Envelope
  readonly resolve: (outcome: Outcome<O>) => void
}

export class SequentialLog<O> implements Pick<OrderedLog<O>, 'propose' | 'read' | 'entries' | 'slices'> {
  readonly slots: Bytes[]
  readonly #machine: StateMachine<O>
  #waiting: Waiting<O>[] = []
  #applied = 0
  #running: Promise<void> | undefined
  #crashed = false
  /** If set, every `propose` gets this outcome. */
  refusal: Outcome<O> | undefined
  /** If true, every linearizable read fails, as it would without a quorum. */
  isolated = false
  state: State = 'serving'

  private constructor(machine: StateMachine<O>, slots: Bytes[]) {
    this.#machine = machine
    this.slots = slots
  }

  static async open<O>(machine: StateMachine<O>, slots: Bytes[] = []): Promise<SequentialLog<O>> {
    const log = new SequentialLog(machine, slots)
    log.#applied = await machine.open()
    while (log.#applied < slots.length) await log.#apply(log.#applied + 1, [])
    return log
  }

  /** Stops deciding and applying. The state machine is not closed, so everything that it has not flushed is lost. */
  async crash(): Promise<Bytes[]> {
    this.#crashed = true
    await this.#running
    return this.slots
  }

  get applied(): Slot {
    return this.#applied
  }

  status(): { readonly state: State } {
    return { state: this.state }
  }

  configuration(): { readonly voters: readonly { readonly node: string }[] } {
    return { voters: [{ node: 'n1' }] }
  }

  async read(): Promise<Slot> {
    if (this.isolated) throw new LogError('unavailable', 'no quorum')
    await this.#running
    return this.#applied
  }

  async *entries(
    from: Slot,
    to = this.#applied,
  ): AsyncGenerator<{ readonly slot: Slot; readonly entry: ReturnType<typeof decodeEntry>; readonly bytes: Bytes }> {
    for (let slot = from; slot <= to; slot++) {
      const bytes = this.#slot(slot)
      yield { slot, entry: decodeEntry(bytes), bytes }
    }
  }

  async slices(requests: readonly { readonly slot: Slot; readonly offset: number; readonly length: number }[]): Promise<Bytes[]> {
    await Promise.resolve()
    return requests.map(({ slot, offset, length }) => this.#slot(slot).slice(offset, offset + length))
  }

  propose(command: Envelope): Promise<Outcome<O>> {
    if (this.refusal !== undefined) return Promise.resolve(this.refusal)
    if (this.#machine.accepting?.() === false) return Promise.resolve({ kind: 'never', why: 'busy' })
    const { promise, resolve } = Promise.withResolvers<Outcome<O>>()
    this.#waiting.push({ command, resolve })
    this.#running ??= this.#run()
    return promise
  }

  async #run(): Promise<void> {
    await Promise.resolve()
    try {
      while (this.#waiting.length > 0 && !this.#crashed) await this.#decide(this.#waiting.splice(0, 64))
    } finally {
      // Clear `#running` in the same turn in which the queue was found empty, so that no command is missed.
      this.#running = undefined
    }
  }

  async #decide(batch: readonly Waiting<O>[]): Promise<void> {
    if (this.slots.length % 5 === 3) {
      this.slots.push(noopEntry)
      await this.#apply(this.slots.length, [])
    }
    // Like an entry from the network, this is a view into a larger buffer.
    const entry = encodeEntry({
      kind: 'commands',
      id: { node: 'n1', boot: 1, nonce: 1, number: this.slots.length },
      commands: batch.map(({ command }) => command),
    })
    const frame = new Uint8Array(entry.length + 40)
    frame.set(entry, 32)
    this.slots.push(frame.subarray(32, 32 + entry.length))
    await this.#apply(this.slots.length, batch)
  }

  async #apply(slot: Slot, batch: readonly Waiting<O>[]): Promise<void> {
    const bytes = this.#slot(slot)
    const entry = decodeEntry(bytes)
    const commands = entry.kind !== 'commands' ? [] : entry.commands
    await this.#machine.prefetch?.(commands)
    if (this.#crashed) return
    const outputs = commands.map((command, index) => this.#machine.apply(command, { slot, index, entry: bytes }))
    this.#machine.slotApplied(slot, new Uint8Array(32))
    this.#applied = slot
    batch.forEach(({ resolve }, index) => resolve({ kind: 'answered', slot, output: outputs[index]! }))
  }

  #slot(slot: Slot): Bytes {
    const bytes = this.slots[slot - 1]
    if (bytes === undefined) throw new RangeError(`slot ${slot} is not there`)
    return bytes
  }
}
