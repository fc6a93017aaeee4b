/**
 * Tests with a log that was set back, so that it ends before the last slot that its state machine has flushed. The node
 * must first fetch the slots in between.
 */
import { afterEach, expect, test } from 'vitest'
import { ByteWriter } from '@synod/codec'
import type { StoreOperation } from '@synod/log'
import type { MemoryDiskCopy } from '@synod/log/memory'
import { command, LogCluster, numbers } from './log-cluster.ts'

/** Records that the store has begun a new incarnation, as a node does when it finds that its store was set back. */
const newIncarnation: StoreOperation = {
  op: 'meta',
  epoch: 0,
  key: 'life',
  value: new ByteWriter().raw(new Uint8Array(16).fill(7)).string('a copy was restored').finish(),
}

let cluster: LogCluster

afterEach(async () => {
  await cluster.close()
})

async function open(pieceBytes?: number): Promise<void> {
  cluster = await LogCluster.open(pieceBytes === undefined ? {} : { pieceBytes })
}

async function expectAll(last: number): Promise<void> {
  await cluster.until(() => cluster.node('n2').log.status().state === 'serving')
  await cluster.converge()
  expect(cluster.node('n2').list).toEqual(numbers(last))
}

test('a node whose machine is ahead of its log catches up, and has every slot', async () => {
  await open()
  const copy = cluster.disks('n2').log.copy()
  await cluster.proposeNumbers('n1', 1, 40)
  await cluster.converge()
  await cluster.crash('n2')
  expect(cluster.disks('n2').machine.slot).toBeGreaterThan(20)
  cluster.disks('n2').log.setBack(copy, 'a copy was restored')
  await cluster.wait(cluster.start('n2'))
  await expectAll(40)
  let slot = 0
  for await (const entry of cluster.node('n2').log.entries(1)) expect(entry.slot).toBe(++slot)
  expect(slot).toBe(cluster.node('n1').log.status().applied)
})

/** n2's state machine has applied the end of epoch 1 and the values 12 to `last`, but n2's log is an older copy. */
async function setBackBehindTheEnd(last: number): Promise<void> {
  await open()
  await cluster.proposeNumbers('n1', 1, 11)
  await cluster.converge()
  const copy = cluster.disks('n2').log.copy()
  await cluster.change('n1', { kind: 'switch', protocol: 'paxos', protocolOptions: 'basic' })
  await cluster.proposeNumbers('n1', 12, last)
  await cluster.converge()
  await cluster.crash('n2')
  expect(cluster.disks('n2').machine.slot).toBe(cluster.node('n1').log.status().applied)
  cluster.disks('n2').log.setBack(copy, 'a copy was restored')
}

test('a node catches up if the last slot of the machine is the end of an epoch', async () => {
  await setBackBehindTheEnd(11)
  await cluster.wait(cluster.start('n2'))
  await expectAll(11)
})

test.each([
  ['the seal is the last stored slot', 11, 0, [newIncarnation]],
  ['void entries follow the seal', 14, 2, [newIncarnation]],
  ['void entries follow the seal, and reach beyond the last slot of the machine', 14, 8, [newIncarnation]],
  ['nothing else shows that the store is an older copy', 11, 0, []],
])('a node recovers from a crash between storing a seal and saving its chain of epochs: %s', async (_, last, voidEntries, marks) => {
  await setBackBehindTheEnd(last)
  const { log } = cluster.disks('n2')
  const { boot, epochs } = log.takeOver('n2', undefined)
  const from = epochs.find(({ epoch }) => epoch === 1)!.decidedThrough + 1
  const fetched = [...cluster.disks('n1').log.slots(1, from, Number.MAX_SAFE_INTEGER, Number.MAX_SAFE_INTEGER)]
  const [first] = cluster.disks('n1').log.slots(1, 1, 1, Number.MAX_SAFE_INTEGER)
  for (let added = 0; added < voidEntries; added++) fetched.push({ ...first!, index: fetched.at(-1)!.index + 1 })
  log.apply(boot, [
    ...marks,
    ...fetched.map((slot): StoreOperation => ({ op: 'slot', epoch: 1, ...slot })),
    { op: 'decidedThrough', epoch: 1, index: fetched.at(-1)!.index },
  ])
  await cluster.wait(cluster.start('n2'))
  await expectAll(last)
  expect(cluster.node('n2').log.status().epoch, 'the node has got a new vote').toBe(3)
})

