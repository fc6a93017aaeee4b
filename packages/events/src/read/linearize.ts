import type { Consistency } from '@synod/event-record'
import { LogError, type OrderedLog } from '@synod/log'
import { EventStoreError } from '../event-store-error.ts'

/**
 * Waits until this node has applied everything that a read with this consistency must see. Rejects with an
 * EventStoreError.
 */
export async function linearize(
  log: Pick<OrderedLog<unknown>, 'read'>,
  consistency: Consistency,
  signal: AbortSignal | undefined,
): Promise<void> {
  if (consistency === 'local') return
  try {
    await log.read(signal === undefined ? {} : { signal })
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
