/**
 * Tests how an epoch ends and the next one begins, with the real core, while nodes crash, receive messages late, or
 * have outdated configs.
 */
import type { Change, LogError } from '@synod/log'
import { afterEach, describe, expect, test } from 'vitest'
import { command, to, LogCluster, numbers } from './log-cluster.ts'

let cluster: LogCluster

afterEach(async () => {
  await cluster.close()
})

describe('a node seals an epoch, begins the next one, and dies before any other node knows of the seal', () => {
  /**
   * Makes the leader seal the epoch without any other node learning of the seal. For `hearingMs`, the other nodes
   * receive the leader's messages of the next epoch. Then the leader crashes.
   */
  async function sealedByOne(hearingMs: number, answers: boolean): Promise<{ leader: string; others: readonly string[] }> {
    cluster = await LogCluster.open()
    await cluster.converge()
    const leader = cluster.node('n1').log.status().leader!
    const others = cluster.members.filter((id) => id !== leader)
    // The leader's last messages of the old epoch, which report the decided seal, are lost. Its messages of the next
    // epoch arrive.
    cluster.faults.set({ from: leader }, { delayMsMin: 2, delayMsMax: 2 })
    const changed = cluster.node(leader).log.reconfigure(to('basic'))
    changed.catch(() => undefined)
    await cluster.scheduler.run(4)
    cluster.faults.set({ from: leader, kind: '1' }, { cut: true })
    if (!answers) cluster.faults.set({ from: leader, kind: '0' }, { cut: true })
    await cluster.until(() => cluster.node(leader).log.status().epoch === 2)
    await cluster.scheduler.run(hearingMs)
    expect(others.map((id) => cluster.node(id).log.status().epoch)).toEqual([1, 1])
    await cluster.crash(leader)
    return { leader, others }
  }

  test.each([
    [0, true],
    [2, true],
    [3, true],
    [4, true],
    [5, true],
    [300, false],
  ])('the others reach the next epoch (crash after %i ms, answers arrive: %s)', async (hearingMs, answers) => {
    const { others } = await sealedByOne(hearingMs, answers)
    await cluster.until(() => others.every((id) => cluster.node(id).log.status().epoch === 2), 5000)
    expect(await cluster.propose(others[0]!, 'on')).toMatchObject({ kind: 'answered', output: 1 })
  })
})

test('an answer to an earlier process does not count as an answer to a question of the current one', async () => {
  cluster = await LogCluster.open()
  // The answers from n1 and n2 are duplicated, and the copies may arrive late.
  cluster.faults.set({ to: 'n3', kind: '0' }, { duplicateRate: 1, delayMsMax: 200, stragglerRate: 0.5, stragglerMsMax: 3000 })
  let sequence = 0
  for (let round = 0; round < 20; round++) {
    await cluster.crash('n3')
    for (let count = 0; count < 5; count++) await cluster.propose('n1', `${++sequence}`)
    await cluster.wait(cluster.node('n1').log.reconfigure(to(round % 2 === 0 ? 'basic' : 'multi')))
    await cluster.start('n3')
    await cluster.until(() => cluster.node('n3').log.status().epoch === round + 2)
  }
  await cluster.converge()
  expect(cluster.node('n3').list).toEqual(cluster.node('n1').list)
})

test('a member whose config omits a founding member can communicate with the others', async () => {
  cluster = await LogCluster.open({ mode: 'basic' })
  await cluster.startEmpty('n4', ['n1', 'n2', 'n4'])
  await cluster.wait(cluster.node('n1').log.reconfigure({ kind: 'add', node: 'n4', address: 'n4', url: 'http://n4' }))
  await cluster.until(() => cluster.node('n4').log.status().state === 'serving')
  expect(await cluster.propose('n4', 'on')).toMatchObject({ kind: 'answered' })
  expect(cluster.node('n4').failures).toEqual([])
})

