/**
 * The snapshot part of the StateMachine port. It is used to copy the state to a node that cannot replay the log from
 * the beginning. Only the machine understands the content of the pages. All other code only knows their order and their
 * hashes.
 */
import type { Bytes } from '@synod/codec'
import type { Slot } from '../slot.ts'
import type { PageDigest } from './manifest.ts'

export interface MachineSnapshots {
  /**
   * Copies the flushed state, as of one slot, into pages that never change. Meanwhile, the machine continues to apply
   * and flush. `onPage` is called with each page in order, and each call must resolve before the next one is made. A
   * machine can have only one copy at a time, so the caller must release the previous one first.
   */
  take(onPage: (page: Bytes) => Promise<void>): Promise<MachineSnapshot>
  /**
   * Throws if `restore` would refuse this header. The log calls this before it changes anything. If the error's `code`
   * is `unknown_version`, the log asks another peer. Without this method, an unreadable header is noticed only after
   * the log has been copied.
   */
  checkHeader?(header: Bytes): void
  /**
   * Begins to replace the state. If a restoration with the same name was interrupted, it is continued. The log does not
   * open the machine before the restoration is finished. Rejects if this machine cannot read pages with this header.
   * The log passes the `digests` of all pages, so that the machine can check the pages that it already has.
   */
  restore(name: string, header: Bytes, digests?: readonly PageDigest[]): Promise<MachineRestoration>
}

export interface MachineSnapshot {
  /** The slot as of which the state was copied. */
  readonly slot: Slot
  /**
   * Describes the format of the pages and the settings that the machine was founded with. `restore` needs this header.
   */
  readonly header: Bytes
  /** Returns the page with this number, counted from 0. */
  page(pageNumber: number): Promise<Bytes>
  /** Deletes the pages. Idempotent. If the process ends without this call, the machine must delete them later. */
  release(): Promise<void>
}

export interface MachineRestoration {
  /** The number of pages that have already been restored. */
  readonly pages: number
  /**
   * Adds the next page atomically. A crash can lose only the most recently added pages. If so, `pages` is lower after
   * the restart.
   */
  add(page: Bytes): Promise<void>
  /**
   * Completes the restoration after the last page. When the promise resolves, the new state is durable, and `open`
   * loads it. Idempotent.
   */
  finish(): Promise<void>
  /** Releases resources, whether the restoration is finished or not. Idempotent. */
  close(): Promise<void>
}
