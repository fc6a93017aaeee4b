/**
 * A cluster of complete nodes, each with a core, a runtime, a log and a state machine. It begins with three nodes. The
 * test controls their network, disks and time, and each node may have its own clock. The state machines flush their
 * state every few slots, and flushed state is durable immediately.
 */
import { hostProtocol } from '@synod/consensus'
import { protocol } from '@synod/consensus-paxos'
import { bySize } from '@synod/consensus/quorums'
import {
  logIdentity,
  openVirtualLog,
  type Change,
  type Configuration,
  type Envelope,
  type LogError,
  type OrderedLog,
  type Outcome,
} from '@synod/log'
import { PeerNetwork } from '@synod/log/loglet-parts'
import { MemoryDisk, memoryLogStore, type MemoryDiskCopy } from '@synod/log/memory'
import { pause, type Scheduler } from '@synod/scheduler'
import { VirtualScheduler } from '@synod/scheduler/virtual'
import { TransportError, type Transport } from '@synod/transport'
import { Faults, memoryNetwork } from '@synod/transport/memory'
import { ListMachine, type Flushed } from './list-machine.ts'

const cluster = 'cd'.repeat(16)
/** The offset of the epoch in a frame. The version, the group and the cluster come before it. */
const epochAt = 19

interface Disks {
  readonly log: MemoryDisk
  readonly machine: Flushed
  /** Absent if the store was never founded, or was wiped. */
  readonly incarnation: string | undefined
}

export interface LogNode {
  readonly log: OrderedLog<number>
  readonly transport: Transport
  readonly machine: ListMachine
  readonly list: readonly string[]
  readonly failures: readonly Error[]
}

export interface LogClusterOptions {
  readonly mode?: 'multi' | 'basic'
  /** The size of a piece, whose slots are reclaimed together. It may depend on the node. */
  readonly pieceBytes?: number | ((id: string) => number)
  readonly scrubBytesPerSecond?: number
  readonly keptSlotsMin?: number
  /** Whether nodes with empty stores create a new cluster together. */
  readonly foundsTogether?: boolean
  /** The speed of a node's clock, and its time at the start. */
  readonly clocks?: Readonly<Record<string, { readonly rate: number; readonly offsetMs: number }>>
}

/** Returns a change to Paxos with these options. */
export const to = (protocolOptions: string): Change => ({ kind: 'switch', protocol: 'paxos', protocolOptions })

/** Returns the list that a node has after the numbers from 1 to `last` were proposed. */
export const numbers = (last: number): string[] => Array.from({ length: last }, (_, at) => `${at + 1}`)

export class LogCluster {
  readonly members: string[] = ['n1', 'n2', 'n3']
  readonly scheduler = new VirtualScheduler()
  /** Network faults. The `kind` by which a fault selects frames is the frame's epoch. */
  readonly faults = new Faults({ kindOf: (frame) => `${epochOf(frame)}` })
  /** How long a write takes at each node. Defaults to one millisecond. */
  readonly writeMs = new Map<string, number>()
  /**
   * How long a read of slots takes at each node. Defaults to 0. Adding a node to this map takes effect when the node
   * next starts.
   */
  readonly readMs = new Map<string, number>()
  /** The nodes in `readMs` that read one slot per batch. Each batch takes the time given in `readMs`. */
  readonly readsSlotBySlot = new Set<string>()
  /** How long each node takes to load a consensus package. Defaults to 0. */
  readonly loadMs = new Map<string, number>()
  /** The nodes that cannot load any consensus package. */
  readonly withoutPackages = new Set<string>()
  /** The nodes that will start without their journals. As with a real journal, the first write gives it up for good. */
  readonly withoutJournals = new Set<string>()
  /** The highest version of a command that each node knows after its next start. Defaults to 1. */
  readonly commandVersions = new Map<string, number>()
  /** The addresses that the transports refuse. */
  readonly invalidAddresses = new Set<string>()
  /** The addresses in the config files, which a node reads when it starts. By default, a node's address is its id. */
  readonly addresses = new Map<string, string>()
  /** The warnings that the nodes have given to their operator. */
  readonly warnings: string[] = []
  readonly #network = memoryNetwork({ scheduler: this.scheduler, faults: this.faults })
  readonly #options: LogClusterOptions
  readonly #disks = new Map<string, Disks>()
  readonly #nodes = new Map<string, LogNode>()
  readonly #restarting = new Set<Promise<void>>()
  #nonce = 0

