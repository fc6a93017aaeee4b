/**
 * Linearizable reads without a write. A read is confirmed by a round of messages that was *sent after the read
 * arrived*. Reads that arrive during a round share the next one. Each round has a higher number than all earlier rounds
 * of the same boot, so a late answer never confirms a newer read.
 */
import type { Index } from '@synod/log'
import type { NodeId } from '@synod/codec'

/**
 * Where a read or an offer came from. An id is unique only within one boot. Without the boot number, a restarted node
 * could mistake the answer to an old request for the answer to a new one.
 */
export interface Origin {
  readonly node: NodeId
  readonly boot: number
  readonly id: number
}

interface WaitingRead {
  readonly origin: Origin
  /** The read is refused after this time. */
  readonly until: number
}

export interface ReadState {
  /** The last sequence number that was allocated. */
  sequence: number
  waiting: WaitingRead[]
  running: { sequence: number; reads: WaitingRead[]; acks: Set<NodeId>; high: Index } | undefined
}

export function startReads(): ReadState {
  return { sequence: 0, waiting: [], running: undefined }
}

export class ReadRounds {
  readonly #state: ReadState
  readonly #waitingMax: number

  constructor(state: ReadState, waitingMax: number) {
    this.#state = state
    this.#waitingMax = waitingMax
  }

  /** Adds a read. Returns false if too many reads are waiting, in which case the caller must refuse it. */
  arrive(origin: Origin, until: number): boolean {
    const { waiting, running } = this.#state
    if (waiting.length + (running?.reads.length ?? 0) >= this.#waitingMax) return false
    waiting.push({ origin, until })
    return true
  }

  /**
   * Starts a round for the waiting reads and returns its number. Returns undefined if a round is already running or no
   * read is waiting. The caller must pass the answers to `onAck`.
   */
  begin(self: NodeId, high: Index): number | undefined {
    const state = this.#state
    if (state.running !== undefined || state.waiting.length === 0) return undefined
    state.running = { sequence: this.next(), reads: state.waiting, acks: new Set([self]), high }
    state.waiting = []
    return state.sequence
  }

  /**
   * Allocates a sequence number without starting a new round. Answers to the message that carries this number still
   * count towards the current round.
   */
  next(): number {
    return ++this.#state.sequence
  }

  onAck(node: NodeId, sequence: number, high: Index): void {
    const { running } = this.#state
    if (
      running === undefined ||
      /* @fault read-confirmed-by-an-older-round */ sequence < running.sequence ||
      sequence > this.#state.sequence
    )
      return
    running.acks.add(node)
    running.high = Math.max(running.high, high)
  }

  /** If a quorum has answered, ends the current round and returns its reads. */
  confirmed(quorum: (nodes: ReadonlySet<NodeId>) => boolean): { readonly origins: readonly Origin[]; readonly high: Index } | undefined {
    const { running } = this.#state
    if (running === undefined || !quorum(running.acks)) return undefined
    this.#state.running = undefined
    return { origins: running.reads.map(({ origin }) => origin), high: running.high }
  }

  /** Removes and returns the reads that have waited too long. */
  expire(now: number): Origin[] {
    const state = this.#state
    const expired = [...(state.running?.reads ?? []), ...state.waiting].filter(({ until }) => until <= now).map(({ origin }) => origin)
    state.waiting = state.waiting.filter(({ until }) => until > now)
    if (state.running !== undefined) {
      state.running.reads = state.running.reads.filter(({ until }) => until > now)
      if (state.running.reads.length === 0) state.running = undefined
    }
    return expired
  }
}
