import { decode, unlessMalformed, type Bytes, type NodeId, type Shape } from '@synod/codec'
import { LogError } from '../ordered-log.ts'
import type { Configuration } from './configuration.ts'

export interface WantedProtocol {
  readonly protocol: string
  /**
   * The options as JSON. If omitted, the current options are kept when the protocol stays the same, and the package's
   * defaults are used when the protocol changes.
   */
  readonly protocolOptions?: string
  /** Required for a protocol that acknowledges an entry before a quorum of the nodes have it on disk. */
  readonly acceptDurability?: 'external'
}

/** Returns the current configuration, but with the requested protocol. */
export function withProtocol(current: Configuration, { protocol, protocolOptions }: WantedProtocol): Configuration {
  const present = protocol === current.protocol ? current.protocolOptions : '{}'
  return { ...current, protocol, protocolOptions: protocolOptions ?? present }
}

/** A change to the members or the protocol. It describes the desired result, so requesting it twice does no harm. */
export type Change =
  | ({ readonly kind: 'switch' } & WantedProtocol)
  /**
   * Adds a node with an empty store as a voter. The node's config must name this cluster. If the node is already a
   * voter, its address is changed.
   */
  | { readonly kind: 'add'; readonly node: NodeId; readonly address: string; readonly url: string }
  /** Gives the vote back to a voter that has lost its store, and now has a new one. */
  | { readonly kind: 'replace'; readonly node: NodeId }
  | { readonly kind: 'remove'; readonly node: NodeId }
  /** Starts using the newest formats that every voter knows. The log does this automatically after an upgrade. */
  | { readonly kind: 'raiseFormats' }
  /**
   * Ends the current epoch by force, because it cannot continue: a majority is lost, or an external sequencer has lost
   * applied entries. Every entry that may have been acknowledged is kept, provided that a remaining voter has it. The
   * next epoch begins after the kept entries. The voters in `without` are treated as lost. Every other voter must
   * answer, and the request fails if any of them could still continue the epoch. `to` is the protocol of the next
   * epoch, by default the current one.
   */
  | { readonly kind: 'force'; readonly without?: readonly NodeId[]; readonly to?: WantedProtocol }

/** Decodes a peer's answer. An answer that this build cannot read counts as lost. */
export function readAnswer<T>(shape: Shape<T>, answer: Bytes): T {
  const decoded = unlessMalformed(() => decode(shape, answer))
  if (decoded === undefined) throw incompleteChangeError()
  return decoded
}

export function removedError(self: NodeId): LogError {
  return new LogError('unavailable', `${self} was removed: send the request to a member`)
}

export function incompleteChangeError(): LogError {
  return new LogError('unavailable', 'the change is not complete yet, and may still happen: request it again')
}