  constructor(options: LogClusterOptions = {}) {
    this.#options = options
    for (const id of this.members) this.#disks.set(id, this.#emptyDisks(id, incarnationOf(id)))
  }

  static async open(options?: LogClusterOptions): Promise<LogCluster> {
    const cluster = new LogCluster(options)
    for (const id of cluster.members) await cluster.start(id)
    await cluster.until(() => cluster.members.every((id) => cluster.node(id).log.status().state === 'serving'))
    return cluster
  }

  /** Returns a cluster with five members in epoch 3. */
  static async openFive(options?: LogClusterOptions): Promise<LogCluster> {
    const cluster = await LogCluster.open(options)
    for (const node of ['n4', 'n5']) {
      await cluster.startEmpty(node)
      await cluster.change('n1', { kind: 'add', node, address: node, url: `http://${node}` })
    }
    return cluster
  }

  /** Returns another cluster that starts on copies of the disks of n1, n2 and n3. */
  static async of(copies: readonly { readonly log: MemoryDiskCopy; readonly machine: Flushed }[]): Promise<LogCluster> {
    const cluster = new LogCluster()
    for (const [at, { log, machine }] of copies.entries()) {
      const disks = cluster.disks(cluster.members[at]!)
      disks.log.setBack(log)
      Object.assign(disks.machine, machine)
    }
    for (const id of cluster.members) await cluster.wait(cluster.start(id))
    await cluster.until(() => cluster.members.every((id) => cluster.node(id).log.status().state === 'serving'))
    return cluster
  }

  /** Gives a stopped node the disks of the same node in another cluster. */
  takeDisks(id: string, from: LogCluster): void {
    this.#disks.set(id, from.disks(id))
  }

  /** Throws if the node is down. */
  node(id: string): LogNode {
    const node = this.#nodes.get(id)
    if (node === undefined) throw new Error(`${id} is down`)
    return node
  }

  /** Starts a node. `knows` lists the nodes in its config, including the node itself. */
  async start(id: string, knows: readonly string[] = this.members, keepsHistory = false): Promise<void> {
    const { log: disk, machine: flushed, incarnation } = this.disks(id)
    const founders = ['n1', 'n2', 'n3']
    const scheduler = this.#clockOf(id)
    const store = memoryLogStore(disk, { defer: (run) => void this.scheduler.at(this.scheduler.now() + (this.writeMs.get(id) ?? 1), run) })
    const { readMs, readsSlotBySlot } = this
    if (readMs.has(id)) {
      const read = store.read.bind(store)
      store.read = async function* (...range) {
        await pause(scheduler, readMs.get(id)!)
        if (!readsSlotBySlot.has(id)) return yield* read(...range)
        for await (const batch of read(...range))
          for (const slot of batch) {
            yield [slot]
            await pause(scheduler, readMs.get(id)!)
          }
      }
    }
    if (this.withoutJournals.has(id)) {
      const [open, write] = [store.open.bind(store), store.write.bind(store)]
      store.open = async (...owner) => ({ ...(await open(...owner)), setBack: 'its journal is gone', isJournalAbsent: true })
      store.write = (operations) => write(operations).then(() => void this.withoutJournals.delete(id))
    }
    const { mode = 'multi', scrubBytesPerSecond = 0, keptSlotsMin, foundsTogether = false } = this.#options
    const voters = founders.map((node) => ({ node, incarnation: node === id ? (incarnation ?? '') : incarnationOf(node) }))
    const configuration: Configuration = { cluster, epoch: 1, protocol: 'paxos', protocolOptions: mode, voters }
    if (incarnation !== undefined && founders.includes(id)) await store.writeGenesis({ node: id, incarnation, configuration })
    const machine = new ListMachine(flushed, this.commandVersions.get(id))
    const addresses = new Map(knows.map((node) => [node, this.addresses.get(node) ?? node]))
    const transport = await this.#transportOf(id, addresses)
    const failures: Error[] = []
    const log = await openVirtualLog<number>({
      self: id,
      store,
      cluster,
      peers: [...knows],
      addresses,
      transport,
      loadLoglet: async (name, options) => {
        if (this.loadMs.has(id)) await pause(this.scheduler, this.loadMs.get(id)!)
        if (this.withoutPackages.has(id)) throw new Error(`no package ${name}`)
        if (name === 'paxos') return Promise.resolve(hostProtocol(protocol({ mode: options })))
        // This is Paxos too, but it declares the durability `external`, as if it needed no quorum of the nodes.
        if (name === 'external') {
          const factory = hostProtocol(protocol({ mode: options }))
          return { ...factory, capabilities: { ...factory.capabilities, durability: 'external' } }
        }
        // This is Paxos too, but like Raft and JetStream, it cannot open an epoch whose last decided slot has no header.
        if (name === 'strict') {
          const factory = hostProtocol(protocol({ mode: options }))
          return {
            ...factory,
            open: (context) => {
              if (context.recovered.decidedHeader?.length === 0) throw new Error('the last decided slot has no header')
              return factory.open(context)
            },
          }
        }
        // Any two members are a quorum. So with more than three members, there are quorums without a common member.
        if (name === 'trio')
          return Promise.resolve(hostProtocol({ ...protocol({ mode: options }), quorums: (members) => bySize(members, 2, 2) }))
        return Promise.reject(new Error(`no package ${name}`))
      },
      machine,
      scheduler,
      nonce: ++this.#nonce,
      keepsHistory,
      scrubBytesPerSecond,
      ...(keptSlotsMin !== undefined && { keptSlotsMin }),
      ...(foundsTogether && { founding: { protocol: 'paxos', protocolOptions: mode } }),
      limits: { saveSlotsMax: 4 },
      warn: (message) => this.warnings.push(message),
      onFailure: (error) => {
        if ((error as LogError).code === 'restart') this.#restarting.add(this.#restart(id, knows, failures))
        else failures.push(error)
      },
    }).catch(async (error: unknown) => {
      await transport.close()
      throw error
    })
    this.#nodes.set(id, { log, transport, machine, list: machine.list, failures })
  }

