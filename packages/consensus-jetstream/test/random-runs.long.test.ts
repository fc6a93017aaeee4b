import { seededRandom } from '@synod/codec'
import { SimulatedStream } from '@synod/consensus-jetstream/simulated'
import type { LogletFactory, LogStore } from '@synod/log'
import { LogletCluster } from '@synod/log/loglet-conformance'
import type { Scheduler } from '@synod/scheduler'
import { expect, test } from 'vitest'

const seeds = Number(process.env.SYNOD_JETSTREAM_SEEDS ?? 40)
const first = Number(process.env.SYNOD_JETSTREAM_SEED ?? 1)
const rounds = 40

/**
 * Nodes crash and are cut off, the stream has outages, and messages are lost and duplicated. Acknowledged entries must
 * keep their index on every node.
 */
test.each(Array.from({ length: seeds }, (_, at) => first + at))('random runs, seed %i', async (seed) => {
  const random = seededRandom(`jetstream ${seed}`)
  const chance = (rate: number): boolean => random() < rate
  const durability = chance(0.7) ? 'quorumDisk' : 'external'
  let stream!: SimulatedStream
  const cluster = new LogletCluster(
    (scheduler) => {
      // Messages are small, so that most entries are published in parts.
      stream = new SimulatedStream({ scheduler, seed: `${seed}`, messageBytesMax: 160 + Math.floor(random() * 200) })
      return stream.loglet(durability, 300)
    },
    3,
    seed,
  )
  const rates = { lossRate: random() * 0.2, duplicateRate: random() * 0.3, delayMsMax: random() * 60 }
  const node = (): string => `n${1 + Math.floor(random() * 3)}`
  const log: string[] = []
  const acknowledged: string[] = []
  const failures: Error[] = []
  const read = (): void => {
    for (const { delivered, failures: failed } of cluster.nodes.values()) {
      failures.push(...failed.splice(0))
      for (const [at, { index, entry }] of delivered.entries()) {
        expect(index).toBe(at + 1)
        log[at] ??= new TextDecoder().decode(entry)
        if (log[at] !== new TextDecoder().decode(entry)) throw new Error(`index ${index} holds ${log[at]}, and another entry at a node`)
      }
    }
  }
  await cluster.start()
  for (let round = 0; round < rounds; round++) {
    stream.faults = rates
    for (let at = 0; at < 4; at++) {
      const id = node()
      const text = `${round}.${at} `.repeat(1 + Math.floor(random() * 300))
      void cluster.nodes
        .get(id)
        ?.loglet.offer(new TextEncoder().encode(text))
        .then((outcome) => outcome === 'offered' && acknowledged.push(text))
    }
    if (chance(0.15)) stream.cut(node())
    if (chance(0.3)) stream.heal()
    if (chance(0.1)) stream.stop()
    if (chance(0.5)) stream.start()
    if (chance(0.1)) cluster.network.faults.isolate(node())
    if (chance(0.3)) cluster.network.faults.heal()
    await cluster.scheduler.run(random() * 60)
    const hurt = node()
    if (chance(0.3) && cluster.nodes.has(hurt)) {
      read()
      await cluster.crash(hurt)
    }
    await cluster.scheduler.run(random() * 1500)
    for (const id of cluster.members) if (!cluster.nodes.has(id) && chance(0.5)) await cluster.startNode(id)
    read()
  }
  stream.heal()
  stream.start()
  stream.faults = { lossRate: 0, duplicateRate: 0, delayMsMax: 2 }
  cluster.network.faults.heal()
  for (const id of cluster.members) if (!cluster.nodes.has(id)) await cluster.startNode(id)
  await cluster.ready()
  const last = new TextEncoder().encode('last')
  await cluster.decide('n1', last)
  const reached = await cluster.wait(cluster.node('n2').loglet.barrier())
  await cluster.until(() => [...cluster.nodes.values()].every(({ delivered }) => delivered.length >= reached))
  read()
  expect(log).toContain('last')
  for (const text of acknowledged) expect(log).toContain(text)
  expect(acknowledged.length).toBeGreaterThan(0)
  await cluster.close()
  expect(failures).toEqual([])
})

/** Power fails everywhere at a random moment. The stores of any two nodes must contain all acknowledged entries. */
test.each(Array.from({ length: seeds }, (_, at) => first + at))('power cut, seed %i', async (seed) => {
  const random = seededRandom(`power ${seed}`)
  let stream!: SimulatedStream
  const create = (scheduler: Scheduler): LogletFactory => {
    stream = new SimulatedStream({ scheduler, seed: `${seed}`, messageBytesMax: 200 })
    stream.faults = { lossRate: 0.05, duplicateRate: 0.1, delayMsMax: random() * 20 }
    return stream.loglet('quorumDisk', 300)
  }
  const cluster = new LogletCluster(create, 3, seed)
  cluster.network.faults.set({}, { lossRate: 0.2, duplicateRate: 0.2, delayMsMax: random() * 20 })
  await cluster.start()
  await cluster.ready()
  const acknowledged: string[] = []
  const until = cluster.scheduler.now() + 200 + random() * 400
  for (let at = 0; cluster.scheduler.now() < until; at++) {
    const text = `${at} `.repeat(1 + Math.floor(random() * 100))
    const { loglet } = cluster.node(`n${1 + (at % 3)}`)
    void loglet.offer(new TextEncoder().encode(text)).then((outcome) => outcome === 'offered' && acknowledged.push(text))
    if (random() < 0.05) stream.sync()
    await cluster.scheduler.run(random() * 10)
  }
  const before = [...acknowledged]
  for (const id of cluster.members) await cluster.crash(id)
  stream.losePower()
  await cluster.start()
  const stored = await Promise.all([...cluster.nodes.values()].map(({ store }) => entriesOf(store)))
  expect(before.length).toBeGreaterThan(5)
  for (const text of before) {
    const index = stored.map((entries) => entries.indexOf(text)).find((at) => at >= 0) ?? -1
    expect(stored.filter((entries) => entries[index] === text).length).toBeGreaterThanOrEqual(2)
  }
  await cluster.close()
})

async function entriesOf(store: LogStore): Promise<string[]> {
  const entries: string[] = []
  for await (const slots of store.read(1, 1, Number.MAX_SAFE_INTEGER))
    entries.push(...slots.map(({ entry }) => new TextDecoder().decode(entry)))
  return entries
}