test('a node starts again from a snapshot if its machine has applied slots that a forced end has discarded', async () => {
  await open()
  await cluster.proposeNumbers('n1', 1, 5)
  await cluster.converge()
  const copy = cluster.disks('n2').log.copy()
  await cluster.crash('n3')
  await cluster.proposeNumbers('n1', 101, 110)
  await cluster.converge()
  for (const id of ['n1', 'n2']) await cluster.crash(id)
  cluster.disks('n2').log.setBack(copy, 'a copy was restored')
  await cluster.wait(cluster.start('n3'))
  await cluster.change('n3', { kind: 'force', without: ['n1', 'n2'] })
  await cluster.proposeNumbers('n3', 6, 20)
  await cluster.wait(cluster.start('n2'))
  await cluster.change('n3', { kind: 'add', node: 'n2', address: 'n2', url: 'http://n2' })
  await expectAll(20)
})

/** n2 has applied slot 6 and saved its state there. n3 has ended the epoch by force without that slot. */
async function discardSavedSlot(isSetBack: boolean): Promise<void> {
  await open()
  await cluster.proposeNumbers('n1', 1, 5)
  await cluster.converge()
  await cluster.crash('n3')
  await cluster.proposeNumbers('n1', 101, 101)
  await cluster.converge()
  await cluster.wait(cluster.node('n2').log.close())
  for (const id of ['n1', 'n2']) await cluster.crash(id)
  expect(cluster.disks('n2').machine.slot).toBe(6)
  if (isSetBack) cluster.disks('n2').log.setBack(cluster.disks('n2').log.copy(), 'its journal is gone')
  await cluster.wait(cluster.start('n3'))
  await cluster.change('n3', { kind: 'force', without: ['n1', 'n2'] })
  await cluster.proposeNumbers('n3', 6, 10)
  await cluster.wait(cluster.start('n2'))
  void cluster
    .node('n3')
    .log.reconfigure({ kind: 'add', node: 'n2', address: 'n2', url: 'http://n2' })
    .catch(() => {})
  await cluster.scheduler.run(3000)
}

test('a slot that the saved state of the log covers is not replaced with the entry of a peer', async () => {
  await discardSavedSlot(true)
  expect(cluster.node('n2').failures).toMatchObject([{ message: expect.stringMatching(/slots that were discarded.*empty its store/) }])
})

test.each([true, false])('a node with slots that a forced end has discarded is not added (set back: %s)', async (isSetBack) => {
  await discardSavedSlot(isSetBack)
  expect(cluster.node('n3').log.configuration()?.voters).toMatchObject([{ node: 'n3' }])
})

/**
 * A forced end at `survivor` has kept an entry that `node` lacks. If `hasOwnEntry` is true, `node` has applied a
 * different entry in that slot. `node` is still down.
 */
async function keepAnotherEntry(hasOwnEntry = true): Promise<{ readonly survivor: string; readonly node: string }> {
  await open()
  await cluster.proposeNumbers('n1', 1, 5)
  await cluster.converge()
  const survivor = cluster.node('n1').log.status().leader!
  const [other, node] = cluster.members.filter((id) => id !== survivor) as [string, string]
  cluster.faults.isolate(survivor)
  void cluster.node(survivor).log.propose(command('6'))
  await cluster.scheduler.run(20)
  await cluster.crash(survivor)
  if (hasOwnEntry) await cluster.proposeNumbers(other, 101, 101)
  await cluster.converge()
  await cluster.wait(cluster.node(node).log.close())
  for (const id of [other, node]) await cluster.crash(id)
  cluster.faults.heal()
  cluster.disks(node).log.setBack(cluster.disks(node).log.copy(), 'its journal is gone')
  await cluster.wait(cluster.start(survivor))
  await cluster.change(survivor, { kind: 'force', without: [other, node] })
  await cluster.proposeNumbers(survivor, 7, 7)
  return { survivor, node }
}

/** Tries for three seconds to add the node, and expects that it is not added. Returns what the operator is told. */
async function failToAdd(survivor: string, node: string): Promise<unknown> {
  const { log } = cluster.node(survivor)
  const timeout = new AbortController()
  cluster.scheduler.at(cluster.scheduler.now() + 3000, () => timeout.abort())
  const adding = log.reconfigure({ kind: 'add', node, address: node, url: `http://${node}` }, { signal: timeout.signal })
  const outcome = adding.catch((error: Error) => error.message)
  await cluster.scheduler.run(5000)
  expect(log.configuration()?.voters).toMatchObject([{ node: survivor }])
  expect(log.status().state).toBe('serving')
  return cluster.wait(outcome)
}

