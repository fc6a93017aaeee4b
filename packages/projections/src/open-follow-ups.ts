import type { NewEvent, RecordedEvent } from '@synod/client'

/** The events that schedule follow-ups and record that they were appended. */
export type FollowUpEvent =
  | { readonly type: 'FollowUpScheduled'; readonly data: { readonly due: string; readonly stream: string; readonly event: NewEvent } }
  | { readonly type: 'FollowUpAppended'; readonly data: { readonly followUp: string } }

/** The longest delay before the first retry of a failed follow-up. It doubles each time that follow-up fails again. */
const retryMsMin = 100
const retryMsMax = 30_000
/**
 * The minimum time for which `FollowUpScheduled` and `FollowUpAppended` events stay visible. While they are visible, a
 * handler that runs again for the same event cannot schedule its follow-up twice. When a reactor starts, it hides the
 * events that are older than this, provided that their follow-ups have been appended.
 */
const keptMs = 30 * 24 * 60 * 60 * 1000
/**
 * How far into the future `#horizon` is set. The full list of follow-ups is searched once per interval of this length.
 */
const horizonMs = 60_000

export interface FollowUp {
  /** The event that scheduled the follow-up. */
  readonly scheduled: RecordedEvent<FollowUpEvent>
  readonly due: number
  readonly stream: string
  readonly event: NewEvent
  /** The time of the next attempt. It equals `due` until an attempt fails. */
  attemptAt: number
  failures: number
}

/**
 * Sets the time of the next attempt after a failure. This is the current time, rounded up to a multiple of the retry
 * delay. That way, several failing follow-ups tend to get the same time, so they are retried together and reported in
 * one error.
 */
export function postpone(followUp: FollowUp): void {
  const pause = Math.min(retryMsMin * 2 ** followUp.failures++, retryMsMax)
  followUp.attemptAt = (Math.floor(Date.now() / pause) + 1) * pause
}

/** The follow-ups that were scheduled but not appended yet. */
export class OpenFollowUps {
  readonly #followUps = new Map<string, FollowUp>()
  /** The follow-ups that are due before `#horizon`. Only these are searched after each message. */
  readonly #dueSoon = new Map<string, FollowUp>()
  #horizon = -Infinity
  readonly #oldest = Date.now() - keptMs
  /** The first revision that was read. */
  first = 0n
  /** The revision of the first event that is too recent to hide (see `keptMs`). */
  #firstRecent: bigint | undefined
  #last = -1n

  /** The first revision that must stay visible. */
  get keptFrom(): bigint {
    const [oldest] = this.#followUps.values()
    const firstRecent = this.#firstRecent ?? this.#last + 1n
    return oldest === undefined || oldest.scheduled.revision > firstRecent ? firstRecent : oldest.scheduled.revision
  }

  add(event: RecordedEvent<FollowUpEvent>): void {
    const { id, revision, recordedAt } = event
    if (this.#last < 0n) this.first = revision
    this.#last = revision
    if (recordedAt.getTime() > this.#oldest) this.#firstRecent ??= revision
    if (event.forgotten) return
    if (event.type === 'FollowUpAppended') return this.done(event.data.followUp)
    const due = Date.parse(event.data.due)
    const followUp = { ...event.data, due, attemptAt: due, failures: 0, scheduled: event }
    this.#followUps.set(id, followUp)
    if (due < this.#horizon) this.#dueSoon.set(id, followUp)
  }

  done(id: string): void {
    this.#followUps.delete(id)
    this.#dueSoon.delete(id)
  }

  /** Returns the time at which `due` has to be called again. */
  nextDue(): number {
    let next = this.#horizon
    for (const { attemptAt } of this.#dueSoon.values()) next = Math.min(next, attemptAt)
    return next
  }

  due(now: number): readonly FollowUp[] {
    if (now >= this.#horizon) {
      this.#horizon = now + horizonMs
      for (const [id, followUp] of this.#followUps) if (followUp.due < this.#horizon) this.#dueSoon.set(id, followUp)
    }
    return [...this.#dueSoon.values()].filter(({ attemptAt }) => attemptAt <= now).toSorted((one, other) => one.due - other.due)
  }
}