test('a node that was down while all members in its config were replaced gets a snapshot from the new members', async () => {
  cluster = await LogCluster.open({ pieceBytes: 200 })
  for (const node of ['n4', 'n5']) {
    await cluster.startEmpty(node)
    await cluster.change('n1', { kind: 'add', node, address: node, url: `http://${node}` })
  }
  await cluster.converge()
  await cluster.crash('n1')
  for (const node of ['n1', 'n2', 'n3']) await cluster.change('n4', { kind: 'remove', node })
  for (const node of ['n2', 'n3']) await cluster.crash(node)
  await cluster.proposeNumbers('n4', 1, 30)
  await cluster.converge()
  for (const id of ['n4', 'n5']) expect(await cluster.reclaim(id, Infinity)).toBeGreaterThan(10)
  await cluster.start('n1', ['n1', 'n2', 'n3'])
  await cluster.change('n4', { kind: 'add', node: 'n1', address: 'n1', url: 'http://n1' })
  await cluster.until(() => cluster.node('n1').log.status().state === 'serving')
  expect(cluster.snapshotsTaken()).toBeGreaterThan(0)
  expect(cluster.node('n1').list).toEqual(cluster.node('n4').list)
})

test.each([
  // `remove` waits for the answers of the other members. `add` only changes n1's URL here, and waits for its seal to be
  // decided.
  ['close', 'remove'],
  ['crash', 'remove'],
  ['close', 'add'],
  ['crash', 'add'],
] as const)('a change that waits for a quorum ends when the log closes: %s, %s', async (end, kind) => {
  cluster = await LogCluster.open()
  for (const id of ['n2', 'n3']) await cluster.crash(id)
  const changed = cluster
    .node('n1')
    .log.reconfigure(kind === 'remove' ? { kind, node: 'n3' } : { kind, node: 'n1', address: 'n1', url: 'http://n1' })
  changed.catch(() => undefined)
  await cluster.scheduler.run(100)
  if (end === 'crash') await cluster.crash('n1')
  else await cluster.wait(cluster.node('n1').log.close())
  await expect(cluster.wait(changed)).rejects.toMatchObject({ code: 'unavailable' })
})

test('an epoch that continues elsewhere is not ended by force, and keeps what it acknowledges', async () => {
  cluster = await LogCluster.open()
  await cluster.converge()
  cluster.faults.isolate('n1')
  await cluster.until(() => cluster.node('n1').log.status().state === 'unavailable')
  cluster.faults.heal()
  cluster.faults.set({ to: 'n1' }, { delayMsMin: 10, delayMsMax: 10 })
  const forced = cluster.node('n1').log.reconfigure({ kind: 'force' })
  forced.catch(() => undefined)
  // The other nodes have reported their state, but n1 has not received the reports yet.
  await cluster.scheduler.run(10)
  expect(await cluster.propose('n2', 'on')).toMatchObject({ kind: 'answered' })
  await expect(cluster.wait(forced)).rejects.toMatchObject({ code: 'refused', message: expect.stringMatching(/accepts appends/) as string })
  await cluster.converge()
  for (const id of cluster.members) expect(cluster.node(id).list).toEqual(['on'])
})

// The simulator found this bug with Raft, seed 1534, --short.
test('a delayed change gives the vote to the current incarnation of a node, not to an earlier one', async () => {
  cluster = await LogCluster.openFive()
  const replaced: Change = { kind: 'replace', node: 'n5' }
  await cluster.wipe('n5')
  // n1 can make n5 a learner, but it cannot seal the epoch.
  cluster.faults.set({ from: 'n1', kind: '3' }, { cut: true })
  const waiting = cluster.node('n1').log.reconfigure(replaced)
  await cluster.until(() => cluster.node('n5').log.status().role === 'learner')
  // After this wait, n1 has seen that n5 is running, and is about to give a vote to this incarnation.
  await cluster.scheduler.run(2500)
  cluster.faults.isolate('n1')
  await cluster.wipe('n5')
  await cluster.wait(cluster.node('n2').log.reconfigure(replaced))
  cluster.faults.heal()
  expect(await cluster.wait(waiting)).toMatchObject({ epoch: 4 })
  await cluster.until(() => cluster.node('n5').log.status().state === 'serving', 5000)
  expect(cluster.node('n5').log.status().epoch).toBe(4)
})

