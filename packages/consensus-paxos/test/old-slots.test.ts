/** Tests the option `keptSlotsMin`, which frees old slots automatically. Nodes that were away must still catch up. */
import { encode, u53 } from '@synod/codec'
import { memoryLogStore } from '@synod/log/memory'
import { afterEach, expect, test } from 'vitest'
import { LogCluster, numbers } from './log-cluster.ts'

let cluster: LogCluster

afterEach(async () => {
  await cluster.close()
})

const keptSlotsMin = 20

async function countFrom(slot: number): Promise<number> {
  let count = 0
  for await (const _ of cluster.node('n1').log.entries(slot)) count++
  return count
}

/** Makes a stopped node ask for a snapshot that includes this slot (snapshot-need.ts). */
async function requestSnapshot(id: string, slot: number): Promise<void> {
  const store = memoryLogStore(cluster.disks(id).log)
  await store.open(id)
  await store.write([
    { op: 'meta', epoch: 0, key: 'installing', value: Uint8Array.of(0) },
    { op: 'meta', epoch: 0, key: 'snapshot_need', value: Uint8Array.of(...encode(u53, slot), 0) },
  ])
  await store.close()
}

test('old slots are reclaimed, the newest ones are kept, and a node that needs older ones starts from a snapshot', async () => {
  cluster = await LogCluster.open({ pieceBytes: 200, keptSlotsMin })
  await cluster.proposeNumbers('n1', 1, 30)
  await cluster.converge()
  await cluster.crash('n2')
  await cluster.proposeNumbers('n1', 31, 120)
  await cluster.scheduler.run(15_000)
  const { log } = cluster.node('n1')
  await expect(countFrom(1)).rejects.toMatchObject({ code: 'reclaimed' })
  expect(await countFrom(log.status().applied - keptSlotsMin + 1)).toBe(keptSlotsMin)
  // Restart the members, because they also keep the latest entries in memory.
  for (const id of ['n1', 'n3']) {
    await cluster.crash(id)
    await cluster.wait(cluster.start(id))
  }
  await cluster.wait(cluster.start('n2'))
  await cluster.until(() => cluster.node('n2').log.status().state === 'serving')
  await cluster.converge()
  expect(cluster.node('n2').list).toEqual(numbers(120))
  expect(['n1', 'n3'].some((id) => (cluster.node(id).log.counters()['snapshots_taken'] ?? 0) > 0)).toBe(true)
})

test.each([1000, 2500, 4000])('two nodes that need a snapshot do not keep taking it from each other (%i ms apart)', async (apartMs) => {
  cluster = await LogCluster.openFive({ pieceBytes: 200, keptSlotsMin })
  await cluster.proposeNumbers('n3', 1, 10)
  await cluster.converge()
  for (const id of ['n1', 'n2']) await cluster.crash(id)
  await cluster.proposeNumbers('n3', 11, 120)
  await cluster.scheduler.run(15_000)
  for (const id of ['n3', 'n4', 'n5']) await cluster.crash(id)
  for (const id of ['n3', 'n4', 'n5']) await cluster.wait(cluster.start(id))
  await cluster.scheduler.run(3000)
  for (const id of ['n1', 'n2']) {
    await cluster.wait(cluster.start(id))
    await cluster.scheduler.run(apartMs)
  }
  await cluster.until(() => ['n1', 'n2'].every((id) => cluster.node(id).log.status().applied > 100))
  await cluster.converge()
  for (const id of ['n1', 'n2']) expect(cluster.node(id).list).toEqual(numbers(120))
})

test('a node that looks for a newer snapshot does not stop because an older one has another history', async () => {
  const other = await LogCluster.open()
  await other.proposeNumbers('n1', 101, 110)
  await other.scheduler.run(3000)
  await other.close()
  cluster = await LogCluster.open()
  await cluster.proposeNumbers('n1', 1, 10)
  await cluster.scheduler.run(3000)
  for (const id of ['n2', 'n3']) await cluster.crash(id)
  await requestSnapshot('n2', 100)
  cluster.takeDisks('n3', other)
  await cluster.wait(cluster.start('n3'))
  await cluster.scheduler.run(5000)
  await cluster.wait(cluster.start('n2'))
  await cluster.until(() => cluster.node('n2').log.status().state === 'serving')
  expect(cluster.node('n2').list).toEqual(numbers(10))
})

test('a node that lacks no slots takes the first snapshot that it is offered', async () => {
  cluster = await LogCluster.open()
  await cluster.proposeNumbers('n1', 1, 10)
  await cluster.scheduler.run(3000)
  await cluster.crash('n2')
  await requestSnapshot('n2', 0)
  await cluster.wait(cluster.start('n2'))
  expect(cluster.snapshotsTaken()).toBe(1)
})

test('a node starts from a snapshot if it has yet to apply a damaged slot that its peers have reclaimed', async () => {
  cluster = await LogCluster.open({ pieceBytes: 200, keptSlotsMin })
  await cluster.proposeNumbers('n1', 1, 10)
  await cluster.converge()
  await cluster.crash('n2')
  Object.assign(cluster.disks('n2').machine, { slot: 0, list: [] })
  cluster.disks('n2').log.damage(1, 5)
  await cluster.proposeNumbers('n1', 11, 120)
  await cluster.scheduler.run(15_000)
  await cluster.wait(cluster.start('n2'))
  await cluster.scheduler.run(30_000)
  expect(cluster.node('n2').failures).toEqual([])
  expect(cluster.node('n2').list).toEqual(numbers(120))
  await cluster.crash('n1')
  expect(await cluster.propose('n2', 'on')).toMatchObject({ kind: 'answered' })
})
