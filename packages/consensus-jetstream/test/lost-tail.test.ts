import { SimulatedStream } from '@synod/consensus-jetstream/simulated'
import type { Capabilities } from '@synod/log'
import { LogletCluster } from '@synod/log/loglet-conformance'
import { afterEach, describe, expect, test } from 'vitest'
import type { SequencedMessage } from '../src/sequencer.ts'

let stream: SimulatedStream
let cluster: LogletCluster
/** The number of markers with which the stream begins. Only the durability `external` needs them. */
let markers: number

async function open(durability: Capabilities['durability'], messageBytesMax = 1024): Promise<void> {
  cluster = new LogletCluster(
    (scheduler) => {
      stream = new SimulatedStream({ scheduler, seed: 'lost tail', messageBytesMax })
      return stream.loglet(durability)
    },
    3,
    1,
  )
  await cluster.start()
  await cluster.ready()
  await cluster.scheduler.run(100)
  markers = stream.length
}

afterEach(async () => {
  const failures = [...cluster.nodes.values()].flatMap((node) => node.failures)
  await cluster.close()
  expect(failures).toEqual([])
})

function texts(id: string): string[] {
  return cluster.node(id).delivered.map(({ entry }) => new TextDecoder().decode(entry))
}

function why(id: string): string | undefined {
  return cluster.node(id).loglet.status().why
}

async function decide(id: string, ...entries: readonly string[]): Promise<void> {
  for (const entry of entries) await cluster.decide(id, new TextEncoder().encode(entry))
}

function lacking(missing: number): (messages: SequencedMessage[]) => SequencedMessage[] {
  return (messages) => messages.filter(({ sequence }) => sequence !== markers + missing)
}

function changingAll(messages: SequencedMessage[]): SequencedMessage[] {
  return messages.map(({ sequence }) => ({ sequence, data: new Uint8Array(1) }))
}

const everywhere = (count: number): Promise<void> => cluster.until(() => cluster.members.every((id) => texts(id).length >= count))
const broken = /^epoch 1 is broken at n\d: .* Otherwise force a new epoch on any node: synod members force n\d$/

