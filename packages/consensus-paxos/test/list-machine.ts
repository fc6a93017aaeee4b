/**
 * A state machine that appends each command to a list, and returns the command's place in that list. It flushes the
 * list every few slots. Flushed data is durable immediately.
 */
import { bytesToHex, hexToBytes, type Bytes } from '@synod/codec'
import type { Envelope, MachinePeers, MachineSnapshots, StateMachine } from '@synod/log'

const flushSlots = 3

export interface Flushed {
  slot: number
  list: readonly string[]
  hash?: string
}

export class ListMachine implements StateMachine<number> {
  readonly list: string[] = []
  readonly commandVersion: number
  readonly snapshots: MachineSnapshots
  peers: MachinePeers | undefined
  readonly #disk: Flushed
  #slot = 0

  constructor(disk: Flushed, commandVersion = 1) {
    this.#disk = disk
    this.commandVersion = commandVersion
    this.snapshots = snapshotsOf(disk)
  }

  connect(peers: MachinePeers): void {
    this.peers = peers
  }

  open(): Promise<number> {
    this.list.push(...this.#disk.list)
    this.#slot = this.#disk.slot
    return Promise.resolve(this.#slot)
  }

  apply(command: Envelope): number {
    if (command.version > this.commandVersion) throw new Error(`unknown command version ${command.version}`)
    return this.list.push(new TextDecoder().decode(command.body))
  }

  slotApplied(slot: number, hash: Bytes): void {
    this.#slot = slot
    if (slot % flushSlots === 0) Object.assign(this.#disk, { slot, list: [...this.list], hash: bytesToHex(hash) })
  }

  flushed(): number {
    return this.#disk.slot
  }

  flushedHash(): Bytes {
    return hexToBytes(this.#disk.hash ?? '')
  }

  close(): Promise<void> {
    return Promise.resolve()
  }
}

/** Returns a snapshot implementation that puts the whole state in one page. */
function snapshotsOf(disk: Flushed): MachineSnapshots {
  return {
    async take(onPage) {
      const { slot } = disk
      const page = new TextEncoder().encode(JSON.stringify(disk))
      await onPage(page)
      return { slot, header: new Uint8Array(0), page: () => Promise.resolve(page), release: () => Promise.resolve() }
    },
    restore() {
      const pages: Bytes[] = []
      return Promise.resolve({
        pages: 0,
        add: async (page) => void pages.push(page.slice()),
        finish: async () => {
          Object.assign(disk, JSON.parse(new TextDecoder().decode(pages[0])))
        },
        close: () => Promise.resolve(),
      })
    },
  }
}
