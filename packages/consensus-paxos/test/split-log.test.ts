/**
 * Tests with an epoch that was ended by force but also continued elsewhere. The log has two branches, which must never
 * mix, and acknowledged entries must be kept.
 */
import { ByteWriter } from '@synod/codec'
import { StoreError, type LogStore } from '@synod/log'
import { MemoryDisk, memoryLogStore } from '@synod/log/memory'
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { command, LogCluster, to as switchTo } from './log-cluster.ts'

let cluster: LogCluster

beforeEach(async () => {
  cluster = await LogCluster.open()
  await cluster.propose('n1', 'common')
  await cluster.converge()
})

afterEach(async () => {
  const failures = cluster.members.flatMap((id) => cluster.node(id).failures)
  await cluster.close()
  expect(failures).toEqual([])
})

const status = (id: string) => cluster.node(id).log.status()
const majority = ['n2', 'n3']

/**
 * Cuts off n1. An operator believes that n1 is the last node and lets it continue alone, but the others have never
 * stopped.
 */
async function forceTheOneThatWasCutOff(): Promise<void> {
  cluster.faults.isolate('n1')
  expect(await cluster.propose('n2', 'majority')).toMatchObject({ kind: 'answered' })
  await cluster.until(() => status('n1').state === 'unavailable')
  await cluster.wait(cluster.node('n1').log.reconfigure({ kind: 'force', without: majority }))
  expect(await cluster.propose('n1', 'forced')).toMatchObject({ kind: 'answered' })
}

const bothSidesTell = (): Promise<void> =>
  cluster.until(
    () => cluster.members.every((id) => status(id).split !== undefined && (id !== 'n1' || /n2 and n3/.test(status(id).split!))),
    20_000,
  )

test('a majority that still serves refuses the forced epoch and continues; both sides report the split, and the forced one accepts no more', async () => {
  await forceTheOneThatWasCutOff()
  cluster.faults.heal()
  await bothSidesTell()
  expect(status('n1')).toMatchObject({ epoch: 2, state: 'unavailable', why: expect.stringMatching(/continues at n2 and n3/) as string })
  for (const id of majority)
    expect(status(id)).toMatchObject({ epoch: 1, state: 'serving', split: expect.stringMatching(/synod members replace n1/) as string })
  expect(await cluster.propose('n3', 'on')).toMatchObject({ kind: 'answered' })
  for (const id of majority) await cluster.until(() => cluster.node(id).list.join() === 'common,majority,on')
  expect(cluster.node('n1').list).toEqual(['common', 'forced'])
})

test('the other branch repairs only the slots that were decided before the log split', async () => {
  await forceTheOneThatWasCutOff()
  const { applied } = status('n2')
  await cluster.proposeNumbers('n2', 1, 10)
  cluster.faults.heal()
  await bothSidesTell()
  const read = (to: number) => cluster.wait(Array.fromAsync(cluster.node('n2').log.entries(1, to)))
  const right = await read(applied)
  await cluster.crash('n3')
  for (let slot = 1; slot <= applied; slot++) cluster.disks('n2').log.damage(1, slot)
  expect(await read(1)).toEqual(right.slice(0, 1))
  await expect(read(applied)).rejects.toThrow(StoreError)
  await cluster.start('n3')
  await cluster.scheduler.run(2000)
  expect(await read(applied)).toEqual(right)
})

test('if two nodes are on the forced branch, the majority suggests a replace command for each of them', async () => {
  await cluster.close()
  cluster = await LogCluster.openFive()
  await cluster.converge()
  const others = ['n3', 'n4', 'n5']
  cluster.faults.partition(['n1', 'n2'], others)
  await cluster.until(() => status('n1').state === 'unavailable' && status('n2').state === 'unavailable', 20_000)
  await cluster.wait(cluster.node('n1').log.reconfigure({ kind: 'force', without: others }))
  cluster.faults.heal()
  await cluster.until(() => /at n1 and n2/.test(status('n3').split ?? ''), 20_000)
  expect(status('n3').split).toMatch(/stop n1 and n2, and start each .* \(synod members replace n1; synod members replace n2\)/)
})

