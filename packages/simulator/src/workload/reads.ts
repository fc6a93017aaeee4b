/** Generates random reads for the simulated clients. */
import type { StoredRecord } from '@synod/event-record'
import type { EventStore } from '@synod/events'
import { revealedByAll, revealedByStream, type PageArguments, type Revealed } from '../checkers/revealed.ts'
import type { Random } from '../world/random.ts'
import { seen } from './sim-event.ts'

export interface DrawnRead {
  readonly text: string
  readonly run: (events: EventStore, signal: AbortSignal) => Promise<readonly StoredRecord[]>
  /**
   * Turns the answer into an operation for the history, or returns a message that says why the answer is wrong.
   * `events` is undefined if the stream does not exist.
   */
  readonly operation: (events: readonly StoredRecord[] | undefined) => Revealed | string
  /**
   * The operation to record in the history if the node refuses the read's start position. A read may start at most one
   * position after the end of the log. So if a read from position 10 is refused, the log has not yet reached position
   * 9. The same holds for the revisions of a stream.
   */
  readonly refused: Revealed
}

/**
 * Draws a random read. The kind `tail` reads only the newest event, linearizably. `mayHide` is true if retention may
 * hide events. In that case, the result of `readAll` cannot be interpreted until the final checks.
 */
export function drawRead(random: Random, kind: 'tail' | 'linearizable' | 'local', streams: readonly string[], mayHide: boolean): DrawnRead {
  const consistency = kind === 'local' ? 'local' : 'linearizable'
  const direction = kind === 'tail' || random.chance(0.6) ? 'backward' : 'forward'
  const isFromAnywhere = direction === 'forward' || random.chance(0.3)
  const from = kind !== 'tail' && isFromAnywhere ? random.integer(0, random.chance(0.5) ? 10 : 200) : undefined
  const limit = kind === 'tail' ? 1 : random.integer(1, 30)
  const options: PageArguments = { consistency, direction, limit, ...(from === undefined ? {} : { from }) }
  if (kind === 'tail' || random.chance(0.5)) {
    return {
      text: `${consistency} all ${direction} ${from ?? ''} ${limit}`,
      run: (events, signal) => events.readAll({ ...options, signal }),
      operation: (events = []) =>
        mayHide
          ? { kind: 'readAll', consistency, head: { atLeast: 0 }, events: events.map(seen), page: options }
          : revealedByAll(events.map(seen), options),
      refused: { kind: 'readAll', consistency: 'linearizable', head: { below: (from ?? 0) - 1 } },
    }
  }
  const stream = random.pick(streams)
  return {
    text: `${consistency} ${stream} ${direction} ${from ?? ''} ${limit}`,
    run: (events, signal) => events.readStream(stream, { ...options, signal }),
    operation: (events) => revealedByStream(events?.map(seen), stream, options),
    refused: { kind: 'readStream', consistency: 'linearizable', stream, revision: { atLeast: 0, below: (from ?? 0) - 1 } },
  }
}
