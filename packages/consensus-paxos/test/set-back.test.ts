/**
 * Tests with a node whose store was set back, so that it has forgotten its promises. The node learns the log, and gets
 * its vote back under a new incarnation, which has promised nothing.
 */
import { afterEach, expect, test, vi } from 'vitest'
import { command, epochOf, LogCluster, to, numbers } from './log-cluster.ts'

let cluster: LogCluster

afterEach(async () => {
  await cluster.close()
})

for (const mode of ['multi', 'basic'] as const) {
  test(`${mode}: a set-back node does not vote on forgotten slots, catches up, and gets its vote back automatically`, async () => {
    cluster = await LogCluster.open({ mode })
    await cluster.proposeNumbers('n1', 1, 10)
    const copy = cluster.disks('n2').log.copy()
    // n3 does not receive these entries. If n2 forgot them and still had its vote, n2 and n3 would decide other entries
    // in their place.
    await cluster.crash('n3')
    await cluster.proposeNumbers('n1', 11, 30)
    await cluster.crash('n2')
    await cluster.crash('n1')
    cluster.disks('n2').log.setBack(copy, 'a copy was restored')
    await cluster.wait(cluster.start('n2'))
    await cluster.start('n3')
    await cluster.scheduler.run(20_000)
    expect(cluster.node('n2').log.status().state).not.toBe('serving')
    expect(cluster.node('n2').log.status().why).toMatch(/a copy was restored/)
    expect(cluster.node('n3').log.status().state).not.toBe('serving')
    await cluster.start('n1')
    await cluster.until(() => cluster.members.every((id) => cluster.node(id).log.status().state === 'serving'))
    await cluster.converge()
    for (const id of cluster.members) expect(cluster.node(id).list).toEqual(numbers(30))
    // Check that n2 has its vote back: without n3, there is no quorum unless n2 votes.
    await cluster.crash('n3')
    await cluster.proposeNumbers('n2', 31, 32)
    await cluster.converge()
    expect(cluster.node('n1').list).toEqual(numbers(32))
  })
}

test('a majority that was started without its journals can still get them back', async () => {
  cluster = await LogCluster.open()
  await cluster.proposeNumbers('n1', 1, 10)
  await cluster.converge()
  const { decided } = cluster.node('n2').log.status()
  for (const id of cluster.members) await cluster.crash(id)
  cluster.withoutJournals.add('n2').add('n3')
  for (const id of cluster.members) await cluster.wait(cluster.start(id))
  await cluster.scheduler.run(20_000)
  expect([...cluster.withoutJournals]).toEqual(['n2', 'n3'])
  const waiting = cluster.node('n2').log.status()
  expect(waiting).toMatchObject({ state: 'recovering', why: expect.stringMatching(/Start n2 with its journal again/) as string })
  // The store may lag a few slots behind what the node knew to be decided.
  expect(waiting.decided).toBeGreaterThan(decided - 5)

  // n2 gets its journal back, and forms a quorum with n1. Only then does n3 give up its journal, and recover from them.
  await cluster.crash('n2')
  cluster.withoutJournals.delete('n2')
  await cluster.wait(cluster.start('n2'))
  await cluster.until(() => cluster.members.every((id) => cluster.node(id).log.status().state === 'serving'))
  await cluster.crash('n1')
  await cluster.proposeNumbers('n3', 11, 12)
  await cluster.converge()
  expect(cluster.node('n3').list).toEqual(numbers(12))
})

test('a majority keeps its journals even if it restarts before the remaining node has noticed the outage', async () => {
  cluster = await LogCluster.open()
  for (const id of ['n2', 'n3']) await cluster.crash(id)
  cluster.withoutJournals.add('n2').add('n3')
  for (const id of ['n2', 'n3']) await cluster.wait(cluster.start(id))
  expect(cluster.node('n1').log.status().state).toBe('serving')
  await cluster.scheduler.run(20_000)
  expect([...cluster.withoutJournals]).toEqual(['n2', 'n3'])
})

