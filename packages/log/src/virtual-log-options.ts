import { randomBytes } from 'node:crypto'
import type { Transport } from '@synod/transport'
import { systemScheduler, type Scheduler } from '@synod/scheduler'
import type { NodeId } from '@synod/codec'
import type { Founding } from './found-together.ts'
import type { LogletFactory } from './loglet.ts'
import type { LogStore } from './log-store.ts'
import type { InstallProgress } from './snapshot/install-snapshot.ts'
import type { StateMachine } from './state-machine.ts'

/** docs/limits.md describes what happens at each limit. */
export interface VirtualLogLimits {
  /** The maximum number of commands in one slot. */
  readonly batchCommandsMax: number
  /**
   * The maximum total size of the commands in one slot, in bytes. A single command that is larger is refused as
   * `tooLarge`.
   */
  readonly batchBytesMax: number
  /** The maximum number of entries that this node offers at the same time. */
  readonly offersMax: number
  /** The maximum number of commands waiting to be applied. Further commands are refused as `busy`. */
  readonly pendingCommandsMax: number
  /**
   * The state of the log is saved after this many slots. When the node starts, it applies the slots after the saved
   * state again.
   */
  readonly saveSlotsMax: number
}

export const defaultLimits: VirtualLogLimits = {
  batchCommandsMax: 1024,
  batchBytesMax: 12 * 1024 * 1024,
  offersMax: 4,
  pendingCommandsMax: 16_384,
  saveSlotsMax: 1024,
}

export interface VirtualLogOptions<O> {
  readonly self: NodeId
  readonly store: LogStore
  readonly transport: Transport
  /**
   * Loads the consensus package that a configuration names. The name may come from a peer or a request, so this
   * function must reject packages that the operator of this node has not allowed. If loading is rejected, the node only
   * learns from its peers, and reports why.
   */
  readonly loadLoglet: (protocol: string, protocolOptions: string) => Promise<LogletFactory>
  readonly machine: StateMachine<O>
  /** By default, the real clock and event loop. */
  readonly scheduler?: Scheduler
  /**
   * A random number from 0 to 2^53 - 1, generated each time the node's process starts. It is the seed for random
   * timeouts, and distinguishes two processes that use copies of the same store. By default, `openVirtualLog` generates
   * it.
   */
  readonly nonce?: number
  readonly limits?: Partial<VirtualLogLimits>
  /**
   * The id of the cluster to which the store must belong. If the store belongs to another cluster, the node takes no
   * part.
   */
  readonly cluster?: string
  /**
   * The protocol of a new cluster. If all nodes in `peers` set this option and have an empty store, they create the
   * cluster together. Without this option, a node with an empty store takes no part until a member asks it to join.
   */
  readonly founding?: Founding
  /** The nodes in the config. A node without a vote learns from them. By default, the nodes in `addresses`. */
  readonly peers?: readonly NodeId[]
  /** The addresses of these nodes in the config. */
  readonly addresses?: ReadonlyMap<NodeId, string>
  /** Called for every entry that this node offers, with the number of its commands and its size. */
  readonly onBatch?: (batch: { readonly commands: number; readonly bytes: number }) => void
  /** Called with warnings for the operator. By default, warnings are ignored. */
  readonly warn?: (message: string) => void
  /**
   * The speed at which all slots are read again in the background, to find damage while a peer still has the entry.
   * Default 0, which turns this off.
   */
  readonly scrubBytesPerSecond?: number
  /**
   * Frees the space of old slots in the background. Only for machines that never read the log. At least this many slots
   * are kept, for nodes that have been down. A node that needs older slots starts from a snapshot. By default, the log
   * grows until the application reclaims pieces (`LogSpace`).
   */
  readonly keptSlotsMin?: number
  /**
   * An operator vouches for the store: the node takes part even though its store was set back, or its history differs
   * from that of the other nodes.
   */
  readonly keepsHistory?: boolean
  /** Aborts the installation of a snapshot. */
  readonly signal?: AbortSignal
  /** Called with the progress of that installation. */
  readonly onInstall?: (progress: InstallProgress) => void
  /**
   * Called at most once, if an invariant is broken or the store is dead. The log has stopped, and the process should
   * end.
   */
  readonly onFailure: (error: Error) => void
}

/** The options after `openVirtualLog` has added the defaults that the parts of the log need. */
export type CompleteOptions<O> = VirtualLogOptions<O> & Required<Pick<VirtualLogOptions<O>, 'scheduler' | 'nonce' | 'peers'>>

export function completeOptions<O>(options: VirtualLogOptions<O>): CompleteOptions<O> {
  const { scheduler = systemScheduler, nonce = randomBytes(6).readUIntBE(0, 6), peers = [...(options.addresses?.keys() ?? [])] } = options
  return { ...options, scheduler, nonce, peers }
}
