/**
 * Tests with complete logs on simulated streams. Each epoch has its own stream, and entries after the seal are ignored.
 */
import { SimulatedStream } from '@synod/consensus-jetstream/simulated'
import {
  openVirtualLog,
  type Change,
  type Configuration,
  type Envelope,
  type LogError,
  type LogletFactory,
  type OrderedLog,
  type StateMachine,
} from '@synod/log'
import { MemoryDisk, memoryLogStore } from '@synod/log/memory'
import { memoryNetwork } from '@synod/transport/memory'
import { VirtualScheduler } from '@synod/scheduler/virtual'
import { expect, test } from 'vitest'
import { streamName } from '../src/jetstream-stream.ts'

const members = ['n1', 'n2', 'n3']
const cluster = 'ab'.repeat(16)

class Logs {
  readonly scheduler = new VirtualScheduler()
  readonly lists = new Map<string, string[]>()
  readonly logs = new Map<string, OrderedLog<number>>()
  readonly failures: Error[] = []
  readonly streams = new Map<string, SimulatedStream>()
  readonly #network = memoryNetwork({ scheduler: this.scheduler, seed: 1 })
  readonly #disks = new Map(members.map((id) => [id, new MemoryDisk()]))
  readonly #wiped = new Set<string>()
  #nonce = 0

