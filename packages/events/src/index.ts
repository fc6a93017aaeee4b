// The event store's API. The types that it shares with the client, such as filters, are in @synod/event-record.
export type {
  AppendRequest,
  EventStore,
  ListStreamsOptions,
  QueryOptions,
  QueryPage,
  ReadOptions,
  StreamInfo,
  StreamInfoOptions,
  StreamPage,
  StreamRetention,
  SubscribeOptions,
  SubscriptionMessage,
} from './event-store.ts'
export { ConditionFailedError, EventStoreError, UnfinishedReadError, WrongExpectedRevisionError } from './event-store-error.ts'
export type { ConsumeOptions, ConsumerGroups, GroupConsumer, GroupMessage, ParkedEvent } from './groups/consumer-groups.ts'
export type { ClusterLimits } from './limits/cluster-limits.ts'
export { clusterLimitsMax, eventLimits, type EventLimits } from './limits/event-limits.ts'

// The parts of a node.
export { createEventMachine, type EventMachine } from './machine/event-machine.ts'
export type { EventMachineLimits } from './machine/event-machine-limits.ts'
export type { Verdict } from './machine/verdict.ts'
export { openEventStore, type OpenedEventStore } from './open-event-store.ts'
export { startReclaiming, type Reclaiming } from './reclaim/start-reclaiming.ts'
export { startTicking, type Ticking } from './retention/start-ticking.ts'
export { keyFolder, memoryKeyStore, type KeyStore } from './subjects/key-store.ts'

// Tools that read a log or a backup.
export { readCommand, type CommandBodies } from './audit/read-command.ts'
export { requestedActions, requestedChanges, type RequestedChange } from './audit/requested-changes.ts'
export { findRestorePoint, RestorePointError, type RestoreUntil } from './restore/find-restore-point.ts'

// A package that implements a read side needs these exports.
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
  type StreamName,
  type StreamRow,
} from './read-side/read-side.ts'
export { checkSnapshotHeader, incomplete, readSnapshotHeader, snapshotHeader } from './read-side/snapshot-header.ts'
export { termBytes, termOf, type Term } from './read-side/terms.ts'

// The simulator's checks need the format of keys, and how long a node waits for keys.
export { KeyTree, leafOf } from './subjects/key-tree.ts'
export { fetchTimeoutMs as keyFetchTimeoutMs } from './subjects/node-keys.ts'
