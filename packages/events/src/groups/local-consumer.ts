/**
 * A consumer on this node, with its queued notices and the events that it has received but not answered. Only notices
 * are queued here. Events stay in the dispatcher until the consumer asks for them and has room. The number of notices
 * is bounded by the number of delivered events, except that any answer can cause a `stale` notice.
 */
import { asError } from '@synod/codec'
import type { EventFilter, GroupNotice } from '@synod/event-record'
import type { EventStoreError } from '../event-store-error.ts'
import type { ConsumeOptions, GroupMessage } from './consumer-groups.ts'
import type { GroupDispatcher } from './group-dispatcher.ts'
import type { PartitionFeed } from './partition-feed.ts'

/** An event that has been delivered to the consumer. Times come from the node's monotonic clock. */
export interface DeliveredEvent {
  readonly feed: PartitionFeed
  readonly at: number
  /** True if an earlier attempt has failed. */
  readonly isRetry: boolean
  /** When the event's handler started. Undefined while the event is still waiting in the consumer's process. */
  begunAt: number | undefined
}

/** The initial limit on unanswered events (`window`) for a new consumer, whose speed is not known yet. */
const windowFirst = 8

export class LocalConsumer {
  readonly name: string
  /** See `ConsumeOptions.filter`. */
  readonly filter: EventFilter | undefined
  /**
   * The consumer's number within its instance, or 0 until its join is proposed. It changes if the consumer has to join
   * again.
   */
  number = 0
  state: 'joining' | 'joined' | 'leaving' = 'joining'
  /** The generation of the last `assigned` notice. */
  assignedGeneration: number | undefined
  /** True until the consumer gets its first notice. */
  isNew = true
  /**
   * The time at which the consumer gives up trying to join. It is set to Infinity after the first join, so a consumer
   * that has to join again never gives up.
   */
  joinBy: number
  /**
   * The events of the current generation that were delivered to the consumer and are awaiting an answer, by position.
   */
  readonly inFlight = new Map<number, DeliveredEvent>()
  /**
   * The events of the current generation that the consumer did not answer before their deadline, by position. A late
   * answer still counts.
   */
  readonly late = new Map<number, PartitionFeed>()
  /** The positions in `late` whose handlers are still running. A request for a retry shows that a handler has ended. */
  readonly overdue = new Set<number>()
  /**
   * How many unanswered events the consumer may have. The window grows by one with each answer, and is halved when an
   * event misses its deadline.
   */
  window: number
  readonly #windowMax: number
  #lateAt: number | undefined
  /** True if an event has waited too long for its handler to begin (`checkWaiting`). */
  #isStuck = false
  readonly #room: () => number | Promise<number>
  readonly #releaseRoom: ConsumeOptions['releaseRoom']
  #notices: GroupNotice[] = []
  #wake: (() => void) | undefined
  #credit: number | undefined
  #isAsking = false
  #ended: { readonly error: Error | undefined } | undefined

  constructor(
    name: string,
    { filter, room = () => 1, releaseRoom }: ConsumeOptions,
    { joinBy, windowMax }: { readonly joinBy: number; readonly windowMax: number },
  ) {
    this.name = name
    this.filter = filter
    this.joinBy = joinBy
    this.window = Math.min(windowFirst, windowMax)
    this.#windowMax = windowMax
    this.#room = room
    this.#releaseRoom = releaseRoom
  }

  /** True if the consumer left on its own, or its process died. False if this node ended the consumer. */
  get hasLeft(): boolean {
    return this.#ended !== undefined && this.#ended.error === undefined
  }

  /**
   * Updates the consumer's state according to whether the replicated state lists it. If the consumer was removed
   * because this node was presumed dead, it has to join again with a new number.
   */
  follow(isListed: boolean): void {
    if (this.state === 'joining' && isListed) {
      this.state = 'joined'
      this.joinBy = Infinity
    } else if (this.state === 'joined' && !isListed) {
      this.state = 'joining'
      this.number = 0
      this.assignedGeneration = undefined
    }
  }

  /**
   * Records a failed attempt for each event whose handler had started. It does not matter why the consumer went away,
   * because handling one of these events may have crashed it. No attempt is counted for events that were still waiting.
   */
  failBegun(): void {
    for (const [position, { feed, begunAt }] of this.inFlight)
      // @fault waiting-events-fail-with-their-consumer
      if (begunAt !== undefined) feed.reject(position, false, 'its consumer went away before it answered')
  }

  /** Forgets all events that were delivered to the consumer and have not been answered. */
  clear(): void {
    this.inFlight.clear()
    this.late.clear()
    this.overdue.clear()
    this.#isStuck = false
  }

  /**
   * Adds a notice, or merges it with the previous one if both have the same kind and generation. Nothing is merged into
   * a notice that already has `#windowMax` positions, because each merge copies all of them.
   */
  notify(notice: GroupNotice): void {
    this.isNew = false
    const last = this.#notices.at(-1)
    if (notice.kind === 'assigned') this.assignedGeneration = notice.generation
    else if (notice.positions.length === 0) return
    else if (last?.kind === notice.kind && last.generation === notice.generation && last.positions.length < this.#windowMax) {
      this.#notices[this.#notices.length - 1] = { ...notice, positions: [...last.positions, ...notice.positions] }
      return
    }
    // The new assignment supersedes any earlier one that is still queued.
    if (notice.kind === 'assigned') this.#notices = this.#notices.filter(({ kind }) => kind !== 'assigned')
    this.#notices.push(notice)
    this.wake()
  }

