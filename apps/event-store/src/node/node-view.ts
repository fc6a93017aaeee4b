import type { Member } from '@synod/client-protocol'
import type { Bytes } from '@synod/codec'
import type { EventStore, OpenedEventStore } from '@synod/events'
import type { Change, Formats } from '@synod/log'
import type { Caller } from './access/caller.ts'
import type { Checkup } from './http/json/checkup-json.ts'
import type { ClusterConfiguration, NodeAnswer } from './http/json/cluster-json.ts'
import type { AuditPage, AuditQuery } from './read-audit.ts'

/** The HTTP layer's view of its node, in every phase of the node's life. */
export interface NodeView {
  readonly id: string
  /** The cluster's id. */
  readonly cluster: string
  /** The identity of the log that this node's positions belong to. Empty while the node has no log. */
  readonly log: string
  /** The voters, in the order of the config file. This node is always included, even if it is not a voter. */
  readonly members: readonly Member[]
  /**
   * The URL at which this node serves cluster changes and metrics. By default it is on loopback, so other machines
   * cannot use it.
   */
  readonly operating: string
  /** The name of the transport package. */
  readonly transport: string
  status(): NodeStatus
  /** Says what is holding up appends, if anything. Returns undefined while the node has no event store. */
  readonly bottleneck: OpenedEventStore['bottleneck']
  /**
   * Asks another member for its state. Resolves with undefined if there is no answer, or if the answer is not from that
   * member.
   */
  ask(member: Member): Promise<NodeAnswer | undefined>
  /** Returns what `synod doctor` wants to know about this node. */
  checkUp(): Promise<Checkup>
  /**
   * The peers that are reachable but not connected to this node, each with the reason. For example, a peer may belong
   * to another cluster.
   */
  refusals(): ReadonlyMap<string, string>
  /**
   * Calls the listener whenever the log announces a change of status, and when the node begins to stop. `status` can
   * also change without the listener being called. Returns a function that removes the listener.
   */
  onChange(listener: () => void): () => void
  /**
   * Returns the event store, restricted to this caller's rights. The node need not be serving.
   * @throws HttpError 503 with the reason if the node is `starting`, `stopping`, `wiped` or `foreign`
   */
  store(caller: Caller): EventStore
  /**
   * Changes the protocol or the members, and keeps trying until the signal aborts. Resolves with the new configuration
   * once a quorum of that configuration serves. Rejects with a LogError, or with a TransportError if a new member's
   * address is invalid.
   */
  reconfigure(change: Change, signal: AbortSignal): Promise<ClusterConfiguration>
  /** Finds out who requested which changes. Rejects with an HttpError 503 if this node cannot read its log now. */
  audit(query: AuditQuery): Promise<AuditPage>
  /** Answers a request for a part of a backup. See `OrderedLog.answerSnapshot`. */
  answerSnapshot(request: Bytes, options?: { readonly acceptsStale?: boolean }): Promise<Bytes | undefined>
}

/**
 * `starting` and `stopping` are states of the process, the others are states of the log. A node that is `learning`
 * has no vote and follows the decisions of the others.
 */
export const nodeStates = [
  'starting',
  'serving',
  'catchingUp',
  'unavailable',
  'learning',
  'recovering',
  'diverged',
  'wiped',
  'foreign',
  'stopping',
  'stopped',
] as const

export interface NodeStatus {
  readonly state: (typeof nodeStates)[number]
  /** Says in plain words why the state is not `serving`, or what needs attention even though the node is serving. */
  readonly why?: string
  /** Set if this node can never take part in the running epoch again. */
  readonly isEpochBroken?: true
  /** Set if the node has an empty store, and is waiting to found a new cluster (`--found`). */
  readonly isFounding?: true
  /**
   * Set if the log is split, meaning that an epoch was ended by force but continues elsewhere. The text says what an
   * operator has to decide.
   */
  readonly split?: string
  readonly role: 'leader' | 'follower' | 'replica'
  readonly leader: string | null
  readonly protocol: string
  readonly mode: string
  readonly epoch: number
  /** The formats that all voters support, and that the cluster therefore uses. */
  readonly formats: Formats
  readonly decidedSlot: number
  readonly appliedSlot: number
  readonly position: number
}
