export { readAppendCommand, type AppendCommand } from './append/append-command.ts'
export { requestedActions, requestedChanges, type RequestedChange } from './audit/requested-changes.ts'
export { commandKind, kindReader } from './machine/command-kinds.ts'
export type * from './event-store.ts'
export { ConditionFailedError, EventStoreError, UnfinishedReadError, WrongExpectedRevisionError } from './event-store-error.ts'
export { createEventMachine, type EventMachine } from './machine/event-machine.ts'
export type { EventMachineLimits } from './machine/event-machine-limits.ts'
export { openEventStore, type OpenedEventStore } from './open-event-store.ts'
export { clusterLimitsMax, eventLimits, type EventLimits } from './limits/event-limits.ts'
export type { ClusterLimits } from './limits/cluster-limits.ts'
export type { Verdict } from './machine/verdict.ts'
export {
  ReadSideError,
  rebuildHint,
  type Cell,
  type EventRow,
  type Flush,
  type KeyRow,
  type LastEventQuestion,
  type Postings,
  type PostingsQuestion,
  type ReadSide,
  type ReadSideFactory,
  type ReadSideMark,
  type SlotRow,
  type SlotToFlush,
  type StreamName,
  type StreamRow,
} from './read-side/read-side.ts'
export { checkSnapshotHeader, incomplete, readSnapshotHeader, snapshotHeader } from './read-side/snapshot-header.ts'
export { termOf, type Term } from './read-side/terms.ts'
export type * from './groups/consumer-groups.ts'
export { keyFolder, memoryKeyStore, type KeyStore } from './subjects/key-store.ts'
export { KeyTree, leafOf } from './subjects/key-tree.ts'
export { readSubjectCommand, type SubjectCommand } from './subjects/subjects-part.ts'
export type { ForgottenData } from './subjects/store-subjects.ts'
export type * from './retention/stream-retention.ts'
export { readRetentionCommand, type RetentionCommand } from './retention/retention-command.ts'
export { readTick, type Tick } from './retention/tick-command.ts'
export { findRestorePoint, RestorePointError, type RestoreUntil } from './restore/find-restore-point.ts'
export { startReclaiming, type Reclaiming } from './reclaim/start-reclaiming.ts'
export { startTicking, type Ticking } from './retention/start-ticking.ts'