  wake(): void {
    this.#wake?.()
  }

  /**
   * Whether the consumer may get another event of this partition. If a handler hangs, the events that wait behind it
   * can fill the whole window and block all partitions. So while a handler seems to hang, each partition may have one
   * unanswered event even if the window is full.
   */
  mayGet(feed: PartitionFeed): boolean {
    if (this.#hasWindow) return true
    const seemsToHang = this.#isStuck || this.overdue.size > 0
    if (!seemsToHang || this.inFlight.size >= 2 * this.#windowMax) return false
    return !this.inFlight.values().some((event) => event.feed === feed)
  }

  /**
   * Checks whether an event that was delivered before `time` is still waiting for its handler to begin. That is the
   * only sign of a hung handler that began in an earlier generation or through another node. The consumer may delay
   * retries on purpose, so a retry counts only if the consumer has `#windowMax` unanswered events.
   */
  checkWaiting(time: number): void {
    const isFull = this.inFlight.size >= this.#windowMax
    this.#isStuck = this.inFlight.values().some(({ at, isRetry, begunAt }) => at < time && (isFull || !isRetry) && begunAt === undefined)
    if (this.#isStuck) this.wake()
  }

  /**
   * True if the window has room for another event. Retries that have not begun count towards `#windowMax`, but not
   * towards `window`. This is because a consumer may delay a retry for minutes, and a few delayed retries would fill
   * the window and block all other keys.
   */
  get #hasWindow(): boolean {
    const { size } = this.inFlight
    const window = Math.floor(this.window)
    if (size < window) return true
    if (size >= this.#windowMax) return false
    return [...this.inFlight.values()].filter(({ isRetry, begunAt }) => !isRetry || begunAt !== undefined).length < window
  }

  /** Called when the handlers of these events have begun. Returns false if that changes nothing. */
  begin(positions: readonly number[], now: number): boolean {
    let isChanged = false
    for (const position of positions) {
      const event = this.inFlight.get(position)
      if (event === undefined || event.begunAt !== undefined) continue
      event.begunAt = now
      this.late.delete(position)
      this.overdue.delete(position)
      isChanged = true
    }
    return isChanged
  }

  /**
   * Called when the consumer answers an event. Stops tracking the event and returns its partition's feed. Returns
   * undefined if no answer was outstanding for the event.
   */
  answer(position: number): PartitionFeed | undefined {
    const feed = this.inFlight.get(position)?.feed ?? /* @fault late-acknowledgement-lost */ this.late.get(position)
    if (feed === undefined) return undefined
    this.inFlight.delete(position)
    this.late.delete(position)
    this.overdue.delete(position)
    this.window = Math.min(this.#windowMax, this.window + 1)
    return feed
  }

  /**
   * Moves an event that has missed its deadline from `inFlight` to `late`, and halves the window. If several events are
   * late at the same time, the window is halved only once.
   */
  expire(position: number, now: number): PartitionFeed | undefined {
    const feed = this.inFlight.get(position)?.feed
    if (feed === undefined) return undefined
    this.inFlight.delete(position)
    this.late.set(position, feed)
    this.overdue.add(position)
    if (this.#lateAt !== now) this.window = Math.max(1, this.window / 2)
    this.#lateAt = now
    return feed
  }

  /**
   * Ends the consumer. `error` is omitted if the code that reads the messages simply wants no more of them. Only the
   * first call has any effect.
   */
  end(error?: EventStoreError): void {
    this.#ended ??= { error }
    this.wake()
  }

  async *messages(dispatcher: GroupDispatcher): AsyncGenerator<GroupMessage, void, undefined> {
    for (;;) {
      const { promise, resolve } = Promise.withResolvers<void>()
      this.#wake = resolve
      if (this.#ended !== undefined) {
        if (this.#ended.error !== undefined) throw this.#ended.error
        return
      }
      const message = this.#notices.shift() ?? this.#events(dispatcher)
      if (message === undefined) await promise
      else yield message
    }
  }

  #events(dispatcher: GroupDispatcher): GroupMessage | undefined {
    if (this.#credit === undefined && dispatcher.hasEvents(this)) this.#ask()
    // `#ask` has already set the credit if `#room` returned a number rather than a promise.
    if (this.#credit === undefined) return undefined
    const events = dispatcher.hasEvents(this) ? dispatcher.takeEvents(this, this.#credit) : []
    this.#credit = undefined
    if (events.length > 0) return { kind: 'events', generation: this.assignedGeneration ?? 0, events }
    // There is nothing to deliver, so release the reserved room. Another consumer may have taken the pending events
    // while this one was waiting.
    this.#releaseRoom?.()
    return undefined
  }

  /**
   * Asks the code that reads the messages how many bytes it can accept. Notices are still delivered while the answer is
   * pending.
   */
  #ask(): void {
    if (this.#isAsking) return
    const room = this.#room()
    if (typeof room === 'number') {
      this.#credit = room
      return
    }
    this.#isAsking = true
    room.then(
      (bytes) => {
        this.#isAsking = false
        this.#credit = bytes
        this.wake()
      },
      (error: unknown) => {
        this.#ended ??= { error: asError(error) }
        this.wake()
      },
    )
  }
}
