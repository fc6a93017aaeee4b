/**
 * The parking rules that a partition's feed applies. A feed can only ask for an event to be parked. The log
 * decides (partition-state.ts), and refuses if the group has reached `parkedMax`. The event then waits for room, and
 * its partition is stopped. Every rule serves one of two goals:
 *
 * - A replay must find the events of a key in order. So the events behind a parked one are parked too (`follows`), and
 *   no event gets room before an earlier one with its key (`inOrder`, `holdBack`).
 * - The waiting must end. A replayed event keeps its room until it is settled. So it never waits for room
 *   (`waitIfRefused`), and a stopped partition still delivers it (`mayDeliver`).
 */
import type { Failure } from './group-command.ts'
import type { Parked } from './partition-state.ts'

interface OpenEvent {
  readonly event: { readonly position: number }
  readonly key: string
  /** If the event was replayed, the generation that the replay started. Otherwise undefined. */
  readonly reopened: number | undefined
}

/** Sorts the failures of a report. The log gives any remaining room to the failures that come first. */
export function inOrder(failures: Iterable<Failure>): Failure[] {
  return [...failures].toSorted((a, b) => a.position - b.position)
}

export class Parking {
  /** The failures whose events wait for room, by position. */
  readonly waiting = new Map<number, Failure>()
  /** The parked events of each key, with their positions. */
  #parked = new Map<string, (readonly [number, Parked])[]>()

  /** Loads the parked events from the replicated state, except for those that are about to be settled. */
  read(parked: ReadonlyMap<number, Parked>, acknowledged: ReadonlySet<number>): void {
    const remaining = [...parked].filter(([position]) => !acknowledged.has(position))
    this.#parked = Map.groupBy(remaining, ([, { key }]) => key)
  }

  /** Called when a parked event is about to be settled. Later events no longer have to follow it. */
  forget(position: number, key: string): void {
    const others = this.#parked.get(key)?.filter(([other]) => other !== position) ?? []
    this.#parked.set(key, others)
  }

  hasKey(key: string): boolean {
    return (this.#parked.get(key)?.length ?? 0) > 0
  }

  /**
   * Returns true if the event has to be parked because an earlier event with the same key is parked. If the event was
   * replayed, only the events that were parked after the replay count. The operator chose to replay it in spite of the
   * others.
   */
  follows({ event, key, reopened }: OpenEvent): boolean {
    if (reopened === undefined) return this.hasKey(key)
    return (this.#parked.get(key) ?? []).some(([position, { generation }]) => position < event.position && generation >= reopened)
  }

  mayDeliver({ reopened }: OpenEvent): boolean {
    return this.waiting.size === 0 || reopened !== undefined
  }

  /**
   * Called when the log has applied a failure without parking its event. Returns true if the event now waits for room.
   * A replayed event is never refused, although it can look refused if `attemptsMax` was lowered in the meantime.
   */
  waitIfRefused({ reopened }: OpenEvent, failure: Failure, attemptsMax: number): boolean {
    const isRefused = reopened === undefined && (failure.parks || failure.attempt >= attemptsMax)
    if (isRefused) this.waiting.set(failure.position, failure)
    return isRefused
  }

  /** Moves a failure from the next report to `waiting` if an earlier event with the same key is waiting. */
  holdBack(unreported: Map<number, Failure>): void {
    const waiting = Map.groupBy(this.waiting.values(), ({ key }) => key)
    for (const [position, failure] of unreported) {
      if (waiting.get(failure.key)?.some((other) => other.position < position) !== true) continue
      unreported.delete(position)
      this.waiting.set(position, failure)
    }
  }
}
