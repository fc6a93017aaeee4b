/**
 * Implements linearizable reads without publishing a message to the stream. A node asks its peers for the last index in
 * their stores. An acknowledged entry is durable on a majority of the nodes, so in any majority, at least one store
 * contains it. The highest index that a majority reports therefore covers every acknowledged entry.
 *
 * The highest index may be too high, though: a node may have entries that the stream has since lost, and that will
 * never be delivered. So if the asking node has not reached that index itself, it waits a moment for more answers,
 * which may let it use a lower index. For example, if all three nodes of a cluster have answered, the middle index is
 * enough, because at most one node can be missing an acknowledged entry.
 */
import { LogError, type Index } from '@synod/log'
import type { NodeId } from '@synod/codec'
import type { Scheduler } from '@synod/scheduler'
import type { ReplicaMessage } from './replica-message.ts'

export interface BarrierRoundsOptions {
  readonly boot: number
  readonly peers: readonly NodeId[]
  readonly scheduler: Scheduler
  /** Returns the highest index that is durable in this node's own store. */
  readonly durable: () => Index
  readonly send: (to: NodeId, message: ReplicaMessage) => void
}

interface Round {
  readonly answers: Map<NodeId, Index>
  readonly resolve: (index: Index) => void
  readonly reject: (error: Error) => void
  cancel: () => void
}

const retryMs = 100
const roundMsMax = 1500
/** Each boot has its own range of round numbers, so that a late answer meant for an earlier boot is ignored. */
const roundsPerBoot = 2 ** 32
const bootRanges = 2 ** 21

export class BarrierRounds {
  readonly #options: BarrierRoundsOptions
  readonly #rounds = new Map<number, Round>()
  #lastRound: number
  /** The promise that is shared by all barriers requested in this turn of the event loop. */
  #joined: Promise<Index> | undefined

  constructor(options: BarrierRoundsOptions) {
    this.#options = options
    this.#lastRound = (options.boot % bootRanges) * roundsPerBoot
  }

  get size(): number {
    return this.#rounds.size
  }

  /**
   * Returns the index that a linearizable read has to wait for. All calls in the same turn of the event loop share one
   * round, which begins after that turn. Rejects with a LogError `unavailable` if no majority answers.
   */
  barrier(): Promise<Index> {
    this.#joined ??= new Promise((resolve, reject) => {
      const { scheduler } = this.#options
      const id = ++this.#lastRound
      const round: Round = { answers: new Map(), resolve, reject, cancel: () => {} }
      this.#rounds.set(id, round)
      scheduler.defer(() => {
        this.#joined = undefined
        if (this.#rounds.has(id)) this.#ask(id, round, scheduler.now() + roundMsMax)
      })
    })
    return this.#joined
  }

  onAnswer(from: NodeId, id: number, index: Index): void {
    const round = this.#rounds.get(id)
    round?.answers.set(from, index)
    if (round !== undefined) this.#finish(id, round)
  }

  /** Called when more entries have become durable here. */
  onDurable(): void {
    for (const [id, round] of this.#rounds) if (round.answers.size > 0) this.#finish(id, round)
  }

  fail(error: LogError): void {
    for (const { cancel, reject } of this.#rounds.values()) {
      cancel()
      reject(error)
    }
    this.#rounds.clear()
  }

  #ask(id: number, round: Round, deadline: number): void {
    const { scheduler, peers, send } = this.#options
    if (this.#finish(id, round, true)) return
    if (scheduler.now() >= deadline) {
      this.#rounds.delete(id)
      round.reject(new LogError('unavailable', 'fewer than a majority of the voters reported their last stored index'))
      return
    }
    for (const peer of peers) if (!round.answers.has(peer)) send(peer, { kind: 'where', round: id })
    round.cancel = scheduler.at(scheduler.now() + retryMs, () => this.#ask(id, round, deadline))
  }

  #finish(id: number, { answers, cancel, resolve }: Round, isLate = false): boolean {
    const { peers, durable } = this.#options
    // @fault stream-barrier-asks-nobody
    if (answers.size + 1 < Math.floor((peers.length + 1) / 2) + 1) return false
    // The maximum number of nodes that can be missing an acknowledged entry.
    const minority = Math.floor(peers.length / 2)
    const index = [durable(), ...answers.values()].toSorted((left, right) => left - right)[minority]!
    if (index > durable() && answers.size < peers.length && !isLate) return false
    cancel()
    this.#rounds.delete(id)
    resolve(index)
    return true
  }
}