test('a node that has missed a change of members catches up from a new member if the old one lacks its journal', async () => {
  cluster = await LogCluster.open()
  await cluster.crash('n3')
  await cluster.startEmpty('n4')
  await cluster.change('n1', { kind: 'add', node: 'n4', address: 'n4', url: 'http://n4' })
  await cluster.change('n1', { kind: 'remove', node: 'n2' })
  await cluster.converge()
  for (const id of ['n1', 'n2']) await cluster.crash(id)
  cluster.withoutJournals.add('n1')
  const members = ['n1', 'n3', 'n4']
  for (const id of ['n1', 'n3']) await cluster.wait(cluster.start(id, members))
  expect(cluster.node('n1').log.status()).toMatchObject({ state: 'recovering', epoch: 3 })
  await cluster.until(() => members.every((id) => cluster.node(id).log.status().state === 'serving'))
})

test('a node that waits without its journal can be added again after the others have continued by force', async () => {
  cluster = await LogCluster.open()
  await cluster.proposeNumbers('n1', 1, 10)
  await cluster.converge()
  for (const id of cluster.members) await cluster.crash(id)
  cluster.withoutJournals.add('n2').add('n3')
  for (const id of cluster.members) await cluster.wait(cluster.start(id))
  await cluster.change('n1', { kind: 'force', without: ['n2', 'n3'] })
  await cluster.until(() => cluster.withoutJournals.size === 0)
  await cluster.change('n1', { kind: 'add', node: 'n2', address: 'n2', url: 'http://n2' })
  await cluster.proposeNumbers('n2', 11, 12)
  expect(cluster.node('n2').list).toEqual(numbers(12))
})

test('all stores were restored from the same moment, and continue when an operator vouches for them', async () => {
  cluster = await LogCluster.open()
  await cluster.proposeNumbers('n1', 1, 10)
  await cluster.converge()
  const copies = cluster.members.map((id) => ({ log: cluster.disks(id).log.copy(), machine: structuredClone(cluster.disks(id).machine) }))
  await cluster.proposeNumbers('n1', 11, 20)
  for (const id of cluster.members) await cluster.crash(id)
  for (const [at, id] of cluster.members.entries()) {
    cluster.disks(id).log.setBack(copies[at]!.log, 'a copy was restored')
    Object.assign(cluster.disks(id).machine, copies[at]!.machine)
    await cluster.wait(cluster.start(id))
  }
  await cluster.scheduler.run(10_000)
  expect(cluster.members.map((id) => cluster.node(id).log.status().state)).toEqual(['recovering', 'recovering', 'recovering'])
  for (const id of cluster.members) {
    await cluster.crash(id)
    await cluster.wait(cluster.start(id, cluster.members, true))
  }
  await cluster.until(() => cluster.members.every((id) => cluster.node(id).log.status().state === 'serving'))
  await cluster.proposeNumbers('n1', 11, 12)
  await cluster.converge()
  expect(cluster.node('n3').list).toEqual(numbers(12))
})

test('an operator can vouch for a store that has already regained its vote once', async () => {
  cluster = await LogCluster.open()
  await cluster.proposeNumbers('n1', 1, 2)
  const setBack = async (id: string): Promise<void> => {
    await cluster.crash(id)
    cluster.disks(id).log.setBack(cluster.disks(id).log.copy(), 'its journal is gone')
    await cluster.wait(cluster.start(id))
  }
  await setBack('n2')
  await cluster.until(() => cluster.node('n2').log.status().state === 'serving' && cluster.node('n2').log.status().epoch === 2)
  await cluster.crash('n3')
  await setBack('n2')
  // The operator's decision still applies after the next restart.
  for (const keepsHistory of [true, false]) {
    await cluster.crash('n2')
    await cluster.wait(cluster.start('n2', cluster.members, keepsHistory))
  }
  await cluster.until(() => cluster.node('n2').log.status().state === 'serving')
  await cluster.proposeNumbers('n2', 3, 3)
  expect(cluster.node('n2').list).toEqual(numbers(3))
})

