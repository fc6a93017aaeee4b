/** Tests of how much a dead peer delays n5, which fetches entries without voting. All times are virtual. */
import { afterEach, expect, test } from 'vitest'
import { LogCluster, to } from './log-cluster.ts'

let cluster: LogCluster

afterEach(async () => {
  await cluster.close()
})

async function removeN5(): Promise<void> {
  await cluster.change('n1', { kind: 'remove', node: 'n5' })
}

/** Lets 20 epochs pass while n5 is down, and then proposes 'last'. */
async function missEpochs(): Promise<void> {
  await cluster.converge()
  await cluster.crash('n5')
  for (let round = 0; round < 20; round++) await cluster.change('n1', to(round % 2 === 0 ? 'basic' : 'multi'))
  await cluster.propose('n1', 'last')
  await cluster.converge()
}

/** Returns the number of milliseconds until n5 has applied 'last'. */
async function timeToCatchUp(): Promise<number> {
  const since = cluster.scheduler.now()
  await cluster.until(() => cluster.node('n5').list.includes('last'))
  return cluster.scheduler.now() - since
}

test.for([
  { condition: 'was removed', prepare: removeN5 },
  { condition: 'cannot load the consensus package', prepare: async () => void cluster.withoutPackages.add('n5') },
])('a node that $condition waits for each dead peer once, not in every epoch', async ({ prepare }) => {
  cluster = await LogCluster.openFive()
  await prepare()
  await missEpochs()
  for (const id of ['n1', 'n2']) await cluster.crash(id)
  await cluster.wait(cluster.start('n5'))
  expect(await timeToCatchUp()).toBeLessThan(3000)
})

test('a voter fetches the epochs that it has missed quickly, even if the peer that proved their end dies', async () => {
  cluster = await LogCluster.openFive()
  await missEpochs()
  for (const id of ['n2', 'n3', 'n4']) cluster.faults.cut(id, 'n5')
  await cluster.wait(cluster.start('n5'))
  await cluster.until(() => cluster.node('n5').log.status().epoch === 4)
  cluster.faults.heal()
  cluster.faults.isolate('n1')
  await cluster.crash('n1')
  expect(await timeToCatchUp()).toBeLessThan(3000)
})

test('a lost frame does not make a node fetch all later epochs from a distant peer', async () => {
  cluster = await LogCluster.openFive()
  await removeN5()
  await missEpochs()
  cluster.faults.set({ from: 'n1', to: 'n5' }, { delayMsMin: 1, delayMsMax: 1 })
  cluster.faults.set({ from: 'n2', to: 'n5' }, { delayMsMin: 400, delayMsMax: 400 })
  await cluster.wait(cluster.start('n5'))
  await cluster.until(() => cluster.node('n5').log.status().epoch >= 7)
  cluster.faults.cut('n1', 'n5')
  await cluster.scheduler.run(20)
  cluster.faults.reconnect('n1', 'n5')
  expect(await timeToCatchUp()).toBeLessThan(3000)
})