test('a change that waits for a node of the other branch ends when the log is closed', async () => {
  await forceTheOneThatWasCutOff()
  cluster.faults.heal()
  await bothSidesTell()
  const { log } = cluster.node('n2')
  const replaced = log.reconfigure({ kind: 'replace', node: 'n1' })
  replaced.catch(() => undefined)
  await cluster.wait(log.close())
  await expect(cluster.wait(replaced, 1000)).rejects.toMatchObject({ code: 'unavailable' })
})

test('if the forced node comes back with an empty store, it catches up with the majority', async () => {
  await forceTheOneThatWasCutOff()
  cluster.faults.heal()
  await bothSidesTell()
  const patience = new AbortController()
  const early = cluster.node('n2').log.reconfigure({ kind: 'replace', node: 'n1' }, { signal: patience.signal })
  early.catch(() => undefined)
  await cluster.scheduler.run(1000)
  patience.abort()
  await expect(cluster.wait(early)).rejects.toMatchObject({
    code: 'unavailable',
    message: expect.stringMatching(/empty database/) as string,
  })
  await cluster.wipe('n1')
  await cluster.change('n2', { kind: 'replace', node: 'n1' })
  await cluster.until(() => cluster.members.every((id) => status(id).state === 'serving' && status(id).split === undefined), 10_000)
  await cluster.converge()
  expect(cluster.node('n1').list).toEqual(['common', 'majority'])
})

test('if the majority is stopped, the forced node continues, and the others join it again', async () => {
  await forceTheOneThatWasCutOff()
  cluster.faults.heal()
  await bothSidesTell()
  for (const id of majority) await cluster.crash(id)
  await cluster.until(() => status('n1').state === 'serving', 10_000)
  await cluster.start('n2')
  await cluster.until(() => /synod members add n2/.test(status('n2').why ?? ''), 10_000)
  expect(status('n2').why).toMatch(/acknowledged events.*synod compare.*empty database/)
  expect(status('n1').state).toBe('serving')
  for (const id of majority) {
    if (id === 'n2') await cluster.wipe(id)
    else await cluster.startEmpty(id)
    await cluster.change('n1', { kind: 'add', node: id, address: id, url: `http://${id}` })
  }
  await cluster.converge()
  expect(cluster.node('n3').list).toEqual(['common', 'forced'])
})

test('two epochs with the same number never mix', async () => {
  await forceTheOneThatWasCutOff()
  // n1 now has a vote in both branches: in its own epoch 2, and in the majority's.
  await cluster.change('n2', { kind: 'switch', protocol: 'paxos', protocolOptions: 'basic' })
  cluster.faults.heal()
  await bothSidesTell()
  expect(cluster.members.map((id) => status(id).epoch)).toEqual([2, 2, 2])
  expect(await cluster.propose('n2', 'on')).toMatchObject({ kind: 'answered' })
  await cluster.scheduler.run(3000)
  expect(cluster.node('n1').list).toEqual(['common', 'forced'])
  for (const id of majority) expect(cluster.node(id).list).toEqual(['common', 'majority', 'on'])
  expect(status('n1').state).toBe('unavailable')
})

test('members that reconnect while one of them ends the epoch by force keep what they acknowledge meanwhile', async () => {
  cluster.faults.set({ kind: '1' }, { cut: true })
  await cluster.until(() => cluster.members.every((id) => status(id).state === 'unavailable'))
  // Slow down n1's writes, so that the seal is not yet durable after the other nodes have reported their entries.
  cluster.writeMs.set('n1', 6000)
  const forced = cluster.node('n1').log.reconfigure({ kind: 'force' })
  forced.catch(() => undefined)
  await cluster.scheduler.run(100)
  cluster.faults.heal()
  expect(await cluster.propose('n2', 'acknowledged')).toMatchObject({ kind: 'answered' })
  cluster.writeMs.clear()
  await bothSidesTell()
  await cluster.scheduler.run(5000)
  for (const id of majority) expect(cluster.node(id).list).toEqual(['common', 'acknowledged'])
})

