/**
 * The Loglet port: orders the entries of one epoch, and does nothing else (Balakrishnan et al., "Virtual Consensus in
 * Delos", OSDI 2020). A loglet can be a protocol core together with the runtime that hosts it, or an external
 * sequencer.
 */
import type { Bytes, NodeId } from '@synod/codec'
import type { Scheduler } from '@synod/scheduler'
import type { Configuration } from './members/configuration.ts'
import type { OpenedStore, RecoveredEpoch } from './log-store.ts'
import type { PeerNetwork } from './peers/peer-network.ts'
import type { Index } from './slot.ts'
import type { SurvivorRules } from './forced-end/survivors.ts'

/** What a loglet guarantees. The conformance suite tests this. */
export interface Capabilities {
  readonly leader: boolean
  /**
   * Present if the leader cannot be replaced: while it is down, nothing is decided, but nothing is lost either. If
   * absent, the epoch survives the failure of any minority of the nodes.
   */
  readonly fixedLeader?: true
  /** With `external`, a minority may continue an epoch. The log assumes that it takes a majority to begin one. */
  readonly durability: 'quorumDisk' | 'external'
}

export interface DecidedEntry {
  readonly index: Index
  /** The protocol's own data about the entry, for example a ballot or a term. The log does not read it. */
  readonly header: Bytes
  readonly entry: Bytes
}

export interface LogletStatus {
  /**
   * This node's role: `leader`, `follower` or `candidate`. In a protocol without leaders, it is `replica`. If this node
   * takes no part in the epoch, it is `learner`.
   */
  readonly role: string
  readonly leader?: NodeId
  /**
   * Whether a quorum is responding, as far as this node can tell. If so, an offer is likely to succeed. Safety does not
   * depend on this flag.
   */
  readonly available: boolean
  /** Tells an operator why the loglet is not available, if the reason is not just a missing quorum. */
  readonly why?: string
  /**
   * Set if the loglet will never be available again on this node. An operator has to replace the node or end the epoch.
   */
  readonly isEpochBroken?: true
  /** The highest index that is known to be decided, even if earlier ones are missing here. */
  readonly decidedHigh: Index
}

/**
 * - `offered`: the entry is decided, and has been or will be delivered.
 * - `refused`: the entry is not decided, and never will be.
 * - `abandoned`: the entry may or may not be decided later. To get its commands decided, the caller offers them again.
 */
export type OfferOutcome = 'offered' | 'refused' | 'abandoned'

export interface Loglet {
  /** Asks for the entry to be decided at any index. */
  offer(entry: Bytes): Promise<OfferOutcome>
  /**
   * Resolves with a linearization point: every entry that any node acknowledged before the call is at or before this
   * index. Rejects with a LogError `unavailable` if no quorum answers.
   */
  barrier(): Promise<Index>
  /**
   * Yields decided entries in order, each once, until `close` is called. An entry is delivered only after it is durable
   * in this node's store. There may be only one reader at a time.
   */
  decided(from: Index): AsyncIterable<readonly DecidedEntry[]>
  status(): LogletStatus
  /** The listener is called whenever `status()` has changed. */
  onStatus(listener: () => void): void
  /**
   * Lets another node take over the job of ordering entries before this node shuts down. Resolves when that has
   * happened, or after a short time.
   */
  stepDown(): Promise<void>
  counters(): Readonly<Record<string, number>>
  close(): Promise<void>
}

export interface LogletOptions {
  readonly self: NodeId
  readonly configuration: Configuration
  readonly store: OpenedStore
  readonly boot: number
  readonly recovered: RecoveredEpoch
  readonly network: PeerNetwork
  readonly scheduler: Scheduler
  /**
   * The nonce of this process. Cores use it as their random seed. It also distinguishes two processes that run on
   * copies of the same store.
   */
  readonly seed: number
  /** Called at most once, if an invariant is broken or the store is dead. The node must stop. */
  readonly onFailure: (error: Error) => void
}

export interface LogletFactory {
  readonly name: string
  /** The mode of the protocol as operators see it, for example `multi`. */
  readonly mode: string
  readonly capabilities: Capabilities
  /** After a quorum is lost, these rules work out from the surviving nodes which entries may have been chosen. */
  readonly survivors: SurvivorRules
  /**
   * Ensures that an epoch can begin with this configuration: the loglet must support these voters, and all external
   * resources that it needs must exist. May be called repeatedly, and on several nodes at once. On failure, rejects
   * with an error that says how to fix the problem. When the signal aborts, the method should end any long wait, and
   * reject with the most recent error. If a factory has no such method, an epoch can begin with any configuration.
   */
  prepare?(configuration: Configuration, signal?: AbortSignal): Promise<void>
  /**
   * Confirms that this node can use the external resources that another node has prepared. It must not create them,
   * or a node that is connected to the wrong service would create a separate copy there. Rejects with an error that
   * says how to fix the problem. After 40 seconds, the result is ignored.
   */
  verify?(configuration: Configuration): Promise<void>
  open(options: LogletOptions): Loglet
}
