/** The parts of a running log share these objects. virtual-log.ts creates them once, and passes them to each part. */
import type { NodeId } from '@synod/codec'
import type { LogState } from './entries/log-state.ts'
import type { EpochChain } from './epochs/epoch-chain.ts'
import type { Epochs } from './epochs/epochs.ts'
import type { Formats } from './formats.ts'
import type { RecentHashes } from './history/chain-hash.ts'
import type { OpenedStore, Recovered } from './log-store.ts'
import type { Change } from './members/change.ts'
import type { Configuration } from './members/configuration.ts'
import type { LogPeers } from './peers/log-peers.ts'
import type { CompleteOptions } from './virtual-log-options.ts'
import type { Slot } from './slot.ts'

/** `openVirtualLog` reads these values from the store. */
export interface FoundInStore {
  readonly recovered: Recovered
  /** The state of the log at the last applied slot. Only the applier changes it. */
  readonly state: Readonly<LogState>
  /**
   * Why the store was set back and had to begin a new incarnation. Undefined if it is still in its first incarnation,
   * or if an operator has vouched for the store at this start (`keepsHistory`).
   */
  readonly setBack: string | undefined
  /**
   * Set if this node's history differs from that of the majority. The value describes the difference. Such a node must
   * neither vote nor learn, but the slots that it has applied can still be read.
   */
  readonly diverged: string | undefined
}

type SharedOptions = Pick<CompleteOptions<unknown>, 'self' | 'nonce' | 'scheduler' | 'loadLoglet' | 'addresses' | 'warn'>

/** The parts that are needed to run the epochs. */
export interface NodeParts extends SharedOptions, FoundInStore, LogPeers {
  readonly store: OpenedStore
  readonly incarnation: string
  readonly boot: number
  /** The formats that this build knows. */
  readonly known: Formats
  readonly peers: () => readonly NodeId[]
  readonly chain: () => EpochChain
  /** Stops the log, and then calls `VirtualLogOptions.onFailure`. */
  readonly onFailure: (error: unknown) => void
}

export interface LogParts extends NodeParts {
  readonly epochs: Epochs
  readonly hashes: RecentHashes
  /** Returns why commands and reads are refused at the moment, or undefined if the node is serving. */
  readonly refusal: () => string | undefined
  /** Resolves with a linearization point of the running epoch. */
  readonly read: (signal: AbortSignal | undefined) => Promise<Slot>
  readonly reconfigure: (change: Change, signal: AbortSignal) => Promise<Configuration>
}
