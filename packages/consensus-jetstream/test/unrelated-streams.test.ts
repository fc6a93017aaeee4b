// Tests the durability `external` in a cluster whose nodes were given unrelated NATS servers by mistake.
import { SimulatedStream } from '@synod/consensus-jetstream/simulated'
import type { LogletFactory, LogletOptions } from '@synod/log'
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
  await cluster.scheduler.run(3000)
}

afterEach(() => cluster.close())

const encode = (text: string): Uint8Array => new TextEncoder().encode(text)
const offer = (id: string, text: string) => cluster.wait(cluster.node(id).loglet.offer(encode(text)))
const barrier = (id: string) => cluster.wait(cluster.node(id).loglet.barrier())
const why = (id: string): string => cluster.node(id).loglet.status().why ?? ''

const texts = (id: string): string[] => cluster.node(id).delivered.map(({ entry }) => new TextDecoder().decode(entry))

async function restart(...ids: string[]): Promise<void> {
  for (const id of ids) await cluster.crash(id)
  for (const id of ids) await cluster.startNode(id)
  await cluster.scheduler.run(3000)
}

async function expectUnavailable(id: string, reason: RegExp): Promise<void> {
  expect(why(id)).toMatch(reason)
  expect(await offer(id, 'x')).toBe('refused')
  await expect(barrier(id)).rejects.toMatchObject({ code: 'unavailable' })
}

test('a minority acknowledges nothing, and catches up once it uses the stream of the majority', async () => {
  await open(5, 'n4', 'n5')
  expect(await offer('n1', 'a')).toBe('offered')
  await expectUnavailable('n4', /the same NATS cluster/)
  await restart('n4', 'n5')
  await expectUnavailable('n5', /the same NATS cluster/)
  strays = []
  await restart('n4')
  expect(await offer('n4', 'b')).toBe('offered')
  expect(texts('n4')).toEqual(['a', 'b'])
})

test('a node that was alone on another stream can still complete the majority', async () => {
  await open(2, 'n2')
  await expectUnavailable('n1', /the same NATS cluster/)
  strays = []
  await restart('n2')
  expect(await offer('n1', 'a')).toBe('offered')
})

test('nodes that move to another stream before the first entry do not give it a second majority', async () => {
  await open(3)
  strays = ['n2', 'n3']
  await restart(...strays)
  expect(await offer('n1', 'a')).toBe('offered')
  for (const id of strays) await expectUnavailable(id, /began the epoch on another stream/)
})

test('a node that has its entries from a snapshot does not continue them on another stream', async () => {
  await open(3)
  await cluster.decide('n3', encode('a'))
  strays = ['n3']
  hasNoHeaders = true
  await restart('n3')
  await expectUnavailable('n3', /the same NATS cluster/)
})

test('a node that missed the start of the epoch reads all entries without any peer', async () => {
  await open(3, 'n3')
  await cluster.decide('n1', encode('a'))
  for (const id of ['n1', 'n2']) await cluster.crash(id)
  strays = []
  await restart('n3')
  expect(texts('n3')).toEqual(['a'])
})

test('an entry that reaches the wrong stream is neither delivered there nor taken as proof', async () => {
  await open(3, 'n3')
  await cluster.decide('n1', encode('a'))
  // A node with two unrelated servers in its NATS_URL can publish an entry just after it has switched servers.
  streams[1]!.add(streams[0]!.from(streams[0]!.length)[0]!.data)
  await cluster.scheduler.run(1000)
  await expectUnavailable('n3', /Check its NATS_URL/)
  await restart('n3')
  await expectUnavailable('n3', /Check its NATS_URL/)
  expect(texts('n3')).toEqual([])
})

test('a node whose unconfirmed stream disappears does not stop the others, and works after a restart', async () => {
  await open(3, 'n3')
  streams[1]!.recreate()
  await cluster.scheduler.run(20_000)
  await expectUnavailable('n3', /the stream has 0 messages.*Check its NATS_URL/)
  expect(await offer('n1', 'a')).toBe('offered')
  strays = []
  await restart('n3')
  expect(await offer('n3', 'b')).toBe('offered')
})
