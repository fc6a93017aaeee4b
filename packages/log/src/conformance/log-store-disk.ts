import type { LogStore, Recovered, RecoveredEpoch } from '../log-store.ts'
import type { Epoch, Index } from '../slot.ts'

/** The storage behind a store, for example a database or a folder. It outlives the store. */
export interface LogStoreDisk {
  /** Creates a store on this disk without opening it. Other stores may be open on the same disk. */
  store(): LogStore | Promise<LogStore>
  /**
   * Makes a slot unreadable or removes it, as a damaged disk would. Other slots near it may be affected too. Only
   * called while no store is open on the disk.
   */
  damage(epoch: Epoch, index: Index, how: 'unreadable' | 'gone'): Promise<void>
  /** Called after each case. If the case has failed, stores may still be open on the disk. */
  dispose(): Promise<void>
}

/** The disks and stores of one test case. They are closed when the test case ends. */
export interface StoreFixture {
  readonly newDisk: (pieceBytes?: number) => Promise<LogStoreDisk>
  readonly newStore: (disk: LogStoreDisk) => Promise<LogStore>
  /** Opens a store, on a new disk unless one is given. */
  readonly opened: (
    disk?: LogStoreDisk,
  ) => Promise<{ readonly disk: LogStoreDisk; readonly store: LogStore; readonly recovered: Recovered }>
  /** Returns the epochs that a new store recovers when it is opened on the disk. */
  readonly recoveredFrom: (disk: LogStoreDisk) => Promise<readonly RecoveredEpoch[]>
}