test('vouching for a new store does not give it the vote of the store that it replaces', async () => {
  cluster = await LogCluster.open()
  await cluster.proposeNumbers('n1', 1, 1)
  await cluster.converge()
  await cluster.crash('n2')
  await cluster.wipe('n3')
  // Without a quorum, the replacement cannot finish, so n3, with its new store, remains a learner.
  cluster
    .node('n1')
    .log.reconfigure({ kind: 'replace', node: 'n3' })
    .catch(() => {})
  await cluster.scheduler.run(10_000)
  await cluster.crash('n1')
  await cluster.crash('n3')
  cluster.disks('n3').log.setBack(cluster.disks('n3').log.copy(), 'its journal is gone')
  await cluster.wait(cluster.start('n3', cluster.members, true))
  await cluster.wait(cluster.start('n2'))
  await cluster.scheduler.run(20_000)
  expect(cluster.node('n3').log.status().role).toBe('learner')
  expect(cluster.node('n2').log.status().state).toBe('unavailable')
})

test('a set-back store that looks intact is detected because its peers remember a later boot', async () => {
  cluster = await LogCluster.open()
  await cluster.proposeNumbers('n1', 1, 10)
  const copy = cluster.disks('n2').log.copy()
  const machine = structuredClone(cluster.disks('n2').machine)
  await cluster.crash('n2')
  await cluster.start('n2')
  await cluster.scheduler.run(2_000)
  await cluster.proposeNumbers('n1', 11, 30)
  await cluster.crash('n2')
  cluster.disks('n2').log.setBack(copy)
  Object.assign(cluster.disks('n2').machine, machine)
  await cluster.start('n2')
  await cluster.until(() => cluster.node('n2').log.status().epoch === 2 && cluster.node('n2').log.status().state === 'serving')
  await cluster.converge()
  expect(cluster.node('n2').list).toEqual(numbers(30))
})

test('if a set-back store goes unnoticed, the diverging histories are detected, and the majority continues', async () => {
  cluster = await LogCluster.open()
  await cluster.proposeNumbers('n1', 1, 10)
  const copy = cluster.disks('n2').log.copy()
  const machine = structuredClone(cluster.disks('n2').machine)
  await cluster.crash('n3')
  await cluster.proposeNumbers('n1', 11, 30)
  await cluster.crash('n2')
  await cluster.crash('n1')
  cluster.disks('n2').log.setBack(copy)
  Object.assign(cluster.disks('n2').machine, machine)
  await cluster.start('n2')
  await cluster.start('n3')
  await cluster.until(() => cluster.node('n2').log.status().state === 'serving')
  for (let sequence = 1; sequence <= 30; sequence++) await cluster.propose('n2', `other ${sequence}`)
  // n2 has the same history as the majority, but for a while no other node can confirm that.
  await cluster.crash('n3')
  await cluster.start('n1')
  await cluster.scheduler.run(5_000)
  await cluster.start('n3')
  await cluster.until(() => cluster.node('n1').log.status().state === 'diverged', 120_000)
  expect(cluster.node('n1').log.status().why).toMatch(/n1 and n[23] have applied different entries at or before slot \d+/)
  expect(cluster.node('n2').log.status().state).not.toBe('diverged')
  expect(await cluster.propose('n3', 'on')).toMatchObject({ kind: 'answered' })
})

/**
 * Opens the cluster and a copy of it with the same node ids. Returns the copy, closed. Both logs begin with the same
 * `shared` entries. After those, the cluster has decided two entries, and the copy has decided `other` different ones.
 * If `seals` is set, the copy has then begun another epoch.
 */
