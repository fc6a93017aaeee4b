import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { BackupFolder, restoreBackup, takeBackup, type Backup } from '@synod/log/backup'
import { memoryLogStore } from '@synod/log/memory'
import { expect, test } from 'vitest'
import { ListMachine } from './list-machine.ts'
import { LogCluster, numbers } from './log-cluster.ts'

test('a node that has just been cut off sends a backup only if the caller accepts stale data', async ({ onTestFinished }) => {
  const cluster = await LogCluster.open()
  onTestFinished(() => cluster.close())
  const leader = cluster.node('n1').log.status().leader!
  const [node, other] = cluster.members.filter((id) => id !== leader) as [string, string]
  await cluster.propose(leader, 'before')
  await cluster.converge()
  cluster.faults.partition([node], [leader, other])
  await cluster.propose(leader, 'after')
  const { log } = cluster.node(node)
  expect(log.status().state).toBe('serving')
  const folder = { hasPage: async () => false, addPage: async () => {}, add: async () => ({}) as Backup }
  const backUp = (acceptsStale: boolean) => {
    const ask = async (request: Uint8Array) => (await log.answerSnapshot(request, { acceptsStale })) ?? Promise.reject(new Error('refused'))
    return cluster.wait(takeBackup({ folder, node, scheduler: cluster.scheduler, ask }))
  }
  await expect(backUp(false)).rejects.toMatchObject({ code: 'unavailable' })
  expect((await backUp(true)).manifest.slot).toBeLessThan(cluster.node(leader).log.status().applied)
})

test('peers can finish an interrupted restore, even if the backup contains a forced end', async ({ onTestFinished }) => {
  // The modes differ, so that the two logs have different identities.
  const [old, restored] = [await LogCluster.open({ mode: 'basic' }), new LogCluster()]
  const path = await mkdtemp(join(tmpdir(), 'synod-backup-'))
  onTestFinished(() => Promise.all([old.close(), restored.close(), rm(path, { recursive: true })]).then(() => {}))
  await old.proposeNumbers('n1', 1, 10)
  for (const id of ['n2', 'n3']) await old.crash(id)
  await old.scheduler.run(10_000)
  await old.change('n1', { kind: 'force', without: ['n2', 'n3'] })
  await old.proposeNumbers('n1', 11, 20)
  const folder = new BackupFolder(path)
  // The folder needs real time, and the cluster needs virtual time. So advance the cluster only while it answers.
  const ask = async (request: Uint8Array) => {
    await old.scheduler.run(100)
    return (await old.wait(old.node('n1').log.answerSnapshot(request))) ?? Promise.reject(new Error('refused'))
  }
  const point = { manifest: (await takeBackup({ folder, node: 'n1', ask })).manifest, ownPages: [] }

  const voters = restored.members.map((node) => ({ node, incarnation: restored.disks(node).incarnation! }))
  const configuration = { cluster: 'cd'.repeat(16), epoch: 1, protocol: 'paxos', protocolOptions: 'multi', voters }
  const restore = async (voter: (typeof voters)[number], onProgress = () => {}): Promise<void> => {
    const disks = restored.disks(voter.node)
    const [store, machine] = [memoryLogStore(disks.log), new ListMachine(disks.machine).snapshots]
    try {
      await restoreBackup({ folder, point, genesis: { ...voter, configuration }, store, machine, onProgress })
    } finally {
      await store.close()
    }
  }
  for (const voter of voters.slice(0, 2)) await restore(voter)
  await expect(
    restore(voters[2]!, () => {
      throw new Error('interrupted')
    }),
  ).rejects.toThrow('interrupted')
  for (const id of ['n1', 'n2']) await restored.wait(restored.start(id))
  await restored.until(() => restored.node('n1').log.status().state === 'serving')
  await restored.wait(restored.start('n3'))
  await restored.until(() => restored.node('n3').log.status().state === 'serving')
  expect(restored.node('n3').list).toEqual(numbers(20))
})
