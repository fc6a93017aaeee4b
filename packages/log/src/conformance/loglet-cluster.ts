/**
 * A cluster of loglets for the conformance suite. It runs in one process and in virtual time. The nodes exchange real
 * frames. Their disks are in memory, and a crash loses whatever was not durable.
 */
import type { Transport } from '@synod/transport'
import { asError, type NodeId } from '@synod/codec'
import type { Scheduler } from '@synod/scheduler'
import { VirtualScheduler } from '@synod/scheduler/virtual'
import { memoryNetwork, type MemoryNetwork } from '@synod/transport/memory'
import { logIdentity, type Configuration } from '../members/configuration.ts'
import type { LogStore, StoredSlot } from '../log-store.ts'
import type { DecidedEntry, Loglet, LogletFactory } from '../loglet.ts'
import { MemoryDisk } from '../memory/memory-disk.ts'
import { memoryLogStore } from '../memory/memory-log-store.ts'
import { pacedLogStore } from './paced-log-store.ts'
import { PeerNetwork } from '../peers/peer-network.ts'
import { recoverEpoch } from '../epochs/recover-epoch.ts'

export interface ClusterNode {
  readonly id: NodeId
  readonly loglet: Loglet
  /** The entries that the node has delivered since its last start, in order. */
  readonly delivered: DecidedEntry[]
  /** Resolves when the loglet has ended its delivery. */
  readonly delivery: Promise<void>
  readonly failures: Error[]
  readonly store: LogStore
  readonly transport: Transport
}

/**
 * Creates the factory for the loglets. Anything outside the nodes, such as an external sequencer, must use the same
 * scheduler.
 */
export type CreateLoglet = (scheduler: Scheduler) => LogletFactory

export class LogletCluster {
  readonly scheduler = new VirtualScheduler()
  readonly network: MemoryNetwork
  readonly members: readonly NodeId[]
  readonly nodes = new Map<NodeId, ClusterNode>()
  /** The speed of a node's disk in bytes per second. 0 means that the disk is stuck. */
  diskRate: (node: NodeId) => number = () => Number.POSITIVE_INFINITY
  readonly #factory: LogletFactory
  readonly #configuration: Configuration
  readonly #disks = new Map<NodeId, MemoryDisk>()
  #nonce: number

