/** Tells the page how to run a protocol, and how to put its messages and its log into words. */
import type { Bytes, NodeId } from '@synod/codec'
import type { ProtocolDefinition } from '@synod/consensus'
import type { StoredSlot } from '@synod/log'

export interface ShownProtocol<M> {
  readonly name: string
  readonly definition: ProtocolDefinition<M>
  hasLeader: boolean
  /** Puts a message into words. */
  describe(message: M): MessageDescription
  /** Returns the vote in a stored slot. `accepted` is undefined if the node has not accepted an entry for that slot. */
  voteIn(slot: StoredSlot, members: readonly NodeId[]): Vote
  /** Returns the promise or term that applies to all slots, as recorded in a node's durable state. */
  promiseIn(meta: ReadonlyMap<string, Bytes>, members: readonly NodeId[]): string | undefined
}

export interface MessageDescription {
  /** The short label that is drawn next to the message, such as `accept` or `prepare 2.n1`. */
  readonly kind: string
  readonly text: string
  /** The entry in the message, if there is exactly one. */
  readonly entry?: Bytes | undefined
  /** True if the message only shows that its sender is alive. */
  readonly isRoutine?: boolean
}

export interface Vote {
  /** The ballot that the node has promised for this slot. Raft has no such promise. */
  readonly promised?: string | undefined
  /** The ballot or term of the accepted entry. */
  readonly accepted?: string | undefined
}