test('a node that crashes at any moment while it ends an epoch by force can start again', async () => {
  for (let at = 0; at < 12; at++) {
    cluster = await LogCluster.open()
    await cluster.converge()
    for (const id of ['n2', 'n3']) await cluster.crash(id)
    await cluster.until(() => cluster.node('n1').log.status().state === 'unavailable')
    const forced = cluster.node('n1').log.reconfigure({ kind: 'force', without: ['n2', 'n3'] })
    forced.catch(() => undefined)
    await cluster.scheduler.run(at / 2)
    await cluster.crash('n1')
    await cluster.start('n1')
    await cluster.until(() => cluster.node('n1').log.status().state === 'unavailable' || cluster.node('n1').log.status().role === 'leader')
    await cluster.wait(cluster.node('n1').log.reconfigure({ kind: 'force', without: ['n2', 'n3'] }))
    expect(await cluster.propose('n1', 'on')).toMatchObject({ kind: 'answered', output: 1 })
    await cluster.close()
  }
})

test('a node that has applied abandoned entries reports this, and does not get its vote back with them', async () => {
  cluster = await LogCluster.open()
  await cluster.converge()
  await cluster.crash('n1')
  for (let sequence = 1; sequence <= 5; sequence++) await cluster.propose('n2', 'given up')
  await cluster.converge()
  for (const id of ['n2', 'n3']) await cluster.crash(id)
  await cluster.start('n1')
  await cluster.until(() => cluster.node('n1').log.status().state === 'unavailable')
  await cluster.wait(cluster.node('n1').log.reconfigure({ kind: 'force', without: ['n2', 'n3'] }))
  await cluster.start('n2')
  await cluster.until(() => /without n2.*empty database/.test(cluster.node('n2').log.status().why ?? ''))
  await cluster.wipe('n2')
  await cluster.wait(cluster.node('n1').log.reconfigure({ kind: 'add', node: 'n2', address: 'n2', url: 'http://n2' }))
  expect(await cluster.propose('n1', 'on')).toMatchObject({ kind: 'answered' })
  await cluster.until(() => cluster.node('n2').list.join() === 'on')
})

test('a restarted last survivor keeps all its entries when it ends the epoch, including those that it had applied', async () => {
  cluster = await LogCluster.open()
  const bodies = numbers(9)
  for (const body of bodies) await cluster.propose('n2', body)
  await cluster.converge()
  expect(cluster.node('n1').list).toEqual(bodies)
  for (const id of cluster.members) await cluster.crash(id)
  await cluster.start('n1')
  await cluster.until(() => cluster.node('n1').log.status().state === 'unavailable')
  await cluster.wait(cluster.node('n1').log.reconfigure({ kind: 'force', without: ['n2', 'n3'] }))
  expect(cluster.node('n1').list).toEqual(bodies)
  expect(await cluster.propose('n1', '10')).toMatchObject({ kind: 'answered', output: 10 })
})

test('if the last survivor only got as far as a promise, its pending command is executed once after the forced end', async () => {
  cluster = await LogCluster.open({ mode: 'basic' })
  await cluster.converge()
  for (const id of ['n2', 'n3']) await cluster.crash(id)
  const waiting = cluster.node('n1').log.propose(command('on'))
  await cluster.until(() => cluster.node('n1').log.status().state === 'unavailable')
  await cluster.wait(cluster.node('n1').log.reconfigure({ kind: 'force', without: ['n2', 'n3'] }))
  expect(await cluster.wait(waiting)).toMatchObject({ kind: 'answered', output: 1 })
})

