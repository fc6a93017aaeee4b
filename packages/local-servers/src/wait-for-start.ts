import { waitUntil } from './process-table.ts'

interface WaitForStartOptions {
  /** Called once if the start takes long. */
  readonly onSlow: () => void
  readonly signal: AbortSignal | undefined
}

/** A start that takes longer than this is reported. */
const slowStartMs = 15_000
/**
 * How often the abort signal is checked. An ordinary start finishes before the first check, so the server can shut
 * down cleanly and needs no recovery next time.
 */
const abortCheckMs = 1_000

/**
 * Waits until a server is ready or has exited, which `isSettled` reports. Returns false if the signal aborts first.
 * There is no time limit, because crash recovery starts over at each start. A recovery that exceeded the limit once
 * would never finish.
 */
export async function waitForStart(isSettled: () => boolean | Promise<boolean>, { onSlow, signal }: WaitForStartOptions): Promise<boolean> {
  let slowAt = performance.now() + slowStartMs
  while (!(await waitUntil(isSettled, abortCheckMs))) {
    if (signal?.aborted === true) return false
    if (performance.now() < slowAt) continue
    slowAt = Infinity
    onSlow()
  }
  return true
}
