import { setTimeout as sleep } from 'node:timers/promises'

/**
 * Resolves after this time, or as soon as the signal aborts. It does not reject, so the caller has to check the signal.
 */
export async function pause(milliseconds: number, signal: AbortSignal): Promise<void> {
  await sleep(milliseconds, undefined, { signal }).catch((error: unknown) => {
    if (!signal.aborted) throw error
  })
}
