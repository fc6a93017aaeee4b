import { randomBytes } from 'node:crypto'
import type { Transport } from '@synod/transport'
import { systemScheduler, type Scheduler } from '@synod/scheduler'
import type { NodeId } from '@synod/codec'
import type { Founding } from './members/found-together.ts'
import type { LogletFactory } from './loglet.ts'
import type { LogStore } from './log-store.ts'
import type { InstallProgress } from './snapshot/install-snapshot.ts'
import type { StateMachine } from './state-machine.ts'

/** The limits of the log. docs/limits.md describes what happens when each one is reached. */
export interface VirtualLogLimits {
  /** The maximum number of commands in one slot. */
  readonly batchCommandsMax: number
  /**
   * The maximum total size of the commands in one slot, in bytes. A single command that is larger is refused as
   * `tooLarge`.
   */
  readonly batchBytesMax: number
  /** The maximum number of entries that this node has in flight (offered to the loglet) at the same time. */
  readonly offersMax: number
  /** The maximum number of commands waiting to be applied. Further commands are refused as `busy`. */
  readonly pendingCommandsMax: number
  /**
   * The log saves its state after this many slots. On startup, the node reapplies the slots that follow the saved
   * state.
   */
  readonly saveSlotsMax: number
}

/**
 * The maximum number of blobs in one slot, unless a single command has more. A slot is applied without a pause, and the
 * time that this takes depends on the number of blobs (events) rather than on their size.
 */
export const batchBlobsMax = 1024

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
   * function must reject packages that the operator of this node has not allowed. If it rejects, the node takes no part
   * in consensus: it only learns decided entries from its peers, and it reports the reason.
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
   * The id of the cluster to which the store must belong. If the store belongs to another cluster, the node does not
   * participate. A node with an empty store needs this option to found or join a cluster.
   */
  readonly cluster?: string
  /**
   * The protocol of a new cluster. If all nodes in `peers` set this option and have an empty store, they create the
   * cluster together. Without this option, a node with an empty store does not participate until a member asks it to
   * join.
   */
  readonly founding?: Founding
  /**
   * The nodes listed in the config. While this node has no vote, it learns the decided entries from them. By default,
   * the nodes in `addresses`.
   */
  readonly peers?: readonly NodeId[]
  /** The addresses of the nodes in `peers`, as given in the config. */
  readonly addresses?: ReadonlyMap<NodeId, string>
  /** Called for every entry that this node offers to the loglet, with the entry's command count and size in bytes. */
  readonly onBatch?: (batch: { readonly commands: number; readonly bytes: number }) => void
  /** Called with warnings for the operator. By default, warnings are ignored. */
  readonly warn?: (message: string) => void
  /**
   * The rate at which a background scrub rereads all slots. The scrub aims to find a damaged entry while a peer still
   * has a copy. Default 0, which turns the scrub off.
   */
  readonly scrubBytesPerSecond?: number
  /**
   * If set, the space of old slots is freed in the background. At least this many slots are kept, so that nodes that
   * have been down can catch up. A node that needs older slots starts from a snapshot. Use this option only with
   * a state machine that supports snapshots and never reads the log. By default, the log grows until the application
   * reclaims pieces (`LogSpace`).
   */
  readonly keptSlotsMin?: number
  /**
   * Set by an operator to declare that this store can be trusted. The node then participates in the cluster even if its
   * store was set back or its history differs from that of the other nodes.
   */
  readonly keepsHistory?: boolean
  /** Aborts the installation of a snapshot. */
  readonly signal?: AbortSignal
  /** Called with progress reports while a snapshot is being installed. */
  readonly onInstall?: (progress: InstallProgress) => void
  /**
   * Called at most once, when the log cannot continue. If the error is a LogError with the code `restart`, close the
   * log and open it again. After any other error, such as a broken invariant or a failed store, the process should end.
   */
  readonly onFailure: (error: Error) => void
}

/** The options after `openVirtualLog` has filled in the defaults that the log's components rely on. */
export type CompleteOptions<O> = VirtualLogOptions<O> & Required<Pick<VirtualLogOptions<O>, 'scheduler' | 'nonce' | 'peers'>>

export function completeOptions<O>(options: VirtualLogOptions<O>): CompleteOptions<O> {
  const { scheduler = systemScheduler, nonce = randomBytes(6).readUIntBE(0, 6), peers = [...(options.addresses?.keys() ?? [])] } = options
  return { ...options, scheduler, nonce, peers }
}
