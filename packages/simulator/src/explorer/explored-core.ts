import type { Bytes, NodeId } from '@synod/codec'
import type { Index, StoredSlot, StoreOperation } from '@synod/log'
import type { CoreOptions } from '../cores/core.ts'
import type { SpecificationEvent } from '../specification/specification-event.ts'
import type { Bounds } from './bounds.ts'

/**
 * What the explorer needs to know about a core. M is the type of its messages. Time stands still, except for a node
 * that waits: its clock then advances by `waitMs`. So every timeout in the options either never expires (`neverMs`) or
 * is well below `waitMs`.
 */
export interface ExploredCore<M> {
  /** The default bounds of `pnpm explore`. A run within them takes a few minutes at most. */
  readonly bounds: Pick<Bounds, 'nodes' | 'proposers' | 'values' | 'ballots' | 'rounds' | 'slots'>
  readonly options: CoreOptions
  /** True if the core has a leader. If so, only a leader is offered entries, because other nodes would forward them. */
  readonly hasLeader: boolean
  /** True if a node can use a decision only with its header, which contains a term. If false, headers are ignored. */
  readonly learnsHeaders: boolean
  /** The messages that a node gets from every other node when it starts. */
  greetings(boot: number): readonly M[]
  /**
   * Says what happens to a message:
   * - `sent`: it can be delivered from now on at any time, any number of times, or never.
   * - `lost`: it is left out, for example a heartbeat, or a message about an index above `slots`.
   * - `refusal`: like `sent`, but it is left out if the receiver will not begin another round, because it would change
   *   nothing.
   * - `beyond`: the node has exceeded the bounds, so the search does not continue from this step.
   * - An array: every peer answers with these messages at once. The answers must promise and reveal nothing. For
   *   example, a pre-vote is always granted.
   */
  carry(message: M, slots: number): 'sent' | 'lost' | 'refusal' | 'beyond' | readonly M[]
  /** Names the round that a message of this node begins. Undefined if it begins none. */
  roundOf(message: M, from: NodeId): string | undefined
  /**
   * Removes the parts of a digest that are ignored when node states are compared: times, and the state of the random
   * generator, which is only used for times.
   */
  timeless(digest: string): string
  /** Loads the steps of the specification. Absent if the core has none. */
  specified?(): Promise<SpecifiedSteps<M>>
}

/**
 * Translates what a node does into events of its specification. If the node breaks a rule about writing, the functions
 * return a message instead.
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

export const neverMs = 1e12
export const waitMs = 400_000

export function roundText({ round, node, boot }: { readonly round: number; readonly node: NodeId; readonly boot: number }): string {
  return `${round}.${node}.${boot}`
}

const times = /\b(?:(?:\w+At|at|now|until|timeoutMs|stuckSince|quietSince|state):-?\d[\d.e+-]*|\w+At:Map\{[^{}]*\})/g

/**
 * Removes times and the state of the random generator. They are recognised by the names of their fields. Tests check
 * that no other field contains such a value.
 */
export function withoutTimes(digest: string): string {
  return digest.replaceAll(times, '')
}