  async start(id: string): Promise<void> {
    const voters = members.map((node, at) => ({ node, incarnation: `${at}`.repeat(32) }))
    const configuration: Configuration = { cluster, epoch: 1, protocol: 'quorumDisk', protocolOptions: '{}', voters }
    const store = memoryLogStore(this.#disks.get(id), { defer: (run) => void this.scheduler.at(this.scheduler.now() + 1, run) })
    if (!this.#wiped.has(id))
      await store.writeGenesis({ node: id, incarnation: voters.find(({ node }) => node === id)!.incarnation, configuration })
    const list: string[] = []
    this.lists.set(id, list)
    const log = await openVirtualLog<number>({
      self: id,
      cluster,
      peers: members,
      store,
      transport: this.#network.transport(id, members),
      loadLoglet: (protocol) => Promise.resolve(this.#factory(protocol as 'quorumDisk' | 'external')),
      machine: listMachine(list),
      scheduler: this.scheduler,
      nonce: ++this.#nonce,
      onFailure: (error) => {
        if ((error as LogError).code === 'restart') void log.close().then(() => this.start(id))
        else this.failures.push(error)
      },
    })
    this.logs.set(id, log)
  }

  async crash(id: string): Promise<void> {
    this.#disks.get(id)?.crash()
    const log = this.logs.get(id)
    this.logs.delete(id)
    await this.wait(log!.close().catch(() => undefined))
  }

  /** Empties the store of a node that is down. */
  wipe(id: string): void {
    this.#disks.set(id, new MemoryDisk())
    this.#wiped.add(id)
  }

  switch(at: string, protocol: 'quorumDisk' | 'external'): Promise<void> {
    return this.change(at, { kind: 'switch', protocol, acceptDurability: 'external' })
  }

  async change(at: string, wanted: Change): Promise<void> {
    for (;;) {
      try {
        await this.wait(this.logs.get(at)!.reconfigure(wanted))
        return
      } catch (error) {
        if ((error as LogError).code !== 'unavailable') throw error
        await this.scheduler.run(50)
      }
    }
  }

  async wait<T>(promise: Promise<T>): Promise<T> {
    let isSettled = false
    const seen = promise.finally(() => (isSettled = true))
    seen.catch(() => undefined)
    await this.until(() => isSettled)
    return seen
  }

  async until(condition: () => boolean): Promise<void> {
    if (!(await this.scheduler.runUntil(condition, 60_000))) throw new Error(`not within a minute: ${condition.toString()}`)
  }

  #factory(durability: 'quorumDisk' | 'external'): LogletFactory {
    const streamOf = (name: string): SimulatedStream => {
      const stream = this.streams.get(name) ?? new SimulatedStream({ scheduler: this.scheduler, seed: name })
      this.streams.set(name, stream)
      return stream
    }
    const declared = streamOf('none').loglet(durability)
    return { ...declared, open: (options) => streamOf(streamName(options.configuration)).loglet(durability).open(options) }
  }
}

/** Returns a state machine that never flushes, so the whole log is applied again after each start. */
function listMachine(list: string[]): StateMachine<number> {
  return {
    open: () => Promise.resolve(0),
    apply: ({ body }) => list.push(new TextDecoder().decode(body)),
    slotApplied: () => undefined,
    flushed: () => 0,
    close: () => Promise.resolve(),
  }
}

function command(text: string): Envelope {
  return { version: 1, principal: '', body: new TextEncoder().encode(text), blobs: [] }
}

test('switching streams while commands are proposed executes each command once, in the same order everywhere, even at a node that was down', async () => {
  const logs = new Logs()
  for (const id of members) await logs.start(id)
  await logs.until(() => [...logs.logs.values()].every((log) => log.status().state === 'serving'))
  const proposed: Promise<{ readonly kind: string }>[] = []
  const propose = async (): Promise<void> => {
    proposed.push(logs.logs.get('n1')!.propose(command(`${proposed.length + 1}`)))
    await logs.scheduler.run(2)
  }
  for (const protocol of ['external', 'quorumDisk', 'external'] as const) {
    if (protocol === 'quorumDisk') await logs.crash('n3')
    for (let at = 0; at < 20; at++) await propose()
    const switched = logs.switch('n2', protocol)
    for (let at = 0; at < 20; at++) await propose()
    await switched
  }
  await logs.start('n3')
  const outcomes = await logs.wait(Promise.all(proposed))
  expect(new Set(outcomes.map(({ kind }) => kind))).toEqual(new Set(['answered']))
  await logs.until(() => members.every((id) => logs.lists.get(id)!.length === proposed.length))
  expect(new Set(logs.lists.get('n1')).size).toBe(proposed.length)
  for (const id of members) {
    expect(logs.lists.get(id)).toEqual(logs.lists.get('n1'))
    await logs.until(() => logs.logs.get(id)!.status().epoch === 4 && logs.logs.get(id)!.status().state === 'serving')
    expect(logs.logs.get(id)!.status()).toMatchObject({ epoch: 4, mode: 'simulated, durability external' })
  }
  for (const id of members) await logs.crash(id)
  expect(logs.failures).toEqual([])
})

test('after a forced end, the next epoch with the same number takes nothing from the old stream', async () => {
  const logs = new Logs()
  for (const id of members) await logs.start(id)
  await logs.until(() => [...logs.logs.values()].every((log) => log.status().state === 'serving'))
  await logs.until(() => new Set([...logs.logs.values()].map((log) => log.status().applied)).size === 1)
  // n1 is down during epochs 2 and 3. After that, the other nodes lose their stores.
  await logs.crash('n1')
  await logs.switch('n2', 'external')
  await logs.switch('n2', 'quorumDisk')
  await logs.wait(logs.logs.get('n2')!.propose(command('given up')))
  for (const id of ['n2', 'n3']) {
    await logs.crash(id)
    logs.wipe(id)
  }
  await logs.start('n1')
  await logs.until(() => logs.logs.get('n1')!.status().state === 'unavailable')
  await logs.change('n1', { kind: 'force', without: ['n2', 'n3'] })
  await logs.start('n2')
  await logs.change('n1', { kind: 'add', node: 'n2', address: 'n2', url: 'http://n2' })
  expect(logs.logs.get('n1')!.status().epoch).toBe(3)
  expect(await logs.wait(logs.logs.get('n1')!.propose(command('goes on')))).toMatchObject({ kind: 'answered' })
  await logs.until(() => logs.lists.get('n2')!.length > 0)
  for (const id of ['n1', 'n2']) expect(logs.lists.get(id)).toEqual(['goes on'])
  for (const id of ['n1', 'n2']) await logs.crash(id)
  expect(logs.failures).toEqual([])
})

test.each(['n1', 'n3'])(
  'an end forced at %s loses nothing acknowledged, even if no node knew that it was decided when the stream broke',
  async (asked) => {
    const logs = new Logs()
    for (const id of members) await logs.start(id)
    await logs.until(() => [...logs.logs.values()].every((log) => log.status().state === 'serving'))
    await logs.wait(logs.logs.get('n1')!.propose(command('first')))
    await logs.scheduler.run(3000)
    const [stream] = [...logs.streams.values()].filter(({ length }) => length > 0)
    stream!.sync()
    stream!.cut('n3')
    expect(await logs.wait(logs.logs.get('n1')!.propose(command('kept')))).toMatchObject({ kind: 'answered' })
    // Power fails everywhere. The stream loses the entry, and the nodes forget that it was decided.
    for (const id of members) await logs.crash(id)
    stream!.losePower()
    stream!.heal()
    // n3 never had the entry. It proposes a different one, which the stream orders before n1 returns.
    for (const id of ['n2', 'n3']) await logs.start(id)
    await logs.until(() => logs.logs.get('n3')!.status().state === 'serving')
    void logs.logs.get('n3')!.propose(command('another'))
    const isBroken = (id: string): boolean => logs.logs.get(id)!.status().isEpochBroken === true
    await logs.until(() => isBroken('n2'))
    await logs.start('n1')
    await logs.until(() => members.every(isBroken))
    await logs.scheduler.run(5000)
    await logs.change(asked, { kind: 'force' })
    await logs.until(() => members.every((id) => logs.lists.get(id)!.join() === 'first,kept,another'))
    for (const id of members) await logs.crash(id)
    expect(logs.failures).toEqual([])
  },
)

test('if the stream is lost for good, another protocol continues with the entries that the nodes have', async () => {
  const logs = new Logs()
  for (const id of members) await logs.start(id)
  await logs.until(() => [...logs.logs.values()].every((log) => log.status().state === 'serving'))
  expect(await logs.wait(logs.logs.get('n1')!.propose(command('kept')))).toMatchObject({ kind: 'answered' })
  for (const stream of logs.streams.values()) stream.stop()
  await logs.until(() => members.every((id) => logs.logs.get(id)!.status().state === 'unavailable'))
  const to = { protocol: 'external' }
  // Even when an epoch is ended by force, a change to a protocol with lower durability must be accepted explicitly.
  await expect(logs.change('n2', { kind: 'force', to })).rejects.toMatchObject({
    code: 'refused',
    message: expect.stringMatching(/external/),
  })
  await logs.change('n2', { kind: 'force', to: { ...to, acceptDurability: 'external' } })
  expect(logs.logs.get('n2')!.configuration()).toMatchObject({ epoch: 2, protocol: 'external' })
  await logs.until(() => members.every((id) => logs.logs.get(id)!.status().state === 'serving'))
  expect(await logs.wait(logs.logs.get('n1')!.propose(command('goes on')))).toMatchObject({ kind: 'answered' })
  await logs.until(() => members.every((id) => logs.lists.get(id)!.join() === 'kept,goes on'))
  for (const id of members) await logs.crash(id)
  expect(logs.failures).toEqual([])
})

test('with the durability external, a minority keeps its epoch, because it could not begin the next one', async () => {
  const logs = new Logs()
  for (const id of members) await logs.start(id)
  await logs.switch('n1', 'external')
  const log = logs.logs.get('n1')!
  await logs.wait(log.propose(command('first')))
  for (const id of ['n2', 'n3']) await logs.crash(id)
  const change = log.reconfigure({ kind: 'add', node: 'n1', address: log.configuration()!.voters[0]!.address!, url: 'http://elsewhere' })
  await expect(logs.wait(change)).rejects.toThrow('after this change, the cluster would have no quorum')
  expect(await logs.wait(log.propose(command('second')))).toMatchObject({ kind: 'answered' })
  await logs.crash('n1')
  expect(logs.failures).toEqual([])
})

test('with the durability external, the protocol can be switched while the other nodes cannot reach the stream', async () => {
  const logs = new Logs()
  for (const id of members) await logs.start(id)
  await logs.switch('n1', 'external')
  for (const stream of logs.streams.values()) for (const id of ['n2', 'n3']) stream.cut(id)
  await logs.scheduler.run(10_000)
  await logs.wait(logs.logs.get('n1')!.reconfigure({ kind: 'switch', protocol: 'quorumDisk' }))
  await logs.until(() => members.every((id) => logs.logs.get(id)!.status().state === 'serving'))
  for (const id of members) await logs.crash(id)
  expect(logs.failures).toEqual([])
})