test('a node is not added if a forced end has kept another entry in a slot that the node has applied', async () => {
  const { survivor, node } = await keepAnotherEntry()
  await cluster.wait(cluster.start(node))
  expect(await failToAdd(survivor, node)).toMatch(/ended by force.*give it an empty database/)
  expect(cluster.node(node).log.status().state).toBe('diverged')
})

test.each([
  ['from the start', 1],
  ['once it has passed that end', 2],
])('after a forced end, a node is not added while the questions about its history are lost %s', async (_, epoch) => {
  // A node with a different entry never passes the forced end.
  const { survivor, node } = await keepAnotherEntry(epoch === 1)
  cluster.faults.isolate(node)
  await cluster.wait(cluster.start(node))
  const { log } = cluster.node(node)
  for (const id of [survivor, node]) {
    const { transport } = cluster.node(id)
    const send = transport.send.bind(transport)
    // A question about the history ends with its topic, which is 8, and a body of 80 bytes.
    transport.send = (to, frame) => (frame.at(-81) === 8 && log.status().epoch >= epoch ? undefined : send(to, frame))
  }
  cluster.faults.heal()
  await failToAdd(survivor, node)
  expect(log.status().epoch).toBe(epoch)
})

test('a slot may be reclaimed only if the store durably marks a later slot as decided', async () => {
  await open()
  for (let sequence = 1; sequence <= 12; sequence++) {
    await cluster.proposeNumbers('n1', sequence, sequence)
    await cluster.scheduler.run(100)
    for (const id of cluster.members)
      expect(cluster.node(id).log.space.reclaimableThrough()).toBeLessThan(
        Math.max(1, cluster.disks(id).log.copy().epochs.get(1)!.decidedThrough),
      )
  }
  expect(cluster.node('n2').log.space.reclaimableThrough()).toBe(11)
})

test.each([
  ['has reused the slots that the machine has applied', 110, 20],
  ['has fewer slots than the machine has applied', 110, 6],
  ['has fewer slots than the machine has applied, and many more than the log', 190, 75],
])('the cluster %s, so the node starts again from a snapshot', async (_, lost, last) => {
  await open()
  await cluster.proposeNumbers('n1', 1, 5)
  await cluster.converge()
  const copies = cluster.members.map((id) => ({ id, log: cluster.disks(id).log.copy(), machine: { ...cluster.disks(id).machine } }))
  await cluster.proposeNumbers('n1', 101, lost)
  await cluster.converge()
  for (const { id } of copies) await cluster.crash(id)
  for (const { id, log, machine } of copies) {
    cluster.disks(id).log.setBack(log, 'a copy was restored')
    if (id === 'n2') continue
    Object.assign(cluster.disks(id).machine, machine)
    await cluster.wait(cluster.start(id, cluster.members, true))
  }
  await cluster.proposeNumbers('n1', 6, last)
  await cluster.wait(cluster.start('n2'))
  await expectAll(last)
})

/** Expects that n2 refuses the snapshot that it needs, and refuses it again at its next start. */
async function expectRefusedSnapshot(): Promise<void> {
  await cluster.until(() => cluster.node('n2').failures.length > 0)
  const refusal = { code: 'invalid_configuration', message: expect.stringMatching(/its entry in slot \d+ differs .*empty its store/) }
  expect(cluster.node('n2').failures).toMatchObject([refusal])
  await expect(cluster.wait(cluster.start('n2'))).rejects.toMatchObject(refusal)
}

test('a node refuses a snapshot if its log, not just its machine, differs from that of the cluster', async () => {
  await open(200)
  await cluster.proposeNumbers('n1', 1, 5)
  await cluster.converge()
  const copies = ['n1', 'n3'].map((id) => ({ id, log: cluster.disks(id).log.copy(), machine: { ...cluster.disks(id).machine } }))
  await cluster.proposeNumbers('n1', 101, 104)
  await cluster.converge()
  const later = cluster.disks('n2').log.copy()
  await cluster.proposeNumbers('n1', 105, 120)
  await cluster.converge()
  for (const id of cluster.members) await cluster.crash(id)
  cluster.disks('n2').log.setBack(later, 'a copy was restored')
  for (const { id, log, machine } of copies) {
    cluster.disks(id).log.setBack(log, 'a copy was restored')
    Object.assign(cluster.disks(id).machine, machine)
    await cluster.wait(cluster.start(id, cluster.members, true))
  }
  await cluster.proposeNumbers('n1', 6, 40)
  await cluster.wait(cluster.start('n2'))
  await expectRefusedSnapshot()
})