test('members follow a forced end although they cannot read their stores at first', async () => {
  cluster.faults.set({ kind: '1' }, { cut: true })
  await cluster.until(() => cluster.members.every((id) => status(id).state === 'unavailable'))
  const stores = Object.getPrototypeOf(memoryLogStore(new MemoryDisk())) as LogStore
  const read = Reflect.get(stores, 'read') as LogStore['read']
  let failures = 0
  const reading = vi.spyOn(stores, 'read').mockImplementation(function (this: LogStore, epoch, from, to) {
    // Fail only the reads that have no upper bound. A member reads its own votes that way, to compare them with the
    // votes that the forced end adopted.
    if (to !== Number.MAX_SAFE_INTEGER || status('n1').epoch !== 2 || failures === 2) return read.call(this, epoch, from, to)
    failures++
    throw new StoreError('unavailable', 'the database does not answer')
  })
  onTestFinished(() => reading.mockRestore())
  await cluster.wait(cluster.node('n1').log.reconfigure({ kind: 'force' }))
  await cluster.until(() => cluster.members.every((id) => status(id).epoch === 2 && status(id).state === 'serving'))
  expect(failures).toBe(2)
})

test('a member that is already following a forced end does not mistake a second copy of the seal for a split', async () => {
  // Without a leader, n3 hears from both other members.
  await cluster.close()
  cluster = await LogCluster.open({ mode: 'basic' })
  cluster.faults.set({ kind: '1' }, { cut: true })
  await cluster.until(() => cluster.members.every((id) => status(id).state === 'unavailable'))
  const forced = cluster.node('n1').log.reconfigure({ kind: 'force' })
  await cluster.until(() => status('n1').epoch === 2)
  cluster.faults.isolate('n3')
  await cluster.wait(forced)
  await cluster.until(() => status('n2').epoch === 2)
  // n3 asks both members for the seal. The second answer arrives while n3 is fetching the rest of the epoch.
  cluster.faults.heal()
  cluster.faults.set({ from: 'n3', to: 'n1' }, { delayMsMin: 300, delayMsMax: 300 })
  cluster.faults.set({ from: 'n3', to: 'n2' }, { delayMsMin: 400, delayMsMax: 400 })
  await cluster.until(() => status('n3').epoch === 2)
  expect(status('n3').split).toBeUndefined()
})

test('a forged frame in the name of a member does not split the log', async () => {
  await cluster.crash('n3')
  await cluster.crash('n2')
  await cluster.until(() => status('n1').state === 'unavailable')
  await cluster.wait(cluster.node('n1').log.reconfigure({ kind: 'force', without: majority }))
  for (const id of majority) {
    await cluster.startEmpty(id)
    await cluster.change('n1', { kind: 'add', node: id, address: id, url: `http://${id}` })
  }
  // A request for the seal of epoch 2 in the other branch.
  const question = new ByteWriter().u53(1).u8(6).u53(2).raw(new Uint8Array(8).fill(7)).finish()
  for (const id of majority) await cluster.impersonate(id, 1, question)
  await cluster.scheduler.run(3000)
  for (const id of cluster.members) expect(status(id)).toMatchObject({ state: 'serving' })
  for (const id of cluster.members) expect(status(id).split).toBeUndefined()
})

/**
 * Forces the leader to continue alone while it holds the `undecided` entries. The other voters decide "majority". The
 * learner n5 has compared its history with all of them before, and hears nothing more until it joins a side.
 */
async function splitBesideLearner(undecided: readonly string[]) {
  await cluster.close()
  cluster = await LogCluster.openFive()
  await cluster.wipe('n5')
  // The operator gives up when n5 has joined, but has no vote yet.
  const patience = new AbortController()
  const replaced = cluster.node('n1').log.reconfigure({ kind: 'replace', node: 'n5' }, { signal: patience.signal })
  replaced.catch(() => undefined)
  await cluster.until(() => status('n5').role === 'learner')
  patience.abort()
  await cluster.propose('n1', 'common')
  await cluster.scheduler.run(3000)
  expect(status('n5')).toMatchObject({ role: 'learner', applied: status('n1').applied })
  const leader = cluster.members.find((id) => status(id).role === 'leader')!
  const others = cluster.members.filter((id) => id !== leader && id !== 'n5')
  for (const id of [leader, 'n5']) cluster.faults.isolate(id)
  for (const body of undecided) {
    void cluster.node(leader).log.propose(command(body))
    await cluster.scheduler.run(20)
  }
  await cluster.until(() => status(leader).state === 'unavailable')
  await cluster.wait(cluster.node(leader).log.reconfigure({ kind: 'force', without: [...others, 'n5'] }))
  await cluster.propose(others[0]!, 'majority')
  const join = (side: 'forced' | 'majority'): void => {
    cluster.faults.heal()
    if (side === 'forced') cluster.faults.partition([leader, 'n5'], others)
    else cluster.faults.isolate(leader)
  }
  return { learner: cluster.node('n5'), leader, other: others[0]!, join }
}

