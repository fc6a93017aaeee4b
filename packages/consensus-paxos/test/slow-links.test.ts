import { expect, onTestFinished, test } from 'vitest'
import { command, LogCluster, to } from './log-cluster.ts'

test('entries that are just small enough to stay in their messages are decided on links of 1.2 MB/s', async () => {
  const cluster = await LogCluster.open()
  onTestFinished(() => cluster.close())
  await cluster.propose('n1', 'first')
  const { log } = cluster.node(cluster.node('n1').log.status().leader!)
  cluster.faults.set({}, { bytesPerSecond: 1_200_000 })
  const outcomes: string[] = []
  for (const payload of 'abcd') {
    void log.propose(command(payload.repeat(1000 * 1024))).then(({ kind }) => outcomes.push(kind))
    // Commands proposed in the same turn would become one large entry.
    await cluster.scheduler.run(1)
  }
  // The link needs 3.4 s to send all four entries once.
  await cluster.scheduler.runUntil(() => outcomes.length === 4, 10_000)
  expect(outcomes).toEqual(['answered', 'answered', 'answered', 'answered'])
})

test('a small entry is decided on links that need a second for each copy of it', async () => {
  const cluster = await LogCluster.open()
  onTestFinished(() => cluster.close())
  await cluster.propose('n1', 'first')
  const { log } = cluster.node(cluster.node('n1').log.status().leader!)
  cluster.faults.set({}, { bytesPerSecond: 50_000, delayMsMin: 5, delayMsMax: 5 })
  expect(await cluster.wait(log.propose(command('a'.repeat(50_000))), 30_000)).toMatchObject({ kind: 'answered' })
})

test('a node without a vote catches up even if every answer about its history is overdue', async () => {
  const cluster = await LogCluster.open()
  onTestFinished(() => cluster.close())
  await cluster.proposeNumbers('n1', 1, 6)
  await cluster.converge()
  await cluster.crash('n3')
  await cluster.proposeNumbers('n1', 7, 12)
  cluster.disks('n3').log.setBack(cluster.disks('n3').log.copy(), 'its journal is gone')
  cluster.faults.set({ to: 'n3' }, { delayMsMin: 1200, delayMsMax: 1200 })
  await cluster.wait(cluster.start('n3'))
  await cluster.until(() => cluster.node('n3').list.length === 12, 20_000)
})

test.for([{ delayMsMin: 600, delayMsMax: 600 }, { delayMsMin: 2000, delayMsMax: 2000 }, { bytesPerSecond: 8000 }])(
  'a voter that has missed the end of an epoch catches up over links with %j, and does not restart',
  async (link) => {
    const cluster = await LogCluster.open()
    onTestFinished(() => cluster.close())
    await cluster.crash('n3')
    await cluster.propose('n1', 'x'.repeat(300_000))
    await cluster.change('n1', to('basic'))
    await cluster.propose('n1', 'last')
    cluster.faults.set({ from: 'n3' }, link)
    cluster.faults.set({ to: 'n3' }, link)
    await cluster.wait(cluster.start('n3'))
    const started = cluster.node('n3')
    expect(await cluster.scheduler.runUntil(() => cluster.node('n3').list.includes('last'), 120_000)).toBe(true)
    expect(cluster.node('n3') === started).toBe(true)
  },
)
