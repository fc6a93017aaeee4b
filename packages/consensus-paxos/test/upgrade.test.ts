/**
 * Tests in which nodes are upgraded one after another. The next build knows version 2 of commands, and the previous
 * build does not.
 */
import type { LogError, Outcome } from '@synod/log'
import { afterEach, expect, test } from 'vitest'
import { command, LogCluster } from './log-cluster.ts'

let cluster: LogCluster

afterEach(async () => {
  await cluster.close()
})

async function upgrade(id: string): Promise<void> {
  await cluster.crash(id)
  cluster.commandVersions.set(id, 2)
  await cluster.start(id)
  await cluster.until(() => cluster.node(id).log.status().state === 'serving')
}

const proposeNew = (id: string): Promise<Outcome<number>> => cluster.wait(cluster.node(id).log.propose(command('new', 2)))

test('a new command format is used only once every voter supports it', async () => {
  cluster = await LogCluster.open()
  for (const id of ['n1', 'n2']) {
    await upgrade(id)
    await cluster.scheduler.run(10_000)
    expect(await proposeNew(id)).toEqual({ kind: 'never', why: 'newFormat' })
    expect(await cluster.propose(id, id)).toMatchObject({ kind: 'answered' })
  }
  await upgrade('n3')
  await cluster.until(() => cluster.members.every((id) => cluster.node(id).log.configuration()?.formats?.commands === 2), 10_000)
  expect(await proposeNew('n3')).toMatchObject({ kind: 'answered' })
  await cluster.converge()
  for (const id of cluster.members) expect(cluster.node(id)).toMatchObject({ list: ['n1', 'n2', 'new'], failures: [] })
})

test('the operator is warned once if the epoch with the newer formats cannot begin', async () => {
  cluster = await LogCluster.open()
  for (const id of ['n1', 'n2']) await upgrade(id)
  cluster.withoutPackages.add('n1')
  await upgrade('n3')
  await cluster.scheduler.run(10_000)
  expect(cluster.warnings).toEqual([expect.stringMatching(/^the cluster cannot switch to newer formats yet: n1 cannot load/)])
  cluster.withoutPackages.delete('n1')
  await cluster.until(() => cluster.node('n1').log.configuration()?.formats?.commands === 2, 10_000)
})

test('the cluster waits for a voter that does not answer', async () => {
  cluster = await LogCluster.open()
  for (const id of ['n1', 'n2']) await upgrade(id)
  await cluster.crash('n3')
  await cluster.scheduler.run(30_000)
  expect(await proposeNew('n1')).toEqual({ kind: 'never', why: 'newFormat' })
  await cluster.start('n3')
  expect(await cluster.propose('n3', 'old')).toMatchObject({ kind: 'answered' })
})

test('the cluster waits for a voter that cannot finish its start, so that it can return to the previous build', async () => {
  cluster = await LogCluster.open()
  for (const id of ['n1', 'n2']) await upgrade(id)
  await cluster.crash('n3')
  cluster.commandVersions.set('n3', 2)
  cluster.loadMs.set('n3', 20_000)
  const starting = cluster.start('n3')
  await cluster.scheduler.run(15_000)
  expect(await proposeNew('n1')).toEqual({ kind: 'never', why: 'newFormat' })
  await cluster.wait(starting)
  await cluster.until(() => cluster.node('n1').log.configuration()?.formats?.commands === 2, 10_000)
})

test('a node that returns to the previous build refuses to start, and says which version it needs', async () => {
  cluster = await LogCluster.open()
  for (const id of cluster.members) await upgrade(id)
  await cluster.until(() => cluster.members.every((id) => cluster.node(id).log.configuration()?.formats?.commands === 2), 10_000)
  await cluster.crash('n3')
  cluster.commandVersions.set('n3', 1)
  const refusal = (await cluster.wait(cluster.start('n3')).catch((error: unknown) => error)) as LogError
  expect(refusal).toMatchObject({ name: 'LogError', code: 'unknown_version' })
  expect(refusal.message).toBe(
    'since epoch 2, the cluster has used the formats log 1, commands 2, and this build of Synod only knows log 1, commands 1: start n3 with the version that the other nodes run',
  )
})

test('a node with the previous build cannot join an upgraded cluster', async () => {
  cluster = await LogCluster.open()
  for (const id of cluster.members) await upgrade(id)
  await cluster.until(() => cluster.members.every((id) => cluster.node(id).log.configuration()?.formats?.commands === 2), 10_000)
  await cluster.startEmpty('n4')
  const joining = cluster.node('n1').log.reconfigure({ kind: 'add', node: 'n4', address: 'n4', url: 'http://n4' })
  await expect(cluster.wait(joining)).rejects.toMatchObject({
    code: 'refused',
    message: expect.stringMatching(
      /^n4 says: it runs an older version of Synod, which only knows the formats log 1, commands 1\. .*upgrade n4 first$/,
    ) as string,
  })
})