test('a learner that has followed the majority takes no slots from the forced branch', async () => {
  const { learner, join } = await splitBesideLearner(['a', 'b', 'c'])
  join('majority')
  await cluster.until(() => learner.list.includes('majority'))
  join('forced')
  await cluster.scheduler.run(10_000)
  expect(learner.list).toEqual(['common', 'majority'])
  expect(status('n5').state).toBe('diverged')
})

test('a learner that has fetched only some of the forced slots drops them, and follows the majority', async () => {
  const { learner, leader, other, join } = await splitBesideLearner(['a'.repeat(1_100_000)])
  await cluster.proposeNumbers(other, 1, 3)
  join('forced')
  cluster.faults.set({ from: 'n5' }, { delayMsMin: 200, delayMsMax: 200 })
  const send = vi.spyOn(cluster.node(leader).transport, 'send')
  // The first chunk arrives, but the request for the second one does not.
  await cluster.until(() => send.mock.calls.some(([to, frame]) => to === 'n5' && frame.length > 10_000))
  await cluster.scheduler.run(100)
  join('majority')
  await cluster.scheduler.run(20_000)
  expect(learner.list.map((body) => body.slice(0, 8))).toEqual(['common', 'majority', '1', '2', '3'])
})

test.each([
  { when: 'in the epoch that was ended by force', hasMovedOn: false },
  { when: 'in a later epoch', hasMovedOn: true },
])('a lagging voter that got a proof from the forced branch still joins the majority $when', async ({ hasMovedOn }) => {
  await cluster.close()
  cluster = await LogCluster.openFive()
  await cluster.converge()
  await cluster.crash('n5')
  await cluster.change('n1', switchTo('basic'))
  await cluster.propose('n1', 'common')
  await cluster.converge()
  cluster.faults.isolate('n1')
  await cluster.until(() => status('n1').state === 'unavailable')
  await cluster.wait(cluster.node('n1').log.reconfigure({ kind: 'force', without: ['n2', 'n3', 'n4', 'n5'] }))
  await cluster.proposeNumbers('n2', 1, 3)
  // n1 ends its forced epoch too, and the majority enters a different epoch with the same number.
  if (hasMovedOn) for (const id of ['n1', 'n2']) await cluster.change(id, switchTo('multi'))
  cluster.faults.heal()
  cluster.faults.partition(['n1', 'n5'], ['n2', 'n3', 'n4'])
  cluster.faults.set({ from: 'n5', to: 'n1' }, { delayMsMin: 20, delayMsMax: 20 })
  await cluster.start('n5')
  await cluster.until(() => cluster.node('n5').list.includes('common'))
  cluster.faults.heal()
  cluster.faults.isolate('n1')
  await cluster.scheduler.run(600)
  cluster.faults.heal()
  await cluster.scheduler.run(10_000)
  expect(status('n5')).toMatchObject({ state: 'serving', hash: status('n2').hash })
})

test('if neither branch has a quorum, only the one that was left behind is told to empty its store', async () => {
  await cluster.close()
  cluster = await LogCluster.openFive()
  await cluster.converge()
  for (const id of ['n3', 'n4', 'n5']) await cluster.crash(id)
  await cluster.until(() => ['n1', 'n2'].every((id) => status(id).state === 'unavailable'))
  await cluster.wait(cluster.node('n1').log.reconfigure({ kind: 'force', without: ['n3', 'n4', 'n5'] }))
  await cluster.crash('n2')
  await cluster.start('n3')
  await cluster.scheduler.run(10_000)
  expect(status('n3').split).toContain('give n3 an empty database')
  expect(status('n1').split).toContain('Keep the store of n1')
  expect(status('n1').split).toMatch(/stop n3\. .* only members of the current epoch/)
  for (const id of ['n2', 'n4', 'n5']) await cluster.start(id)
})
