// Running a log.
export { openVirtualLog } from './open-virtual-log.ts'
export type { VirtualLogLimits, VirtualLogOptions } from './virtual-log-options.ts'
export { LogError, type AppliedEntry, type LogSpace, type OrderedLog, type Outcome, type SlotSlice } from './ordered-log.ts'
export { decodeEntry, encodeEntry, noopEntry, principalBytesMax } from './entries/entry-codec.ts'
export type { Entry, EntryId, Envelope } from './entries/entry.ts'
export type { Epoch, Index, Slot } from './slot.ts'

// Epochs, members and formats.
export { EpochChain } from './epochs/epoch-chain.ts'
export type { Change, WantedProtocol } from './members/change.ts'
export { logIdentity, votersMax, type Configuration, type Genesis } from './members/configuration.ts'
export { noQuorumReason } from './health.ts'
export { foundCluster } from './members/found-cluster.ts'
export { firstFormats, knownFormats, type Formats } from './formats.ts'

// The port StateMachine.
export type { CommandAt, StateMachine } from './state-machine.ts'
export type { MachinePeers } from './peers/machine-peers.ts'
export { fileSnapshots } from './snapshot/file-snapshots.ts'
export type { MachineRestoration, MachineSnapshot, MachineSnapshots } from './snapshot/machine-snapshots.ts'
export type { InstallProgress } from './snapshot/install-snapshot.ts'
export { SnapshotError } from './snapshot/snapshot-error.ts'

// The port Loglet. `./loglet-parts` has building blocks for its implementations.
export type { Capabilities, DecidedEntry, Loglet, LogletFactory, LogletOptions, LogletStatus, OfferOutcome } from './loglet.ts'
export { longestStore, type HeldEntry, type StoredHeader, type SurvivorRules, type Survivors } from './forced-end/survivors.ts'

// The port LogStore. `./store-parts` has building blocks for its implementations.
export {
  StoreError,
  type KeptEntry,
  type KeptSlot,
  type LogStore,
  type LogStoreFactory,
  type LogStoreOptions,
  type OpenedStore,
  type Piece,
  type Recovered,
  type RecoveredEpoch,
  type Slice,
  type StoreCommit,
  type StoredSlot,
  type StoreOperation,
} from './log-store.ts'