async function openWithCopies({ shared, other, seals = false }: { shared: number; other: number; seals?: boolean }): Promise<LogCluster> {
  cluster = await LogCluster.open()
  await cluster.proposeNumbers('n1', 1, shared)
  await cluster.converge()
  const disks = cluster.members.map((id) => ({ log: cluster.disks(id).log.copy(), machine: structuredClone(cluster.disks(id).machine) }))
  await cluster.proposeNumbers('n1', shared + 1, shared + 2)
  await cluster.converge()
  const copies = await LogCluster.of(disks)
  for (let sequence = 1; sequence <= other; sequence++) await copies.propose('n1', `other ${sequence}`)
  if (seals) await copies.change('n1', to('basic'))
  await copies.converge()
  await copies.close()
  return copies
}

/** Stops n1, and restarts n3 on the disks of its copy. Each read of slots then takes `readMs`. */
async function startSlowCopy(copies: LogCluster, readMs: number): Promise<void> {
  for (const id of ['n1', 'n3']) await cluster.crash(id)
  cluster.takeDisks('n3', copies)
  cluster.readMs.set('n3', readMs)
  await cluster.wait(cluster.start('n3'))
}

test('a member of a cloned cluster that has continued separately gives none of its history to this cluster', async () => {
  const copies = await openWithCopies({ shared: 10, other: 30 })
  // n3 gets the disk of its copy. Together with n2, which has fewer entries, it would be a quorum.
  for (const id of ['n1', 'n3']) await cluster.crash(id)
  cluster.takeDisks('n3', copies)
  // For a while, the network loses the messages that belong to no epoch.
  cluster.faults.set({ kind: '0' }, { cut: true })
  await cluster.start('n3')
  await cluster.scheduler.run(30_000)
  expect(cluster.node('n2').list).toEqual(numbers(12))
  cluster.faults.heal()
  await cluster.scheduler.run(10_000)
  expect(cluster.node('n2').list).toEqual(numbers(12))
  expect(cluster.warnings.join()).toMatch(/n2 ignores n3 until/)
  expect(cluster.node('n2').log.status().why).toMatch(/^n2 and n3 have applied different entries .* before you start another member/)
  await cluster.start('n1')
  await cluster.until(() => cluster.node('n3').log.status().state === 'diverged')
  await cluster.until(() => cluster.warnings.join().includes('A majority shares the history of n2: stop n3'))
  await cluster.proposeNumbers('n1', 13, 14)
  await cluster.until(() => cluster.node('n2').list.length === 14)
  for (const id of ['n1', 'n2']) expect(cluster.node(id).list).toEqual(numbers(14))
})

test('a damaged slot is not repaired from a member whose history is known to differ', async () => {
  await startSlowCopy(await openWithCopies({ shared: 4, other: 5 }), 0)
  await cluster.until(() => cluster.warnings.join().includes('n2 ignores n3 until'))
  const read = () => Array.fromAsync(cluster.node('n2').log.entries(1, 6))
  const right = await cluster.wait(read())
  cluster.disks('n2').log.damage(1, 5)
  const reading = read()
  await cluster.scheduler.run(5_000)
  await cluster.start('n1')
  expect(await cluster.wait(reading)).toEqual(right)
})

test('a node without a vote does not catch up from a member of a cloned cluster', async () => {
  const copies = await openWithCopies({ shared: 4, other: 30 })
  await cluster.proposeNumbers('n1', 7, 12)
  await cluster.converge()
  const { applied, hash } = cluster.node('n2').log.status()
  await cluster.wait(cluster.node('n2').log.close())
  await cluster.crash('n2')
  await startSlowCopy(copies, 0)
  await cluster.scheduler.run(1_000)
  cluster.disks('n2').log.setBack(cluster.disks('n2').log.copy(), 'its journal is gone')
  await cluster.wait(cluster.start('n2'))
  await cluster.scheduler.run(5_000)
  expect(cluster.node('n2').list).toEqual(numbers(12))
  expect(cluster.node('n2').log.status()).toMatchObject({ applied, hash })
  await cluster.start('n1')
  await cluster.until(() => cluster.node('n3').log.status().state === 'diverged')
})

