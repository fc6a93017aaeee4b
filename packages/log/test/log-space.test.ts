/**
 * Tests reclaiming: which slots may be reclaimed, which slots a node needs in order to start, and what happens if those
 * are gone.
 */
import type { KeptSlot, OrderedLog } from '@synod/log'
import { MemoryDisk } from '@synod/log/memory'
import { afterEach, expect, it } from 'vitest'
import { emptyDisks, openNode, type NodeDisks, type TestNode } from './support/open-node.ts'
import { Sequencer } from './support/sequencer.ts'

const open: OrderedLog<number>[] = []
const limits = { saveSlotsMax: 10 }

afterEach(async () => {
  for (const log of open.splice(0)) await log.close()
})

async function* nothing(): AsyncIterable<readonly KeptSlot[]> {}

function smallPieces(): NodeDisks {
  return { ...emptyDisks(), log: new MemoryDisk({ pieceBytes: 200 }) }
}

async function start(sequencer: Sequencer, disks: NodeDisks): Promise<TestNode> {
  const node = await openNode(sequencer, disks, { limits })
  open.push(node.log)
  return node
}

async function propose({ log }: TestNode, count: number): Promise<void> {
  for (let at = 1; at <= count; at++) await log.propose({ version: 1, principal: '', body: new TextEncoder().encode(`${at}`), blobs: [] })
}

it('nothing may be reclaimed until the machine has synced its flushed data and the state is saved', async () => {
  const node = await start(new Sequencer(), smallPieces())
  const { log, machine } = node
  await propose(node, 30)
  expect(log.space.reclaimableThrough()).toBe(0)
  const gate = Promise.withResolvers<void>()
  machine.syncing = gate.promise
  machine.flush()
  await propose(node, 5)
  expect(log.space.reclaimableThrough()).toBe(0)
  gate.resolve()
  await expect.poll(() => log.space.reclaimableThrough()).toBeGreaterThan(0)
  const through = log.space.reclaimableThrough()
  expect(through).toBeLessThanOrEqual(machine.flushed())
  const beyond = log.space.pieces(36).find(({ to }) => to > through)
  await expect(log.space.reclaim(beyond!, nothing())).rejects.toThrow(RangeError)
})

it('a node starts as usual after its oldest slots were reclaimed', async () => {
  const sequencer = new Sequencer()
  const disks = smallPieces()
  const first = await openNode(sequencer, disks, { limits })
  for (let round = 0; round < 6; round++) {
    await propose(first, 10)
    first.machine.flush()
  }
  await expect.poll(() => first.log.space.reclaimableThrough()).toBeGreaterThan(20)
  for (const piece of first.log.space.pieces(first.log.space.reclaimableThrough())) await first.log.space.reclaim(piece, nothing())
  const reading = async (): Promise<void> => {
    for await (const { slot } of first.log.entries(1)) throw new Error(`slot ${slot} came`)
  }
  await expect(reading()).rejects.toMatchObject({ code: 'reclaimed' })
  const { hash, applied } = first.log.status()
  await first.log.close()
  const second = await start(sequencer, disks)
  await second.log.read()
  expect(second.log.status()).toMatchObject({ hash, applied })
  await propose(second, 3)
  expect(second.machine.list.length).toBe(63)
})

it('after a crash that loses everything the machine had not synced, the log still has the slots that it needs', async () => {
  const sequencer = new Sequencer()
  const disks = smallPieces()
  const first = await openNode(sequencer, disks, { limits })
  for (let round = 0; round < 6; round++) {
    await propose(first, 10)
    first.machine.flush()
  }
  await propose(first, 10)
  await expect.poll(() => first.log.space.reclaimableThrough()).toBeGreaterThan(20)
  for (const piece of first.log.space.pieces(first.log.space.reclaimableThrough())) await first.log.space.reclaim(piece, nothing())
  const { applied, hash } = first.log.status()
  const { synced } = disks.list
  if (synced === undefined) throw new Error('nothing was synced')
  disks.log.crash()
  await first.log.close().catch(() => {})
  const crashed: NodeDisks = { log: disks.log, list: { ...synced } }
  const second = await start(sequencer, crashed)
  await second.log.read()
  expect(second.log.status()).toMatchObject({ applied, hash })
})

/** Returns the disks of a stopped node that has reclaimed its first piece. */
async function partlyReclaimed(sequencer: Sequencer): Promise<NodeDisks> {
  const disks = smallPieces()
  const first = await openNode(sequencer, disks, { limits })
  await propose(first, 40)
  await first.log.close()
  const second = await openNode(sequencer, disks, { limits })
  const [piece] = second.log.space.pieces(second.log.space.reclaimableThrough())
  await second.log.space.reclaim(piece!, nothing())
  await second.log.close()
  return disks
}

it('if a lost read side cannot be rebuilt from the log, the start fails and says what to do', async () => {
  const sequencer = new Sequencer()
  const disks = await partlyReclaimed(sequencer)
  const emptied = { log: disks.log, list: emptyDisks().list }
  await expect(openNode(sequencer, emptied, { limits })).rejects.toMatchObject({
    name: 'LogError',
    code: 'invalid_configuration',
    message: expect.stringMatching(/read side is at slot 0.*replace the node/s) as string,
  })
  await start(sequencer, disks)
})

it('the operator is not told to drop a read side that cannot be rebuilt', async () => {
  const sequencer = new Sequencer()
  const disks = await partlyReclaimed(sequencer)
  const older = disks.log.copy()
  const node = await openNode(sequencer, disks, { limits })
  await propose(node, 5)
  await node.log.close()
  disks.log.setBack(older)
  await expect(openNode(sequencer, disks, { limits, keepsHistory: true })).rejects.toThrow(/was set back.*Do not drop its read side/)
})
