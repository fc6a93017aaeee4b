/** Snapshots of a ListMachine, with a few items in each page. */
import type { MachineSnapshots } from '@synod/log'
import type { ListDisk } from './list-machine.ts'

const itemsAPage = 16

const encode = (value: unknown): Uint8Array => new TextEncoder().encode(JSON.stringify(value))
const decode = (bytes: Uint8Array): unknown => JSON.parse(new TextDecoder().decode(bytes))

function checkHeader(header: Uint8Array): void {
  if (typeof decode(header) !== 'number') throw Object.assign(new Error('the list has an unknown format'), { code: 'unknown_version' })
}

export function listSnapshots(disk: ListDisk): MachineSnapshots {
  return {
    async take(onPage) {
      const { slot, list } = disk
      let pages = Array.from({ length: Math.ceil(list.length / itemsAPage) }, (_, at) =>
        encode(list.slice(at * itemsAPage, (at + 1) * itemsAPage)),
      )
      for (const page of pages) await onPage(page)
      return {
        slot,
        header: encode(slot),
        page: async (pageNumber) => pages[pageNumber] ?? Promise.reject(new Error(`no page ${pageNumber}`)),
        release: async () => {
          pages = []
        },
      }
    },
    checkHeader,
    async restore(name, header) {
      checkHeader(header)
      if (disk.restoring?.name !== name) disk.restoring = { name, pages: [] }
      const { pages } = disk.restoring
      return {
        pages: pages.length,
        add: async (page) => void pages.push(page.slice()),
        finish: async () => {
          disk.list = pages.flatMap((page) => decode(page) as string[])
          disk.slot = decode(header) as number
          delete disk.restoring
        },
        close: async () => {},
      }
    },
  }
}
