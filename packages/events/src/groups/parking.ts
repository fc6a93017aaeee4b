/**
 * The parking rules that a partition's feed applies. A feed can only ask for an event to be parked. The state machine
 * decides (partition-state.ts), and refuses if the group has reached `parkedMax`. The event then waits for *room*, a
 * free place among the parked events, and its partition is stopped. Every rule serves one of two goals:
 *
 * - A replay must deliver the events of a key in order. So when an event is parked, later events with its key are
 *   parked too (`follows`). And when room is short, the earlier events of a key get it first (`inOrder`, `holdBack`).
 * - A partition must not stay stopped forever. Room is freed by replaying events and settling them, so a stopped
 *   partition still delivers replayed events (`mayDeliver`). A replayed event keeps its room until it is settled, so it
 *   never has to wait for room (`waitIfRefused`).
 */
import type { Failure } from './group-command.ts'
import type { Parked } from './partition-state.ts'

interface OpenEvent {
  readonly event: { readonly position: number }
  readonly key: string
  /** The generation of the group that began when the event was replayed, or undefined if it was not replayed. */
  readonly replayedIn: number | undefined
}

/**
 * Sorts the failures of a report by position. If the group cannot park all of the events, it parks those that come
 * first in the report.
 */
export function inOrder(failures: Iterable<Failure>): Failure[] {
  return [...failures].toSorted((a, b) => a.position - b.position)
}

export class Parking {
  /** The failures whose events cannot be parked yet because the group has reached `parkedMax`. Keyed by position. */
  readonly waiting = new Map<number, Failure>()
  /** The parked events of each key, with their positions. */
  #parked = new Map<string, (readonly [number, Parked])[]>()
  /**
   * The positions that were passed to `remove`. They are deleted from `#parked` lazily: each one stays there until it
   * is the last in its key's list.
   */
  readonly #removed = new Set<number>()
  /**
   * Caches the results of `follows` for replayed events, by position. It is cleared when the parked events change. The
   * cache is needed because one report may park hundreds of events. For each of them, the feed calls `follows` on all
   * undelivered events with the same key.
   */
  readonly #following = new Map<number, boolean>()

  /** Loads the parked events from the replicated state, except for those that are about to be settled. */
  read(parked: ReadonlyMap<number, Parked>, acknowledged: ReadonlySet<number>): void {
    const remaining = [...parked].filter(([position]) => !acknowledged.has(position))
    this.#parked = Map.groupBy(remaining, ([, { key }]) => key)
    this.#removed.clear()
    this.#following.clear()
  }

  /**
   * Called when a parked event is about to be settled. Later events with its key no longer have to be parked because of
   * it.
   */
  remove(position: number, key: string): void {
    const events = this.#parked.get(key) ?? []
    this.#removed.add(position)
    this.#following.clear()
    while (events.length > 0 && this.#removed.has(events.at(-1)![0])) events.pop()
  }

  hasKey(key: string): boolean {
    return (this.#parked.get(key)?.length ?? 0) > 0
  }

  /**
   * Returns true if the event has to be parked because an earlier event with the same key is parked. If the event was
   * replayed, this ignores events that were parked before the replay, because the operator chose to replay it without
   * them.
   */
  follows({ event, key, replayedIn }: OpenEvent): boolean {
    if (replayedIn === undefined) return /* @fault parked-key-lets-later-pass */ this.hasKey(key)
    const follows =
      this.#following.get(event.position) ??
      (this.#parked.get(key) ?? []).some(
        ([position, { generation }]) => position < event.position && generation >= replayedIn && !this.#removed.has(position),
      )
    this.#following.set(event.position, follows)
    return follows
  }

  mayDeliver({ replayedIn }: OpenEvent): boolean {
    return this.waiting.size === 0 || replayedIn !== undefined
  }

  /**
   * Called when the state machine has applied a failure without parking its event. Returns true if parking was refused,
   * in which case the event now waits for room. A replayed event is never refused, because it keeps its place within
   * `parkedMax`. If it has reached `attemptsMax` without being parked, the reason is that `attemptsMax` was lowered
   * after the failure was applied.
   */
  waitIfRefused({ replayedIn }: OpenEvent, failure: Failure, attemptsMax: number): boolean {
    const isRefused = replayedIn === undefined && (failure.parks || failure.attempt >= attemptsMax)
    if (isRefused) this.waiting.set(failure.position, failure)
    return isRefused
  }

  /** Moves a failure from `unreported` to `waiting` if an earlier event with the same key is waiting for room. */
  holdBack(unreported: Map<number, Failure>): void {
    const waiting = Map.groupBy(this.waiting.values(), ({ key }) => key)
    for (const [position, failure] of unreported) {
      if (waiting.get(failure.key)?.some((other) => other.position < position) !== true) continue
      unreported.delete(position)
      this.waiting.set(position, failure)
    }
  }
}
