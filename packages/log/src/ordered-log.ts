/**
 * The OrderedLog port: the log as an application sees it. An application can propose a command at any node, without
 * knowing the leader. A proposal has three possible outcomes (see `Outcome`).
 */
import { recogniseByName, type Bytes, type NodeId } from '@synod/codec'
import type { Configuration } from './members/configuration.ts'
import type { Entry, Envelope } from './entries/entry.ts'
import type { KeptSlot, Piece } from './log-store.ts'
import type { Change } from './members/change.ts'
import type { Formats } from './formats.ts'
import type { Epoch, Slot } from './slot.ts'

export interface SlicesOptions {
  /** See `OrderedLog.slices`. */
  readonly mustExist?: boolean
  /** Called if the read has found damage, and may have to wait for a repair. */
  readonly onRepair?: (() => void) | undefined
}

export type Outcome<O> =
  /** The command is durable at a quorum, and this node has applied it in order. */
  | { readonly kind: 'answered'; readonly slot: Slot; readonly output: O }
  /**
   * The command was not executed, and never will be. `newFormat` means that some voter may still run an older build,
   * which does not know this version of the command.
   */
  | { readonly kind: 'never'; readonly why: 'busy' | 'notServing' | 'tooLarge' | 'newFormat' }
  /** The command may have been executed, or may still be executed later. */
  | { readonly kind: 'unknown'; readonly why: 'timeout' | 'closed' }

export interface LogStatus {
  readonly epoch: Epoch
  readonly protocol: string
  readonly mode: string
  /** The formats that the cluster uses in this epoch. */
  readonly formats: Formats
  readonly role: string
  readonly leader?: NodeId
  /** The highest slot that is known to be decided. */
  readonly decided: Slot
  readonly applied: Slot
  /**
   * The running hash of all entries up to `applied`, in hexadecimal digits. It is the same on every node at the same
   * slot.
   */
  readonly hash: string
  /**
   * `recovering` means that the store was set back. Until the node gets its vote back, it only learns decided entries.
   * If the node lacks its journal, it first waits for the others to form a quorum.
   * `diverged` means that the node's entries differ from those of the majority. The node takes no part in the cluster
   * until an operator has decided which history is right. `wiped` means that the store has no genesis record, and
   * `foreign` that it belongs to another node or cluster.
   */
  readonly state: 'serving' | 'catchingUp' | 'unavailable' | 'recovering' | 'diverged' | 'wiped' | 'foreign' | 'stopped'
  /** Tells an operator why the state is not `serving`. */
  readonly why?: string
  /** Set if this node can never take part in the running epoch again. */
  readonly isEpochBroken?: true
  /** Set if the state is `wiped`, and the node is waiting to found a new cluster with the other members. */
  readonly isFounding?: true
  /**
   * A message that tells the operator what to do about a split log. Present if the log has two branches, which happens
   * when an epoch was ended by force but continues on other nodes.
   */
  readonly split?: string
  /**
   * A message for the operator. It says how many damaged slots this node has found in its copy of the log since it
   * started, and how many of them have been repaired.
   */
  readonly damage?: string
}

export interface AppliedEntry {
  readonly slot: Slot
  readonly entry: Entry
  /** The encoded entry. */
  readonly bytes: Bytes
}

/** A part of the entry at a slot. */
export interface SlotSlice {
  readonly slot: Slot
  readonly offset: number
  readonly length: number
}

/** The disk space of this node's copy of the log. */
export interface LogSpace {
  /**
   * Returns the last slot that may be reclaimed. The slots up to this one are not needed after a restart, because the
   * log and the state machine have both made a later state durable.
   */
  reclaimableThrough(): Slot
  /** Like `LogStore.pieces`, but covers all epochs, and therefore uses slot numbers instead of indexes. */
  pieces(through: Slot): readonly Piece[]
  /**
   * Like `LogStore.reclaim`. Also rejects with a RangeError if the piece ends after `reclaimableThrough`. After reading
   * all of `keep`, it checks whether the node holds a snapshot, and if so, rejects with a StoreError `unavailable`.
   */
  reclaim(piece: Piece, keep: AsyncIterable<readonly KeptSlot[]>): Promise<void>
}

