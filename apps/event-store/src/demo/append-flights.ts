import { ClientError, type Client } from '@synod/client'
import type { Input } from './compare-histories.ts'
import { DemoError } from './demo-error.ts'
import type { FlightEvent } from './flights.ts'

export interface AppendOptions {
  readonly client: Client<FlightEvent>
  readonly input: Input
  /** The number of concurrent writers. */
  readonly writers: number
  /** Aborts the appends, which then fail with the signal's reason. */
  readonly signal: AbortSignal
  /**
   * Called after every acknowledgement with the number of events acknowledged so far and the current
   * `performance.now()`.
   */
  readonly onProgress: (eventsAcknowledged: number, at: number) => void
}

/**
 * The number of events per append. The writers cycle through this list, so most appends have a single event, and some
 * have several.
 */
const eventsPerAppend = [1, 1, 1, 1, 1, 1, 1, 3]

/**
 * Appends the events of every stream in order. Each append expects the revision that the previous append produced, and
 * only one writer works on a stream at a time. The longest streams go first, so that no writer is left with a long one
 * at the end. Returns the number of appends.
 * @throws the first failure of a writer, after all writers have ended
 */
export async function appendFlights({ client, input, writers, signal, onProgress }: AppendOptions): Promise<number> {
  const waiting = [...input].toSorted(([, a], [, b]) => b.length - a.length)
  let appends = 0
  const failures: unknown[] = []
  let events = 0
  let turn = 0
  const write = async (): Promise<void> => {
    for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
      const [stream, sent] = next
      for (let from = 0; from < sent.length;) {
        if (failures.length > 0) return
        const batch = sent.slice(from, from + (eventsPerAppend[turn++ % eventsPerAppend.length] ?? 1))
        const expected = from === 0 ? 'noStream' : BigInt(from - 1)
        await client.append(stream, batch, { expected, signal })
        appends++
        from += batch.length
        events += batch.length
        onProgress(events, performance.now())
      }
    }
  }
  await Promise.all(Array.from({ length: writers }, () => write().catch((error: unknown) => failures.push(error))))
  // Each stream has only one writer, so no append should be refused.
  if (failures[0] instanceof ClientError) throw new DemoError(`an append failed: ${failures[0].message}`)
  if (failures.length > 0) throw failures[0]
  return appends
}