test('a snapshot is not installed on top of slots that a forced end has discarded', async () => {
  await open(200)
  await cluster.proposeNumbers('n1', 1, 25)
  await cluster.converge()
  await cluster.crash('n3')
  await cluster.proposeNumbers('n1', 101, 103)
  await cluster.converge()
  for (const id of ['n1', 'n2']) await cluster.crash(id)
  cluster.disks('n2').log.setBack(cluster.disks('n2').log.copy(), 'its journal is gone')
  Object.assign(cluster.disks('n2').machine, { slot: 0, list: [] })
  await cluster.wait(cluster.start('n3'))
  await cluster.change('n3', { kind: 'force', without: ['n1', 'n2'] })
  await cluster.proposeNumbers('n3', 26, 40)
  await cluster.reclaim('n3', Infinity)
  await cluster.wait(cluster.start('n2'))
  void cluster
    .node('n3')
    .log.reconfigure({ kind: 'add', node: 'n2', address: 'n2', url: 'http://n2' })
    .catch(() => {})
  await expectRefusedSnapshot()
})

test('a voter stops if the state of its machine was built from another log', async () => {
  await open()
  await cluster.proposeNumbers('n1', 101, 106)
  await cluster.converge()
  const foreign = { ...cluster.disks('n2').machine }
  await cluster.close()
  await open()
  await cluster.proposeNumbers('n1', 1, 10)
  await cluster.converge()
  await cluster.crash('n2')
  Object.assign(cluster.disks('n2').machine, foreign)
  await cluster.wait(cluster.start('n2'))
  await cluster.scheduler.run(1000)
  expect(cluster.node('n2').failures).toMatchObject([
    { code: 'invalid_configuration', message: expect.stringMatching(/was built from another log/) as string },
  ])
})

test.each([
  ['the store does not notice it', undefined, /its read side is at slot \d+.*start it again/],
  ['an operator vouches for the store', 'a copy was restored', /its read side is at slot \d+.*drop its read side/],
])('a machine that is ahead shows that the log was set back, even if %s', async (_, why, message) => {
  await open()
  const copy = cluster.disks('n2').log.copy()
  await cluster.proposeNumbers('n1', 1, 10)
  await cluster.converge()
  await cluster.crash('n2')
  cluster.disks('n2').log.setBack(copy, why)
  await expect(cluster.wait(cluster.start('n2', cluster.members, why !== undefined))).rejects.toThrow(message)
  await cluster.wait(cluster.start('n2'))
  await expectAll(10)
})

