/** Building blocks for an implementation of LogStore. */
export { fencedError, missingSlice, missingSlot, rangeOf, reclaimedError, requireOwner, requireSameGenesis } from './log-store.ts'
export type { IndexRange } from './slot.ts'
export { DiskSpace } from './store/disk-space.ts'
export { GroupCommit, payloadBytes } from './store/group-commit.ts'
export { KeptSizeChecker } from './store/kept-size-checker.ts'
export { MergedOperations, type MergedSlot } from './store/merged-operations.ts'
export { readInBatches } from './store/read-in-batches.ts'
export { checkKept, noPieceError, StoreOperationChecker } from './store/store-operation-checker.ts'