test('the history of a member of a cloned cluster is not compared until that member has replayed its log', async () => {
  // The state machine of the copy has flushed three slots, but its log has not saved a state yet.
  const copies = await openWithCopies({ shared: 1, other: 4 })
  await startSlowCopy(copies, 20)
  await cluster.scheduler.run(10_000)
  expect(cluster.node('n2').list).toEqual(numbers(3))
})

test('the comparison with a member of a cloned cluster also covers decided slots that its machine had not flushed', async () => {
  // Both state machines have flushed only the three shared slots.
  const copies = await openWithCopies({ shared: 3, other: 2 })
  await startSlowCopy(copies, 400)
  void cluster.node('n2').log.propose(command('with the vote of the copy'))
  await cluster.scheduler.run(10_000)
  expect(cluster.node('n2').list).toEqual(numbers(5))
  expect(cluster.warnings.join()).toMatch(/n2 ignores n3 until/)
})

test.each([0, 5])('the majority does not follow a cloned member into an epoch that it began after %i entries', async (other) => {
  const copies = await openWithCopies({ shared: 4, other, seals: true })
  await cluster.crash('n3')
  cluster.takeDisks('n3', copies)
  await cluster.wait(cluster.start('n3'))
  await cluster.scheduler.run(5_000)
  for (const id of ['n1', 'n2']) {
    expect(cluster.node(id).list).toEqual(numbers(6))
    expect(cluster.node(id).log.status()).toMatchObject({ state: 'serving', epoch: 1 })
  }
  expect(cluster.node('n3').log.status().state).toBe('diverged')
})

test('after a member with a different history gets its own disk back, the histories are no longer compared every second', async () => {
  const copies = await openWithCopies({ shared: 2, other: 5 })
  for (const id of cluster.members) await cluster.crash(id)
  const shelf = new LogCluster()
  shelf.takeDisks('n3', cluster)
  cluster.takeDisks('n3', copies)
  for (const id of ['n2', 'n3']) await cluster.wait(cluster.start(id))
  await cluster.until(() => cluster.warnings.some((warning) => warning.includes('n2 ignores n3 until')))
  // The mistake is corrected before n2 has found out which history is right.
  await cluster.crash('n3')
  cluster.takeDisks('n3', shelf)
  await cluster.wait(cluster.start('n3'))
  await cluster.scheduler.run(10_000)
  await cluster.wait(cluster.start('n1'))
  await cluster.until(() => cluster.members.every((id) => cluster.node(id).log.status().state === 'serving'))
  await cluster.scheduler.run(10_000)
  const send = vi.spyOn(cluster.node('n2').transport, 'send')
  await cluster.scheduler.run(20_000)
  expect(send.mock.calls.filter(([, frame]) => epochOf(frame) === 0).length).toBe(0)
})

test('a member counts towards the majority for a history only if it has confirmed the slots that differ', async () => {
  cluster = await LogCluster.open()
  await cluster.proposeNumbers('n1', 1, 2)
  await cluster.converge()
  const disks = cluster.members.map((id) => ({ log: cluster.disks(id).log.copy(), machine: structuredClone(cluster.disks(id).machine) }))
  await cluster.crash('n1')
  await cluster.proposeNumbers('n2', 3, 6)
  // n1 and n3 continue with another history. n2 keeps running. It last compared its history with n1's before the
  // histories diverged.
  const others = await LogCluster.of(disks)
  for (let sequence = 1; sequence <= 6; sequence++) await others.propose('n1', `other ${sequence}`)
  await others.converge()
  await others.close()
  await cluster.crash('n3')
  for (const id of ['n1', 'n3']) cluster.takeDisks(id, others)
  await cluster.wait(cluster.start('n3'))
  await cluster.scheduler.run(5_000)
  expect(cluster.warnings.join()).toMatch(/n2 ignores n3 until/)
  await cluster.wait(cluster.start('n1'))
  await cluster.until(() => cluster.node('n2').log.status().state === 'diverged')
  await cluster.until(() => cluster.warnings.some((warning) => /A majority shares the history of n[13]: stop n2/.test(warning)))
  expect(cluster.warnings.join()).not.toMatch(/stop n3/)
})
