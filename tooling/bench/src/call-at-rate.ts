import { setTimeout as sleep } from 'node:timers/promises'

export interface Rate {
  readonly perSecond: number
  /** The number of calls. */
  readonly count: number
  /** Once this signal is aborted, no further calls are made. */
  readonly signal: AbortSignal
}

/**
 * Runs an open loop: invokes `call` at a fixed rate, without waiting for earlier calls to complete. `index` counts from
 * 0.
 */
export async function callAtRate({ perSecond, count, signal }: Rate, call: (index: number) => void): Promise<void> {
  const startedAt = performance.now()
  for (let index = 0; index < count && !signal.aborted; await sleep(1)) {
    const due = Math.min(count, Math.floor(((performance.now() - startedAt) * perSecond) / 1000) + 1)
    for (; index < due; index++) call(index)
  }
}