  /** Adds a node that belongs to no cluster yet, but knows the founding members of this cluster. */
  async startEmpty(id: string, knows?: readonly string[]): Promise<void> {
    if (!this.members.includes(id)) this.members.push(id)
    this.#disks.set(id, this.#emptyDisks(id, undefined))
    await this.start(id, knows)
  }

  async #restart(id: string, knows: readonly string[], failures: Error[]): Promise<void> {
    await this.#nodes.get(id)?.log.close()
    await this.start(id, knows).catch((error: LogError) => {
      if (error.code !== 'invalid_configuration') throw error
      failures.push(error)
    })
  }

  /** Acts like `kill -9` together with a power failure. */
  async crash(id: string): Promise<void> {
    const { log } = this.node(id)
    const disks = this.disks(id)
    disks.log.crash()
    const machine = { ...disks.machine }
    this.#disks.set(id, { ...disks, machine })
    this.#nodes.delete(id)
    // When the log closes, its last writes are refused by the crashed store.
    await this.wait(log.close().catch(() => undefined))
    this.#disks.set(id, { ...disks, machine })
  }

  /**
   * Sends all other members a forged frame that appears to come from `id`. If `epoch` is omitted, the frame belongs to
   * no epoch.
   */
  async impersonate(id: string, channel: number, body: Uint8Array, epoch = 0): Promise<void> {
    const addresses = new Map(this.members.map((node) => [node, node === id ? 'stranger' : node]))
    const transport = await this.#network.factory.open({ self: id, addresses })
    const voters = ['n1', 'n2', 'n3'].map((node) => ({ node, incarnation: incarnationOf(node) }))
    const founding = { cluster, epoch: 1, protocol: 'paxos', protocolOptions: this.#options.mode ?? 'multi', voters }
    const network = new PeerNetwork({
      transport,
      identity: logIdentity(founding),
      self: id,
      incarnation: 'ee'.repeat(16),
      boot: 1,
      nonce: 1,
      configuration: { ...founding, epoch },
      assemblyBytesMax: 0,
    })
    for (const node of network.peers) network.send(node, channel, body)
    await this.scheduler.run(10)
    await transport.close()
  }

  /**
   * Empties the store of a node, founds it again if an incarnation is given, and starts the node with the same id and
   * address.
   */
  async wipe(id: string, incarnation?: string): Promise<void> {
    await this.crash(id)
    this.#disks.set(id, this.#emptyDisks(id, incarnation))
    await this.start(id)
  }

  disks(id: string): Disks {
    const disks = this.#disks.get(id)
    if (disks === undefined) throw new Error(`${id} is no member`)
    return disks
  }

  async wait<T>(promise: Promise<T>, forMs = 60_000): Promise<T> {
    let settled = false
    const seen = promise.finally(() => (settled = true))
    seen.catch(() => undefined)
    await this.until(() => settled, forMs)
    return seen
  }

  async until(condition: () => boolean, forMs = 60_000): Promise<void> {
    if (!(await this.scheduler.runUntil(condition, forMs)))
      throw new Error(`not within ${forMs} ms of virtual time: ${condition.toString()}`)
  }

  /** Repeats the command until it was executed, or until its outcome is unknown. */
  async propose(id: string, body: string): Promise<Outcome<number>> {
    for (;;) {
      const outcome = await this.wait(this.node(id).log.propose(command(body)))
      if (outcome.kind !== 'never') return outcome
      await this.scheduler.run(50)
    }
  }

  /** Proposes the numbers from `first` to `last`, one after another. */
  async proposeNumbers(id: string, first: number, last: number): Promise<void> {
    for (let number = first; number <= last; number++) await this.propose(id, `${number}`)
  }

  /** Repeats the request until the change is done, as an operator would. */
  async change(at: string, wanted: Change): Promise<Configuration> {
    for (;;) {
      try {
        return await this.wait(this.node(at).log.reconfigure(wanted))
      } catch (error) {
        if ((error as { code?: string }).code !== 'unavailable') throw error
        await this.scheduler.run(100)
      }
    }
  }

  /** Reclaims all complete pieces up to this slot. Returns the last reclaimed slot. */
  async reclaim(id: string, through: number): Promise<number> {
    const { space } = this.node(id).log
    let last = 0
    for (const piece of space.pieces(Math.min(through, space.reclaimableThrough()))) {
      await this.wait(space.reclaim(piece, (async function* () {})()))
      last = piece.to
    }
    return last
  }

  /** Returns how many snapshots the running nodes have taken since they started. */
  snapshotsTaken(): number {
    return [...this.#nodes.values()].reduce((sum, { log }) => sum + (log.counters()['snapshots_taken'] ?? 0), 0)
  }

  /** Waits until all running nodes have applied the same slots. */
  async converge(): Promise<void> {
    const status = (): string[] => [...this.#nodes.values()].map(({ log }) => `${log.status().applied} ${log.status().hash}`)
    await this.until(() => new Set(status()).size === 1)
  }

  async close(): Promise<void> {
    await this.wait(Promise.all(this.#restarting))
    for (const id of this.#nodes.keys()) await this.crash(id)
  }

  #emptyDisks(id: string, incarnation: string | undefined): Disks {
    const given = this.#options.pieceBytes
    const pieceBytes = typeof given === 'function' ? given(id) : given
    return { log: new MemoryDisk(pieceBytes === undefined ? {} : { pieceBytes }), machine: { slot: 0, list: [] }, incarnation }
  }

  async #transportOf(self: string, known: ReadonlyMap<string, string>): Promise<Transport> {
    const transport = await this.#network.factory.open({ self, addresses: known })
    const connect = transport.connect.bind(transport)
    transport.connect = (peer, addresses) => {
      if (addresses.every((address) => this.invalidAddresses.has(address)))
        throw new TransportError('invalid_options', `the address of ${peer} is invalid`)
      connect(peer, addresses)
    }
    return transport
  }

  #clockOf(id: string): Scheduler {
    const { rate, offsetMs } = this.#options.clocks?.[id] ?? { rate: 1, offsetMs: 0 }
    const { scheduler } = this
    return {
      now: () => scheduler.now() * rate + offsetMs,
      at: (time, run) => scheduler.at((time - offsetMs) / rate, run),
      defer: (run) => scheduler.defer(run),
    }
  }
}

export function command(body: string, version = 1): Envelope {
  return { version, principal: '', body: new TextEncoder().encode(body), blobs: [] }
}

export function epochOf(frame: Uint8Array): number {
  return new DataView(frame.buffer, frame.byteOffset).getUint32(epochAt)
}

function incarnationOf(id: string): string {
  return `0${id.slice(1)}`.repeat(16)
}