test.each(['only a promise', 'a vote for another entry'])(
  'a machine that is ahead shows that the log was set back, even if the log has %s in its last slot',
  async (held) => {
    await open()
    await cluster.proposeNumbers('n1', 1, 10)
    await cluster.converge()
    await cluster.crash('n2')
    const { log, machine } = cluster.disks('n2')
    const [first] = log.slots(1, 1, 1, Number.MAX_SAFE_INTEGER)
    const copy = log.copy()
    const epoch = copy.epochs.get(1)!
    epoch.decidedThrough = Math.min(epoch.decidedThrough, machine.slot - 1)
    log.setBack(copy, undefined)
    const entry = held === 'only a promise' ? new Uint8Array(0) : first!.entry
    log.apply(log.takeOver('n2', undefined).boot, [{ op: 'slot', epoch: 1, ...first!, index: machine.slot, entry }])
    await expect(cluster.wait(cluster.start('n2'))).rejects.toThrow(/was set back \(its read side is at slot \d+.*start it again/)
    await cluster.wait(cluster.start('n2'))
    await expectAll(10)
  },
)

test('the log closes cleanly while the node waits for missing slots', async () => {
  await open()
  const copy = cluster.disks('n2').log.copy()
  await cluster.proposeNumbers('n1', 1, 20)
  await cluster.converge()
  for (const id of cluster.members) await cluster.crash(id)
  cluster.disks('n2').log.setBack(copy, 'a copy was restored')
  await cluster.wait(cluster.start('n2'))
  await cluster.scheduler.run(1000)
  const { log, failures } = cluster.node('n2')
  await cluster.wait(log.close())
  expect(failures).toEqual([])
})

/** Appends 20 values, and crashes all nodes. Returns a copy of n2's log from after the eighth value. */
async function crashAllAfterCopy(): Promise<MemoryDiskCopy> {
  await open()
  await cluster.proposeNumbers('n1', 1, 8)
  await cluster.converge()
  const copy = cluster.disks('n2').log.copy()
  await cluster.proposeNumbers('n1', 9, 20)
  await cluster.converge()
  for (const id of cluster.members) await cluster.crash(id)
  return copy
}

test('nothing is reclaimed before the machine has been checked, because the machine may hide events that the cluster shows', async () => {
  const copy = await crashAllAfterCopy()
  cluster.disks('n2').log.setBack(copy, 'a copy was restored')
  await cluster.wait(cluster.start('n2'))
  await cluster.scheduler.run(1000)
  expect(cluster.node('n2').log.space.reclaimableThrough()).toBe(0)
  for (const id of ['n1', 'n3']) await cluster.wait(cluster.start(id))
  await expectAll(20)
  expect(cluster.node('n2').log.space.reclaimableThrough()).toBeGreaterThan(0)
})

test('a slot cannot be read before it has been fetched, because the store may hold a vote for another entry', async () => {
  const copy = await crashAllAfterCopy()
  const slot = copy.epochs.get(1)!.decidedThrough + 2
  const [first] = cluster.disks('n1').log.slots(1, 1, 1, Number.MAX_SAFE_INTEGER)
  const [decided] = cluster.disks('n1').log.slots(1, slot, slot, Number.MAX_SAFE_INTEGER)
  const { log } = cluster.disks('n2')
  log.setBack(copy, 'a copy was restored')
  log.apply(log.takeOver('n2', undefined).boot, [newIncarnation, { op: 'slot', epoch: 1, ...first!, index: slot }])
  await cluster.wait(cluster.start('n2'))
  const read = (at: number, { length }: Uint8Array): Promise<unknown> =>
    cluster.wait(cluster.node('n2').log.slices([{ slot: at, offset: 0, length }]))
  await cluster.scheduler.run(1000)
  expect(await read(1, first!.entry)).toEqual([first!.entry])
  await expect(read(slot, first!.entry)).rejects.toMatchObject({ code: 'unavailable' })

  for (const id of ['n1', 'n3']) await cluster.wait(cluster.start(id))
  await expectAll(20)
  expect(await read(slot, decided!.entry)).toEqual([decided!.entry])
})

test.each(['next', 'later'])(
  'the %s slots to fetch were reclaimed in the meantime, so the node starts again from a snapshot',
  async (which) => {
    await open(200)
    const copies = [cluster.disks('n2').log.copy()]
    for (let sequence = 1; sequence <= 60; sequence++) {
      await cluster.proposeNumbers('n1', sequence, sequence)
      copies.push(cluster.disks('n2').log.copy())
    }
    await cluster.converge()
    await cluster.crash('n2')
    const ends = copies.map(({ epochs }) => epochs.get(1)?.decidedThrough ?? 0)
    const { space } = cluster.node('n1').log
    // n2's log is set back so that it ends either right before a reclaimed piece or long before that piece.
    const piece = space.pieces(space.reclaimableThrough()).find(({ from }) => from > 10 && ends.includes(from - 1))!
    for (const id of ['n1', 'n3']) await cluster.wait(cluster.node(id).log.space.reclaim(piece, (async function* () {})()))
    cluster.disks('n2').log.setBack(copies[which === 'next' ? ends.indexOf(piece.from - 1) : 0]!, 'a copy was restored')
    await cluster.wait(cluster.start('n2'))
    await expectAll(60)
    expect(cluster.snapshotsTaken()).toBeGreaterThan(0)
  },
)

test('a node reports that it has diverged, although it cannot fetch the slots that its machine has applied', async () => {
  await open()
  await cluster.proposeNumbers('n1', 1, 8)
  await cluster.converge()
  const copy = cluster.disks('n2').log.copy()
  await cluster.proposeNumbers('n1', 9, 20)
  await cluster.converge()
  await cluster.crash('n2')
  const { log } = cluster.disks('n2')
  log.setBack(copy, 'a copy was restored')
  const value = new TextEncoder().encode('n2 and n1 have applied different entries')
  log.apply(log.takeOver('n2', undefined).boot, [newIncarnation, { op: 'meta', epoch: 0, key: 'diverged', value }])
  await cluster.wait(cluster.start('n2'))
  await cluster.scheduler.run(5_000)
  expect(cluster.node('n2').failures).toEqual([])
  expect(cluster.node('n2').log.status()).toMatchObject({ state: 'diverged', why: expect.stringMatching(/different entries/) })
})
