/**
 * Checks that each refusal gives a reason that really applies to the client's request. `LogModel` cannot check this,
 * because it sees only the command and the verdict, not the original request or the error that the client got. The
 * reason must have held at some moment between the call and the return.
 */
import type { StreamCheck } from '@synod/event-record'
import type { AppendRequest } from '@synod/events'
import { isAsExpected, type Acknowledged, type WitnessEvents } from './history.ts'
import { matchesItem } from './matching.ts'
import type { Violation } from './violation.ts'
import type { Witness } from './witness.ts'

export interface Refusal extends Pick<AppendRequest, 'condition' | 'visible'> {
  /** Names the request in a violation. */
  readonly what: string
  readonly call: number
  readonly returned: number
  readonly code: string
  /** The streams that the request uses, with what it expects of them. */
  readonly streams: readonly StreamCheck[]
  /** The revision at which a read was asked to start. */
  readonly from?: number | undefined
}

export function checkRefusals(refusals: readonly Refusal[], acknowledged: readonly Acknowledged[], witness: Witness): Violation[] {
  return refusals.flatMap((refusal) => {
    let [low, high] = [0, witness.events.length]
    for (const { call, returned, position } of acknowledged) {
      if (returned < refusal.call) low = Math.max(low, position)
      if (call > refusal.returned) high = Math.min(high, position - 1)
    }
    if (mayBeJustified(refusal, witness.events, low, high)) return []
    const message = `${refusal.what} was refused with ${refusal.code}, but there was no such reason between positions ${low} and ${high}`
    return { kind: 'verdict', message }
  })
}

/** True if the reason may have held while the log ended at some position from `low` to `high`. */
function mayBeJustified(
  { code, streams, condition, visible = [], from = 0 }: Refusal,
  events: WitnessEvents,
  low: number,
  high: number,
): boolean {
  const lastOf = (stream: string, head: number) => {
    const {
      revision = -1,
      hiddenAfter = Infinity,
      isTombstoned = false,
    } = events.findLast((event, at) => at < head && event.stream === stream) ?? {}
    const mayBeDeleted = hiddenAfter <= high
    return { revision, mayBeDeleted, mayBeTombstoned: mayBeDeleted && isTombstoned }
  }
  const { after = 0, failIfEventsMatch } = condition ?? {}
  switch (code) {
    case 'wrong_expected_revision':
      return streams.some(({ stream, expected }) =>
        [lastOf(stream, low), lastOf(stream, high)].some(
          ({ revision, mayBeDeleted }) => !isAsExpected(expected, revision) || !isAsExpected(expected, revision, mayBeDeleted),
        ),
      )
    case 'stream_not_found':
      return streams.some(({ stream }) => lastOf(stream, low).revision < 0)
    case 'stream_tombstoned':
      return streams.some(({ stream }) => lastOf(stream, Infinity).mayBeTombstoned)
    case 'event_hidden':
      return visible.some(({ position }) => (events[position - 1]?.hiddenAfter ?? Infinity) <= high)
    case 'unknown_position':
      return after > low || streams.some(({ stream }) => from > lastOf(stream, low).revision + 1)
    case 'condition_failed':
      return events
        .slice(after, high)
        .some((event) => (event.hiddenAfter ?? Infinity) >= low && failIfEventsMatch?.items.some((item) => matchesItem(event, item)))
    default:
      return code === 'condition_too_broad' && condition !== undefined
  }
}
