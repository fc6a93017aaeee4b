import { takeBackup, type Backup } from '@synod/log/backup'
import { expect, test } from 'vitest'
import { LogCluster } from './log-cluster.ts'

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