describe.each(['quorumDisk', 'external'] as const)('a stream that has changed, with durability %s', (durability) => {
  test('if it loses its newest messages, every node reports this, keeps its entries, and accepts no more', async () => {
    await open(durability)
    await decide('n1', 'a', 'b')
    stream.sync()
    await decide('n2', 'c', 'd')
    await everywhere(4)
    stream.losePower()
    await cluster.until(() => cluster.members.every((id) => broken.test(why(id) ?? '')))
    for (const id of cluster.members) {
      const { loglet } = cluster.node(id)
      expect(texts(id)).toEqual(['a', 'b', 'c', 'd'])
      expect(await loglet.offer(new Uint8Array(1))).toBe('refused')
      await expect(loglet.barrier()).rejects.toMatchObject({ code: 'unavailable' })
    }
  })

  test('it stays broken after a restart, even if the stream has grown since', async () => {
    await open(durability)
    await decide('n1', 'a', 'b', 'c')
    await everywhere(3)
    stream.losePower()
    await cluster.until(() => cluster.members.every((id) => broken.test(why(id) ?? '')))
    await cluster.scheduler.run(100)
    for (const id of cluster.members) await cluster.crash(id)
    for (let at = 0; at < 10; at++) stream.add(new Uint8Array([at]))
    await cluster.start()
    await cluster.scheduler.run(5000)
    for (const id of cluster.members) {
      expect(why(id)).toMatch(broken)
      expect(texts(id)).toEqual(['a', 'b', 'c'])
    }
  })

  test('a node that was away notices that the stream was truncated and has grown again', async () => {
    await open(durability)
    await decide('n1', 'a')
    stream.sync()
    await decide('n3', 'b')
    await everywhere(2)
    for (const id of cluster.members) await cluster.crash(id)
    stream.losePower()
    // While all nodes are down, other messages take the place of the lost one.
    stream.add(new Uint8Array([1]))
    stream.add(new Uint8Array([2]))
    await cluster.start()
    await cluster.until(() => cluster.members.every((id) => /not the one that was read before/.test(why(id) ?? '')))
  })

  test('nodes notice that the stream was recreated', async () => {
    await open(durability)
    await decide('n1', 'a')
    await everywhere(1)
    stream.recreate()
    await cluster.until(() =>
      cluster.members.every((id) => why(id)?.includes(`the stream has 0 messages, but this node has read ${markers + 1} from it`) === true),
    )
  })

  test('a node that was away notices that the stream was purged', async () => {
    await open(durability)
    await cluster.crash('n3')
    await decide('n1', 'a', 'b', 'c')
    stream.purge(markers + 2)
    await cluster.startNode('n3')
    await cluster.until(() => why('n3')?.includes(`message 1 is missing, and message ${markers + 3} came instead`) === true)
    expect(texts('n3')).toEqual([])
  })

  test.each([
    ['lacks a message', lacking(3)],
    ['has changed a message', changingAll],
  ])('if one replica %s, the node continues with another replica', async (_, damage) => {
    await open(durability)
    await decide('n1', 'a')
    await everywhere(1)
    await cluster.scheduler.run(1000)
    await cluster.crash('n3')
    await decide('n1', 'b', 'c', 'd')
    stream.damagedCopies.push(damage, damage, damage)
    await cluster.startNode('n3')
    await cluster.until(() => texts('n3').length === 4 || broken.test(why('n3') ?? ''))
    expect(texts('n3')).toEqual(['a', 'b', 'c', 'd'])
    expect(stream.damagedCopies).toEqual([])
    await decide('n3', 'e')
  })

  test('if every replica lacks a message, the node is unavailable until it gives up, and keeps the earlier entries', async () => {
    await open(durability)
    await cluster.crash('n3')
    await decide('n1', 'a', 'b', 'c')
    stream.damagedCopies.push(...Array.from({ length: 1000 }, () => lacking(2)))
    await cluster.startNode('n3')
    await cluster.until(() => why('n3') === `message ${markers + 2} is missing, and message ${markers + 3} came instead`)
    const reasons: (string | undefined)[] = []
    cluster.node('n3').loglet.onStatus(() => reasons.push(why('n3')))
    await cluster.until(() => broken.test(why('n3') ?? ''))
    expect(reasons).toEqual([expect.stringMatching(broken)])
    expect(texts('n3')).toEqual(['a'])
  })

  test('a node is never available between two reads that find a changed message', async () => {
    await open(durability)
    await decide('n1', 'a')
    await everywhere(1)
    stream.cut('n3')
    await cluster.scheduler.run(300)
    stream.damagedCopies.push(...Array.from({ length: 1000 }, () => changingAll))
    const reasons: (string | undefined)[] = []
    cluster.node('n3').loglet.onStatus(() => reasons.push(why('n3')))
    stream.heal()
    await cluster.until(() => broken.test(why('n3') ?? ''))
    expect(reasons).not.toContain(undefined)
  })

  test('a gap in messages that no node has read no longer matters once the stream has lost them', async () => {
    await open(durability)
    await decide('n1', 'a')
    await everywhere(1)
    stream.sync()
    for (const id of cluster.members) stream.cut(id)
    await cluster.scheduler.run(100)
    for (const byte of [2, 3]) stream.add(new Uint8Array([byte]))
    stream.damagedCopies.push(...cluster.members.map(() => lacking(2)))
    stream.heal()
    await cluster.until(() => cluster.members.every((id) => why(id)?.startsWith(`message ${markers + 2} is missing`) === true))
    stream.losePower()
    await cluster.ready()
    await decide('n1', 'b')
  })

  test('a node notices that it has read different bytes in the first part of an entry', async () => {
    await open(durability, 300)
    await cluster.crash('n3')
    await decide('n1', 'b'.repeat(500))
    stream.damagedCopies.push((messages) =>
      messages.map(({ sequence, data }) => ({ sequence, data: sequence === markers + 1 ? data.with(-1, 0) : data })),
    )
    await cluster.startNode('n3')
    await cluster.until(() => /have read different entries/.test(why('n3') ?? ''))
    if (durability === 'quorumDisk') expect(texts('n3')).toEqual([])
  })

  test('if all servers are away for a while and lose nothing, every node continues', async () => {
    await open(durability)
    await decide('n1', 'a')
    await everywhere(1)
    stream.sync()
    stream.stop()
    await cluster.scheduler.run(60_000)
    for (const id of cluster.members) expect(why(id)).toBe('there is no connection to the stream')
    stream.start()
    await cluster.ready()
    await decide('n2', 'b')
    await everywhere(2)
  })

  test('leaders that lag behind do not count as a loss', async () => {
    await open(durability)
    await decide('n1', 'a', 'b')
    await everywhere(2)
    stream.lag(1)
    await cluster.scheduler.run(500)
    for (const id of cluster.members)
      expect(why(id)).toBe(`the stream has ${markers + 1} message${markers > 0 ? 's' : ''}, but this node has read ${markers + 2} from it`)
    stream.stop()
    await cluster.scheduler.run(15_000)
    stream.start()
    await cluster.scheduler.run(500)
    stream.lag(0)
    await cluster.ready()
    await decide('n2', 'c')
    await everywhere(3)
  })
})

