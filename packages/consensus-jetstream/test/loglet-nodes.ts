import { setTimeout as sleep } from 'node:timers/promises'
import { logIdentity, type Configuration, type DecidedEntry, type Loglet, type LogletFactory } from '@synod/log'
import { PeerNetwork, recoverEpoch } from '@synod/log/loglet-parts'
import { MemoryDisk, memoryLogStore } from '@synod/log/memory'
import type { Transport } from '@synod/transport'
import { systemScheduler } from '@synod/scheduler'
import { memoryNetwork } from '@synod/transport/memory'
import { expect, vi } from 'vitest'

export interface LogletNode {
  readonly id: string
  readonly loglet: Loglet
  readonly delivered: DecidedEntry[]
  readonly failures: Error[]
  readonly transport: Transport
}

const encoder = new TextEncoder()
const decoder = new TextDecoder()
let nonce = 0

/** Loglets with the real clock, disks in memory and a memory network. */
export class LogletNodes {
  readonly members: readonly string[]
  readonly configuration: Configuration
  readonly nodes = new Map<string, LogletNode>()
  readonly #network = memoryNetwork({ scheduler: systemScheduler, seed: 1 })
  readonly #disks = new Map<string, MemoryDisk>()
  readonly #factory: LogletFactory

  constructor(factory: LogletFactory, size = 3) {
    this.#factory = factory
    this.members = Array.from({ length: size }, (_, at) => `n${at + 1}`)
    const voters = this.members.map((node, at) => ({ node, incarnation: `${at}`.repeat(32) }))
    const cluster = crypto.randomUUID().replaceAll('-', '')
    this.configuration = { cluster, epoch: 1, protocol: factory.name, protocolOptions: '{}', voters }
  }

  async start(...ids: readonly string[]): Promise<void> {
    for (const id of ids.length > 0 ? ids : this.members) await this.#startOne(id)
  }

  /** The node loses all writes that were not durable. */
  async crash(id: string): Promise<void> {
    this.#disks.get(id)?.crash()
    const node = this.node(id)
    this.nodes.delete(id)
    await Promise.all([node.transport.close(), node.loglet.close()])
  }

  node(id: string): LogletNode {
    const node = this.nodes.get(id)
    if (node === undefined) throw new Error(`${id} is down`)
    return node
  }

  async available(timeout = 60_000): Promise<void> {
    const statuses = (): unknown => [...this.nodes.values()].map(({ loglet }) => loglet.status())
    await vi.waitFor(() => expect(statuses()).toEqual([...this.nodes].map(() => expect.objectContaining({ available: true }))), {
      timeout,
      interval: 20,
    })
  }

  /** Offers an entry until it is decided. Returns the number of attempts. */
  async decide(id: string, entry: string | Uint8Array, timeout = 60_000): Promise<number> {
    const bytes = typeof entry === 'string' ? encoder.encode(entry) : entry
    const deadline = performance.now() + timeout
    for (let tries = 1; performance.now() < deadline; tries++) {
      if ((await this.node(id).loglet.offer(bytes)) === 'offered') return tries
      await sleep(25)
    }
    throw new Error(`not decided in ${timeout} ms: ${JSON.stringify(this.node(id).loglet.status())}`)
  }

  /** Waits until every node has delivered all of these entries, in the same order. */
  async agree(texts: readonly string[], timeout = 60_000): Promise<void> {
    await vi.waitFor(
      () => {
        for (const { delivered } of this.nodes.values()) expect(new Set(textsOf(delivered))).toEqual(new Set(texts))
        const [first, ...others] = [...this.nodes.values()].map(({ delivered }) => textsOf(delivered))
        for (const other of others) expect(other).toEqual(first)
      },
      { timeout, interval: 20 },
    )
  }

  async close(): Promise<void> {
    const failures = [...this.nodes.values()].flatMap((node) => node.failures)
    for (const id of this.nodes.keys()) await this.crash(id)
    expect(failures).toEqual([])
  }

  async #startOne(id: string): Promise<void> {
    const { incarnation } = this.configuration.voters.find(({ node }) => node === id)!
    const disk = this.#disks.get(id) ?? new MemoryDisk()
    this.#disks.set(id, disk)
    const store = memoryLogStore(disk)
    await store.writeGenesis({ node: id, incarnation, configuration: this.configuration })
    const recovered = await store.open(id)
    const transport = this.#network.transport(id, this.members)
    const failures: Error[] = []
    const onFailure = (error: Error): void => void failures.push(error)
    const { boot } = recovered
    const { configuration } = this
    const seed = ++nonce
    const assemblyBytesMax = 64 * 1024 * 1024
    const network = new PeerNetwork({
      transport,
      self: id,
      incarnation,
      boot,
      nonce: seed,
      identity: logIdentity(configuration),
      configuration,
      assemblyBytesMax,
    })
    const loglet = this.#factory.open({
      self: id,
      configuration,
      store,
      boot,
      recovered: await recoverEpoch(store, recovered, configuration.epoch),
      network,
      scheduler: systemScheduler,
      seed,
      onFailure,
    })
    const node = { id, loglet, delivered: [], failures, transport }
    this.nodes.set(id, node)
    void collect(node)
  }
}

function textsOf(delivered: readonly DecidedEntry[]): string[] {
  return delivered.map(({ entry }) => decoder.decode(entry))
}

async function collect({ loglet, delivered, failures }: LogletNode): Promise<void> {
  try {
    for await (const batch of loglet.decided(1)) {
      delivered.push(...batch)
      expect(batch.some(({ entry }) => Buffer.isBuffer(entry))).toBe(false)
    }
  } catch (error) {
    failures.push(error as Error)
  }
}
