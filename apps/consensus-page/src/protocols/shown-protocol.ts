/** Tells the page how to run a protocol, and how to put its messages and its log into words. */
import type { Bytes, NodeId } from '@synod/codec'
import type { ProtocolDefinition } from '@synod/consensus'
import type { StoredSlot } from '@synod/log'

export interface ShownProtocol<M> {
  readonly name: string
  readonly definition: ProtocolDefinition<M>
  hasLeader: boolean
  /** Puts a message into words. */
  say(message: M): Saying
  /** Returns the vote that a stored slot contains. Undefined if the node has accepted nothing there. */
  voteIn(slot: StoredSlot, members: readonly NodeId[]): Vote
  /** Returns the promise or the term that holds for all slots, from the durable state of a node. */
  standing(meta: ReadonlyMap<string, Bytes>, members: readonly NodeId[]): string | undefined
}

export interface Saying {
  /** The kind of the message, as the protocol calls it. */
  readonly kind: string
  readonly text: string
  /** The entry in the message, if there is exactly one. */
  readonly entry?: Bytes | undefined
  /** True if the message only shows that its sender is alive. */
  readonly isRoutine?: boolean
}

export interface Vote {
  /** The ballots or terms of the promise and of the accepted entry. */
  readonly promised?: string | undefined
  readonly accepted?: string | undefined
}
