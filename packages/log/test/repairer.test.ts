import { Readable } from 'node:stream'
import { setImmediate as turn } from 'node:timers/promises'
import { EpochChain, LogError, StoreError, type LogStore } from '@synod/log'
import { MemoryDisk, memoryLogStore } from '@synod/log/memory'
import { expect, test, vi } from 'vitest'
import { DamageRecord } from '../src/repair/damage-record.ts'
import { IrreparableError, Repairer } from '../src/repair/repairer.ts'
import { RepairingLogStore } from '../src/repair/repairing-log-store.ts'
import type { SlotSource } from '../src/repair/slot-source.ts'
import { genesis } from './support/open-node.ts'

test('damage is counted and reported once if the store cannot write the intact copy', async () => {
  const store: LogStore = memoryLogStore(new MemoryDisk())
  await store.writeGenesis(genesis)
  await store.open('n1')
  // SQLite fails like this if a whole page of its file is damaged.
  const malformed = new StoreError('damaged', 'database disk image is malformed')
  store.repair = () => Promise.reject(malformed)
  const slots = [{ index: 1, header: new Uint8Array(0), entry: Uint8Array.of(7) }]
  const damage = new DamageRecord()
  const warnings: string[] = []
  const repairer = new Repairer({
    store,
    source: { fetch: async () => ({ peer: 'n2', slots }) } as unknown as SlotSource,
    damage,
    chain: () => EpochChain.begin(genesis.configuration),
    decidedThrough: () => 1,
    reclaimableThrough: () => 0,
    onReplacing: () => {},
    warn: (message) => warnings.push(message),
  })
  for (let attempt = 0; attempt < 2; attempt++) await expect(repairer.repairSlot(1, 1, malformed)).rejects.toBe(malformed)
  expect(damage.counters).toEqual({ damagedSlots: 1, repairedSlots: 0 })
  expect(warnings).toEqual([expect.stringMatching(/^slot 1 of epoch 1 is damaged, and the store cannot write the copy from n2.*malformed/)])
})

test.for(['closed', 'fenced', 'disk_full'] as const)(
  'the peers are not blamed if the store fails with %s during a repair',
  async (code) => {
    const damaged = new StoreError('damaged', 'a page is unreadable')
    const readKept = async function* () {
      yield await Promise.reject(damaged)
    }
    const store = { readKept, reclaim: () => Promise.reject(new StoreError(code, code)) }
    const warnings: string[] = []
    const repairer = new Repairer({ store, damage: new DamageRecord(), warn: (message: string) => warnings.push(message) } as never)
    await expect(repairer.repairPiece(1, { from: 1, to: 2, keptBytes: 1 }, damaged)).rejects.toMatchObject({
      code: code === 'closed' ? code : 'damaged',
    })
    expect(warnings).toEqual(code === 'closed' ? [] : [expect.stringContaining('the store cannot write')])
  },
)

/** Returns a store in which slots 1 and 2 are reclaimed, and slot 3 is whole. No peer has any of them. */
async function withoutHelp() {
  const disk = new MemoryDisk()
  const store: LogStore = memoryLogStore(disk)
  const source = {
    fetch: vi.fn<SlotSource['fetch']>(async () => undefined),
    reclaimedThrough: vi.fn<SlotSource['reclaimedThrough']>(async () => undefined),
    kept: vi.fn<SlotSource['kept']>(async function* () {
      yield await Promise.reject(new LogError('unavailable', 'no peer answers'))
    }),
  }
  const warn = vi.fn<(message: string) => void>()
  const chain = EpochChain.begin(genesis.configuration)
  const repairing = new RepairingLogStore({ store, recovered: await store.open('n1'), chain, source: source as never, warn })
  await store.writeKept(
    1,
    { from: 1, to: 2 },
    [1, 2].map((index) => ({ index, parts: [{ offset: 0, bytes: Uint8Array.of(7) }] })),
  )
  await repairing.write([
    { op: 'slot', epoch: 1, index: 3, header: new Uint8Array(0), entry: Uint8Array.of(7) },
    { op: 'decidedThrough', epoch: 1, index: 3 },
  ])
  return { disk, store, source, warn, repairing }
}

const firstByteOf = (index: number) => [{ epoch: 1, index, offset: 0, length: 1 }]

test('a read of a damaged slice succeeds if another reader has repaired the slot in the meantime', async () => {
  const { store, repairing } = await withoutHelp()
  const damaged = new StoreError('damaged', 'a page is unreadable')
  vi.spyOn(store, 'slices').mockRejectedValueOnce(damaged).mockRejectedValueOnce(damaged)
  expect(await repairing.slices(firstByteOf(3))).toEqual([Uint8Array.of(7)])
  await expect(repairing.slices([{ epoch: 1, index: 3, offset: 0, length: 2 }])).rejects.toMatchObject({ code: 'missing' })
})

