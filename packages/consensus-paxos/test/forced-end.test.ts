/**
 * Tests that end an epoch by force after a majority was lost. If a survivor voted for an acknowledged entry, that entry
 * must be kept, no matter which survivor is asked to end the epoch.
 */
import { afterEach, expect, test } from 'vitest'
import { command, LogCluster } from './log-cluster.ts'

let cluster: LogCluster

afterEach(async () => {
  await cluster.close()
})

const isUnavailable = (id: string): boolean => cluster.node(id).log.status().state === 'unavailable'
const force = (id: string, without: readonly string[]): Promise<unknown> =>
  cluster.wait(cluster.node(id).log.reconfigure({ kind: 'force', without }))

interface Survivors {
  /** The first leader, which has entries that were never decided. */
  readonly former: string
  /**
   * A node whose entry in one slot differs from the entry that `former` has there. The node's entry was acknowledged,
   * but the node does not know that it is decided.
   */
  readonly voter: string
  readonly lost: readonly string[]
}

async function loseMajority(undecided: number): Promise<Survivors> {
  cluster = await LogCluster.openFive()
  await cluster.converge()
  const former = cluster.node('n1').log.status().leader!
  const others = cluster.members.filter((id) => id !== former)
  for (const link of [{ from: former }, { to: former }]) cluster.faults.set({ ...link, kind: '3' }, { cut: true })
  for (let sequence = 101; sequence <= 100 + undecided; sequence++) {
    void cluster.node(former).log.propose(command('undecided'))
    await cluster.scheduler.run(5)
  }
  await cluster.until(() => others.some((id) => cluster.node(id).log.status().role === 'leader'))
  const leader = others.find((id) => cluster.node(id).log.status().role === 'leader')!
  const [voter, ...rest] = others.filter((id) => id !== leader)
  const lost = [leader, ...rest]
  await cluster.scheduler.run(300)
  cluster.faults.set({ from: leader }, { delayMsMin: 2, delayMsMax: 2 })
  const answered = cluster.propose(leader, 'acknowledged')
  // The node votes, but never learns that the slot is decided.
  await cluster.scheduler.run(1)
  cluster.faults.set({ from: leader, to: voter! }, { cut: true })
  expect(await answered).toMatchObject({ kind: 'answered' })
  for (const id of lost) await cluster.crash(id)
  cluster.faults.heal()
  await cluster.until(() => [former, voter!].every(isUnavailable))
  return { former, voter: voter!, lost }
}

test('forced at the voter that was not the leader', async () => {
  const { former, voter, lost } = await loseMajority(1)
  await force(voter, [...lost, former])
  await cluster.until(() => cluster.node(voter).list.length > 0)
  expect(cluster.node(voter).list).toEqual(['acknowledged'])
})

test.each([
  ['former', 1],
  ['former', 2],
  ['voter', 1],
  ['voter', 2],
] as const)('forced at the %s, where the previous leader has %i undecided slots', async (asked, undecided) => {
  const survivors = await loseMajority(undecided)
  const { former, voter, lost } = survivors
  await force(survivors[asked], lost)
  expect(await cluster.propose(voter, 'on')).toMatchObject({ kind: 'answered' })
  await cluster.converge()
  for (const id of [former, voter]) expect(cluster.node(id).list[0]).toBe('acknowledged')
})

test.each(['n1', 'n2'])('all survivors were restarted, and only n2 has the last entry: forced at %s', async (asked) => {
  cluster = await LogCluster.openFive()
  await cluster.converge()
  await cluster.crash('n1')
  expect(await cluster.propose('n2', 'acknowledged')).toMatchObject({ kind: 'answered' })
  for (const id of ['n2', 'n3', 'n4', 'n5']) await cluster.crash(id)
  for (const id of ['n1', 'n2']) await cluster.start(id)
  await cluster.until(() => ['n1', 'n2'].every(isUnavailable))
  await force(asked, ['n3', 'n4', 'n5'])
  expect(await cluster.propose('n1', 'on')).toMatchObject({ kind: 'answered' })
  expect(cluster.node('n1').list).toEqual(['acknowledged', 'on'])
})

test.each(['n1', 'n3'])(
  'after a restart, the last entry cannot be applied, and nobody knows what was acknowledged last: forced at %s',
  async (asked) => {
    cluster = await LogCluster.open()
    for (const body of ['1', '2', '3']) await cluster.propose('n1', body)
    await cluster.converge()
    await cluster.scheduler.run(2000)
    await cluster.crash('n3')
    expect(await cluster.propose('n1', '4')).toMatchObject({ kind: 'answered' })
    for (const id of ['n1', 'n2']) await cluster.crash(id)
    cluster.faults.set({ kind: '1' }, { cut: true })
    for (const id of cluster.members) await cluster.start(id)
    await cluster.scheduler.run(1000)
    for (const id of cluster.members) expect(cluster.node(id).list).toEqual(['1', '2', '3'])
    await force(asked, [])
    await cluster.converge()
    for (const id of cluster.members) expect(cluster.node(id).list).toEqual(['1', '2', '3', '4'])
  },
)
