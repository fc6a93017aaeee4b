import { EpochChain, StoreError, type LogStore } from '@synod/log'
import { MemoryDisk, memoryLogStore } from '@synod/log/memory'
import { expect, test, vi } from 'vitest'
import { DamageRecord } from '../src/repair/damage-record.ts'
import { Repairer } from '../src/repair/repairer.ts'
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

test('a read of a damaged slice succeeds if another reader has repaired the slot in the meantime', async () => {
  const store: LogStore = memoryLogStore(new MemoryDisk())
  const recovered = await store.open('n1')
  const repairing = new RepairingLogStore({ store, recovered, chain: EpochChain.begin(genesis.configuration), source: {} as SlotSource })
  await repairing.write([
    { op: 'slot', epoch: 1, index: 1, header: new Uint8Array(0), entry: Uint8Array.of(7) },
    { op: 'decidedThrough', epoch: 1, index: 1 },
  ])
  const damaged = new StoreError('damaged', 'a page is unreadable')
  vi.spyOn(store, 'slices').mockRejectedValueOnce(damaged).mockRejectedValueOnce(damaged)
  expect(await repairing.slices([{ epoch: 1, index: 1, offset: 0, length: 1 }])).toEqual([Uint8Array.of(7)])
  await expect(repairing.slices([{ epoch: 1, index: 1, offset: 0, length: 2 }])).rejects.toMatchObject({ code: 'missing' })
})