test('a reader is notified before it waits for a repair', async () => {
  const { disk, source, repairing } = await withoutHelp()
  const onRepair = vi.fn<() => void>()
  await repairing.slices(firstByteOf(3), { onRepair })
  disk.damage(1, 3)
  await expect(repairing.slices(firstByteOf(3), { onRepair })).rejects.toMatchObject({ code: 'damaged' })
  expect(onRepair).toHaveBeenCalledOnce()
  expect(onRepair).toHaveBeenCalledBefore(source.fetch)
})

test('after a repair has failed, a local read repeats it, but a request from a peer does not', async () => {
  const { disk, source, repairing } = await withoutHelp()
  disk.damage(1, 3)
  for (let request = 0; request < 3; request++) {
    expect(await Array.fromAsync(repairing.undamaged.read(1, 3, 3))).toEqual([])
    await turn()
  }
  expect(source.fetch).toHaveBeenCalledTimes(1)
  await expect(repairing.slices(firstByteOf(3))).rejects.toMatchObject({ code: 'damaged' })
  expect(source.fetch).toHaveBeenCalledTimes(2)
})

test.for([2, 3])('a slot that the peers have reclaimed is irreparable only if this node may not reclaim it (up to %i)', async (last) => {
  const { disk, source, repairing } = await withoutHelp()
  repairing.reclaimableThrough = () => last
  source.fetch.mockResolvedValue('reclaimed')
  disk.damage(1, 3)
  const error = await repairing.slices(firstByteOf(3)).catch((thrown: unknown) => thrown)
  expect(error).toMatchObject({ code: 'damaged' })
  expect(error instanceof IrreparableError).toBe(last < 3)
})

test.for([
  { keeps: 'the slots that it needs for a restart', reclaimableThrough: 5, seal: 9, last: 5 },
  { keeps: 'the seal of the epoch', reclaimableThrough: 20, seal: 8, last: 7 },
])('a node that repairs its last piece keeps $keeps, even if the peers have reclaimed more', async ({ reclaimableThrough, seal, last }) => {
  const { disk, store, source, repairing } = await withoutHelp()
  for (let index = 4; index <= 10; index++)
    await repairing.write([
      { op: 'slot', epoch: 1, index, header: new Uint8Array(0), entry: Uint8Array.of(7) },
      { op: 'decidedThrough', epoch: 1, index },
    ])
  const chain = repairing.chain().sealed(seal, { ...genesis.configuration, epoch: 2 })
  Object.assign(repairing, { chain: () => chain, reclaimableThrough: () => reclaimableThrough })
  source.fetch.mockResolvedValue('reclaimed')
  source.reclaimedThrough.mockImplementation(async (_chain, _epoch, { to }) => to)
  source.kept.mockReturnValue(Readable.from([]))
  disk.damage(1, 3)
  expect(await repairing.slices(firstByteOf(3))).toEqual([undefined])
  expect(store.pieces(1, 10).at(-1)).toEqual({ from: 3, to: last, keptBytes: 0 })
})

test('a reclaim that misses a kept part starts the repair of its piece', async () => {
  const { disk, store, source, repairing } = await withoutHelp()
  disk.lose(1, 1)
  vi.spyOn(store, 'reclaim').mockRejectedValueOnce(new StoreError('reclaimed', 'slot 1 was reclaimed'))
  await expect(repairing.reclaim(1, store.pieces(1, 2)[0]!, Readable.from([]))).rejects.toBeInstanceOf(StoreError)
  expect(source.kept).toHaveBeenCalled()
})

test('a missing part is checked directly, because a damaged offset does not change the size of its piece', async () => {
  const { disk, store, repairing } = await withoutHelp()
  disk.damage(1, 2)
  vi.spyOn(store, 'slices').mockResolvedValue([undefined])
  await expect(repairing.slices(firstByteOf(2), { mustExist: true })).rejects.toMatchObject({ code: 'damaged' })
})

test('the database is not blamed if no peer sends the kept parts', async () => {
  const { disk, store, warn, repairing } = await withoutHelp()
  disk.damage(1, 2)
  const cause = new LogError('unavailable', 'no peer answers')
  vi.spyOn(store, 'reclaim').mockRejectedValue(new StoreError('unavailable', 'Postgres cannot be used', { cause }))
  await expect(repairing.slices(firstByteOf(2))).rejects.toMatchObject({ code: 'damaged' })
  expect(warn.mock.calls).toEqual([[expect.stringMatching(/\(no peer answers\)$/)]])
})
