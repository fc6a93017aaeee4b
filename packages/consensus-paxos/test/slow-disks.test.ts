/**
 * Tests with peers that have very slow disks. Every answer takes longer than a node normally waits for a silent peer.
 */
import type { LogError } from '@synod/log'
import { afterEach, expect, test } from 'vitest'
import { LogCluster, to } from './log-cluster.ts'

let cluster: LogCluster

afterEach(async () => {
  await cluster.close()
})

/** Restarts these nodes. From the moment they serve again, each read of slots takes `readMs`. */
async function slowDown(ids: readonly string[], readMs: number): Promise<void> {
  for (const id of ids) {
    await cluster.crash(id)
    cluster.readMs.set(id, 0)
    await cluster.wait(cluster.start(id))
  }
  await cluster.until(() => ids.every((id) => cluster.node(id).log.status().state === 'serving'))
  await cluster.converge()
  for (const id of ids) cluster.readMs.set(id, readMs)
}

test('a forced end keeps an entry that only a slow survivor has, and does not advise abandoning that survivor', async () => {
  cluster = await LogCluster.open()
  await slowDown(['n2'], 6000)
  cluster.faults.set({ to: 'n1' }, { cut: true })
  expect(await cluster.propose('n2', 'acknowledged')).toMatchObject({ kind: 'answered' })
  await cluster.crash('n3')
  cluster.faults.heal()
  cluster.faults.set({ kind: '1' }, { cut: true })
  await cluster.until(() => ['n1', 'n2'].every((id) => cluster.node(id).log.status().state === 'unavailable'))
  const force = () => cluster.wait(cluster.node('n1').log.reconfigure({ kind: 'force', without: ['n3'] }))
  await expect(force()).rejects.toMatchObject({
    code: 'unavailable',
    message: 'n2 is still reading its log: try again. If its disk is stuck for good, stop n2 first',
  })
  // The operator repeats the request after `unavailable`. A refusal would fail the test.
  for (let round = 0; round < 4 && cluster.node('n1').log.status().epoch === 1; round++)
    await force().catch((error: LogError) => (error.code === 'unavailable' ? undefined : Promise.reject(error)))
  await cluster.until(() => ['n1', 'n2'].every((id) => cluster.node(id).log.status().state === 'serving'))
  expect(cluster.node('n1').list).toEqual(['acknowledged'])
})

test('a damaged slot is repaired from slow peers', async () => {
  cluster = await LogCluster.open()
  for (const body of 'abc') await cluster.propose('n1', body)
  await slowDown(['n2', 'n3'], 6000)
  cluster.disks('n1').log.damage(1, 1)
  await cluster.wait(cluster.node('n1').log.slices([{ slot: 1, offset: 0, length: 1 }]))
  expect(cluster.node('n1').log.counters()).toMatchObject({ repairedSlots: 1 })
})

test('a repair does not wait until slow peers have read all later slots too', async () => {
  cluster = await LogCluster.open()
  for (const body of 'abcdefghijkl') await cluster.propose('n1', body)
  await slowDown(['n2', 'n3'], 2000)
  cluster.readsSlotBySlot.add('n2').add('n3')
  cluster.disks('n1').log.damage(1, 1)
  await cluster.wait(cluster.node('n1').log.slices([{ slot: 1, offset: 0, length: 1 }]), 120_000)
  expect(cluster.node('n1').log.counters()).toMatchObject({ repairedSlots: 1 })
})

test('a new member gets a snapshot and the later entries from slow peers', async () => {
  cluster = await LogCluster.open()
  for (const body of 'abcdefg') await cluster.propose('n1', body)
  await slowDown(cluster.members, 6000)
  await cluster.startEmpty('n4')
  await cluster.wait(cluster.node('n1').log.reconfigure({ kind: 'add', node: 'n4', address: 'n4', url: 'http://n4' }), 120_000)
  await cluster.until(() => cluster.node('n4').list.length === 7)
  expect(cluster.snapshotsTaken()).toBeGreaterThan(0)
})

test('a member that has missed the end of an epoch fetches the rest from slow peers, and does not restart', async () => {
  cluster = await LogCluster.open()
  await slowDown(['n1', 'n2'], 0)
  await cluster.crash('n3')
  await cluster.change('n1', to('basic'))
  await cluster.propose('n1', 'later')
  for (const id of ['n1', 'n2']) cluster.readMs.set(id, 6000)
  await cluster.wait(cluster.start('n3'))
  const { list } = cluster.node('n3')
  await cluster.until(() => list.length === 1, 40_000)
})
