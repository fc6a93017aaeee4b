import { waitUntil } from './process-table.ts'

interface WaitForStartOptions {
  /** Called once if the start takes long. */
  readonly onSlow: () => void
  readonly signal: AbortSignal | undefined
}

/** A start that takes longer than this is reported. */
const slowStartMs = 15_000
/** A start is aborted only at this interval, so an ordinary start finishes first and needs no recovery afterwards. */
const abortCheckMs = 1_000

/**
 * Waits until a server is ready or has exited, which `isSettled` reports. Returns false if the signal aborts first.
 * There is no time limit. Crash recovery begins at the same point every time, so a recovery that is cut short once
 * would be cut short at every start.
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