test('two nodes that are asked to end an epoch by force at the same time do not begin two different epochs', async () => {
  cluster = await LogCluster.open()
  await cluster.converge()
  // All messages of epoch 1 are lost, so the epoch has no quorum. The nodes still exchange messages that belong to no
  // epoch.
  cluster.faults.set({ kind: '1' }, { cut: true })
  await cluster.until(() => cluster.members.every((id) => cluster.node(id).log.status().state === 'unavailable'))
  const force = (id: string): Promise<unknown> => cluster.wait(cluster.node(id).log.reconfigure({ kind: 'force' }))
  const forced = await Promise.allSettled(['n1', 'n2'].map(force))
  expect(forced.map((outcome) => outcome.status === 'rejected' && (outcome.reason as LogError).code)).toContain('refused')
  if (forced.every(({ status }) => status === 'rejected')) await force('n1')
  expect(cluster.node('n1').log.status().epoch).toBe(2)
  expect(await cluster.propose('n3', 'on')).toMatchObject({ kind: 'answered', output: 1 })
  await cluster.converge()
})

test('a node with a slow disk can end an epoch by force, and no other node begins a different one meanwhile', async () => {
  cluster = await LogCluster.open()
  await cluster.converge()
  cluster.faults.set({ kind: '1' }, { cut: true })
  await cluster.until(() => cluster.members.every((id) => cluster.node(id).log.status().state === 'unavailable'))
  cluster.writeMs.set('n1', 3000)
  const forced = cluster.node('n1').log.reconfigure({ kind: 'force' })
  await cluster.scheduler.run(1500)
  await expect(cluster.wait(cluster.node('n2').log.reconfigure({ kind: 'force' }))).rejects.toMatchObject({ code: 'refused' })
  cluster.writeMs.clear()
  await cluster.wait(forced)
  expect(await cluster.propose('n3', 'on')).toMatchObject({ kind: 'answered', output: 1 })
  await cluster.converge()
})

test('a forced end is refused, and removes no members, if another change ends the epoch first', async () => {
  cluster = await LogCluster.open()
  await cluster.converge()
  const leader = cluster.node('n1').log.status().leader!
  const { log } = cluster.node(leader)
  // The seal of a switch is decided. The leader is cut off, and its disk is still writing when the request arrives.
  log.reconfigure(to('basic')).catch(() => undefined)
  await cluster.scheduler.run(0)
  cluster.writeMs.set(leader, 20_000)
  await cluster.scheduler.run(2)
  cluster.faults.isolate(leader)
  await cluster.scheduler.run(10_000)
  expect(log.status()).toMatchObject({ state: 'unavailable', epoch: 1 })
  const forced = log.reconfigure({ kind: 'force', without: cluster.members.filter((id) => id !== leader) })
  await cluster.scheduler.run(100)
  cluster.writeMs.clear()
  cluster.faults.heal()
  await expect(cluster.wait(forced)).rejects.toThrow(/nothing was forced, and n\d is still a member/)
})

test('an epoch is not ended by force during an election, so nothing that the dead leader acknowledged is lost', async () => {
  cluster = await LogCluster.open()
  await cluster.converge()
  const leader = cluster.node('n1').log.status().leader!
  const [one, other] = cluster.members.filter((id) => id !== leader)
  cluster.faults.cut(leader, one)
  expect(await cluster.propose(leader, 'acknowledged')).toMatchObject({ kind: 'answered' })
  await cluster.crash(leader)
  await cluster.until(() => cluster.node(one!).log.status().leader === undefined && cluster.node(other!).log.status().leader === undefined)
  await expect(cluster.wait(cluster.node(one!).log.reconfigure({ kind: 'force', without: [leader] }))).rejects.toThrow('nothing was forced')
  expect(await cluster.propose(one!, 'on')).toMatchObject({ kind: 'answered', output: 2 })
})

