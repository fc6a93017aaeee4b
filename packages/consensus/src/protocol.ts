/**
 * The Protocol port. A consensus core is a pure, synchronous and deterministic state machine, like etcd's raft. It has
 * no clock except for the ticks that it receives, no I/O, no promises, and no randomness except for its seed. The same
 * code runs in production, in the simulator and in the explorer. A core keeps only undecided entries. The runtime keeps
 * the decided ones, and sends them to peers that have missed them.
 */
import type { Bytes, NodeId } from '@synod/codec'
import type { Capabilities, Epoch, Index, RecoveredEpoch, StoreOperation, SurvivorRules, OfferOutcome } from '@synod/log'
import type { Quorums } from './quorums.ts'

/**
 * The sequence number of a write. The core numbers its writes from 1. A `durable` input for one token also covers all
 * lower tokens.
 */
export type Token = number

export type Input<M> =
  /** The time in milliseconds on a monotonic clock. There is a tick every few tens of milliseconds. */
  | { readonly kind: 'tick'; readonly now: number }
  | { readonly kind: 'message'; readonly from: NodeId; readonly message: M }
  /** Asks the core to get this entry decided, at any index. The id is unique within this boot. */
  | { readonly kind: 'offer'; readonly id: number; readonly entry: Bytes }
  /**
   * Asks for the index at which a read is linearizable. That index must be at or after every entry that any node
   * acknowledged before this input.
   */
  | { readonly kind: 'barrier'; readonly id: number }
  | { readonly kind: 'durable'; readonly token: Token }
  /**
   * Passes on a *decided* entry from a peer. If the core is running its own round for this index, it stops that round.
   */
  | { readonly kind: 'learn'; readonly index: Index; readonly header: Bytes; readonly entry: Bytes }
  /** Asks a leader to hand over to the most suitable follower. */
  | { readonly kind: 'stepDown' }

export type Effect<M> =
  /** The runtime makes these writes durable in order, and reports each with `durable`. */
  | { readonly kind: 'persist'; readonly token: Token; readonly operations: readonly StoreOperation[] }
  /**
   * Sends a message, but only after every earlier `persist` is durable. With `reveals: 'nothing'`, the message is sent
   * without waiting, because what it says remains true even after a crash. With `mayWait`, it may be delayed briefly,
   * to share a frame with the next message to the same peer. A core never sends messages to its own node.
   */
  | {
      readonly kind: 'send'
      readonly to: readonly NodeId[]
      readonly message: M
      readonly reveals?: 'nothing'
      readonly mayWait?: true
    }
  /**
   * A decided slot. The core has already persisted it with this entry. Decisions may come in any order and more than
   * once: the runtime sorts them, and waits until the slot is durable.
   */
  | { readonly kind: 'decide'; readonly index: Index; readonly header: Bytes; readonly entry: Bytes }
  /**
   * Reports the outcome of an offer or a barrier. `offered` means that the entry is decided, `refused` that it will
   * never be decided, and `abandoned` that the outcome is unknown. Each id is settled once. A barrier ends either with
   * a `readAt` effect or as `refused`.
   */
  | { readonly kind: 'settle'; readonly id: number; readonly outcome: OfferOutcome }
  | { readonly kind: 'readAt'; readonly id: number; readonly index: Index }
  | { readonly kind: 'role'; readonly role: string; readonly leader?: NodeId; readonly available: boolean; readonly why?: string }
  /**
   * Asks the runtime for decided entries, which arrive as `learn` inputs. The runtime asks `peer` first. A new `fetch`
   * replaces or extends the previous one.
   */
  | { readonly kind: 'fetch'; readonly from: Index; readonly to: Index; readonly peer?: NodeId }
  /** Reports elections, rounds and conflicts for people who read traces. */
  | { readonly kind: 'trace'; readonly event: string; readonly data: Readonly<Record<string, unknown>> }

export interface Protocol<M> {
  step(input: Input<M>): readonly Effect<M>[]
  /** Returns an independent copy. The explorer uses it to try several next steps. */
  fork(): Protocol<M>
  /**
   * Returns the whole state as text, with node ids mapped through `rename`. The explorer uses this text to recognise
   * equivalent states.
   */
  digest(rename?: (node: NodeId) => NodeId): string
  /** The highest index that is known to be decided. Lower indexes may still be undecided. */
  readonly decidedHigh: Index
  /**
   * Encodes and decodes messages. Messages must be plain data (core-parts/plain-data.ts), so that large entries can be
   * sent separately. `decode` throws a MalformedError if the bytes are invalid.
   */
  readonly codec: { encode(message: M): Bytes; decode(bytes: Bytes): M }
}

export interface ProtocolOptions {
  readonly self: NodeId
  readonly epoch: Epoch
  readonly boot: number
  readonly members: readonly NodeId[]
  readonly quorums: Quorums
  readonly recovered: RecoveredEpoch
  readonly seed: number
  /**
   * The member that should lead a new epoch. It becomes a candidate immediately, while the other members wait for their
   * usual timeout. Safety does not depend on this choice.
   */
  readonly firstLeader?: NodeId
  /** An encoded entry that does nothing, for indexes that must be filled without a proposal. */
  readonly noop: Bytes
}

/** A protocol together with its options, which are the same for the whole cluster. */
export interface ProtocolDefinition<M> {
  readonly name: string
  /** The name that operators see, for example `multi`. */
  readonly mode: string
  readonly capabilities: Capabilities
  quorums(members: readonly NodeId[]): Quorums
  /** Finds the entries that may have been chosen, for a cluster that has lost its quorum. */
  readonly survivors: SurvivorRules
  open(options: ProtocolOptions): Protocol<M>
}

/**
 * A consensus package exports a function of this type under the name `protocol`. If an option is invalid, the function
 * throws a RangeError that names the option.
 */
export type ProtocolFactory<M> = (options: unknown) => ProtocolDefinition<M>
