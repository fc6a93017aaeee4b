/** Tests in which nodes with empty stores found a cluster automatically, on real logs in virtual time. */
import { MemoryDisk } from '@synod/log/memory'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { LogCluster } from './log-cluster.ts'

let cluster: LogCluster
afterEach(() => cluster.close())

const state = (id: string): string => cluster.node(id).log.status().state
const why = (id: string): string => cluster.node(id).log.status().why ?? ''

async function startAll(...ids: readonly string[]): Promise<void> {
  for (const id of ids) await cluster.wait(cluster.startEmpty(id))
}

async function serving(): Promise<void> {
  await cluster.until(() => ['n1', 'n2', 'n3'].every((id) => state(id) === 'serving'))
}

describe('founding together', () => {
  test.each([
    ['in order', ['n1', 'n2', 'n3']],
    ['in another order', ['n3', 'n2', 'n1']],
  ])('three empty nodes that start %s become one cluster, in which each has a vote', async (_, ids) => {
    cluster = new LogCluster({ foundsTogether: true })
    await startAll(...ids)
    await serving()
    expect(new Set(ids.map((id) => cluster.node(id).log.identity)).size).toBe(1)
    await cluster.propose('n2', 'a')
    // Any two of the nodes are a quorum.
    for (const id of ids) {
      await cluster.crash(id)
      await cluster.propose(id === 'n1' ? 'n2' : 'n1', id)
      await cluster.wait(cluster.start(id))
    }
    await cluster.converge()
    expect(cluster.node('n3').list).toEqual(['a', ...ids])
  })

  test('the only member of a cluster says that it is founding the cluster, and waits for nobody', async () => {
    cluster = new LogCluster({ foundsTogether: true })
    await cluster.wait(cluster.startEmpty('n1', ['n1']))
    expect(why('n1')).toBe('the store of n1 is empty, so n1 is founding a new cluster')
    await cluster.until(() => state('n1') === 'serving')
  })

  test('a cluster is founded even if messages are lost', async () => {
    cluster = new LogCluster({ foundsTogether: true })
    cluster.faults.set({}, { lossRate: 0.5 })
    await startAll('n1', 'n2', 'n3')
    await serving()
  })

  test('no cluster is founded while a member is missing', async () => {
    cluster = new LogCluster({ foundsTogether: true })
    await startAll('n1', 'n2')
    await cluster.scheduler.run(60_000)
    expect([state('n1'), state('n2')]).toEqual(['wiped', 'wiped'])
    expect(why('n1')).toMatch(/n3 does not answer, or its store is not empty/)
    expect(why('n2')).toMatch(/n2 is waiting for n1/)
    await startAll('n3')
    await serving()
  })

  test('no cluster is founded while the configs differ', async () => {
    cluster = new LogCluster({ foundsTogether: true })
    for (const id of ['n1', 'n2', 'n3']) await cluster.wait(cluster.startEmpty(id, id === 'n2' ? ['n1', 'n2'] : undefined))
    await cluster.scheduler.run(60_000)
    expect([state('n1'), state('n2'), state('n3')]).toEqual(['wiped', 'wiped', 'wiped'])
    expect(why('n1')).toMatch(/n2 says: its config has a different list of peers: n1,n2 instead of n1,n2,n3/)
  })

  test('the first member names every member that it is waiting for, and only those', async () => {
    cluster = new LogCluster({ foundsTogether: true })
    await startAll('n1')
    await cluster.wait(cluster.startEmpty('n2', ['n1', 'n2']))
    await cluster.scheduler.run(60_000)
    expect(why('n1')).toMatch(/n2 says: its config has a different list of peers.*; n3 does not answer/)
    await startAll('n3')
    await cluster.scheduler.run(60_000)
    expect(why('n1')).toContain('n2 says')
    expect(why('n1')).not.toContain('n3 does not answer')
  })

  test('no cluster is founded if a member detects that it has lost its store', async () => {
    cluster = new LogCluster({ foundsTogether: true })
    await startAll('n3')
    await cluster.crash('n3')
    cluster.disks('n3').log.setBack(new MemoryDisk().copy(), 'its database does not know its journal')
    await cluster.wait(cluster.start('n3'))
    await startAll('n1', 'n2')
    await cluster.scheduler.run(60_000)
    expect([state('n1'), state('n2'), state('n3')]).toEqual(['wiped', 'wiped', 'wiped'])
    expect(why('n1')).toMatch(/n3 says: it has lost its store \(its database does not know its journal\)/)
    expect(['n1', 'n3'].map((id) => cluster.node(id).log.status().isFounding)).toEqual([true, undefined])
    // The connection string may just be wrong, and the journal folder may have the only keys for personal data.
    expect(why('n3')).toMatch(/Connect it to its database.*move its journal folder away and keep it/)
  })

  test('members that have lost their stores do not found a second cluster if one member still has its own', async () => {
    cluster = await LogCluster.open({ foundsTogether: true })
    const { identity } = cluster.node('n3').log
    await cluster.crash('n3')
    await cluster.wipe('n1')
    await cluster.wipe('n2')
    await cluster.scheduler.run(60_000)
    await cluster.wait(cluster.start('n3'))
    await cluster.scheduler.run(60_000)
    expect([state('n1'), state('n2'), state('n3')]).toEqual(['wiped', 'wiped', 'unavailable'])
    expect(cluster.node('n3').log.identity).toBe(identity)
  })

  describe('a member whose store was empty for a moment, for example because of a wrong volume', () => {
    let former: LogCluster
    beforeEach(async () => {
      former = await LogCluster.open()
      await former.close()
      cluster = new LogCluster({ foundsTogether: true })
    })

    async function restoreStore(id: string): Promise<void> {
      await cluster.crash(id)
      cluster.takeDisks(id, former)
      await cluster.wait(cluster.start(id))
    }

    test('does not found a cluster with members whose stores become empty later', async () => {
      await startAll('n1', 'n3')
      await cluster.scheduler.run(5000)
      await restoreStore('n3')
      await startAll('n2')
      await cluster.scheduler.run(60_000)
      expect([state('n1'), state('n2'), state('n3')]).toEqual(['wiped', 'wiped', 'unavailable'])
    })

    test('does not join a cluster that is just being founded', async () => {
      cluster.faults.set({ from: 'n1', to: 'n3' }, { delayMsMin: 300 })
      await startAll('n1', 'n2', 'n3')
      await cluster.until(() => cluster.disks('n2').log.genesis !== undefined)
      await restoreStore('n3')
      await cluster.scheduler.run(60_000)
      expect([state('n1'), state('n2'), state('n3')]).toEqual(['wiped', 'unavailable', 'unavailable'])
      expect(why('n1')).toMatch(/n3 says: its store is not empty, and belongs to another cluster/)
    })
  })

  test('a member that has lost its store does not get a vote automatically, but an operator can replace it', async () => {
    cluster = await LogCluster.open({ foundsTogether: true })
    await cluster.wipe('n1')
    await cluster.scheduler.run(60_000)
    expect(state('n1')).toBe('wiped')
    await cluster.change('n2', { kind: 'replace', node: 'n1' })
    await serving()
  })
})