test('an epoch is not ended by force during an election that a restarted node has not seen yet', async () => {
  cluster = await LogCluster.open()
  await cluster.converge()
  const former = cluster.node('n1').log.status().leader!
  const others = cluster.members.filter((id) => id !== former)
  // The old leader gets more entries than the other nodes will have, but none of them is decided.
  cluster.faults.isolate(former)
  for (let count = 0; count < 4; count++) {
    void cluster.node(former).log.propose(command('never decided'))
    await cluster.scheduler.run(5)
  }
  await cluster.until(() => others.some((id) => cluster.node(id).log.status().role === 'leader'))
  const leader = others.find((id) => cluster.node(id).log.status().role === 'leader')!
  const follower = others.find((id) => id !== leader)!
  await cluster.crash(former)
  cluster.faults.heal()
  await cluster.propose(leader, 'before')
  expect(await cluster.propose(leader, 'acknowledged')).toMatchObject({ kind: 'answered' })
  for (const id of others) await cluster.crash(id)
  // The messages that are still on their way are lost, because all nodes are down.
  await cluster.scheduler.run(50)
  for (const id of [follower, former]) await cluster.start(id)
  await expect(cluster.wait(cluster.node(former).log.reconfigure({ kind: 'force', without: [leader] }))).rejects.toThrow(
    'nothing was forced',
  )
  expect(await cluster.propose(follower, 'on')).toMatchObject({ kind: 'answered' })
  expect(cluster.node(follower).list).toContain('acknowledged')
})

test('a protocol that does not support this number of members is never started with them', async () => {
  cluster = await LogCluster.open()
  const trio: Change = { kind: 'switch', protocol: 'trio', protocolOptions: 'multi' }
  const refused = { code: 'refused', message: expect.stringMatching(/have no common member/) as string }
  const add: Change = { kind: 'add', node: 'n4', address: 'n4', url: 'http://n4' }
  await cluster.wait(cluster.node('n1').log.reconfigure(trio))
  await cluster.startEmpty('n4')
  await expect(cluster.wait(cluster.node('n1').log.reconfigure(add))).rejects.toMatchObject(refused)
  await cluster.wait(cluster.node('n1').log.reconfigure(to('multi')))
  await cluster.wait(cluster.node('n1').log.reconfigure(add))
  await expect(cluster.wait(cluster.node('n1').log.reconfigure(trio))).rejects.toMatchObject(refused)
  expect(await cluster.propose('n1', 'on')).toMatchObject({ kind: 'answered' })
})

test('a node that follows an epoch without a vote counts the entries that it fetches', async () => {
  cluster = await LogCluster.open()
  await cluster.crash('n3')
  for (const text of ['a', 'b', 'c']) await cluster.propose('n1', text)
  cluster.withoutPackages.add('n3')
  await cluster.start('n3')
  await cluster.until(() => cluster.node('n3').list.length === 3)
  expect(cluster.node('n3').log.counters()['entriesFetched']).toBeGreaterThanOrEqual(3)
})

test('a node catches up if it has missed dozens of epochs', async () => {
  cluster = await LogCluster.open()
  await cluster.crash('n3')
  for (let round = 0; round < 40; round++) await cluster.change('n1', to(round % 2 === 0 ? 'basic' : 'multi'))
  await cluster.start('n3')
  await cluster.until(() => cluster.node('n3').log.status().epoch === 41)
  expect(await cluster.propose('n3', 'on')).toMatchObject({ kind: 'answered', output: 1 })
})

test('a node catches up if it learns of the end of an epoch while it is still opening that epoch', async () => {
  cluster = await LogCluster.open({ mode: 'basic' })
  // n3 votes in epoch 1 until its seal, and then needs a long time to load the package of epoch 2.
  const { applied } = cluster.node('n1').log.status()
  const changed = cluster.node('n3').log.reconfigure(to('multi'))
  changed.catch(() => undefined)
  await cluster.until(() => cluster.node('n3').log.status().decided > applied)
  cluster.loadMs.set('n3', 20_000)
  await cluster.scheduler.run(100)
  cluster.loadMs.clear()
  await cluster.change('n1', to('basic'))
  expect(cluster.members.map((id) => cluster.node(id).log.status().epoch)).toEqual([3, 3, 1])
  await cluster.until(() => cluster.node('n3').log.status().epoch === 3)
  expect(await cluster.propose('n3', 'on')).toMatchObject({ kind: 'answered', output: 1 })
})
