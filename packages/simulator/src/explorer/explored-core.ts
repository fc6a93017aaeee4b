import type { Bytes, NodeId } from '@synod/codec'
import type { Index, StoredSlot, StoreOperation } from '@synod/log'
import type { CoreOptions } from '../cores/core.ts'
import type { SpecificationEvent } from '../specification/specification-event.ts'
import type { Bounds } from './bounds.ts'

/**
 * Describes a core to the explorer. M is the type of its messages. A node's clock stands still until the explorer lets
 * the node wait, which advances the clock by `waitMs`. So each timeout in the options must either expire during a
 * single wait, or never expire (`neverMs`). If a timeout grows with each retry, even its largest value must fit within
 * `waitMs`.
 */
export interface ExploredCore<M> {
  /**
   * The default bounds of `pnpm explore`. A run within them takes a few minutes at most, and must find a violation if
   * the quorums are too small.
   */
  readonly bounds: Pick<Bounds, 'nodes' | 'proposers' | 'values' | 'ballots' | 'rounds' | 'slots'>
  readonly options: CoreOptions
  /**
   * True if the core has a leader. In that case, entries are offered only to a leader, because other nodes would just
   * forward them.
   */
  readonly hasLeader: boolean
  /**
   * True if a node needs a decision's header, which contains a term, in order to use the decision. The nodes must then
   * agree on the header too. If false, headers are ignored.
   */
  readonly learnsHeaders: boolean
  /** The messages that a starting node receives from each of the other nodes. */
  greetings(boot: number): readonly M[]
  /**
   * Says what happens to a message:
   * - `sent`: it can be delivered from now on at any time, any number of times, or never.
   * - `lost`: it is dropped. Examples are heartbeats, and messages about an index above `slots`.
   * - `refusal`: like `sent`, but dropped if each node may begin only one round. The receiver could not react by
   *   beginning another round, so the message would change nothing.
   * - `beyond`: the node has exceeded the bounds, so the search does not continue from this step.
   * - An array: every peer immediately answers with these messages. The answers must not promise or reveal anything.
   *   For example, a pre-vote is always granted.
   */
  classify(message: M, slots: number): 'sent' | 'lost' | 'refusal' | 'beyond' | readonly M[]
  /**
   * If this message from the node `from` begins a round, returns a name for that round. Otherwise returns undefined.
   */
  roundOf(message: M, from: NodeId): string | undefined
  /**
   * Removes the parts of a digest that are ignored when node states are compared: times, the state of the random
   * generator (which is only used for times), and any other field that makes no difference to the exploration.
   */
  normalizeDigest(digest: string): string
  /** Loads the translation from the core's steps to specification events. Absent if the core has no specification. */
  specified?(): Promise<SpecifiedSteps<M>>
}

/**
 * Translates what a node does into events of its specification. If the node breaks a rule for disk writes, the
 * functions return an error message instead.
 */
export interface SpecifiedSteps<M> {
  /** True if a node can propose the no-op. */
  readonly hasNoops: boolean
  /** Called just before a write becomes durable, while the disk of `node` does not contain it yet. */
  written(node: SpecifiedNode, operations: readonly StoreOperation[]): SpecificationEvent[] | string
  /** Called when a message is sent. */
  sent(node: SpecifiedNode, message: M): SpecificationEvent[] | string
}

export interface SpecifiedNode {
  readonly id: NodeId
  readonly members: readonly NodeId[]
  readonly disk: Disk
  /** True if the node knows the decision of this slot. */
  knows(index: Index): boolean
}

/** The durable data of a node. */
export interface Disk {
  readonly meta: ReadonlyMap<string, Bytes>
  readonly slots: ReadonlyMap<Index, StoredSlot>
  readonly decidedThrough: Index
}

export const neverMs = Infinity
export const waitMs = 400_000

const times = /\b(?:(?:\w+At|at|now|until|timeoutMs|stuckSince|quietSince|state):-?(?:\d[\d.e+-]*|Infinity)|\w+At:Map\{[^{}]*\})/g

/**
 * Removes times and the state of the random generator. They are recognised by the names of their fields. Tests check
 * that no other field contains such a value.
 */
export function withoutTimes(digest: string): string {
  return digest.replaceAll(times, '')
}