export interface OrderedLog<O> {
  /**
   * Executes the command at most once. Never rejects: if the signal aborts, the outcome is `unknown` or `never`. Throws
   * a RangeError if the command's principal is invalid. The command is not copied, so the caller must not change it,
   * its body or its blobs until the promise resolves.
   */
  propose(command: Envelope, options?: { readonly signal?: AbortSignal }): Promise<Outcome<O>>
  /**
   * Resolves with the slot at which a read is linearized, once this node has applied every slot up to that one. Rejects
   * with a LogError `unavailable`, `busy`, `aborted` or `closed`.
   */
  read(options?: { readonly signal?: AbortSignal }): Promise<Slot>
  /**
   * Reads applied entries in ascending order, each once and without gaps. Ends at `to`, or with the last entry that was
   * applied at the time of the call, whichever comes first. Rejects with a StoreError `reclaimed` when it reaches a
   * reclaimed entry.
   */
  entries(from: Slot, to?: Slot): AsyncIterable<AppliedEntry>
  /**
   * Returns parts of applied entries in the requested order. A part that was reclaimed is undefined. Rejects with a
   * StoreError `unavailable` if an entry is still being fetched or checked, for example after the store was set back.
   *
   * A kept part that the disk has lost is also undefined. If you know that a part was not reclaimed, ask again with
   * `mustExist`. The log then checks the part's piece, which is slow, and repairs it if it has lost anything.
   */
  slices(requests: readonly SlotSlice[], options?: SlicesOptions): Promise<(Bytes | undefined)[]>
  readonly space: LogSpace
  /** The identity of the log in hexadecimal digits. Empty if the node has no `configuration`. */
  readonly identity: string
  /**
   * The configuration of the current epoch. Undefined if the node's state is `wiped` or `foreign`, or if the node was
   * started without its journal and is waiting for the others.
   */
  configuration(): Configuration | undefined
  /**
   * Changes the configuration while the log is running. Resolves with the current configuration when the change is
   * complete and a quorum is serving. Rejects with a LogError: `refused` with the reason, `unavailable`, or an error
   * of `read`. After any error but `refused`, the change may still happen, and the caller can request it again. If
   * the transport refuses the address of a node to add, rejects with a TransportError `invalid_options`.
   */
  reconfigure(change: Change, options?: { readonly signal?: AbortSignal }): Promise<Configuration>
  status(): LogStatus
  onStatus(listener: () => void): void
  counters(): Readonly<Record<string, number>>
  /**
   * Answers a request from `takeBackup`. Returns undefined if this node cannot answer, for example because it takes no
   * part in the current epoch or is busy with other requests. A node without a quorum may lack acknowledged commands,
   * so it begins a backup only if `acceptsStale` is set.
   */
  answerSnapshot(request: Bytes, options?: { readonly acceptsStale?: boolean }): Promise<Bytes | undefined>
  /** Hands over the leadership if this node is the leader. */
  stepDown(): Promise<void>
  close(): Promise<void>
}

export class LogError extends Error {
  static {
    recogniseByName(this, 'LogError')
  }

  readonly code: 'unavailable' | 'busy' | 'aborted' | 'closed' | 'unknown_version' | 'invalid_configuration' | 'refused' | 'restart'
  constructor(code: LogError['code'], message: string, options?: ErrorOptions) {
    super(message, options)
    this.name = 'LogError'
    this.code = code
  }

  /** The error for a call that was still waiting when the log was closed, or that came afterwards. */
  static closed(): LogError {
    return new LogError('closed', 'the log was closed')
  }
}
