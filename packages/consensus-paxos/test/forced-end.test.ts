/**
 * Tests that end an epoch by force after a majority was lost. If a survivor voted for an acknowledged entry, that entry
 * must be kept, no matter which survivor is asked to end the epoch.
 */
import { afterEach, expect, test } from 'vitest'
import { command, LogCluster, numbers, to } from './log-cluster.ts'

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

test('an end forced at the voter that was not the leader keeps the acknowledged entry', async () => {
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
] as const)('an end forced at the %s keeps acknowledged data (old leader: %i undecided slots)', async (asked, undecided) => {
  const survivors = await loseMajority(undecided)
  const { former, voter, lost } = survivors
  await force(survivors[asked], lost)
  expect(await cluster.propose(voter, 'on')).toMatchObject({ kind: 'answered' })
  await cluster.converge()
  for (const id of [former, voter]) expect(cluster.node(id).list[0]).toBe('acknowledged')
})

test.each(['n1', 'n2'])('an end forced at %s keeps an entry that only n2 has, after all survivors restarted', async (asked) => {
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
  'an end forced at %s keeps the last acknowledged entry, although no restarted node knows that it was decided',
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

test.each([10, 30, 50, 70])('a survivor that crashes %i ms after a forced end can start again', async (afterMs) => {
  cluster = await LogCluster.openFive()
  await cluster.change('n1', { kind: 'switch', protocol: 'strict', protocolOptions: 'multi' })
  await cluster.propose('n1', 'before')
  await cluster.converge()
  const lost = ['n3', 'n4', 'n5']
  for (const id of lost) await cluster.crash(id)
  await cluster.until(() => ['n1', 'n2'].every(isUnavailable))
  cluster.writeMs.set('n2', 20)
  await beginForcedEpoch('n1', lost)
  await cluster.scheduler.run(afterMs)
  await cluster.crash('n2')
  await cluster.start('n2')
  expect(await cluster.propose('n2', 'on')).toMatchObject({ kind: 'answered', output: 2 })
})

/** Ends the epoch by force, without waiting for the other survivors to follow. */
async function beginForcedEpoch(id: string, without: readonly string[]): Promise<void> {
  const { log } = cluster.node(id)
  const { epoch } = log.status()
  log.reconfigure({ kind: 'force', without }).catch(() => undefined)
  await cluster.until(() => log.status().epoch > epoch)
}

/**
 * Ends an epoch by force at its leader, which is the only node that has the last entry. That entry fills a chunk. The
 * leader is cut off when `follower` has fetched the entry but not the seal, and `follower` is restarted.
 */
async function followHalfway(role: 'survivor' | 'voter from an earlier epoch' | 'voter without the package') {
  cluster = await LogCluster.openFive()
  await cluster.converge()
  const follower = cluster.members.findLast((id) => id !== cluster.node('n1').log.status().leader)!
  if (role !== 'survivor') {
    await cluster.crash(follower)
    await cluster.change('n1', { kind: 'switch', protocol: 'strict', protocolOptions: 'multi' })
  }
  await cluster.propose('n1', 'before')
  await cluster.converge()
  const { leader = '', epoch } = cluster.node('n1').log.status()
  const lost = cluster.members.filter((id) => id !== leader && id !== follower)
  cluster.faults.set({ from: leader, kind: `${epoch}` }, { cut: true })
  for (const id of lost) await cluster.crash(id)
  void cluster.node(leader).log.propose(command('x'.repeat(1024 * 1024)))
  await cluster.until(() => isUnavailable(leader))
  cluster.faults.set({ from: follower }, { delayMsMin: 20, delayMsMax: 20 })
  await beginForcedEpoch(leader, role === 'survivor' ? lost : [...lost, follower])
  if (role === 'voter without the package') cluster.withoutPackages.add(follower)
  if (role !== 'survivor') await cluster.start(follower)
  const { log } = cluster.node(follower)
  await cluster.until(() => log.status().epoch === epoch && log.status().role === 'learner' && log.counters()['entriesFetched']! > 0)
  cluster.faults.heal()
  cluster.faults.isolate(leader)
  await cluster.scheduler.run(100)
  await cluster.crash(follower)
  cluster.withoutPackages.clear()
  await cluster.start(follower)
  expect(cluster.node(follower).log.status().epoch).toBe(epoch)
  return { leader, follower, lost }
}

test.each(['survivor', 'voter from an earlier epoch', 'voter without the package'] as const)(
  'a %s that has followed a forced end halfway brings none of its slots into the old epoch',
  async (role) => {
    const { leader, follower, lost } = await followHalfway(role)
    await cluster.crash(leader)
    cluster.faults.isolate(follower)
    for (const id of lost) await cluster.start(id)
    expect(await cluster.propose(lost[0]!, 'on')).toMatchObject({ kind: 'answered', output: 2 })
    cluster.faults.heal()
    await cluster.until(() => cluster.node(follower).list.length >= 2)
    expect(cluster.node(follower).list.map((body) => body.slice(0, 10))).toEqual(['before', 'on'])
  },
)

test('a survivor that has followed a forced end halfway enters the new epoch when it reaches its peer again', async () => {
  const { follower } = await followHalfway('survivor')
  cluster.faults.heal()
  await cluster.until(() => cluster.node(follower).log.status().epoch === 4)
  expect(await cluster.propose(follower, 'on')).toMatchObject({ kind: 'answered', output: 3 })
})

test('a survivor that has followed a forced end halfway can end the epoch itself if its peer is lost too', async () => {
  const { leader, follower, lost } = await followHalfway('survivor')
  await force(follower, [leader, ...lost])
  expect(await cluster.propose(follower, 'on')).toMatchObject({ kind: 'answered' })
})

test('a node that has missed dozens of epochs and a forced end learns of them over a link that loses frames', async () => {
  cluster = await LogCluster.open()
  await cluster.crash('n3')
  for (let round = 0; round < 40; round++) await cluster.change('n1', to(round % 2 === 0 ? 'basic' : 'multi'))
  await cluster.crash('n2')
  await cluster.until(() => isUnavailable('n1'))
  await force('n1', ['n2', 'n3'])
  for (const link of [{ from: 'n3' }, { to: 'n3' }]) cluster.faults.set(link, { lossRate: 0.1 })
  await cluster.start('n3')
  await cluster.until(() => cluster.node('n3').log.status().epoch > 1)
  cluster.faults.heal()
  await cluster.converge()
  expect(cluster.node('n3').log.status().applied).toBe(cluster.node('n1').log.status().applied)
})

test('a voter that cannot load the package follows a forced end', async () => {
  cluster = await LogCluster.open()
  for (const id of ['n2', 'n3']) await cluster.crash(id)
  cluster.withoutPackages.add('n2')
  await cluster.until(() => isUnavailable('n1'))
  await force('n1', ['n2', 'n3'])
  await cluster.propose('n1', 'on')
  await cluster.start('n2')
  await cluster.converge()
  expect(cluster.node('n2').list).toEqual(['on'])
})

test('a voter enters the new epoch if it installs a snapshot that was flushed among the forced slots', async () => {
  cluster = await LogCluster.open({ pieceBytes: 200 })
  await cluster.converge()
  const leader = cluster.node('n1').log.status().leader!
  const [behind = '', lost = ''] = cluster.members.filter((id) => id !== leader)
  await cluster.crash(behind)
  await cluster.proposeNumbers(leader, 1, 30)
  // The machine flushes every third slot. So it will flush the forced entry, but not the seal.
  while (cluster.node(leader).log.status().applied % 3 !== 2) await cluster.propose(leader, 'more')
  expect(await cluster.reclaim(leader, Infinity)).toBeGreaterThan(10)
  await cluster.crash(lost)
  void cluster.node(leader).log.propose(command('forced'))
  await cluster.until(() => isUnavailable(leader))
  cluster.faults.set({ kind: '1' }, { cut: true })
  await cluster.start(behind)
  await cluster.until(() => isUnavailable(behind))
  await beginForcedEpoch(leader, [lost])
  await cluster.until(() => cluster.node(behind).list.includes('forced'))
  expect(cluster.snapshotsTaken()).toBeGreaterThan(0)
  await cluster.until(() => cluster.node(behind).log.status().epoch === 2)
  expect(await cluster.propose(behind, 'on')).toMatchObject({ kind: 'answered' })
})

test('a learner gets large forced slots over a link of 3 KB/s', async () => {
  cluster = await LogCluster.open()
  await cluster.converge()
  const leader = cluster.node('n1').log.status().leader!
  const [learner = '', lost = ''] = cluster.members.filter((id) => id !== leader)
  for (const id of [learner, lost]) await cluster.crash(id)
  void cluster.node(leader).log.propose(command('x'.repeat(150_000)))
  await cluster.until(() => isUnavailable(leader))
  await force(leader, [learner, lost])
  cluster.withoutPackages.add(learner)
  cluster.faults.set({ to: learner }, { bytesPerSecond: 3000 })
  await cluster.start(learner)
  expect(await cluster.scheduler.runUntil(() => cluster.node(learner).list.length === 1, 300_000)).toBe(true)
})

test('an emptied node does not take its snapshot from a node on the discarded branch', async () => {
  cluster = await LogCluster.openFive()
  const abandoned = ['n1', 'n2', 'n3']
  await cluster.proposeNumbers('n3', 1, 10)
  await cluster.converge()
  for (const id of ['n4', 'n5']) await cluster.crash(id)
  await cluster.proposeNumbers('n1', 101, 120)
  await cluster.converge()
  for (const id of abandoned) await cluster.crash(id)
  for (const id of ['n4', 'n5']) await cluster.wait(cluster.start(id))
  await cluster.scheduler.run(5000)
  await cluster.change('n4', { kind: 'force', without: abandoned })
  await cluster.proposeNumbers('n4', 11, 20)
  await cluster.wait(cluster.start('n1'))
  await cluster.scheduler.run(5000)
  await cluster.startEmpty('n2')
  await cluster.change('n4', { kind: 'add', node: 'n2', address: 'n2', url: 'http://n2' })
  await cluster.until(() => cluster.node('n2').list.length >= 20)
  expect(cluster.node('n2').list).toEqual(numbers(20))
})

/**
 * Splits the log: n3 ends the epoch by force, but n1 and n2 regain their quorum, and acknowledge another command. n2 is
 * so far behind that it will ask for a snapshot.
 */
async function splitWithLaggingVoter(without: readonly string[]): Promise<void> {
  cluster = await LogCluster.open({ pieceBytes: 200, keptSlotsMin: 20 })
  await cluster.proposeNumbers('n1', 1, 10)
  await cluster.converge()
  await cluster.crash('n2')
  await cluster.proposeNumbers('n1', 11, 119)
  await cluster.scheduler.run(15_000)
  cluster.readMs.set('n1', 0)
  for (const id of ['n1', 'n3']) await cluster.crash(id)
  for (const id of ['n1', 'n3']) await cluster.wait(cluster.start(id))
  await cluster.scheduler.run(3000)
  for (const from of cluster.members) cluster.faults.set({ from, kind: '1' }, { cut: true })
  await cluster.wait(cluster.start('n2'))
  await cluster.scheduler.run(6000)
  cluster
    .node('n3')
    .log.reconfigure({ kind: 'force', without })
    .catch(() => undefined)
  await cluster.until(() => cluster.node('n3').log.status().epoch === 2)
  cluster.faults.heal()
  cluster.faults.isolate('n3')
  await cluster.until(() => cluster.node('n1').log.status().state === 'serving')
  await cluster.proposeNumbers('n1', 120, 120)
  cluster.faults.heal()
  await cluster.scheduler.run(1500)
}

test.each([
  ['abandoned', ['n1', 'n2']],
  ['kept', []],
])('in a split log, a node without a quorum still sends a snapshot to a voter that the forced end has %s', async (_, without) => {
  await splitWithLaggingVoter(without)
  cluster.readMs.set('n1', 1000)
  await cluster.scheduler.run(300_000)
  expect(cluster.node('n2').list).toEqual(numbers(120))
  expect(cluster.node('n1').log.status().state).toBe('serving')
})

/** Lets the lagging n2 ask for a snapshot while it can only reach the forced branch. Returns its list afterwards. */
async function askOnlyForcedBranch(without: readonly string[]): Promise<readonly string[]> {
  await splitWithLaggingVoter(without)
  await cluster.until(() => cluster.node('n2').log.status().state === 'stopped')
  cluster.faults.isolate('n1')
  await cluster.scheduler.run(60_000)
  cluster.faults.heal()
  await cluster.scheduler.run(60_000)
  return cluster.node('n2').list
}

test('a voter does not take its snapshot from a forced branch that has abandoned it', async () => {
  expect(await askOnlyForcedBranch(['n1', 'n2'])).toEqual(numbers(120))
})

test('a voter does not take its snapshot from a forced branch that has missed its latest vote', async () => {
  expect(await askOnlyForcedBranch([])).toEqual(numbers(120))
})

test('a voter does not take its snapshot from a branch that has abandoned it in an epoch that it has missed', async () => {
  cluster = await LogCluster.open({ pieceBytes: 200, keptSlotsMin: 20 })
  await cluster.crash('n2')
  await cluster.proposeNumbers('n1', 1, 120)
  await cluster.change('n1', to('basic'))
  await cluster.scheduler.run(15_000)
  for (const id of ['n1', 'n3']) await cluster.crash(id)
  await cluster.wait(cluster.start('n3'))
  await cluster.change('n3', { kind: 'force', without: ['n1', 'n2'] })
  await cluster.proposeNumbers('n3', 901, 905)
  await cluster.wait(cluster.start('n2'))
  await cluster.until(() => cluster.node('n2').log.status().state === 'stopped')
  await cluster.scheduler.run(30_000)
  await cluster.wait(cluster.start('n1'))
  await cluster.scheduler.run(60_000)
  expect(cluster.node('n2').list).toEqual(numbers(120))
  expect(cluster.node('n1').log.status().state).toBe('serving')
})

/** Forces n4 to continue with n5, which needs a snapshot. Then starts the abandoned n1, which has other events. */
async function forceWithLaggingSurvivor(): Promise<void> {
  cluster = await LogCluster.openFive({ pieceBytes: 200 })
  const abandoned = ['n1', 'n2', 'n3']
  await cluster.proposeNumbers('n3', 1, 5)
  await cluster.converge()
  // A restart releases the snapshot that n1 took for the new members, so that n1 can reclaim slots.
  await cluster.crash('n1')
  await cluster.wait(cluster.start('n1'))
  await cluster.scheduler.run(5000)
  const loseAndContinue = async (lost: string, at: string, from: number, through: number): Promise<void> => {
    await cluster.crash(lost)
    await cluster.proposeNumbers(at, from, through)
    await cluster.converge()
    await cluster.scheduler.run(3000)
    expect(await cluster.reclaim(at, Infinity)).toBeGreaterThan(20)
  }
  await loseAndContinue('n5', 'n4', 6, 40)
  await loseAndContinue('n4', 'n1', 101, 120)
  for (const id of abandoned) await cluster.crash(id)
  for (const id of ['n4', 'n5']) await cluster.wait(cluster.start(id))
  await cluster.until(() => isUnavailable('n4'))
  await beginForcedEpoch('n4', abandoned)
  await cluster.wait(cluster.start('n1'))
}

test.each([
  ['before the installation begins', 'snapshots_taken', 1],
  ['during the installation', 'snapshot_pages_sent', 2],
])('a lagging survivor takes no snapshot from an abandoned node while its peer is briefly cut off %s', async (_, counter, count) => {
  await forceWithLaggingSurvivor()
  await cluster.until(() => (cluster.node('n4').log.counters()[counter] ?? 0) >= count)
  cluster.faults.set({ from: 'n4', to: 'n5' }, { cut: true })
  await cluster.scheduler.run(15_000)
  cluster.faults.heal()
  await cluster.scheduler.run(60_000)
  expect(cluster.node('n5').list).toEqual(numbers(40))
  expect(cluster.node('n4').log.status().state).toBe('serving')
})

test('a lagging survivor stays in its branch if a request fails after a minute of slow installation', async () => {
  await forceWithLaggingSurvivor()
  await cluster.until(() => (cluster.node('n4').log.counters()['snapshot_pages_sent'] ?? 0) > 0)
  cluster.writeMs.set('n5', 25_000)
  await cluster.scheduler.run(52_000)
  cluster.writeMs.delete('n5')
  await cluster.scheduler.run(9000)
  cluster.faults.set({ from: 'n4', to: 'n5' }, { cut: true })
  await cluster.scheduler.run(30_000)
  cluster.faults.heal()
  await cluster.scheduler.run(120_000)
  expect(cluster.node('n5').list).toEqual(numbers(40))
})

test('a lagging survivor returns to the old branch in the end, if the forced branch is gone', async () => {
  await forceWithLaggingSurvivor()
  await cluster.until(() => cluster.node('n5').log.status().state === 'stopped')
  await cluster.crash('n4')
  await cluster.wait(cluster.start('n2'))
  await cluster.until(() => cluster.node('n5').log.status().state === 'serving', 120_000)
  expect(await cluster.propose('n5', 'on')).toMatchObject({ kind: 'answered', output: 61 })
})

test('a voter does not restart for a snapshot if only the other branch has reclaimed its next slot', async () => {
  await splitWithLaggingVoter([])
  await cluster.crash('n1')
  await cluster.scheduler.run(30_000)
  expect(cluster.node('n2').log.status()).toMatchObject({ state: 'unavailable', split: expect.stringContaining('only copy') as string })
})
