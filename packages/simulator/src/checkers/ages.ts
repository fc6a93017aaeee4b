/**
 * Checks the events that were hidden because of their age. Each event must really have reached its stream's maximum
 * age, measured in true time (the simulator's clock, which nodes cannot read). A wrong wall clock must not affect the
 * age. Only the drift of the monotonic clocks may make an event look older than it is.
 */
import type { StreamEvent } from './retention-model.ts'
import type { Violation } from './violation.ts'

/** The tolerance for rounding errors, because clocks report whole milliseconds. */
const roundingMs = 2

export interface AgeOptions {
  /** The true time at which the first node applied each slot. */
  readonly appliedAtMs: (slot: number) => number | undefined
  /**
   * The maximum drift of a monotonic clock: its speed is between 1 - `driftMax` and 1 + `driftMax` times that of true
   * time.
   */
  readonly driftMax: number
}

export function checkAges(events: readonly StreamEvent[], { appliedAtMs, driftMax }: AgeOptions): Violation[] {
  return events.flatMap(({ position, hiddenAtAgeMs, appendedIn = 0, hiddenIn = 0 }) => {
    const [from, to] = [appliedAtMs(appendedIn), appliedAtMs(hiddenIn)]
    if (hiddenAtAgeMs === undefined || from === undefined || to === undefined) return []
    const oldestMs = (to - from) * (1 + driftMax) + roundingMs
    if (oldestMs >= hiddenAtAgeMs) return []
    const message = `event ${position} was hidden at the age of ${hiddenAtAgeMs} ms, ${Math.round(to - from)} ms after it was appended`
    return [{ kind: 'retention', message }]
  })
}
