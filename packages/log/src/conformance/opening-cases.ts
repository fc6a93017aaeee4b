/** Test cases for founding, opening and taking over a store. They are part of the suite in log-store-conformance.ts. */
import { describe, expect, it } from 'vitest'
import type { StoreFixture } from './log-store-disk.ts'
import { plainSlots, readAll } from './plain.ts'
import { genesis, slot, stored } from './store-operations.ts'

export function openingCases({ newDisk, newStore, opened }: StoreFixture): void {
  describe('opening', () => {
    it('an empty store contains nothing, and counts its boots from 1', async () => {
      const { disk, recovered } = await opened()
      expect(recovered).toEqual({ boot: 1, epochs: [] })
      expect('genesis' in recovered).toBe(false)
      expect((await opened(disk)).recovered.boot).toBe(2)
      expect((await opened(disk)).recovered.boot).toBe(3)
    })

    it('skips the boot numbers that the caller has used, and never goes back', async () => {
      const disk = await newDisk()
      expect((await (await newStore(disk)).open(genesis.node, undefined, 7)).boot).toBe(8)
      expect((await (await newStore(disk)).open(genesis.node, undefined, 3)).boot).toBe(9)
    })

    it('a store is founded once: writing the same record again has no effect, and a different one is refused', async () => {
      const disk = await newDisk()
      const store = await newStore(disk)
      expect(await store.genesis()).toBeUndefined()
      await store.writeGenesis(genesis)
      expect(await store.genesis()).toEqual(genesis)
      await (await newStore(disk)).writeGenesis(structuredClone(genesis))
      const other = { ...genesis, incarnation: 'f'.repeat(32) }
      await expect((await newStore(disk)).writeGenesis(other)).rejects.toMatchObject({ name: 'StoreError', code: 'already_founded' })
      expect((await opened(disk)).recovered).toEqual({ boot: 1, genesis, epochs: [] })
    })

    it('a store remembers that it was founded by a restore, even if it is founded again', async () => {
      const disk = await newDisk()
      await (await newStore(disk)).writeGenesis({ ...genesis, isRestored: true })
      await (await newStore(disk)).writeGenesis(genesis)
      expect((await opened(disk)).recovered.genesis).toEqual({ ...genesis, isRestored: true })
    })

    it('a store can be founded while it is open, and the next opening finds the record', async () => {
      const { disk, store } = await opened()
      await store.writeGenesis(genesis)
      await store.close()
      expect((await opened(disk)).recovered).toEqual({ boot: 2, genesis, epochs: [] })
    })

    it('refuses to found a store that already contains records', async () => {
      const { disk, store } = await opened()
      await store.write([slot(1, 1)])
      await store.close()
      await expect((await newStore(disk)).writeGenesis(genesis)).rejects.toMatchObject({ code: 'already_founded' })
    })

    it('refuses the store of another node or cluster, without any effect on its owner', async () => {
      const disk = await newDisk()
      await (await newStore(disk)).writeGenesis(genesis)
      const { store } = await opened(disk)
      await expect((await newStore(disk)).open('n2')).rejects.toMatchObject({ name: 'StoreError', code: 'wrong_node' })
      const other = (await newStore(disk)).open('n1', '00'.repeat(16))
      await expect(other).rejects.toMatchObject({ name: 'StoreError', code: 'wrong_cluster' })
      await store.write([slot(1, 1)])
      expect((await opened(disk)).recovered.boot).toBe(2)
    })

    it('a second opening fences the first, whose writes fail from then on', async () => {
      const { disk, store: first } = await opened()
      await first.write([slot(1, 1)])
      const { store: second } = await opened(disk)
      const writes = [first.write([slot(1, 2)]), first.write([slot(1, 3)])]
      for (const write of await Promise.allSettled(writes)) {
        expect(write).toMatchObject({ status: 'rejected', reason: { name: 'StoreError', code: 'fenced' } })
      }
      await second.write([slot(1, 4)])
      await expect(first.write([slot(1, 5)])).rejects.toMatchObject({ code: 'fenced' })
      await expect(first.slices([])).rejects.toMatchObject({ code: 'fenced' })
      await expect(readAll(first, 1, 1, 9)).rejects.toMatchObject({ code: 'fenced' })
      expect(plainSlots(await readAll(second, 1, 1, 9))).toEqual([stored(1, 1), stored(1, 4)])
    })

    it('after a takeover during writes, the store has a prefix of them', async () => {
      const { disk, store: first } = await opened()
      const writes = Array.from({ length: 60 }, async (_, at) => {
        await new Promise((resolve) => setImmediate(resolve))
        return first.write([slot(1, at + 1)])
      })
      const settled = Promise.allSettled(writes)
      await writes[0]
      const { store: second, recovered } = await opened(disk)
      const acknowledged = (await settled).filter(({ status }) => status === 'fulfilled').length
      const found = await readAll(second, 1, 1, 60)
      expect(plainSlots(recovered.epochs[0]?.window ?? [])).toEqual(plainSlots(found))
      expect(found.map(({ index }) => index)).toEqual(found.map((_, at) => at + 1))
      expect(found.length).toBeGreaterThanOrEqual(acknowledged)
    })
  })
}