describe('an entry that only one node has read from a lost stream', () => {
  /** Only `n3` reads the message `lost` before the servers lose power. */
  async function loseAtOne(durability: Capabilities['durability']): Promise<void> {
    await open(durability)
    await decide('n1', 'a')
    await everywhere(1)
    stream.sync()
    stream.cut('n1')
    stream.cut('n2')
    const outcome = cluster.node('n3').loglet.offer(new TextEncoder().encode('lost'))
    await cluster.until(() => stream.length === markers + 2)
    await cluster.scheduler.run(100)
    expect(await cluster.wait(outcome)).toBe(durability === 'quorumDisk' ? 'abandoned' : 'offered')
    stream.losePower()
    stream.heal()
  }

  test('quorumDisk: it was never acknowledged, so the other nodes continue, and this node has to be replaced', async () => {
    await loseAtOne('quorumDisk')
    await cluster.until(() => why('n1') === undefined && why('n2') === undefined)
    await decide('n1', 'b')
    await decide('n2', 'c')
    await cluster.until(() => broken.test(why('n3') ?? ''))
    expect(texts('n3')).toEqual(['a'])
    await decide('n1', 'd')
    await cluster.until(() => texts('n2').length === 4)
    expect(texts('n2')).toEqual(['a', 'b', 'c', 'd'])
  })

  test('quorumDisk: a store with another entry at the same index does not count towards the majority', async () => {
    await loseAtOne('quorumDisk')
    // n3 does not know that the stream has lost messages, and reports index 2.
    stream.cut('n3')
    await cluster.crash('n2')
    await cluster.until(() => why('n1') === undefined)
    const outcome = cluster.node('n1').loglet.offer(new TextEncoder().encode('b'))
    await cluster.until(() => stream.length === 2)
    expect(await cluster.wait(outcome)).toBe('abandoned')
    expect(texts('n1')).toEqual(['a'])
    await cluster.startNode('n2')
    await decide('n1', 'c')
    await cluster.until(() => texts('n2').length === 3)
    expect(texts('n2')).toEqual(['a', 'b', 'c'])
  })

  test('quorumDisk: reads at the other nodes do not wait for it', async () => {
    await loseAtOne('quorumDisk')
    stream.cut('n3')
    await cluster.until(() => why('n1') === undefined)
    cluster.network.faults.set({ from: 'n2', to: 'n1' }, { delayMsMin: 10, delayMsMax: 10 })
    expect(await cluster.wait(cluster.node('n1').loglet.barrier())).toBe(1)
  })

  test('external: it was acknowledged, so all nodes stop', async () => {
    await loseAtOne('external')
    await cluster.until(() => cluster.members.every((id) => broken.test(why(id) ?? '')))
    expect(texts('n3')).toEqual(['a', 'lost'])
    // n1 and n2 never had the entry, but have recorded that the epoch is broken.
    await cluster.scheduler.run(100)
    for (const id of cluster.members) await cluster.crash(id)
    await cluster.startNode('n1')
    await cluster.startNode('n2')
    await cluster.scheduler.run(5000)
    for (const id of ['n1', 'n2']) expect(why(id)).toMatch(broken)
  })
})

test('quorumDisk: repeated offers do not fill the stream while the other nodes cannot read it', async () => {
  await open('quorumDisk')
  await decide('n1', 'a')
  await everywhere(1)
  stream.cut('n2')
  stream.cut('n3')
  const again = async (): Promise<void> => {
    while ((await cluster.node('n1').loglet.offer(new TextEncoder().encode('b'))) !== 'offered')
      await new Promise<void>((resolve) => cluster.scheduler.at(cluster.scheduler.now() + 50, resolve))
  }
  void again()
  await cluster.scheduler.run(60_000)
  expect(stream.length).toBeLessThan(6)
  stream.heal()
  await everywhere(2)
})

test('with durability external, a process that no peer answers publishes no entries, because it may be a copy', async () => {
  await open('external')
  for (const id of cluster.members) await cluster.crash(id)
  await cluster.startNode('n1')
  await cluster.scheduler.run(5000)
  expect(why('n1')).toMatch(/^another voter must confirm/)
  expect(await cluster.node('n1').loglet.offer(Uint8Array.of(1))).toBe('refused')
  await cluster.startNode('n2')
  await cluster.until(() => why('n1') === undefined)
  await cluster.crash('n2')
  await cluster.scheduler.run(5000)
  await decide('n1', 'a')
})

test('a message of an unknown version makes the nodes unavailable, but they keep running, so that the epoch can be ended', async () => {
  await open('quorumDisk')
  await cluster.crash('n3')
  await decide('n1', 'a')
  stream.add(Uint8Array.of(0xd5, 2))
  await cluster.startNode('n3')
  await cluster.scheduler.run(5000)
  for (const id of cluster.members) {
    expect(why(id)).toMatch(/a message of version 2, .*synod members force/)
    expect(texts(id)).toEqual(['a'])
  }
})
