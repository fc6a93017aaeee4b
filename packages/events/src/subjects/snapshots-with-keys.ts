import type { Bytes } from '@synod/codec'
import type { MachineSnapshots } from '@synod/log'
import type { NodeKeys } from './node-keys.ts'
import { isKeyPage } from './tree-pages.ts'

/**
 * Adds the encryption keys for personal data to a machine's snapshots. The keys are read after the machine's own pages.
 * So if those pages record a subject as forgotten, its key is already gone, and cannot get into the snapshot.
 */
export function snapshotsWithKeys(snapshots: MachineSnapshots, keys: Pick<NodeKeys, 'pages' | 'addPage'>): MachineSnapshots {
  return {
    async take(onPage) {
      let count = 0
      const taken = await snapshots.take((page) => {
        count++
        return onPage(page)
      })
      const keyPages: Bytes[] = []
      try {
        for (const page of keys.pages()) {
          keyPages.push(page)
          await onPage(page)
        }
      } catch (error) {
        await taken.release()
        throw error
      }
      return {
        slot: taken.slot,
        header: taken.header,
        page: async (place) => (place < count ? taken.page(place) : keyPages[place - count]!),
        release: () => taken.release(),
      }
    },
    async restore(name, header) {
      const restoration = await snapshots.restore(name, header)
      return {
        pages: restoration.pages,
        add: (page: Bytes) => (isKeyPage(page) ? keys.addPage(page) : restoration.add(page)),
        finish: () => restoration.finish(),
        close: () => restoration.close(),
      }
    },
  }
}
