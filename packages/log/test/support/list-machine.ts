/**
 * A state machine whose state is the list of its commands. The answer to a command is the number of commands so far.
 * The machine only flushes when a test calls `flush`, or when it is closed.
 */
import type { Envelope, MachineSnapshots, Slot, StateMachine } from '@synod/log'
import { listSnapshots } from './list-snapshots.ts'

export interface ListDisk {
  slot: Slot
  list: string[]
  /** The state that survives a crash. */
  synced?: { readonly slot: Slot; readonly list: string[] }
  /** A snapshot that is being restored. */
  restoring?: { readonly name: string; readonly pages: Uint8Array[] }
}

export class ListMachine implements StateMachine<number> {
  readonly list: string[] = []
  readonly #disk: ListDisk
  #slot: Slot = 0
  isAccepting = true

  readonly snapshots: MachineSnapshots

  constructor(disk: ListDisk) {
    this.#disk = disk
    this.snapshots = listSnapshots(disk)
  }

  async open(): Promise<Slot> {
    if (this.#disk.restoring !== undefined) throw Object.assign(new Error('half a list'), { code: 'incomplete' })
    this.list.push(...this.#disk.list)
    this.#slot = this.#disk.slot
    return this.#slot
  }

  prefetch(): Promise<void> | undefined {
    return undefined
  }

  apply(command: Envelope): number {
    if (command.version !== 1) throw new Error(`unknown command version ${command.version}`)
    return this.list.push(new TextDecoder().decode(command.body))
  }

  slotApplied(slot: Slot): void {
    if (slot !== this.#slot + 1) throw new Error(`slot ${slot} after ${this.#slot}`)
    this.#slot = slot
  }

  flush(): void {
    this.#disk.slot = this.#slot
    this.#disk.list = [...this.list]
  }

  /** `sync` waits for this promise. */
  syncing: Promise<void> = Promise.resolve()

  async sync(): Promise<void> {
    const { slot, list } = this.#disk
    await this.syncing
    this.#disk.synced = { slot, list }
  }

  flushed(): Slot {
    return this.#disk.slot
  }

  accepting(): boolean {
    return this.isAccepting
  }

  async close(): Promise<void> {
    this.flush()
    await this.sync()
  }
}
