// Tests the durability `external` in a cluster whose nodes were given unrelated NATS servers by mistake.
import { bytesEqual } from '@synod/codec'
import { SimulatedStream } from '@synod/consensus-jetstream/simulated'
import { noopEntry, type LogletFactory, type LogletOptions } from '@synod/log'
import { LogletCluster } from '@synod/log/loglet-conformance'
import type { Scheduler } from '@synod/scheduler'
import { afterEach, expect, test } from 'vitest'

let cluster: LogletCluster
let streams: SimulatedStream[]
/** The nodes that use the second stream from their next start on. */
let strays: string[]
/** Whether a starting node finds only a decided index in its store, as it does after a snapshot. */
let hasNoHeaders: boolean

async function open(size: number, ...ids: string[]): Promise<void> {
  strays = ids
  hasNoHeaders = false
  const create = (scheduler: Scheduler): LogletFactory => {
    streams = ['first', 'second'].map((seed) => new SimulatedStream({ scheduler, seed }))
    const [first, second] = streams.map((stream) => stream.loglet('external'))
    const openOne = (options: LogletOptions) => {
      const { epoch, meta, decidedThrough } = options.recovered
      const recovered = hasNoHeaders ? { epoch, meta, decidedThrough, window: [] } : options.recovered
      return (strays.includes(options.self) ? second! : first!).open({ ...options, recovered })
    }
    return { ...first!, open: openOne }
  }
  cluster = new LogletCluster(create, size, 1)
  await cluster.start()
}

afterEach(() => cluster.close())

const encode = (text: string): Uint8Array => new TextEncoder().encode(text)
const offer = (id: string, text: string) => cluster.wait(cluster.node(id).loglet.offer(encode(text)))
const barrier = (id: string) => cluster.wait(cluster.node(id).loglet.barrier())
const why = (id: string): string => cluster.node(id).loglet.status().why ?? ''

function texts(id: string): string[] {
  return cluster.node(id).delivered.flatMap(({ entry }) => (bytesEqual(entry, noopEntry) ? [] : new TextDecoder().decode(entry)))
}

test('a node on another stream serves nothing, and the majority continues without it', async () => {
  await open(3, 'n3')
  await cluster.scheduler.run(3000)
  expect(why('n3')).toMatch(/broken at n3: .* have read different entries.*check that they use the same stream/)
  expect([await offer('n1', 'a'), await offer('n3', 'b')]).toEqual(['offered', 'refused'])
  await expect(barrier('n3')).rejects.toMatchObject({ code: 'unavailable' })
  expect(cluster.node('n3').delivered).toEqual([])
  await cluster.crash('n3')
  await cluster.startNode('n3')
  await cluster.scheduler.run(3000)
  expect([why('n1'), why('n2')]).toEqual(['', ''])
})

test('a minority acknowledges nothing, even if its nodes agree and have restarted', async () => {
  await open(5, 'n4', 'n5')
  for (const id of ['n1', 'n2', 'n3']) cluster.network.faults.isolate(id)
  for (let start = 0; start < 2; start++) {
    await cluster.scheduler.run(3000)
    expect(await offer('n4', 'a')).toBe('refused')
    await expect(barrier('n5')).rejects.toMatchObject({ code: 'unavailable' })
    expect(strays.flatMap((id) => cluster.node(id).delivered)).toEqual([])
    for (const id of strays) await cluster.crash(id)
    for (const id of strays) await cluster.startNode(id)
  }
})

test('a node that has its decided entries from a snapshot does not continue them on another stream', async () => {
  await open(3)
  await cluster.decide('n3', encode('a'))
  await cluster.scheduler.run(3000)
  await cluster.crash('n3')
  await cluster.decide('n1', encode('b'))
  strays = ['n3']
  hasNoHeaders = true
  await cluster.startNode('n3')
  await cluster.scheduler.run(1000)
  await expect(barrier('n3')).rejects.toMatchObject({ code: 'unavailable' })
  expect(await offer('n3', 'x')).toBe('refused')
  expect(why('n3')).toMatch(/has yet to confirm that this node reads the same stream/)
})

test('a node whose stream is confirmed needs no majority, even after a restart', async () => {
  await open(5)
  await cluster.scheduler.run(3000)
  for (const id of cluster.members) await cluster.crash(id)
  for (const id of ['n1', 'n2']) await cluster.startNode(id)
  await cluster.ready()
  await cluster.crash('n2')
  await cluster.decide('n1', encode('a'))
  expect(texts('n1')).toEqual(['a'])
  expect(await barrier('n1')).toBe(cluster.node('n1').delivered.length)
})

test('entries that a node has stored before its stream was confirmed need no majority afterwards', async () => {
  await open(3)
  cluster.network.faults.isolate('n3')
  await cluster.decide('n1', encode('a'))
  await cluster.scheduler.run(1000)
  // Only n1 and n3 get the second entry.
  streams[0]!.cut('n2')
  await cluster.decide('n1', encode('b'))
  await cluster.crash('n1')
  expect(texts('n3')).toEqual([])
  cluster.network.faults.heal()
  await cluster.until(() => texts('n3').length === 2)
})
