/** The pages in which a tree of keys is sent to peers and stored in snapshots. */
import { bytes, decode, encode, hex, list, optional, record, u32, type Bytes } from '@synod/codec'
import type { MachineSnapshots } from '@synod/log'
import { KeyTree } from './key-tree.ts'
import type { NodeKeys } from './node-keys.ts'

export const treeIdBytes = 16
/** The target size of a page. Parts of the tree are added to a page until it reaches this size. */
const pageBytes = 1024 * 1024
/** The first byte of a snapshot page that contains keys. No page of a read side begins with this byte. */
const pageMark = 0xff

/** Some of the parts of a tree. */
export interface TreePage {
  readonly tree: string
  readonly parts: readonly { readonly part: number; readonly nodes: Bytes }[]
  /** The first part that is not in this page. Absent in the last page. */
  readonly next?: number | undefined
}

export const treePage = record<TreePage>({
  tree: hex(treeIdBytes),
  parts: list(record({ part: u32, nodes: bytes }), 8),
  next: optional(u32),
})

/** Returns the page that begins with the part `from`. `tree` is the id of the tree. */
export function pageOf(tree: string, { parts }: KeyTree, from: number): TreePage {
  const taken: { part: number; nodes: Bytes }[] = []
  let size = 0
  for (const part of [...parts.keys()].toSorted((one, other) => one - other)) {
    if (part < from) continue
    if (size >= pageBytes) return { tree, parts: taken, next: part }
    const nodes = parts.get(part)!.subarray()
    taken.push({ part, nodes })
    size += nodes.length
  }
  return { tree, parts: taken }
}

/**
 * Builds a tree from its pages. A key may have been forgotten after one page was created and before the next. In that
 * case, the trunk on the first page may still contain secrets that a part on a later page no longer has. KeyTree
 * resolves this conflict in favour of the part.
 */
export function treeOf(pages: readonly TreePage[]): KeyTree {
  return new KeyTree(pages.flatMap(({ parts }) => parts.map(({ part, nodes }) => [part, nodes] as const)))
}

/** Encodes a page for a snapshot, where it is mixed with the pages of the read side. */
export function encodeKeyPage(page: TreePage): Bytes {
  return Buffer.concat([Buffer.of(pageMark), encode(treePage, page)])
}

export function decodeKeyPage(page: Bytes): TreePage {
  return decode(treePage, page.subarray(1))
}

export function isKeyPage(page: Bytes): boolean {
  return page[0] === pageMark
}

/**
 * Adds the encryption keys for personal data to a state machine's snapshots. The keys are read after the state
 * machine's own pages. So if those pages record a subject as forgotten, its key is already gone, and cannot get into
 * the snapshot.
 */
export function snapshotsWithKeys(snapshots: MachineSnapshots, keys: Pick<NodeKeys, 'pages' | 'addPage'>): MachineSnapshots {
  return {
    ...snapshots,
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
        page: async (pageNumber) => (pageNumber < count ? taken.page(pageNumber) : keyPages[pageNumber - count]!),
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