  constructor(create: CreateLoglet, size: number, seed: number) {
    this.#factory = create(this.scheduler)
    this.#nonce = seed * 1000
    this.members = Array.from({ length: size }, (_, at) => `n${at + 1}`)
    this.network = memoryNetwork({ scheduler: this.scheduler, seed })
    this.#configuration = {
      cluster: '11'.repeat(16),
      epoch: 1,
      protocol: this.#factory.name,
      protocolOptions: '{}',
      voters: this.members.map((node, at) => ({ node, incarnation: `${at}`.repeat(32) })),
    }
  }

  /** Starts all members, without waiting for a leader. */
  async start(): Promise<void> {
    for (const member of this.members) await this.startNode(member)
  }

  async startNode(id: NodeId): Promise<ClusterNode> {
    const voter = this.#configuration.voters.find(({ node }) => node === id)
    if (voter === undefined) throw new Error(`${id} is not a member`)
    const disk = this.#disks.get(id) ?? new MemoryDisk()
    this.#disks.set(id, disk)
    const inner = memoryLogStore(disk, { defer: (run) => void this.scheduler.at(this.scheduler.now() + 1, run) })
    const store = pacedLogStore(inner, this.scheduler, () => this.diskRate(id))
    await store.writeGenesis({ node: id, incarnation: voter.incarnation, configuration: this.#configuration })
    const recovered = await store.open(id)
    const transport = this.network.transport(id, this.members)
    const failures: Error[] = []
    const onFailure = (error: Error): void => void failures.push(error)
    const nonce = ++this.#nonce
    const network = new PeerNetwork({
      transport,
      self: id,
      incarnation: voter.incarnation,
      boot: recovered.boot,
      nonce,
      identity: logIdentity(this.#configuration),
      configuration: this.#configuration,
    })
    const loglet = this.#factory.open({
      self: id,
      configuration: this.#configuration,
      store,
      boot: recovered.boot,
      recovered: await recoverEpoch(store, recovered, this.#configuration.epoch),
      network,
      scheduler: this.scheduler,
      seed: nonce,
      onFailure,
    })
    const delivered: DecidedEntry[] = []
    const node: ClusterNode = { id, loglet, delivered, delivery: collect(loglet, delivered, failures), failures, store, transport }
    this.nodes.set(id, node)
    return node
  }

  /**
   * Acts like `kill -9` together with a power cut: everything that was not durable is lost, and the other nodes are not
   * told.
   */
  async crash(id: NodeId): Promise<void> {
    this.#disks.get(id)?.crash()
    const node = this.node(id)
    this.nodes.delete(id)
    await this.wait(Promise.all([node.transport.close(), node.loglet.close()]))
  }

  /**
   * Returns the log that survives if the epoch is ended by force with only these nodes left. The nodes must be down.
   */
  async survivingLog(ids: readonly NodeId[]): Promise<readonly StoredSlot[]> {
    const { epoch } = this.#configuration
    const slots = new Map<NodeId, readonly StoredSlot[]>()
    let prefix: readonly StoredSlot[] = []
    for (const id of ids) {
      const store = memoryLogStore(this.#disks.get(id)!)
      const recovered = await recoverEpoch(store, await store.open(id), epoch)
      const all = await everySlot(store.read(epoch, 1, Number.MAX_SAFE_INTEGER))
      slots.set(id, all)
      if (recovered.decidedThrough > prefix.length) prefix = all.slice(0, recovered.decidedThrough)
      await store.close()
    }
    const last = prefix.at(-1)
    const held = this.#factory.survivors.mayBeChosen({
      voters: this.members,
      decided: { index: prefix.length, ...(last && { header: last.header }) },
      stored: new Map([...slots].map(([id, all]) => [id, all.filter(({ index }) => index >= prefix.length)])),
    })
    return [...prefix, ...held.flatMap((entry) => slots.get(entry?.node ?? '')?.find(({ index }) => index === entry?.index) ?? [])]
  }

  node(id: NodeId): ClusterNode {
    const node = this.nodes.get(id)
    if (node === undefined) throw new Error(`${id} is down`)
    return node
  }

  /** Keeps offering the entry until it is decided. Gives up after a minute of virtual time. */
  async decide(id: NodeId, entry: Uint8Array): Promise<void> {
    const deadline = this.scheduler.now() + 60_000
    while (this.scheduler.now() < deadline) {
      const outcome = await this.wait(this.node(id).loglet.offer(entry))
      if (outcome === 'offered') return
      await this.scheduler.run(50)
    }
    throw new Error(`an offer at ${id} was not decided within a minute`)
  }

  /** Lets virtual time pass until the promise settles. */
  async wait<T>(promise: Promise<T>, forMs = 60_000): Promise<T> {
    let settled = false
    const seen = promise.finally(() => (settled = true))
    // A rejection is passed to the caller below. Until then, the rejection must not count as unhandled.
    seen.catch(() => undefined)
    if (!(await this.scheduler.runUntil(() => settled, forMs)))
      throw new Error(`the promise did not settle within ${forMs} ms of virtual time`)
    return seen
  }

  async until(condition: () => boolean, forMs = 60_000): Promise<void> {
    if (!(await this.scheduler.runUntil(condition, forMs)))
      throw new Error(`the condition did not hold within ${forMs} ms of virtual time: ${condition.toString()}`)
  }

  /** Waits until every live node sees a quorum. */
  async ready(): Promise<void> {
    await this.until(() => [...this.nodes.values()].every(({ loglet }) => loglet.status().available))
  }

  async close(): Promise<void> {
    for (const id of this.nodes.keys()) await this.crash(id)
  }
}

async function everySlot(batches: AsyncIterable<readonly StoredSlot[]>): Promise<readonly StoredSlot[]> {
  const slots: StoredSlot[] = []
  for await (const batch of batches) slots.push(...batch)
  return slots
}

async function collect(loglet: Loglet, delivered: DecidedEntry[], failures: Error[]): Promise<void> {
  try {
    for await (const batch of loglet.decided(1)) delivered.push(...batch)
  } catch (error) {
    failures.push(asError(error))
  }
}
