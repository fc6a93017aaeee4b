/** Test cases for closing a store. They are part of the suite in log-store-conformance.ts. */
import { describe, expect, it } from 'vitest'
import type { StoreFixture } from './log-store-disk.ts'
import { readAll } from './plain.ts'
import { genesis, slot } from './store-operations.ts'

export function closingCases({ newDisk, newStore, opened, recoveredFrom }: StoreFixture): void {
  describe('closing', () => {
    it('waits for outstanding writes, is idempotent, and refuses everything afterwards', async () => {
      const { disk, store } = await opened()
      let acknowledged = 0
      const writes = Array.from({ length: 20 }, (_, at) => store.write([slot(1, at + 1)]).then(() => acknowledged++))
      await Promise.all([store.close(), store.close()])
      // The callbacks of the writes may run after those of `close`, but in the same turn of the event loop.
      await new Promise((resolve) => setImmediate(resolve))
      expect(acknowledged).toBe(20)
      await Promise.all(writes)
      await store.close()
      await expect(store.write([slot(1, 99)])).rejects.toMatchObject({ name: 'StoreError', code: 'closed' })
      await expect(store.slices([])).rejects.toMatchObject({ code: 'closed' })
      await expect(readAll(store, 1, 1, 9)).rejects.toMatchObject({ code: 'closed' })
      await expect(store.open('n1')).rejects.toMatchObject({ code: 'closed' })
      await expect(store.writeGenesis(genesis)).rejects.toMatchObject({ code: 'closed' })
      expect((await recoveredFrom(disk))[0]?.window.length).toBe(20)
    })

    it('a store that was never opened can be closed, but not used', async () => {
      const store = await newStore(await newDisk())
      await expect(store.write([slot(1, 1)])).rejects.toMatchObject({ code: 'closed' })
      await expect(store.slices([])).rejects.toMatchObject({ code: 'closed' })
      await expect(readAll(store, 1, 1, 9)).rejects.toMatchObject({ code: 'closed' })
      await store.close()
    })
  })
}
