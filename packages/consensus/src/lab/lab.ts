/** A cluster for tests that describe a scenario packet by packet. Nothing happens unless the test says so. */
import { hexToBytes } from '@synod/codec'
import type { ProtocolDefinition } from '../protocol.ts'
import { LabNode, type Packet } from './lab-node.ts'
import type { Oracle } from './oracle.ts'

const encoder = new TextEncoder()
const decoder = new TextDecoder()

export const value = (name: string): Uint8Array => encoder.encode(name)
export const name = (entry: Uint8Array): string => decoder.decode(entry)

/** Selects the packets between these nodes. */
export function among(...ids: readonly string[]): (packet: Packet<unknown>) => boolean {
  return ({ from, to }) => ids.includes(from) && ids.includes(to)
}

export interface LabOptions<M, O> {
  readonly definition: ProtocolDefinition<M>
  readonly oracle: O
  readonly members: readonly string[]
  /** Makes every node start with the slots up to `through` already decided. `header` is their header in the store. */
  readonly prefix?: { readonly through: number; readonly header: Uint8Array }
}

export class Lab<M extends { readonly kind: string }, O extends Oracle<M> = Oracle<M>> {
  readonly nodes = new Map<string, LabNode<M>>()
  readonly oracle: O
  readonly fetches: { by: string; from: number; to: number; peer: string | undefined }[] = []
  pool: Packet<M>[] = []
  now = 1_000

  constructor({ definition, oracle, members, prefix }: LabOptions<M, O>) {
    this.oracle = oracle
    for (const id of members) {
      const node = new LabNode<M>(id, definition, members, this.oracle, {
        onPacket: (packet) => this.pool.push(packet),
        onPersist: () => {},
        onFetch: (by, from, to, peer) => this.fetches.push({ by: by.id, from, to, peer }),
      })
      for (let index = 1; prefix !== undefined && index <= prefix.through; index++)
        node.slots.set(index, { index, header: prefix.header, entry: value(`v${index}`) })
      node.decidedThrough = prefix?.through ?? 0
      this.nodes.set(id, node.open())
    }
    this.tick(0)
  }

  node(id: string): LabNode<M> {
    return this.nodes.get(id)!
  }

  /** Advances the time by `ms`, and ticks the given nodes (by default, all running nodes). */
  tick(ms: number, ids: readonly string[] = [...this.nodes.keys()]): void {
    this.now += ms
    for (const id of ids) if (this.node(id).core !== undefined) this.node(id).step({ kind: 'tick', now: this.now })
  }

  sync(): void {
    for (const node of this.nodes.values()) if (node.core !== undefined) node.sync()
  }

  /**
   * Syncs the disks and delivers the packets for which `passes` returns true, until no such packets are left. All other
   * packets stay in `pool`, undelivered.
   */
  flow(passes: (packet: Packet<M>) => boolean = () => true): void {
    for (;;) {
      this.sync()
      const due = new Set(this.pool.filter(passes))
      if (due.size === 0) return
      this.pool = this.pool.filter((packet) => !due.has(packet))
      for (const packet of due) this.deliver(packet)
    }
  }

  /** Lets time pass in several turns. Each turn is a `tick(ms, ids)` followed by a `flow(passes)`. */
  run({ turns, ms, ids, passes }: { turns: number; ms: number; ids?: readonly string[]; passes?: (packet: Packet<M>) => boolean }): void {
    for (let turn = 0; turn < turns; turn++) {
      this.tick(ms, ids)
      this.flow(passes)
    }
  }

  /**
   * Answers each fetch with entries from the peer that was asked, or from the first other node if the fetch names no
   * peer.
   */
  serve(): void {
    for (const { by, from, to, peer } of this.fetches.splice(0)) {
      const [any] = [...this.nodes.keys()].filter((id) => id !== by)
      for (const slot of this.node(peer ?? any!).serve(from, to)) this.node(by).step({ kind: 'learn', ...slot })
    }
  }

  deliver({ from, to, message }: Packet<M>): void {
    if (this.node(to).core !== undefined) this.node(to).step({ kind: 'message', from, message })
  }

  inject(from: string, to: string, message: M): void {
    this.deliver({ from, to, message })
  }

  /** Returns the undelivered packets of one kind. */
  packets<K extends M['kind']>(kind: K): { from: string; to: string; message: Extract<M, { kind: K }> }[] {
    return this.pool.flatMap(({ from, to, message }) => (hasKind(message, kind) ? [{ from, to, message }] : []))
  }

  /**
   * Ticks this node until it becomes the leader. After each tick, delivers the packets for which `passes` returns true.
   */
  elect(id: string, passes: (packet: Packet<M>) => boolean = () => true): void {
    for (let turn = 0; turn < 200 && this.node(id).role?.role !== 'leader'; turn++) {
      this.tick(20, [id])
      this.flow(passes)
    }
    if (this.node(id).role?.role !== 'leader') throw new Error(`${id} does not lead`)
  }

  decided(index: number): string | undefined {
    const hex = this.oracle.decided.get(index)
    return hex === undefined ? undefined : name(hexToBytes(hex))
  }
}

function hasKind<M extends { readonly kind: string }, K extends M['kind']>(message: M, kind: K): message is Extract<M, { kind: K }> {
  return message.kind === kind
}
