/**
 * Makes a read wait until this node has applied everything that the read has to see.
 *
 * Callers begin or resume at a place that they have saved: a position, or a revision of a stream. That place may not
 * exist in this log: it may come from another cluster, or this cluster may have been re-created or restored from a
 * backup since the place was saved. If the reader simply waited until this log reached the place, it would silently
 * miss every event up to there.
 *
 * If this node has not reached the place, it may just be lagging behind the node that returned the place. So this node
 * first does a linearizable read. After that read, everything that was acknowledged earlier has been applied here. If
 * the place is still missing, it does not exist. A linearizable read is not possible if the node has no vote or there
 * is no quorum. In that case, the node waits until it reaches the place or a retry of the linearizable read succeeds.
 */
import { LogError, type OrderedLog } from '@synod/log'
import { LinkedSignal, pause, untilAborted } from '@synod/scheduler'
import type { Consistency } from '@synod/event-record'
import type { EventLimits } from '../limits/event-limits.ts'
import type { EventMachine } from '../machine/event-machine.ts'
import { EventStoreError, shuttingDown, unknownPosition, unknownRevision } from '../event-store-error.ts'

/** How long to wait before the next linearizable read if the last one was not possible. */
const retryMs = 1000
/**
 * A node counts as cut off if it has had no quorum and no new events for this long. This gives a restarted node time to
 * connect to its peers, and gives a client time to move to another node.
 */
const cutOffMs = 10_000
/**
 * In these states, a node does not count as cut off even if it refuses linearizable reads. It is merely overloaded or
 * behind.
 */
const statesWorthWaitingIn = new Set(['serving', 'catchingUp', 'recovering'])

/** The position or revision that a read waits for. */
interface Target {
  readonly number: number
  /** Returns the last position or revision that this node has applied. */
  last(): number | Promise<number>
  refusal(last: number): EventStoreError
}

export class ReadBarrier {
  readonly #log: Pick<OrderedLog<unknown>, 'read' | 'status'>
  readonly #machine: Pick<EventMachine, 'index' | 'position'>
  readonly #limits: EventLimits
  readonly #closing = new AbortController()
  #waiting = 0

  constructor(log: Pick<OrderedLog<unknown>, 'read' | 'status'>, machine: Pick<EventMachine, 'index' | 'position'>, limits: EventLimits) {
    this.#log = log
    this.#machine = machine
    this.#limits = limits
  }

  counters(): Readonly<Record<string, number>> {
    return { waitingReads: this.#waiting, waitingReadsMax: this.#limits.waitingReadsMax }
  }

  /** Ends all waiting, because this node is shutting down. */
  close(): void {
    this.#closing.abort()
  }

  /**
   * Waits until this node has applied everything that a read with this consistency must see. Rejects with an
   * EventStoreError.
   */
  async linearize(consistency: Consistency, signal: AbortSignal | undefined): Promise<void> {
    if (consistency === 'local') return
    try {
      await this.#log.read(signal === undefined ? {} : { signal })
    } catch (error) {
      if (!(error instanceof LogError)) throw error
      if (error.code === 'aborted') throw new EventStoreError('aborted', 'the read was aborted', { cause: error })
      throw new EventStoreError(
        error.code === 'busy' ? 'busy' : 'unavailable',
        `a linearizable read is not possible now: ${error.message}. Try again, or read with consistency local`,
        { cause: error },
      )
    }
  }

  /**
   * Resolves when the position is applied here. Rejects with an EventStoreError: `unknown_position`, `aborted`, `busy`,
   * `unavailable`. An `unknown_position` error names `given`, which is the position that the caller asked for.
   */
  async requirePosition(position: number, signal: AbortSignal | undefined, given = position): Promise<void> {
    const last = (): number => this.#machine.position()
    if (last() >= position) return
    await this.#require({ number: position, last, refusal: (head) => unknownPosition(given, head) }, signal)
  }

  /**
   * Like `requirePosition`, but for the revision just before `from`. A `from` of 0 is always valid, even if the stream
   * does not exist.
   */
  async requireRevisionBefore(stream: string, from: number, signal: AbortSignal | undefined): Promise<void> {
    const last = async (): Promise<number> => (await this.#machine.index.streams.find(stream)).revision
    if (from < 1 || (await last()) >= from - 1) return
    await this.#require({ number: from - 1, last, refusal: (found) => unknownRevision(stream, from, found) }, signal)
  }

  /**
   * Resolves once this node has applied everything that any node acknowledged before this call. Also resolves if this
   * node is cut off (`cutOffMs`), and therefore cannot tell whether it is up to date.
   */
  async untilCurrent(signal: AbortSignal): Promise<void> {
    using linked = new LinkedSignal(this.#closing.signal, signal)
    const ending = linked.signal
    const { scheduler } = this.#machine.index
    let progress = { position: this.#machine.position(), at: scheduler.now() }
    while (!ending.aborted && !(await this.#tryToLinearize(ending))) {
      const position = this.#machine.position()
      if (position !== progress.position || statesWorthWaitingIn.has(this.#log.status().state)) progress = { position, at: scheduler.now() }
      if (scheduler.now() - progress.at >= cutOffMs) return
      await pause(scheduler, retryMs, ending)
    }
  }

  async #require(target: Target, signal: AbortSignal | undefined): Promise<void> {
    const { waitingReadsMax } = this.#limits
    if (this.#waiting >= waitingReadsMax)
      throw new EventStoreError(
        'busy',
        `${waitingReadsMax} reads are already waiting on this node, which is its limit: try again in a moment`,
      )
    using ending = new LinkedSignal(this.#closing.signal, signal)
    this.#waiting++
    try {
      await this.#reach(target, ending.signal)
    } finally {
      this.#waiting--
    }
  }

  async #reach(target: Target, ending: AbortSignal): Promise<void> {
    const { scheduler } = this.#machine.index
    for (let askAt = scheduler.now(); ;) {
      const mayAsk = scheduler.now() >= askAt
      // @fault position-refused-without-a-look
      const hasAsked = mayAsk && (await this.#tryToLinearize(ending))
      if (mayAsk) askAt = scheduler.now() + retryMs
      const last = await target.last()
      if (last >= target.number) return
      // @fault unknown-position-waited-for
      if (hasAsked) throw target.refusal(last)
      // @fault waiting-read-goes-round
      if (ending.aborted) throw this.#abortError(target, last)
      await this.#nextEvent(askAt, ending)
    }
  }

  async #tryToLinearize(ending: AbortSignal): Promise<boolean> {
    const looking = this.#log.read({ signal: ending }).then(
      () => true,
      (error: unknown) => {
        if (error instanceof LogError) return false
        throw error
      },
    )
    return untilAborted(ending, looking, false)
  }

  /** Waits until another event is applied, or until the time `until`, whichever comes first. */
  async #nextEvent(until: number, ending: AbortSignal): Promise<void> {
    const { wakeups, scheduler } = this.#machine.index
    const { promise, resolve } = Promise.withResolvers<void>()
    const ticket = wakeups.ticket({}, resolve)
    const cancel = scheduler.at(until, resolve)
    await untilAborted(ending, promise, undefined)
    cancel()
    ticket.cancel()
  }

  #abortError({ number }: Target, last: number): EventStoreError {
    if (this.#closing.signal.aborted) return shuttingDown()
    return new EventStoreError(
      'aborted',
      `the request was aborted: this node has only reached ${last}, and could not ask the others whether ${number} exists: try again, here or at another node`,
    )
  }
}
